"""The placement in Python gives the same OSDs as crushtool, on seeded random CRUSH maps.

`crushtool_checksums.json` has checksums of crushtool's results. With UPDATE_GOLDEN=1, the installed
crushtool is run, and the file is written again.

`map_pgs` returns the OSDs of each PG. `WEIGHT_ONE` is the weight 1.0 in CRUSH's fixed-point format.
"""

import json
import os
import random
import zlib
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import (
    crush_edits,
    crush_hash,
    dumped_crush,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.crush_map import (
    WEIGHT_ONE,
    CrushMap,
)

CHECKSUMS = Path(__file__).with_name("crushtool_checksums.json")
SEEDS = range(60)
PGS = range(48)
TYPES = {"osd": 0, "host": 1, "rack": 3, "root": 11}
ALGORITHMS = ("straw2", "straw2", "straw", "list", "tree", "uniform")
RULES = (
    ("chooseleaf MODE 0 type host",),
    ("chooseleaf MODE 0 type rack",),
    ("choose MODE 0 type osd",),
    ("chooseleaf MODE 0 type osd",),
    ("choose MODE 2 type rack", "chooseleaf MODE 2 type host"),
    ("choose MODE 3 type host", "choose MODE 2 type osd"),
    ("chooseleaf MODE 1 type host", "emit", "take default", "chooseleaf MODE -1 type host"),
)


def random_tree(rng, algorithms):
    """Return the buckets of a root with racks and hosts, and the number of OSDs."""
    buckets = []
    osds = []

    def add_bucket(level, algorithm, items):
        number = -1 - len(buckets)
        name = "default" if level == "root" else f"{level}{-number}"
        bucket = {"id": number, "name": name, "type_name": level, "type_id": TYPES[level]}
        buckets.append(bucket | {"alg": algorithm, "items": items})
        return {"id": number, "weight": sum(item["weight"] for item in items)}

    def add_host():
        algorithm = rng.choice(algorithms)
        is_mixed = rng.random() < 0.5
        weights = (
            [0, WEIGHT_ONE, WEIGHT_ONE, 238_419, 5]
            if is_mixed and algorithm != "uniform"
            else [3 * WEIGHT_ONE]
        )
        count = rng.randint(1, 6)
        items = [{"id": len(osds) + n, "weight": rng.choice(weights)} for n in range(count)]
        osds.extend(items)
        return add_bucket("host", algorithm, items)

    def add_above(level, items):
        allowed = [algorithm for algorithm in algorithms if algorithm != "uniform"]
        return add_bucket(level, rng.choice(allowed), items)

    racks = []
    for _ in range(3):
        hosts = [add_host() for _ in range(rng.randint(1, 4))]
        racks.append(add_above("rack", hosts))
    add_above("root", racks)
    return buckets, len(osds)


def random_tunables(rng):
    """Return CRUSH tunables. A quarter of them have the local retries of the oldest profile."""
    is_oldest = rng.random() < 0.25
    return {
        "choose_local_tries": 2 if is_oldest else 0,
        "choose_local_fallback_tries": 5 if is_oldest else 0,
        "choose_total_tries": rng.choice([2, 19, 50]),
        "chooseleaf_descend_once": rng.randint(0, 1),
        "chooseleaf_vary_r": rng.randint(0, 3),
        "chooseleaf_stable": rng.randint(0, 1),
        "straw_calc_version": rng.randint(0, 1),
        "allowed_bucket_algs": 62,
    }


def random_weight_set(rng, buckets):
    """Return a random `choose_args` entry: alternative weights for the items of each bucket."""
    positions = range(rng.randint(1, 3))

    def random_weights(bucket):
        return [rng.randint(0, 16) / 4 for _ in bucket["items"]]

    entries = []
    for bucket in buckets:
        if bucket["items"]:
            weight_set = [random_weights(bucket) for _ in positions]
            entries.append({"bucket_id": bucket["id"], "weight_set": weight_set})
    return entries


def random_case(seed):
    """Return a CRUSH dump, a pool and reweights. Even seeds have only straw2, and classes."""
    rng = random.Random(seed)  # noqa: S311 - no secret
    is_modern = seed % 2 == 0
    buckets, osds = random_tree(rng, ["straw2"] if is_modern else ALGORITHMS)
    dump = {
        "devices": [{"id": osd, "name": f"osd.{osd}"} for osd in range(osds)],
        "types": [{"type_id": number, "name": name} for name, number in TYPES.items()],
        "buckets": buckets,
        "rules": [],
        "tunables": random_tunables(rng),
    }
    if is_modern:
        classes = {osd: "ssd" if osd % 3 == 1 else "hdd" for osd in range(osds)}
        dump = crush_edits.set_device_classes(dump, classes, ["hdd", "ssd"])
    if seed % 4 == 0:
        dump["choose_args"] = {"-1": random_weight_set(rng, dump["buckets"])}
    mode = rng.choice(["firstn", "indep"])
    steps = [
        *rng.choice([(), ("set_chooseleaf_tries 5", "set_choose_tries 30")]),
        rng.choice(["take default", "take default class hdd"]) if is_modern else "take default",
        *(step.replace("MODE", mode) for step in RULES[seed % len(RULES)]),
        "emit",
    ]
    flags = "hashpspool" if seed % 5 else ""
    pool = {"pool": seed + 1, "crush_rule": 0, "size": rng.randint(2, 6), "flags_names": flags}
    reweights = {osd: rng.choice([0, 0.25, 0.875]) for osd in rng.sample(range(osds), osds // 5)}
    return crush_edits.add_rule(dump, "random", steps), pool, reweights


def apply_edit(crush, edit):
    """Apply an edit as `what-if --move` and the forecast of a plan do."""
    hosts = sorted(name for name in crush.ids if name.startswith("host") and "~" not in name)
    racks = sorted(name for name in crush.ids if name.startswith("rack") and "~" not in name)
    return {
        "none": lambda: crush,
        "weight": lambda: crush.with_weight(0, 2.5),
        "move osd": lambda: crush.with_osd(0, 1.5, {"host": hosts[-1]}),
        "move host": lambda: crush.with_bucket_at(hosts[0], {"rack": racks[-1]}),
        "new rack": lambda: crush.with_bucket_at(hosts[0], {"rack": "new", "root": "default"}),
    }[edit]()


EDITS = ("weight", "move osd", "move host", "new rack")
CASES = [
    *((seed, "none") for seed in SEEDS),
    *((seed, edit) for seed in SEEDS[2:28:4] for edit in EDITS),
]


def checksum(osds_by_pg):
    return zlib.crc32(json.dumps(osds_by_pg).encode())


@pytest.fixture(scope="module")
def stored_checksums():
    """Return the stored checksums by "SEED EDIT". With UPDATE_GOLDEN, write them first."""
    if os.environ.get("UPDATE_GOLDEN"):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(program, "_PATH", os.environ["PATH"])
            by_case = {f"{seed} {edit}": crushtool_checksum(seed, edit) for seed, edit in CASES}
        CHECKSUMS.write_text(json.dumps(by_case, indent=0) + "\n")
    return json.loads(CHECKSUMS.read_text())


def crushtool_checksum(seed, edit):
    """Return the checksum of the placement that the real crushtool computes for a case."""
    dump, pool, reweights = random_case(seed)
    crush = CrushMap(dumped_crush.DumpedCrush(dump).compiled)
    return checksum(apply_edit(crush, edit).map_pgs(pool, PGS, reweights))


@pytest.mark.parametrize(("seed", "edit"), CASES)
def test_python_places_pgs_as_crushtool_does(stored_checksums, seed, edit):
    dump, pool, reweights = random_case(seed)
    # Half of the reweights are today's, so that the others remap only the PGs of their OSDs.
    crush = dumped_crush.DumpedCrush(dump, dict([*reweights.items()][::2]))
    osds_by_pg = apply_edit(crush, edit).map_pgs(pool, PGS, reweights)
    assert checksum(osds_by_pg) == stored_checksums[f"{seed} {edit}"]


def test_the_logarithms_are_those_of_cephs_tables():
    logs = [(1 << 48) - negative for negative in crush_hash.negative_logs()]
    assert checksum(logs) == 2641125818


def test_a_pool_uses_its_own_weight_set():
    dump, pool, _ = random_case(4)
    with_pool_set = dump | {"choose_args": {"-1": [], str(pool["pool"]): dump["choose_args"]["-1"]}}

    def placement(crush_dump):
        return dumped_crush.DumpedCrush(crush_dump).map_pgs(pool, PGS, {})

    assert placement(dump) == placement(with_pool_set)
    assert placement(with_pool_set) != placement(dump | {"choose_args": {}})


def test_an_msr_rule_needs_crushtool(monkeypatch):
    monkeypatch.setattr(program, "_PATH", "")
    dump, pool, _ = random_case(2)
    dump["rules"][0]["steps"].insert(0, {"op": "set_msr_descents", "num": 100})
    with pytest.raises(HostError, match="unknown step set_msr_descents, and crushtool not found"):
        dumped_crush.DumpedCrush(dump).map_pgs(pool, PGS, {})
