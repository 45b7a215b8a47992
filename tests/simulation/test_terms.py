"""Simulates approvals, restart hours, limits, rebuilds and shutdowns, also during faults.

A `life` is a simulated cluster, here with four hosts, one disk each and three mons. `life.pace` has
its annotations, and `life.end()` mends all faults and checks that the cluster converges.

`play` takes the names of the simulation's methods, such as `edit_mons run`. The number in `limit:3`
picks a host or an OSD, and in `killed_run:2` it counts the changes before the kill. The events
`require_approval`, `close_hours` and `limit` set an annotation, and remove it the second time.
"""

import copy
import random
from dataclasses import replace
from datetime import timedelta
from unittest import mock

import pytest

from orchestrator.model import new_fields, terms
from orchestrator.reconcile import one_round
from tests.fakes.machines import Disk
from tests.simulation import lives
from tests.simulation.with_clients import SimulationWithClients
from tests.simulation.with_terms import WithTerms, WithTermsOnNodes

PLATFORMS = {"hosts": WithTerms, "nodes": WithTermsOnNodes}
HOLDS = {
    "require_approval": "ApprovalNeeded",
    "close_hours": "OutsideRestartHours",
    "limit:3": "RolloutLimited",
}


@pytest.fixture(autouse=True)
def simulated_crush():
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        yield


@pytest.fixture(params=PLATFORMS)
def life(request):
    return PLATFORMS[request.param](4, 1, 3, gently=False)


@pytest.fixture
def on_hosts():
    return WithTerms(4, 1, 3, gently=False)


def play(life, text):
    """Play the events, and return the daemons that were restarted."""
    before = len(life.ceph.acts)
    life.play(lives.parse_events(text))
    acts = life.ceph.acts[before:]
    return {act.removeprefix("the restart of ") for act in acts if "the restart of" in act}


def codes(life):
    return {why.code for why in life.run().plan.blocked}


def uuids(life):
    return {number: osd.uuid for number, osd in life.ceph.data.osds.items()}


def running(life):
    machines = life.ceph.machines.values()
    units = (unit for host in machines if host.reachable for unit in host.units.values())
    return {f"{unit.type}.{unit.id}" for unit in units if unit.active == "active"}


@pytest.mark.parametrize("edit", ["edit_mons", "edit_osds", "upgrade", "rotate_keys"])
@pytest.mark.parametrize("hold", ["require_approval", "close_hours"])
def test_no_daemon_restarts_for_an_edit_that_waits(life, hold, edit):
    assert play(life, f"{hold} {edit} run") == set()
    assert HOLDS[hold] in codes(life)
    assert life.ceph.data.flags == set()
    assert play(life, "approve run run" if hold == "require_approval" else f"{hold} run run")
    assert life.run().plan.converged


def test_no_key_is_rotated_before_the_approval(life):
    def rotations():
        return [act for act in life.ceph.acts if "get-or-create-pending" in act]

    play(life, "require_approval rotate_keys")
    (reason,) = life.run().plan.blocked
    assert rotations() == []
    assert "copies that you made yourself stop working" in reason.message

    play(life, "approve run")
    assert rotations()
    assert codes(life) == set()


def test_a_new_port_of_a_mgr_module_waits_because_it_restarts_the_mgrs(on_hosts):
    play(on_hosts, "require_approval")
    on_hosts.spec["monitoring"] = {"port": 9284}
    (reason,) = on_hosts.run().plan.blocked
    assert "waits for approval: it restarts all mgrs" in reason.message
    play(on_hosts, "approve run")
    assert on_hosts.run().plan.converged


class ClientsWithTerms(WithTerms, SimulationWithClients):
    pass


