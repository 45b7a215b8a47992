"""The answer to "will the next pod start?" equals what a real API server and scheduler then do.

The nodes are only objects. The question is asked with the operator's own rights.

Each entry of `CASES` and `WITHOUT_KUBELET` has the fields of the daemon's pod, a function that then
changes the scene (`s`), and a part of the expected message. An empty message means that the next
pod can start.
"""

import copy
from dataclasses import dataclass
from itertools import count

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import api
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    next_pod,
    stuck_pods,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import next_pods

from lab.kubernetes.plane import API, ControlPlane
from lab.kubernetes.where import Where
from orchestrator.shared import pending_pods
from orchestrator.shared.well_known import HOSTNAME_LABEL, REQUIRED_AFFINITY
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import NODE, POD, Connection, Kind, connect
from tests.contract.paths import ROOT
from tests.waiting import eventually

pytestmark = pytest.mark.long

NUMBERS = count(1)
NAME = "rook-ceph-mon-a"
LABELS = {"app": "mon", "mon": "a"}
ACCOUNT = "system:serviceaccount:rook-ceph:rook-ceph-system"
API_VERSIONS = {
    "Deployment": "apps/v1",
    "PriorityClass": "scheduling.k8s.io/v1",
    "ValidatingAdmissionPolicy": "admissionregistration.k8s.io/v1",
    "ValidatingAdmissionPolicyBinding": "admissionregistration.k8s.io/v1",
    "ValidatingWebhookConfiguration": "admissionregistration.k8s.io/v1",
    **dict.fromkeys(
        ("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"), "rbac.authorization.k8s.io/v1"
    ),
}
RBAC = {
    body["kind"]: body
    for body in yaml.safe_load_all((ROOT / "deploy" / "rbac" / "operator.yaml").read_text())
}


def pod_spec(cpu="1", container=None, **fields):
    resources = {"requests": {"cpu": cpu}} if cpu else {}
    daemon = {"name": "mon", "image": "ceph:1", "resources": resources, **(container or {})}
    return {"containers": [daemon], "automountServiceAccountToken": False, **fields}


@dataclass
class Scene:
    """A namespace with the nodes n1 and n2, and a Deployment whose pod runs on n1."""

    connection: Connection
    namespace: str

    def create(self, kind, name, /, *, status=None, namespace=None, labels=None, **fields):
        api_kind = Kind(API_VERSIONS.get(kind, "v1"), kind)
        metadata = {"name": name, "labels": labels or {}, "namespace": namespace or self.namespace}
        body = self.connection.create(api_kind, {**fields, "metadata": metadata})
        if status:
            body = self.connection.replace(
                api_kind, body | {"status": status}, subresource="status"
            )
        return body

    def add_node(self, name):
        """Create a ready node with 2 CPUs, 4 GiB and room for 3 pods, in a zone of its own."""
        status = {
            "allocatable": {"cpu": "2", "memory": "4Gi", "pods": "3"},
            "conditions": [{"type": "Ready", "status": "True"}],
        }
        self.create("Node", name, labels={HOSTNAME_LABEL: name, "zone": name}, status=status)
        self.edit_node(name, spec={"taints": None})

    def edit_node(self, name="n1", **patch):
        self.connection.patch(NODE, "", name, patch)

    def taint(self, name="n1", effect="NoSchedule", key="maintenance"):
        self.edit_node(name, spec={"taints": [{"key": key, "value": "soon", "effect": effect}]})

    def set_conditions(self, **conditions):
        node = self.connection.get(NODE, "", "n1")
        listed = {"Ready": "True", **conditions}.items()
        node["status"]["conditions"] = [{"type": name, "status": value} for name, value in listed]
        self.connection.replace(NODE, node, subresource="status")

    def run_daemon(self, *, pinned=True, **fields):
        """Create the Deployment and its running pod `old`. `pinned` adds a selector for n1."""
        selector = {"nodeSelector": {HOSTNAME_LABEL: "n1"}} if pinned else {}
        template = {"metadata": {"labels": LABELS}, "spec": pod_spec(**selector, **fields)}
        spec = {"selector": {"matchLabels": LABELS}, "template": template}
        self.deployment = self.create(
            "Deployment", NAME, spec={**spec, "strategy": {"type": "Recreate"}}
        )
        state = {"name": "mon", "state": {"running": {}}, "image": "ceph:1", "imageID": ""}
        status = {"phase": "Running", "containerStatuses": [state]}
        placed = {**template["spec"], "nodeName": "n1"}
        self.create("Pod", "old", labels=LABELS, spec=placed, status=status)

    def edit(self, **fields):
        """Change the pod template in our copy of the Deployment, not on the server."""
        self.deployment["spec"]["template"]["spec"] |= fields

    def neighbour(self, name="web", node="n1", labels=None, cpu="", **fields):
        """Create a pod in another namespace."""
        spec = pod_spec(cpu, **({"nodeName": node} if node else {}), **fields)
        return self.create("Pod", name, namespace="default", labels=labels, spec=spec)

    def quota(self, name, hard, used, **spec):
        self.create(
            "ResourceQuota", name, spec={"hard": hard, **spec}, status={"hard": hard, "used": used}
        )

    def delete(self, kind, name):
        api_kind = Kind(API_VERSIONS.get(kind, "v1"), kind)
        self.connection.delete(api_kind, self.namespace, name, gracePeriodSeconds=0)

    def blocker(self):
        """Return the prediction under test: why the next pod cannot start, or None."""
        return next_pod.NextPods(api.Api(self.namespace)).blocker(self.deployment)

    def is_next_pod_scheduled(self):
        """Replace the pod, as its ReplicaSet would, and return whether the new one gets a node."""
        self.delete("Pod", "old")
        self._await_rivals()
        try:
            self.create(
                "Pod", "new", labels=LABELS, spec=self.deployment["spec"]["template"]["spec"]
            )
        except StoreError:
            return False

        def decided():
            """Return the new pod once the scheduler has placed or refused it."""
            pod = self.connection.get(POD, self.namespace, "new")
            is_refused = pending_pods.why_unscheduled(pod)
            return pod if pod["spec"].get("nodeName") or is_refused else None

        pod = eventually(decided)
        return bool(pod["spec"].get("nodeName") or pending_pods.is_preempting(pod))

    def _await_rivals(self):
        """Wait until the pending pod `rival`, if there is one, has got a node."""
        if self.connection.get(POD, "default", "rival"):
            eventually(lambda: self.connection.get(POD, "default", "rival")["spec"].get("nodeName"))


