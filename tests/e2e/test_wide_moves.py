"""Forecasts and gentle moves are compared with what Ceph then does. The tests follow each other.

A `WideCluster` runs many OSDs on one lab host, under made-up CRUSH hosts `sim-N`. Its `run` runs
shell commands, and `module` an Ansible module. `stopped` stops OSDs during a block, and yields the
PGs that are then inactive. A "gentle" move is throttled by the module `ceph_move`; `share` is the
share of the copies that may be misplaced at a time.

In a forecast, `harms` says by the key of an edit why it is harmful. Each of the `losses` counts
`inactive_pgs` and `lost_pgs` by pool. Its `healing` tells what keeps Ceph from recovering by itself
(`held_by`), the PGs that stay undersized (`short_pgs`), and the `moved_bytes`.
"""

import json
import shlex
from collections import Counter

import pytest

from lab import podman
from lab.settings import Lab
from tests.e2e import wide_cluster
from tests.e2e.site import ROOT
from tests.waiting import eventually

pytestmark = pytest.mark.long

NEW = {"size": 6 << 30, "weight": 0.0059, "device_class": "hdd"}
PREDICT = """
import json, sys
from module_utils.ceph.ceph_client import CephClient
from module_utils.placement import forecast, maps
with CephClient() as client:
    told = forecast.Forecast(maps.read(client), json.loads(sys.argv[1]))
pools = told.osds_by_pg
places = {maps.pg_name(p, n): osds for p in pools for n, osds in enumerate(pools[p])}
print(json.dumps([places, told.figures()]))
"""


@pytest.fixture(scope="module", params=("20", "16"), ids="release{}".format)
def seven_host_cluster(request):
    """Yield 7 hosts with the OSDs 0 to 13. The module utilities are copied there for PREDICT."""
    with wide_cluster.temporary_cluster(
        "wide-moves", hosts=7, osds_per_host=2, ceph=request.param
    ) as cluster:
        host = Lab.at(cluster.site.folder).container(wide_cluster.HOST)
        podman.run("cp", str(ROOT / "plugins/module_utils"), f"{host}:/root/")
        if "copies" not in cluster.site.ceph("osd pool ls"):
            create_filled_pools(cluster)
        yield cluster


def create_filled_pools(wide):
    """Create and fill the replicated pool `copies` and the 2+2 pool `shards`, and add upmaps."""
    wide.run(
        "ceph osd crush rm-device-class all",
        "ceph osd crush set-device-class hdd all",
        "ceph osd pool create copies 48",
        "ceph osd erasure-code-profile set wide k=2 m=2 crush-device-class=hdd",
        "ceph osd pool create shards 16 16 erasure wide",
        # Short logs make Ceph backfill, as it does with PGs of a real size.
        *(f"ceph config set osd osd_{end}_pg_log_entries 3" for end in ("min", "max")),
        "ceph config set osd osd_pg_log_trim_min 1",
        "ceph config set osd osd_max_scrubs 0",
    )
    wide.wait_until_clean()
    wide.run(
        "ceph osd getmap -o map",
        "osdmaptool map --upmap upmaps --upmap-deviation 1 --upmap-max 12",
        "sh upmaps",
        "rados -p copies bench 300 write -b 32K --max-objects 1000 --no-cleanup",
        "rados -p shards bench 300 write -b 32K --max-objects 300 --no-cleanup",
    )
    assert wide.site.ceph("osd dump")["pg_upmap_items"]


def wait_for_clean_pgs(seven_host_cluster):
    """Return the report of each PG, once all are clean in the places of the present map."""
    lines = seven_host_cluster.run(
        "ceph osd getmap -o map", "osdmaptool map --clear-temp --test-map-pgs-dump"
    )
    rows = (line.split("\t") for line in lines.splitlines() if "\t[" in line)
    wanted = {name: (json.loads(osds), "active+clean") for name, osds, _ in rows}
    return eventually(
        lambda: {pg["pgid"]: pg for pg in seven_host_cluster.site.ceph("pg ls")["pg_stats"]},
        400,
        until=lambda pgs: {name: (pg["up"], pg["state"]) for name, pg in pgs.items()} == wanted,
        describe=lambda pgs: Counter(pg["state"] for pg in pgs.values()),
        pause=2,
    )


