"""The topics and notifications of docs/notifications.md in Kubernetes.

The store has HTTPS, because Ceph takes passwords only over it. The tests follow each other.

`ceph_site` is the example's healthy cluster.
"""

import base64
import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from lab import podman
from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests.applications import events, put_object
from tests.kubernetes.site import TOOLBOX, Site
from tests.waiting import eventually

pytestmark = [
    pytest.mark.kubernetes,
    pytest.mark.long,
    pytest.mark.usefixtures("lab", "site_with_notifications"),
]

RECEIVER, CERTIFICATE = "pod/event-receiver", "certificate-of-buckets"
TENANT = ("--namespace", "default")
ZONE = [f"--rgw-{part}=buckets" for part in ("realm", "zonegroup", "zone")]
OUR_RESOURCES = ("cephbt/hook", "cephbt/stream", "cephbn/changes", "cephbn/pictures")
CREATE_TOPIC = """
import sys, boto3, botocore.config
direct = botocore.config.Config(proxies={})
sns = boto3.client("sns", "buckets", endpoint_url=sys.argv[1], config=direct)
sns.create_topic(Name=sys.argv[2])
"""

Put = Callable[[str], list[str]]


def start_receiver(site: Site) -> str:
    """Start the pod that receives the events, and return its address."""
    image = site.get(TOOLBOX)["spec"]["template"]["spec"]["containers"][0]["image"]
    program = ("--command", "--", "python3", "-c", events.RECEIVER_SCRIPT)
    site.kubectl("run", RECEIVER.removeprefix("pod/"), f"--image={image}", *program)
    site.kubectl("wait", RECEIVER, "--for=condition=Ready", "--timeout=100s")
    return str(site.get(RECEIVER)["status"]["podIP"])


def create_secrets(site: Site, folder: Path) -> None:
    key, certificate = folder / "key", folder / "certificate"
    request = ("req", "-x509", "-nodes", "-newkey", "rsa:2048", "-subj", "/CN=buckets")
    files = ("-keyout", str(key), "-out", str(certificate))
    subprocess.run(["openssl", *request, *files], check=True, capture_output=True)
    site.kubectl("create", "secret", "tls", CERTIFICATE, f"--cert={certificate}", f"--key={key}")
    login = (f"--from-literal={name}={value}" for name, value in events.LOGIN.items())
    site.kubectl("create", "secret", "generic", "kafka-login", *login, *TENANT)


