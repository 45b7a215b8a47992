"""Empty hosts become a healthy cluster, a second run changes nothing, and damage is repaired.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `site.runs()` lists the playbook runs so far. The name of each ends with that
of its playbook. `plan` exits with 0 if there is nothing to do, and with 10 if changes are pending.
"""

import json
import re
from pathlib import Path

import pytest
import yaml

from tests.e2e.site import VENV_BIN, CommandResult, Site, assert_succeeded, run_command
from tests.waiting import eventually

pytestmark = pytest.mark.usefixtures("initial_run")

STORE = "/var/lib/ceph/mon/ceph-c/store.db"


def test_the_first_run_ends_in_the_wanted_cluster(site: Site, initial_run: CommandResult) -> None:
    status = site.wait_until_healthy()
    assert sorted(status["quorum_names"]) == ["a", "b", "c"]
    assert status["osdmap"]["num_osds"] == 6
    assert status["osdmap"]["num_up_osds"] == 6
    assert status["osdmap"]["num_in_osds"] == 6
    mgrs = site.ceph("mgr", "dump")
    assert {mgrs["active_name"], *(standby["name"] for standby in mgrs["standbys"])} == {"a", "b"}
    assert "converged" in initial_run.err


def test_the_first_run_ticks_off_its_plan(initial_run: CommandResult) -> None:
    """The run reports each daemon when it is up, and not only at the end of the step."""
    assert "] mon.a on ceph-1: in quorum, " in initial_run.out
    assert len(re.findall(r"\] osd\.\d on ceph-\d \(\S+\): up, ", initial_run.out)) == 6, (
        initial_run.out
    )
    assert "not confirmed" not in initial_run.out
    end_of_step = initial_run.out.index("] config ")
    assert initial_run.out.rindex("] osd.") < end_of_step, initial_run.out


def test_a_new_cluster_is_made_in_one_run(site: Site) -> None:
    run_names = (site.folder / "first-runs").read_text().split()
    playbooks = [re.sub(r"^[^-]*-", "", name) for name in run_names if not name.endswith("image")][
        :2
    ]
    assert playbooks == ["facts", "site"]


def test_mons_speak_both_messengers(site: Site) -> None:
    for mon in site.ceph("mon", "dump")["mons"]:
        addresses = {address["type"]: address["addr"] for address in mon["public_addrs"]["addrvec"]}
        assert addresses["v2"].endswith(":3300")
        assert addresses["v1"].endswith(":6789")


def test_osds_are_where_crush_says_with_a_device_class(site: Site) -> None:
    nodes = {node["name"]: node for node in site.ceph("osd", "tree")["nodes"]}
    assert {name for name in nodes if name.startswith("ceph-")} == {"ceph-1", "ceph-2", "ceph-3"}
    assert all(len(nodes[host]["children"]) == 2 for host in ("ceph-1", "ceph-2", "ceph-3"))
    classes = {node["device_class"] for node in nodes.values() if node["type"] == "osd"}
    assert classes
    assert classes <= {"hdd", "ssd", "nvme"}


def test_options_of_the_manifest_are_in_the_mon_store(site: Site) -> None:
    assert site.ssh("ceph-1", "ceph", "config", "get", "osd.0", "osd_memory_target").strip() == (
        "939524096"
    )
    assert site.ssh("ceph-1", "ceph", "config", "get", "mon", "mon_data_avail_warn").strip() == "1"


def test_objects_can_be_written_and_read(site: Site) -> None:
    site.ssh("ceph-1", "ceph", "osd", "pool", "create", "things", "8")
    site.ssh("ceph-1", "ceph", "osd", "pool", "application", "enable", "things", "rados")
    site.ssh("ceph-1", "sh", "-c", "'head -c 1048576 /dev/urandom > /root/in'")
    site.ssh("ceph-1", "timeout", "60", "rados", "-p", "things", "put", "one", "/root/in")
    site.ssh("ceph-2", "timeout", "60", "rados", "-p", "things", "get", "one", "/root/out")
    sums = {site.ssh(host, "sha256sum", file).split()[0] for host, file in COPIES}
    assert len(sums) == 1
    site.ssh("ceph-1", "rados", "-p", "things", "rm", "one")
    assert site.ssh("ceph-1", "rados", "-p", "things", "ls").strip() == ""


