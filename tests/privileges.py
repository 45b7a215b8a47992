"""Marks the few tests without hosts that `make test-fast` skips for other users than root."""

import os

import pytest

needs_root = pytest.mark.skipif(
    os.geteuid() != 0, reason="it gives files to root, or runs a play with `become`"
)
