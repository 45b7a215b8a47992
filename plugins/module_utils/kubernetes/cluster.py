"""Parses a CephCluster, and derives the names, labels and owner of its Kubernetes objects.

A parameter `kind` is a daemon type, such as `mon`. Only `Cluster.kind` is a Kubernetes kind. `live`
is an object as the API server has it.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import TYPE_CHECKING, Any

from ..shared import daemon_types
from ..shared.well_known import DO_NOT_RECONCILE, HOSTNAME_LABEL

if TYPE_CHECKING:
    from collections.abc import Mapping

    Object = dict[str, Any]

GROUP = "orchestrator.ceph.io"
RECORD = f"{GROUP}/record"
"""This annotation has a hash of the settings last applied to a daemon or service."""
DESCRIBED = f"{GROUP}/described"
"""This annotation has the settings behind the hashes as JSON, so that a plan can show changes."""
APPLIED = f"{GROUP}/last-applied"
"""This annotation has the object as we last wrote it, so that edits by others can be found."""
SETTINGS = f"{GROUP}/settings"
"""This annotation has a hash of the manifest's pod settings, such as image and placement."""
HOST = f"{GROUP}/host"
"""This annotation names a daemon's node. It is read if the pod is not pinned to a node."""
RESTART_ON = f"{GROUP}/restart-on"
"""This pod annotation changes with the settings that an OSD reads only at its start."""
SUPPORTING_OBJECTS = f"{GROUP}/beside"
"""This annotation of a Deployment lists other objects that its daemon needs.

An example is `PodDisruptionBudget/NAME`, which all MDS of a CephFilesystem share.
"""

ADOPTED_AS = f"{GROUP}/adopted-as"
"""An annotation on a Deployment that was adopted from Rook.

At adoption, we build our own pod template and store its hash here. The Deployment keeps Rook's
pod template as long as ours still has this hash.
"""


SECRET_TYPE = "kubernetes.io/rook"  # noqa: S105 - a type, no secret
BUDGET = "PodDisruptionBudget"
CRON_JOB = "CronJob"

OBJECTS = {
    "CephFilesystem": "rook_file_system",
    "CephNFS": "ceph_nfs",
    "CephObjectStore": "rook_object_store",
}
"""Maps a custom resource kind to the label that links daemons to their resource.

For example, the MDS daemons of the CephFilesystem `myfs` have `rook_file_system=myfs`.
"""

TYPES_OF_RESOURCES = ("mds", "rgw", "rbd-mirror", "fs-mirror", "nfs")
"""The daemon types that belong to a resource such as a CephFilesystem, not to the CephCluster."""

_PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
_TIME_FORMAT = "%Y-%m-%dT%H:%M:%S%z"
_MANAGER = "rook-ceph-operator"


