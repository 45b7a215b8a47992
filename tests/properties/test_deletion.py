"""An interrupted deletion always continues to its end, and removes nothing of other clusters.

The simulated hosts are store-1, store-2 and so on. `run_until_converged` repeats `converge` until
no run fails. With `cut_after`, the next playbook fails after that many operations. A unit's
`record` is its config hash, and `put_aside` lists the data of removed mons.
"""

import copy
from dataclasses import replace

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.reconcile.converge import converge
from orchestrator.reconcile.one_round import Dependencies
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk, Machines, Unit
from tests.fakes.stores import FakeSpecs, make_dependencies
from tests.properties.test_convergence import WAIT_LIMIT, run_until_converged

FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
WORDS = {"confirmation": "yes-really-destroy-data"}
SPEC = {"mon": {"count": 3}, "mgr": {"count": 2}}


def build_cluster() -> tuple[Machines, Dependencies]:
    """Build a simulated cluster with some leftovers.

    One host also has a disk and a stopped OSD of another cluster. A mon was removed from
    another host earlier, and a daemon has crashed.
    """
    machines = simulated_hosts(hosts=4, disks=2)
    dependencies = make_dependencies(make_ceph_cluster(**SPEC), machines)
    run_until_converged(dependencies)
    (fsid,) = machines.fsids
    machines.machines["store-2"].disks.append(
        Disk("sdx", "ceph_bluestore", {"id": 7, "uuid": "u7", "fsid": FOREIGN_FSID})
    )
    machines.machines["store-2"].units["osd.7"] = Unit("osd", "7", FOREIGN_FSID, enabled=False)
    machines.machines["store-4"].put_aside.append({"type": "mon", "id": "x", "fsid": FOREIGN_FSID})
    machines.machines["store-4"].put_aside.append({"type": "mon", "id": "d", "fsid": fsid})
    machines.machines["store-1"].crash_dumps = 3
    return machines, dependencies


def replace_manifest(dependencies: Dependencies, *, deleting: bool, **spec: object) -> None:
    """Replace the manifest, mark it as being deleted or not, and drop the cached facts."""
    wanted = replace(make_ceph_cluster(**{**SPEC, **spec}), deleting=deleting)
    assert isinstance(dependencies.specs, FakeSpecs)
    dependencies.specs.cluster = wanted
    dependencies.cache.facts.clear()


def delete_with_interruptions(
    machines: Machines, dependencies: Dependencies, cuts: list[int]
) -> None:
    """Run the deletion, interrupted once for each cut, and check that it ends."""
    for cut in cuts:
        machines.cut_after = cut
        converge(dependencies.specs.cluster.key, dependencies, WAIT_LIMIT)  # type: ignore[attr-defined]
        dependencies.cache.facts.clear()
    machines.cut_after = None
    assert run_until_converged(dependencies).plan.converged
    assert dependencies.identities.remembered(dependencies.specs.cluster.key) is None  # type: ignore[attr-defined]


def foreign_disk_and_osd(machines: Machines) -> tuple[Disk, Unit]:
    """Return a copy of the other cluster's disk and OSD."""
    machine = machines.machines["store-2"]
    return copy.deepcopy((machine.disks[-1], machine.units["osd.7"]))


@settings(max_examples=40)
@given(cuts=st.lists(st.integers(0, 25), max_size=3))
def test_a_cluster_deleted_without_confirmation_comes_back_unchanged(cuts: list[int]) -> None:
    machines, dependencies = build_cluster()
    before, other = copy.deepcopy(machines.osds), foreign_disk_and_osd(machines)
    replace_manifest(dependencies, deleting=True)
    delete_with_interruptions(machines, dependencies, cuts)
    units = [unit for machine in machines.machines.values() for unit in machine.units.values()]
    assert not any(unit.active == "active" or unit.enabled or unit.record for unit in units)
    assert not any(machine.conf for machine in machines.machines.values())
    replace_manifest(dependencies, deleting=False)
    assert run_until_converged(dependencies).plan.converged
    assert (len(machines.fsids), machines.osds, foreign_disk_and_osd(machines)) == (
        1,
        before,
        other,
    )
    assert len(machines.quorum()) == 3


@settings(max_examples=40)
@given(cuts=st.lists(st.integers(0, 25), max_size=3))
def test_a_confirmed_deletion_leaves_nothing_and_the_next_cluster_is_new(cuts: list[int]) -> None:
    machines, dependencies = build_cluster()
    other = foreign_disk_and_osd(machines)
    replace_manifest(dependencies, deleting=True, cleanupPolicy=WORDS)
    delete_with_interruptions(machines, dependencies, cuts)
    assert [unit for machine in machines.machines.values() for unit in machine.units] == ["osd.7"]
    osd_disks = [
        disk.name for machine in machines.machines.values() for disk in machine.disks if disk.osd
    ]
    assert osd_disks == ["sdx"]
    assert [mon["fsid"] for mon in machines.machines["store-4"].put_aside] == [FOREIGN_FSID]
    assert machines.machines["store-1"].crash_dumps == 0
    assert foreign_disk_and_osd(machines) == other


@settings(max_examples=20)
@given(silent=st.integers(1, 3))
def test_the_identity_is_kept_while_a_host_is_silent(silent: int) -> None:
    """The deletion waits for an unreachable host, and remembers the cluster's fsid meanwhile."""
    machines, dependencies = build_cluster()
    machines.machines[f"store-{silent}"].reachable = False
    replace_manifest(dependencies, deleting=True, cleanupPolicy=WORDS)
    key = dependencies.specs.cluster.key  # type: ignore[attr-defined]
    result = converge(key, dependencies, WAIT_LIMIT)
    assert [reason.host for reason in result.plan.blocked] == [f"store-{silent}"]
    assert dependencies.identities.remembered(key) is not None
    status = dependencies.statuses.get(key)
    assert (status["phase"], f"store-{silent}" in status["message"]) == ("Deleting", True)
    machines.machines[f"store-{silent}"].reachable = True
    dependencies.cache.facts.clear()
    delete_with_interruptions(machines, dependencies, [])


def test_a_wipe_without_a_stored_identity_ends_beside_the_disk_of_another_cluster() -> None:
    machines, dependencies = build_cluster()
    replace_manifest(dependencies, deleting=True)
    delete_with_interruptions(machines, dependencies, [])
    replace_manifest(dependencies, deleting=True, cleanupPolicy=WORDS)
    delete_with_interruptions(machines, dependencies, [])
    osd_disks = [
        disk.name for machine in machines.machines.values() for disk in machine.disks if disk.osd
    ]
    assert osd_disks == ["sdx"]
