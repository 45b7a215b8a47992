"""Only the user can read the state files on the workstation. Damaged files are reported.

A cluster's identity is its fsid, such as `OUR_FSID` or `FOREIGN_FSID`. `begin(key, fsid)` chooses
the fsid of a new cluster, and prefers the given one, which the hosts know. `establish` stores that
the mons had a quorum, and `remembered` returns what is stored.
"""

import json
import os
import shutil
import socket
import stat
import subprocess
import sys
from pathlib import Path

import pytest

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError, files
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.facts import FOREIGN_FSID, OUR_FSID

KEY = ClusterKey("rook-ceph", "test")
IS_ROOT = os.geteuid() == 0


@pytest.fixture
def home(tmp_path):
    """Return the workstation's state folder."""
    return files.Home(tmp_path / "state" / "orchestrator")


def permission_bits(path):
    """Return the permission bits of a file."""
    return stat.S_IMODE(path.stat().st_mode)


@pytest.mark.parametrize(
    ("environment", "expected"),
    [
        ({"XDG_STATE_HOME": "/srv/state"}, Path("/srv/state/orchestrator")),
        ({"XDG_STATE_HOME": ""}, Path.home() / ".local" / "state" / "orchestrator"),
        ({}, Path.home() / ".local" / "state" / "orchestrator"),
    ],
)
def test_the_home_is_where_xdg_says(environment, expected):
    assert files.state_home(environment) == expected


def test_only_the_owner_can_read_the_files(home):
    before = os.umask(0o022)
    try:
        files.StatusFile(home).put(KEY, {"phase": "Ready"})
        files.IdentityFile(home).begin(KEY, None)
        files.store_generation(home, make_ceph_cluster())
        with files.FileLock(home).hold(KEY):
            pass
    finally:
        os.umask(before)

    created_paths = [home.root, *home.root.rglob("*")]
    assert {path.name: oct(permission_bits(path)) for path in created_paths} == {
        "orchestrator": "0o700",
        "rook-ceph": "0o700",
        "test": "0o700",
        "status.json": "0o600",
        "identity.json": "0o600",
        "generation.json": "0o600",
        "lock": "0o600",
    }


def test_get_returns_what_put_has_stored(home):
    statuses = files.StatusFile(home)

    assert statuses.get(KEY) == {}
    statuses.put(KEY, {"phase": "Progressing"})
    statuses.put(KEY, {"phase": "Ready"})

    assert statuses.get(KEY) == {"phase": "Ready"}
    assert [path.name for path in home.cluster_folder(KEY).iterdir()] == ["status.json"]


def test_a_write_that_fails_leaves_the_old_file_and_nothing_else(home, monkeypatch):
    statuses = files.StatusFile(home)
    statuses.put(KEY, {"phase": "Ready"})

    def fail_with_full_disk(_):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(files.os, "fsync", fail_with_full_disk)
    with pytest.raises(StoreError, match=r"cannot write .*status.json: No space left on device"):
        statuses.put(KEY, {"phase": "Progressing"})

    assert statuses.get(KEY) == {"phase": "Ready"}
    assert [path.name for path in home.cluster_folder(KEY).iterdir()] == ["status.json"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('{"phase": "Rea', "is not JSON"),
        ("", "is not JSON"),
        ("[1]", "must hold a JSON object"),
    ],
)
def test_a_damaged_file_is_named_with_the_way_out(home, text, message):
    path = home.cluster_folder(KEY) / "status.json"
    path.parent.mkdir(parents=True)
    path.write_text(text)

    with pytest.raises(StoreError, match=message) as caught:
        files.StatusFile(home).get(KEY)

    assert str(path) in str(caught.value)
    assert "restore or remove it" in str(caught.value)