COPIES = (("ceph-1", "/root/in"), ("ceph-2", "/root/out"))


def test_a_second_run_looks_once_and_changes_nothing(site: Site) -> None:
    site.wait_until_healthy()
    before, started = site.runs(), start_times(site)
    done = site.orchestrator("run", "--output", "json")
    assert_succeeded(done)
    added = [name for name in site.runs() if name not in before]
    assert [name.rpartition("-")[2] for name in added] == ["facts"]
    events = [json.loads(line) for line in done.out.splitlines()]
    assert not any(event.get("changed") for event in events)
    assert events[-1]["event"] == "result"
    assert events[-1]["steps"] == []
    assert start_times(site) == started


def start_times(site: Site) -> dict[str, str]:
    """Return the time at which each Ceph unit on each host became active."""
    query = "systemctl show 'ceph-*@*' --property=Id,ActiveEnterTimestampMonotonic"
    return {host: site.ssh(host, query) for host in ("ceph-1", "ceph-2", "ceph-3")}


def test_plan_of_a_converged_cluster_says_nothing_to_do(site: Site) -> None:
    done = site.orchestrator("plan")
    assert (done.code, done.out.strip()) == (0, "rook-ceph/demo: nothing to do")


def test_status_has_rooks_fields(site: Site) -> None:
    output = assert_succeeded(site.orchestrator("status", "--wait", "60", "--output", "yaml"))
    status = yaml.safe_load(output)["status"]
    assert (status["phase"], status["state"]) == ("Ready", "Created")
    assert status["message"] == "Cluster created successfully"
    ready = status["conditions"][-1]
    assert (ready["type"], ready["status"], ready["reason"]) == ("Ready", "True", "ClusterCreated")
    assert status["observedGeneration"] >= 1
    assert status["ceph"]["health"] == "HEALTH_OK"
    assert status["ceph"]["fsid"] == site.ceph("status")["fsid"]
    assert status["ceph"]["capacity"]["bytesTotal"] > 30 * 1024**3
    assert sum(status["ceph"]["versions"]["osd"].values()) == 6
    assert status["storage"]["osd"]["storeType"] == {"bluestore": 6}
    assert status["version"]["version"].startswith(f"{site.ceph_major}.")
    table = assert_succeeded(site.orchestrator("status", "--wait", "60"))
    assert all(text in table for text in ("HEALTH_OK", "3 of 3 in quorum", "6 of 6 up")), table


def test_daemons_stopped_by_hand_are_started_again(site: Site) -> None:
    site.ssh("ceph-3", "systemctl", "stop", "ceph-mon@c")
    site.ssh("ceph-2", "systemctl", "stop", "ceph-mgr@b")
    osd = site.ssh("ceph-1", "ls", "/var/lib/ceph/osd").split()[0].rpartition("-")[2]
    site.ssh("ceph-1", "systemctl", "stop", f"ceph-osd@{osd}")
    planned = site.orchestrator("plan", "-o", "json")
    assert planned.code == 10
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    assert {(change["action"], change["subject"], change["host"]) for change in changes} == {
        ("start", "mon.c", "ceph-3"),
        ("start", "mgr.b", "ceph-2"),
        ("start", f"osd.{osd}", "ceph-1"),
    }
    assert_succeeded(site.orchestrator("run"))
    site.wait_until_healthy()
    assert site.orchestrator("plan").code == 0


# The mon fails some seconds after each start, and systemd starts it again and again.
BROKEN_STORE = f"systemctl stop ceph-mon@c; rm {STORE}/CURRENT; systemctl start ceph-mon@c"

