"""Object stores, and what is in them. The client is boto3.

tests/laws/cases.py explains the fields of a `KindCases` and its cases. In short, `fill` stores
data, `use` must then return `sees`, and `says` is expected in the plan or the refusal.
"""

import json
import uuid
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from tests.applications.buckets import claim_manifest
from tests.laws.cases import (
    Client,
    DeferredRestart,
    Edit,
    InvalidEdit,
    KindCases,
    ManualChange,
    delete_objects,
    make_manifest,
    merge_patched,
)

PORT = 8080
"""Gateways in pods listen here too, whatever port their Service has."""
RADOSGW_ADMIN = "radosgw-admin --rgw-realm=laws --rgw-zonegroup=laws --rgw-zone=laws"
ACCOUNT_ID = "RGW00000000000000042"
BOTO_PRELUDE = """
import boto3, botocore.config, botocore.exceptions, json
config = botocore.config.Config(
    proxies={{}}, retries={{"max_attempts": 0}}, connect_timeout=5,
    s3={{"addressing_style": "path"}}
)
s3, sns = (
    boto3.client(
        api, "laws", endpoint_url={url!r}, config=config,
        aws_access_key_id={keys[0]!r}, aws_secret_access_key={keys[1]!r},
    )
    for api in ("s3", "sns")
)
def put(bucket, key, body):
    try:
        return s3.put_object(Bucket=bucket, Key=key, Body=body) and "stored"
    except botocore.exceptions.ClientError as error:
        return error.response["Error"]["Code"]
"""


def radosgw_admin(client: Client, arguments: str) -> Any:
    """Run `radosgw-admin` in the store's zone, and return the parsed JSON."""
    return json.loads(client.sh(f"{RADOSGW_ADMIN} {arguments}"))


@dataclass(frozen=True)
class BucketClient:
    """An S3 client that works with one bucket.

    It has the keys that `resource` and its Secret give out, or else those of `user` in Ceph.
    """

    bucket: str = ""
    resource: str = ""
    secret: str = ""
    user: str = ""

    def _keys(self, client: Client) -> list[str]:
        if self.user:
            key = radosgw_admin(client, f"user info --uid={self.user}")["keys"][0]
            return [key["access_key"], key["secret_key"]]
        credentials = client.credentials(self.resource, self.secret)
        names = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AccessKey", "SecretKey")
        return [credentials[name] for name in names if name in credentials]

    def does(self, program: str) -> Callable[[Client], str]:
        """Return an action that runs the Python program and returns what it prints.

        The program can use `bucket`, and `s3`, `sns` and `put` of `BOTO_PRELUDE`.
        """

        def run(client: Client) -> str:
            url = f"http://{client.address('rook-ceph-rgw-laws')}:{PORT}"
            prelude = BOTO_PRELUDE.format(url=url, keys=self._keys(client))
            return client.python(f"{prelude}bucket = {self.bucket!r}\n{program}").strip()

        return run

    @property
    def purge(self) -> str:
        return f"{RADOSGW_ADMIN} bucket rm --bucket={self.bucket} --purge-objects"


STORE_OBJECT = "assert put(bucket, 'kept', b'kept') == 'stored'"
FILL = f"s3.create_bucket(Bucket=bucket); {STORE_OBJECT}"
USE = """
kept = s3.get_object(Bucket=bucket, Key="kept")["Body"].read().decode()
print(kept, put(bucket, "large", bytes(200_000)))
"""
# What `USE` prints if it can read the old object and store one of 200 kB.
SERVED = "kept stored"


def fields(document: dict[str, Any], *names: str) -> list[Any]:
    """Return the values of these fields, with False for a quota that is off.

    Ceph keeps the numbers of a quota that is off, and they mean nothing.
    """
    values = []
    for name in names:
        is_disabled_quota = name.endswith("quota") and not document[name]["enabled"]
        values.append(False if is_disabled_quota else document[name])
    return values


