"""`orchestrator backup` with the real age, and mons that answer from a table.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran. Exit code 2 means wrong input, 3 blocked, and 10 changes
pending.
"""

import copy
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import backup_archive

from orchestrator.backups import BackupError, age, contents, destination
from orchestrator.model.outcome import Outcome
from orchestrator.shared.stored import VOLATILE_KEYS

HOSTS = ("-f", "F", "-i", "I")
VERIFY = ("backup", "verify", "saved", "--identity", "key")
MDSMAP = {"fs_name": "files", "metadata_pool": 1, "data_pools": [2], "max_mds": 1}
ANSWERS = {
    "auth ls": {"auth_dump": [{"entity": "client.app", "key": "hidden-1", "caps": {}}]},
    "config dump": [],
    "config-key dump": {"config/global/a": "1", "mgr/progress/completed": "1"},
    "fs dump": {"filesystems": [{"id": 1, "mdsmap": MDSMAP}]},
    "mgr dump": {"modules": ["nfs"]},
    "mon dump": {"fsid": "ours", "mons": [{"name": "a", "public_addrs": {}}]},
    "osd dump": {"osds": [{"osd": 3, "uuid": "u3"}]},
}


@pytest.fixture
def public_key(tmp_path, monkeypatch):
    """Write a new private key to the file `key` in the working folder. Return its public key."""
    monkeypatch.chdir(tmp_path)
    private, public = age.new_key()
    Path("key").write_bytes(private)
    return public


@pytest.fixture
def mon_answers(orchestrator_with_cluster, fake_runner, public_key, monkeypatch):
    """Make the backup `saved`. Return the answers of the mons, for a test to change them."""
    answers = copy.deepcopy(ANSWERS)
    client = SimpleNamespace(command=answers.get, read_bytes=lambda prefix, **_: prefix.encode())

    def apply(_self, variables):
        archive = backup_archive.pack(backup_archive.collect(client)[0])
        text = backup_archive.encrypt(archive, variables.extra["backup_recipients"])
        Path(variables.extra["backup_file"]).write_text(text)
        return Outcome(ok=True, run="1", playbook=variables.playbook)

    monkeypatch.setattr(fake_runner, "apply", apply)
    Path("team").write_text(f"# admins\r\n{age.new_key()[1]}\r\n\r\n{public_key}\r\n", "utf-16")
    assert orchestrator_with_cluster("backup", "-o", "saved", "-r", "team", *HOSTS).exit_code == 0
    return answers


def test_changes_are_named_without_their_values(orchestrator_with_cluster, mon_answers):
    mon_answers["config-key dump"]["mgr/progress/completed"] = "2"
    assert orchestrator_with_cluster(*VERIFY, *HOSTS).exit_code == 0
    mon_answers["auth ls"]["auth_dump"][0]["key"] = "hidden-2"
    mon_answers["fs dump"]["filesystems"][0]["id"] = 2
    mon_answers["config-key dump"] = {"dm-crypt/osd/u3/luks": "hidden-3"}
    result = orchestrator_with_cluster(*VERIFY, *HOSTS)
    assert (result.exit_code, "hidden" in result.output) == (10, False)
    assert result.stdout.splitlines()[2:-1] == [
        "  changed  filesystem files",
        "  removed  option global/a",
        "  new      passphrase osd.3",
        "  changed  user client.app",
    ]


def test_a_backup_of_another_cluster_is_refused(orchestrator_with_cluster, mon_answers):
    mon_answers["mon dump"]["fsid"] = "theirs"
    assert orchestrator_with_cluster(*VERIFY).exit_code == 0
    result = orchestrator_with_cluster(*VERIFY, *HOSTS)
    assert (result.exit_code, "another cluster" in result.stderr) == (1, True)


