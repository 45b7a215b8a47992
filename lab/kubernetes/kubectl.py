"""Runs kubectl, in the same version as the servers."""

import json
import os
import time
from pathlib import Path
from typing import Any

from lab import proc
from lab.kubernetes import binaries
from lab.proc import LabError


def run(kubeconfig: Path, *words: str, stdin: str | None = None, timeout: float = 120) -> str:
    """Run kubectl and return its output. If it fails, raise LabError with its error output."""
    command = [str(binaries.path("kubectl")), f"--kubeconfig={kubeconfig}", *words]
    # kubectl ends soon, so it needs no garbage collection. That saves processor time.
    return proc.run(command, env={**os.environ, "GOGC": "off"}, stdin=stdin, timeout=timeout)


def get(kubeconfig: Path, *words: str) -> dict[str, Any]:
    """Run `kubectl get`, and return the object or the list of objects."""
    found: dict[str, Any] = json.loads(run(kubeconfig, "get", *words, "--output", "json"))
    return found


def wait_for(kubeconfig: Path, name: str, seconds: float) -> None:
    """Wait until an object exists. `kubectl wait` fails if it doesn't exist yet."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            run(kubeconfig, "get", name)
        except LabError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)
        else:
            return
