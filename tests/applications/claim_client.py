"""An application that knows only the seven environment variables of a bucket claim.

`claim_client.py KEY [TEXT]` prints the object KEY. If TEXT is given, the program first
writes TEXT into the object.
"""

import os
import sys

import boto3
from botocore.config import Config

if __name__ == "__main__":
    url = f"http://{os.environ['BUCKET_HOST']}:{os.environ['BUCKET_PORT']}"
    region = os.environ["BUCKET_REGION"] or "us-east-1"
    by_path = Config(s3={"addressing_style": "path"})
    client = boto3.client("s3", endpoint_url=url, region_name=region, config=by_path)
    place = {"Bucket": os.environ["BUCKET_NAME"], "Key": sys.argv[1]}
    for text in sys.argv[2:]:
        client.put_object(**place, Body=text.encode())
    sys.stdout.buffer.write(client.get_object(**place)["Body"].read())
