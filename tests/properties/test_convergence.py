"""From any start and after any interruption, reconciles end in an empty plan and lose no data.

The simulated hosts are store-1, store-2 and so on. `reconcile` runs one step, and `converge` a
whole pass.

In the simulation, `cut_after` makes the next playbook fail after that many operations.
`lowest_quorum` gets the entry "lost" if the quorum is lost. `refusals` has the OSDs that Ceph does
not allow to stop, `together` says how many may stop at once, and with `deadly` each OSD crashes at
its start. A host is `listed` if it is in the inventory. A unit's `record` is its config hash, so a
made-up one such as "0000.net" makes it outdated.
"""

from typing import TYPE_CHECKING

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Dependencies, Result, reconcile
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.stores import make_dependencies

if TYPE_CHECKING:
    from tests.fakes.machines import Machines

WAIT_LIMIT = WaitLimit(seconds=4, sleep=lambda _seconds: None)
# The number of hosts, and of disks on each.
ROOMS = st.tuples(st.integers(1, 6), st.integers(0, 3))


def run_until_converged(dependencies: Dependencies) -> Result:
    """Repeat the reconcile after each failure, as an admin would, up to a limit."""
    key = dependencies.specs.cluster.key  # type: ignore[attr-defined]
    for _ in range(20):
        result = converge(key, dependencies, WAIT_LIMIT)
        if not result.failed:
            return result
    raise AssertionError("twenty runs did not converge")


@settings(max_examples=60)
@given(size=ROOMS, cuts=st.lists(st.integers(0, 30), max_size=4), mons=st.integers(1, 5))
def test_any_interrupted_creation_is_completed(
    size: tuple[int, int], cuts: list[int], mons: int
) -> None:
    hosts, disks = size
    machines = simulated_hosts(hosts=hosts, disks=disks)
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": min(mons, hosts)}, mgr={"count": 1}), machines
    )
    for cut in cuts:
        machines.cut_after = cut
        converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
        assert machines.quorum() or not any(unit.enabled for _, unit in machines.units("mon"))
    machines.cut_after = None
    result = run_until_converged(dependencies)
    assert result.plan.converged, result.plan
    assert len(machines.fsids) == 1
    assert len(machines.quorum()) == min(mons, hosts)
    assert len(machines.osds) == hosts * disks


@settings(max_examples=60)
@given(
    data=st.data(),
    damage=st.lists(st.sampled_from(["stop", "disable", "drift", "keyring", "record"]), max_size=6),
)
def test_any_damage_is_repaired_and_the_majority_kept(
    data: st.DataObject, damage: list[str]
) -> None:
    machines = simulated_hosts(hosts=3, disks=2)
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": 3}, mgr={"count": 2}), machines
    )
    run_until_converged(dependencies)
    units = [unit for machine in machines.machines.values() for unit in machine.units.values()]
    for kind in damage:
        unit = data.draw(st.sampled_from(units))
        damage_daemon(unit, kind)
    dependencies.cache.facts.clear()
    machines.lowest_quorum.clear()
    had_quorum = bool(machines.quorum())
    result = run_until_converged(dependencies)
    assert result.plan.converged, result.plan
    assert all(unit.active == "active" and unit.enabled and not unit.drifted for unit in units)
    if had_quorum and "stop" not in damage:
        assert "lost" not in machines.lowest_quorum


@settings(max_examples=60)
@given(
    data=st.data(),
    store=st.sampled_from(["refused", "broken"]),
    cuts=st.lists(st.integers(0, 6), max_size=3),
)
def test_a_mon_with_an_unusable_store_delays_nothing(
    data: st.DataObject, store: str, cuts: list[int]
) -> None:
    """A stopped OSD is started anyway. A "broken" mon is replaced, a "refused" one reported."""
    machines = simulated_hosts(hosts=4, disks=1)
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": 3}, mgr={"count": 1}), machines
    )
    run_until_converged(dependencies)
    mons = [unit for _, unit in machines.units("mon")]
    unit = data.draw(st.sampled_from(mons))
    unit.active, unit.store = "failed", store
    osd = data.draw(st.sampled_from([unit for _, unit in machines.units("osd")]))
    osd.active = "inactive"
    dependencies.cache.facts.clear()
    machines.lowest_quorum.clear()
    for cut in cuts:
        machines.cut_after = cut
        converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    machines.cut_after = None
    result = run_until_converged(dependencies)
    assert osd.active == "active"
    assert "lost" not in machines.lowest_quorum
    assert len(machines.quorum()) == (3 if store == "broken" else 2)
    codes = [reason.code for reason in result.plan.blocked]
    assert codes == ([] if store == "broken" else ["MonStoreUnusable"])