def user_shape(client: Client, name: str) -> list[Any]:
    """Return the settings of an RGW user. The display name is the first."""
    user = radosgw_admin(client, f"user info --uid={name}")
    return fields(user, "display_name", "caps", "op_mask", "max_buckets", "user_quota")


def revoke_key(client: Client, name: str) -> None:
    (key,) = radosgw_admin(client, f"user info --uid={name}")["keys"]
    client.sh(f"{RADOSGW_ADMIN} key rm --uid={name} --key-type=s3 --access-key={key['access_key']}")


POOL_SPEC = {"replicated": {"size": 3, "requireSafeReplicaSize": True}}
STORE = make_manifest(
    "CephObjectStore",
    "laws",
    metadataPool=POOL_SPEC,
    dataPool=POOL_SPEC,
    gateway={"port": PORT, "rgwConfig": {"rgw_topic_persistency_sleep_duration": "600"}},
)
VISITOR = BucketClient("visited", user="visitor")


def fill_store(client: Client) -> None:
    client.sh(f"{RADOSGW_ADMIN} user create --uid=visitor --display-name=visitor || true")
    VISITOR.does(FILL)(client)


STORES = KindCases(
    manifest=STORE,
    fill=fill_store,
    empty=f"{RADOSGW_ADMIN} user rm --uid=visitor --purge-data",
    use=VISITOR.does(USE),
    sees=SERVED,
    shape=lambda client: [
        fields(radosgw_admin(client, "zone get"), "domain_root", "placement_pools"),
        [zone["name"] for zone in radosgw_admin(client, "zonegroup get")["zones"]],
        client.sh(
            "ceph osd pool get-quota laws.rgw.buckets.data -f json | grep -o 'max_bytes[^,]*'"
        ),
    ],
    daemons=["rgw"],
    edits={
        "option": Edit(
            spec={"gateway": {"rgwConfig": {"rgw_max_put_size": "4096"}}},
            sees="kept EntityTooLarge",
        ),
        "quota": Edit(spec={"dataPool": {"quotas": {"maxSize": "1Gi"}}}),
    },
    mistakes={
        "port of ssh": InvalidEdit(spec={"gateway": {"port": 22}}, says="port 22", only="hosts"),
        "other zone": InvalidEdit(spec={"zone": {"name": "nowhere"}}, says="zone"),
    },
    held_back={
        "port": DeferredRestart(
            spec={"gateway": {"port": PORT + 1}},
            daemon="rgw",
            readers=[make_manifest("CephObjectStoreUser", "reader", store="laws")],
        )
    },
    by_hand={
        "zone removed": ManualChange(do=f"{RADOSGW_ADMIN} zone delete", says="Ceph lacks its zone"),
        "zone group removed": ManualChange(
            do=f"{RADOSGW_ADMIN} zonegroup delete", says="lacks its zone group"
        ),
        "realm removed": ManualChange(do=f"{RADOSGW_ADMIN} realm rm", says="Ceph lacks its realm"),
    },
)

ALICE = BucketClient("of-alice", "CephObjectStoreUser/alice", "rook-ceph-object-user-laws-alice")
USERS = KindCases(
    manifest=make_manifest(
        "CephObjectStoreUser", "alice", store="laws", capabilities={"usage": "*"}
    ),
    needs=[STORE],
    fill=ALICE.does(FILL),
    empty=ALICE.purge,
    use=ALICE.does(USE),
    sees=SERVED,
    shape=lambda client: user_shape(client, "alice"),
    daemons=["rgw"],
    edits={
        "quota": Edit(spec={"quotas": {"maxSize": "100k"}}, sees="kept QuotaExceeded"),
        "rights": Edit(
            spec={"opMask": ["read"], "capabilities": {"usage": "read", "bucket": "read, write"}},
            sees="kept AccessDenied",
        ),
    },
    mistakes={
        "unknown account": InvalidEdit(spec={"accountRef": {"name": "nobody"}}, says="accountRef"),
        "unknown store": InvalidEdit(spec={"store": "lwas"}, says="lwas"),
    },
    by_hand={
        "removed": ManualChange(
            do=f"{RADOSGW_ADMIN} user rm --uid=alice --purge-data",
            says="user alice",
            loses_data=True,
        ),
        "Secret deleted": delete_objects(f"secret/{ALICE.secret}"),
        "made read-only": ManualChange(
            do=f"{RADOSGW_ADMIN} user modify --uid=alice --op-mask=read",
            says="opMask",
            thorough=True,
        ),
        "key revoked": ManualChange(
            do=lambda client: revoke_key(client, "alice"), says="no key left"
        ),
    },
)

