"""Plays simulated lives: those that once went wrong, and those of fixed seeds.

A life is a cluster's shape and a list of events. The shape has the numbers of hosts, disks per host
and mons, and whether backfills (moves) are throttled. In an event such as `maintenance:2`, the name
is a method of `Simulation`, and the number picks a host, OSD or daemon; for `killed_run` it is the
number of changes before the kill.
"""

from itertools import combinations
from unittest import mock

import pytest

from orchestrator.cli.maintenance import restart
from orchestrator.workstation.procedures import mon_playbooks
from tests.simulation import lives, promises
from tests.simulation.with_clients import SimulationWithClients

THREE_HOSTS, FOUR_HOSTS, THROTTLED = (3, 2, 3, False), (4, 1, 3, False), (3, 2, 3, True)
NODES = (*THREE_HOSTS, "nodes")
WITH_CLIENTS, ERASURE_CODED = (3, 1, 3, False, "clients"), (5, 1, 3, False, "erasure")
KNOWN_SCENARIOS = {
    "a further active MDS meets a maintenance": (
        (4, 2, 3, False, "clients", "erasure"),
        "maintenance:9 convert:4 edit_server_count:6 convert:3 killed_run:1 killed_run:8",
    ),
    "a mon's restart meets a maintenance": (THREE_HOSTS, "maintenance:2 restart_mon:0 run"),
    "a mon fails after the look": (THREE_HOSTS, "edit_mons host_fails_after_look:2 run"),
    "a mon fails before another is upgraded": (THREE_HOSTS, "upgrade host_fails_after_look:2 run"),
    "an upgrade meets a maintenance": (THREE_HOSTS, "maintenance:2 upgrade run"),
    "a rotation meets a maintenance": (THREE_HOSTS, "rotate_keys killed_run:9 maintenance:2 run"),
    "a rotation meets a paused upgrade": (THREE_HOSTS, "upgrade pause_upgrade rotate_keys run"),
    "a rotation meets a dead disk": (
        (3, 1, 3, False, "nodes"),
        "disk_fails rotate_keys waiting_run",
    ),
    "an OSD's restart meets a rotation that waits": (
        (3, 1, 3, False, "nodes"),
        "rotate_keys restart_osd:2 disk_fails:0 waiting_run",
    ),
    "a mon without a quorum is cordoned": (
        NODES,
        "cordon:2 edit_mons host_fails:0 host_fails:1 run",
    ),
    "a host dies beside a maintenance": (THREE_HOSTS, "maintenance:2 host_fails:0 status"),
    "a disk dies beside a maintenance": (THREE_HOSTS, "maintenance:2 disk_fails:0 status"),
    "a recovery meets the restart of a dead disk": (
        (4, 2, 3, False),
        "restart_osd:9 disk_fails:9 stores_fail:1",
    ),
    "a maintenance becomes a drain that cannot end": (
        (4, 1, 3, True),
        "maintenance:6 drain_host:2 maintenance:4 run:1 remove_osd:11",
    ),
    "the only upgraded mon is the last act": (
        (5, 1, 3, True),
        "maintenance:6 stores_fail:5 upgrade:4",
    ),
    "a recovery meets an upgrade": (THREE_HOSTS, "upgrade stores_fail"),
    "a second drain meets a roll": (NODES, "drain_node:1 edit_osds waiting_run drain_node:2"),
    "a drain meets a maintenance": (NODES, "maintenance:1 refuse_manifest drain_node:2"),
    "an OSD's restart meets a lost host": (THREE_HOSTS, "restart_osd:0 host_fails:2 waiting_run"),
    "an OSD's restart meets its replacement": (NODES, "replace_osd:0 restart_osd:0"),
    "a host dies during a paused move": (
        THROTTLED,
        "add_host killed_run:14 pause_move run host_fails:0 hours_pass",
    ),
    "a dead host is drained after an undo": (
        THROTTLED,
        "add_host killed_run:14 undo_move run run host_fails:2 drain_host:2 run hours_pass",
    ),
    "a new host gets only degraded PGs": ((3, 1, 3, True), "add_host:5 disk_fails:0"),
    "a drained OSD returns gently": ((4, 2, 3, True), "drain_osd:9 run cancel_osd:4"),
}
FULL_SCENARIOS = {
    "an edit and an upgrade meet a gateway that has crashed": (
        WITH_CLIENTS,
        "server_crashes:4 edit_servers:1 upgrade waiting_run",
    ),
    "a bad edit of gateways meets a reboot": (WITH_CLIENTS, "break_gateways run run reboot_host:1"),
    "restarts of servers meet a maintenance": (
        WITH_CLIENTS,
        "maintenance:1 edit_servers:0 edit_servers:1 restart_service:2 waiting_run",
    ),
    "the last MDS is on a host in maintenance": (
        WITH_CLIENTS,
        "maintenance:1 server_crashes:0 status",
    ),
    "a new port waits for a maintenance": (
        WITH_CLIENTS,
        "maintenance:0 edit_gateway_port status run status",
    ),
    "a new port waits for an upgrade": (
        WITH_CLIENTS,
        "pause_upgrade upgrade edit_gateway_port run status",
    ),
    "a new port fails": (WITH_CLIENTS, "edit_gateway_port break_gateways run status"),
    "shards move gently while a host is lost": (
        (5, 1, 3, True, "erasure"),
        "remove_osd:0 killed_run:9 host_fails:1 restart_osd:2 waiting_run status hours_pass",
    ),
}


