"""The topics and notifications of docs/notifications.md on hosts. The tests follow each other.

`east` is a cluster on one host. `events.RECEIVER_SCRIPT` is an HTTP server whose output goes to
OUTPUT. `events.PASSWORD_IN_URI` and `events.PASSWORD_IN_SECRET` are the passwords of the topics
`hook` (HTTP) and `stream` (Kafka).
"""

import base64
import copy
import json
import shlex
from collections.abc import Iterator
from typing import Any

import boto3
import pytest
from botocore.config import Config

from tests import guides
from tests.applications import buckets, events
from tests.applications.buckets import BucketClient
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster
from tests.waiting import eventually

pytestmark = pytest.mark.long

UNIT, OUTPUT = "event-receiver", "/run/received-events"
ZONE = [f"--rgw-{part}=buckets" for part in ("realm", "zonegroup", "zone")]
CLEARTEXT = {"rgw_allow_notification_secrets_in_cleartext": "true"}
HOOK = "arn:aws:sns:buckets::hook"
ONLY_IN_KUBERNETES = [
    manifest
    for manifest in guides.manifests_in_page("cosi-and-nvmeof.md")
    if manifest["kind"] != "CephBlockPool"
]


@pytest.fixture(scope="module")
def manifests(east: SmallCluster) -> dict[str, Any]:
    """Return the guide's manifests by name.

    `buckets` is the store, `uploads` the bucket claim.
    """
    by_name = events.guide_manifests(east.address)
    by_name["buckets"]["spec"]["gateway"]["rgwConfig"] = CLEARTEXT
    by_name["hook"]["spec"]["opaqueData"] = 'a&b=<"c +d">'
    return by_name


@pytest.fixture(scope="module", autouse=True)
def first_run(east: SmallCluster, manifests: dict[str, Any]) -> Iterator[str]:
    """Start the receiver, apply the manifests, and yield the output of that run."""
    start = ("systemd-run", f"--unit={UNIT}", f"--property=StandardOutput=truncate:{OUTPUT}")
    east.ssh(shlex.join((*start, "python3", "-c", events.RECEIVER_SCRIPT)))
    east.write_inventory(ceph_secrets={"kafka-login": events.LOGIN})
    try:
        yield east.run([*manifests.values(), *ONLY_IN_KUBERNETES])
    finally:
        east.ssh("systemctl", "stop", UNIT)
        east.write_inventory()
    topics = (f"cephbt/{name}" for name in topic_names(east))
    delete_resources(east, *topics, "obc/uploads")
    delete_resources(east, "CephObjectStore/buckets")


@pytest.fixture(scope="module")
def uploads_client(east: SmallCluster, first_run: str) -> Iterator[BucketClient]:
    """Yield an S3 client with the bucket and the keys of the claim `uploads`."""
    application = BucketClient(
        buckets.parse_env_file(east.ssh("cat", "/etc/ceph/buckets/default/uploads.env"))
    )
    eventually(lambda: "listening" in east.ssh("cat", OUTPUT), pause=0.5)
    yield application
    for s3_object in application.s3.list_objects(Bucket=application.bucket).get("Contents", ()):
        application.s3.delete_object(Bucket=application.bucket, Key=s3_object["Key"])


def admin(cluster: SmallCluster, *words: str) -> Any:
    """Run `radosgw-admin` in the store's zone, and return its parsed answer."""
    return json.loads(cluster.ssh("radosgw-admin", *words, *ZONE))


def topic_names(cluster: SmallCluster) -> list[str]:
    return sorted(topic["name"] for topic in admin(cluster, "topic", "list"))


def delete_resources(cluster: SmallCluster, *names: str) -> None:
    assert_succeeded(cluster.orchestrator("delete", "--yes", *names))


def notification_ids(application: BucketClient) -> list[str]:
    """Return the ids of the notifications that the application's bucket has."""
    configuration = application.s3.get_bucket_notification_configuration(Bucket=application.bucket)
    return sorted(
        notification["Id"] for notification in configuration.get("TopicConfigurations", ())
    )


def add_notification_by_s3(application: BucketClient, name: str) -> None:
    """Add a notification to the bucket through S3, without the orchestrator."""
    own = {"Id": name, "TopicArn": HOOK, "Events": ["s3:ObjectRemoved:*"]}
    application.s3.put_bucket_notification_configuration(
        Bucket=application.bucket, NotificationConfiguration={"TopicConfigurations": [own]}
    )


def test_the_server_receives_the_events_that_pass_the_filters(east, uploads_client):
    for key, color, project in (
        ("all.jpg", "blue", "sky"),
        ("key.png", "blue", "sky"),
        ("metadata.jpg", "red", "sky"),
        ("tag.jpg", "blue", "sea"),
    ):
        marks = {"Metadata": {"color": color}, "Tagging": f"project={project}"}
        uploads_client.s3.put_object(Bucket=uploads_client.bucket, Key=key, Body=b"x", **marks)

    output = east.ssh("cat", OUTPUT)

    assert events.keys_by_notification(output) == {
        "changes": ["all.jpg", "key.png", "metadata.jpg", "tag.jpg"],
        "pictures": ["all.jpg"],
    }
    first = events.parse_events(output)[0]
    assert (first["eventName"], first["opaqueData"]) == ("ObjectCreated:Put", 'a&b=<"c +d">')
    assert base64.b64decode(first["login"].split()[1]).decode() == f"hook:{events.PASSWORD_IN_URI}"


