"""Test `derived`, which caches a function's result for as long as its argument exists.

`known.pools` is such a function: it indexes the pools.
"""

import weakref
from dataclasses import replace

from orchestrator.kinds import known
from orchestrator.model.derived import derived
from orchestrator.model.facts import Pool
from tests.fakes import facts


def test_an_index_is_computed_once_and_anew_for_changed_facts():
    cluster = facts.ceph_state(pools=(Pool(id=1, name="a"),))

    assert known.pools(cluster) is known.pools(cluster)
    assert known.pools(replace(cluster, pools=())) == {}


def test_an_index_goes_with_its_facts():
    names = derived(lambda cluster: set(cluster.quorum_names))
    cluster = facts.ceph_state()
    index = weakref.ref(names(cluster))
    assert index() == {"a", "b", "c"}

    del cluster
    assert index() is None