@pytest.mark.skipif(IS_ROOT, reason="root may read everything")
def test_a_file_that_may_not_be_read_is_named(home):
    files.StatusFile(home).put(KEY, {})
    (home.cluster_folder(KEY) / "status.json").chmod(0)

    with pytest.raises(StoreError, match="Permission denied"):
        files.StatusFile(home).get(KEY)


def test_a_home_that_cannot_be_made_is_named(tmp_path):
    (tmp_path / "file").write_text("")

    with pytest.raises(StoreError, match=r"cannot make .*: Not a directory"):
        files.StatusFile(files.Home(tmp_path / "file")).put(KEY, {})


def test_known_clusters_are_those_with_a_status(home):
    other = ClusterKey("a", "b")
    for key in (KEY, other):
        files.StatusFile(home).put(key, {})
    files.IdentityFile(home).begin(ClusterKey("a", "begun"), None)

    assert home.clusters() == (other, KEY)


def test_an_identity_is_begun_once_and_remembered(home):
    identities = files.IdentityFile(home)

    assert identities.remembered(KEY) is None
    fsid = identities.begin(KEY, None)

    assert identities.begin(KEY, None) == fsid
    assert identities.remembered(KEY) == StoredIdentity(fsid=fsid, established=False)
    assert len(fsid) == 36


def test_two_clusters_are_two_identities(home):
    identities = files.IdentityFile(home)

    assert identities.begin(KEY, None) != identities.begin(ClusterKey("a", "b"), None)


def test_an_identity_that_hosts_know_is_taken(home):
    identities = files.IdentityFile(home)

    assert identities.begin(KEY, OUR_FSID) == OUR_FSID
    assert identities.remembered(KEY) == StoredIdentity(fsid=OUR_FSID, established=False)


def test_a_stored_identity_is_not_written_over(home):
    identities = files.IdentityFile(home)
    identities.begin(KEY, OUR_FSID)

    assert identities.begin(KEY, FOREIGN_FSID) == FOREIGN_FSID
    assert identities.remembered(KEY) == StoredIdentity(fsid=OUR_FSID, established=False)


def test_an_established_identity_that_is_given_up_is_not_used_again(home):
    identities = files.IdentityFile(home)
    identities.establish(KEY, OUR_FSID)

    fsid = identities.begin(KEY, None)

    assert fsid != OUR_FSID
    assert identities.remembered(KEY) == StoredIdentity(fsid=fsid, established=False)
    assert identities.begin(KEY, None) == fsid


def test_an_identity_is_established_once(home):
    identities = files.IdentityFile(home)
    fsid = identities.begin(KEY, None)

    identities.establish(KEY, fsid)
    first = (home.cluster_folder(KEY) / "identity.json").stat().st_ino
    identities.establish(KEY, fsid)

    assert identities.remembered(KEY) == StoredIdentity(fsid=fsid, established=True)
    assert (home.cluster_folder(KEY) / "identity.json").stat().st_ino == first


def test_an_empty_workstation_learns_a_clusters_identity(home):
    identities = files.IdentityFile(home)

    identities.establish(KEY, OUR_FSID)

    assert identities.remembered(KEY) == StoredIdentity(fsid=OUR_FSID, established=True)


def test_an_identity_without_its_fields_is_named(home):
    path = home.cluster_folder(KEY) / "identity.json"
    path.parent.mkdir(parents=True)
    path.write_text('{"established": true}')

    with pytest.raises(StoreError, match=r"identity.json: has no 'fsid'; restore or remove it"):
        files.IdentityFile(home).remembered(KEY)


def test_no_key_is_kept(home):
    files.IdentityFile(home).begin(KEY, None)

    stored = json.loads((home.cluster_folder(KEY) / "identity.json").read_text())
    assert set(stored) == {"fsid", "established"}


def store_generation(home, ceph_cluster):
    """Store the generation of the CephCluster, and return its number."""
    files.store_generation(home, ceph_cluster)
    return files.with_generation(home, ceph_cluster).generation


