"""Makes lives from seeds, and shortens one that fails.

`PYTHONPATH=.venv/collections python -m tests.simulation.lives FIRST LAST` plays these seeds, and
prints each failure as a case for test_lives.py. With `full` after them, it uses
`random_full_scenario`.

A life is a shape (see `play_scenario`) and a list of events. An event is the name of a method of
`Simulation`, and a number that picks its host, OSD or daemon.
"""

import random
import sys
from unittest import mock

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import maps

from tests.fakes.machines.commands import Crush
from tests.fakes.machines.pools import POOLS, REPLICATED
from tests.simulation.life import Simulation
from tests.simulation.on_nodes import SimulationOnNodes
from tests.simulation.with_clients import SimulationWithClients

EVENTS = (
    *("drain_osd", "remove_osd", "replace_osd", "cancel_osd", "drain_host", "maintenance"),
    *("return_host", "restart_mon", "restart_osd", "pause_move", "undo_move", "resume_move"),
    *("edit_mons", "edit_osds", "edit_mon_count", "rotate_keys", "add_host", "add_disk"),
    *("host_fails", "host_fails_after_look", "host_returns", "disk_fails", "force_osd_out"),
)
ON_HOSTS = ("other_workstation", "reboot_host", "killed_reboot", "cancel_reboot", "pause_upgrade")
RECOVERY = ("stores_fail", "recover", "killed_recovery")
ON_NODES = ("cordon", "drain_node", "drain_node", "uncordon", "refuse_manifest")
WITH_CLIENTS = (
    *("restart_server", "restart_service", "edit_servers", "edit_servers", "edit_server_count"),
    *("break_gateways", "edit_gateway_port", "server_crashes"),
)
ALWAYS = ("run", "run", "killed_run", "status", "hours_pass")
FULL_SHAPES = (("clients",), ("erasure",), ("clients", "erasure"), ("erasure", "nodes"))
LENGTH = 20


def random_scenario(seed):
    """Return a random shape and events. Only some kinds of events occur, so they meet often."""
    chance = random.Random(seed)  # noqa: S311 - it must repeat
    shape = (chance.randint(3, 5), chance.randint(1, 2), 3, chance.random() < 0.5)
    if seed % 3 == 2:
        shape, platform_events = (*shape, "nodes"), ON_NODES
    else:
        platform_events = chance.sample((*ON_HOSTS, "upgrade", "upgrade", "convert", "convert"), 3)
        platform_events += RECOVERY if seed % 3 and chance.random() < 0.5 else ()
    kinds = [*chance.sample(EVENTS, 6), *platform_events, *ALWAYS]
    return shape, [(chance.choice(kinds), chance.randrange(12)) for _ in range(LENGTH)]


def random_full_scenario(seed):
    """Like `random_scenario`, for a cluster with clients, an erasure-coded pool, or both."""
    chance = random.Random(f"full {seed}")  # noqa: S311 - it must repeat
    words = FULL_SHAPES[seed % len(FULL_SHAPES)]
    hosts = chance.randint(4 if "erasure" in words else 3, 5)
    shape = (hosts, chance.randint(1, 2), 3, chance.random() < 0.5, *words)
    on_hosts = chance.sample((*ON_HOSTS, "upgrade", "upgrade", "convert", "convert"), 3)
    kinds = [*chance.sample(EVENTS, 6), *(ON_NODES if "nodes" in words else on_hosts), *ALWAYS]
    if "clients" in words:
        kinds += (*chance.sample(WITH_CLIENTS, 4), "maintenance", "host_fails", "host_returns")
    return shape, [(chance.choice(kinds), chance.randrange(12)) for _ in range(LENGTH)]


def parse_events(text):
    """Read events such as `maintenance:2 run`."""
    words = (word.partition(":") for word in text.split())
    return [(name, int(number or 0)) for name, _, number in words]


def play_scenario(shape, events):
    """Play a life to its end, and return it.

    `shape` has the numbers of hosts, their disks and mons, and whether moves are gentle. Words may
    follow: "erasure" for a second pool, and either "nodes" for Kubernetes or "clients" for MDS,
    gateways and NFS servers.
    """
    kind = (
        SimulationOnNodes
        if "nodes" in shape
        else SimulationWithClients
        if "clients" in shape
        else Simulation
    )
    pools = POOLS if "erasure" in shape else (REPLICATED,)
    with mock.patch.object(maps, "CrushMap", Crush):
        life = kind(*shape[:4], pools=pools)
        try:
            life.play(events)
            life.end()
        except AssertionError as error:
            error.add_note("\n".join(life.ceph.acts[-40:]))
            raise
    return life


def failure_message(shape, events):
    """Play a life, and return the message of the check that fails, or None."""
    try:
        play_scenario(shape, events)
    except AssertionError as error:
        return str(error)
    return None


def shortened(shape, events):
    """Leave out events, first many at once, as long as the life still fails."""
    for size in (8, 4, 2, 1):
        for start in reversed(range(0, len(events), size)):
            fewer = events[:start] + events[start + size :]
            if failure_message(shape, fewer) is not None:
                events = fewer
    return events


if __name__ == "__main__":
    for number in range(int(sys.argv[1]), int(sys.argv[2]) + 1):
        cluster, story = (random_full_scenario if sys.argv[3:] == ["full"] else random_scenario)(
            number
        )
        if failure_message(cluster, story) is not None:
            story = shortened(cluster, story)
            text = " ".join(f"{name}:{pick}" for name, pick in story)
            sys.stdout.write(f"{number}: {failure_message(cluster, story)}\n    {cluster, text},\n")