def predict(seven_host_cluster, edits):
    """Return the predicted OSDs of each PG after these edits, and the forecast's figures."""
    return json.loads(
        seven_host_cluster.run(shlex.join(["python3", "-c", PREDICT, json.dumps(edits)]))
    )


def ask_for_forecast(seven_host_cluster, **question):
    """Return the forecast with which `ceph_host_info` answers this question."""
    return seven_host_cluster.module("ceph_host_info", question=question)["cluster"]["forecast"]


def up_sets(pgs):
    """Return the up set of each PG."""
    return {name: pg["up"] for name, pg in pgs.items()}


def copied_bytes(seven_host_cluster, before, after):
    """Return the bytes that reached new OSDs between two PG reports. A shard is half of its PG."""
    shards = f"{seven_host_cluster.site.ceph('osd pool get shards size')['pool_id']}."
    return sum(
        pg["stat_sum"]["num_bytes"]
        * (
            len({*enumerate(pg["up"])} - {*enumerate(before[name]["up"])}) / 2
            if name.startswith(shards)
            else len({*pg["up"]} - {*before[name]["up"]})
        )
        for name, pg in after.items()
    )


def host_location(host):
    """Return the CRUSH location of the host with this number."""
    return {"root": "default", "zone": f"site-{host % 2}", "host": f"sim-{host}"}


def add_osd(seven_host_cluster, osd, host):
    """Create and start an OSD on the host with this number."""
    seven_host_cluster.add(osd, " ".join(map("=".join, host_location(host).items())))


HDD = ["take default class hdd", "chooseleaf firstn 0 type host", "emit"]
# Each case has the edits to forecast, and the real change: a command, or (osd, host) to add.
CHANGES = {
    "class": (
        [{"osd": 0, "device_class": "ssd"}],
        "ceph osd crush rm-device-class 0 && ceph osd crush set-device-class ssd 0",
    ),
    "disk": ([{**NEW, "location": host_location(1)}], (14, 1)),
    "host": ([{**NEW, "location": host_location(7)}], (15, 7)),
    "drain": ([{"osd": osd, "reweight": 0} for osd in (3, 4)], "ceph osd out 3 4"),
    "return": ([{"osd": osd, "reweight": 1} for osd in (3, 4)], "ceph osd in 3 4"),
    "removal": (
        [{"osd": 5, "weight": 0, "reweight": 0}],
        "ceph osd crush reweight osd.5 0 && ceph osd out 5",
    ),
    "weight": ([{"osd": 4, "weight": 0.0118}], "ceph osd crush reweight osd.4 0.0118"),
    "place-of-osd": (
        [{"osd": 14, "location": host_location(7)}],
        "ceph osd crush move osd.14 host=sim-7",
    ),
    "place-of-host": (
        [{"bucket": "sim-6", "location": {"root": "default", "zone": "site-2"}}],
        "ceph osd crush move sim-6 root=default zone=site-2",
    ),
    "rule": (
        [{"pool": "copies", "rule": "hdd", "steps": HDD}],
        (
            "ceph osd crush rule create-replicated hdd default host hdd"
            " && ceph osd pool set copies crush_rule hdd"
        ),
    ),
    "more-copies": ([{"pool": "copies", "copies": 4}], "ceph osd pool set copies size 4"),
    "fewer-copies": ([{"pool": "copies", "copies": 3}], "ceph osd pool set copies size 3"),
}


@pytest.mark.parametrize("change", CHANGES)
def test_each_pg_goes_where_it_was_predicted(seven_host_cluster, change):
    (edits, command), before = CHANGES[change], wait_for_clean_pgs(seven_host_cluster)
    places, figures = predict(seven_host_cluster, edits)
    seven_host_cluster.run(command) if isinstance(command, str) else add_osd(
        seven_host_cluster, *command
    )
    after = wait_for_clean_pgs(seven_host_cluster)
    assert places == up_sets(after) != up_sets(before)
    moved = sum(pool["moved_bytes"] for pool in figures["pools"])
    assert moved == pytest.approx(copied_bytes(seven_host_cluster, before, after), rel=0.05)


