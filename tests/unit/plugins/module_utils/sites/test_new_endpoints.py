"""New endpoints of a zone are tried before its peers lose the old ones."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.client import (
    Client,
    S3Error,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import gateways
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites.periods import Period


@pytest.fixture(autouse=True)
def _network(monkeypatch):
    """Make every host answer as the zone with id 1, unless its name begins with "dead"."""

    def answer(client, *_request):
        if client.endpoint.host.startswith("dead"):
            raise S3Error("refused")
        return b'{"id": "1"}'

    monkeypatch.setattr(Client, "bucket", answer)


def change_endpoints(old, new, peers):
    """Change a zone from endpoint host `old` to the hosts `new`. Return the error or "accepted"."""
    zones = [{"id": "1", "name": "paris", "endpoints": [f"http://{old}"]}, *[{"id": "2"}] * peers]
    period = Period({"period_map": {"zonegroups": [{"zones": zones}]}})
    zone = {"id": "1", "system_key": {"access_key": "a", "secret_key": "s"}}
    try:
        gateways.check_new_endpoints(period, zone, [f"http://{host}" for host in new])
    except S3Error as error:
        return str(error)
    return "accepted"


@pytest.mark.parametrize(
    ("old", "new", "peers", "result"),
    [
        ("old", ["dead"], 1, "http://old:80, because zone paris does not answer at http://dead:80"),
        ("old", ["new"], 1, "accepted"),
        ("old", ["dead", "old"], 1, "accepted"),
        ("dead", ["dead-too"], 1, "accepted"),
        ("old", ["dead"], 0, "accepted"),
    ],
)
def test_only_an_edit_that_would_cut_peers_off_is_refused(old, new, peers, result):
    assert result in change_endpoints(old, new, peers)
