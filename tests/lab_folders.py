"""Names the folder of a test's lab. A new lab removes the one that has its folder."""

import os
from pathlib import Path

OWNER = "TEST_LAB_OWNER"
"""Keeps apart the labs of jobs that use the same fixture. It is short, for the paths of sockets."""


def folder_for(name: str) -> Path:
    return Path(__file__).resolve().parents[1] / f".lab-{os.environ.get(OWNER, 'test')}-{name}"
