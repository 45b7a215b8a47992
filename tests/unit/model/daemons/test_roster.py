"""Test the role that `orchestrator daemons` shows for a mgr, an MDS or an NFS server."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons import roster
from orchestrator.model.facts import DaemonType, Filesystem
from tests.fakes import facts


@pytest.mark.parametrize(("standbys", "role"), [(("b",), "standby"), ((), "")])
def test_a_mgr_that_ceph_has_dropped_is_no_standby(standbys, role):
    healthy = facts.healthy_cluster()
    mgr = replace(healthy.cluster.mgr, active="a", standbys=standbys)
    rows = roster.rows(replace(healthy, cluster=replace(healthy.cluster, mgr=mgr)))

    details = {row.id: row.detail for row in rows if row.type is DaemonType.MGR}
    assert details == {"a": "active", "b": role}


@pytest.mark.parametrize(
    ("states", "role"),
    [({"b": "up:standby"}, "standby"), ({"b": "up:standby-replay"}, "standby-replay"), ({}, "")],
)
def test_an_mds_that_ceph_has_dropped_is_no_standby(states, role):
    healthy = facts.healthy_cluster()
    filesystem = Filesystem(name="files", active=("a",), mds_states={"a": "up:active", **states})
    daemons = tuple(facts.daemon(DaemonType.MDS, name) for name in "ab")
    with_mds = facts.with_changes(healthy, replace(healthy.hosts["store-a"], daemons=daemons))
    cluster = replace(healthy.cluster, filesystems=(filesystem,))
    rows = roster.rows(replace(with_mds, cluster=cluster))

    details = {row.id: row.detail for row in rows if row.type is DaemonType.MDS}
    assert details == {"a": "active", "b": role}


def test_a_server_with_its_own_image_has_no_known_version():
    healthy = facts.healthy_cluster()
    server = facts.daemon(DaemonType.NFS, "shares.a", version="18.2.7", own_image="ganesha:6")
    rows = roster.rows(
        facts.with_changes(healthy, replace(healthy.hosts["store-a"], daemons=(server,)))
    )

    (row,) = (row for row in rows if row.type is DaemonType.NFS)
    assert (row.version, row.detail) == ("", "runs ganesha:6")
