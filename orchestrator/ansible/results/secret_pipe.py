"""Passes secrets from an Ansible run to this process through a named pipe.

The content of the pipe exists only in kernel memory. It is never in a file, even after
a crash.
"""

import json
import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from orchestrator.ansible import private

_PIPE_CAPACITY_BYTES = 1 << 16
"""The capacity of a Linux pipe. Ansible can write this many bytes without waiting for a reader."""


@dataclass(frozen=True, slots=True)
class SecretPipe:
    path: Path
    descriptor: int

    def read(self) -> dict[str, Any]:
        """Return what the run has written to the pipe. Empty if it has written nothing."""
        try:
            text = os.read(self.descriptor, _PIPE_CAPACITY_BYTES)
        except BlockingIOError:
            return {}
        secrets: dict[str, Any] = json.loads(text)
        return secrets


@contextmanager
def open_pipe() -> Iterator[SecretPipe]:
    """Make a pipe that only this user can open.

    This process keeps the pipe open, so that the run can write to it without waiting for a reader.
    """
    with private.directory() as folder:
        path = folder / "secrets"
        os.mkfifo(path, 0o600)
        descriptor = os.open(path, os.O_RDWR | os.O_NONBLOCK)
        try:
            yield SecretPipe(path, descriptor)
        finally:
            os.close(descriptor)
