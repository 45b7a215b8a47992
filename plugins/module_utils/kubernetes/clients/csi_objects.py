"""Creates or updates the CephConnection and the ClientProfile for the Ceph CSI operator.

They contain the mon addresses and the mount options. As in Rook, both are in our operator's
namespace and are named after the cluster's namespace. The CSI drivers have no other source for the
mon addresses, so outdated addresses make all mounts fail.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared.kube_objects import parse_mount_options
from .. import api as kubernetes_api
from ..updates import drift as kubernetes_drift
from . import csi as kubernetes_csi

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..api import Api
    from ..cluster import Cluster

    Object = dict[str, Any]
    Held = Mapping[str, "Sequence[Mapping[str, Any]] | None"]
    """The existing resources by kind. None means that a kind cannot be read."""

VERSION = "csi.ceph.io/v1"
CONNECTION = "CephConnection"
PROFILE = "ClientProfile"
PLURALS = {CONNECTION: "cephconnections", PROFILE: "clientprofiles"}
MIRROR = "CephRBDMirror"

_AFFINITY = "readAffinity"
_PROVISIONERS = {"cephFs": "rook-csi-cephfs-provisioner", "rbd": "rook-csi-rbd-provisioner"}


def read_existing(api: Api, cluster: Cluster) -> Held:
    """Return the existing CephConnections, ClientProfiles and CephRBDMirrors, by kind.

    A kind is unreadable if its CRD is missing or access is denied. If CephConnection is
    unreadable, return {}. Any other unreadable kind has the value None in the result.
    """
    # `elsewhere` returns a client for another namespace. `custom` lists custom resources, and its
    # last argument is a label selector.
    operator_api = api.in_namespace(cluster.operator_namespace)
    connections = operator_api.custom(VERSION, PLURALS[CONNECTION], "")
    if connections is None:  # the Ceph CSI operator is not installed
        return {}
    return {
        CONNECTION: connections,
        PROFILE: operator_api.custom(VERSION, PLURALS[PROFILE], ""),
        MIRROR: api.custom("ceph.rook.io/v1", "cephrbdmirrors", ""),
    }


def write(
    api: Api, cluster: Cluster, mons: Sequence[str], *, check: bool, new: bool = True
) -> list[str]:
    """Create or update the CephConnection and the ClientProfile. Return the actions taken.

    `mons` has the mons' addresses, and `check` is Ansible's check mode. With `new=False`, only
    existing resources are updated, and none are created.
    """
    operator_api = api.in_namespace(cluster.operator_namespace)
    actions = []
    for resource in resources_to_write(cluster, mons, read_existing(api, cluster)):
        is_new = "uid" not in resource["metadata"]
        if is_new and not new:
            continue
        verb = "create" if is_new else "change"
        actions.append(f"{verb} {resource['kind']} {resource['metadata']['name']}")
        if check:
            continue
        if is_new:
            operator_api.create(resource)
        else:
            operator_api.replace(resource)
    return actions


def update_mon_addresses(api: Api, cluster: Cluster, mons: Sequence[str]) -> list[str]:
    """Write changed mon addresses to the existing CephConnection. Return the actions taken.

    API errors are ignored, so that they do not stop the work on the mons. The next fact gathering
    detects the outdated addresses.
    """
    try:
        return write(api, cluster, mons, check=False, new=False)
    except kubernetes_api.KubernetesError:
        return []


def resources_to_write(cluster: Cluster, mons: Sequence[str], existing: Held) -> list[Object]:
    """Return each CephConnection or ClientProfile that must be created or updated.

    Spec fields that we do not set are preserved, such as Rook's mirroring settings.
    """
    to_write = []
    for wanted in (_connection(cluster, mons, existing.get(MIRROR) or ()), _profile(cluster)):
        existing_of_kind = existing.get(wanted["kind"])
        if existing_of_kind is None:  # the CRD is missing, or access is denied
            continue
        if wanted["kind"] == CONNECTION and not mons:
            continue
        name = wanted["metadata"]["name"]
        live = next(
            (resource for resource in existing_of_kind if resource["metadata"]["name"] == name),
            None,
        )
        body = _merge_spec(live, wanted) if live else wanted
        if live is None or body["spec"] != live.get("spec"):
            to_write.append(_with_node_secret(cluster, body) if body["kind"] == PROFILE else body)
    return to_write


def _with_node_secret(cluster: Cluster, profile: Object) -> Object:
    """Return the ClientProfile with a reference to the node Secret.

    Older CRDs drop this field, so a missing reference alone does not trigger a write.
    """
    secret = {"nodePublishSecret": {"name": "rook-csi-rbd-node", "namespace": cluster.namespace}}
    return dict(_deep_merge({"spec": {"rbd": {"cephCsiSecrets": secret}}}, profile))


def drift_messages(cluster: Cluster, mons: Sequence[str], existing: Held) -> list[str]:
    """Return a message for each missing or outdated CephConnection or ClientProfile."""
    return [
        f"{resource['kind']} {resource['metadata']['name']}: {_describe_drift(resource, existing)}"
        for resource in resources_to_write(cluster, mons, existing)
    ]


def _describe_drift(wanted: Object, existing: Held) -> str:
    name = wanted["metadata"]["name"]
    matches = [
        resource
        for resource in existing[wanted["kind"]] or ()
        if resource["metadata"]["name"] == name
    ]
    if not matches:
        return "missing"
    paths = kubernetes_drift.differences(
        {"spec": matches[0].get("spec")}, {"spec": wanted.get("spec")}
    )
    return f"differs: {kubernetes_drift.summarize_paths(paths or ['spec'])}"


def _merge_spec(live: Mapping[str, Any], wanted: Object) -> Object:
    """Merge the desired spec into the existing resource, and return the result.

    `readAffinity` is replaced as a whole. All other existing fields stay, even a single mount
    option that somebody else added.
    """
    live_spec = {key: value for key, value in (live.get("spec") or {}).items() if key != _AFFINITY}
    metadata = {key: value for key, value in live["metadata"].items() if key != "managedFields"}
    return {**wanted, "metadata": metadata, "spec": _deep_merge(live_spec, wanted["spec"])}


def _deep_merge(existing: Any, wanted: Any) -> Any:  # noqa: ANN401 - JSON
    if not (hasattr(existing, "items") and hasattr(wanted, "items")):
        return wanted
    merged_fields = {key: _deep_merge(existing.get(key), value) for key, value in wanted.items()}
    return {**existing, **merged_fields}


def _connection(
    cluster: Cluster, mons: Sequence[str], mirrors: Sequence[Mapping[str, Any]]
) -> Object:
    """Return the desired CephConnection. As in Rook, only the first CephRBDMirror is used."""
    affinity = kubernetes_csi.read_affinity(cluster)
    mirror = (mirrors[0].get("spec") or {}) if mirrors else {}
    spec = {
        "monitors": list(mons),
        **({_AFFINITY: affinity} if affinity else {}),
        **({"rbdMirrorDaemonCount": mirror["count"]} if mirror.get("count") else {}),
    }
    return _object(cluster, CONNECTION, spec)


def _profile(cluster: Cluster) -> Object:
    secrets = {
        kind: {
            "cephCsiSecrets": {
                "controllerPublishSecret": {"name": name, "namespace": cluster.namespace}
            }
        }
        for kind, name in _PROVISIONERS.items()
    }
    mount_options = {
        name: parse_mount_options(text)
        for name, text in kubernetes_csi.mount_options(cluster).items()
    }
    spec = {
        "cephConnectionRef": {"name": cluster.namespace},
        **secrets,
        "cephFs": {**secrets["cephFs"], **mount_options},
    }
    return _object(cluster, PROFILE, spec)


def _object(cluster: Cluster, kind: str, spec: Object) -> Object:
    metadata = {"name": cluster.namespace, "namespace": cluster.operator_namespace}
    return {"apiVersion": VERSION, "kind": kind, "metadata": metadata, "spec": spec}
