"""Shared code for the tests of OSDs on LVM, dm-crypt and multipath. The only host is a VM.

An OSD's `up_from` is the epoch in which it last came up.
"""

import base64
import re
import struct
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import yaml

from tests.e2e.retirement import osd_dump_by_id
from tests.e2e.site import Site, temporary_lab
from tests.waiting import eventually

GIB = 1 << 30
# cryptsetup spends seconds on key derivation, by design, when it formats or opens a device. The
# tests skip this delay.
QUICK_KEYS = """cat > /usr/local/sbin/cryptsetup << 'END'
#!/bin/sh
case "$*" in *luksFormat*) set -- --pbkdf pbkdf2 --pbkdf-force-iterations 1000 "$@" ;; esac
exec /sbin/cryptsetup "$@"
END
chmod +x /usr/local/sbin/cryptsetup"""


@contextmanager
def temporary_vm(name: str, *options: str, ceph: str = "20") -> Iterator[Site]:
    """Yield a temporary lab whose only host is a VM with its own kernel."""
    with temporary_lab(name, "--own-kernel", "--hosts", "1", *options, ceph=ceph) as site:
        site.ssh("ceph-1", QUICK_KEYS)
        yield replace(site, longest_command=1500)  # a guest starts each process slowly


def write_manifest(
    site: Site, devices: Mapping[str, Mapping[str, str]], copies: int = 1, **storage: object
) -> Path:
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
            },
            "osd": {"osd_memory_target": "939524096"},
        },
        "storage": {
            "useAllNodes": True,
            **storage,
            "devices": [{"name": name, "config": dict(config)} for name, config in devices.items()],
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


def up_osd_ids(site: Site) -> list[int]:
    """Return the ids of the OSDs that are up."""
    return [number for number, osd in osd_dump_by_id(site).items() if osd["up"]]


def cut_power(site: Site) -> None:
    """Cut the power, and wait until each OSD has started again without the orchestrator."""
    before = {number: osd["up_from"] for number, osd in osd_dump_by_id(site).items()}
    site.lab("kill", "ceph-1")
    site.lab("start", "ceph-1")

    def missing() -> list[int]:
        now = osd_dump_by_id(site)  # at first the map still says that the old processes are up
        return [osd for osd in before if not now[osd]["up"] or now[osd]["up_from"] == before[osd]]

    eventually(
        missing, 600, until=lambda osd_ids: not osd_ids, pause=8
    )  # each look slows the guest


def device_types(site: Site, device: str) -> list[str]:
    """Return the types of a device and of all devices on it, such as `lvm` and `crypt`."""
    return site.ssh("ceph-1", f"lsblk --noheadings -o TYPE {device}").split()


def osd_sizes_gib(site: Site, osd: int) -> list[int]:
    """Return the sizes of the OSD's data, database and WAL in GiB, as their labels tell them."""
    script = f"""cd /var/lib/ceph/osd/ceph-{osd}; for name in block block.db block.wal; do
        [ ! -e $name ] || dd if=$name iflag=direct bs=4096 count=1 status=none | base64 -w0; echo
        done"""
    labels = map(base64.b64decode, site.ssh("ceph-1", script).split())
    return [round(size_in_label(label) / GIB + 0.1) for label in labels]


def size_in_label(label: bytes) -> int:
    """Return the device size in bytes that a BlueStore label records."""
    grown = re.search(rb"bfm_size.{4}(\d+)", label, re.DOTALL)  # Ceph 16 updates only this one
    return int(grown[1] if grown else struct.unpack_from("<Q", label, 82)[0])


def osds_with_stored_keys(site: Site) -> set[str]:
    """Return the uuids of the OSDs whose keys are in the mons. Each key needs its own reader."""
    keys = {key.split("/")[2] for key in site.ceph("config-key", "ls") if "dm-crypt/" in key}
    users = (user["entity"] for user in site.ceph("auth", "ls")["auth_dump"])
    assert {name.rpartition(".")[2] for name in users if "osd-lockbox" in name} == keys
    return keys
