"""Whatever is wrong with one object or one Secret, that object fails alone.

The fixture `ready_site` is a `Site` (the test's namespace) with a running operator and a ready
CephCluster on simulated hosts. A test that requests it late creates its objects before the operator
starts. `pools` has the helpers of test_pools.py. `CHILDREN` are all kinds besides CephCluster, and
`TENANTS` those that may be in another namespace than their cluster.
"""

import base64
import threading
from dataclasses import replace
from functools import partial
from itertools import product

import pytest
from kubernetes.client.exceptions import ApiException

from orchestrator.controller.resources import object_passes, outages, tenant_reads
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.plan import ObjectPlan
from orchestrator.status import condition_times
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.connection import (
    SECRET,
    Connection,
    Kind,
)
from orchestrator.stores.kubernetes.finder import CLUSTER_NAMESPACE
from tests.integration.apiserver import test_pools as pools
from tests.unit.kinds.test_field_effects import VALID_SPECS
from tests.waiting import eventually

ready_site = pools.ready_site
KINDS = {kind.name: kind for kind in CHILDREN}
USER = "CephObjectStoreUser"
TOPIC = "CephBucketTopic"
CLAIM = "ObjectBucketClaim"
TENANTS = [kind.name for kind in CHILDREN if kind.cluster_namespace]
DEFECT = "the orchestrator has failed on it (ZeroDivisionError in apiserver/test_bad_objects.py"


def api_kind(name):
    return Kind(KINDS[name].api_version, name)


def valid_spec(site, kind):
    """Return a valid spec for the kind with this name."""
    spec = VALID_SPECS.get(kind, {"storageClassName": "a", "bucketName": "abc"})
    return {**spec, "objectStoreNamespace": site.namespace} if kind == TOPIC else spec


class Scene:
    """Creates objects for one cluster, and takes them away again."""

    def __init__(self, site):
        self.site = site
        self._created = []

    def create(self, kind, name, spec=None, namespace="", **meta):
        namespace = namespace or self.site.namespace
        metadata = {
            "name": name,
            "namespace": namespace,
            "annotations": {CLUSTER_NAMESPACE: self.site.namespace},
            "finalizers": [KINDS[kind].finalizer],
            **meta,
        }
        body = {"apiVersion": KINDS[kind].api_version, "kind": kind, "metadata": metadata}
        spec = {**valid_spec(self.site, kind), **(spec or {})}
        self._created.append((kind, namespace, name))
        return self.site.connection.create(api_kind(kind), {**body, "spec": spec})

    def get(self, kind, name):
        return self.site.connection.get(api_kind(kind), self.site.namespace, name)

    def refusal(self, kind, name):
        """Return why the object has failed or is not deleted yet, or "" if it does not say."""
        ready = condition_times.find_condition(self.get(kind, name).get("status", {}), "Ready")
        return ready["message"] if ready.get("reason") in {"ReconcileFailed", "Deleting"} else ""

    def expect(self, kind, name, phrase):
        """Wait until the object's `refusal` contains this phrase."""
        eventually(partial(self.refusal, kind, name), until=lambda text: text and phrase in text)

    def serve_a_pool(self, name="good"):
        """Create a valid pool and wait until it is ready, to show that the operator works."""
        pools.create_pool(self.site, name, replicated={"size": 3})
        eventually(lambda: pools.is_pool_in_phase(self.site, name, "Ready"))

    def clear(self):
        """Delete all created objects, without waiting for their finalizers."""
        for kind, namespace, name in self._created:
            if self.site.connection.get(api_kind(kind), namespace, name):
                no_finalizers = {"metadata": {"finalizers": None}}
                self.site.connection.patch(api_kind(kind), namespace, name, no_finalizers)
                self.site.connection.delete(api_kind(kind), namespace, name)


@pytest.fixture
def scene(site):
    new_scene = Scene(site)
    yield new_scene
    new_scene.clear()


def kafka_topic_spec(field, name):
    """Return the spec of a topic whose Kafka `field` refers to the Secret `name`."""
    refs = {f"{part}SecretRef": {"name": "sound", "key": "k"} for part in ("user", "password")}
    endpoint = {"uri": "kafka://a", "useSSL": True, **refs, field: {"name": name, "key": "k"}}
    return {"endpoint": {"kafka": endpoint}}


def user_spec_with_keys(field, name):
    """Return the spec of a user whose key `field` refers to the Secret `name`."""
    refs = {f"{part}KeyRef": {"name": "sound", "key": "k"} for part in ("access", "secret")}
    return {"keys": [{**refs, field: {"name": name, "key": "k"}}]}


SECRET_REFERENCES = (
    (TOPIC, partial(kafka_topic_spec, "userSecretRef")),
    (TOPIC, partial(kafka_topic_spec, "passwordSecretRef")),
    (USER, partial(user_spec_with_keys, "accessKeyRef")),
    (USER, partial(user_spec_with_keys, "secretKeyRef")),
)
REFERENCES = (
    *SECRET_REFERENCES,
    (USER, lambda name: {"store": name}),
    (TOPIC, lambda name: {"objectStoreName": name}),
    (CLAIM, lambda name: {"storageClassName": name}),
    ("CephBucketNotification", lambda name: {"topic": name}),
)
INVALID_NAMES = ("a" * 20_000, "a" * 254, "a/b", "..", "%2e%2e", "a?watch=1")