@pytest.fixture(scope="module")
def site_with_notifications(
    ceph_site: Site, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[None]:
    """Start the receiver, and apply the store and the tenant's claim, topics and notifications."""
    manifests = events.guide_manifests(start_receiver(ceph_site))
    create_secrets(ceph_site, tmp_path_factory.mktemp("certificate"))
    store, storage_class, *of_tenant = manifests.values()
    store["spec"]["gateway"] |= {"securePort": 8443, "sslCertificateRef": CERTIFICATE}
    admins, tenants = yaml.safe_dump_all([store, storage_class]), yaml.safe_dump_all(of_tenant)
    ceph_site.kubectl("apply", "--filename", "-", stdin=admins)
    ceph_site.kubectl("apply", "--filename", "-", *TENANT, stdin=tenants)
    yield
    ceph_site.kubectl("delete", RECEIVER, f"secret/{CERTIFICATE}", "--now", "--wait=false")
    ceph_site.kubectl("delete", "--ignore-not-found", "--filename", "-", *TENANT, stdin=tenants)
    ceph_site.kubectl("delete", "secret/kafka-login", *TENANT)
    ceph_site.kubectl("delete", "--filename", "-", stdin=admins, timeout=300)
    ceph_site.wait_until_healthy()


@pytest.fixture
def put(ceph_site: Site, lab: Cluster) -> Put:
    """Return a function that uploads an object.

    The function returns the notifications that sent an event about the object.
    """

    def put_and_look(key: str) -> list[str]:
        as_application(ceph_site, lab, [put_object.__file__], bucket_name(ceph_site), key)
        notifications = eventually(lambda: received_notifications(ceph_site, key), 30, pause=0.5)
        return sorted(notifications)

    return put_and_look


def as_application(site: Site, lab: Cluster, program: list[str], *arguments: str) -> None:
    """Run a Python program with the claim's keys. Its first argument is the gateway's URL."""
    secret = site.get("secret/uploads", *TENANT)["data"]
    keys = {name: base64.b64decode(value).decode() for name, value in secret.items()}
    url = f"http://{site.get('service/rook-ceph-rgw-buckets')['spec']['clusterIP']}:8081"
    pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
    inside = ("nsenter", "--target", pid.strip(), "--net", sys.executable, *program)
    subprocess.run([*inside, url, *arguments], check=True, env=os.environ | keys)


def received_notifications(site: Site, key: str) -> list[str]:
    """Return the notifications from which the receiver has an event about the object `key`."""
    keys_by_name = events.keys_by_notification(site.kubectl("logs", RECEIVER))
    return [name for name, keys in keys_by_name.items() if key in keys]


def bucket_name(site: Site) -> str:
    return str(site.get("configmap/uploads", *TENANT)["data"]["BUCKET_NAME"])


def admin(site: Site, *words: str) -> Any:
    """Run radosgw-admin in the store's zone and return its JSON."""
    return json.loads(site.toolbox("radosgw-admin", *words, *ZONE))


def notifications_in_ceph(site: Site) -> list[str]:
    """Return the notifications that Ceph has for the bucket."""
    notifications = admin(site, "notification", "list", f"--bucket={bucket_name(site)}")[
        "notifications"
    ]
    return sorted(notification["Id"] for notification in notifications)


def statuses(site: Site) -> dict[str, Any]:
    """Return the status of each topic and notification, by name."""
    resources = site.get(*OUR_RESOURCES, *TENANT)["items"]
    return {resource["metadata"]["name"]: resource.get("status", {}) for resource in resources}


def test_a_pod_receives_an_event(ceph_site: Site, put: Put) -> None:
    def ready(found: dict[str, Any]) -> bool:
        return {status.get("phase") for status in found.values()} == {"Ready"}

    status_by_name = eventually(lambda: statuses(ceph_site), 240, until=ready, pause=2)

    assert status_by_name["hook"]["ARN"] == "arn:aws:sns:buckets::hook"
    assert [secret["name"] for secret in status_by_name["stream"]["secrets"]] == ["kafka-login"]
    assert put("first.jpg") == ["changes", "pictures"]


def test_passwords_reach_ceph_and_nothing_else(ceph_site: Site) -> None:
    stream = admin(ceph_site, "topic", "get", "--topic=stream")["dest"]
    assert stream["push_endpoint"].startswith(f"kafka://producer:{events.PASSWORD_IN_SECRET}@")
    kubernetes_events = ceph_site.kubectl("get", "events", "--all-namespaces", "--output", "json")
    for text in (
        kubernetes_events,
        ceph_site.kubectl("logs", demo.OPERATOR),
        json.dumps(statuses(ceph_site)),
    ):
        assert not [
            password
            for password in (events.PASSWORD_IN_URI, events.PASSWORD_IN_SECRET)
            if password in text
        ]


def test_a_removed_label_stops_its_events(ceph_site: Site, put: Put) -> None:
    ceph_site.kubectl("label", "obc/uploads", "bucket-notification-pictures-", *TENANT)
    eventually(lambda: notifications_in_ceph(ceph_site) == ["changes"], pause=2)
    assert put("second.jpg") == ["changes"]


def test_a_deleted_notification_and_a_deleted_topic_leave_ceph(ceph_site: Site) -> None:
    ceph_site.kubectl("delete", "cephbn/changes", "cephbt/stream", *TENANT)
    assert notifications_in_ceph(ceph_site) == []
    assert [topic["name"] for topic in admin(ceph_site, "topic", "list")] == ["hook"]


def test_a_tenant_cannot_change_or_delete_an_applications_topic(
    ceph_site: Site, lab: Cluster
) -> None:
    as_application(ceph_site, lab, ["-c", CREATE_TOPIC], "theirs")
    before = admin(ceph_site, "topic", "get", "--topic=theirs")
    consent = {"ceph-orchestrator/take-over": "yes-change-its-settings"}
    rival = ceph_site.get("cephbt/hook", *TENANT) | {
        "metadata": {"name": "theirs", "annotations": consent}
    }
    ceph_site.kubectl("create", "--filename", "-", *TENANT, stdin=json.dumps(rival))
    eventually(lambda: "another user" in str(ceph_site.get("cephbt/theirs", *TENANT)), 120, pause=2)
    ceph_site.kubectl("delete", "cephbt/theirs", *TENANT)
    assert admin(ceph_site, "topic", "get", "--topic=theirs") == before
