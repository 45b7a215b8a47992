import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import topics


@pytest.mark.parametrize(
    ("uri", "user", "password", "expected"),
    [
        ("kafka://broker:9092", None, None, "kafka://broker:9092"),
        ("kafka://broker:9092", "me", "a@b/c+d", "kafka://me:a%40b%2Fc+d@broker:9092"),
        ("kafka://me:old@broker", None, "new", "kafka://me:new@broker"),
    ],
)
def test_a_login_goes_into_the_uri(uri, user, password, expected):
    assert topics.add_login_to_uri(uri, user, password) == expected


def test_differences_have_names_and_no_values():
    wanted = {"push-endpoint": "http://a:b@one", "verify-ssl": "true", "cloudevents": "true"}
    existing = {"dest": {"push_endpoint": "http://two", "push_endpoint_args": "cloudevents=true"}}
    assert topics.differences(wanted, existing) == ["push-endpoint"]
    assert topics.differences({}, {"policy": "{}"}) == ["Policy"]