def test_only_the_edits_that_do_harm_are_named(seven_host_cluster):
    forecast = ask_for_forecast(
        seven_host_cluster,
        edits=[
            {"key": "disk", **NEW, "location": host_location(1)},
            {"key": "tiny", **NEW, "size": 1 << 20, "location": host_location(2)},
            {"key": "size", "pool": "copies", "copies": 9},
        ],
    )
    assert forecast["harms"].keys() == {"tiny", "size"}, forecast
    assert "Ceph stops moving data at 90%" in forecast["harms"]["tiny"]
    assert forecast["harms"]["size"] == "48 of the 48 PGs of pool copies would find too few OSDs"


@pytest.mark.parametrize("lost", [["osd.2"], ["sim-3"], ["sim-3", "sim-4"]], ids="+".join)
def test_the_pgs_that_stop_are_those_that_were_predicted(seven_host_cluster, lost):
    wait_for_clean_pgs(seven_host_cluster)
    (loss,) = ask_for_forecast(seven_host_cluster, lose=lost)["losses"]
    osds = [osd for name in lost for osd in seven_host_cluster.site.ceph("osd ls-tree", name)]
    names = {
        str(pool["poolnum"]): pool["poolname"]
        for pool in seven_host_cluster.site.ceph("osd lspools")
    }
    with seven_host_cluster.stopped(osds) as inactive:
        assert loss["inactive_pgs"] == Counter(names[pg.partition(".")[0]] for pg in inactive)
    assert bool(inactive) == (len(lost) > 1)
    assert (loss["lost_pgs"], loss["healing"]["held_by"]) == ({}, "noout is set")


def test_the_pgs_without_a_copy_are_those_that_nobody_reports(seven_host_cluster):
    """The PGs that are predicted to be lost are those that Ceph then lists as stale."""
    osds = next(
        pg["up"]
        for pg in reversed(wait_for_clean_pgs(seven_host_cluster).values())
        if len(pg["up"]) == 3
    )
    (loss,) = ask_for_forecast(seven_host_cluster, lose=[f"osd.{osd}" for osd in osds])["losses"]
    with seven_host_cluster.stopped(osds):
        stale = seven_host_cluster.site.ceph("pg ls-by-pool copies stale")["pg_stats"]
    assert loss["lost_pgs"]["copies"] == len(stale)


def test_ceph_heals_by_itself_as_predicted(seven_host_cluster):
    before, osds = (
        wait_for_clean_pgs(seven_host_cluster),
        seven_host_cluster.site.ceph("osd ls-tree sim-3"),
    )
    interval = "mon mon_osd_down_out_interval"
    seven_host_cluster.run("ceph config set mon mon_osd_adjust_down_out_interval false")
    seven_host_cluster.run(f"ceph config set {interval} 5", "ceph osd unset noout")
    healing = {
        loss["name"]: loss["healing"]
        for loss in ask_for_forecast(seven_host_cluster, each=["host", "zone"])["losses"]
    }
    with seven_host_cluster.stopped(osds):
        eventually(
            lambda: not any(seven_host_cluster.site.ceph(f"osd info {osd}")["in"] for osd in osds)
        )
        moved = copied_bytes(seven_host_cluster, before, wait_for_clean_pgs(seven_host_cluster))
    seven_host_cluster.run(f"ceph config rm {interval}", "ceph osd set noout")
    assert (healing["sim-3"]["held_by"], healing["sim-3"]["short_pgs"]) == ("", {})
    assert healing["sim-3"]["moved_bytes"] == pytest.approx(moved, rel=0.05)
    assert "no whole zone" in healing["site-1"]["held_by"]


def run_ceph_move(seven_host_cluster, action="advance", **given):
    """Run `ceph_move`, and return the Ceph commands that it has sent."""
    result = seven_host_cluster.module("ceph_move", action=action, **given)
    assert "commands" in result, result
    return result["commands"]


def traces_of_move(seven_host_cluster):
    """Return what a move must restore: upmaps, flags, options and its stored request."""
    dump, keys = (
        seven_host_cluster.site.ceph("osd dump"),
        seven_host_cluster.site.ceph("config-key ls"),
    )
    options = {
        option["name"]: option["value"] for option in seven_host_cluster.site.ceph("config dump")
    }
    return dump["pg_upmap"], dump["flags"], options, [key for key in keys if "intents/move" in key]


def unordered_osds(places):
    """Return the OSDs of each PG without their order."""
    return {name: set(osds) for name, osds in places.items()}


