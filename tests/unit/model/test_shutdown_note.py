"""Who says that a cluster is shut down: the mons, or without them most of their hosts."""

import re
from dataclasses import replace

import pytest
from rich.console import Console

from orchestrator.console import statuses
from orchestrator.model import shutdown_note
from orchestrator.model.names import ClusterKey
from tests.fakes import facts

HEALTHY, KEY = facts.healthy_cluster(), ClusterKey(namespace="n", name="c")


@pytest.mark.parametrize(
    ("hosts_with_note", "stored", "expected"),
    [
        (3, None, "by me"),
        (2, None, "by me"),
        (1, None, ""),  # it was off when the cluster was started
        (3, {}, ""),
        (0, {"shutdown/current": {"note": "by you"}}, "by you"),
    ],
)
def test_the_note(hosts_with_note, stored, expected):
    noted = (
        replace(host, shutdown="by me") for host in [*HEALTHY.hosts.values()][:hosts_with_note]
    )
    cluster = None if stored is None else facts.ceph_state(intents=stored)

    assert shutdown_note.read({}, facts.with_changes(HEALTHY, *noted, cluster=cluster)) == expected


def test_the_status_of_a_cluster_that_is_shut_down_calls_no_daemon_running():
    mons = {"type": "mon", "wanted": 3, "running": 3}
    status = {"ceph": {"health": "HEALTH_OK", "fsid": "f"}, "overview": {"daemons": [mons]}}

    def shown(message):
        console = Console(width=200)
        with console.capture() as captured:
            console.print(statuses.status_table(KEY, {**status, "message": message}))
        return captured.get()

    assert "3 of 3 in quorum" in shown("")
    assert not re.search("in quorum|HEALTH_OK", shown(shutdown_note.reason("by me").message))
