"""Test how planners read the pools and our records in the mons' config-key store.

`facts.ceph_state` is what Ceph reports, and its `made` has the records; None means unknown. A
record of the form `<text>-<pool id>` is valid only while the pool has that id.
"""

from types import SimpleNamespace

import pytest

from orchestrator.kinds import known
from tests.fakes import facts


@pytest.mark.parametrize("cluster", [None, facts.ceph_state(pools=None, made=None)])
def test_nothing_is_known_without_an_answer_of_ceph(cluster):
    assert known.pools(cluster) == {}
    assert known.records("CephNFS", cluster) == {}


def test_a_kind_does_not_get_the_records_of_a_kind_with_a_longer_name():
    made = {"CephObjectZone/a": "1", "CephObjectZoneGroup/b": "2"}
    assert known.records("CephObjectZone", facts.ceph_state(made=made)) == {"a": "1"}


@pytest.mark.parametrize(
    ("pool", "expected"),
    [(SimpleNamespace(id=7), "taken-abc"), (SimpleNamespace(id=17), None), (None, None)],
)
def test_a_record_counts_only_with_its_own_pool(pool, expected):
    assert known.valid_text("taken-abc-7", pool) == expected
