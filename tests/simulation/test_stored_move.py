"""The stored state of a throttled backfill: that of release 0.2, and one that cannot be written.

`Simulation(3, 1, 3, ...)` is a simulated cluster with three hosts, one disk each, and three mons.
`gently` throttles its backfills (moves). `life.end()` runs until it converges, and checks it.
"""

import errno
import itertools
import json
from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)

from tests.fakes.machines import commands, crush
from tests.simulation import lives
from tests.simulation.life import Simulation

KEY = "ceph-orchestrator/intents/move/current"


@pytest.mark.parametrize("wish", ["resume", "pause", "undo"])
def test_a_move_of_format_3_gets_its_weights_and_ends(wish):
    """A backfill that release 0.2 began gives the new osd.3 its full weight, and ends.

    The test builds that release's state by hand: osd.3 has the smallest CRUSH weight, and an upmap
    has sent one PG (`seed`) to it. `known` and `sent` are hexadecimal bitmaps of OSDs and of PGs.
    """
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = Simulation(3, 1, 3, gently=False)
        data, pace = life.ceph.data, {"ceph-orchestrator/move-share": "20%"}
        life.ceph.config["osd", "osd_crush_initial_weight"] = "0.000000"
        life.play(lives.parse_events("add_host run"))
        data.osds[3].weight = data.osds[0].weight
        seed, goal = next(
            pair for pair in enumerate(crush.firstn(data.tree, (), 3)) if 3 in pair[1]
        )
        data.osds[3].weight, data.upmaps[seed], life.pace = 1, goal, pace
        stored = {"share": 0.2, "hours": "", "known": "f", "weights": {"3": 0.0098}, "replaced": []}
        stored |= {"sent": {"1": f"{1 << seed:x}"}, "refused": {}, "most_bytes": 0}
        life.ceph.keys[KEY] = json.dumps(
            stored | {"options": {"osd/osd_crush_initial_weight": None}}
        )

        life.play(lives.parse_events(f"{wish}_move run host_fails hours_pass"))
        assert data.osds[3].weight == data.osds[0].weight
        life.end()

    assert KEY not in life.ceph.keys


@pytest.mark.parametrize("good_writes", range(3, 6))
def test_a_write_that_fails_leaves_no_flag_behind(good_writes):
    writes, write = itertools.count(), commands.Client.do_config_key_set

    def write_until_the_store_is_full(client, key, content):
        if key == KEY and next(writes) >= good_writes:
            raise CephError(errno.ENOSPC, "the store is full")
        write(client, key, content)

    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = Simulation(3, 1, 3, gently=True)
        with mock.patch.object(commands.Client, "do_config_key_set", write_until_the_store_is_full):
            life.play(lives.parse_events("add_host run"))
        assert next(writes) > good_writes
        assert "norebalance" not in life.ceph.data.flags
        life.end()