@pytest.fixture(scope="module")
def plane_with_scheduler(tmp_path_factory):
    """Start an API server with a scheduler, and the operator's ClusterRole."""
    where = Where(folder=tmp_path_factory.mktemp("scheduler"))
    plane = ControlPlane(where=where, programs=(*API, "kube-scheduler"), bound=True)
    try:
        plane.up()
        scene = Scene(connect(plane.kubeconfig), "default")
        scene.create("ServiceAccount", "default")
        scene.create("PriorityClass", "high", value=1000)
        for kind in ("ClusterRole", "ClusterRoleBinding"):
            scene.create(kind, RBAC[kind]["metadata"]["name"], **RBAC[kind])
        yield plane
    finally:
        plane.down()


@pytest.fixture
def scene(plane_with_scheduler, monkeypatch):
    scene = Scene(connect(plane_with_scheduler.kubeconfig), f"ceph-{next(NUMBERS)}")
    scene.create("Namespace", scene.namespace)
    scene.create("ServiceAccount", "default")
    for kind in ("Role", "RoleBinding"):
        scene.create(kind, "rook-ceph-system", **RBAC[kind])
    for name in ("n1", "n2"):
        scene.add_node(name)
    monkeypatch.setenv(
        api.KUBECONFIG, str(plane_with_scheduler.user(ACCOUNT, ("system:authenticated",)))
    )
    yield scene
    for pod in scene.connection.list(POD):
        place = pod["metadata"]["namespace"], pod["metadata"]["name"]
        scene.connection.delete(POD, *place, gracePeriodSeconds=0)
    for name in ("n1", "n2"):
        scene.connection.delete(NODE, "", name)


def required_affinity(name, labels, **term):
    term = {"labelSelector": {"matchLabels": labels}, "topologyKey": "zone", **term}
    return {name: {REQUIRED_AFFINITY: [term]}}


def zone_spread(**fields):
    """Return `topologySpreadConstraints` that spread the mons over the zones."""
    constraint = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}
    return [{**constraint, "labelSelector": {"matchLabels": {"app": "mon"}}, **fields}]


def node_affinity(operator):
    term = {"matchExpressions": [{"key": "zone", "operator": operator, "values": ["n1"]}]}
    return {"nodeAffinity": {REQUIRED_AFFINITY: {"nodeSelectorTerms": [term]}}}


