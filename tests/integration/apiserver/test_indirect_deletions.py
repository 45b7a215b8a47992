"""Every kind, deleted in every way that is not aimed at its data, keeps that data.

The API server is this file's own, because the tests delete CRDs. It has no controllers, so the
tests delete what the controllers of namespaces and of garbage would.

An answer is the operator's decision about a deleted object, with its reason code. `AIMED` means
that somebody deleted the object itself, so its data is removed. `INDIRECT` means that it went with
its owner, namespace or CRD, so the operator waits. `create_or_get` creates an object unless it
exists. Within `site.running_operator()` the operator runs, with simulated hosts.
"""

import operator
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from itertools import count

import pytest

from lab.kubernetes import demo, kubectl
from lab.kubernetes.plane import ControlPlane
from lab.kubernetes.where import Where
from lab.proc import LabError
from orchestrator.kinds import table
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.shared.well_known import DO_NOT_RECONCILE
from orchestrator.status.condition_times import DELETION_IS_BLOCKED, find_condition
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import data_protection
from orchestrator.stores.kubernetes.clusters import OneCluster, key_of, uid_of
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    SECRET,
    Connection,
    Kind,
    Object,
    connect,
)
from orchestrator.stores.kubernetes.deletion_intent import DeletionIntent, DeletionIntents
from tests.integration.apiserver.site import (
    CLUSTER_SPEC,
    CRD,
    NAMESPACE,
    Site,
    create_or_get,
    install_crds,
)
from tests.waiting import eventually

pytestmark = pytest.mark.empty_strings

KINDS = [kind for kind in table.KINDS if kind.has_finalizer]
POOL = {"replicated": {"size": 3}}
SPECS = {
    "CephCluster": {**CLUSTER_SPEC, "cleanupPolicy": {"confirmation": "yes-really-destroy-data"}},
    "CephBlockPoolRadosNamespace": {"blockPoolName": "a"},
    "CephClient": {"caps": {"mon": "allow r"}},
    "CephFilesystem": {
        "metadataPool": POOL,
        "dataPools": [POOL],
        "metadataServer": {"activeCount": 1},
    },
    "CephFilesystemSubVolumeGroup": {"filesystemName": "a"},
    "CephNFS": {"server": {"active": 1}},
    "CephNVMeOFGateway": {"image": "a", "pool": "a", "group": "a", "instances": 1},
    "CephObjectZone": {"zoneGroup": "a"},
    "CephObjectStoreAccount": {"store": "a"},
    "CephObjectStoreUser": {"store": "a"},
    "ObjectBucketClaim": {"storageClassName": "a", "generateBucketName": "a"},
    "CephBucketTopic": {
        "objectStoreName": "a",
        "endpoint": {"http": {"uri": "http://127.0.0.1"}},
    },
    "CephBucketNotification": {"topic": "a"},
}
NUMBERS = count(1)
AIMED = (DeletionIntent.DELETE, "")
INDIRECT = (DeletionIntent.WAIT, "IndirectDeletion")


@dataclass(frozen=True)
class Scene:
    """One object named `a` of each kind, in a namespace of their own."""

    plane: ControlPlane
    api: Connection
    namespace: str

    def kubectl(self, *arguments: str) -> str:
        return kubectl.run(self.plane.kubeconfig, "--namespace", self.namespace, *arguments)

    def create(self, kinds: list[TableKind] = KINDS, **metadata: object) -> None:
        create_or_get(self.api, NAMESPACE, {"metadata": {"name": self.namespace}})
        for kind in kinds:
            defaults = {"name": "a", "namespace": self.namespace, "finalizers": [kind.finalizer]}
            defaults["annotations"] = {"ceph-orchestrator/cluster-namespace": self.namespace}
            store_namespace = (
                {"objectStoreNamespace": self.namespace} if "Topic" in kind.name else {}
            )
            body = {
                "metadata": defaults | metadata,
                "spec": SPECS.get(kind.name, {}) | store_namespace,
            }
            self.api.create(
                api_kind(kind), {"apiVersion": kind.api_version, "kind": kind.name} | body
            )

    def delete(self) -> None:
        for kind in KINDS:
            self.api.delete(api_kind(kind), self.namespace, "a")

    def get(self, kind: TableKind) -> Object:
        return self.api.get(api_kind(kind), self.namespace, "a") or {}

    def answers(self, api: Connection, cluster: str = "") -> set[tuple[DeletionIntent, str]]:
        """Return the distinct decisions about all objects, made with the rights of `api`.

        `cluster` is the namespace of their CephCluster, if it is not their own.
        """
        objects = [(kind, self.get(kind)) for kind in KINDS]
        intents = DeletionIntents(api)
        answers = (intents.decide(kind, raw, cluster or self.namespace) for kind, raw in objects)
        return {(answer.intent, answer.code) for answer in answers}

    def account(self, *rights: tuple[str, str]) -> Connection:
        """Return a connection that has only these verbs on these resources."""
        name = f"user-{next(NUMBERS)}"
        rbac = partial(Kind, "rbac.authorization.k8s.io/v1")
        rules = [
            {"apiGroups": ["*"], "resources": [resource], "verbs": [verb]}
            for verb, resource in rights
        ]
        self.api.create(rbac("ClusterRole"), {"metadata": {"name": name}, "rules": rules})
        binding = {
            "metadata": {"name": name},
            "roleRef": {"kind": "ClusterRole", "name": name},
            "subjects": [{"kind": "User", "name": name}],
        }
        self.api.create(rbac("ClusterRoleBinding"), binding)
        return connect(self.plane.user(name))