SALES = BucketClient("of-sales", "CephObjectStoreAccount/sales", "rook-ceph-object-root-user-sales")
SALES_OPTION = f"--account-id={ACCOUNT_ID}"


def root_user(client: Client) -> str:
    """Return the id of the root user of the account `sales`."""
    names = radosgw_admin(client, f"user list {SALES_OPTION}")
    assert names, "the account has no user"
    return str(names[0])


def remove_root_user(client: Client) -> None:
    client.sh(f"{RADOSGW_ADMIN} user rm --uid={root_user(client)}")


def remove_account(client: Client) -> None:
    user = f"{RADOSGW_ADMIN} user rm --uid={root_user(client)}"
    client.sh(f"{SALES.purge}; {user}; {RADOSGW_ADMIN} account rm {SALES_OPTION}")


ACCOUNTS = KindCases(
    manifest=make_manifest("CephObjectStoreAccount", "sales", store="laws", accountID=ACCOUNT_ID),
    needs=[STORE, make_manifest("CephObjectStoreAccount", "rivals", store="laws")],
    fill=SALES.does(FILL),
    empty=SALES.purge,
    use=SALES.does(USE),
    sees=SERVED,
    shape=lambda client: [
        radosgw_admin(client, f"account get {SALES_OPTION}"),
        user_shape(client, root_user(client)),
    ],
    daemons=["rgw"],
    edits={"names": Edit(spec={"name": "trade", "rootUser": {"displayName": "boss"}})},
    mistakes={
        "name of another": InvalidEdit(
            spec={"name": "rivals", "rootUser": {"skipCreate": True}}, says="account sales"
        ),
    },
    by_hand={
        "removed": ManualChange(do=remove_account, says="account sales", loses_data=True),
        "Secret deleted": delete_objects(f"secret/{SALES.secret}"),
        "root user removed": ManualChange(do=remove_root_user, says="its root user is gone"),
        "renamed": ManualChange(
            do=f"{RADOSGW_ADMIN} account modify {SALES_OPTION} --account-name=x",
            says="differs in name",
        ),
    },
)


def denying(key: str, action: str = "s3:PutObject") -> str:
    """Return a bucket policy that denies the action on one object of the bucket `claimed`."""
    rule = {"Effect": "Deny", "Principal": "*", "Action": action}
    return json.dumps(
        {"Version": "2012-10-17", "Statement": [rule | {"Resource": f"arn:aws:s3:::claimed/{key}"}]}
    )


def expiring(days: int) -> dict[str, Any]:
    """Return a lifecycle configuration in which objects under tmp/ expire after `days`."""
    return {
        "Rules": [
            {"ID": "old", "Status": "Enabled", "Prefix": "tmp/", "Expiration": {"Days": days}}
        ]
    }


CLASS = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "laws"},
    "provisioner": "rook-ceph.ceph.rook.io/bucket",
    "reclaimPolicy": "Delete",
    "parameters": {"objectStoreName": "laws", "objectStoreNamespace": "rook-ceph"},
}
CLAIMED = BucketClient("claimed", "ObjectBucketClaim/claimed", "claimed")
CONFIG = {
    "bucketMaxSize": "1G",
    "bucketPolicy": denying("locked"),
    "bucketLifecycle": json.dumps(expiring(30)),
}


def claimed_bucket_stats(client: Client) -> Any:
    """Return the stats of the bucket `claimed`."""
    return radosgw_admin(client, "bucket stats --bucket=claimed")


