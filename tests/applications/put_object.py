"""Uploads one S3 object: `put_object.py URL BUCKET KEY`. The user's keys are in the environment.

This is a separate program, so that it can run in a node's network and reach Services.
"""

import sys

import boto3
from botocore.config import Config

if __name__ == "__main__":
    url, bucket, key = sys.argv[1:]
    direct = Config(proxies={}, s3={"addressing_style": "path"})
    client = boto3.client("s3", endpoint_url=url, region_name="us-east-1", config=direct)
    client.put_object(Bucket=bucket, Key=key, Metadata={"color": "blue"}, Tagging="project=sky")
