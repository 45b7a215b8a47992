"""Test the forecasts, simulated losses and throttled moves that build on CRUSH.

A fake replaces CRUSH, so that the tests cover only what is computed from its placements.

- `forecast.answer` predicts the effect of edits such as `DRAIN`, which takes osd.0 out.
  `room_before` and `room_after` are a pool's free bytes, an OSD's `after` is its fill ratio, and
  `harms` has a message for the `key` of each harmful edit.
- `Losses.together` simulates that OSDs or buckets fail at once. `held_by` names the option that
  keeps Ceph from healing. `may_stop` and `may_lose` list pools for which the outcome is unknown.
- `Pacing` lists the PG remaps between two simulated mappings (`SimulatedMaps`).
  `next_remaps(share)` chooses those to start, so that at most that share of the objects is
  misplaced.
"""

from datetime import UTC, datetime

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import (
    forecast,
    losses,
    maps,
    move_state,
    throttled_move,
    upmaps,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.crush_map import (
    WEIGHT_ONE,
    CrushMap,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.future import (
    SimulatedMaps,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.pacing import Pacing

DRAIN = {"key": "drain", "osd": 0, "reweight": 0}


class FirstThatAreIn(CrushMap):
    """A fake CRUSH that puts every PG on the lowest-numbered OSDs that have no reweight."""

    def map_pgs(self, pool, seeds, reweights):
        return [[osd for osd in range(4) if osd not in reweights][: pool["size"]] for _ in seeds]


def make_cluster(used=(40, 40, 40, 0), down=(), state="active+clean"):
    """Return maps with ten PGs of 4 bytes on osd.0 to osd.2. osd.3 has a rack of its own."""
    crush = FirstThatAreIn(b"")
    buckets = []
    for rack_id, osd_ids in ((-1, (0, 1, 2)), (-2, (3,))):
        items = [{"id": osd, "weight": WEIGHT_ONE} for osd in osd_ids]
        name = f"r{-rack_id}"
        buckets.append(
            {"id": rack_id, "name": name, "type_name": "rack", "type_id": 3, "items": items}
        )
    crush.dump = {
        "devices": [{"id": osd, "name": f"osd.{osd}"} for osd in range(4)],
        "types": [{"type_id": 3, "name": "rack"}],
        "buckets": buckets,
    }
    osds = [
        {"osd": osd, "up": osd not in down, "in": 1, "weight": 1, "state": []} for osd in range(4)
    ]
    dump = {"osds": osds, "full_ratio": 0.95, "backfillfull_ratio": 0.9}
    empty_fields = (
        "pg_upmap",
        "pg_upmap_items",
        "flags_set",
        "crush_node_flags",
        "device_class_flags",
    )
    entry = {"pool": 1, "pool_name": "data", "size": 3, "min_size": 2}
    up = [osd for osd in range(3) if osd not in down]
    pgs = [maps.Pg(100, 4, state, up, up)] * 10
    pool = maps.Pool(entry | {"pg_num": 10, "pg_placement_num": 10}, 0, pgs)
    sizes = dict.fromkeys(range(4), 100)
    return maps.Maps(
        dump | {field: {} for field in empty_fields},
        crush,
        [],
        {1: pool},
        sizes,
        dict(enumerate(used)),
    )


def test_a_drain_moves_its_bytes_and_changes_the_room():
    prediction = forecast.answer(make_cluster((40, 40, 40, 20)), [DRAIN])
    (pool,) = prediction["pools"]
    assert (pool["moved_pgs"], pool["moved_bytes"], prediction["harms"]) == (10, 40, {})
    assert (pool["room_before"], pool["room_after"]) == pytest.approx((55, 35), abs=1)
    assert [osd["after"] for osd in prediction["osds"]] == [None, 0.4, 0.4, 0.6]


@pytest.mark.parametrize(
    ("used", "harms"),
    [((40, 40, 40, 52), True), ((94, 40, 40, 52), False), ((40, 94, 40, 0), False)],
)
def test_an_overfull_osd_does_harm_unless_things_are_worse_without(used, harms):
    """`used` has each OSD's bytes of 100. The drain adds 40 to osd.3; backfillfull is at 90."""
    assert bool(forecast.answer(make_cluster(used), [DRAIN])["harms"]) == harms


def test_a_dead_osd_has_lost_its_places_already():
    """Two drains leave too few OSDs, but that is no new harm if osd.0 is down anyway."""
    both = [DRAIN, {**DRAIN, "osd": 3}]
    assert "too few OSDs" in forecast.answer(make_cluster(), both)["harms"]["drain"]
    assert forecast.answer(make_cluster(down=[0]), both)["harms"] == {}


@pytest.mark.parametrize(
    ("lost", "down", "inactive_pgs", "lost_bytes", "held_by"),
    [
        (["osd.0"], (), 0, 0, ""),
        (["osd.0"], [1], 10, 0, ""),
        (["r2"], (), 0, 0, "mon_osd_down_out_subtree_limit)"),
        (["osd.0", "osd.1"], [3], 10, 0, "mon_osd_min_in_ratio)"),
        (["r1"], (), 10, 40, "mon_osd_down_out_subtree_limit)"),
    ],
)
def test_a_loss_counts_the_copies_of_today(lost, down, inactive_pgs, lost_bytes, held_by):
    """`lost` fails while `down` is already down."""
    (loss,) = losses.Losses(make_cluster(down=down), losses.OPTIONS).together(lost)["losses"]
    assert (sum(loss["inactive_pgs"].values()), loss["lost_bytes"]) == (inactive_pgs, lost_bytes)
    assert loss["healing"]["held_by"].partition("(")[2] == held_by


def test_a_pg_that_has_not_reported_is_neither_safe_nor_stopped():
    cluster_maps = make_cluster()
    cluster_maps.pools[1].pgs[0] = maps.UNKNOWN
    (loss,) = losses.Losses(cluster_maps, losses.OPTIONS).together(["osd.3"])["losses"]
    assert (loss["inactive_pgs"], loss["lost_pgs"]) == ({}, {})
    assert loss["may_stop"] == loss["may_lose"] == ["data"]


@pytest.mark.parametrize(
    ("cluster_maps", "share", "started_pgs"),
    [
        (make_cluster(), 0.11, 3),
        (make_cluster(), 0.001, 1),
        (make_cluster(), 0, 0),
        (make_cluster(state="active+recovering"), 0.11, 0),
        (make_cluster(down=[3]), 1, 0),
        (make_cluster(down=[0]), 0, 10),
    ],
)
def test_the_share_limits_all_pgs_but_those_that_gain_a_copy(cluster_maps, share, started_pgs):
    pacing = Pacing(SimulatedMaps(cluster_maps), SimulatedMaps(cluster_maps, [DRAIN]), {}, {})
    assert len(pacing.next_remaps(share)) == started_pgs


@pytest.mark.parametrize(
    ("hours", "is_time"),
    [("", True), ("22:00-06:00", True), ("06:00-22:00", False), ("08:00-09:00 Asia/Tokyo", True)],
)
def test_hours_may_span_midnight(hours, is_time):
    assert move_state.is_in_time_window(hours, datetime(2030, 1, 1, 23, 30, tzinfo=UTC)) == is_time


def test_only_clients_before_luminous_are_too_old():
    names = ("unknown", "jewel", "luminous", "reef")
    old = [
        name for name in names if throttled_move.upmap_blocker({"require_min_compat_client": name})
    ]
    assert old == ["unknown", "jewel"]


def test_a_pool_that_lacks_a_copy_gains_no_room():
    (pool,) = forecast.answer(
        make_cluster((80, 40, 40, 0), down=[3]), [DRAIN, {**DRAIN, "osd": 3}]
    )["pools"]
    assert pool["room_after"] == pool["room_before"]


def test_a_weight_set_of_one_pool_leaves_only_the_healing_unknown():
    cluster_maps = make_cluster(down=[1])
    cluster_maps.crush.dump["choose_args"] = {"1": []}
    cluster_maps.crush.map_pgs = super(FirstThatAreIn, cluster_maps.crush).map_pgs
    (loss,) = losses.Losses(cluster_maps, losses.OPTIONS).together(["osd.0"])["losses"]
    assert loss["inactive_pgs"] == {"data": 10}
    assert "weight set" in loss["healing"]["unknown"]


def test_a_pg_that_peers_and_waits_counts_once():
    cluster_maps = make_cluster(state="peering")
    pacing = Pacing(
        SimulatedMaps(cluster_maps), SimulatedMaps(cluster_maps, [DRAIN]), {1: range(10)}, {}
    )
    assert (len(pacing.waiting), pacing.moving) == (10, 0)


def test_a_hybrid_rule_keeps_an_upmap_to_the_host_of_its_ssd():
    """osd.0 is an SSD and osd.1 an HDD of one host; osd.2 and osd.3 are HDDs of another."""
    tree = {-1: [-2], -2: [0], -3: [-4, -5], -4: [1], -5: [2, 3]}
    crush = CrushMap(b"")
    crush.weights = dict.fromkeys(range(4), WEIGHT_ONE)
    crush.buckets = {
        bucket: {
            "type_name": "host" if items[0] >= 0 else "root",
            "items": [{"id": item} for item in items],
        }
        for bucket, items in tree.items()
    }
    choose = {"op": "chooseleaf_firstn", "num": 1, "type": "host"}
    steps = []
    for root in (-1, -3):
        steps += [{"op": "take", "item": root}, choose, {"op": "emit"}]
    crush.rules = {0: {"steps": steps}}
    validator = upmaps.Validator(crush, {"crush_rule": 0, "size": 3}, ())
    assert validator.apply_upmaps([0, 2], None, [(2, 1)]) == [0, 1]
    assert validator.apply_upmaps([0, 1, 2], None, [(1, 3)]) == [0, 1, 2]
