import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import access, client


def found_urls(frontend, address="192.0.2.7:0/123", zone="objects"):
    """Return the URLs found for the store "objects" in a service map with one such RGW."""
    metadata = {"zone_name": zone, "hostname": "one", "frontend_config#0": frontend}
    daemons = {"summary": "", "4711": {"addr": address, "metadata": metadata}}
    dump = {"services": {"rgw": {"daemons": daemons}}}
    return [endpoint.url for endpoint in access.endpoints_in_service_map(dump, "objects")]


@pytest.mark.parametrize(
    ("frontend", "expected"),
    [
        ("beast port=8080", ["http://192.0.2.7:8080"]),
        ("beast endpoint=192.0.2.9:81", ["http://192.0.2.9:81"]),
        ("beast endpoint=0.0.0.0", ["http://192.0.2.7:80"]),
        (
            "beast port=80 ssl_port=443 ssl_certificate=/c",
            ["https://one:443", "https://192.0.2.7:443", "http://192.0.2.7:80"],
        ),
    ],
)
def test_gateways_are_found_in_the_service_map(frontend, expected):
    assert found_urls(frontend) == expected


def test_an_address_of_ipv6_gets_brackets():
    assert found_urls("beast port=80", "[2001:db8::1]:0/5") == ["http://[2001:db8::1]:80"]


def test_gateways_of_other_stores_are_left_out():
    assert found_urls("beast port=80", zone="other") == []


def test_a_user_without_keys_is_named():
    with pytest.raises(client.S3Error, match="user alice has no S3 keys"):
        access.first_active_keys({"user_id": "alice", "keys": []})


def test_only_the_first_request_waits_for_a_dead_gateway(monkeypatch):
    searches = []

    def fail(*_given):
        searches.append(1)
        raise client.S3Error("no RGW answers")

    monkeypatch.setattr(access, "find_endpoint", fail)
    search = access.EndpointSearch(None, {"store": "objects"}, "")
    for _ in range(2):
        with pytest.raises(client.S3Error, match="no RGW answers"):
            search.result()
    assert searches == [1]
