"""One value of replication reaches the status, the table, the conditions and the metrics.

`into_status(old status, replications, time)` returns the new status. None in place of the
replications means that the cluster did not answer.
"""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from rich.console import Console

from orchestrator.console import statuses
from orchestrator.controller.process.metrics import Metrics
from orchestrator.kinds import replicated, states
from orchestrator.model.applications.replication import Health, Replication
from orchestrator.model.names import ClusterKey, ObjectKey
from orchestrator.status import condition_times

NOW, KEY = datetime(2026, 1, 1, 1, tzinfo=UTC), ClusterKey("rook-ceph", "east")
WORKING = Replication(
    object=ObjectKey("CephBlockPool", "rook-ceph", "vms"),
    subject="pool vms",
    health=Health.OK,
    last_copy="2026-01-01T00:00:00Z",
)
STUCK = replace(WORKING, health=Health.STUCK, last_copy="", why="the peer is off")
BEFORE = replicated.into_status({}, [WORKING], NOW)


def replicating_condition(status):
    """Return the status and reason of the condition `Replicating`."""
    condition = condition_times.find_condition(status, "Replicating")
    return condition.get("status"), condition.get("reason")


def test_a_peer_that_is_off_keeps_the_time_of_its_last_copy():
    status = replicated.into_status(BEFORE, [STUCK], NOW)

    assert replicating_condition(BEFORE) == ("True", "ReplicationWorks")
    assert replicating_condition(status) == ("False", "ReplicationStuck")
    assert status["replication"] == [
        {
            "kind": "CephBlockPool",
            "name": "vms",
            "subject": "pool vms",
            "health": "Stuck",
            "lastCopy": "2026-01-01T00:00:00Z",
            "message": "the peer is off",
        }
    ]


def test_a_silent_cluster_is_unknown_and_ended_replication_leaves_nothing():
    assert replicating_condition(replicated.into_status(BEFORE, None, NOW)) == (
        "Unknown",
        "ReplicationUnknown",
    )
    assert replicated.into_status(BEFORE, (), NOW) == {"conditions": []}


def test_the_same_state_is_not_written_again():
    assert replicated.into_status(BEFORE, [WORKING], NOW + timedelta(hours=1)) == BEFORE


def test_a_stuck_object_stays_ready_and_says_so():
    state = states.State(phase=states.Phase.READY, replications=(STUCK,))
    status = states.build_status(state, {}, 1, NOW)
    ended = states.build_status(replace(state, replications=()), status, 1, NOW)

    assert (status["phase"], *replicating_condition(status)) == (
        "Ready",
        "False",
        "ReplicationStuck",
    )
    assert replicating_condition(ended) == (None, None)


def test_the_table_shows_the_age():
    stamp = condition_times.timestamp(datetime.now(UTC) - timedelta(hours=3, minutes=5))
    status = replicated.into_status({}, [replace(STUCK, last_copy=stamp)], NOW)
    console = Console(width=200, record=True)
    console.print(statuses.status_table(KEY, status))

    assert "pool vms: Stuck, last copy 3h05m ago: the peer is off" in console.export_text()


def test_metrics_come_and_go_with_the_status():
    """The two values are the health (3 is Stuck) and the Unix time of the last copy."""
    metrics = Metrics()
    metrics.set_replication(KEY, replicated.into_status(BEFORE, [STUCK], NOW)["replication"])
    lines = [line for line in metrics.text().decode().splitlines() if 'subject="pool vms"' in line]
    metrics.set_replication(KEY, ())

    assert [float(line.split()[-1]) for line in lines] == [3, 1767225600]
    assert b"pool vms" not in metrics.text()


def test_a_resource_that_is_not_checked_keeps_its_entry_as_unknown():
    other = replace(WORKING, object=ObjectKey("CephBlockPool", "rook-ceph", "b"), subject="pool b")

    status = replicated.into_status(BEFORE, [other], NOW, unchecked=[WORKING.object])

    assert replicating_condition(status) == ("Unknown", "ReplicationUnknown")
    healths = {entry["name"]: entry["health"] for entry in status["replication"]}
    assert healths == {"b": "OK", "vms": "Unknown"}