def test_the_generation_grows_with_the_spec_and_with_nothing_else(home):
    three_mons = make_ceph_cluster(mon={"count": 3})
    one_mon = make_ceph_cluster(mon={"count": 1})

    assert [
        store_generation(home, ceph_cluster)
        for ceph_cluster in (three_mons, three_mons, one_mon, one_mon, three_mons)
    ] == [1, 1, 2, 2, 3]


def test_a_generation_is_written_only_on_request(home):
    """`with_generation` computes the next generation; only `store_generation` writes it."""
    store_generation(home, make_ceph_cluster(mon={"count": 1}))
    before = (home.cluster_folder(KEY) / "generation.json").read_text()

    assert files.with_generation(home, make_ceph_cluster(mon={"count": 3})).generation == 2
    assert (home.cluster_folder(KEY) / "generation.json").read_text() == before


def test_writing_out_a_default_gives_no_new_generation(home):
    store_generation(home, make_ceph_cluster())

    assert store_generation(home, make_ceph_cluster(mon={"count": 3}, mgr={"count": 0})) == 1


LOCK_HOLDER_SCRIPT = """
import sys
from pathlib import Path
from orchestrator.model.names import ClusterKey
from orchestrator.stores import files
with files.FileLock(files.Home(Path(sys.argv[1]))).hold(ClusterKey("rook-ceph", "test")):
    print("held", flush=True)
    sys.stdin.read()
"""


def test_a_lock_held_by_another_process_is_named_and_free_when_it_ends(home):
    lock = files.FileLock(home)
    command = [sys.executable, "-c", LOCK_HOLDER_SCRIPT, str(home.root)]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as other:
        assert other.stdout.readline() == "held\n"
        expected = f"rook-ceph/test: the orchestrator with pid {other.pid} is working"
        with pytest.raises(StoreError, match=expected), lock.hold(KEY):
            raise AssertionError("held twice")
        other.kill()
        other.wait()

    with lock.hold(KEY):
        assert (home.cluster_folder(KEY) / "lock").read_text() == f"{os.getpid()}\n"


def test_clusters_do_not_lock_each_other(home):
    lock = files.FileLock(home)

    with lock.hold(KEY), lock.hold(ClusterKey("a", "b")):
        pass


def test_a_lock_that_cannot_be_opened_is_named(home):
    (home.cluster_folder(KEY) / "lock").mkdir(parents=True)

    with pytest.raises(StoreError, match="cannot open"), files.FileLock(home).hold(KEY):
        pass


def test_the_manifest_is_found_only_under_its_own_key():
    source = files.OneSpec(make_ceph_cluster())

    assert source.get(KEY) is source.cluster
    assert source.get(ClusterKey("a", "b")) is None


def test_an_owner_is_the_home_and_stays_the_same(home):
    """The id of the lock's owner is created once for a state folder, and then stays."""
    assert files.read_lock_owner(home, KEY).id == ""

    owner = files.ensure_lock_owner(home, KEY)

    assert files.read_lock_owner(home, KEY) == files.ensure_lock_owner(home, KEY) == owner
    assert owner.name.partition("@")[2] == socket.gethostname()


def test_a_copied_home_is_another_owner(home, tmp_path):
    owner = files.ensure_lock_owner(home, KEY)
    shutil.copytree(home.root, tmp_path / "copy")

    assert files.read_lock_owner(files.Home(tmp_path / "copy"), KEY).id not in {"", owner.id}


def test_whether_a_run_is_at_work_is_asked_without_a_trace(home):
    """`is_held` tells whether the lock is taken, and neither creates nor changes a file."""
    lock = files.FileLock(home)

    assert not lock.is_held(KEY)
    assert not home.root.exists()
    with lock.hold(KEY):
        before = (home.cluster_folder(KEY) / "lock").read_text()
        assert lock.is_held(KEY)
        assert (home.cluster_folder(KEY) / "lock").read_text() == before
    assert not lock.is_held(KEY)
