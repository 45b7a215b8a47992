"""What keeps a running unit from starting again.

`next_start.start_blocker` returns the reason, or nothing if the unit can start. `HEALTHY_UNIT` has
the properties of a healthy unit. The fake host's `inspect_code` is the exit code of the check for
the container's image.
"""

import os
import shutil
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    child,
    layout,
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import (
    next_start,
    systemctl,
)

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
MON, OSD, CONTAINER = "ceph-mon@a.service", "ceph-osd@0.service", f"ceph-{FSID}@mgr.a.service"
HEALTHY_UNIT = {"LoadState": "loaded", "ExecStart": "{ path=/bin/sh ; argv[]=/bin/sh }"}


@pytest.fixture
def host(tmp_path, monkeypatch):
    """A host with mon.a and osd.0 from packages, and mgr.a in a container."""
    monkeypatch.setattr(layout, "DATA", tmp_path)
    monkeypatch.setattr(layout, "CONF", tmp_path / "ceph.conf")
    layout.CONF.write_text(f"[global]\nfsid = {FSID}\n")
    for folder in ("mon/ceph-a/store.db", "osd/ceph-0", f"{FSID}/mgr.a"):
        (tmp_path / folder).mkdir(parents=True)
    for file in ("mon/ceph-a/keyring", f"{FSID}/mgr.a/keyring", "disk"):
        (tmp_path / file).touch()
    (tmp_path / "osd/ceph-0/block").symlink_to(tmp_path / "disk")
    (tmp_path / FSID / "mgr.a/unit.image").write_text("ceph:20")
    disk = SimpleNamespace(f_flag=0, f_blocks=100, f_bavail=50, f_bfree=50, f_files=9, f_ffree=9)
    state = SimpleNamespace(folder=tmp_path, disk=disk, unit=dict(HEALTHY_UNIT), inspect_code=0)
    monkeypatch.setattr(os, "statvfs", lambda _folder: disk)
    monkeypatch.setattr(child, "run_with_timeout", lambda *_: (state.inspect_code, "", ""))
    return state


def damage_unit(**properties):
    """Return a damage that sets these properties of the unit."""
    return lambda host: host.unit.update(properties)


def damage_disk(**stats):
    """Return a damage that sets these `statvfs` fields. The disk has 100 blocks."""
    return lambda host: vars(host.disk).update(stats)


def damage_by_removing(path):
    """Return a damage that takes this file or folder away."""
    return lambda host: shutil.move(host.folder / path, host.folder / "removed")


@pytest.mark.parametrize(
    ("name", "damage", "expected"),
    [
        *((name, damage_unit(), "") for name in (MON, OSD, CONTAINER)),
        (OSD, damage_unit(LoadState="masked"), f"`systemctl unmask {OSD}`"),
        (OSD, damage_unit(UnitFileState="masked-runtime"), "is masked"),
        (MON, damage_unit(LoadState="bad-setting"), "cannot load"),
        (
            MON,
            damage_unit(ExecStart="{ path=/no/ceph-mon ; argv[]=x }"),
            "program /no/ceph-mon is missing",
        ),
        (MON, damage_by_removing("mon/ceph-a/keyring"), "keyring is missing"),
        (MON, damage_by_removing("mon/ceph-a/store.db"), "store.db is missing"),
        (OSD, damage_by_removing("disk"), "disk is missing"),
        (MON, damage_disk(f_flag=os.ST_RDONLY), "is read-only"),
        (MON, damage_disk(f_bavail=6), ""),
        (MON, damage_disk(f_bavail=5), "has 5% free, and a start needs more than 5%"),
        (MON, lambda _: layout.CONF.write_text("[mon]\nmon data avail crit = 60"), "more than 60%"),
        (MON, damage_disk(f_ffree=0), "no free inodes"),
        (MON, damage_disk(f_ffree=0, f_files=0), ""),
        (CONTAINER, damage_disk(f_bavail=0), ""),
        (CONTAINER, damage_disk(f_bavail=0, f_bfree=0), "/var/lib/containers has 0% free"),
        (CONTAINER, lambda host: setattr(host, "inspect_code", 1), "`podman pull ceph:20`"),
    ],
)
def test_each_cause_is_named(host, name, damage, expected):
    damage(host)
    why = next_start.start_blocker(name, host.unit)
    assert expected in why if expected else not why


@pytest.mark.parametrize("active", ["active", "failed"])
def test_only_a_running_unit_is_kept_from_its_restart(host, monkeypatch, active):
    verbs = []

    def run(argv, _seconds):
        verbs.append(argv[1])
        return f"Id={MON}\nLoadState=loaded\nActiveState={active}\nSubState=running"

    monkeypatch.setattr(program, "run", run)
    host.disk.f_bavail = 1
    if active == "active":
        with pytest.raises(managed_file.HostError, match="keeps running, because"):
            systemctl.restart([MON])
    else:
        systemctl.restart([MON])
    assert ("restart" in verbs) == (active == "failed")
