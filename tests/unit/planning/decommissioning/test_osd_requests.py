"""Test which commands for OSDs are refused.

`cluster()` gives the facts of three hosts with one OSD each. `with_osd` changes osd.2, `with_host`
its host store-c, and `in_ceph` Ceph's state. `asked(goal)` gives the facts after a request for
osd.2 was stored. `out` marks osd.2 out. `changes` lists the planned changes as texts. `destroyed`
and `purged` give the facts after `ceph osd destroy`, and after osd.2 left the OSD map.
"""

import pytest

from orchestrator.planning.decommissioning import osd_requests
from orchestrator.planning.decommissioning.request_change import NotFoundError, RefusedError
from tests.fakes import facts
from tests.fakes.retirement import (
    asked,
    changes,
    cluster,
    destroyed,
    in_ceph,
    out,
    purged,
    with_osd,
)


def test_an_unknown_id_is_named_with_the_known_ones():
    with pytest.raises(NotFoundError, match=r"its OSDs are: 0, 1$"):
        asked("remove", in_ceph(cluster(), osds=cluster().cluster.osds[:2]))


def test_too_few_hosts_need_force():
    with pytest.raises(RefusedError, match="pool data needs 3 failure domains"):
        asked("replace", cluster(copies=3))
    assert changes(asked("replace", cluster(copies=3), force=True)) == ["set osd.2 out"]


def test_for_a_dead_disk_force_is_the_normal_way():
    with pytest.raises(RefusedError, match="For a dead disk, --force is the normal way"):
        asked("replace", with_osd(cluster(copies=3), up=False))


def test_a_repeated_command_changes_nothing():
    """In `half_made`, a new OSD with another uuid has already taken the id 2."""
    for found in (out(asked("remove")), purged(asked("remove"))):
        assert asked("remove", found) == found
    half_made = with_osd(destroyed(asked("replace")), uuid=facts.uuid(9))
    assert asked("replace", half_made) == half_made


def test_a_destroyed_osd_cannot_be_kept_but_its_id_can_be_given_up():
    cluster_facts = destroyed(asked("replace"))
    with pytest.raises(RefusedError, match="destroyed already"):
        osd_requests.cancel(cluster_facts, [2])
    assert changes(asked("remove", cluster_facts)) == ["release id of osd.2"]
