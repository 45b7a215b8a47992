"""Several workstations and killed runs do no harm, and a run does exactly what the plan says.

Two workstations create a cluster at the same time. Later, runs that create and extend it are killed
at random moments. The seed for these moments is printed; ORCHESTRATOR_SEED sets it.

A finished command has `code`, `out`, `err`, and both outputs as `text`. Exit code 3 means blocked,
and 10 that changes are pending.

A workstation is simulated by its own state folder, "state" or OTHER_STATE_DIR. A "cut" is a killed
run: `RunKiller.until_it_ends` starts and kills runs until one ends by itself, or its list `cuts`
has the given length.
"""

import itertools
import json
import os
import random
import signal
import subprocess
import time
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from tests.e2e.cuts import HUNG_SECONDS, RunKiller, kill_all, run_processes, start_run
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

SEED = int(os.environ.get("ORCHESTRATOR_SEED", "0")) or random.SystemRandom().randrange(1, 10**6)
OTHER_STATE_DIR = "other-state"
HOSTS = ("ceph-1", "ceph-2", "ceph-3")


@pytest.fixture(scope="module")
def three_host_lab() -> Iterator[Site]:
    """Yield a lab of three empty hosts with two disks each."""
    with temporary_lab("trust", "--hosts", "3") as site:
        yield site


def manifest(site: Site, name: str, **spec: Any) -> Path:
    """Write a manifest that has one mon, one mgr and no disks by default.

    Ceph options from the test are added to the options of the example.
    """
    plain = {"mon": {"count": 1}, "mgr": {"count": 1}, "storage": storage_spec()}
    options = yaml.safe_load(site.manifest.read_text())["spec"]["cephConfig"]
    for section, values in spec.get("cephConfig", {}).items():
        options.setdefault(section, {}).update(values)
    return site.write_manifest_with(name, **{**plain, **spec, "cephConfig": options})


def storage_spec(*disks: str) -> dict[str, Any]:
    """Return a `spec.storage` that uses these disks on all hosts."""
    return {"useAllNodes": True, "devices": [{"name": f"/dev/disk/by-id/{disk}"} for disk in disks]}


def state_dir(site: Site, state: str) -> Path:
    """Return the folder in which a workstation stores the state of the cluster."""
    return site.folder / state / "orchestrator" / "rook-ceph" / "demo"


def changing_run_times(site: Site, state: str) -> list[tuple[float, float]]:
    """Return the start and end time of each run of this workstation that makes changes."""
    runs = state_dir(site, state) / "runs"
    run_folders = [
        path for path in runs.iterdir() if not path.name.endswith(("facts", "lock", "unlock"))
    ]
    return [
        (first, last)
        for path in run_folders
        for first, last in [changing_period(path)]
        if last > first
    ]


def changing_period(run: Path) -> tuple[float, float]:
    """Return the period in which a run may make changes.

    The period starts when the run takes the lock, and ends when it last collects facts.
    """
    events = [json.loads(path.read_text()) for path in (run / "job_events").glob("*.json")]
    refusal = "Refuse an Ansible that is too old"
    ignored_plays = {"Hold the lock", "Release the lock", "Look at the hosts", refusal, ""}
    ignored_plays |= {"Time a run of an upgrade", "Record the time of an upgrade"}
    times = [
        parse_timestamp(event["created"])
        for event in events
        if str(event.get("event_data", {}).get("play", "")) not in ignored_plays
    ]
    return (min(times), max(times)) if times else (0.0, 0.0)


