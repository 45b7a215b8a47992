"""The sums around CRUSH, whose answers are given here."""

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
    ONE,
    CrushMap,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.future import Future
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.pacing import Pacing

DRAIN = {"key": "drain", "osd": 0, "reweight": 0}


class FirstThatAreIn(CrushMap):
    def places(self, pool, seeds, reweights):
        return [[osd for osd in range(4) if osd not in reweights][: pool["size"]] for _ in seeds]


def cluster(used=(40, 40, 40, 0), down=(), state="active+clean"):
    """Ten PGs of 4 bytes are on the first three of four OSDs. osd.3 has a rack of its own."""
    crush = FirstThatAreIn(b"")
    racks = ((-1, (0, 1, 2)), (-2, (3,)))
    crush.dump = {
        "devices": [{"id": osd, "name": f"osd.{osd}"} for osd in range(4)],
        "types": [{"type_id": 3, "name": "rack"}],
        "buckets": [
            {"id": rack, "name": f"r{-rack}", "type_name": "rack", "type_id": 3}
            | {"items": [{"id": osd, "weight": ONE} for osd in osds]}
            for rack, osds in racks
        ],
    }
    osds = [{"osd": x, "up": x not in down, "in": 1, "weight": 1, "state": []} for x in range(4)]
    dump = {"osds": osds, "full_ratio": 0.95, "backfillfull_ratio": 0.9}
    empty = ("pg_upmap", "pg_upmap_items", "flags_set", "crush_node_flags", "device_class_flags")
    entry = {"pool": 1, "pool_name": "data", "size": 3, "min_size": 2}
    up = [osd for osd in range(3) if osd not in down]
    pgs = [maps.Pg(100, 4, state, up, up)] * 10
    pool = maps.Pool(entry | {"pg_num": 10, "pg_placement_num": 10}, 0, pgs)
    sizes = dict.fromkeys(range(4), 100)
    return maps.Maps(
        dump | {x: {} for x in empty}, crush, [], {1: pool}, sizes, dict(enumerate(used))
    )


def test_a_drain_moves_its_bytes_and_changes_the_room():
    told = forecast.answer(cluster((40, 40, 40, 20)), [DRAIN])
    (pool,) = told["pools"]
    assert (pool["moved_pgs"], pool["moved_bytes"], told["harms"]) == (10, 40, {})
    assert (pool["room_before"], pool["room_after"]) == pytest.approx((55, 35), abs=1)
    assert [osd["after"] for osd in told["osds"]] == [None, 0.4, 0.4, 0.6]


@pytest.mark.parametrize(
    ("used", "harms"),
    [((40, 40, 40, 52), True), ((94, 40, 40, 52), False), ((40, 94, 40, 0), False)],
)
def test_an_overfull_osd_does_harm_unless_things_are_worse_without(used, harms):
    assert bool(forecast.answer(cluster(used), [DRAIN])["harms"]) == harms


def test_a_dead_osd_has_lost_its_places_already():
    both = [DRAIN, {**DRAIN, "osd": 3}]
    assert "too few OSDs" in forecast.answer(cluster(), both)["harms"]["drain"]
    assert forecast.answer(cluster(down=[0]), both)["harms"] == {}


@pytest.mark.parametrize(
    ("lost", "down", "inactive", "gone", "held_by"),
    [
        (["osd.0"], (), 0, 0, ""),
        (["osd.0"], [1], 10, 0, ""),
        (["r2"], (), 0, 0, "mon_osd_down_out_subtree_limit)"),
        (["osd.0", "osd.1"], [3], 10, 0, "mon_osd_min_in_ratio)"),
        (["r1"], (), 10, 40, "mon_osd_down_out_subtree_limit)"),
    ],
)
def test_a_loss_counts_the_copies_of_today(lost, down, inactive, gone, held_by):
    (told,) = losses.Losses(cluster(down=down), losses.OPTIONS).together(lost)["losses"]
    assert (sum(told["inactive_pgs"].values()), told["lost_bytes"]) == (inactive, gone)
    assert told["healing"]["held_by"].partition("(")[2] == held_by


