"""The mons keep their majority for any mon count, no matter which hosts fail or come back.

The simulated hosts are store-1, store-2 and so on. There `members_in_map` is the monmap, with the
addresses of each mon. `lowest_quorum` gets the entry "lost" if the quorum is lost. `cut_after`
makes the next playbook fail after that many operations. A host is `listed` if it is in the
inventory. The mons never shrink below two, even for a count of 1.
"""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Dependencies, Result, get_or_gather_facts
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Machines
from tests.fakes.plans import plan_for
from tests.fakes.stores import NOW, make_dependencies

WAIT_LIMIT = WaitLimit(seconds=2, sleep=lambda _seconds: None)
HOSTS = 6
NAMES = st.sampled_from([f"store-{number}" for number in range(1, HOSTS + 1)])


@dataclass
class Room:
    """Six simulated hosts and the current manifest. It runs reconciles as an admin would."""

    machines: Machines
    dependencies: Dependencies
    count: int = 3

    def ask(self, count: int, **network: Any) -> None:
        """Put this mon count and these fields of `spec.network` into the manifest."""
        self.count = count
        wanted = make_ceph_cluster(mon={"count": count}, mgr={"count": 1}, network=network)
        self.dependencies.specs.cluster = wanted  # type: ignore[attr-defined]

    def run(self) -> Result:
        """Make one pass with new facts."""
        self.dependencies.cache.facts.clear()
        return converge(self.dependencies.specs.cluster.key, self.dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]

    def settled(self) -> Result:
        """Repeat the pass until it does not fail."""
        for _ in range(20):
            result = self.run()
            if not result.failed:
                return result
        raise AssertionError(f"twenty runs did not converge: {result.plan}")

    def steady(self) -> bool:
        """Return whether all mons are in quorum, so that one mon host can fail without harm."""
        return len(self.machines.quorum()) == len(self.machines.members_in_map) > 2


def running_simulation() -> Room:
    """Return a simulation in which a cluster with three mons runs."""
    machines = simulated_hosts(hosts=HOSTS, disks=0)
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": 3}, mgr={"count": 1}), machines
    )
    dependencies.now = lambda: NOW + timedelta(seconds=machines.clock)
    simulation = Room(machines=machines, dependencies=dependencies)
    simulation.settled()
    return simulation


COUNTS = st.tuples(st.just("count"), st.integers(1, 5))
TROUBLES = st.tuples(st.sampled_from(["away", "back", "leave", "join"]), NAMES)
CUTS = st.tuples(st.just("cut"), st.integers(0, 12))
HOURS = st.tuples(st.just("hours"), st.integers(1, 3))
EVENTS = st.lists(st.one_of(COUNTS, TROUBLES, CUTS, HOURS), max_size=8)


def apply_event(found: Room, kind: str, value: object) -> None:
    """Apply one of the `EVENTS`. A host goes away only if the quorum can afford it."""
    machine = found.machines.machines.get(str(value))
    match kind, value:
        case "count", int():
            found.ask(value)
        case "cut", int():
            found.machines.cut_after = value
        case "hours", int():
            found.machines.clock += 3600 * value
        case "away", _ if machine and found.steady():
            machine.reachable = False
        case "back", _ if machine:
            machine.reachable = True
        case "leave" | "join", _ if machine:
            machine.listed = kind == "join"


@settings(max_examples=40)
@given(events=EVENTS)
def test_no_sequence_of_counts_failures_and_interruptions_loses_the_majority(
    events: list[tuple[str, object]],
) -> None:
    simulation = running_simulation()
    for kind, value in events:
        apply_event(simulation, kind, value)
        simulation.run()
        assert "lost" not in simulation.machines.lowest_quorum
        assert simulation.machines.quorum()
        assert len(simulation.machines.members_in_map) >= 2
    assert_all_is_well_in_the_end(simulation)


def assert_all_is_well_in_the_end(found: Room) -> None:
    """Bring all hosts back, and check that exactly the desired mons exist, with no leftovers."""
    machines = found.machines
    machines.cut_after = None
    for machine in machines.machines.values():
        machine.reachable = machine.listed = True
    result = found.settled()
    assert result.plan.converged, result.plan
    members = machines.members_in_map
    assert sorted(machines.quorum()) == sorted(members)
    assert len(members) == max(2, found.count)
    mon_ids = sorted(unit.id for _, unit in machines.units("mon"))
    assert mon_ids == sorted(members)


