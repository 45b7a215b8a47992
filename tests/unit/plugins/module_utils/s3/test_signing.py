from datetime import UTC, datetime

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import signing
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

KEYS = signing.Keys("ACCESS", "very/secret")


@pytest.mark.parametrize(
    ("path", "query", "body"),
    [("/photos", {}, b""), ("/a b/ü", {"policy": "", "a": "x y+z&="}, b"{}")],
)
def test_the_signature_is_that_of_amazons_library(path, query, body):
    request = signing.Request("PUT", path, query, {"host": "gateway:80"}, body)
    theirs = AWSRequest("PUT", f"http://gateway:80{request.target}", dict(request.headers), body)
    S3SigV4Auth(Credentials(KEYS.access, KEYS.secret), "s3", "us-east-1").add_auth(theirs)
    now = datetime.strptime(theirs.headers["X-Amz-Date"], "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC)

    ours = signing.signed_headers(request, KEYS, now)

    assert ours["authorization"] == theirs.headers["Authorization"]


def test_keys_are_not_printed():
    assert repr(KEYS) == "Keys()"