@dataclass(frozen=True)
class Cluster:
    """The fields of a CephCluster that are needed to build Kubernetes objects.

    - `operator`: the operator's settings
    - `kind`, `name`, `uid`: the owner of the objects. Normally this is the CephCluster. The method
      `for_daemon` returns a copy with another owner, such as a CephFilesystem.
    """

    name: str
    namespace: str
    kind: str = "CephCluster"
    uid: str = ""
    deleting: bool = False
    spec: Mapping[str, Any] = field(default_factory=dict)
    operator: Mapping[str, Any] = field(default_factory=dict)

    def for_daemon(self, daemon: Mapping[str, Any]) -> Cluster:
        """Return a copy of this `Cluster` for building the Kubernetes objects of one daemon.

        Some daemons have an owner other than the CephCluster. For example, a CephFilesystem owns
        its MDS daemons. `daemon["object"]` describes that owner. The copy gets the owner's kind,
        name, uid and pod settings.

        If `daemon` has no key `object`, return this `Cluster` unchanged.
        """
        resource = daemon.get("object")
        if not resource:
            return self
        return replace(
            self,
            kind=str(resource["kind"]),
            name=str(resource["name"]),
            uid=str(resource.get("uid") or ""),
            spec={
                **self.spec,
                **self._sections(str(daemon["type"]), resource.get("settings") or {}),
            },
        )

    def _sections(self, daemon_type: str, pod_settings: Mapping[str, Any]) -> Object:
        """Convert the pod settings of an MDS or RGW daemon into sections of a CephCluster spec."""
        sections = {
            section: {daemon_type: pod_settings.get(name) or {}}
            for section, name in (
                ("placement", "placement"),
                ("labels", "labels"),
                ("annotations", "annotations"),
                ("priorityClassNames", "priorityClassName"),
            )
        }
        resources = {**self.section("resources"), daemon_type: pod_settings.get("resources") or {}}
        probes = {name: {daemon_type: pod_settings.get(name) or {}} for name in _PROBES}
        return {**sections, "resources": resources, "healthCheck": probes}

    def section(self, *path: str) -> Mapping[str, Any]:
        """Return the spec section at the given key path, or {} if it is missing."""
        section: Any = self.spec
        for name in path:
            section = (section or {}).get(name)
        return section or {}

    @property
    def resource(self) -> str:
        """Return the plural API name of the owner's kind, such as `cephclusters`."""
        return self.kind.lower() + ("es" if self.kind.endswith("S") else "s")

    @property
    def image(self) -> str:
        return str(self.section("cephVersion").get("image", ""))

    @property
    def data_dir(self) -> str:
        return str(self.spec.get("dataDirHostPath") or "/var/lib/rook").rstrip("/")

    @property
    def namespace_dir(self) -> str:
        return f"{self.data_dir}/{self.namespace}"

    @property
    def host_network(self) -> bool:
        network = self.section("network")
        return network.get("provider") == "host" or bool(network.get("hostNetwork"))

    @property
    def operator_namespace(self) -> str:
        """Return the namespace of the operator's pod. The modules run in this pod."""
        return os.environ.get("POD_NAMESPACE") or self.namespace

    @property
    def hostname_label(self) -> str:
        """Return the name of the node label that has the node's host name."""
        return str(self.operator.get("hostnameLabel") or HOSTNAME_LABEL)

    @property
    def revisions(self) -> int:
        """Return the revisionHistoryLimit for Deployments."""
        return int(self.operator.get("revisionHistoryLimit") or 0)

    @property
    def msgr2_only(self) -> bool:
        connections = self.section("network", "connections")
        msgr2_features = (connections.get("encryption") or {}, connections.get("compression") or {})
        return bool(connections.get("requireMsgr2")) or any(
            feature.get("enabled") for feature in msgr2_features
        )

    def count(self, kind: str, default: int) -> int:
        return int(self.section(kind).get("count") or default)

    def owner(self, *, controller: bool = True) -> Object:
        """Return an ownerReference to this CephCluster, CephFilesystem or CephObjectStore.

        When the owner is deleted, Kubernetes also deletes the objects that it owns.
        """
        return {
            "apiVersion": "ceph.rook.io/v1",
            "kind": self.kind,
            "name": self.name,
            "uid": self.uid,
            "blockOwnerDeletion": True,
            **({"controller": True} if controller else {}),
        }

    def metadata(
        self,
        name: str,
        labels: Mapping[str, str] | None = None,
        annotations: Mapping[str, str] | None = None,
        *,
        controller: bool = True,
    ) -> Object:
        """Return the metadata for an object of this cluster."""
        return {
            "name": name,
            "namespace": self.namespace,
            "labels": {"rook_cluster": self.namespace, **(labels or {})},
            **({"annotations": dict(annotations)} if annotations else {}),
            **({"ownerReferences": [self.owner(controller=controller)]} if self.uid else {}),
        }


def parse(raw: Mapping[str, Any]) -> Cluster:
    """Parse a CephCluster as the API server returns it.

    The input has one extra key, `operator`, with the operator's settings.
    """
    metadata = raw["metadata"]
    return Cluster(
        name=str(metadata["name"]),
        namespace=str(metadata["namespace"]),
        uid=str(metadata.get("uid") or ""),
        deleting=bool(metadata.get("deletionTimestamp")),
        spec=raw.get("spec") or {},
        operator=raw.get("operator") or {},
    )


def pinned_node(pod: Mapping[str, Any]) -> str:
    """Return the node name in the pod's nodeSelector, or "" if it has no nodeSelector.

    Read the name from the standard hostname label. If the selector lacks that label, use its
    first label.
    """
    selector = pod.get("nodeSelector") or {}
    return str(selector.get(HOSTNAME_LABEL) or next(iter(selector.values()), ""))


def describe(wanted: dict[str, Any], live: Mapping[str, Any] | None, **settings: object) -> None:
    """Add the annotation DESCRIBED, with `settings` as JSON, to the Deployment `wanted`.

    If the hashes in RECORD and SETTINGS are unchanged, copy the annotation from `live` instead.
    Otherwise add it only if `settings["own"]`, the daemon's own settings, is not empty.
    """
    annotations = wanted["metadata"]["annotations"]
    live_annotations = (live["metadata"].get("annotations") or {}) if live else {}
    if all(live_annotations.get(name) == annotations.get(name) for name in (RECORD, SETTINGS)):
        if DESCRIBED in live_annotations:
            annotations[DESCRIBED] = live_annotations[DESCRIBED]
    elif settings["own"]:
        annotations[DESCRIBED] = json.dumps(settings, sort_keys=True, default=str)


def described(live: Mapping[str, Any], part: str) -> dict[str, Any]:
    """Return the setting `part`, such as `own`, from the annotation DESCRIBED, or {}."""
    try:
        return dict(json.loads(live["metadata"]["annotations"][DESCRIBED])[part])
    except (KeyError, TypeError, ValueError):
        return {}


