"""Extracts the facts that only `orchestrator audit` needs from the output of `ceph report`."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..ceph.ceph_client import CephClient

    Json = Mapping[str, Any]

_MGR_COMMANDS = ("device ls", "balancer status", "orch ps")


def query(client: CephClient) -> dict[str, Any]:
    """Ask a cluster for its report and its mgr's answers, and return the fact `details`."""
    answers = {"report": client.command("report")}
    if client.command("mgr stat")["available"]:
        for command in _MGR_COMMANDS:
            with suppress(CephError):  # the module may be off
                answers[command] = client.command(command, target="mgr")
    return from_answers(answers)


def from_answers(answers: Json) -> dict[str, Any]:
    """Return the fact `details`. `answers` maps `report` and further commands to their output."""
    report = answers["report"]
    osd_map, crush = report["osdmap"], report["crushmap"]
    first_map = report.get("osdmap_first_committed", 0)
    last_map = report.get("osdmap_last_committed", 0)
    balancer = answers.get("balancer status")
    return {
        "date": str(report.get("timestamp", ""))[: len("2000-01-01")],
        "stored_osd_maps": last_map - first_map,
        "osd_map_flags": list(osd_map.get("flags_set", ())),
        "oldest_client": str(osd_map.get("require_min_compat_client", "")),
        "upmap_entries": len(osd_map.get("pg_upmap_items", ())),
        "erasure_profiles": sorted(osd_map.get("erasure_code_profiles", ())),
        "tunables": {name: value for name, value in crush["tunables"].items() if _is_int(value)},
        "old_buckets": [
            bucket["name"]
            for bucket in crush["buckets"]
            if bucket["alg"] == "straw" and "~" not in bucket["name"]
        ],
        "reweights": {
            str(osd["osd"]): osd["weight"] for osd in osd_map["osds"] if 0 < osd["weight"] < 1
        },
        "osds": [_osd(metadata) for metadata in report.get("osd_metadata", ())],
        "pools": list(_pools(report)),
        "has_cephadm": _has_cephadm(answers),
        "is_balancer_on": balancer.get("active") if isinstance(balancer, dict) else None,
        "disks": list(map(_disk, answers["device ls"])) if "device ls" in answers else None,
    }


def _is_int(value: object) -> bool:
    return isinstance(value, int)


def _number(metadata: Json, key: str) -> int:
    text = str(metadata.get(key, ""))
    return int(text) if text.isdecimal() else 0


def _osd(metadata: Json) -> dict[str, Any]:
    has_db_device = _number(metadata, "bluefs_dedicated_db")
    return {
        "id": metadata["id"],
        "store": str(metadata.get("osd_objectstore", "")),
        "size": _number(metadata, "bluestore_bdev_size"),
        "db_size": _number(metadata, "bluefs_db_size") if has_db_device else 0,
        "is_db_rotational": bool(
            _number(metadata, "bluefs_db_rotational" if has_db_device else "rotational")
        ),
        "min_alloc_size": _number(metadata, "bluestore_min_alloc_size"),
        "created_by": str(metadata.get("ceph_version_when_created", "")),
        # An OSD in a container reports the image's operating system, not the host's.
        **({} if "container_image" in metadata else _operating_system(metadata)),
    }


def _operating_system(metadata: Json) -> dict[str, str]:
    return {name: str(metadata.get(name, "")) for name in ("distro", "distro_version")}


def _pools(report: Json) -> Iterator[dict[str, Any]]:
    stats_by_id = {stats["poolid"]: stats for stats in report["pool_stats"]}
    names = {pool["pool"]: pool["pool_name"] for pool in report["osdmap"]["pools"]}
    for pool in report["osdmap"]["pools"]:
        stats = stats_by_id.get(pool["pool"], {})
        sums = stats.get("stat_sum", {})
        yield {
            "name": pool["pool_name"],
            "data_bytes": sums.get("num_bytes", 0),
            "allocated_bytes": stats.get("store_stats", {}).get("allocated", 0),
            "unfound_objects": sums.get("num_objects_unfound", 0),
            "cache_of": names.get(pool.get("tier_of"), ""),
            "is_full": "full" in pool["flags_names"].split(","),
        }


def _has_cephadm(answers: Json) -> bool:
    """Return whether cephadm manages the cluster.

    OSDs with a `pod_name` run in Kubernetes. If we have only a report, which does not tell, the
    sign is an OSD in a container that was made from a service spec (`osdspec_affinity`).
    """
    osds = answers["report"].get("osd_metadata", ())
    if any("pod_name" in osd for osd in osds):
        return False
    if "device ls" in answers:  # the mgr has answered, so `orch ps` would have too
        return bool(answers.get("orch ps"))
    return any("container_image" in osd and osd.get("osdspec_affinity") for osd in osds)


def _disk(device: Json) -> dict[str, Any]:
    return {
        "id": str(device["devid"]),
        "daemons": list(device.get("daemons", ())),
        "wear": device.get("wear_level"),
        "fails_by": str(device.get("life_expectancy_max", ""))[: len("2000-01-01")],
    }
