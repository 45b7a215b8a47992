"""Test which daemons start while Ceph cannot say which hosts and OSDs are out of service.

`cluster()` returns the facts of three hosts, and `in_ceph` replaces fields of Ceph's state.
`intents=None` means that the stored requests could not be read. `changes` lists the planned changes
as "ACTION SUBJECT".
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType
from tests.fakes import facts
from tests.fakes.retirement import changes, cluster, in_ceph, plan


def stopped(kind):
    """Return the facts with the daemon of this type on store-c stopped."""
    return facts.with_daemon(cluster(), "store-c", kind, active="inactive")


@pytest.mark.parametrize(("kind", "name"), [(DaemonType.MON, "mon.c"), (DaemonType.OSD, "osd.2")])
def test_a_stopped_daemon_stays_stopped_and_the_plan_says_why(kind, name):
    unanswered = in_ceph(stopped(kind), intents=None, errors=("intents: not asked",))

    assert changes(stopped(kind)) == [f"start {name}"]
    assert changes(unanswered) == []
    (reason,) = plan(unanswered).blocked
    assert (reason.code, reason.transient) == ("RequestUnreadable", True)
    assert "so stopped daemons stay stopped" in reason.message


def test_without_a_quorum_a_stopped_mon_is_started():
    assert changes(replace(stopped(DaemonType.MON), cluster=None)) == ["start mon.c"]
