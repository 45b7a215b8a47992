"""Test which commands for OSDs are refused.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c.
"""

import pytest

from orchestrator.planning.decommissioning import osd_requests
from orchestrator.planning.decommissioning.request_change import NotFoundError, RefusedError
from tests.fakes import facts
from tests.fakes.retirement import (
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_destroyed,
    with_osd2_out,
    with_osd2_purged,
    with_osd2_request,
)


def test_an_unknown_id_is_named_with_the_known_ones():
    with pytest.raises(NotFoundError, match=r"its OSDs are: 0, 1$"):
        with_osd2_request(
            "remove", with_ceph_state(three_host_facts(), osds=three_host_facts().cluster.osds[:2])
        )


def test_too_few_hosts_need_force():
    with pytest.raises(RefusedError, match="pool data needs 3 failure domains"):
        with_osd2_request("replace", three_host_facts(copies=3))
    assert planned_changes(
        with_osd2_request("replace", three_host_facts(copies=3), force=True)
    ) == ["set osd.2 out"]


def test_for_a_dead_disk_force_is_the_normal_way():
    with pytest.raises(RefusedError, match="For a dead disk, --force is the normal way"):
        with_osd2_request("replace", with_osd2(three_host_facts(copies=3), up=False))


def test_a_repeated_command_changes_nothing():
    """In `half_made`, a new OSD with another uuid has already taken the id 2."""
    for found in (
        with_osd2_out(with_osd2_request("remove")),
        with_osd2_purged(with_osd2_request("remove")),
    ):
        assert with_osd2_request("remove", found) == found
    half_made = with_osd2(with_osd2_destroyed(with_osd2_request("replace")), uuid=facts.osd_uuid(9))
    assert with_osd2_request("replace", half_made) == half_made


def test_a_destroyed_osd_cannot_be_kept_but_its_id_can_be_given_up():
    cluster_facts = with_osd2_destroyed(with_osd2_request("replace"))
    with pytest.raises(RefusedError, match="destroyed already"):
        osd_requests.cancel(cluster_facts, [2])
    assert planned_changes(with_osd2_request("remove", cluster_facts)) == ["release id of osd.2"]
