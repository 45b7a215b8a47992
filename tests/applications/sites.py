"""The manifests of the multisite guide, and an S3 client for one user at one site."""

from collections.abc import Callable
from typing import Any

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

from tests import guides
from tests.waiting import eventually

PAGE = "multisite.md"
# The guide has a realm, a zone group, a zone, a store and a user for each site, in this order.
_PER_SITE = 5
FAST_SYNC_OPTIONS = {
    "rgw_data_log_num_shards": "2",
    "rgw_data_sync_poll_interval": "1",
    "rgw_md_log_max_shards": "2",
    "rgw_meta_sync_poll_interval": "1",
    "rgw_sync_lease_period": "30",
}
"""Options for a faster sync. By default, a change takes up to 20 s to reach the other zone."""


def first_site_manifests() -> list[dict[str, Any]]:
    return guides.manifests_in_page(PAGE)[:_PER_SITE]


def second_site_manifests(master_url: str) -> list[dict[str, Any]]:
    """Return the second site's manifests. Its realm is pulled from `master_url`."""
    manifests = guides.manifests_in_page(PAGE)[_PER_SITE : 2 * _PER_SITE]
    manifests[0]["spec"]["pull"]["endpoint"] = master_url
    return manifests


def account_manifests(store: str) -> list[dict[str, Any]]:
    """Return the manifests of the account and its user from the object store guide."""
    manifests = guides.manifests_in_page("object-stores.md")[2:4]
    for manifest in manifests:
        manifest["spec"]["store"] = store
    return manifests


def s3_client(url: str, access_key: str, secret_key: str) -> Any:
    config = Config(
        read_timeout=20, retries={"total_max_attempts": 1}, s3={"addressing_style": "path"}
    )
    keys = {"aws_access_key_id": access_key, "aws_secret_access_key": secret_key}
    return boto3.client("s3", endpoint_url=url, region_name="us-east-1", config=config, **keys)


def retry_until_synced(request: Callable[[], Any], seconds: float = 180) -> Any:
    """Repeat a request until the gateway accepts it."""

    def attempt() -> Any:
        try:
            return request()
        except (BotoCoreError, ClientError) as error:
            return error

    return eventually(
        attempt, seconds, until=lambda answer: not isinstance(answer, Exception), pause=1
    )


def read_when_synced(client: Any, key: str) -> bytes:
    """Wait until the object can be read from the bucket `photos`, and return its content."""
    response = retry_until_synced(lambda: client.get_object(Bucket="photos", Key=key))
    return bytes(response["Body"].read())
