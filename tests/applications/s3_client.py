"""An application that stores objects in an object store, with Amazon's S3 library.

This is a separate program, so that it can run in a node's network and reach Services.
The user's keys are in the environment.

`s3_client.py URL BUCKET write` uploads objects until a line arrives on stdin, and then
reads all objects back. `s3_client.py URL BUCKET empty` deletes the objects and the
bucket. `read` compares what an earlier `write` has left.
"""

import select
import sys
from collections.abc import Iterator

import boto3
from botocore.config import Config


def write(store: boto3.client, bucket: str) -> None:
    store.create_bucket(Bucket=bucket)
    written = dict(_put(store, bucket))
    for name, text in written.items():
        assert store.get_object(Bucket=bucket, Key=name)["Body"].read() == text, name
    _tell(len(written))


def _put(store: boto3.client, bucket: str) -> Iterator[tuple[str, bytes]]:
    """Upload objects until a line arrives on stdin. Yield the key and content of each."""
    number, last = 0, False
    while not last:  # the last object is begun after the line has come
        last = bool(select.select([sys.stdin], [], [], 0.1)[0])
        name, text = f"{number}.txt", f"picture {number}".encode()
        store.put_object(Bucket=bucket, Key=name, Body=text)
        if not number:
            _tell("writing")
        number += 1
        yield name, text


def _tell(what: object) -> None:
    """Print a line at once, for the test that reads this program's output."""
    sys.stdout.write(f"{what}\n")
    sys.stdout.flush()


def read(store: boto3.client, bucket: str) -> None:
    for number, _ in enumerate(store.list_objects_v2(Bucket=bucket)["Contents"]):
        text = store.get_object(Bucket=bucket, Key=f"{number}.txt")["Body"].read()
        assert text == f"picture {number}".encode()


def empty(store: boto3.client, bucket: str) -> None:
    for page in store.get_paginator("list_objects_v2").paginate(Bucket=bucket):
        keys = [{"Key": entry["Key"]} for entry in page.get("Contents", [])]
        store.delete_objects(Bucket=bucket, Delete={"Objects": keys})
    store.delete_bucket(Bucket=bucket)


if __name__ == "__main__":
    url, name, what = sys.argv[1:]
    retried = Config(
        connect_timeout=2,
        read_timeout=10,
        retries={"mode": "standard", "total_max_attempts": 30},
        s3={"addressing_style": "path"},
    )
    client = boto3.client("s3", endpoint_url=url, region_name="us-east-1", config=retried)
    {"write": write, "read": read, "empty": empty}[what](client, name)