def test_a_pg_that_has_not_reported_is_neither_safe_nor_stopped():
    found = cluster()
    found.pools[1].pgs[0] = maps.UNKNOWN
    (told,) = losses.Losses(found, losses.OPTIONS).together(["osd.3"])["losses"]
    assert (told["inactive_pgs"], told["lost_pgs"]) == ({}, {})
    assert told["may_stop"] == told["may_lose"] == ["data"]


@pytest.mark.parametrize(
    ("found", "share", "sent"),
    [
        (cluster(), 0.11, 3),
        (cluster(), 0.001, 1),
        (cluster(), 0, 0),
        (cluster(state="active+recovering"), 0.11, 0),
        (cluster(down=[3]), 1, 0),
        (cluster(down=[0]), 0, 10),
    ],
)
def test_the_share_limits_all_pgs_but_those_that_gain_a_copy(found, share, sent):
    assert len(Pacing(Future(found), Future(found, [DRAIN]), {}, {}).next_remaps(share)) == sent


@pytest.mark.parametrize(
    ("hours", "is_time"),
    [("", True), ("22:00-06:00", True), ("06:00-22:00", False), ("08:00-09:00 Asia/Tokyo", True)],
)
def test_hours_may_span_midnight(hours, is_time):
    assert move_state.is_within(hours, datetime(2030, 1, 1, 23, 30, tzinfo=UTC)) == is_time


def test_only_clients_before_luminous_are_too_old():
    names = ("unknown", "jewel", "luminous", "reef")
    old = [x for x in names if throttled_move.upmap_blocker({"require_min_compat_client": x})]
    assert old == ["unknown", "jewel"]


def test_a_pool_that_lacks_a_copy_gains_no_room():
    (pool,) = forecast.answer(cluster((80, 40, 40, 0), down=[3]), [DRAIN, {**DRAIN, "osd": 3}])[
        "pools"
    ]
    assert pool["room_after"] == pool["room_before"]


def test_a_weight_set_of_one_pool_leaves_only_the_healing_unknown():
    found = cluster(down=[1])
    found.crush.dump["choose_args"] = {"1": []}
    found.crush.places = super(FirstThatAreIn, found.crush).places
    (told,) = losses.Losses(found, losses.OPTIONS).together(["osd.0"])["losses"]
    assert (told["inactive_pgs"], "weight set" in told["healing"]["unknown"]) == (
        {"data": 10},
        True,
    )


def test_a_pg_that_peers_and_waits_counts_once():
    found = cluster(state="peering")
    pacing = Pacing(Future(found), Future(found, [DRAIN]), {1: range(10)}, {})
    assert (len(pacing.waiting), pacing.moving) == (10, 0)


def test_a_hybrid_rule_keeps_an_upmap_to_the_host_of_its_ssd():
    """osd.0 is an SSD and osd.1 an HDD of one host; osd.2 and osd.3 are HDDs of another."""
    tree = {-1: [-2], -2: [0], -3: [-4, -5], -4: [1], -5: [2, 3]}
    crush = CrushMap(b"")
    crush.weights = dict.fromkeys(range(4), ONE)
    crush.buckets = {
        bucket: {
            "type_name": "host" if items[0] >= 0 else "root",
            "items": [{"id": x} for x in items],
        }
        for bucket, items in tree.items()
    }
    choose = {"op": "chooseleaf_firstn", "num": 1, "type": "host"}
    takes = ({"op": "take", "item": root} for root in (-1, -3))
    crush.rules = {0: {"steps": [x for take in takes for x in (take, choose, {"op": "emit"})]}}
    validator = upmaps.Validator(crush, {"crush_rule": 0, "size": 3}, ())
    assert validator.places([0, 2], None, [(2, 1)]) == [0, 1]
    assert validator.places([0, 1, 2], None, [(1, 3)]) == [0, 1, 2]