def claim_shape(client: Client) -> list[Any]:
    """Return the bucket's policy, lifecycle and quota, and the settings of its owner."""
    read = """
print(s3.get_bucket_policy(Bucket=bucket)["Policy"])
print(s3.get_bucket_lifecycle_configuration(Bucket=bucket)["Rules"])
"""
    bucket = claimed_bucket_stats(client)
    of_user = user_shape(client, bucket["owner"])[1:]  # its name has the claim's uid
    return [CLAIMED.does(read)(client), fields(bucket, "bucket_quota"), of_user]


def change_bucket(client: Client) -> None:
    """Change the bucket's policy, lifecycle and quota without the orchestrator."""
    CLAIMED.does(f"""
s3.put_bucket_policy(Bucket=bucket, Policy={denying("large")!r})
s3.put_bucket_lifecycle_configuration(Bucket=bucket, LifecycleConfiguration={expiring(1)})
""")(client)
    client.sh(f"{RADOSGW_ADMIN} quota set --bucket=claimed --quota-scope=bucket --max-size=1024")


def remove_claims_user(client: Client) -> None:
    client.sh(f"{RADOSGW_ADMIN} user rm --uid={claimed_bucket_stats(client)['owner']} --purge-data")


CLAIMS = KindCases(
    manifest=claim_manifest(
        "claimed", "laws", "rook-ceph", bucketName="claimed", additionalConfig=CONFIG
    ),
    needs=[STORE, CLASS],
    fill=CLAIMED.does(STORE_OBJECT),
    use=CLAIMED.does(USE),
    sees=SERVED,
    shape=claim_shape,
    only="hosts",
    daemons=["rgw"],
    edits={
        "quota": Edit(spec={"additionalConfig": {"maxSize": "100k"}}, sees="kept QuotaExceeded"),
        "policy": Edit(
            spec={"additionalConfig": {"bucketPolicy": denying("large")}}, sees="kept AccessDenied"
        ),
    },
    mistakes={
        "misspelt action": InvalidEdit(
            spec={"additionalConfig": {"maxSize": "1k", "bucketPolicy": denying("x", "s3:Putt")}},
            says="bucket claim rook-ceph/claimed",
        ),
        "no days": InvalidEdit(
            spec={
                "additionalConfig": {
                    "bucketPolicy": denying("large"),
                    "bucketLifecycle": json.dumps(expiring(0)),
                }
            },
            says="bucket claim rook-ceph/claimed",
        ),
    },
    by_hand={
        "bucket and user removed": ManualChange(
            do=remove_claims_user, says="is gone", loses_data=True
        ),
        "Secret deleted": delete_objects("secret/claimed", "configmap/claimed"),
        "settings": ManualChange(
            do=change_bucket, says="bucketMaxSize, bucketPolicy, bucketLifecycle"
        ),
        "key revoked": ManualChange(
            do=lambda client: revoke_key(client, claimed_bucket_stats(client)["owner"]),
            says="differs in keys",
        ),
    },
)
# By default, the operator allows only the quotas of the user.
CLAIMS_OF_TENANTS = replace(
    CLAIMS,
    only="kubernetes",
    manifest=claim_manifest("claimed", "laws", "rook-ceph", bucketName="claimed"),
    shape=lambda client: user_shape(client, claimed_bucket_stats(client)["owner"])[1:],
    edits={"quota": CLAIMS.edits["quota"]},
    mistakes={"other bucket": InvalidEdit(spec={"bucketName": "other"}, says="cannot change")},
    by_hand={name: case for name, case in CLAIMS.by_hand.items() if name != "settings"},
)


def topic(name: str) -> dict[str, Any]:
    """Return a persistent CephBucketTopic whose opaque data is its name.

    The gateway sends to itself and refuses the events, so they stay in the topic's queue.
    """
    return make_manifest(
        "CephBucketTopic",
        name,
        objectStoreName="laws",
        objectStoreNamespace="rook-ceph",
        persistent=True,
        opaqueData=name,
        endpoint={"http": {"uri": f"http://127.0.0.1:{PORT}/no-bucket?a=b%20c+d&e"}},
    )


