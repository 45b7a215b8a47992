"""Test what a health check needs to query Ceph, and when a missing answer is an error."""

from dataclasses import dataclass, field

import pytest

from orchestrator.ansible.kubernetes import ClusterRunner
from orchestrator.ansible.kubernetes.fact_gathering import FactsError
from tests.fakes.runners import make_cluster_runner

# The Secret `rook-ceph-mon`, as it is now and from an older import of an external cluster.
SECRET = {"data": {"fsid": "eA==", "ceph-secret": "eA=="}}
OLDER_SECRET = {"data": {"fsid": "eA==", "admin-secret": "YWRtaW4tc2VjcmV0"}}
# The mons' endpoints: after the first quorum, before it, and of an external cluster.
MON_ENDPOINTS = {"data": {"maxMonId": "2", "data": "a=10.0.0.1:6789"}}
ENDPOINTS_BEFORE_QUORUM = {"data": {"maxMonId": "-1"}}
EXTERNAL_ENDPOINTS = {"data": {"data": "a=10.9.0.1:3300"}}


@dataclass
class FakeFactsReader:
    """A fake reader of facts. It logs each request in `asked`, and answers with `cluster`."""

    cluster: object = None
    asked: list = field(default_factory=list)

    def look(self, parameters):
        self.asked.append(parameters)
        return {"hosts": {}, "cluster": self.cluster}


@dataclass
class Api:
    stored: dict

    def secret(self, name):
        return self.stored.get(name)

    def config_map(self, name):
        return self.stored.get(name)


def make_runner(monkeypatch, tmp_path, secret, endpoints, cluster=None):
    """Return a runner with this Secret and these mon endpoints, to which Ceph answers `cluster`."""
    fake_runner = make_cluster_runner(tmp_path)
    fake_runner._looker = FakeFactsReader(cluster)
    stored = {"rook-ceph-mon": secret, "rook-ceph-mon-endpoints": endpoints}
    monkeypatch.setattr(ClusterRunner, "_api", Api(stored))
    return fake_runner


def test_only_addresses_and_keys_are_handed_over(monkeypatch, tmp_path):
    runner = make_runner(monkeypatch, tmp_path, SECRET, MON_ENDPOINTS, {"fsid": "x"})

    assert runner.health() == {"fsid": "x"}
    assert runner._looker.asked == [
        {
            "stored": {
                "Secret/rook-ceph-mon": SECRET,
                "ConfigMap/rook-ceph-mon-endpoints": MON_ENDPOINTS,
            },
            "timeout": 15,
            "only_claims": (),
        }
    ]


def test_the_user_of_an_older_import_is_handed_over_too(monkeypatch, tmp_path):
    runner = make_runner(monkeypatch, tmp_path, OLDER_SECRET, EXTERNAL_ENDPOINTS, {"fsid": "x"})
    runner._api.stored["rook-ceph-operator-creds"] = {"data": {"userKey": "eA=="}}

    assert runner.health() == {"fsid": "x"}
    (asked,) = runner._looker.asked
    assert asked["stored"]["Secret/rook-ceph-operator-creds"] == {"data": {"userKey": "eA=="}}


@pytest.mark.parametrize(
    ("secret", "endpoints"), [(None, None), (SECRET, None), (None, MON_ENDPOINTS)]
)
def test_without_an_identity_nobody_is_asked(monkeypatch, tmp_path, secret, endpoints):
    runner = make_runner(monkeypatch, tmp_path, secret, endpoints)

    assert runner.health() is None
    assert runner._looker.asked == []


def test_mons_that_once_had_a_quorum_and_are_silent_are_an_error(monkeypatch, tmp_path):
    with pytest.raises(FactsError, match="no mon in quorum answered"):
        make_runner(monkeypatch, tmp_path, SECRET, MON_ENDPOINTS).health()


@pytest.mark.parametrize("endpoints", [ENDPOINTS_BEFORE_QUORUM, EXTERNAL_ENDPOINTS])
def test_before_the_first_quorum_silence_is_no_error(monkeypatch, tmp_path, endpoints):
    assert make_runner(monkeypatch, tmp_path, SECRET, endpoints).health() is None
