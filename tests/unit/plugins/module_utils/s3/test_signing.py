"""Test that S3 requests get the same signature (AWS Signature Version 4) as with botocore."""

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
    boto_request = AWSRequest(
        "PUT", f"http://gateway:80{request.target}", dict(request.headers), body
    )
    S3SigV4Auth(Credentials(KEYS.access, KEYS.secret), "s3", "us-east-1").add_auth(boto_request)
    now = datetime.strptime(boto_request.headers["X-Amz-Date"], "%Y%m%dT%H%M%SZ").replace(
        tzinfo=UTC
    )

    our_headers = signing.signed_headers(request, KEYS, now)

    assert our_headers["authorization"] == boto_request.headers["Authorization"]


def test_keys_are_not_printed():
    assert repr(KEYS) == "Keys()"
