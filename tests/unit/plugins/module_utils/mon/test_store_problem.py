"""Test the parsing of what `ceph-mon` 20.2.4 prints when it cannot open its store.

A store is classified as "refused" if it can be repaired, and as "broken" if the mon needs a new
one. "" stands for any other error, which may be temporary.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import store_problem

HEAD = "2026-12-24T09:52:35.523+0000 7f5a96ae6cc0 -1"
STORE = "/var/lib/ceph/mon/ceph-a"
END = f"{HEAD} error opening mon data directory at '{STORE}': (22) Invalid argument\n"
SHARDING = "rocksdb: verify_sharding unable to list column families:"


@pytest.mark.parametrize(
    ("said", "state", "cause"),
    [
        (f"{SHARDING} Corruption: CURRENT file corrupted", "broken", "CURRENT file corrupted"),
        (
            f"{SHARDING} IO error: While opening {STORE}/CURRENT: No such file or directory",
            "broken",
            "CURRENT: No such file or directory",
        ),
        (
            "rocksdb: IO error: while open a file for lock: LOCK: Permission denied",
            "refused",
            "its store cannot be opened: IO error: while open a file for lock: LOCK: Permission",
        ),
        (
            "rocksdb: IO error: While lock file: LOCK: Resource temporarily unavailable",
            "",
            "another process has its store open",
        ),
    ],
    ids=["damaged", "missing", "not allowed", "in use"],
)
def test_the_cause_and_whether_it_can_be_repaired(said: str, state: str, cause: str) -> None:
    error_number, text = store_problem.explain_failure(f"{HEAD} {said}\n{END}", STORE)
    assert store_problem.classify_errno(error_number) == state
    assert cause in text
    assert HEAD not in text


def test_another_failure_does_not_blame_the_store() -> None:
    error_number, text = store_problem.explain_failure(
        "parse error: expected 'x' in line 1 of ceph.conf\n", STORE
    )
    assert store_problem.classify_errno(error_number) == ""
    assert text == "ceph-mon failed: parse error: expected 'x' in line 1 of ceph.conf"


def test_a_full_disk_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    output = (
        f"{HEAD} error: monitor data filesystem reached concerning levels of available storage "
        "space (available: 0% 0 B)\nyou may adjust 'mon data avail crit' to a lower value\n"
    )
    usage = type("Usage", (), {"free": 2_000_000, "total": 400_000_000})
    monkeypatch.setattr(store_problem.shutil, "disk_usage", lambda _folder: usage)
    error_number, text = store_problem.explain_failure(output, str(tmp_path))
    assert store_problem.classify_errno(error_number) == "refused"
    assert text == f"no space left on {tmp_path} (2 of 400 MB are free)"