def api_kind(kind: TableKind) -> Kind:
    """Convert an entry of the table of kinds to the `Kind` that a connection takes."""
    return Kind(kind.api_version, kind.name)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Scene]:
    """Start this file's API server, and yield a scene that has no namespace yet."""
    plane = ControlPlane(where=Where(folder=tmp_path_factory.mktemp("indirect")), bound=True)
    try:
        plane.up()
        api = connect(plane.kubeconfig)
        install_crds(api)
        yield Scene(plane, api, "")
    finally:
        plane.down()


@pytest.fixture
def scene(server: Scene) -> Scene:
    return replace(server, namespace=f"scene-{next(NUMBERS)}")


@pytest.fixture(scope="module")
def accounts(server: Scene) -> list[Connection]:
    """An admin, and an installation that may read neither CRDs nor namespaces."""
    return [server.api, server.account(("create", "events"), ("get", "configmaps"))]


def wait_for_decisions(
    scene: Scene, accounts: list[Connection], answer: tuple[DeletionIntent, str]
) -> None:
    """Wait until each account gets this decision for the objects of all kinds."""
    for api in accounts:  # admission and discovery follow with a short delay
        eventually(partial(scene.answers, api), until=lambda answers: answers == {answer})


def owner_in(scene: Scene) -> list[Object]:
    """Create the ConfigMap `owner`, and return `ownerReferences` that point to it."""
    create_or_get(scene.api, NAMESPACE, {"metadata": {"name": scene.namespace}})
    body = {"metadata": {"name": "owner", "namespace": scene.namespace}}
    uid = uid_of(scene.api.create(CONFIG_MAP, body))
    return [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": uid}]


@pytest.mark.long
def test_the_owner_and_the_namespace_decide_but_not_those_of_a_tenant(scene, accounts):
    """A deleted owner makes a deletion indirect. A tenant's deleted namespace does not."""
    scene.create(ownerReferences=owner_in(scene))
    scene.delete()
    wait_for_decisions(scene, accounts, AIMED)

    scene.api.delete(CONFIG_MAP, scene.namespace, "owner", propagationPolicy="Foreground")
    wait_for_decisions(scene, accounts, INDIRECT)
    scene.api.patch(CONFIG_MAP, scene.namespace, "owner", {"metadata": {"finalizers": None}})
    wait_for_decisions(scene, accounts, INDIRECT)

    scene.api.delete(NAMESPACE, "", scene.namespace)
    assert [scene.answers(api, "default") for api in accounts] == [{AIMED}, {AIMED}]


def test_the_namespace_takes_no_data_along_and_no_plan_sees_that_deletion(scene, accounts):
    scene.create()
    scene.api.delete(NAMESPACE, "", scene.namespace)
    scene.delete()

    wait_for_decisions(scene, accounts, INDIRECT)
    cluster = scene.get(table.CEPH_CLUSTER)
    with pytest.raises(StoreError, match=f"the namespace {scene.namespace} was deleted"):
        OneCluster(scene.api, key_of(cluster), uid_of(cluster)).get(key_of(cluster))


def test_without_rights_nothing_is_known_until_a_person_decides(scene):
    scene.create()
    scene.delete()
    nobody = [scene.account()]
    wait_for_decisions(scene, nobody, (DeletionIntent.WAIT, "DeletionCauseUnknown"))

    for value, answer in (("keep-data", (DeletionIntent.KEEP, "")), ("delete-data", AIMED)):
        annotation = {"metadata": {"annotations": {"ceph-orchestrator/deletion": value}}}
        for kind in KINDS:
            scene.api.patch(api_kind(kind), scene.namespace, "a", annotation)
        wait_for_decisions(scene, nobody, answer)


def test_volumes_and_disk_keys_outlast_only_their_namespace(scene):
    """Protected PVCs and Secrets can be deleted, except along with their namespace."""
    create_or_get(scene.api, NAMESPACE, {"metadata": {"name": scene.namespace}})
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    # Two objects for each of the three protected selectors.
    objects = [
        (kind, f"a{n}", selector)
        for n, (kind, selector) in enumerate(data_protection.PROTECTED * 2)
    ]
    for kind, name, selector in objects:
        label, _, value = selector.partition("=")
        labels = {label: value}
        body = {"metadata": {"name": name, "namespace": scene.namespace, "labels": labels}}
        scene.api.create(kind, body if kind is SECRET else body | {"spec": claim})

    def delete(chosen: list[tuple[Kind, str, str]]) -> list[bool]:
        """Delete some objects, and return for each of the six whether it has our finalizer."""
        for kind, name, _ in chosen:
            scene.api.delete(kind, scene.namespace, name)
        data_protection.release_deleted(scene.api, scene.namespace)
        left = (scene.api.get(kind, scene.namespace, name) for kind, name, _ in objects)
        return [data_protection.FINALIZER in str(raw) for raw in left]

    data_protection.protect(scene.api, scene.namespace)
    assert delete(objects[:3]) == [False] * 3 + [True] * 3
    scene.api.delete(NAMESPACE, "", scene.namespace)
    assert delete(objects[3:]) == [False] * 3 + [True] * 3


def test_a_paused_cluster_gets_no_finalizer_and_a_key_goes_without_a_cluster(scene, tmp_path):
    site = Site(scene.api, scene.namespace, tmp_path).create_namespace()
    metadata = {"name": "key", "namespace": scene.namespace, "labels": {"pvc_name": "a"}}
    scene.api.create(SECRET, {"metadata": metadata})
    key = partial(scene.api.get, SECRET, scene.namespace, "key")
    site.apply("a")
    site.label("a", **{DO_NOT_RECONCILE: "true"})

    with site.running_operator():
        eventually(lambda: site.count_passes(name="a"))
        assert "finalizers" not in key()["metadata"]
        site.label("a", **{DO_NOT_RECONCILE: None})
        eventually(lambda: key()["metadata"].get("finalizers") == [data_protection.FINALIZER])
        scene.kubectl("annotate", "cephcluster/a", "ceph-orchestrator/deletion=keep-data")
        scene.kubectl("delete", "cephcluster/a")
    scene.api.delete(SECRET, scene.namespace, "key")
    assert key()

    with site.running_operator():
        eventually(lambda: not key())


def is_deletion_refused(scene: Scene, *arguments: str) -> bool:
    """Return whether an admission policy refuses `kubectl delete ARGUMENTS`."""
    try:
        scene.kubectl("delete", "--dry-run=server", *arguments)
    except LabError as error:
        if "ValidatingAdmissionPolicy" not in str(error):
            raise
        return True
    return False


@pytest.mark.long
@pytest.mark.parametrize("example", ["deploy", "examples/all-namespaces", "examples/from-rook"])
def test_each_installation_refuses_them_while_there_is_a_cluster(scene, example):
    """The admission policies of each installation refuse indirect deletions."""
    tenant = scene
    scene = replace(scene, namespace="rook-ceph")
    if "validatingadmissionpolicies" not in scene.kubectl("api-resources"):
        pytest.skip("admission policies need Kubernetes 1.30")
    scene.kubectl("apply", "--kustomize", str(demo.ROOT / example))
    scene.create()
    tenant.create([table.buckets.CLAIM])
    guarded = [
        ("namespace", "rook-ceph"),
        ("serviceaccount", "rook-ceph-osd"),
        *(("crd", path.stem) for path in (demo.DEPLOY / "crds").iterdir()),
    ]
    foreground = [(kind.crd, "a", "--cascade=foreground") for kind in KINDS]

    for arguments in (*guarded, *foreground):
        eventually(partial(is_deletion_refused, scene, *arguments), 90, pause=1)
    assert not is_deletion_refused(scene, "namespace", tenant.namespace)
    assert not is_deletion_refused(scene, ",".join(kind.crd for kind in KINDS), "a")

    for kind in KINDS:
        scene.api.patch(api_kind(kind), "rook-ceph", "a", {"metadata": {"finalizers": None}})
    scene.delete()
    eventually(lambda: not is_deletion_refused(scene, *guarded[0]))
    assert is_deletion_refused(scene, *guarded[-1]) is (example != "deploy")
    demo.remove_policies(scene.plane.kubeconfig)
    eventually(lambda: not is_deletion_refused(scene, *guarded[-1]))


def force_away_and_apply(scene: Scene, *names: str) -> None:
    """Remove the finalizers of deleted CRDs, as people do, and create the CRDs again."""
    for name in names:
        scene.api.patch(CRD, "", name, {"metadata": {"finalizers": None}})
    # Kubernetes' timestamps count whole seconds, and a new CRD must be younger than its objects.
    time.sleep(1)
    files = (f"--filename={demo.DEPLOY}/crds/{name}.yaml" for name in names)
    scene.kubectl("create", "--validate=false", *files)  # an old kubectl refuses rules in CEL
    scene.kubectl("wait", "--for=condition=Established", "--timeout=90s", "crd", *names)


def test_any_crd_holds_all_kinds_and_a_forced_one_its_own(scene, accounts):
    """While any CRD is being deleted, all kinds wait.

    After it is forced away, only its own kind does.
    """
    scene.create()
    bucket = {"metadata": {"name": "a", "finalizers": ["objectbucket.io/finalizer"]}}
    version = {"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucket"}
    scene.api.create(
        Kind(*version.values()), version | bucket | {"spec": {"storageClassName": "a"}}
    )
    scene.delete()

    scene.api.delete(CRD, "", "objectbuckets.objectbucket.io")
    wait_for_decisions(scene, accounts, INDIRECT)
    force_away_and_apply(scene, "objectbuckets.objectbucket.io")
    wait_for_decisions(scene, accounts, AIMED)

    scene.api.delete(CRD, "", table.pools.BLOCK_POOL.crd)
    force_away_and_apply(scene, table.pools.BLOCK_POOL.crd)
    pool = eventually(lambda: scene.get(table.pools.BLOCK_POOL))
    answer = DeletionIntents(scene.api).decide(table.pools.BLOCK_POOL, pool, scene.namespace)
    assert (answer.intent, answer.code) == INDIRECT


def _owner_uids(scene: Scene, secret: str) -> list[str]:
    metadata = scene.api.get(SECRET, scene.namespace, secret)["metadata"]
    return [owner["uid"] for owner in metadata.get("ownerReferences", ())]


def test_the_operator_keeps_all_kinds_and_their_successors_take_over(scene, tmp_path):
    """After the CRDs are deleted, data and Secrets stay, and new objects adopt the Secrets."""
    site = Site(scene.api, scene.namespace, tmp_path).create_namespace()
    site.apply("a")
    secrets = {kind.name: kind.name.lower() for kind in KINDS if not kind.cluster_namespace}
    secrets |= {"ObjectBucketClaim": "a", "CephObjectStoreUser": "rook-ceph-object-user-a-a"}
    owning = [kind for kind in KINDS if kind.name in secrets]

    def owners() -> list[list[str]]:
        """Return the uids of the owners of each Secret."""
        return [_owner_uids(scene, secrets[kind.name]) for kind in owning]

    def lacks_report(kind: TableKind) -> bool:
        """Return whether the object's status does not yet report the indirect deletion."""
        blocked = find_condition(scene.get(kind).get("status") or {}, DELETION_IS_BLOCKED)
        return blocked.get("reason") != "IndirectDeletion"

    with site.running_operator():
        eventually(lambda: site.is_ready("a"))
    machines = site.runner("a").machines
    site.apply("a", **SPECS["CephCluster"])
    scene.create(KINDS[1:])
    for kind in owning:
        owner = {"apiVersion": kind.api_version, "kind": kind.name, "name": "a"}
        metadata = {"name": secrets[kind.name], "namespace": scene.namespace}
        references = [owner | {"uid": uid_of(scene.get(kind))}]
        scene.api.create(SECRET, {"metadata": metadata | {"ownerReferences": references}})
    runs = len(machines.runs)

    for kind in KINDS:
        scene.api.delete(CRD, "", kind.crd)
    scene.delete()  # the API server would take a minute for each five CRDs
    with site.running_operator():
        eventually(
            lambda: [kind.name for kind in filter(lacks_report, KINDS)],
            until=operator.not_,
            pause=0.3,
        )
        eventually(lambda: not any(owners()))
    assert "ceph-orchestrator/deletion=keep-data" in site.status("a")["message"]
    force_away_and_apply(scene, *(kind.crd for kind in KINDS))
    eventually(lambda: all(map(scene.get, KINDS)))

    with site.running_operator():
        annotation = {"metadata": {"annotations": {"ceph-orchestrator/deletion": "keep-data"}}}
        for kind in reversed(KINDS):
            scene.api.patch(api_kind(kind), scene.namespace, "a", annotation)
        eventually(lambda: not any(map(scene.get, KINDS)))
        assert set(machines.runs[runs:]) <= {"facts.yml"}
        scene.create(finalizers=[])
        expected = [[uid_of(scene.get(kind))] for kind in owning]
        eventually(owners, until=lambda owner_uids: owner_uids == expected)