def events(client: Client, *topics: str) -> list[str]:
    """Store an object, and return the opaque data of each event about it."""
    key = f"{uuid.uuid4()}.jpg"
    WATCHED.does(f"assert put(bucket, {key!r}, b'x') == 'stored'")(client)
    queues = (radosgw_admin(client, f"topic dump --topic={name}") for name in topics)
    queued = (entry["entry"]["event"] for queue in queues for entry in queue)
    return [event["opaqueData"] for event in queued if event["s3"]["object"]["key"] == key]


def subscription(name: str, event: str) -> Callable[[Client], str]:
    """Return an action that subscribes the bucket `watched` to the topic `first` through S3."""
    configuration = {"Id": name, "TopicArn": "arn:aws:sns:laws::first", "Events": [event]}
    return WATCHED.does(f"""s3.put_bucket_notification_configuration(
    Bucket=bucket, NotificationConfiguration={{"TopicConfigurations": [{configuration}]}})""")


WATCHED = BucketClient("watched", "ObjectBucketClaim/watched", "watched")
WATCHED_CLAIM = merge_patched(
    claim_manifest("watched", "laws", "rook-ceph", bucketName="watched"),
    {"metadata": {"labels": {"bucket-notification-uploads": "uploads"}}},
)
UNSUBSCRIBE = f"{RADOSGW_ADMIN} notification rm --bucket=watched"
TOPICS = KindCases(
    manifest=topic("first"),
    needs=[STORE, CLASS, WATCHED_CLAIM],
    fill=subscription("own", "s3:ObjectCreated:*"),
    empty=UNSUBSCRIBE,
    use=lambda client: events(client, "first"),
    sees=["first"],
    shape=lambda client: fields(
        radosgw_admin(client, "topic get --topic=first"), "dest", "opaqueData"
    ),
    daemons=["rgw"],
    edits={"opaque data": Edit(spec={"opaqueData": "a&b=%41 +"}, sees=["a&b=%41 +"])},
    mistakes={
        "password without TLS": InvalidEdit(
            spec={"endpoint": {"http": {"uri": f"http://me:word@127.0.0.1:{PORT}/no-bucket"}}},
            says="only over HTTPS",
        ),
    },
    by_hand={
        "removed": ManualChange(
            do=f"{RADOSGW_ADMIN} topic rm --topic=first", says="is gone", loses_data=True
        ),
        "changed": ManualChange(
            do=BucketClient(user="rgw-admin-ops-user").does("""sns.set_topic_attributes(
    TopicArn="arn:aws:sns:laws::first", AttributeName="OpaqueData", AttributeValue="other")"""),
            says="opaqueData",
        ),
    },
)

NOTIFICATIONS = KindCases(
    manifest=make_manifest("CephBucketNotification", "uploads", topic="first"),
    needs=[STORE, CLASS, WATCHED_CLAIM, topic("first"), topic("second")],
    use=lambda client: events(client, "first", "second"),
    sees=["first"],
    shape=f"{RADOSGW_ADMIN} notification list --bucket=watched",
    daemons=["rgw"],
    edits={
        "topic": Edit(spec={"topic": "second"}, sees=["second"]),
        "filter": Edit(
            spec={"filter": {"keyFilters": [{"name": "suffix", "value": ".png"}]}}, sees=[]
        ),
    },
    mistakes={
        "unknown topic": InvalidEdit(spec={"topic": "third"}, says="third"),
        "event of a later Ceph": InvalidEdit(
            spec={"topic": "second", "events": ["s3:ObjectRestore:*"]},
            says="notification rook-ceph/uploads",
        ),
    },
    by_hand={
        "removed": ManualChange(do=UNSUBSCRIBE, says="is gone"),
        "changed": ManualChange(
            do=subscription("uploads", "s3:ObjectRemoved:*"), says="differs in events"
        ),
    },
)

ROWS = [STORES, USERS, ACCOUNTS, CLAIMS, CLAIMS_OF_TENANTS, TOPICS, NOTIFICATIONS]
