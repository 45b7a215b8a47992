"""Runs the command line as on a laptop: without kubectl, librados or a route to Services."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from lab.kubernetes import binaries
from tests.kubernetes.site import LONGEST_WAIT_SECONDS, Site, wait_until


def run_on_workstation(
    site: Site, line: str, codes: tuple[int, ...] = (0,), *, kubectl: bool = False
) -> str:
    """Run `orchestrator` with the arguments in `line`, and return its output.

    The exit code must be in `codes`, and the Jobs and pods that gathered facts must go away.
    `kubectl` puts that program on the PATH.
    """
    own_arguments, separator, passed_arguments = line.partition(" -- ")
    path = f"{binaries.path('kubectl').parent}:{os.defpath}" if kubectl else os.defpath
    program = Path(sys.executable).with_name("orchestrator")
    with tempfile.TemporaryDirectory() as state:
        done = subprocess.run(
            [
                program,
                *own_arguments.split(),
                "--kubeconfig",
                site.kubeconfig,
                *f"{separator}{passed_arguments}".split(),
            ],
            env={**os.environ, "XDG_STATE_HOME": state, "PATH": path},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=LONGEST_WAIT_SECONDS,
            check=False,
        )
    assert done.returncode in codes, done.stdout
    wait_until(
        lambda: not site.names("jobs,pods", "app=ceph-orchestrator-look"), 10, "its pods are gone"
    )
    return done.stdout


def all_objects(site: Site) -> dict[str, Any]:
    """Return each object of the namespace but Events. Kubernetes itself writes those."""
    listed = site.kubectl("api-resources", "--namespaced", "--verbs=list", "--output=name").split()
    kinds = ",".join(kind for kind in listed if not kind.startswith("events"))
    return {f"{body['kind']}/{body['metadata']['name']}": body for body in site.get(kinds)["items"]}