def second_mon(scene):
    """Put the pod of another mon on n1."""
    scene.create("Pod", "b", labels={"app": "mon"}, spec=pod_spec("", nodeName="n1"))


def bind_claim(scene, zone):
    """Give the daemon a PVC that is bound to a local volume in this zone."""
    rule = {"matchExpressions": [{"key": "zone", "operator": "In", "values": [zone]}]}
    size = {"storage": "1Gi"}
    name = scene.namespace
    volume = {
        "capacity": size,
        "accessModes": ["ReadWriteOnce"],
        "local": {"path": "/data"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [rule]}},
    }
    scene.create("PersistentVolume", name, spec=volume)
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": size}, "volumeName": name}
    scene.create("PersistentVolumeClaim", "data", spec=claim, status={"phase": "Bound"})
    bound = {"metadata": {"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}}
    scene.connection.patch(Kind("v1", "PersistentVolumeClaim"), name, "data", bound)
    scene.edit(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])


def pending_rival(scene):
    """Create a pod that waits for the CPU which the daemon's pod uses on n1."""
    scene.neighbour("rival", node="", cpu="1500m", nodeSelector={"zone": "n1"})
    eventually(lambda: pending_pods.why_unscheduled(scene.connection.get(POD, "default", "rival")))


def enforce_baseline(scene):
    labels = {"pod-security.kubernetes.io/enforce": "baseline"}
    scene.connection.patch(
        Kind("v1", "Namespace"), "", scene.namespace, {"metadata": {"labels": labels}}
    )


def admission_scope(scene):
    """Return an admission rule and a namespace selector for new pods in the scene."""
    rule = {
        "apiGroups": [""],
        "apiVersions": ["v1"],
        "operations": ["CREATE"],
        "resources": ["pods"],
    }
    return rule, {"matchLabels": {"kubernetes.io/metadata.name": scene.namespace}}


def add_policy(scene, expression="false"):
    """Add an admission policy that refuses new pods for which `expression` is false."""
    rule, selector = admission_scope(scene)
    policy = {
        "matchConstraints": {"resourceRules": [rule], "namespaceSelector": selector},
        "validations": [{"expression": expression, "message": "pods are frozen"}],
    }
    scene.create("ValidatingAdmissionPolicy", scene.namespace, spec=policy)
    binding = {"policyName": scene.namespace, "validationActions": ["Deny"]}
    scene.create("ValidatingAdmissionPolicyBinding", scene.namespace, spec=binding)


def add_webhook_without_service(scene):
    rule, selector = admission_scope(scene)
    webhook = {
        "name": "gone.example.com",
        "clientConfig": {"service": {"namespace": scene.namespace, "name": "gone"}},
        "rules": [rule],
        "namespaceSelector": selector,
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
    }
    scene.create("ValidatingWebhookConfiguration", scene.namespace, webhooks=[webhook])


def limit_range(scene, **limits):
    scene.create("LimitRange", "limits", spec={"limits": [{"type": "Container", **limits}]})


FLOATING = {"pinned": False}
ON_PORT = {"hostNetwork": True, "container": {"ports": [{"containerPort": 3300}]}}
WEB = {"app": "web"}
SIDECAR = {"name": "s", "image": "s", "restartPolicy": "Always"}
CPU = {"resources": {"requests": {"cpu": "1500m"}}}

CASES = {
    # name: the daemon's pod, what happens then, and a part of the blocker's message
    "nothing": ({}, lambda _: None, ""),
    "taint": ({}, Scene.taint, "`kubectl taint node n1 maintenance=soon:NoSchedule-`"),
    "evicting taint": ({}, lambda s: s.taint(effect="NoExecute"), "maintenance=soon:NoExecute"),
    "soft taint": ({}, lambda s: s.taint(effect="PreferNoSchedule"), ""),
    "tolerated taint": ({"tolerations": [{"operator": "Exists"}]}, Scene.taint, ""),
    "other value tolerated": (
        {"tolerations": [{"key": "maintenance", "value": "never"}]},
        Scene.taint,
        "has the taint",
    ),
    "taint, but another node": (FLOATING, Scene.taint, ""),
    "all nodes tainted": (FLOATING, lambda s: (s.taint(), s.taint("n2")), "n2 has the taint"),
    "cordon": ({}, lambda s: s.edit_node(spec={"unschedulable": True}), "kubectl uncordon n1"),
    "label removed": (
        {**FLOATING, "affinity": node_affinity("In")},
        lambda s: s.edit_node(metadata={"labels": {"zone": None}}),
        "no node matches its nodeAffinity",
    ),
    "affinity against the pin": (
        {},
        lambda s: s.edit(affinity=node_affinity("NotIn")),
        "no node matches its nodeSelector",
    ),
    "its own room is enough": ({}, lambda s: s.neighbour(cpu="1"), ""),
    "cpu": ({}, lambda s: s.neighbour(cpu="1100m"), "insufficient cpu: 900m is free"),
    "it may preempt": ({"priorityClassName": "high"}, lambda s: s.neighbour(cpu="1100m"), ""),
    "init container": (
        {},
        lambda s: s.edit(initContainers=[{"name": "i", "image": "i", **CPU}]),
        "",
    ),
    "sidecar": ({}, lambda s: s.edit(initContainers=[SIDECAR | CPU]), "it requests 2500m"),
    "memory from a limit": (
        {},
        lambda s: s.edit(**pod_spec(container={"resources": {"limits": {"memory": "5Gi"}}})),
        "insufficient memory: 4.0 GiB is free, and it requests 5.0 GiB",
    ),
    "pod count": ({}, lambda s: [s.neighbour(name) for name in "abc"], "n1 has too many pods"),
    "pending rival": ({}, pending_rival, "Pending pod default/rival would take its room"),
    "its own port": (ON_PORT, lambda _: None, ""),
    "host port": (
        {},
        lambda s: (s.neighbour(**ON_PORT), s.edit(**pod_spec(**ON_PORT))),
        "default/web uses port 3300 of n1",
    ),
    "against itself": (
        {"affinity": required_affinity("podAntiAffinity", LABELS)},
        lambda _: None,
        "",
    ),
    "anti-affinity": (
        {"affinity": required_affinity("podAntiAffinity", {"app": "mon"})},
        second_mon,
        "anti-affinity keeps it from n1",
    ),
    "anti-affinity, other namespace": (
        {"affinity": required_affinity("podAntiAffinity", WEB)},
        lambda s: s.neighbour(labels=WEB),
        "",
    ),
    "anti-affinity of a neighbour": (
        {},
        lambda s: s.neighbour(
            affinity=required_affinity("podAntiAffinity", LABELS, namespaceSelector={})
        ),
        "because of pod default/web",
    ),
    "affinity met": (
        {"affinity": required_affinity("podAffinity", WEB, namespaces=["default"])},
        lambda s: s.neighbour(labels=WEB),
        "",
    ),
    "affinity unmet": (
        {"affinity": required_affinity("podAffinity", WEB, namespaces=["default"])},
        lambda s: s.neighbour(labels=WEB, node="n2"),
        "no pod that its podAffinity requires",
    ),
    "affinity to itself": (
        {"affinity": required_affinity("podAffinity", LABELS)},
        lambda _: None,
        "",
    ),
    "spread among the selected nodes": (
        {"topologySpreadConstraints": zone_spread()},
        second_mon,
        "",
    ),
    "spread among all nodes": (
        {"topologySpreadConstraints": zone_spread(nodeAffinityPolicy="Ignore")},
        second_mon,
        "topologySpreadConstraints for zone",
    ),
    "spread without the label": (
        {"topologySpreadConstraints": zone_spread(topologyKey="rack")},
        lambda _: None,
        "topologySpreadConstraints for rack",
    ),
    "volume here": ({}, lambda s: bind_claim(s, "n1"), ""),
    "volume elsewhere": ({}, lambda s: bind_claim(s, "n2"), "nodeAffinity of PersistentVolume"),
    "volume on the tainted node": (FLOATING, lambda s: (bind_claim(s, "n1"), s.taint()), "n1 has"),
    "claim deleted": (
        {},
        lambda s: (bind_claim(s, "n1"), s.delete("PersistentVolumeClaim", "data")),
        "PersistentVolumeClaim data is deleted",
    ),
    "PriorityClass": ({}, lambda s: s.edit(priorityClassName="gone"), "no PriorityClass with name"),
    "RuntimeClass": (
        {},
        lambda s: s.edit(runtimeClassName="gone"),
        'RuntimeClass "gone" not found',
    ),
    "ServiceAccount": ({}, lambda s: s.edit(serviceAccountName="gone"), '"gone" not found'),
    "LimitRange": ({}, lambda s: limit_range(s, max={"cpu": "500m"}), "cpu"),
    "default of a LimitRange": (
        {},
        lambda s: limit_range(s, defaultRequest={"memory": "5Gi"}),
        "insufficient memory",
    ),
    "Pod Security": ({"hostNetwork": True}, enforce_baseline, "violates PodSecurity"),
    "policy": ({}, add_policy, "pods are frozen"),
    "webhook": ({}, add_webhook_without_service, 'failed calling webhook "gone.example.com"'),
    "quota": (
        {},
        lambda s: s.quota("tight", {"requests.cpu": "1"}, {"requests.cpu": "1500m"}),
        "ResourceQuota tight limits requests.cpu to 1, and 1500m would be needed",
    ),
    "quota that demands limits": (
        {},
        lambda s: s.quota("tight", {"limits.memory": "1Gi"}, {"limits.memory": "0"}),
        "must specify limits.memory",
    ),
}


def assert_blocker(blocker, expected):
    if expected:
        assert expected in blocker.message
    else:
        assert blocker is None


@pytest.mark.parametrize(("pod", "event", "expected"), CASES.values(), ids=CASES)
def test_the_prediction_is_what_kubernetes_does(scene, pod, event, expected):
    scene.run_daemon(**pod)
    event(scene)

    # The API server learns of new policies and limits with a short delay.
    blocker = eventually(scene.blocker, 15) if expected else scene.blocker()

    assert_blocker(blocker, expected)
    assert scene.is_next_pod_scheduled() == (not expected)


KEYRING = {"name": "keyring", "mountPath": "/keyring"}
FROM_SECRET = {"name": "A", "valueFrom": {"secretKeyRef": {"name": "config", "key": "mon_host"}}}
TOLERANT = {"tolerations": [{"operator": "Exists"}]}


def pod_fields_mounting(**source):
    """Return the fields of a pod that mounts a volume from this source."""
    return {"container": {"volumeMounts": [KEYRING]}, "volumes": [{"name": "keyring", **source}]}


WITHOUT_KUBELET = {
    "not ready": (TOLERANT, lambda s: s.set_conditions(Ready="Unknown"), "n1 is not ready"),
    "pressure": ({}, lambda s: s.set_conditions(MemoryPressure="True"), "n1 has MemoryPressure"),
    "tolerated pressure": (TOLERANT, lambda s: s.set_conditions(MemoryPressure="True"), ""),
    "disk pressure": (TOLERANT, lambda s: s.set_conditions(DiskPressure="True"), "DiskPressure"),
    "critical pod": (
        {**TOLERANT, "priorityClassName": "system-node-critical"},
        lambda s: s.set_conditions(DiskPressure="True"),
        "",
    ),
    "Secret": (
        pod_fields_mounting(secret={"secretName": "k"}),
        lambda _: None,
        "Secret k is missing",
    ),
    "optional Secret": (
        pod_fields_mounting(secret={"secretName": "k", "optional": True}),
        lambda _: None,
        "",
    ),
    "projected ConfigMap": (
        pod_fields_mounting(projected={"sources": [{"configMap": {"name": "conf"}}]}),
        lambda _: None,
        "ConfigMap conf is missing",
    ),
    "key of a Secret": (
        {"container": {"env": [FROM_SECRET]}},
        lambda s: s.create("Secret", "config", stringData={"other": "a"}),
        "Secret config has no key mon_host",
    ),
    "full quota, which the old pod frees": (
        {},
        lambda s: s.quota("full", {"pods": "1", "cpu": "1"}, {"pods": "1", "cpu": "1"}),
        "",
    ),
    "full quota before an exceeded one": (
        {},
        lambda s: (
            s.quota("a", {"pods": "1"}, {"pods": "1"}),
            s.quota("b", {"pods": "1"}, {"pods": "2"}),
        ),
        "ResourceQuota b limits pods to 1",
    ),
    "quota of other pods": (
        {},
        lambda s: (
            s.quota("a", {"pods": "1"}, {"pods": "1"}),
            s.quota("b", {"pods": "0"}, {"pods": "2"}, scopes=["BestEffort"]),
        ),
        "",
    ),
    "a daemon that is down": ({}, lambda s: (s.taint(), s.delete("Pod", "old")), ""),
}


@pytest.mark.parametrize(
    ("pod", "event", "expected"), WITHOUT_KUBELET.values(), ids=WITHOUT_KUBELET
)
def test_causes_that_only_a_kubelet_or_a_controller_could_confirm(scene, pod, event, expected):
    scene.run_daemon(**pod)
    event(scene)
    blocker = eventually(scene.blocker, 15) if expected else scene.blocker()
    assert_blocker(blocker, expected)


def test_a_cordon_keeps_its_code_and_the_dry_run_creates_nothing(scene):
    scene.run_daemon()
    scene.edit_node(spec={"unschedulable": True})
    assert scene.blocker().code == "NodeCordoned"
    assert len(scene.connection.list(POD, scene.namespace)) == 1


def test_an_account_that_may_not_create_pods_still_sees_the_scheduling(scene):
    scene.run_daemon()
    role = Kind(API_VERSIONS["Role"], "Role")
    rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]}]
    scene.connection.patch(role, scene.namespace, "rook-ceph-system", {"rules": rules})
    assert scene.blocker() is None
    scene.taint()
    assert "has the taint" in scene.blocker().message


