"""A backup of a real cluster: opened with age and tar alone, and put back with Ceph's commands.

`east` is a cluster on one host.
"""

import base64
import json
import os
import shlex
import signal
import subprocess
from pathlib import Path

import pytest

from orchestrator.backups import destination
from tests.e2e.site import VENV_BIN, assert_succeeded, run_command
from tests.waiting import eventually

BINARY = "test/not-ascii"
DISK_KEY = "c2Vzb3JpZ2h0c2VjcmV0"


def verify_backup(cluster, backup_file):
    """Run `orchestrator backup verify`. It exits with 10 if the backup is outdated."""
    target = ("-f", str(cluster.write_manifest()), "-i", str(cluster.inventory))
    words = (
        "backup",
        "verify",
        str(backup_file),
        "--identity",
        str(backup_file.with_name("key")),
        *target,
    )
    state = {**os.environ, "XDG_STATE_HOME": str(cluster.state)}
    return run_command([str(VENV_BIN / "orchestrator"), *words], env=state)


def save_backup(cluster, backup_file):
    """Write a backup to a file, encrypted for the key `key.pub` beside it."""
    return cluster.orchestrator(
        "backup", "-o", str(backup_file), "-r", str(backup_file.with_name("key.pub"))
    )


@pytest.fixture(scope="module")
def backup_file(east, tmp_path_factory):
    """A backup, with its key and its unpacked files beside it.

    Its name looks like a Jinja template, which Ansible must not expand.
    """
    file = tmp_path_factory.mktemp("backup") / "east {{ 1 }}.age"
    assert_succeeded(
        run_command(["ssh-keygen", "-t", "ed25519", "-N", "", "-f", str(file.with_name("key"))])
    )
    luks = f"dm-crypt/osd/{east.ceph('osd', 'dump')['osds'][0]['uuid']}/luks"
    east.ssh(
        "set -e; ceph auth get-or-create client.saved mon 'allow r' -o /root/saved.keyring;"
        f"printf '\\377\\0a' | ceph config-key set {BINARY} -i -;"
        f"ceph config-key set {luks} {DISK_KEY}"
    )
    assert_succeeded(save_backup(east, file))
    unpack = 'age --decrypt --identity key "$0" | tar -xz'
    assert_succeeded(
        run_command(["bash", "-o", "pipefail", "-c", unpack, file.name], cwd=file.parent)
    )
    yield file
    east.ssh(f"ceph auth rm client.saved; ceph config-key rm {BINARY}; ceph config-key rm {luks}")


def pipe_file_command(file: Path, command: str) -> str:
    """Return a shell line that feeds the content of a local file to a command on a host."""
    return (
        f"echo {shlex.quote(base64.b64encode(file.read_bytes()).decode())} | base64 -d | {command}"
    )


def test_a_client_gets_its_old_key_back_from_a_backup(east, backup_file):
    east.ssh("ceph auth rm client.saved")
    outdated = verify_backup(east, backup_file)
    assert outdated.code == 10, outdated.text
    assert "removed  user client.saved" in outdated.out
    east.ssh(pipe_file_command(backup_file.with_name("keyring"), "ceph auth import -i -"))
    fsid = east.ssh("ceph --id saved --keyring /root/saved.keyring fsid").strip()
    output = assert_succeeded(verify_backup(east, backup_file))
    assert f"cluster {fsid}" in output
    assert "1 passphrase" in output


def test_maps_and_binary_values_are_whole(east, backup_file):
    binaries = json.loads(backup_file.with_name("config-keys.base64.json").read_text())
    assert base64.b64decode(binaries[BINARY]) == b"\xff\0a"
    for name, reader, words in (
        ("monmap", "monmaptool --print", east.address),
        ("crushmap", "crushtool -d", "device 0 osd.0"),
        ("mon.keyring", "ceph --name mon. health --keyring", "HEALTH_"),
    ):
        command = f"cat >/root/part && {reader} /root/part"
        assert words in east.ssh(pipe_file_command(backup_file.with_name(name), command))


