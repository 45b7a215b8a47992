"""Test how volumes get their LUKS header and a new key.

The real cryptsetup runs. Files replace the volumes.

`program` is the program for encrypted OSDs, and `plain` the one for other OSDs on PVCs.
"""

import json
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.fakes.facts import FOREIGN_FSID, OUR_FSID, osd_uuid
from tests.unit.roles.encryption import https, luks, plain, program


class CutOffError(Exception):
    pass


class Store:
    """A key store in memory, which holds one key."""

    key = ""

    def read(self):
        return self.key

    def write(self, key):
        self.key = key


@pytest.fixture(autouse=True)
def osd_map(monkeypatch):
    """Return the list of OSDs that the fake Ceph reports. It is empty at first."""
    osds = []
    monkeypatch.setattr(plain, "ceph", lambda *_arguments: json.dumps({"osds": osds}))
    return osds


@pytest.fixture(autouse=True)
def no_pause(monkeypatch):
    """Skip the wait for a write that reaches the key store late."""
    monkeypatch.setattr(program, "LATE_WRITE_SECONDS", 0)


@pytest.fixture
def volumes(tmp_path):
    """Return an OSD's data and WAL volumes, as blank files of 32 MiB."""
    blank_volumes = [
        program.Volume(role, f"set1-{role}-0abcde", tmp_path) for role in ("data", "wal")
    ]
    for volume in blank_volumes:
        with Path(volume.encrypted).open("wb") as file:
            file.truncate(32 << 20)
    return blank_volumes


@pytest.fixture
def key_store(volumes):
    """Encrypt the volumes, and return the store that has their key."""
    key_store = Store()
    program.encrypt(volumes, key_store, OUR_FSID, osd_uuid(1))
    return key_store


def opened_by(key, volumes):
    """Return for each volume whether the key opens it."""
    return [luks.slot_of(volume.encrypted, key) is not None for volume in volumes]


def volume_bytes(volumes):
    """Return the bytes of each volume."""
    return [Path(volume.encrypted).read_bytes() for volume in volumes]


def test_new_volumes_get_the_stored_key_and_rooks_marks(volumes, key_store):
    header = luks.cryptsetup("luksDump", volumes[0].encrypted).stdout

    assert opened_by(key_store.key, volumes) == [True, True]
    assert "pvc_name=set1-data-0abcde" in header
    assert f"ceph_fsid={OUR_FSID}" in header


def test_a_second_attempt_writes_nothing(volumes, key_store):
    before = (key_store.key, volume_bytes(volumes))
    program.encrypt(volumes, key_store, OUR_FSID, osd_uuid(1))
    assert (key_store.key, volume_bytes(volumes)) == before


def test_nothing_is_written_if_the_store_does_not_keep_the_key(volumes):
    forgetful = Store()
    forgetful.write = lambda _key: None

    with pytest.raises(https.StoreError, match="does not give back the key"):
        program.encrypt(volumes, forgetful, OUR_FSID, osd_uuid(1))
    assert not any(content.strip(b"\0") for content in volume_bytes(volumes))


def test_one_used_volume_keeps_all_unwritten(volumes):
    subprocess.run(["mkswap", "--quiet", volumes[1].encrypted], check=True, capture_output=True)
    before = volume_bytes(volumes)
    store = Store()

    with pytest.raises(plain.RefusedError, match="the wal volume holds swap"):
        program.encrypt(volumes, store, OUR_FSID, osd_uuid(1))
    assert (store.key, volume_bytes(volumes)) == ("", before)


@pytest.mark.parametrize(("fsid", "osd"), [(OUR_FSID, osd_uuid(2)), (FOREIGN_FSID, osd_uuid(1))])
def test_the_volumes_of_another_osd_are_refused(volumes, key_store, fsid, osd):
    with pytest.raises(plain.RefusedError, match="the data volume holds crypto_LUKS"):
        program.encrypt(volumes, key_store, fsid, osd)


def test_a_lost_key_never_leads_to_a_new_header_once_the_osd_has_run(volumes, key_store, osd_map):
    osd_map.append({"osd": 4, "uuid": osd_uuid(1), "up_from": 12})
    before = volume_bytes(volumes)

    with pytest.raises(plain.RefusedError, match=r"osd\.4 has run on it"):
        program.encrypt(volumes, Store(), OUR_FSID, osd_uuid(1))
    assert volume_bytes(volumes) == before


def test_the_start_of_a_destroyed_osd_does_not_count_for_its_successor(osd_map):
    osd_map.append({"osd": 4, "uuid": osd_uuid(1), "up_from": 12, "state": ["exists", "new"]})
    plain.require_blank({}, osd_uuid(1))

    osd_map[-1]["state"] = ["exists"]
    with pytest.raises(plain.RefusedError, match=r"osd\.4 has run on it"):
        plain.require_blank({}, osd_uuid(1))


def test_a_rotation_replaces_our_key_and_keeps_a_recovery_key(volumes, key_store):
    old = key_store.key
    path = volumes[0].encrypted
    with luks.in_memory(old) as our_key_file, luks.in_memory("recovery") as recovery_key_file:
        luks.cryptsetup(
            "luksAddKey", *luks.QUICK_HASH, f"--key-file={our_key_file}", path, recovery_key_file
        )

    program.rotate(volumes, key_store)

    assert opened_by(key_store.key, volumes) == [True, True]
    assert opened_by(old, volumes) == [False, False]
    assert luks.used_slots(path) == {0, 31}


def test_a_wrong_key_in_the_store_removes_no_slot(volumes, key_store):
    before = volume_bytes(volumes)
    key_store.key = "wrong"

    with pytest.raises(luks.LuksError, match="does not open"):
        program.rotate(volumes, key_store)
    assert (key_store.key, volume_bytes(volumes)) == ("wrong", before)


@pytest.mark.parametrize("writes", range(1, 6))
def test_the_stored_key_works_wherever_a_rotation_is_cut_off(
    volumes, key_store, monkeypatch, writes
):
    writes_left = writes

    def counted(function):
        """Wrap `function` so that CutOffError follows write number `writes`."""

        def call(*arguments, **options):
            nonlocal writes_left
            result = function(*arguments, **options)
            # luksDump and open only read, so they do not count.
            if arguments[0] not in {"luksDump", "open"}:
                writes_left -= 1
            if writes_left == 0:
                raise CutOffError
            return result

        return call

    with monkeypatch.context() as patch:
        patch.setattr(luks, "cryptsetup", counted(luks.cryptsetup))
        patch.setattr(key_store, "write", counted(key_store.write))
        with pytest.raises(CutOffError):
            program.rotate(volumes, key_store)
    assert opened_by(key_store.key, volumes) == [True, True]

    program.rotate(volumes, key_store)
    assert opened_by(key_store.key, volumes) == [True, True]
    assert [len(luks.used_slots(volume.encrypted)) for volume in volumes] == [1, 1]


def test_the_key_of_a_write_that_arrives_late_is_not_removed(volumes, key_store, monkeypatch):
    queued = []
    with monkeypatch.context() as patch:
        patch.setattr(key_store, "write", queued.append)
        with pytest.raises(https.StoreError):
            program.rotate(volumes, key_store)

    def arrive(_seconds):
        key_store.key = queued.pop()
        assert opened_by(key_store.key, volumes) == [True, True]

    monkeypatch.setattr(program, "time", SimpleNamespace(sleep=arrive))
    program.rotate(volumes, key_store)

    assert (queued, opened_by(key_store.key, volumes)) == ([], [True, True])
