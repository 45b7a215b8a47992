"""Keeps the objects for the operator of Ceph's CSI drivers: the mons' addresses and mount options.

As in Rook, both objects are in the namespace of our operator, and have the name of the cluster's
namespace. The drivers know the mons only from these objects. With outdated addresses no volume can
be mounted.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    csi as kubernetes_csi,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    drift as kubernetes_drift,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.api import Api
    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.cluster import (
        Cluster,
    )

    Object = dict[str, Any]
    Held = Mapping[str, Sequence[Mapping[str, Any]] | None]

VERSION = "csi.ceph.io/v1"
CONNECTION, PROFILE = "CephConnection", "ClientProfile"
PLURALS = {CONNECTION: "cephconnections", PROFILE: "clientprofiles"}
MIRROR = "CephRBDMirror"

_AFFINITY = "readAffinity"
_PROVISIONERS = {"cephFs": "rook-csi-cephfs-provisioner", "rbd": "rook-csi-rbd-provisioner"}


def held(api: Api, cluster: Cluster) -> Held:
    """Read the existing objects of the kinds CephConnection and ClientProfile.

    A kind has the value None if the server lacks it or does not let us read it.
    """
    place = api.elsewhere(cluster.operator_namespace)
    connections = place.custom(VERSION, PLURALS[CONNECTION], "")
    if connections is None:  # this operator is not installed
        return {}
    return {
        CONNECTION: connections,
        PROFILE: place.custom(VERSION, PLURALS[PROFILE], ""),
        MIRROR: api.custom("ceph.rook.io/v1", "cephrbdmirrors", ""),
    }


def write(
    api: Api, cluster: Cluster, mons: Sequence[str], *, check: bool, new: bool = True
) -> list[str]:
    """Create or change the objects that differ. The result lists what was done.

    Without `new`, only existing objects are changed.
    """
    place, done = api.elsewhere(cluster.operator_namespace), []
    for one in differing(cluster, mons, held(api, cluster)):
        is_new = "uid" not in one["metadata"]
        if is_new and not new:
            continue
        done.append(f"{'create' if is_new else 'change'} {one['kind']} {one['metadata']['name']}")
        if not check:
            (place.create if is_new else place.replace)(one)
    return done


def follow(api: Api, cluster: Cluster, mons: Sequence[str]) -> list[str]:
    """Tell the drivers at once that the mons have changed. The result lists what was done.

    An error here does not stop the work on the mons. The next look at the cluster finds the
    outdated addresses.
    """
    try:
        return write(api, cluster, mons, check=False, new=False)
    except kubernetes_api.KubernetesError:
        return []


def differing(cluster: Cluster, mons: Sequence[str], there: Held) -> list[Object]:
    """Give the objects that must be created or changed.

    Other fields in their spec stay, such as Rook's settings for mirrors.
    """
    found = []
    for wanted in (_connection(cluster, mons, there.get(MIRROR) or ()), _profile(cluster)):
        listed = there.get(wanted["kind"])
        if listed is None or (wanted["kind"] == CONNECTION and not mons):
            continue
        name = wanted["metadata"]["name"]
        live = next((one for one in listed if one["metadata"]["name"] == name), None)
        body = _over(live, wanted) if live else wanted
        if live is None or body["spec"] != live.get("spec"):
            found.append(body)
    return found


def told(cluster: Cluster, mons: Sequence[str], there: Held) -> list[str]:
    """List the objects that are missing or differ from the wanted ones."""
    return [
        f"{one['kind']} {one['metadata']['name']}: {_how(one, there)}"
        for one in differing(cluster, mons, there)
    ]


def _how(wanted: Object, there: Held) -> str:
    name = wanted["metadata"]["name"]
    live = [one for one in there[wanted["kind"]] or () if one["metadata"]["name"] == name]
    if not live:
        return "missing"
    specs = ({"spec": one.get("spec")} for one in (live[0], wanted))
    return f"differs: {kubernetes_drift.told(kubernetes_drift.differences(*specs) or ['spec'])}"


def _over(live: Mapping[str, Any], wanted: Object) -> Object:
    """Put our fields into the live object.

    All other fields stay, even a single mount option that somebody else added.
    """
    before = {key: value for key, value in (live.get("spec") or {}).items() if key != _AFFINITY}
    metadata = {key: one for key, one in live["metadata"].items() if key != "managedFields"}
    return {**wanted, "metadata": metadata, "spec": _joined(before, wanted["spec"])}


def _joined(before: Any, ours: Any) -> Any:  # noqa: ANN401 - JSON
    if not (hasattr(before, "items") and hasattr(ours, "items")):
        return ours
    mine = {key: _joined(before.get(key), value) for key, value in ours.items()}
    return {**before, **mine}


def _connection(
    cluster: Cluster, mons: Sequence[str], mirrors: Sequence[Mapping[str, Any]]
) -> Object:
    """Give the CephConnection. As in Rook, only the first CephRBDMirror counts."""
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
    mounting = {name: _options(text) for name, text in kubernetes_csi.mounting(cluster).items()}
    spec = {
        "cephConnectionRef": {"name": cluster.namespace},
        **secrets,
        "cephFs": {**secrets["cephFs"], **mounting},
    }
    return _object(cluster, PROFILE, spec)


def _options(text: str) -> dict[str, str]:
    """Read mount options such as `a=b,c=d`. As in Rook, options without a value are left out."""
    words = (word.partition("=") for word in text.split(","))
    return {name.strip(): value.strip() for name, sign, value in words if sign}


def _object(cluster: Cluster, kind: str, spec: Object) -> Object:
    place = {"name": cluster.namespace, "namespace": cluster.operator_namespace}
    return {"apiVersion": VERSION, "kind": kind, "metadata": place, "spec": spec}
