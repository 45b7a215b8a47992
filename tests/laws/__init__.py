"""The five laws that every kind keeps, tried against real Ceph with real clients."""

import pytest

pytest.register_assert_rewrite("tests.laws.trial", "tests.laws.rows", "tests.laws.stores")
