"""Daemons have the same names as in Ceph's packages and in Rook.

In the tests, `one` is a daemon type. In a name pattern, `*` stands for the daemon's id.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import daemon_types

MDS = daemon_types.with_standard_names("mds")
RGW = replace(
    daemon_types.with_standard_names("rgw"),
    program="radosgw",
    units="ceph-radosgw@rgw.*.service",
    folders="radosgw/ceph-rgw.*",
    entities="client.rgw.*",
    deployments="rook-ceph-rgw-*-a",
)


@pytest.mark.parametrize(
    ("one", "daemon_id", "names"),
    [
        (
            daemon_types.TYPES["osd"],
            "7",
            ("ceph-osd@7.service", "osd", "ceph-7", "osd.7", "ceph-osd", "ceph-osd.target"),
        ),
        (
            MDS,
            "a",
            ("ceph-mds@a.service", "mds", "ceph-a", "mds.a", "ceph-mds", "ceph-mds.target"),
        ),
        (
            RGW,
            "store.a",
            (
                "ceph-radosgw@rgw.store.a.service",
                "radosgw",
                "ceph-rgw.store.a",
                "client.rgw.store.a",
                "radosgw",
                "ceph-radosgw.target",
            ),
        ),
    ],
)
def test_names_on_a_host_match_cephs_packages(one, daemon_id, names):
    unit_folders_and_user = (
        one.unit(daemon_id),
        one.folder,
        one.data(daemon_id),
        one.entity(daemon_id),
    )
    assert (*unit_folders_and_user, one.program, one.target) == names


@pytest.mark.parametrize(
    ("one", "daemon_id", "deployment", "secret"),
    [
        (daemon_types.TYPES["mon"], "a", "rook-ceph-mon-a", ""),
        (daemon_types.TYPES["mgr"], "a", "rook-ceph-mgr-a", "rook-ceph-mgr-a-keyring"),
        (MDS, "fs-a", "rook-ceph-mds-fs-a", "rook-ceph-mds-fs-a-keyring"),
        (RGW, "store", "rook-ceph-rgw-store-a", "rook-ceph-rgw-store-a-keyring"),
    ],
)
def test_names_in_kubernetes_match_rook(one, daemon_id, deployment, secret):
    assert (one.deployment(daemon_id), one.secret(daemon_id)) == (deployment, secret)


@pytest.mark.parametrize(
    ("unit", "identity"),
    [
        ("ceph-mon@a.service", ("mon", "a")),
        ("ceph-radosgw@rgw.store.a.service", ("rgw", "store.a")),
        ("ceph-radosgw@other.service", None),
        ("ceph-mon@.service", None),
        ("ceph-crash.service", None),
        ("ceph-mon@a.target", None),
    ],
)
def test_the_daemon_of_a_unit(monkeypatch, unit, identity):
    monkeypatch.setitem(daemon_types.TYPES, "rgw", RGW)
    assert daemon_types.parse_unit_name(unit) == identity