def damage_daemon(unit: object, kind: str) -> None:
    """Damage a simulated daemon in one of five ways."""
    changes = {
        "stop": ("active", "inactive"),
        "disable": ("enabled", False),
        "drift": ("drifted", ["/etc/systemd/system/x.conf: missing"]),
        "keyring": ("keyring", False),
        "record": ("record", "0000"),
    }
    name, value = changes[kind]
    setattr(unit, name, value)


@settings(max_examples=80)
@given(contents=st.lists(st.sampled_from(["", "ext4", "LVM2_member"]), min_size=3, max_size=3))
def test_a_disk_with_any_content_is_never_prepared(contents: list[str]) -> None:
    machines = simulated_hosts(hosts=3, disks=1)
    for machine, content in zip(machines.machines.values(), contents, strict=True):
        machine.disks[0].content = content
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 3}), machines)
    result = run_until_converged(dependencies)
    assert result.plan.converged
    has_osd = [machine.disks[0].osd is not None for machine in machines.machines.values()]
    assert has_osd == [content == "" for content in contents]


@settings(max_examples=60)
@given(silent=st.sets(st.integers(1, 3), min_size=1))
def test_a_silent_host_never_leads_to_a_second_cluster(silent: set[int]) -> None:
    """While any host is unreachable, no cluster is created: that host could have one."""
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 1}), machines)
    for number in silent:
        machines.machines[f"store-{number}"].reachable = False
    result = converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    assert not machines.fsids
    assert {reason.code for reason in result.plan.blocked} == {"ClusterStateUnknown"}


@settings(max_examples=40)
@given(grown=st.integers(2, 5))
def test_mons_are_added_one_at_a_time(grown: int) -> None:
    machines: Machines = simulated_hosts(hosts=5, disks=0)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 1}), machines)
    run_until_converged(dependencies)
    dependencies.specs.cluster = make_ceph_cluster(mon={"count": grown})  # type: ignore[attr-defined]
    members = []
    for _ in range(grown - 1):
        reconcile(dependencies.specs.cluster.key, dependencies)  # type: ignore[attr-defined]
        members.append(len(machines.quorum()))
    assert members == list(range(2, grown + 1))


def test_an_unchanged_cluster_needs_one_look_and_no_other_run() -> None:
    """Only the playbook that gathers facts runs, once."""
    machines = simulated_hosts(hosts=3, disks=2)
    dependencies = make_dependencies(make_ceph_cluster(), machines)
    run_until_converged(dependencies)
    dependencies.cache.facts.clear()
    machines.runs.clear()
    result = run_until_converged(dependencies)
    assert result.plan.converged
    assert machines.runs == ["facts.yml"]


def test_an_interrupted_creation_gets_its_missing_settings_later() -> None:
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 3}), machines)
    # This is after the mons have a quorum, and before the options are set.
    machines.cut_after = 9
    reconcile(dependencies.specs.cluster.key, dependencies)  # type: ignore[attr-defined]
    assert machines.quorum()
    assert not machines.config
    run_until_converged(dependencies)
    assert machines.config["global", "auth_allow_insecure_global_id_reclaim"] == "false"


@settings(max_examples=40)
@given(counts=st.tuples(st.integers(1, 3), st.integers(1, 3)), cut=st.integers(0, 8))
def test_mgrs_follow_the_count_through_any_interruption(counts: tuple[int, int], cut: int) -> None:
    machines = simulated_hosts(hosts=3, disks=0)
    dependencies = make_dependencies(
        make_ceph_cluster(mgr={"count": counts[0], "allowMultiplePerNode": True}), machines
    )
    run_until_converged(dependencies)
    dependencies.specs.cluster = make_ceph_cluster(  # type: ignore[attr-defined]
        mgr={"count": counts[1], "allowMultiplePerNode": True}
    )
    machines.cut_after = cut
    converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    machines.cut_after = None
    assert run_until_converged(dependencies).plan.converged
    assert len(list(machines.units("mgr"))) == counts[1]


