"""Objects of the largest size that Kubernetes stores leave the operator within its memory.

A shape is one way to make an object large. The fixture `scene` creates objects (see
test_bad_objects.py), and `scene.expect` waits for an error in an object's status. The fixture
`ready_site` starts the operator with a ready cluster. `OperatorProcess` runs it as a separate
process.
"""

import base64
import json
import re
import subprocess
import sys
import time
import uuid
from functools import partial
from itertools import cycle, islice
from pathlib import Path

import pytest
import urllib3

from orchestrator.controller.informers import Informer, WatchSpec
from orchestrator.controller.object_changes import cluster_view
from orchestrator.shared.well_known import PROVISIONER_LABEL
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, connect
from tests.integration.apiserver import test_bad_objects as bad
from tests.integration.apiserver import test_pools as pools
from tests.integration.apiserver.site import Site, install_crds
from tests.integration.apiserver.test_bad_objects import CLAIM, TOPIC, USER, api_kind
from tests.integration.apiserver.test_process import OperatorProcess
from tests.waiting import eventually

ready_site = pools.ready_site
scene = bad.scene
NOTIFICATION = "CephBucketNotification"
LIMIT_MIB = 1024
WIDE_CHARACTER = "\N{GRINNING FACE}"
"""With one such character, Python needs four bytes for each of the text."""


def managed_fields(count):
    """Return `metadata.managedFields` with `count` long field names."""
    fields = {"f:spec": {f"f:{number:060}": {} for number in range(count)}}
    entry = {"manager": "tenant", "operation": "Apply", "apiVersion": "ceph.rook.io/v1"}
    return [{**entry, "fieldsType": "FieldsV1", "fieldsV1": fields}]


def large_shapes(share):
    """Return (kind, spec, metadata, status) for each way to fill a share of 1.5 MiB."""
    maps = [{}] * int(450_000 * share)
    labels = {f"{number:063}": "v" * 63 for number in range(int(7_000 * share))}
    texts = {f"{number}": WIDE_CHARACTER + "a" * 16_000 for number in range(int(85 * share))}
    documents = {"bucketPolicy": "a" * 250_000, "bucketLifecycle": "a" * 250_000}
    return (
        (CLAIM, {"additionalConfig": {"a": maps}}, {}, None),
        (CLAIM, {"additionalConfig": texts}, {}, None),
        (CLAIM, {"additionalConfig": documents}, {}, None),  # the most that is not cut
        (USER, {"keys": [{}] * 2000, "displayName": "a" * int(1_400_000 * share)}, {}, None),
        (USER, {}, {"labels": labels}, None),
        (TOPIC, {"opaqueData": WIDE_CHARACTER + "a" * int(1_400_000 * share)}, {}, None),
        (TOPIC, {}, {"managedFields": managed_fields(int(20_000 * share))}, None),
        (NOTIFICATION, {}, {}, {"mine": maps}),
    )


SHAPE_INDEXES = (0, 7, 6, 4, *islice(cycle((1, 2, 3, 5)), 196))
"""The shapes of the long test's 200 objects.

Those with many small values cost the API server up to 100 MB each, so there is one of each. The
operator pays for them only while it parses their page.
"""


def create_large_object(scene, name, shape):
    """Create an object of this shape, with its status and, for a claim, its other objects."""
    kind, spec, meta, status = shape
    connection = scene.site.connection
    spec = {**spec, "clusterNamespace": scene.site.namespace} if kind == USER else spec
    raw = scene.create(kind, name, spec, **meta)
    if status:
        connection.replace(api_kind(kind), {**raw, "status": status}, subresource="status")
    if kind == CLAIM:
        create_parts(connection, raw)


def create_parts(connection, claim):
    """Create the Secret and the ConfigMap of a bucket claim, with 1 MB of data each."""
    name = claim["metadata"]["name"]
    namespace = claim["metadata"]["namespace"]
    uid = claim["metadata"]["uid"]
    meta = {
        "name": name,
        "namespace": namespace,
        "labels": {PROVISIONER_LABEL: "x"},
        "ownerReferences": [
            {"apiVersion": claim["apiVersion"], "kind": CLAIM, "name": name, "uid": uid}
        ],
    }
    text = WIDE_CHARACTER + "a" * 1_000_000
    data = {"AWS_SECRET_ACCESS_KEY": base64.b64encode(text.encode()).decode()}
    connection.create(SECRET, {"metadata": meta, "data": data})
    connection.create(CONFIG_MAP, {"metadata": meta, "data": {"BUCKET_NAME": text}})


def store_in_etcd(plane, site, name, shape):
    """Store a tenant's object as the server would, which needs seconds to admit each."""
    kind_name, spec, meta, status = shape
    kind = bad.KINDS[kind_name]
    cluster = {"clusterNamespace": site.namespace} if kind.name == USER else {}
    raw = {
        "apiVersion": kind.api_version,
        "kind": kind.name,
        "metadata": {
            "name": name,
            "namespace": "tenant",
            "uid": str(uuid.uuid4()),
            "generation": 1,
            "creationTimestamp": "2026-01-01T00:00:00Z",
            "annotations": {bad.CLUSTER_NAMESPACE: site.namespace},
            **meta,
        },
        "spec": {**bad.valid_spec(site, kind.name), **cluster, **spec},
        **({"status": status} if status else {}),
    }
    texts = {
        "key": f"/registry/{kind.group}/{kind.resource}/tenant/{name}",
        "value": json.dumps(raw, separators=(",", ":")),
    }
    body = {part: base64.b64encode(text.encode()).decode() for part, text in texts.items()}
    url = f"http://{plane.where.loopback}:2379/v3/kv/put"
    assert "header" in urllib3.request("POST", url, json=body, timeout=60).json()
    return raw