@pytest.mark.usefixtures("mon_answers")
def test_a_file_that_cannot_be_used_gets_its_reason(orchestrator_with_cluster, public_key):
    good = {name: Path(name).read_text() for name in ("saved", "key")}
    newer = backup_archive.pack({"backup.json": b'{"format": 2}'})
    for name, text, words in (
        ("saved", good["saved"][:-200], "damaged"),
        ("saved", "", "damaged"),
        ("saved", good["key"].splitlines()[-1] + "\n", "no file of age"),
        ("saved", backup_archive.encrypt(b"a letter", [public_key]), "not a whole backup"),
        ("saved", backup_archive.encrypt(newer, [public_key]), "use a newer orchestrator"),
        ("key", age.new_key()[0].decode(), "for other keys"),
        ("key", public_key, "not a private key"),
    ):
        Path(name).write_text(text)
        result = orchestrator_with_cluster(*VERIFY)
        assert (result.exit_code, words in result.stderr) == (1, True), result.output
        assert "AGE-SECRET" not in result.output
        Path(name).write_text(good[name])


@pytest.mark.parametrize(
    ("words", "error"),
    [
        ("-o new", "--recipient"),
        ("-o key -r {public}", "never overwritten"),
        ("-o missing/new -r {public}", "not a folder"),
        ("-o new -r key", "key is a private key"),
        ("-o new -r {private}", "is a private key"),
        ("-o new -r age1short", "not a whole public key"),
        ("-o new -r missing.pub", "names no file"),
        ("-o new -r I", "has no public key"),
        ("-o new -r {public} --kubeconfig I", "use only one"),
        ("verify key --identity key", "after `verify`"),
    ],
)
def test_a_mistake_is_told_before_any_host_is_asked(
    orchestrator, fake_runner, public_key, words, error
):
    private = Path("key").read_text().splitlines()[-1]
    result = orchestrator(
        "backup", *HOSTS, *words.format(public=public_key, private=private).split()
    )
    assert (result.exit_code, error in result.stderr) == (2, True), result.output
    assert private not in result.output
    assert not fake_runner.machines.runs


def test_without_mons_nothing_is_called_saved(orchestrator, public_key):
    result = orchestrator("backup", "-o", "new", "-r", public_key, *HOSTS)
    assert (result.exit_code, result.stdout, Path("new").exists()) == (3, "", False)


def test_a_backup_is_due_for_the_changes_that_verify_names():
    """A change alters the backup's digest exactly if `backup verify` would list it."""
    answers = copy.deepcopy(ANSWERS)
    client = SimpleNamespace(command=answers.get, read_bytes=lambda prefix, **_: prefix.encode())
    secret = {"kind": "Secret", "metadata": {"name": "key"}, "data": {}}
    for part, key, makes_backup_due in (
        *((answers["config-key dump"], key, False) for key in VOLATILE_KEYS),
        (answers["fs dump"]["filesystems"][0]["mdsmap"], "epoch", False),
        (answers["fs dump"]["filesystems"][0]["mdsmap"], "max_mds", True),
        (answers["config-key dump"], "config/global/a", True),
        (answers["auth ls"]["auth_dump"][0], "key", True),
        (secret["data"], "key", True),
    ):
        old, before = backup_archive.collect(client, [secret])
        part[key] = "other"
        new, after = backup_archive.collect(client, [secret])
        differences = contents.differences(
            *(contents.read(backup_archive.pack(f)) for f in (old, new))
        )
        assert (before["digest"] != after["digest"], bool(differences)) == (
            makes_backup_due,
            makes_backup_due,
        ), key


def test_wrong_settings_for_automatic_backups_are_explained(public_key):
    assert destination.read({}) is None
    for folder, keys, words in (
        (".", "", "set both"),
        ("missing", f"{public_key}, {public_key}", "missing is not a folder"),
        (".", Path("key").read_text(), "is a private key"),
    ):
        with pytest.raises(BackupError, match=words):
            destination.read({destination.FOLDER: folder, destination.RECIPIENTS: keys})
