"""Test how many of Ansible's workers start under a memory limit."""

import pytest

from orchestrator.ansible.kubernetes import workers

MIB = 2**20


@pytest.mark.parametrize(
    ("file", "limit", "wanted", "expected"),
    [
        ("memory.max", 1024 * MIB, 50, 10),
        ("memory/memory.limit_in_bytes", 1024 * MIB, 50, 10),
        ("memory.max", 1024 * MIB, 7, 7),
        ("memory.max", 4096 * MIB, 50, 50),
        ("memory.max", 256 * MIB, 50, 5),
        ("memory.max", "max", 50, 50),
        ("memory/memory.limit_in_bytes", 2**63 - 4096, 50, 50),
        ("cpu.max", 1, 50, 50),
    ],
)
def test_no_more_workers_start_than_fit(tmp_path, file, limit, wanted, expected):
    (tmp_path / "memory").mkdir()
    (tmp_path / file).write_text(f"{limit}\n")

    assert workers.within_memory(wanted, tmp_path) == expected
