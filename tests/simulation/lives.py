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
HOST_EVENTS = (
    "other_workstation",
    "reboot_host",
    "killed_reboot",
    "cancel_reboot",
    "pause_upgrade",
)
RECOVERY_EVENTS = ("stores_fail", "recover", "killed_recovery")
NODE_EVENTS = ("cordon", "drain_node", "drain_node", "uncordon", "refuse_manifest")
CLIENT_EVENTS = (
    *("restart_server", "restart_service", "edit_servers", "edit_servers", "edit_server_count"),
    *("break_gateways", "edit_gateway_port", "server_crashes"),
)
ALWAYS = ("run", "run", "killed_run", "status", "hours_pass")
FULL_SHAPES = (("clients",), ("erasure",), ("clients", "erasure"), ("erasure", "nodes"))
LENGTH = 20


def random_scenario(seed):
    """Return a random shape and events. Only some kinds of events occur, so they meet often."""
    rng = random.Random(seed)  # noqa: S311 - it must repeat
    shape = (rng.randint(3, 5), rng.randint(1, 2), 3, rng.random() < 0.5)
    if seed % 3 == 2:
        shape = (*shape, "nodes")
        platform_events = NODE_EVENTS
    else:
        platform_events = rng.sample((*HOST_EVENTS, "upgrade", "upgrade", "convert", "convert"), 3)
        if seed % 3 == 1 and rng.random() < 0.5:
            platform_events += RECOVERY_EVENTS
    event_names = [*rng.sample(EVENTS, 6), *platform_events, *ALWAYS]
    return shape, [(rng.choice(event_names), rng.randrange(12)) for _ in range(LENGTH)]


def random_full_scenario(seed):
    """Like `random_scenario`, for a cluster with clients, an erasure-coded pool, or both."""
    rng = random.Random(f"full {seed}")  # noqa: S311 - it must repeat
    features = FULL_SHAPES[seed % len(FULL_SHAPES)]
    hosts = rng.randint(4 if "erasure" in features else 3, 5)
    shape = (hosts, rng.randint(1, 2), 3, rng.random() < 0.5, *features)
    on_hosts = rng.sample((*HOST_EVENTS, "upgrade", "upgrade", "convert", "convert"), 3)
    event_names = [
        *rng.sample(EVENTS, 6),
        *(NODE_EVENTS if "nodes" in features else on_hosts),
        *ALWAYS,
    ]
    if "clients" in features:
        event_names += (*rng.sample(CLIENT_EVENTS, 4), "maintenance", "host_fails", "host_returns")
    return shape, [(rng.choice(event_names), rng.randrange(12)) for _ in range(LENGTH)]


def parse_events(text):
    """Read events such as `maintenance:2 run`."""
    parts = (word.partition(":") for word in text.split())
    return [(name, int(number or 0)) for name, _, number in parts]


def play_scenario(shape, events):
    """Play a life to its end, and return it.

    `shape` has the numbers of hosts, their disks and mons, and whether moves are gentle. Words may
    follow: "erasure" for a second pool, and either "nodes" for Kubernetes or "clients" for MDS,
    gateways and NFS servers.
    """
    if "nodes" in shape:
        simulation_class = SimulationOnNodes
    elif "clients" in shape:
        simulation_class = SimulationWithClients
    else:
        simulation_class = Simulation
    pools = POOLS if "erasure" in shape else (REPLICATED,)
    with mock.patch.object(maps, "CrushMap", Crush):
        life = simulation_class(*shape[:4], pools=pools)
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
    make_scenario = random_full_scenario if sys.argv[3:] == ["full"] else random_scenario
    for number in range(int(sys.argv[1]), int(sys.argv[2]) + 1):
        cluster, story = make_scenario(number)
        if failure_message(cluster, story) is not None:
            story = shortened(cluster, story)
            text = " ".join(f"{name}:{pick}" for name, pick in story)
            sys.stdout.write(f"{number}: {failure_message(cluster, story)}\n    {cluster, text},\n")
