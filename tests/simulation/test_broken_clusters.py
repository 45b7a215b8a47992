"""Every rolling operation ends in a simulated cluster in which something is always broken.

The cluster begins with two dead disks and a dead host that had a mon. One more disk and one more
host die during the operation. A life fails if any change costs a client its service or its data.
"""

from unittest import mock

import pytest

from tests.simulation import lives
from tests.simulation.life import NEW_VERSION, Simulation
from tests.simulation.on_nodes import SimulationOnNodes

FIRST_DEAD_HOST, SECOND_DEAD_HOST = "store-3", "store-9"
LARGE = pytest.param(30, marks=pytest.mark.long)


@pytest.fixture(autouse=True)
def simulated_crush():
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        yield


def broken_cluster(kind, hosts):
    """Return the life of a cluster whose data and mons have recovered from the first losses."""
    life = kind(hosts, 2, 3, gently=False)
    life.play(lives.parse_events("disk_fails:7 hours_pass disk_fails:11 hours_pass"))
    life.ceph.machines[FIRST_DEAD_HOST].reachable = False
    life.play(lives.parse_events("hours_pass run hours_pass run"))
    return life


def lose_more(life):
    life.play(lives.parse_events("hours_pass disk_fails:13 hours_pass"))
    life.ceph.machines[SECOND_DEAD_HOST].reachable = False
    life.play(lives.parse_events("hours_pass"))


def sound_osds(life):
    """Return the OSDs whose host and disk work."""
    return [
        host.units[f"osd.{disk.osd['id']}"]
        for host in life.ceph.machines.values()
        for disk in host.disks
        if host.reachable
    ]


def has_restarted(life, unit):
    edited_at = next(at for at, act in enumerate(life.ceph.acts) if act.startswith("-- edit_osds"))
    return f"the restart of osd.{unit.id}" in life.ceph.acts[edited_at:]


def has_new_version(_life, unit):
    return unit.version == NEW_VERSION


def is_in_container(_life, unit):
    return bool(unit.image)


def has_new_key(life, unit):
    stored = life.ceph.requests()
    return (
        stored.get(f"keys/osd/osd.{unit.id}", stored.get("keys/osd", {})).get("keyGeneration") == 2
    )


@pytest.mark.parametrize("hosts", [9, LARGE])
@pytest.mark.parametrize(
    ("kind", "operation", "is_done"),
    [
        (Simulation, "edit_osds", has_restarted),
        (Simulation, "upgrade", has_new_version),
        (Simulation, "convert", is_in_container),
        (Simulation, "rotate_keys", has_new_key),
        (SimulationOnNodes, "edit_osds", has_restarted),
        (SimulationOnNodes, "rotate_keys", has_new_key),
    ],
)
def test_an_operation_ends_and_dead_hosts_catch_up(kind, operation, is_done, hosts):
    life = broken_cluster(kind, hosts)
    life.play(lives.parse_events(f"{operation} killed_run:{hosts + 6}"))
    assert not all(is_done(life, unit) for unit in sound_osds(life))
    lose_more(life)

    result = life.run()

    assert not result.failed
    assert {FIRST_DEAD_HOST, SECOND_DEAD_HOST} <= {*result.plan.done_except_on}, result.plan.blocked
    assert all(is_done(life, unit) for unit in sound_osds(life))

    life.play(lives.parse_events("host_returns host_returns hours_pass run hours_pass run"))

    assert len(sound_osds(life)) == 2 * hosts - 3
    assert all(unit.active == "active" and is_done(life, unit) for unit in sound_osds(life))


@pytest.mark.parametrize("hosts", [9, LARGE])
def test_a_reboot_ends_and_dead_hosts_catch_up(hosts):
    life = broken_cluster(Simulation, hosts)
    reboot = life._rebooting()
    rounds = reboot.propose()
    lose_more(life)

    reboot.carry_out(rounds)

    assert sorted(reboot.left_out) == [FIRST_DEAD_HOST, SECOND_DEAD_HOST]
    assert life.ceph.boots == dict.fromkeys(life.ceph.machines.keys() - {*reboot.left_out}, 1)

    life.play(lives.parse_events("host_returns host_returns hours_pass run"))
    reboot = life._rebooting()
    rounds = reboot.propose()
    reboot.carry_out(rounds)

    assert sorted(rounds) == [(FIRST_DEAD_HOST,), (SECOND_DEAD_HOST,)]
    assert not [name for name in life.ceph.requests() if name.startswith("reboot/")]