# Each has a host, the command that does the damage there, and what the plan must then name.
DAMAGES = (
    ("ceph-1", "systemctl disable ceph-mgr@a", "mgr.a"),
    ("ceph-1", "ceph auth caps osd.0 mon 'allow profile osd' osd 'allow *'", "user osd.0"),
    ("ceph-2", "rm -r /etc/systemd/system/ceph-mgr@b.service.d", "mgr.b"),
    ("ceph-2", "rm /var/lib/ceph/mgr/ceph-b/keyring", "mgr.b"),
    ("ceph-2", "rm /etc/ceph/ceph.conf", "/etc/ceph/ceph.conf"),
    ("ceph-3", BROKEN_STORE, "mon.c"),
    ("ceph-3", "rm -r /var/lib/ceph-orchestrator", "osd"),
)


@pytest.mark.long
def test_what_is_removed_by_hand_comes_back(site: Site) -> None:
    (user,) = site.ceph("auth", "get", "osd.0")
    for host, command, _ in DAMAGES:
        site.ssh(host, command)
    planned = eventually(
        lambda: json.loads(site.orchestrator("plan", "-o", "json").out),
        until=lambda plan: "MonSilent" not in {reason["code"] for reason in plan["blocked"]},
    )
    subjects = {change["subject"] for step in planned["steps"] for change in step["changes"]}
    types = {subject.partition(".")[0] for subject in subjects}
    assert {subject for *_, subject in DAMAGES} <= subjects | types
    assert_succeeded(site.orchestrator("run"))
    site.wait_until_healthy()
    assert site.ceph("auth", "get", "osd.0") == [user]
    assert site.orchestrator("plan").code == 0


@pytest.mark.long
def test_the_collections_playbook_finds_nothing_to_do(site: Site) -> None:
    for words in ((), ("--check", "--diff")):
        done = site.playbook("site.yml", *words)
        assert_succeeded(done)
        assert re.findall(r"changed=(\d+)", done.out) == ["0"] * 3, done.out


def test_no_key_is_left_in_artifacts_or_logs(site: Site, initial_run: CommandResult) -> None:
    keys = {entity["key"] for entity in site.ceph("auth", "ls")["auth_dump"]}
    keys.add(
        re.findall(r"key = (\S+)", site.ssh("ceph-1", "cat /var/lib/ceph/mon/ceph-a/keyring"))[0]
    )
    assert len(keys) > 8
    files = [path for path in site.state.rglob("*") if path.is_file()]
    assert any(path.name == "stdout" for path in files)
    for path in files:
        text = path.read_bytes().decode(errors="replace")
        if path.name == "identity.json":
            assert path.stat().st_mode & 0o077 == 0
            continue
        assert not [key for key in keys if key in text], path
    logs = "".join(
        site.ssh(host, "cat /var/log/ceph/*.log; journalctl --no-pager")
        for host in ("ceph-1", "ceph-2", "ceph-3")
    )
    assert not [key for key in keys if key in initial_run.text + logs]


def test_a_folder_with_one_object_in_each_file_is_read(site: Site, tmp_path: Path) -> None:
    cluster, *others = yaml.safe_load_all(site.manifest.read_text())
    metadata = {"name": "from-a-folder", "namespace": cluster["metadata"]["namespace"]}
    pool = {"kind": "CephBlockPool", "metadata": metadata, "spec": {"replicated": {"size": 3}}}
    (tmp_path / "objects").mkdir()
    for number, document in enumerate((cluster, *others, cluster | pool)):
        (tmp_path / f"objects/{number}.json").write_text(json.dumps(document))
    done = site.orchestrator("plan", "-R", manifest=tmp_path)
    assert done.code == 10, done.text
    assert re.search(r"create +pool from-a-folder", done.out)


def test_an_empty_workstation_picks_the_cluster_up(site: Site, tmp_path: Path) -> None:
    empty = {**site.environment(), "XDG_STATE_HOME": str(tmp_path)}
    command = [str(VENV_BIN / "orchestrator"), "plan", "-f", str(site.manifest)]
    done = run_command([*command, "-i", str(site.inventory)], env=empty)
    assert (done.code, done.out.strip()) == (0, "rook-ceph/demo: nothing to do")
