"""Limits the number of Ansible's workers to what fits into the memory of the operator's pod."""

from contextlib import suppress
from pathlib import Path

from orchestrator.ansible.run import FEWEST_FORKS

_LIMIT_FILES = ("memory.max", "memory/memory.limit_in_bytes")  # of cgroups v2 and v1
_RESERVED_BYTES = 400 * 2**20
"""The memory of the operator itself, of a gathering of facts, and of Ansible's main process."""
_WORKER_BYTES = 60 * 2**20
"""A worker, with its `kubectl` or with a module that has loaded the Kubernetes client."""


def within_memory(wanted: int, cgroup: Path = Path("/sys/fs/cgroup")) -> int:
    """Return `wanted`, or fewer workers if the container's memory limit has no room for them."""
    for name in _LIMIT_FILES:
        with suppress(OSError, ValueError):  # without a limit, the file has the word "max"
            room = int((cgroup / name).read_text()) - _RESERVED_BYTES
            return min(wanted, max(FEWEST_FORKS, room // _WORKER_BYTES))
    return wanted