def test_an_edit_that_tolerates_the_taint_may_replace_the_pod(scene):
    scene.run_daemon()
    scene.taint()
    client = api.Api(scene.namespace)
    current = scene.deployment
    wanted = copy.deepcopy(current)
    wanted["spec"]["template"]["metadata"]["labels"] |= {"team": "storage"}
    with pytest.raises(next_pod.CannotStartError, match=r"mon-a keeps its pod.*has the taint"):
        next_pod.require_update(client, current, wanted)
    wanted["spec"]["template"]["spec"] |= TOLERANT
    next_pod.require_update(client, current, wanted)


def blockers_to_edit(scene, *edited):
    """Return the blockers by daemon, if the plan edits these settings of mon.a."""
    spec = {"cephVersion": {"image": "ceph:2"}}
    cluster = {"metadata": {"name": "ceph", "namespace": scene.namespace}, "spec": spec}
    return next_pods.answer({"cluster": cluster, "daemons": {"mon.a": edited}})["obstacles"]


def test_the_plan_is_not_held_by_what_its_edit_may_cure(scene):
    """A blocker does not block an edit that may remove it, such as a new toleration."""
    scene.run_daemon()
    add_policy(scene, "object.spec.containers[0].image == 'ceph:1'")
    assert (
        "pods are frozen"
        in eventually(lambda: blockers_to_edit(scene, "image.0"), 15)["mon.a"]["message"]
    )
    assert blockers_to_edit(scene) == blockers_to_edit(scene, "image.0", "labels.team") == {}
    scene.taint()
    assert "has the taint" in blockers_to_edit(scene, "labels.team")["mon.a"]["message"]
    assert blockers_to_edit(scene, "image.0", "placement.tolerations.0.key") == {}