@settings(max_examples=25)
@given(first=st.integers(1, 5), second=st.integers(1, 5), third=st.integers(1, 5))
def test_counts_are_reached_one_mon_at_a_time_and_no_id_is_used_twice(
    first: int, second: int, third: int
) -> None:
    simulation = running_simulation()
    used_ids: set[str] = set()
    for count in (first, second, third):
        simulation.ask(count)
        members = set(simulation.machines.members_in_map)
        simulation.settled()
        after = simulation.machines.members_in_map
        assert len(after) == max(count, 2)
        assert abs(len(after) - len(members)) <= sum(
            run in {"mon.yml", "absent.yml"} for run in simulation.machines.runs
        )
        simulation.machines.runs.clear()
        assert not used_ids & (set(after) - members)
        used_ids |= members | set(after)


def test_after_hours_without_a_look_only_one_mon_is_replaced() -> None:
    """After two hours without a pass, only the mon of the unreachable host is replaced."""
    simulation = running_simulation()
    simulation.machines.machines["store-3"].reachable = False
    simulation.run()
    assert set(simulation.machines.members_in_map) == {"a", "b", "c"}
    simulation.machines.clock += 7200
    simulation.run()
    assert set(simulation.machines.members_in_map) == {"a", "b", "d"}
    simulation.machines.machines["store-3"].reachable = True
    assert simulation.settled().plan.converged
    assert "mon.c" not in simulation.machines.machines["store-3"].units


MSGR2 = {"connections": {"requireMsgr2": True}}


@settings(max_examples=12)
@given(
    count=st.sampled_from([2, 3, 4, 5]),
    grudging=st.sets(st.sampled_from("abcde")),
    old=st.booleans(),
)
def test_mons_that_keep_one_out_restart_once_for_each_change_until_all_are_in_quorum(
    *, count: int, grudging: set[str], old: bool
) -> None:
    """Until they restart, the `grudging` mons reject any peer whose addresses change.

    The test turns `requireMsgr2` on, or off if it was on in the `old` manifest. `restarted_mons`
    pairs each restart with the time of the last monmap change, so no pair may occur twice.
    """
    simulation = running_simulation()
    simulation.ask(count, **(MSGR2 if old else {}))
    assert simulation.settled().plan.converged
    machines = simulation.machines
    machines.clock += 3600
    machines.grudging = set(grudging)
    simulation.ask(count, **({} if old else MSGR2))

    def sleep(seconds: float) -> None:
        machines.clock += seconds

    simulation.dependencies.cache.facts.clear()
    key = simulation.dependencies.specs.cluster.key  # type: ignore[attr-defined]
    result = converge(
        key, simulation.dependencies, WaitLimit(seconds=200, sleep=sleep, clock=machines.time)
    )

    assert result.plan.converged, result.plan
    members = machines.members_in_map
    assert sorted(machines.quorum()) == sorted(members)
    assert {addrs.count("v1:") for addrs in members.values()} == {1 if old else 0}
    assert len(machines.restarted_mons) == len(set(machines.restarted_mons))
    assert {name for name, _ in machines.restarted_mons} <= set(members)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ((3, {}), (5, {})),
        ((5, {}), (3, {})),
        ((5, {}), (2, {})),
        ((3, {}), (1, {})),
        ((3, {}), (3, MSGR2)),
        ((3, MSGR2), (3, {})),
        ((5, {}), (3, MSGR2)),
    ],
)
def test_a_run_does_what_the_plan_lists(
    first: tuple[int, dict[str, Any]], second: tuple[int, dict[str, Any]]
) -> None:
    simulation = running_simulation()
    simulation.ask(first[0], **first[1])
    assert simulation.settled().plan.converged
    simulation.ask(second[0], **second[1])
    simulation.dependencies.cache.facts.clear()
    ceph_cluster = simulation.dependencies.specs.cluster  # type: ignore[attr-defined]
    facts, _ = get_or_gather_facts(ceph_cluster.key, simulation.dependencies, ceph_cluster)
    plan = plan_for(ceph_cluster.spec, facts)
    done: list[tuple[str, str]] = []
    simulation.dependencies.on_step = lambda _plan, step: done.extend(
        (str(change.action), change.subject) for change in step.changes
    )

    assert simulation.settled().plan.converged
    assert done == [(str(change.action), change.subject) for change in plan.changes]
