"""Builds the command line of the discovery daemon, which reports a node's disks.

The daemon is part of the Ansible collection.
"""

import os
import sys
import tempfile
from collections.abc import Mapping
from pathlib import Path

from orchestrator.ansible import content

MODULE = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.discovery"


def program(seconds: float) -> tuple[list[str], Mapping[str, str]]:
    """Return the command line and the environment of the program that reports a node's disks.

    The argument is the interval between two disk scans, in seconds.
    """
    path = content.link_for_import(Path(tempfile.mkdtemp(prefix="ceph-orchestrator-")))
    return [sys.executable, "-m", MODULE, str(seconds)], {**os.environ, "PYTHONPATH": str(path)}
