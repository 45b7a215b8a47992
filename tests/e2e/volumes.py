"""What the tests of OSDs on LVM, dm-crypt and multipath share. Their one host is a guest."""

from collections.abc import Mapping
from pathlib import Path

import yaml

from tests.e2e.retirement import osds
from tests.e2e.site import Site
from tests.waiting import eventually


def manifest(site: Site, devices: Mapping[str, Mapping[str, str]], copies: int = 1) -> Path:
    """Write the manifest of a cluster with these devices, each with its `config`."""
    spec = {
        "dataDirHostPath": "/var/lib/rook",
        "mon": {"count": 1},
        "mgr": {"count": 1},
        "crashCollector": {"disable": True},
        "cephConfig": {
            "global": {
                "mon_data_avail_warn": "1",
                "osd_pool_default_size": str(copies),
                "mon_allow_pool_size_one": "true",
                "osd_crush_chooseleaf_type": "0",
            },
            "osd": {"osd_memory_target": "939524096"},
        },
        "storage": {
            "useAllNodes": True,
            "devices": [{"name": name, "config": dict(one)} for name, one in devices.items()],
        },
    }
    if site.ceph_major != "16":
        # Else each new OSD first writes 400 MB to learn how fast its disk is.
        spec["cephConfig"]["osd"]["osd_mclock_skip_benchmark"] = "true"  # type: ignore[index]
    kind = {"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster"}
    metadata = {"name": "demo", "namespace": "rook-ceph"}
    path = site.folder / "cluster.yaml"
    path.write_text(yaml.safe_dump({**kind, "metadata": metadata, "spec": spec}))
    return path


def up(site: Site) -> list[int]:
    return [number for number, osd in osds(site).items() if osd["up"]]


def cut_power(site: Site) -> None:
    """Cut the power, and wait until each OSD has started again without the orchestrator."""
    before = {number: osd["up_from"] for number, osd in osds(site).items()}
    site.lab("kill", "ceph-1")
    site.lab("start", "ceph-1")

    def missing() -> list[int]:
        now = osds(site)  # at first the map still says that the old processes are up
        return [one for one in before if not now[one]["up"] or now[one]["up_from"] == before[one]]

    eventually(missing, 600, good=lambda found: not found, pause=3)


def kinds(site: Site, device: str) -> list[str]:
    """Return the types of a device and of all devices on it, such as `lvm` and `crypt`."""
    return site.ssh("ceph-1", f"lsblk --noheadings -o TYPE {device}").split()


def owners_of_keys(site: Site) -> set[str]:
    """Return the uuids of the OSDs whose keys are in the mons. Each key needs its own reader."""
    keys = {key.split("/")[2] for key in site.ceph("config-key", "ls") if "dm-crypt/" in key}
    users = (one["entity"] for one in site.ceph("auth", "ls")["auth_dump"])
    assert {name.rpartition(".")[2] for name in users if "osd-lockbox" in name} == keys
    return keys
