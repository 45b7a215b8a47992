"""Test which daemons start while Ceph cannot say which hosts and OSDs are out of service.

`intents=None` means that the stored requests could not be read.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType
from tests.fakes import facts
from tests.fakes.retirement import make_plan, planned_changes, three_host_facts, with_ceph_state


def with_stopped_daemon(kind):
    """Return the facts with the daemon of this type on store-c stopped."""
    return facts.with_daemon_fields(three_host_facts(), "store-c", kind, active="inactive")


@pytest.mark.parametrize(("kind", "name"), [(DaemonType.MON, "mon.c"), (DaemonType.OSD, "osd.2")])
def test_a_stopped_daemon_stays_stopped_and_the_plan_says_why(kind, name):
    unanswered = with_ceph_state(
        with_stopped_daemon(kind), intents=None, errors=("intents: not asked",)
    )

    assert planned_changes(with_stopped_daemon(kind)) == [f"start {name}"]
    assert planned_changes(unanswered) == []
    (reason,) = make_plan(unanswered).blocked
    assert (reason.code, reason.transient) == ("RequestUnreadable", True)
    assert "so stopped daemons stay stopped" in reason.message


def test_without_a_quorum_a_stopped_mon_is_started():
    assert planned_changes(replace(with_stopped_daemon(DaemonType.MON), cluster=None)) == [
        "start mon.c"
    ]