@pytest.mark.long
def test_a_reference_that_is_no_name_is_not_followed(scene, request, monkeypatch):
    """A reference with an invalid Kubernetes name causes no request for that name."""
    requested_names = []
    send = Connection._send_request

    def recording_send(connection, kind, verb, **arguments):
        requested_names.append(arguments.get("name") or "")
        return send(connection, kind, verb, **arguments)

    monkeypatch.setattr(Connection, "_send_request", recording_send)
    cases = list(enumerate(product(REFERENCES, INVALID_NAMES)))
    for number, ((kind, spec), name) in cases:
        scene.create(kind, f"bad-{number}", spec(name))
    scene.create(TOPIC, "largest", kafka_topic_spec("userSecretRef", "a" * 1_100_000))
    request.getfixturevalue("ready_site")
    scene.serve_a_pool()

    scene.expect(TOPIC, "largest", "has 1,100,000 characters")
    for number, ((kind, _), _) in cases:
        eventually(lambda: scene.get(kind, f"bad-{number}").get("status"))  # noqa: B023
        assert scene.get(kind, f"bad-{number}")["status"]["phase"] not in {"Ready", "Bound"}
    for bad in INVALID_NAMES:
        assert not [name for name in requested_names if bad in name]


@pytest.mark.parametrize("text", [*INVALID_NAMES, "", "default#", "\0"], ids=lambda text: text[:12])
def test_a_text_that_is_no_name_never_becomes_part_of_a_request(text):
    without_server = Connection(None)
    assert without_server.get(SECRET, "default", text) is None
    if text:
        assert without_server.get(SECRET, text, "name") is None
        assert without_server.list(SECRET, text) == []


def test_a_secret_that_cannot_be_read_fails_only_the_objects_that_name_it(
    scene, request, monkeypatch
):
    errors = {f"s{code}": code for code in (400, 403, 414, 422, 431, 500)}
    send = Connection._send_request

    def failing(connection, kind, verb, **arguments):
        if kind == SECRET and (code := errors.get(arguments.get("name"))):
            raise ApiException(status=code, reason="Refused")
        return send(connection, kind, verb, **arguments)

    monkeypatch.setattr(Connection, "_send_request", failing)
    site = scene.site
    for name, data in (("binary", {"k": base64.b64encode(b"\xff\0").decode()}), ("empty", {})):
        meta = {"name": name, "namespace": site.namespace}
        site.connection.create(SECRET, {"metadata": meta, "data": data})
    cases = list(enumerate(product(SECRET_REFERENCES, (*errors, "binary", "empty"))))
    for number, ((kind, spec), name) in cases:
        scene.create(kind, f"bad-{number}", spec(name))
    for name in errors:
        scene.create(CLAIM, name)
    request.getfixturevalue("ready_site")
    scene.serve_a_pool()

    for number, ((kind, _), name) in cases:
        if name in errors:
            scene.expect(kind, f"bad-{number}", f"{site.namespace}/{name}: {errors[name]} Refused")
    for name, code in errors.items():
        scene.expect(CLAIM, name, f"{code} Refused")
    assert f"{CLAIM} s500 (Pending)" in set(children.not_ready(site.connection, site.namespace))
    deleted = next(f"bad-{number}" for number, ((kind, _), _) in cases if kind == USER)
    site.connection.delete(api_kind(USER), site.namespace, deleted)
    eventually(lambda: not scene.get(USER, deleted))  # its removal needs no Secret


@pytest.mark.parametrize("trouble", ["has not finished the list", "500 Broken"])
def test_pools_are_served_and_stores_stay_while_a_kind_of_tenants_cannot_be_listed(
    trouble, scene, request, monkeypatch
):
    mended = threading.Event()
    real_list = Connection.list
    failed_lists = []

    def failing_list(connection, kind, *place, **labels):
        if kind.name == USER and not mended.is_set():
            failed_lists.append(kind)
            if trouble.startswith("500"):
                raise StoreError(trouble)
            mended.wait()
        return real_list(connection, kind, *place, **labels)

    request.addfinalizer(mended.set)
    monkeypatch.setattr(Connection, "list", failing_list)
    monkeypatch.setattr(tenant_reads, "TIMEOUT_SECONDS", 1.0)
    for module in (object_passes, outages):
        monkeypatch.setattr(module, "WAITING_SECONDS", 0.5)
    site = scene.site
    store = "CephObjectStore"
    scene.create(store, "s3")
    scene.create(USER, "tenant", {"store": "s3"})
    site.connection.delete(api_kind(store), site.namespace, "s3")
    request.getfixturevalue("ready_site")

    scene.serve_a_pool()
    scene.expect(store, "s3", trouble)
    site.connection.delete(pools.POOL_KIND, site.namespace, "good")
    eventually(lambda: not pools.get_pool(site, "good"))
    assert "status" not in scene.get(USER, "tenant")
    assert trouble.startswith("500") or len(failed_lists) == 1  # no pass asks again in the meantime

    mended.set()
    scene.expect(store, "s3", "CephObjectStoreUsers: [tenant]")