@settings(max_examples=25)
@given(
    lost=st.integers(1, 4),
    listed=st.sampled_from([True, False]),
    count=st.integers(1, 2),
    cut=st.integers(0, 6),
)
def test_a_mgr_is_active_while_a_host_is_dead_and_after_it_is_back(
    *, lost: int, listed: bool, count: int, cut: int
) -> None:
    machines = simulated_hosts(hosts=4, disks=0)
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": 3}, mgr={"count": count}), machines
    )
    run_until_converged(dependencies)
    host = machines.machines[f"store-{lost}"]
    host.reachable, host.listed = False, listed
    for cut_after in (cut, None):
        dependencies.cache.facts.clear()
        machines.cut_after = cut_after
        converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    serving = machines.view()["mgr"]
    assert len({serving["active"], *serving["standbys"]}) >= count
    host.reachable, host.listed = True, True
    dependencies.cache.facts.clear()
    assert run_until_converged(dependencies).plan.converged
    staying = [f"mgr.{unit.id}" for _, unit in machines.units("mgr")]
    assert len(staying) == len(set(staying)) == count
    assert set(staying) <= machines.users


@settings(max_examples=80)
@given(
    outdated=st.sets(st.integers(0, 5)),
    refused=st.sets(st.integers(0, 5)),
    together=st.integers(1, 4),
    cuts=st.lists(st.integers(0, 6), max_size=2),
)
def test_no_osd_is_stopped_that_ceph_needs(
    outdated: set[int], refused: set[int], together: int, cuts: list[int]
) -> None:
    machines = simulated_hosts(hosts=3, disks=2)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 3}), machines)
    run_until_converged(dependencies)
    units = {int(unit.id): unit for _, unit in machines.units("osd")}
    for osd in outdated:
        units[osd].record = "0000.net"
    machines.refusals = dict.fromkeys(refused, "pg 1.0 would become inactive")
    machines.together = together
    dependencies.cache.facts.clear()
    for cut in cuts:
        machines.cut_after = cut
        converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    machines.cut_after = None
    result = run_until_converged(dependencies)
    stopped = {osd for batch in machines.restarted for osd in batch}
    assert stopped <= outdated - refused
    assert {osd for osd, unit in units.items() if unit.record == "0000.net"} == outdated & refused
    assert bool(result.plan.blocked) == bool(outdated & refused)
    machines.refusals.clear()
    assert run_until_converged(dependencies).plan.converged


@settings(max_examples=15)
@given(together=st.integers(1, 4), cuts=st.lists(st.integers(0, 6), max_size=2))
def test_a_description_that_breaks_osds_breaks_only_one(together: int, cuts: list[int]) -> None:
    """If a new configuration crashes OSDs, the restarts stop after the first OSD."""
    machines = simulated_hosts(hosts=3, disks=2)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 3}), machines)
    run_until_converged(dependencies)
    for _, unit in machines.units("osd"):
        unit.record = "0000.net"
    machines.together, machines.deadly = together, True
    for cut in (*cuts, None, None):
        dependencies.cache.facts.clear()
        machines.cut_after = cut
        result = converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
    assert len([osd for osd in machines.osds if not osd["up"]]) == 1
    assert "OsdNotBack" in {reason.code for reason in result.plan.blocked}
    machines.deadly = False
    assert run_until_converged(dependencies).plan.converged
    assert all(osd["up"] for osd in machines.osds)


@settings(max_examples=15)
@given(order=st.permutations([f"store-{number}" for number in range(1, 6)]))
def test_daemons_stay_when_the_inventory_gets_another_order_and_a_host(order: list[str]) -> None:
    machines = simulated_hosts(hosts=5, disks=1)
    hosts = dict(machines.machines)
    del machines.machines["store-1"]
    dependencies = make_dependencies(
        make_ceph_cluster(mon={"count": 3}, mgr={"count": 2}), machines
    )

    def places() -> set[tuple[str, str, str]]:
        kinds = ("mon", "mgr")
        return {(host.name, kind, unit.id) for kind in kinds for host, unit in machines.units(kind)}

    run_until_converged(dependencies)
    before = places()
    machines.machines = {name: hosts[name] for name in order}
    dependencies.cache.facts.clear()
    assert run_until_converged(dependencies).plan.converged
    assert places() == before
