"""The commands of every day, without -f and -i.

`admin("ARGS")` runs `orchestrator ARGS`, which must succeed. With `admin.try_command` it may fail,
and `admin.start` does not wait. `admin.daemons()` has the rows of `orchestrator daemons` by name.
"""

import json
import os
import pty
import signal
import tarfile
import time

import pytest

from tests.e2e.site import EXIT_BLOCKED
from tests.waiting import eventually


def test_daemons_are_listed_and_one_restarts(admin):
    before, began = admin.daemons(), time.monotonic()
    assert {row["serves"] for row in before.values()} == {True}
    assert before["crash.ceph-1"]["state"] == "running"
    assert before["mon.a"]["ports"] == [3300, 6789]
    assert before["osd.0"]["memory_bytes"] > 10 << 20
    admin("restart osd.0")
    after, seconds = admin.daemons(), time.monotonic() - began
    assert [name for name, row in after.items() if row["age_seconds"] < seconds] == ["osd.0"]
    log = admin(f"logs osd.0 --since {int(seconds) + 30}s")
    assert log.rindex("Stopping ceph-") < log.rindex("booting -> active")


def test_cephs_programs_get_input_and_give_their_exit_code(admin):
    content = os.urandom(1 << 20)
    with admin.start("rados -- --pool images put it's;$HOME -") as put:
        put.communicate(content)
    with admin.start("rados -- --pool images get it's;$HOME -") as get:
        assert get.communicate()[0] == content
    # 22 is EINVAL, Ceph's exit code for an unknown command.
    assert admin.try_command("ceph -- osd nonsense").code == 22


@pytest.mark.usefixtures("store")
def test_a_bundle_has_no_secret(admin, tmp_path):
    hidden = ("hunter2hunter2", "c2Vzb3JpZ2h0c2Vj")
    admin.site.ssh(
        "ceph-1",
        f"ceph config set client.none rgw_keystone_admin_password {hidden[0]};"
        f"ceph config-key set test/luks {hidden[1]}; ceph log $(ceph auth print-key osd.0)",
    )
    alice = json.loads(admin("credentials CephObjectStoreUser/alice -o json"))["secret_key"]
    keys = [user["key"] for user in admin.site.ceph("auth", "ls")["auth_dump"]]
    keys.append(admin.site.ssh("ceph-1", "ceph auth print-key mon."))
    assert json.loads(admin(f"bundle {tmp_path}/b.tgz --tail -1 -o json"))["missing"] == {}
    with tarfile.open(tmp_path / "b.tgz") as archive:
        texts = {member.name: archive.extractfile(member).read().decode() for member in archive}
    assert "HEALTH_" in texts["ceph-bundle/ceph/health-detail.txt"]
    assert "config-key set ****" in "".join(texts.values())
    assert "starting handler: beast" in texts["ceph-bundle/logs/rgw.objects.a.log"]
    assert [name for name in texts for key in (*keys, *hidden, alice) if key in texts[name]] == []


@pytest.mark.long
@pytest.mark.usefixtures("store")
def test_radosgw_admin_finds_the_store(admin):
    assert "alice" in json.loads(admin("radosgw-admin -- user list"))
    assert "default.rgw.meta" not in admin.site.ceph("osd pool ls")


@pytest.mark.long
def test_ceph_has_a_terminal(admin):
    ours, theirs = pty.openpty()
    with admin.start("ceph", stdin=theirs, stdout=theirs, stderr=theirs) as shell:
        eventually(lambda: b"ceph>" in os.read(ours, 4096), 60)
        os.write(ours, b"exit\n")
    assert shell.returncode == 0


@pytest.mark.long
def test_a_log_is_followed_and_nothing_stays_on_the_host(admin):
    def followers():
        return admin.site.ssh("ceph-1", "pgrep -x 'tail|journalctl' || true")

    with admin.start("logs -f mon.a --tail 1 -o json") as reader:
        eventually(followers, 60, pause=1)
        admin.site.ssh("ceph-1", "ceph config-key rm followed")
        assert any("followed" in json.loads(line)["line"] for line in reader.stdout)
        reader.send_signal(signal.SIGINT)
    eventually(lambda: not followers(), 20, pause=1)


@pytest.mark.long
def test_a_restart_that_would_stop_clients_is_refused(admin):
    rows = admin.daemons()
    admin.site.ssh("ceph-3", "systemctl stop 'ceph-mon@*' 'ceph-osd@*'")
    # Until the election, the refusal has another reason.
    eventually(lambda: admin.site.ceph("quorum_status")["quorum_names"] == ["a", "b"], pause=1)
    refused = admin.try_command("restart mon.a")
    assert (refused.code, "mon.c is out of quorum" in refused.err) == (EXIT_BLOCKED, True), (
        refused.text
    )
    osd = next(
        name for name, row in rows.items() if (row["type"], row["host"]) == ("osd", "ceph-1")
    )
    refused = admin.try_command(f"restart {osd}")
    assert (refused.code, "may not restart" in refused.err) == (EXIT_BLOCKED, True), refused.text
    later = admin.try_command(f"restart mgr.b {osd}").err
    assert "would become inactive. To give up" in later, later
    assert osd in admin("restart --cancel")
    admin("run")
    assert admin.daemons()[osd]["age_seconds"] > rows[osd]["age_seconds"] + 60


@pytest.mark.long
def test_the_next_run_ends_a_killed_restart(admin):
    began = time.monotonic()
    with admin.start("restart --type mon --type mgr") as command:
        assert any(line.startswith(b"[") and b"mon." in line for line in command.stdout)
        command.kill()
    admin("run")
    ages = [row["age_seconds"] for row in admin.daemons().values() if row["type"] in {"mon", "mgr"}]
    assert max(ages) < time.monotonic() - began


@pytest.mark.long
def test_disks_tell_their_health_and_light_up(admin):
    """Loop devices can do neither, so scripts stand in for smartctl and ledctl."""
    disk = "ceph-2:/dev/disk/by-id/lab-disk-a"
    assert "knows no slot" in admin.try_command("devices --locate osd.0").err
    report = {"smart_status": {"passed": False}, "scsi_percentage_used_endurance_indicator": 97}
    admin.site.ssh(
        "ceph-2",
        f"cd /usr/local/sbin; echo '{json.dumps(report)}' > /run/smart;"
        "printf '#!/bin/sh\\ncat /run/smart' > smartctl;"
        "printf '#!/bin/sh\\necho $@ > /run/led' > ledctl; chmod +x smartctl ledctl",
    )
    (line,) = (line for line in admin("devices").splitlines() if "FAILING" in line)
    assert {"ceph-2", "97%"} < set(line.split())
    admin(f"devices --locate {disk}")
    assert "locate=/dev/loop" in admin.site.ssh("ceph-2", "cat /run/led; rm /usr/local/sbin/*ctl")
