"""Test which commands for OSDs are refused."""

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
    for found in (out(asked("remove")), purged(asked("remove"))):
        assert asked("remove", found) == found
    half_made = with_osd(destroyed(asked("replace")), uuid=facts.uuid(9))
    assert asked("replace", half_made) == half_made


def test_a_destroyed_osd_cannot_be_kept_but_its_id_can_be_given_up():
    found = destroyed(asked("replace"))
    with pytest.raises(RefusedError, match="destroyed already"):
        osd_requests.cancel(found, [2])
    assert changes(asked("remove", found)) == ["release id of osd.2"]