def test_the_workstation_learns_the_time_and_no_secret(east, backup_file):
    backup_time = json.loads(backup_file.with_name("backup.json").read_text())["made"]
    assert f"{backup_time} (" in east.orchestrator("status").out
    users = json.loads(backup_file.with_name("users.json").read_text())["auth_dump"]
    stored_bytes = b"".join(
        path.read_bytes() for path in (backup_file, *east.state.rglob("*")) if path.is_file()
    )
    secrets = (DISK_KEY, *(user["key"] for user in users))
    assert [secret for secret in secrets if secret.encode() in stored_bytes] == []


@pytest.mark.long
def test_an_unchanged_run_does_not_outdate_a_backup(east, backup_file):
    east.run()
    assert_succeeded(save_backup(east, second := backup_file.with_name("second")))
    east.run()
    assert_succeeded(verify_backup(east, second))


@pytest.mark.long
def test_the_last_host_is_tried_first_unless_it_has_left_the_inventory(east, backup_file):
    (hint,) = east.state.rglob("hints.json")

    def playbooks(name):
        """Make a backup, and return the playbooks that ran for it."""
        before = set(hint.parent.glob("runs/*"))
        assert_succeeded(save_backup(east, backup_file.with_name(name)))
        new = set(hint.parent.glob("runs/*")) - before
        return [run.name.partition("-")[2] for run in sorted(new)]

    assert playbooks("quick") == ["backup"]
    hint.write_text('{"mon_host": "gone.invalid"}')
    assert playbooks("slow") == ["backup", "facts", "backup"]


@pytest.mark.long
def test_a_backup_that_fails_leaves_no_file_and_no_record(east, backup_file):
    record = "ceph config-key get ceph-orchestrator/intents/backup/last"
    before, failed = east.ssh(record), backup_file.with_name("failed")
    mistyped = east.orchestrator("backup", "-o", str(failed), "-r", "age1" + "q" * 58)
    assert (mistyped.code, "malformed recipient" in mistyped.err) == (1, True), mistyped.text
    east.ssh("mv /usr/bin/age /root")
    try:
        assert "age not found on ceph-1: install age" in save_backup(east, failed).err
    finally:
        east.ssh("mv /root/age /usr/bin")
    assert (failed.exists(), east.ssh(record)) == (False, before)


@pytest.mark.long
def test_a_watch_keeps_a_backup_of_each_change_and_outlives_a_failure(east, backup_file):
    folder, log = backup_file.with_name("kept"), backup_file.with_name("log")
    environment = os.environ | {
        "XDG_STATE_HOME": str(east.state),
        destination.FOLDER: str(folder),
        destination.RECIPIENTS: backup_file.with_name("key.pub").read_text(),
    }
    words = ("run", "--watch", "-o", "json", "-f", east.write_manifest(), "-i", east.inventory)
    with log.open("w") as output:
        watch = subprocess.Popen(
            [VENV_BIN / "orchestrator", *words], env=environment, stdout=output
        )

    def files_after_a_run():
        """Trigger a pass with SIGHUP, wait for it, and return the backups in the folder."""
        before = log.read_text().count('"watch"')
        watch.send_signal(signal.SIGHUP)
        eventually(lambda: log.read_text().count('"watch"') > before, 300)
        return sorted(folder.iterdir())

    try:
        eventually(lambda: "BackupFailed" in log.read_text(), 300)
        folder.mkdir()
        (first,) = files_after_a_run()
        assert files_after_a_run() == [first]
        east.ssh("ceph auth caps client.saved mon 'allow rw'")
        _, second = files_after_a_run()
    finally:
        watch.terminate()
        watch.wait()
    record = json.loads(east.ssh("ceph config-key get ceph-orchestrator/intents/backup/last"))
    assert record["made"] in assert_succeeded(
        verify_backup(east, second.rename(backup_file.with_name("newest")))
    )
