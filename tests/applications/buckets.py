"""Bucket claims, and an application that uses only a claim's seven environment variables."""

import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError

CLAIM_VARIABLE_NAMES = {
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "BUCKET_HOST",
    "BUCKET_NAME",
    "BUCKET_PORT",
    "BUCKET_REGION",
    "BUCKET_SUBREGION",
}


def claim_manifest(
    name: str, of_class: str, namespace: str = "default", **spec: Any
) -> dict[str, Any]:
    """Return an ObjectBucketClaim of the StorageClass `of_class`."""
    return {
        "apiVersion": "objectbucket.io/v1alpha1",
        "kind": "ObjectBucketClaim",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"storageClassName": of_class, **spec},
    }


def storage_class(model: Mapping[str, Any], name: str, **fields: Any) -> dict[str, Any]:
    """Return a copy of the StorageClass `model` with another name and these fields."""
    return {**model, "metadata": {"name": name}, **fields}


def parse_env_file(text: str) -> dict[str, str]:
    """Parse the `NAME=value` lines of a claim's environment file."""
    return {
        name: value
        for name, _, value in (assignment.partition("=") for assignment in shlex.split(text))
    }


def s3_error_code(request: Callable[..., object], **arguments: Any) -> str:
    """Send a request that the gateway must refuse, and return the S3 error code."""
    with pytest.raises(ClientError) as caught:
        request(**arguments)
    return str(caught.value.response["Error"]["Code"])


@dataclass(frozen=True)
class BucketClient:
    """An S3 client for the bucket that a claim's environment variables name."""

    variables: Mapping[str, str]

    @property
    def bucket(self) -> str:
        return self.variables["BUCKET_NAME"]

    @cached_property
    def s3(self) -> Any:
        return boto3.client(
            "s3",
            endpoint_url=f"http://{self.variables['BUCKET_HOST']}:{self.variables['BUCKET_PORT']}",
            aws_access_key_id=self.variables["AWS_ACCESS_KEY_ID"],
            aws_secret_access_key=self.variables["AWS_SECRET_ACCESS_KEY"],
            region_name=self.variables["BUCKET_REGION"] or "us-east-1",
            config=Config(proxies={}, retries={"max_attempts": 0}, s3={"addressing_style": "path"}),
        )

    def put(self, key: str, body: bytes) -> None:
        self.s3.put_object(Bucket=self.bucket, Key=key, Body=body)

    def get(self, key: str) -> bytes:
        return bytes(self.s3.get_object(Bucket=self.bucket, Key=key)["Body"].read())
