"""Lets tests import the Ansible collection by its name, wherever the repository is."""

import sys
from pathlib import Path
from types import ModuleType

ROOT = Path(__file__).resolve().parents[1]


def register() -> None:
    """Make the collection importable in Python. Ansible uses its own search path."""
    _package("ansible_collections")
    _package("ansible_collections.ceph_orchestrator")
    _package("ansible_collections.ceph_orchestrator.ceph", str(ROOT))


def _package(name: str, *paths: str) -> None:
    package = ModuleType(name)
    package.__path__ = list(paths)
    sys.modules.setdefault(name, package)
