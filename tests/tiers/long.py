"""Keeps the last result of each part of the long tests, and makes the jobs for those still due.

A part is a named group of long tests. It is due unless it has passed, and no file that touches it
has changed since. A lab is a set of test hosts or nodes, which several parts may share.
"""

import json
import os
import subprocess
import time
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from tests import lab_folders
from tests.tiers import parts, table, touches
from tests.tiers.jobs import Job, minutes

RESULTS = touches.ROOT / ".test-parts.jsonl"
CHOSEN = "TEST_PARTS"
"""The environment variable with the parts that one pytest runs."""

_STATE_VARIABLE = "TEST_STATE"
_RESULT_LABELS = {True: "passed", False: "FAILED", None: "skipped"}


def note(part: str, *, passed: bool | None, seconds: float) -> None:
    """Append a result; None if all tests were skipped. Several processes may do so at once."""
    result = {"part": part, "passed": passed, "seconds": round(seconds), "ended": time.time()}
    with RESULTS.open("a") as file:
        file.write(json.dumps(result | json.loads(os.environ[_STATE_VARIABLE])) + "\n")


def results() -> dict[str, dict[str, Any]]:
    """Return the last result of each part with the present runtime."""
    lines = RESULTS.read_text().splitlines() if RESULTS.exists() else []
    # A line may be cut off if the disk was full.
    all_results = (json.loads(line) for line in lines if line.endswith("}"))
    return {result["part"]: result for result in all_results if result["runtime"] == _runtime()}


def why_due(part: str, result: dict[str, Any] | None) -> str:
    """Return why the part must run, or "" if its last result still holds."""
    if result is None:
        return "never run"
    if not result["passed"]:
        return _RESULT_LABELS[result["passed"]].lower()
    changed = _changed_since(result["tree"])
    if changed is None:
        return "its commit is unknown"
    touching = [path for path in changed if touches.is_touched(part, path)]
    more = f" and {len(touching) - 1} more" if len(touching) > 1 else ""
    return f"touched by {touching[0]}{more}" if touching else ""


def due() -> list[str]:
    last = results()
    return [name for name in _available() if why_due(name, last.get(name))]


def table_lines() -> Iterator[str]:
    last = results()
    yield f"{'PART':22}{'RESULT':8}{'TIME':>7}  {'COMMIT':10}DUE"
    for name in _available():
        last_result = last.get(name)
        result = duration = commit = "-"
        if last_result:
            result = _RESULT_LABELS[last_result["passed"]]
            duration = minutes(last_result["seconds"])
            commit = last_result["commit"][:8]
        yield f"{name:22}{result:8}{duration:>7}  {commit:10}{why_due(name, last_result)}".rstrip()
    hours = sum(result["seconds"] for name, result in last.items() if name in parts.PARTS) / 3600
    took = f"; the last runs took {hours:.1f} hours" if last else ""
    yield f"{len(due())} of {len(_available())} parts are due{took}"


def jobs(chosen: Sequence[str]) -> list[Job]:
    """Return one job for each lab. The labs build their images when they need them."""
    wanted = set(chosen) & set(_available())
    lab_jobs = []
    for lab, lab_parts in parts.LABS.items():
        if names := [name for name in lab_parts if name in wanted]:
            lab_jobs.append(_job(lab, names))
    return [table.make(table.VENV), table.make("kubernetes"), *lab_jobs]


def _job(lab: str, names: Sequence[str], attempt: int = 1) -> Job:
    """Return the pytest job that runs these parts in one lab."""
    began = time.time()

    def follow_up_job() -> Job | None:
        """Return a job for the parts that a failed one has kept from running."""
        last = results()
        left = [name for name in names if last.get(name, {}).get("ended", 0) < began]
        return _job(lab, left, attempt + 1) if 0 < len(left) < len(names) else None

    paths = dict.fromkeys(path for name in names for path in parts.PARTS[name].files)
    title = lab if attempt == 1 else f"{lab}.{attempt}"
    job = table.pytest(title, "", list(paths), "kubernetes", has_lab=True)
    environment = {
        CHOSEN: " ".join(names),
        _STATE_VARIABLE: json.dumps(_state()),
        lab_folders.OWNER: str(list(parts.LABS).index(lab)),
    }
    return replace(job, environment=environment, then=follow_up_job)


def _available() -> list[str]:
    """Return the parts that can run with the present runtime. Those on Ceph 16 need packages."""
    on_16 = (*parts.SHARED["ceph-16"], "clients-16") if _runtime() == "podman" else ()
    return [name for name in parts.PARTS if name not in on_16]


def _runtime() -> str:
    return "podman" if os.environ.get("LAB_PODMAN") == "true" else "packages"


@cache
def _state() -> dict[str, str]:
    """Return the commit, tree and runtime that are stored with each result.

    `tree` has the edits that are not committed too. Making it changes no file and no branch.
    """
    commit = (_git("rev-parse", "HEAD") or "").strip()
    tree = (_git("stash", "create") or "").strip() or commit
    return {"commit": commit, "tree": tree, "runtime": _runtime()}


@cache
def _changed_since(tree: str) -> list[str] | None:
    listed = _git("diff", "--name-only", "--no-renames", tree, "--") if tree else None
    return None if listed is None else listed.splitlines()


def _git(*arguments: str) -> str | None:
    try:
        done = subprocess.run(
            ["git", *arguments], cwd=touches.ROOT, capture_output=True, text=True, check=False
        )
    except FileNotFoundError:
        return None
    return None if done.returncode else done.stdout
