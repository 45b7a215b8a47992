"""A client of S3 that writes all the time, and never tries again."""

import threading
import time
from contextlib import contextmanager

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

from tests.waiting import eventually


@contextmanager
def background_writes(login, timeout_seconds=60.0):
    """Write during the block. Yield two growing lists: times of successful writes, and errors.

    `login` is the JSON of `orchestrator credentials`.
    After the block, more than 20 further writes must succeed.
    """
    no_retries = Config(
        proxies={},
        retries={"total_max_attempts": 1},
        connect_timeout=timeout_seconds,
        read_timeout=timeout_seconds,
        request_checksum_calculation="when_required",
    )
    keys = {"aws_access_key_id": login["access_key"], "aws_secret_access_key": login["secret_key"]}
    s3 = boto3.client("s3", endpoint_url=login["endpoint"], config=no_retries, **keys)
    times, errors, stop = [], [], threading.Event()

    def write():
        while not stop.wait(0.05):
            try:
                s3.put_object(Bucket="busy", Key=str(len(times) % 10), Body=b"x" * 10_000)
                times.append(time.monotonic())
            except (BotoCoreError, ClientError) as error:
                errors.append(f"{time.strftime('%T')} {error}")

    s3.create_bucket(Bucket="busy")
    (writer := threading.Thread(target=write)).start()
    try:
        eventually(lambda: times, 60)
        yield times, errors
        count = len(times)
        eventually(lambda: len(times) > count + 20, 60, describe=lambda _: errors[-3:])
    finally:
        stop.set()
        writer.join()
        s3.close()
