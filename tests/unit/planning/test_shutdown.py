"""Who says that a cluster is shut down: the mons, or without them most of their hosts."""

from dataclasses import replace

import pytest

from orchestrator.planning import shutdown
from tests.fakes import facts

HEALTHY = facts.healthy_cluster()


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

    assert shutdown.note({}, facts.with_changes(HEALTHY, *noted, cluster=cluster)) == expected