def record(live: Mapping[str, Any] | None) -> str:
    """Return the `record` annotation of a Kubernetes object.

    The annotation is a hash of the settings that we last applied to the daemon or service.
    Return "" if the object or the annotation is missing.
    """
    metadata = (live or {}).get("metadata") or {}
    return str((metadata.get("annotations") or {}).get(RECORD) or "")


def has_do_not_reconcile(live: Mapping[str, Any] | None) -> bool:
    """Return whether the Kubernetes object has Rook's `do-not-reconcile` label or annotation."""
    metadata = (live or {}).get("metadata") or {}
    labels_and_annotations = {
        **(metadata.get("labels") or {}),
        **(metadata.get("annotations") or {}),
    }
    return DO_NOT_RECONCILE in labels_and_annotations


def parse_timestamp(text: object) -> float:
    """Convert a Kubernetes timestamp to Unix time. Return 0 if `text` is not a timestamp."""
    try:
        return datetime.strptime(str(text), _TIME_FORMAT).timestamp()  # noqa: DTZ007 - the format has a zone
    except ValueError:
        return 0.0


def format_selector(labels: Mapping[str, str]) -> str:
    """Format `labels` as a label selector, such as `app=rook-ceph-mon,mon=a`."""
    return ",".join(f"{key}={value}" for key, value in sorted(labels.items()))


def app(kind: str) -> str:
    return f"rook-ceph-{kind}"


def container_name(kind: str) -> str:
    return "nfs-ganesha" if kind == "nfs" else kind


def deployment_name(kind: str, daemon_id: str) -> str:
    return daemon_types.by_name(kind).deployment(daemon_id)


def selector(cluster: Cluster, kind: str, daemon_id: str) -> dict[str, str]:
    """Return the selector labels of a daemon's Deployment. The selector is immutable."""
    common_labels = {"app": app(kind), "rook_cluster": cluster.namespace}
    daemon_id = id_to_label(kind, daemon_id)
    if kind == "osd":
        return {**common_labels, "ceph-osd-id": daemon_id}
    extra_labels = {
        "mon": {"mon_cluster": cluster.namespace},
        "mgr": {"instance": daemon_id},
        "nfs": {"instance": daemon_id.rpartition("-")[2]},
    }
    return {
        **common_labels,
        kind: daemon_id,
        "ceph_daemon_id": daemon_id,
        **extra_labels.get(kind, {}),
        **owner_label(cluster),
    }


def id_to_label(kind: str, daemon_id: str) -> str:
    """Return the label value that identifies a daemon. Usually this is `daemon_id`.

    RGW gateways use their object store's name, as in Rook: `my.store.a` becomes `my-store`.
    The NFS server `files.a` becomes `files-a`.
    """
    if kind == "nfs":
        return "-".join(daemon_id.rsplit(".", 1))
    return daemon_id.rpartition(".")[0].replace(".", "-") if kind == "rgw" else daemon_id


def label_to_id(daemon_type: str, label_value: str) -> str:
    """Convert a daemon's label value to its id. For RGW, `my-store` becomes `my.store.a`."""
    if daemon_type == "nfs":
        return ".".join(label_value.rsplit("-", 1))
    if daemon_type == "rgw" and label_value:
        return f"{label_value.replace('-', '.')}.a"
    return label_value


def owner_label(cluster: Cluster) -> dict[str, str]:
    """Return the label that selects all daemons of a CephFilesystem or CephObjectStore.

    Return {} if `cluster.kind` is CephCluster.
    """
    return {OBJECTS[cluster.kind]: cluster.name} if cluster.kind in OBJECTS else {}


def labels(cluster: Cluster, kind: str, daemon_id: str) -> dict[str, str]:
    """Return the labels that all daemons have. Some types add more."""
    name = id_to_label(kind, daemon_id)
    return {
        **selector(cluster, kind, daemon_id),
        "ceph_daemon_id": name,
        "ceph_daemon_type": kind,
        kind: name,
        "rook.io/operator-namespace": cluster.operator_namespace,
        "app.kubernetes.io/name": f"ceph-{kind}",
        "app.kubernetes.io/instance": name,
        "app.kubernetes.io/component": f"{cluster.resource}.ceph.rook.io",
        "app.kubernetes.io/part-of": cluster.name,
        "app.kubernetes.io/managed-by": _MANAGER,
        "app.kubernetes.io/created-by": _MANAGER,
    }


def labels_or_annotations(cluster: Cluster, section: str, kind: str) -> dict[str, str]:
    """Return the labels or annotations that the manifest has for one type of daemon.

    A value for this daemon type overrides the value under the key `all`.
    """
    by_type = cluster.section(section)
    return {**(by_type.get("all") or {}), **(by_type.get(kind) or {})}
