from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import client, store_events


def test_a_password_is_not_sent_over_http_to_a_gateway_that_refuses_it(monkeypatch):
    sent = []

    def refuse(_action, parameters):
        sent.extend(parameters.values())
        raise client.S3Error("refused", status=400, code="InvalidArgument")

    gateway = SimpleNamespace(endpoint=SimpleNamespace(tls=False), sns=refuse)
    events = store_events.StoreEvents(None, {"store": "objects"}, "")
    monkeypatch.setattr(events, "_as_owner_of", lambda _topic: gateway)
    with pytest.raises(HostError, match="only over HTTPS"):
        events.write_topic("stream", {"push-endpoint": "kafka://me:hunter2@broker"}, None)
    assert sent
    assert "hunter2" not in " ".join(sent)
