"""Realistic artifacts and records of a run, for any number of hosts."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from orchestrator.model.names import HostName
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.report.record import Ending, PlaybookRun, RunRecord, SeenDaemon, SeenHost

# Text that a report must escape: HTML, a template, a right-to-left override, a terminal colour.
HOSTILE_TEXT = (
    "<script>document.title='owned'</script>\"'><img src=x onerror=\"document.title='owned'\">"
    "</style></title>{{ 7*7 }}\u202egnp.exe\x1b[31m"
)
# Looks like a cephx key, which must not appear in a report.
CEPHX_KEY = "AQBHaHRmAAAAABAAy8V4WmI1c0dWb3ZxYmZvQ2hhbmdl" + "=="
START_TIME = datetime(2030, 1, 2, 3, 4, 5, tzinfo=UTC)
CENSORED = {"censored": "the output has been hidden due to the fact that 'no_log: true' was set"}


def run_id(playbook: str, after: float = 0.0) -> str:
    """Return the id of a playbook run that starts `after` seconds after START_TIME."""
    at = START_TIME + timedelta(seconds=after)
    return f"{at:%Y%m%dT%H%M%S}.{at.microsecond // 1000:03d}-{playbook.removesuffix('.yml')}"


def task_event(
    host: str,
    task: str = "Make the mon",
    *,
    kind: str = "runner_on_ok",
    after: float = 1.0,
    seconds: float = 0.5,
    role: str = "mon",
    **res: Any,
) -> dict[str, Any]:
    """Return an ansible-runner event for a task that starts `after` seconds into the run."""
    start = START_TIME + timedelta(seconds=after)
    data = {
        "host": host,
        "task": task,
        "role": role,
        "task_action": "x.y.z",
        "start": start.isoformat(),
        "end": (start + timedelta(seconds=seconds)).isoformat(),
        "duration": seconds,
        "res": res,
    }
    return {"event": kind, "event_data": data}


def write_events(artifacts: Path, run: str, events: list[dict[str, Any]]) -> None:
    """Write the events of a run to files, as ansible-runner does."""
    directory = artifacts / run / "job_events"
    directory.mkdir(parents=True)
    for number, event in enumerate(events, start=1):
        (directory / f"{number}-0000-aa.json").write_text(json.dumps({**event, "counter": number}))


def make_run_record(**values: Any) -> RunRecord:
    """Return the record of a run that started at START_TIME, with these fields."""
    defaults = {"namespace": "rook-ceph", "name": "test", "generation": 3, "version": "0.1.0"}
    start_field = {"started": START_TIME.isoformat(timespec="milliseconds")}
    return RunRecord(**{**defaults, **start_field, **values})


def create_change(
    subject: str = "mon.a", host: str | None = "store-1", reason: str = "new"
) -> Change:
    """Return a change that creates `subject`."""
    where = HostName(host) if host else None
    return Change(action=Action.CREATE, subject=subject, host=where, reason=reason)


def full_run_record(names: list[str], word: str = "plain") -> RunRecord:
    """Return the record of a failed run that fills every section of the report.

    Every text in the record contains `word`.
    """
    first_host = HostName(names[0])
    return make_run_record(
        ended=(START_TIME + timedelta(seconds=60)).isoformat(timespec="milliseconds"),
        ending=Ending.FAILED,
        runs=(
            PlaybookRun(run=run_id("facts.yml"), playbook="facts.yml"),
            PlaybookRun(
                run=run_id("mon.yml", 6),
                playbook="mon.yml",
                changes=tuple(
                    create_change(f"mon.a {word}", name, f"why {word}") for name in names
                ),
            ),
        ),
        left=(create_change(f"mgr.a {word}", first_host, f"left {word}"),),
        blocked=(Reason(code="NoDevices", message=f"blocked {word}", host=first_host),),
        notices=(Reason(code="DevicesSkipped", message=f"noted {word}", host=first_host),),
        failures=(Failure(host=first_host, task=f"task {word}", message=f"failed {word}\nat 3"),),
        hosts=tuple(
            SeenHost(
                name=name,
                address="192.0.2.11",
                groups=("mons", f"group {word}"),
                ceph_version=f"20.2.4 {word}",
                error=f"not reached {word}" if number == 1 else "",
                daemons=(
                    SeenDaemon(name=f"mon.{word}", running=True, state="running, in quorum"),
                    SeenDaemon(name="osd.3", running=False, state=f"failed {word}"),
                ),
            )
            for number, name in enumerate(names)
        ),
    )


def task_events(names: list[str], word: str = "plain", tasks: int = 8) -> list[dict[str, Any]]:
    """Return the events of several tasks on all hosts.

    The third task changes something, and the last task fails.
    """
    events = []
    for number in range(tasks):
        for host_index, name in enumerate(names):
            has_failed = number == tasks - 1 and host_index == 0
            events.append(
                task_event(
                    name,
                    f"Task {number} {word}",
                    kind="runner_on_failed" if has_failed else "runner_on_ok",
                    after=8 + 2.0 * number,
                    seconds=0.4 + 0.3 * host_index,
                    role=f"role {word}",
                    changed=number == 2,
                    stdout=f"a result that is not for the page {CEPHX_KEY}",
                )
            )
    return events


def cluster_status(names: list[str], word: str = "plain") -> dict[str, Any]:
    """Return a cluster's status with one disk for each host in `names`.

    Its texts contain `word`.
    """
    return {
        "phase": "Progressing",
        "message": f"message {word}",
        "conditions": [
            {
                "type": "Progressing",
                "status": "False",
                "reason": f"reason {word}",
                "message": f"condition {word}",
                "lastTransitionTime": "2030-01-02T03:05:05Z",
            }
        ],
        "ceph": {
            "health": "HEALTH_WARN",
            "fsid": f"0a1b2c3d {word}",
            "details": {f"OSD_DOWN {word}": {"severity": "HEALTH_WARN", "message": word}},
        },
        "storage": {
            "deviceCounts": {"osd": 1, "selected": 0, "skipped": len(names)},
            "devicesOmitted": 4,
            "devices": [
                {
                    "host": name,
                    "device": f"/dev/disk/by-id/wwn-0x{number:016x}-{word}",
                    "size": 4 * 1024**4,
                    "model": word,
                    "state": "skipped" if number else "osd.3",
                    "code": "Filesystem",
                    "reason": f"it holds an ext4 filesystem {word}",
                }
                for number, name in enumerate(names)
            ],
        },
    }
