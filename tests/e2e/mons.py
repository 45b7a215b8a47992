"""Functions for tests about mons: their manifest, their addresses and their quorum."""

from pathlib import Path
from typing import Any

from tests.e2e.site import Site, assert_succeeded
from tests.waiting import eventually


def write_manifest(site: Site, count: int, **values: Any) -> Path:
    """Write a manifest for IPv6 with `count` mons, one mgr and one OSD. `values` go into `spec`."""
    disk = {"name": "/dev/disk/by-id/lab-disk-a"}
    storage = {"useAllNodes": False, "nodes": [{"name": "ceph-1", "devices": [disk]}]}
    network = {"ipFamily": "IPv6", "connections": values.pop("connections", {})}
    spec = {"mgr": {"count": 1}, "mon": {"count": count}, "network": network, "storage": storage}
    bare = {"crashCollector": {"disable": True}, "logCollector": {"enabled": False}}
    return site.write_manifest_with("mons", **{**bare, **spec, **values})


def mon_addresses(site: Site) -> dict[str, dict[str, str]]:
    """Return each mon's address for each messenger. Fail if a mon is not in quorum."""
    dump = site.ceph("mon", "dump")
    assert len(dump["quorum"]) == len(dump["mons"]), dump
    return {
        mon["name"]: {
            address["type"]: address["addr"] for address in mon["public_addrs"]["addrvec"]
        }
        for mon in dump["mons"]
    }


def host_by_mon(site: Site) -> dict[str, str]:
    """Return the host of each mon, by the mon's name."""
    return {mon["name"]: mon["hostname"] for mon in site.ceph("mon", "metadata")}


def run_until_converged(site: Site, path: Path) -> None:
    """Run the orchestrator, and check that the next plan has nothing to do."""
    assert_succeeded(site.orchestrator("run", manifest=path))
    planned = site.orchestrator("plan", manifest=path)
    assert planned.code == 0, planned.text


def wait_for_quorum(site: Site, names: list[str]) -> dict[str, Any]:
    return eventually(
        lambda: site.ceph("status"),
        300,
        until=lambda status: status.get("quorum_names") == names,
        pause=1,
    )
