"""A change of a Secret that the CephCluster names starts a pass."""

from unittest.mock import Mock

import pytest

from orchestrator.controller.background.secret_checks import SecretChecks
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError

KEY = ClusterKey("ns", "c1")
DASHBOARD = {"enabled": True, "ssl": True}
OPTION = {"global": {"rgw_keystone_admin_password": {"name": "options", "key": "password"}}}
SPEC_BY_SECRET = {
    "web": {"dashboard": {**DASHBOARD, "sslCertificateRef": "web"}},
    "rook-ceph-dashboard-certificate": {"dashboard": DASHBOARD},
    "rook-ceph-dashboard-password": {"dashboard": DASHBOARD},
    "options": {"cephConfigFromSecret": OPTION},
}


def checks_of(versions, queued):
    """Return checks that see a Secret for each entry of `versions`."""

    def get(_kind, _namespace, name):
        if isinstance(version := versions.get(name), Exception):
            raise version
        return version and {"metadata": {"resourceVersion": version}}

    return SecretChecks(managed=Mock(key=KEY), connection=Mock(get=get), queue_pass=queued.append)


@pytest.mark.parametrize(("before", "after"), [("1", "2"), (None, "1"), ("1", None)])
@pytest.mark.parametrize(("name", "spec"), SPEC_BY_SECRET.items())
def test_a_change_starts_one_pass_also_after_a_failed_check(name, spec, before, after):
    versions, queued = {}, []
    checks = checks_of(versions, queued)
    for version in (before, before, StoreError("no answer")):
        versions |= {name: version, "unrelated": str(version)}
        checks.check(spec)
    assert queued == []

    versions[name] = after
    checks.check(spec)
    checks.check(spec)
    assert queued == [KEY]


@pytest.mark.parametrize("options", ["text", {"global": {"option": {}}}, {"global": {"option": 1}}])
def test_an_invalid_spec_does_not_end_the_checks(options):
    queued = []
    checks_of({}, queued).check({"cephConfigFromSecret": options})
    assert queued == []


def test_the_password_that_the_operator_makes_starts_no_pass():
    queued, owner = [], {"kind": "CephCluster", "name": "c1"}
    checks = checks_of({}, queued)
    checks.check({})
    ours = {"resourceVersion": "1", "labels": {"rook_cluster": "ns"}, "ownerReferences": [owner]}
    checks.connection = Mock(get=lambda *_: {"metadata": ours})
    checks.check({"dashboard": {"enabled": True}})
    assert queued == []