@pytest.mark.parametrize(
    "edit", ["edit_gateway_port", "break_gateways", *(f"edit_servers:{kind}" for kind in range(3))]
)
@pytest.mark.parametrize("hold", ["require_approval", "close_hours"])
def test_no_server_of_a_resource_restarts_for_an_edit_that_waits(hold, edit):
    life = ClientsWithTerms(3, 1, 3, gently=False)
    options = dict(life.ceph.config)
    assert play(life, f"{hold} {edit} run") == set()
    assert dict(life.ceph.config) == options
    assert HOLDS[hold] in codes(life)
    assert play(life, "approve run" if hold == "require_approval" else f"{hold} run")


@pytest.mark.parametrize("edit", ["edit_gateway_port", "edit_servers:0"])
def test_an_upgrade_says_that_it_brings_edits_along_and_is_not_stranded_by_one(edit):
    life = ClientsWithTerms(3, 1, 3, gently=False)
    play(life, "require_approval upgrade run")
    (approval,) = life.run().plan.approvals
    assert "brings the waiting edits of its daemons along" in approval.reason.message

    play(life, f"approve {edit} run")
    assert life.run().plan.converged


@pytest.mark.parametrize("hold", HOLDS)
def test_a_repair_and_a_requested_restart_do_not_wait(on_hosts, hold):
    play(on_hosts, f"{hold} edit_osds run")
    on_hosts.ceph.machines["store-2"].units["mon.b"].active = "inactive"

    assert play(on_hosts, "run restart_mon:0 run") == {"mon.a"}
    assert len(on_hosts.ceph.quorum()) == 3


@pytest.mark.parametrize("hold", HOLDS)
def test_the_repair_of_a_daemon_that_serves_brings_no_waiting_edit_along(life, hold):
    life.ceph.machines["store-2"].units["mon.b"].drifted = ["a file is missing"]

    assert play(life, f"{hold} edit_mons run") == set()
    assert HOLDS[hold] in codes(life)


def plan_without_an_answer(life):
    """Return the plan of a pass in which all hosts answer, but Ceph does not."""
    dependencies = life.dependencies()
    cluster = dependencies.specs.cluster
    facts, _ = one_round.get_or_gather_facts(cluster.key, dependencies, cluster)
    return one_round.compute_plan(cluster, dependencies, replace(facts, cluster=None))[1]


@pytest.mark.parametrize("hold", HOLDS)
def test_an_edit_of_the_mons_still_waits_when_ceph_does_not_answer(life, hold):
    play(life, f"{hold} edit_mons run")
    plan = plan_without_an_answer(life)
    assert (plan.steps, plan.approvals) == ((), ())
    assert {why.code for why in plan.blocked} == {"RestartWaits", "NoQuorum"}

    play(life, hold)  # the admin removes the annotation, as the edit is the repair
    assert plan_without_an_answer(life).first.stops


@pytest.mark.parametrize("stopped", [2, 3])
@pytest.mark.parametrize("hold", HOLDS)
def test_stopped_mons_start_without_a_quorum_although_an_edit_waits(life, hold, stopped):
    play(life, f"{hold} edit_mons run")
    for _, unit in list(life.ceph.units("mon"))[:stopped]:
        unit.active = "inactive"
    life.ceph.settle()

    assert play(life, "run") == set()
    assert len(life.ceph.quorum()) == 3


@pytest.mark.parametrize("edit", ["edit_osds", "upgrade"])
def test_a_limit_keeps_an_edit_from_the_osds_of_other_hosts(life, edit):
    restarted = play(life, f"limit:3 {edit} run run")

    assert {name for name in restarted if name.startswith("osd.")} == {"osd.3"}
    assert "RolloutLimited" in codes(life)
    life.end()