def test_a_status_that_a_tenant_wrote_stops_nobody(scene, request):
    statuses = (
        {"conditions": 7, "cephx": "x", "info": [1]},
        {"conditions": [7, None, {"type": []}, {"type": "Ready", "status": {}}]},
        {"cephx": {"keyGeneration": "x"}, "mine": [{}] * 20_000},
    )
    site = scene.site
    written = []
    for kind, (number, status) in product(TENANTS, enumerate(statuses)):
        raw = scene.create(kind, f"bad-{number}")
        for name, value in status.items():  # the schema of a kind refuses some of them
            try:
                updated = {**raw, "status": {**raw.get("status", {}), name: value}}
                raw = site.connection.replace(api_kind(kind), updated, subresource="status")
            except StoreError:
                continue
        written.append((kind, f"bad-{number}"))
    assert not list(children.not_ready(site.connection, site.namespace))
    request.getfixturevalue("ready_site")
    scene.serve_a_pool()

    for kind, name in written:
        eventually(lambda: scene.get(kind, name).get("status", {}).get("phase"))  # noqa: B023
    assert all(len(scene.get(kind, "bad-2")["status"]["mine"]) == 20_000 for kind in TENANTS)


def test_an_object_with_the_longest_name_gets_its_event(scene, ready_site):
    name = "a" * 235 + "." + "b" * 17
    scene.create(CLAIM, name, {"storageClassName": ""})
    assert eventually(lambda: ready_site.events(name))[0][1] == "ReconcileFailed"


STAGES = (
    "read_context",
    "check_context",
    "needed_secrets",
    "name_in_ceph",
    "plan",
    "status_fields",
)


@pytest.fixture
def raising_kinds():
    """Make each function of each kind raise for the object that has the function's name.

    `STAGES` names the functions that the operator calls for each object of a kind.
    """
    originals = [(kind, replace(kind)) for kind in CHILDREN]

    def raising_for_stage(stage, function):
        """Wrap `function` so that it raises for the object named after `stage`."""

        def raising(subject, *more):
            name = subject["metadata"]["name"] if stage == "read_context" else subject.key.name
            if name == stage.replace("_", "-"):
                raise ZeroDivisionError
            return function(subject, *more) if function else None

        return raising

    def planner(kind, wanted, facts):
        """Raise if an object is named "plan". Else plan only the pool "good"."""
        if wanted.named(kind.name, "plan"):
            raise ZeroDivisionError
        pools_only = replace(wanted, children=tuple(wanted.named(pools.POOL_KIND.name, "good")))
        return kind.plan(pools_only, facts) if pools_only.of(kind.name) else ObjectPlan()

    for kind, original in originals:
        stages = (*STAGES, "remove") if kind.remove else STAGES
        for stage in stages:
            object.__setattr__(kind, stage, raising_for_stage(stage, getattr(original, stage)))
        object.__setattr__(kind, "plan", partial(planner, original))
    yield
    for (kind, original), stage in product(originals, (*STAGES, "remove")):
        object.__setattr__(kind, stage, getattr(original, stage))


@pytest.mark.long
def test_an_exception_for_one_object_of_any_kind_fails_that_object(raising_kinds, scene, request):
    site = scene.site
    names = [stage.replace("_", "-") for stage in STAGES]
    cases = list(product(KINDS, names))
    for kind, name in cases:
        scene.create(kind, name)
    # All objects of a kind of mirror daemon stand for the same daemons, so one goes at once.
    removable = [kind.name for kind in CHILDREN if kind.remove and "Mirror" not in kind.name]
    for kind in removable:
        scene.create(kind, "remove")
        site.connection.delete(api_kind(kind), site.namespace, "remove")
    request.getfixturevalue("ready_site")
    scene.serve_a_pool()

    for kind, name in (*cases, *product(removable, ("remove",))):
        phrase = "" if name == "remove" else DEFECT  # an unknown dependent may block it first
        scene.expect(kind, name, phrase)
    assert site.is_ready()
    assert list(site.runner().machines.pools) == ["good"]


def test_a_deleted_object_that_cannot_be_read_removes_nothing(raising_kinds, scene, ready_site):
    scene.serve_a_pool()
    scene.create(pools.POOL_KIND.name, "read-context", {"name": ".mgr"})
    ready_site.connection.delete(pools.POOL_KIND, ready_site.namespace, "read-context")
    eventually(lambda: pools.is_pool_in_phase(ready_site, "read-context", "Deleting"))
    scene.expect(pools.POOL_KIND.name, "read-context", DEFECT)

    ready_site.connection.delete(pools.POOL_KIND, ready_site.namespace, "good")
    eventually(lambda: not pools.get_pool(ready_site, "good"))
    assert pools.get_pool(ready_site, "read-context")["metadata"]["finalizers"] == [pools.FINALIZER]
