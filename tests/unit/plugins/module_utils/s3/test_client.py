import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import client, signing


def test_an_error_without_a_text_is_named_by_its_type(monkeypatch):
    def fail(*_given):
        raise TimeoutError

    monkeypatch.setattr(client, "_exchange", fail)
    user = client.Client(client.Endpoint("192.0.2.7", 80), signing.Keys("access", "secret"))
    with pytest.raises(client.S3Error) as caught:
        user.bucket("PUT", "photos")
    assert str(caught.value) == "PUT /photos at http://192.0.2.7:80: TimeoutError"