@pytest.mark.parametrize("edit", ["edit_osds", "upgrade"])
def test_work_rests_when_its_hours_end_and_goes_on_the_next_day(life, edit):
    now = life.dependencies().now()
    life.pace[terms.RESTART_HOURS] = f"{now:%H}:00-{now + timedelta(hours=1):%H}:00"
    everything, note_act = running(life), life.ceph.after_act

    def take_an_hour_for_the_first_osd():
        note_act()
        if life.ceph.acts[-1] == "the restart of osd.0":
            life.ceph.wait(3600)

    life.ceph.after_act = take_an_hour_for_the_first_osd
    restarted = play(life, f"{edit} run run")

    assert {name for name in restarted if name.startswith("osd.")} == {"osd.0"}
    assert (codes(life), running(life)) == ({"OutsideRestartHours"}, everything)
    assert "noout" not in life.ceph.data.flags

    life.ceph.wait((now + timedelta(days=1) - life.dependencies().now()).total_seconds())
    assert play(life, "run run") == {"osd.1", "osd.2", "osd.3"}
    assert life.run().plan.converged


def test_a_mgr_module_waits_while_a_mgr_is_outside_of_the_limit(life):
    play(life, "limit:3")
    life.spec["mgr"] = {"count": 2, "modules": [{"name": "prometheus", "enabled": False}]}
    life.spec["monitoring"] = {"metricsDisabled": True}

    assert codes(life) == {"RolloutLimited"}


def test_an_approval_ends_with_the_next_edit_and_cannot_be_used_twice(life):
    play(life, "require_approval edit_mons")
    first = life.waiting_plans()
    play(life, "edit_osds")
    assert first != life.waiting_plans() != []

    play(life, "edit_osds approve run edit_mons approve run edit_mons")
    life.pace[terms.APPROVED_PLAN] = first[0]
    assert play(life, "run") == set()


def test_an_edit_that_was_approved_and_taken_back_needs_a_new_approval(life):
    play(life, "require_approval close_hours edit_mons approve run edit_mons run")

    assert play(life, "close_hours edit_mons run") == set()


def test_a_new_disk_waits_for_approval_but_the_successor_of_an_osd_does_not(on_hosts):
    before = uuids(on_hosts)
    play(on_hosts, "require_approval add_disk:0 run")
    assert uuids(on_hosts) == before

    play(on_hosts, "rebuild_osds:2 run hours_pass run hours_pass run hours_pass run")
    assert uuids(on_hosts).keys() == before.keys()
    assert uuids(on_hosts)[2] != before[2]


def test_older_files_leave_newer_work_and_a_revert_does_not(on_hosts):
    older = copy.deepcopy(on_hosts.spec)
    assert play(on_hosts, "other_workstation run edit_osds run")
    on_hosts.spec = older

    assert play(on_hosts, "other_workstation run") == set()
    assert "NewerFilesApplied" in codes(on_hosts)
    assert play(on_hosts, "other_workstation run")


@pytest.mark.parametrize("acts", [0, 2, 4])
def test_older_files_destroy_no_osd_of_a_rebuild(on_hosts, acts):
    older, before = copy.deepcopy(on_hosts.spec), uuids(on_hosts)
    play(on_hosts, f"other_workstation run edit_mons run rebuild_osds:0 killed_run:{acts}")
    on_hosts.spec = older

    play(on_hosts, "other_workstation" + " hours_pass run" * 3)

    assert uuids(on_hosts) == before


@pytest.mark.parametrize("acts", range(0, 16, 3))
def test_a_rebuild_that_is_killed_goes_on_and_keeps_the_ids(life, acts):
    before = uuids(life)
    play(life, f"rebuild_osds:0 run hours_pass killed_run:{acts}" + " run hours_pass" * 4)
    life.end()

    assert [number for number, uuid in uuids(life).items() if uuid != before[number]] == [0, 1]


@pytest.mark.parametrize(("event", "rebuilt"), [("pause_rebuild", [0]), ("cancel_rebuild", [])])
def test_a_rebuild_can_be_stopped_while_its_first_osd_drains(life, event, rebuilt):
    before = uuids(life)
    play(life, f"rebuild_osds:0 killed_run:2 {event}" + " run hours_pass" * 3)

    assert [number for number, uuid in uuids(life).items() if uuid != before[number]] == rebuilt
    assert {osd.reweight for osd in life.ceph.data.osds.values()} == {1}


