"""An application that keeps objects in a store, with Amazon's own library.

It is a program of its own, so that it can run in the network of a node, where Services are:
`s3_client.py URL BUCKET write` puts objects until it gets a line, and then reads all of them.
`s3_client.py URL BUCKET empty` deletes them with their bucket. The keys are in the environment.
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
    sys.stdout.write(f"{what}\n")
    sys.stdout.flush()


def empty(store: boto3.client, bucket: str) -> None:
    for page in store.get_paginator("list_objects_v2").paginate(Bucket=bucket):
        keys = [{"Key": one["Key"]} for one in page.get("Contents", [])]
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
    {"write": write, "empty": empty}[what](client, name)