def parse_timestamp(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


def test_two_workstations_work_one_after_the_other(three_host_lab: Site) -> None:
    wanted = manifest(three_host_lab, "first")
    runs = [
        start_run(three_host_lab, wanted, "--timeout", "600", state=state)
        for state in ("state", OTHER_STATE_DIR)
    ]
    texts = [run.communicate(timeout=900)[0] for run in runs]
    assert [run.returncode for run in runs] == [0, 0], "\n---\n".join(texts)
    spans = sorted(
        (
            *changing_run_times(three_host_lab, "state"),
            *changing_run_times(three_host_lab, OTHER_STATE_DIR),
        )
    )
    assert spans
    assert all(before[1] <= after[0] for before, after in itertools.pairwise(spans))
    assert three_host_lab.ceph("status")["quorum_names"] == ["a"]
    assert held_locks(three_host_lab) == []


def held_locks(site: Site) -> list[str]:
    """Return the lock's keys in the mons' store, and the hosts that have the lock file."""
    keys = [
        key for key in site.ceph("config-key", "ls") if key.startswith("ceph-orchestrator/lock/")
    ]
    files = [
        host for host in HOSTS if "yes" in site.ssh(host, f"test -e {FILE} && echo yes || true")
    ]
    return [*keys, *files]


FILE = "/var/lib/ceph-orchestrator/lock"


def test_a_lock_of_a_killed_run_names_its_owner_and_is_taken_over_when_it_ends(
    three_host_lab: Site,
) -> None:
    first, second = (
        manifest(
            three_host_lab, f"killed-{value}", cephConfig={"global": {"debug_ms": f"0/{value}"}}
        )
        for value in (1, 2)
    )
    # The lock of the killed run expires after 30 seconds.
    killed = start_run(
        three_host_lab, first, "--lock-timeout", "30", "--output", "json", state=OTHER_STATE_DIR
    )
    cut_when(killed, "Keep the cluster's settings")
    kill_all(run_processes(three_host_lab, OTHER_STATE_DIR))
    died = time.monotonic()
    claim = json.loads(three_host_lab.ssh("ceph-1", f"cat {FILE}"))
    refused = three_host_lab.orchestrator("run", "--timeout", "0", manifest=second)
    if time.monotonic() - died < 30 or refused.code != 0:  # else it may have ended in time
        assert refused.code == 3, refused.text
        assert "blocked: Locked: " in refused.err
        assert f"@{os.uname().nodename} is working on this cluster" in refused.err
        assert_succeeded(three_host_lab.orchestrator("run", "--timeout", "300", manifest=second))
    assert three_host_lab.orchestrator("plan", manifest=second).code == 0
    assert held_locks(three_host_lab) == []
    assert left_by_killed_runs(three_host_lab, OTHER_STATE_DIR)
    text = json.dumps({**claim, "expires": time.time() + 30})  # as if killed after its work
    key = f"ceph-orchestrator/lock/{claim['id']}"
    three_host_lab.ssh("ceph-1", f"echo '{text}' | tee {FILE} | ceph config-key set {key} -i -")
    again = start_run(three_host_lab, second, state=OTHER_STATE_DIR)
    output, _ = again.communicate(timeout=HUNG_SECONDS)
    assert again.returncode == 0, output
    assert left_by_killed_runs(three_host_lab, OTHER_STATE_DIR) == []
    assert held_locks(three_host_lab) == []


def left_by_killed_runs(site: Site, state: str) -> list[Path]:
    """Return the process files of killed runs. The next run uses these files to clean up."""
    return list((state_dir(site, state) / "processes").iterdir())


def cut_when(run: subprocess.Popen[str], task: str) -> None:
    """Kill a run when a task begins."""
    assert run.stdout is not None
    has_begun = any(task in line for line in run.stdout)
    os.kill(run.pid, signal.SIGKILL)
    run.stdout.close()
    run.wait()
    assert has_begun, task


GROWTH: list[dict[str, Any]] = [
    {},
    {"mgr": {"count": 2}, "storage": storage_spec("lab-disk-a")},
    {"mon": {"count": 3}, "mgr": {"count": 2}, "storage": storage_spec("lab-disk-a")},
    {"mon": {"count": 3}, "mgr": {"count": 2}, "storage": storage_spec("lab-disk-a", "lab-disk-b")},
]
CLEANUP_CONFIRMED = {"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}


@pytest.mark.parametrize(("cuts", "from_nothing"), [(4, False), (50, True)])
def test_killed_runs_leave_no_process_and_a_correct_status(
    three_host_lab: Site, cuts: int, *, from_nothing: bool
) -> None:
    print(f"ORCHESTRATOR_SEED={SEED}")  # noqa: T201 - shown when it fails
    stages = GROWTH[-1:]
    if from_nothing:
        assert_succeeded(
            three_host_lab.orchestrator(
                "delete", "--yes", manifest=manifest(three_host_lab, "gone", **CLEANUP_CONFIRMED)
            )
        )
        stages = GROWTH
    cutter = RunKiller(three_host_lab, random.Random(SEED))  # noqa: S311 - moments, and no secret
    for number, spec in enumerate(stages):
        wanted = manifest(three_host_lab, f"growth-{number}", **spec)
        # Spread the remaining kills evenly over the remaining stages.
        cuts_by_stage_end = len(cutter.cuts) + (cuts - len(cutter.cuts)) // (len(stages) - number)
        cutter.until_it_ends(wanted, cuts_by_stage_end)
        assert_succeeded(three_host_lab.orchestrator("run", "--timeout", "300", manifest=wanted))
    while len(cutter.cuts) < cuts:
        options = {"global": {"debug_ms": f"0/{len(cutter.cuts) % 9}"}}
        wanted = manifest(three_host_lab, "options", cephConfig=options, **GROWTH[-1])
        cutter.until_it_ends(wanted, cuts)
    assert_succeeded(three_host_lab.orchestrator("run", "--timeout", "300", manifest=wanted))

    assert len(cutter.cuts) == cuts, cutter.cuts
    assert three_host_lab.orchestrator("plan", manifest=wanted).code == 0
    assert run_processes(three_host_lab) == ()
    assert left_by_killed_runs(three_host_lab, "state") == []
    status = three_host_lab.wait_until_healthy(300)
    assert len(status["quorum_names"]) == 3
    assert status["osdmap"]["num_up_osds"] == status["osdmap"]["num_osds"] == 6
    assert held_locks(three_host_lab) == []


OPTIONS = st.dictionaries(
    st.sampled_from(["debug_ms", "osd_max_scrubs", "mon_max_pg_per_osd"]),
    st.sampled_from(["1", "2", "3"]),
    max_size=2,
)


@st.composite
def manifest_changes(draw: st.DrawFn) -> dict[str, Any]:
    """Draw a random change of the manifest that is quick to apply."""
    return {
        "mon": {"count": 3},
        "mgr": {
            "count": draw(st.integers(1, 2)),
            "modules": [{"name": "alerts", "enabled": draw(st.booleans())}],
        },
        "storage": storage_spec("lab-disk-a", "lab-disk-b"),
        "cephConfig": {"global": draw(OPTIONS), "osd": draw(OPTIONS)},
    }


@settings(
    max_examples=3,
    phases=[Phase.generate],
    database=None,
    suppress_health_check=list(HealthCheck),
)
@given(spec=manifest_changes())
def test_a_run_does_exactly_what_the_plan_lists(three_host_lab: Site, spec: dict[str, Any]) -> None:
    wanted, active = (
        manifest(three_host_lab, "drawn", **spec),
        three_host_lab.ceph("mgr", "dump")["active_gid"],
    )
    announced = json.loads(three_host_lab.orchestrator("plan", "-o", "json", manifest=wanted).out)
    listed = [
        comparable_change(change) for step in announced["steps"] for change in step["changes"]
    ]
    done = assert_succeeded(three_host_lab.orchestrator("run", "-o", "json", manifest=wanted))
    events = [json.loads(text) for text in done.splitlines()]
    assert [comparable_change(event) for event in events if event["event"] == "change"] == listed
    if any(subject.startswith("mgr module") for _, subject, _ in listed):
        # The mgrs restart now. The next example's plan depends on which one is active.
        eventually(
            lambda: three_host_lab.ceph("mgr", "dump"),
            300,
            until=lambda now: now["available"] and now["active_gid"] != active,
            pause=1,
        )


def comparable_change(change: dict[str, Any]) -> tuple[str, str, str | None]:
    """Return the fields by which a planned change is compared with a reported one."""
    return change["action"], change["subject"], change["host"]


# The listing skips two paths that change by themselves. A mon writes external_log_to from time to
# time. A mgr restarts because the previous test enabled a module, and reports failed imports as
# crashes.
LISTING = (
    "find /etc /var/lib/ceph-orchestrator /var/lib/ceph -xdev -not -path '*/store.db*' "
    "-not -name external_log_to -not -path '/var/lib/ceph/crash*' "
    "\\( -type d -path '/var/lib/ceph/mon/ceph-*' -printf '%p %m %U\\n' "
    "-o -printf '%p %m %U %s %T@ %C@\\n' \\) 2>/dev/null | sort; "
    "systemctl show 'ceph*@*' --property=Id,ActiveEnterTimestampMonotonic,UnitFileState"
)
STORE = ("config dump", "config-key dump ceph-orchestrator", "auth ls", "mgr module ls", "mon dump")


def snapshot_of_hosts(site: Site) -> set[tuple[str, str]]:
    """Return a snapshot of the hosts' files and units and of Ceph's settings, as (source, text)."""
    hosts = {(host, line) for host in HOSTS for line in site.ssh(host, LISTING).splitlines()}
    return hosts | {(command, json.dumps(site.ceph(*command.split()))) for command in STORE}


def test_plan_and_check_change_nothing(three_host_lab: Site) -> None:
    wanted = manifest(
        three_host_lab,
        "looked-at",
        mon={"count": 3},
        mgr={"count": 2, "modules": [{"name": "alerts", "enabled": True}]},
        storage=storage_spec("lab-disk-a", "lab-disk-b"),
        cephConfig={"global": {"debug_ms": "0/4"}},
    )
    three_host_lab.ssh(
        "ceph-2", "rm /etc/systemd/system/ceph-mgr@b.service.d/orchestrator.conf || true"
    )
    before = snapshot_of_hosts(three_host_lab)
    for words in (("plan",), ("plan", "--diff"), ("run", "--check")):
        done = three_host_lab.orchestrator(*words, manifest=wanted)
        assert done.code == 10, done.text
    after = snapshot_of_hosts(three_host_lab)
    assert sorted(after ^ before) == []
    assert "global debug_ms = 0/4" in done.out
    assert_succeeded(three_host_lab.orchestrator("run", manifest=wanted))


VOLUME = "/usr/sbin/ceph-volume"


def test_a_failed_host_is_named_with_task_and_reason_and_the_others_go_on(
    three_host_lab: Site,
) -> None:
    two = storage_spec("lab-disk-a", "lab-disk-b")
    whole = manifest(three_host_lab, "whole", mon={"count": 3}, mgr={"count": 2}, storage=two)
    assert_succeeded(three_host_lab.orchestrator("run", manifest=whole))
    for host in HOSTS:
        three_host_lab.lab("add-disk", host)
    # The program must exist, or the plan would notice the problem. So replace it with a script that
    # fails.
    script = "'#!/bin/sh' 'echo out of order' 'exit 1'"
    broken = f"printf '%s\\n' {script} > {VOLUME} && chmod +x {VOLUME}"
    three_host_lab.ssh("ceph-2", f"mv {VOLUME} {VOLUME}.real && {broken}")
    disks = storage_spec("lab-disk-a", "lab-disk-b", "lab-disk-c")
    wanted = manifest(three_host_lab, "third", mon={"count": 3}, mgr={"count": 2}, storage=disks)
    done = three_host_lab.orchestrator("run", manifest=wanted)
    assert done.code == 1, done.text
    assert "failed: ceph-2: " in done.err
    assert "ceph-volume could not prepare it: out of order" in done.err
    tree = {node["name"]: node for node in three_host_lab.ceph("osd", "tree")["nodes"]}
    assert [len(tree[host]["children"]) for host in HOSTS] == [3, 2, 3]
    three_host_lab.ssh("ceph-2", f"mv {VOLUME}.real {VOLUME}")
    assert_succeeded(three_host_lab.orchestrator("run", manifest=wanted))
    assert three_host_lab.orchestrator("plan", manifest=wanted).code == 0