def test_lists_and_watches_keep_only_excerpts_and_no_write_loses_a_field(scene, request):
    site = scene.site
    cases = list(enumerate(large_shapes(0.05)))
    kinds = {shape[0] for _, shape in cases}
    event_sizes = []
    informers = [
        Informer(
            site.connection,
            WatchSpec(
                kind=api_kind(kind),
                compared_fields=cluster_view,
                namespace=site.namespace,
                metadata_only=True,
            ),
            lambda _news, raw: event_sizes.append(len(json.dumps(raw))),
        )
        for kind in kinds
    ]
    for informer in informers:
        informer.start()
        request.addfinalizer(informer.stop)
    eventually(lambda: all(informer.synced.is_set() for informer in informers))
    # At this share, shapes 1 and 2 are within the limits, so the operator would not cut them.
    oversized = [(number, shape) for number, shape in cases if number not in {1, 2}]
    for number, shape in oversized:
        create_large_object(scene, f"large-{number}", shape)
    before = {number: scene.get(shape[0], f"large-{number}") for number, shape in oversized}

    listed = [raw for kind in kinds for raw in site.connection.list(api_kind(kind), site.namespace)]
    listed += site.connection.list(SECRET, site.namespace, labels=PROVISIONER_LABEL)
    eventually(lambda: len(event_sizes) >= len(oversized))
    assert len(listed) == len(oversized) + 1
    listed_sizes = [len(json.dumps(raw)) for raw in listed if "labels" not in raw["metadata"]]
    assert max(*event_sizes, *listed_sizes) < 2000

    request.getfixturevalue("ready_site")
    for number, (kind, _, _, status) in oversized:
        eventually(lambda: scene.get(kind, f"large-{number}").get("status", {}).get("phase"))  # noqa: B023
        after = scene.get(kind, f"large-{number}")
        assert after["spec"] == before[number]["spec"]
        assert after["metadata"].get("labels") == before[number]["metadata"].get("labels")
        assert after["status"].items() >= (status or {}).items()
    scene.expect(CLAIM, "large-0", "spec.additionalConfig: has more than 1,000 values")


def peak_mib(status: str) -> int:
    """Return the peak resident memory in MiB from the text of /proc/PID/status."""
    return int(re.search(r"VmHWM:\s+(\d+)", status)[1]) // 1024


READER = """
import sys
from pathlib import Path
from orchestrator.stores.kubernetes import children, connection
list(children.not_ready(connection.connect(Path(sys.argv[1])), "rook-ceph"))
print(Path("/proc/self/status").read_text())
"""


@pytest.mark.long
def test_two_hundred_of_the_largest_objects_leave_the_operator_under_its_limit(
    new_control_plane, tmp_path, request, monkeypatch
):
    monkeypatch.setenv("USUAL_LEASE", "yes")
    plane = new_control_plane()
    connection = connect(plane.kubeconfig)
    install_crds(connection)
    site = Site(connection, "rook-ceph", tmp_path).create_namespace()
    Site(connection, "tenant", tmp_path).create_namespace()
    site.apply()

    def start(name):
        operator = OperatorProcess(name, tmp_path / name, site, plane.kubeconfig).start()
        request.addfinalizer(lambda: (operator.process.kill(), operator.process.wait()))
        return operator

    def serve_a_pool(name):
        began = time.monotonic()
        pools.create_pool(site, name, replicated={"size": 3})
        eventually(lambda: pools.is_pool_in_phase(site, name, "Ready"), 300, pause=1)
        print(f"{name}: ready after {time.monotonic() - began:.0f} s")  # noqa: T201

    shapes = large_shapes(share=1)
    for number, shape_index in enumerate(SHAPE_INDEXES):
        raw = store_in_etcd(plane, site, f"large-{number}", shapes[shape_index])
        if number % 8 == 0:
            create_parts(connection, raw)
    store_in_etcd(plane, site, "small", (USER, {}, {}, None))
    operator = start("operator")
    serve_a_pool("first")
    serve_a_pool("second")

    # A small object gets its status only from a pass that has read all the large ones.
    get_small_user = partial(connection.get, api_kind(USER), "tenant", "small")
    eventually(lambda: get_small_user().get("status"), 1800, pause=5)
    peak = peak_mib(Path(f"/proc/{operator.process.pid}/status").read_text())
    print(f"the operator: {peak} MiB at most")  # noqa: T201
    assert peak < LIMIT_MIB / 2  # Ansible runs in the same container
    assert site.is_ready()
    command = [sys.executable, "-c", READER, plane.kubeconfig]
    reader = subprocess.run(command, capture_output=True, text=True, check=True)
    print(f"the command line: {peak_mib(reader.stdout)} MiB at most")  # noqa: T201
    assert peak_mib(reader.stdout) < LIMIT_MIB / 2