@pytest.mark.parametrize("name", KNOWN_SCENARIOS)
def test_a_life_that_went_wrong(name):
    shape, text = KNOWN_SCENARIOS[name]
    lives.play_scenario(shape, lives.parse_events(text))


@pytest.mark.parametrize("name", FULL_SCENARIOS)
def test_a_life_with_clients_or_shards(name):
    shape, text = FULL_SCENARIOS[name]
    lives.play_scenario(shape, lives.parse_events(text))


@pytest.mark.parametrize("seed", range(6))
def test_a_life_by_chance(seed):
    lives.play_scenario(*lives.random_scenario(seed))


@pytest.mark.long
@pytest.mark.timeout(3 * 3600)
def test_in_many_lives_every_pair_of_operations_overlaps():
    overlapping_pairs = {
        pair
        for seed in range(2000)
        for pair in lives.play_scenario(*lives.random_scenario(seed)).overlaps
    }
    assert overlapping_pairs == set(combinations(promises.OPERATIONS, 2))


@pytest.mark.long
@pytest.mark.parametrize("seed", range(400))
def test_a_life_by_chance_with_clients_or_shards(seed):
    lives.play_scenario(*lives.random_full_scenario(seed))


def test_a_node_may_be_switched_off_only_when_the_budgets_protect_the_others():
    def advice():
        life.status()
        (maintenance,) = life.dependencies().statuses.status["overview"]["operations"]
        return maintenance["progress"]

    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = lives.play_scenario(NODES, [])
        life.maintenance(1)
        assert "PodDisruptionBudgets do not protect" in advice()
        life.run()
        assert advice() == "it may be switched off after `kubectl drain`"


def test_a_move_sends_no_pg_while_a_host_may_be_switched_off():
    """During a maintenance, upmaps keep all PGs on the six old OSDs, away from the new host."""
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = lives.Simulation(*THROTTLED)
        life.play(lives.parse_events("maintenance:0 add_host waiting_run"))
        assert {osd for osds in life.ceph.data.upmaps.values() for osd in osds} == {*range(6)}
        life.end()


@pytest.mark.parametrize("acts", [1, 2])
def test_an_upgrade_that_is_killed_gives_the_autoscaler_back(acts):
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = lives.Simulation(*THREE_HOSTS)
        life.play(lives.parse_events(f"upgrade killed_run:{acts}"))
        life.end()
    assert "ceph osd set {'key': 'noautoscale'}" in life.ceph.acts
    assert life.ceph.data.flags == set()


def test_a_restart_of_all_osds_leaves_out_one_that_waits_for_its_new_disk():
    workstation = lives.play_scenario(NODES, lives.parse_events("replace_osd:0")).workstation()
    chosen = restart._choose(workstation, mon_playbooks.gather_facts(workstation), (), ["osd"])
    assert chosen == [f"osd.{number}" for number in range(1, 6)]


@pytest.mark.parametrize("kind", range(3))
def test_no_server_is_added_ahead_of_its_turn_in_an_upgrade(kind):
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = SimulationWithClients(4, 1, 3, gently=False)
        life.pace["ceph-orchestrator/pause-upgrade"] = "osd"
        life.play(lives.parse_events("upgrade run"))
        before = {name for host in life.ceph.machines.values() for name in host.units}
        life.play(lives.parse_events(f"edit_server_count:{kind} run"))

        assert {name for host in life.ceph.machines.values() for name in host.units} == before
        plan = life.run().plan
        assert not any("max_mds" in change.subject for change in plan.changes)
        assert {fs.standbys_wanted for fs in life.run().facts.cluster.filesystems} == {1}
        assert any("the creation of" in why.message for why in plan.blocked)
        life.pace.clear()
        life.end()


@pytest.mark.parametrize("shape", [THREE_HOSTS, NODES])
def test_a_host_in_maintenance_must_stay_on_once_an_osd_elsewhere_is_down(shape):
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = lives.play_scenario(shape, [])
        life.play(lives.parse_events("maintenance:1 run disk_fails:0 run"))
        (maintenance,) = life.dependencies().statuses.status["overview"]["operations"]

    assert maintenance["progress"].startswith("keep it on for now: without it, these pools can")