def test_passwords_reach_ceph_and_nothing_else(east, first_run):
    stream = admin(east, "topic", "get", "--topic=stream")["dest"]
    assert stream["push_endpoint"].startswith(f"kafka://producer:{events.PASSWORD_IN_SECRET}@")
    assert "use-ssl=true" in stream["push_endpoint_args"]
    stored = (path.read_text(errors="replace") for path in east.state.rglob("*") if path.is_file())
    on_host = east.ssh("journalctl --no-pager; ceph config-key dump; cat /var/log/ceph/*.log")
    for text in (first_run, on_host, *stored):
        assert not [
            password
            for password in (events.PASSWORD_IN_URI, events.PASSWORD_IN_SECRET)
            if password in text
        ]


def test_nothing_is_left_to_do_and_two_kinds_have_no_equivalent(east, manifests, first_run):
    planned = east.orchestrator("plan", documents=[*manifests.values(), *ONLY_IN_KUBERNETES])
    assert planned.code == 0, planned.text
    for text in (" ".join(output.split()) for output in (planned.text, first_run)):
        assert "CephCOSIDriver ceph-cosi-driver has no equivalent on hosts" in text
        assert "CephNVMeOFGateway blocks has no equivalent on hosts" in text


def test_a_removed_label_removes_only_its_own_configuration(east, manifests, uploads_client):
    add_notification_by_s3(uploads_client, "of-the-application")
    manifests["uploads"] = events.with_notifications(manifests["uploads"], "changes")
    east.run(list(manifests.values()))
    assert notification_ids(uploads_client) == ["changes", "of-the-application"]


def test_changes_arrive_and_what_others_made_is_not_taken(east, manifests, uploads_client):
    """Edits of topics are applied. An application's notification is changed only with consent."""
    add_notification_by_s3(uploads_client, "pictures")
    east.write_inventory(ceph_secrets={"kafka-login": events.LOGIN | {"password": "changed"}})
    manifests["hook"]["spec"] |= {"opaqueData": "queued", "persistent": True}
    rival = copy.deepcopy(manifests["hook"])
    rival["metadata"]["namespace"] = "another"
    both = manifests | {
        "uploads": events.with_notifications(manifests["uploads"], "changes", "pictures")
    }

    rehearsed = east.orchestrator("plan", "--diff", documents=list(manifests.values()))
    assert "write topic default/hook" in rehearsed.text
    assert events.PASSWORD_IN_URI not in rehearsed.text
    assert admin(east, "topic", "get", "--topic=hook")["opaqueData"] != "queued"
    done = east.orchestrator("run", "--output", "plain", documents=[*both.values(), rival])

    assert done.code != 0
    assert "it exists already and was not created here" in " ".join(done.text.split())
    assert (
        "producer:changed@"
        in admin(east, "topic", "get", "--topic=stream")["dest"]["push_endpoint"]
    )
    uploads_client.put("later", b"x")
    eventually(lambda: '"queued"' in east.ssh("cat", OUTPUT), pause=1)
    both["pictures"]["metadata"]["annotations"] = {
        "ceph-orchestrator/take-over": "yes-change-its-settings"
    }
    east.run(list(both.values()))
    delete_resources(east, "cephbn/pictures")


def test_a_deleted_notification_and_a_deleted_topic_leave_ceph(east, uploads_client):
    delete_resources(east, "cephbn/changes", "cephbt/stream")
    assert notification_ids(uploads_client) == ["of-the-application"]
    assert topic_names(east) == ["hook"]


def test_the_topic_of_another_user_is_never_changed_or_deleted(east, manifests, uploads_client):
    """Our record still names the topic, but an application has made its own under that name."""
    east.ssh("radosgw-admin", "topic", "rm", "--topic=hook", *ZONE)
    sns = boto3.client(
        "sns",
        "buckets",
        endpoint_url=uploads_client.s3.meta.endpoint_url,
        aws_access_key_id=uploads_client.variables["AWS_ACCESS_KEY_ID"],
        aws_secret_access_key=uploads_client.variables["AWS_SECRET_ACCESS_KEY"],
        config=Config(proxies={}),
    )
    sns.create_topic(
        Name="hook", Attributes={"push-endpoint": f"http://{east.address}:{events.PORT}"}
    )
    theirs = admin(east, "topic", "get", "--topic=hook")
    key = "ceph-orchestrator/made/CephBucketTopic/buckets/default/hook"
    record = east.ssh("ceph", "config-key", "get", key)
    try:
        refused = east.orchestrator("run", documents=[manifests["buckets"], manifests["hook"]])
        assert refused.code != 0
        assert "it exists already and was not created here" in " ".join(refused.text.split())
        east.ssh("ceph", "config-key", "set", key, shlex.quote(record))  # the run has dropped it
        delete_resources(east, "cephbt/hook")
        assert admin(east, "topic", "get", "--topic=hook") == theirs
    finally:
        sns.delete_topic(TopicArn=HOOK)