@pytest.mark.parametrize(
    ("ready", "phase", "edited", "must_wait"),
    [
        ("Unknown", "Running", ["labels.team"], True),
        ("Unknown", "Running", ["image.0"], True),
        ("False", "Pending", ["image.0"], True),
        ("Unknown", "Running", [], False),  # a deleted pod is replaced by its ReplicaSet
        ("Unknown", "Failed", ["image.0"], False),
        ("True", "Running", ["image.0"], False),
    ],
)
def test_an_edit_waits_while_a_former_pod_cannot_end(scene, ready, phase, edited, must_wait):
    """The daemon has moved from n2 to n1, and its former pod is still terminating."""
    scene.run_daemon(pinned=False)
    former = pod_spec("", nodeName="n2")
    scene.create("Pod", "former", labels=LABELS, spec=former, status={"phase": phase})
    scene.connection.delete(POD, scene.namespace, "former")
    node = scene.connection.get(NODE, "", "n2")
    node["status"]["conditions"] = [{"type": "Ready", "status": ready}]
    scene.connection.replace(NODE, node, subresource="status")

    blockers = blockers_to_edit(scene, *edited)

    if must_wait:
        assert "delete pod former --force" in str(blockers)
    else:
        assert not blockers


def test_a_wait_for_a_pending_pod_ends_with_the_schedulers_reason(scene, monkeypatch):
    scene.run_daemon()
    scene.taint()
    assert not scene.is_next_pod_scheduled()
    watch = stuck_pods.Watch(api.Api(scene.namespace))
    watch.raise_if_stuck(NAME)
    monkeypatch.setattr(stuck_pods.pending_pods, "GRACE_SECONDS", 0.0)
    with pytest.raises(api.KubernetesError, match=r"0/2 nodes are available.*untolerated taint"):
        watch.raise_if_stuck(NAME)