def finish_move(seven_host_cluster):
    """Advance the move until it removes its own key from the mons' store."""
    eventually(
        lambda: run_ceph_move(seven_host_cluster, share=0.1),
        600,
        until=lambda done: "rm ceph-orch" in str(done),
    )


def test_a_host_gets_its_data_gently_and_can_give_it_back(seven_host_cluster):
    seven_host_cluster.run(
        "ceph osd getmap -o map", "osdmaptool map --upmap upmaps --upmap-deviation 1", "sh upmaps"
    )
    before, traces_before = (
        up_sets(wait_for_clean_pgs(seven_host_cluster)),
        traces_of_move(seven_host_cluster),
    )
    # With "hold", the OSDs that are created from now on start without data.
    run_ceph_move(seven_host_cluster, "hold")
    add_osd(seven_host_cluster, 16, 8)
    add_osd(seven_host_cluster, 17, 8)
    assert up_sets(wait_for_clean_pgs(seven_host_cluster)) == before
    seven_host_cluster.run("ceph osd out 16 17")
    assert "setcrushmap" not in str(run_ceph_move(seven_host_cluster))
    seven_host_cluster.run("ceph osd in 16 17")
    eventually(
        lambda: all(
            node["kb"]
            for node in seven_host_cluster.site.ceph("osd df")["nodes"]
            if node["id"] > 15
        )
    )
    goal, _ = predict(
        seven_host_cluster, [{"osd": osd, "weight": NEW["weight"]} for osd in (16, 17)]
    )
    assert "setcrushmap" in str(run_ceph_move(seven_host_cluster, share=0.03))
    assert unordered_osds(up_sets(wait_for_clean_pgs(seven_host_cluster))) == unordered_osds(before)
    assert "rm-pg-upmap" in str(run_ceph_move(seven_host_cluster, share=0.03))
    run_ceph_move(seven_host_cluster, "pause")
    assert unordered_osds(up_sets(wait_for_clean_pgs(seven_host_cluster))) != unordered_osds(before)
    assert run_ceph_move(seven_host_cluster, share=0.03) == []
    run_ceph_move(seven_host_cluster, "undo")

    def has_gone_back():
        run_ceph_move(seven_host_cluster, share=0.1)
        return not any(
            {16, 17} & {*osds} for osds in up_sets(wait_for_clean_pgs(seven_host_cluster)).values()
        )

    eventually(has_gone_back, 300)
    run_ceph_move(seven_host_cluster, "resume")
    finish_move(seven_host_cluster)
    assert unordered_osds(up_sets(wait_for_clean_pgs(seven_host_cluster))) == unordered_osds(goal)
    assert traces_of_move(seven_host_cluster) == traces_before
    assert seven_host_cluster.site.ceph("osd dump")["pg_upmap_items"]


def test_a_drained_osd_returns_gently(seven_host_cluster):
    seven_host_cluster.run("ceph osd out 8")
    run_ceph_move(seven_host_cluster, "hold", replaced=[8])
    assert not any(8 in osds for osds in up_sets(wait_for_clean_pgs(seven_host_cluster)).values())
    finish_move(seven_host_cluster)
    assert seven_host_cluster.site.ceph("osd info 8")["weight"] == 1


def test_a_replaced_disk_is_emptied_and_filled_gently(seven_host_cluster):
    traces_before, uuid = (
        traces_of_move(seven_host_cluster),
        seven_host_cluster.site.ceph("osd info 9")["uuid"],
    )
    request = {"id": 9, "uuid": uuid, "goal": "replace", "force": False}
    seven_host_cluster.module("ceph_intent", intents={f"osd/9/{uuid}": request})
    finish_move(seven_host_cluster)
    assert not any(9 in pg["acting"] for pg in seven_host_cluster.pgs())
    seven_host_cluster.run(
        "systemctl stop wide-osd-9", "ceph osd down 9", "ceph osd destroy 9 --force"
    )
    run_ceph_move(seven_host_cluster, "hold", replaced=[9])
    add_osd(seven_host_cluster, 9, 4)
    assert not any(9 in osds for osds in up_sets(wait_for_clean_pgs(seven_host_cluster)).values())
    finish_move(seven_host_cluster)
    assert any(9 in pg["acting"] for pg in seven_host_cluster.pgs())
    assert (
        traces_of_move(seven_host_cluster),
        seven_host_cluster.site.ceph("osd info 9")["weight"],
    ) == (traces_before, 1)
