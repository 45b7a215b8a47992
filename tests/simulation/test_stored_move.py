"""A gentle move that release 0.2 has begun, with a tiny weight and upmaps, still ends."""

import json
from unittest import mock

import pytest

from tests.fakes.machines import crush
from tests.simulation import lives
from tests.simulation.life import Life

KEY = "ceph-orchestrator/intents/move/current"


@pytest.mark.parametrize("wish", ["resume", "pause", "undo"])
def test_a_move_of_format_3_gets_its_weights_and_ends(wish):
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        life = Life(3, 1, 3, gently=False)
        data, pace = life.ceph.data, {"ceph-orchestrator/move-share": "20%"}
        life.ceph.config["osd", "osd_crush_initial_weight"] = "0.000000"
        life.play(lives.of_text("add_host run"))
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

        life.play(lives.of_text(f"{wish}_move run host_fails hours_pass"))
        assert data.osds[3].weight == data.osds[0].weight
        life.end()

    assert KEY not in life.ceph.keys