def test_an_osd_that_cannot_be_drained_is_not_rebuilt():
    life = WithTerms(3, 1, 3, gently=False)
    before = uuids(life)
    play(life, "rebuild_osds:0 run hours_pass run")
    assert uuids(life) == before


def test_nothing_starts_during_a_shutdown_and_a_late_host_follows(on_hosts):
    everything = running(on_hosts)
    cut = " ".join(f"host_fails:{number}" for number in range(4))
    play(on_hosts, f"shut_down {cut} host_returns host_returns host_returns other_workstation run")
    assert (running(on_hosts), codes(on_hosts)) == (set(), {"ShutDown"})

    play(on_hosts, "start host_returns run")
    assert (running(on_hosts), on_hosts.ceph.data.flags) == (everything, set())
    on_hosts.end()


def test_the_operator_starts_nothing_during_a_shutdown():
    life = WithTermsOnNodes(4, 1, 3, gently=False)
    play(life, "edit_osds shut_down run")
    assert (running(life), codes(life)) == (set(), {"ShutDown"})
    life.end()


def add_foreign_disk(life):
    label = {"id": 7, "uuid": "theirs", "fsid": "11111111-2222-4333-8444-555555555555"}
    disk = Disk("sdz", osd=label)
    life.ceph.machines["store-1"].disks.append(disk)
    return disk


def test_the_disk_of_another_cluster_is_wiped_only_if_the_manifest_says_so(on_hosts):
    disk = add_foreign_disk(on_hosts)
    assert "DevicesSkipped" in {note.code for note in on_hosts.run().plan.notices}
    assert disk.osd["uuid"] == "theirs"

    on_hosts.spec["cleanupPolicy"] = {"wipeDevicesFromOtherClusters": True}
    assert "DevicesSkipped" not in {note.code for note in on_hosts.workstation().plan()[0].notices}
    play(on_hosts, "run")
    assert disk.osd["uuid"] == uuids(on_hosts)[4]


@pytest.mark.parametrize("sign", ["the data of a mon", "a host that does not answer"])
def test_a_disk_stays_while_its_cluster_may_still_exist(on_hosts, sign):
    disk, host = add_foreign_disk(on_hosts), on_hosts.ceph.machines["store-4"]
    if sign == "the data of a mon":
        host.put_aside.append({"type": "mon", "id": "x", "fsid": disk.osd["fsid"]})
    else:
        host.reachable = False
    on_hosts.spec["cleanupPolicy"] = {"wipeDevicesFromOtherClusters": True}

    assert "ForeignOsdKept" in {note.code for note in on_hosts.run().plan.notices}
    assert disk.osd["uuid"] == "theirs"


def test_a_field_that_an_earlier_release_has_ignored_waits_for_one_confirmation(on_hosts):
    disk = add_foreign_disk(on_hosts)
    on_hosts.ceph.keys.clear()  # as an earlier release has left the mons
    on_hosts.spec["cleanupPolicy"] = {"wipeDevicesFromOtherClusters": True}

    assert [codes(on_hosts) for _ in range(2)] == [{"FieldNotConfirmed"}] * 2
    assert disk.osd["uuid"] == "theirs"

    on_hosts.pace[new_fields.ANNOTATION] = new_fields.WIPE
    play(on_hosts, "run")
    assert disk.osd["uuid"] != "theirs"


EVENTS = (
    *("require_approval", "approve", "close_hours", "limit", "edit_mons", "edit_osds", "upgrade"),
    *("rebuild_osds", "pause_rebuild", "cancel_rebuild", "host_fails", "host_returns", "add_disk"),
    *("maintenance", "return_host", "rotate_keys", *lives.ALWAYS),
)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(60))
def test_a_life_by_chance(life, seed):
    chance = random.Random(seed)  # noqa: S311 - it must repeat
    life.play([(chance.choice(EVENTS), chance.randrange(12)) for _ in range(lives.LENGTH)])
    life.end()
