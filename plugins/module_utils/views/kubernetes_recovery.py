"""The steps of `orchestrator recover` in Kubernetes. Each of them can be repeated.

`answer` runs the step that `parameters["step"]` names, with `parameters["given"]` as `arguments`.
There, `kept` lists the ids of the daemons that the step spares, `lost` the addresses of unreachable
nodes, and `used` the names that mons have ever had.
"""

from __future__ import annotations

import json
from dataclasses import asdict
from typing import TYPE_CHECKING, Any

from ..ceph import keyring
from ..kubernetes import api as kubernetes_api
from ..kubernetes import cluster as kubernetes_cluster
from ..kubernetes import identity
from ..kubernetes.pods import mon as mon_pods
from ..kubernetes.volumes import volume_claims
from ..recovery import users
from ..shared import daemon_types, letters
from ..shared.well_known import MON_ENDPOINTS, MON_SECRET
from . import in_pod

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..kubernetes.api import Api
    from ..kubernetes.cluster import Cluster

    Object = dict[str, Any]

_MON_SELECTOR = "app=rook-ceph-mon"
_OSD_SELECTOR = "app=rook-ceph-osd"
_NON_MON_SELECTOR = (
    f"app in ({','.join(f'rook-ceph-{kind}' for kind in daemon_types.TYPES if kind != 'mon')})"
)
_OSD_ID_LABEL = "ceph-osd-id"
_REPLICAS_ANNOTATION = "ceph-orchestrator/replicas-before-recovery"
_STOP_SECONDS = 120.0


def answer(parameters: Mapping[str, Any]) -> Object:
    try:
        # A request with `pod` names no step. It works on the mon stores of a node, inside that pod.
        if "pod" in parameters:
            return in_pod.call(parameters["pod"], "views.node_mon_stores", parameters["given"])
        cluster = kubernetes_cluster.parse(parameters["cluster"])
        step = _STEPS[parameters["step"]]
        return step(kubernetes_api.Api(cluster.namespace), cluster, parameters["given"])
    except kubernetes_api.KubernetesError as error:
        return {"error": str(error)}


def _read(api: Api, cluster: Cluster, arguments: Object) -> Object:
    """Return the cluster's fsid, mons and OSDs.

    The mons come from the ConfigMap of the mons' endpoints. If that is missing, they come from
    `arguments`, which is the backup's copy of it.
    """
    endpoints = api.get("ConfigMap", MON_ENDPOINTS)
    mon_map = identity.parse_mon_map((endpoints or arguments).get("data"))
    return {
        "fsid": identity.read_identity(api.get("Secret", MON_SECRET)).fsid,
        "has_endpoints": endpoints is not None,
        "mons": {name: asdict(mon) for name, mon in mon_map.mons.items()},
        "addrs": {name: mon.addrs for name, mon in mon_map.mons.items()},
        "osds": [_osd(deployment, cluster) for deployment in api.list("Deployment", _OSD_SELECTOR)],
        # `highest` is Rook's maxMonId, the index of the last mon name in use so far: 0 for `a`.
        "used": [letters.letter(index) for index in range(mon_map.highest + 1)],
    }


def _osd(deployment: Object, cluster: Cluster) -> Object:
    labels = deployment["metadata"]["labels"]
    pod = deployment["spec"]["template"]["spec"]
    return {
        "id": int(labels[_OSD_ID_LABEL]),
        "node": (pod.get("nodeSelector") or {}).get(cluster.hostname_label, ""),
        # Whether the OSD's data is on a PersistentVolumeClaim.
        "on_claim": volume_claims.OF_OSD in labels,
    }


def _users_from_secrets(api: Api, _cluster: Cluster, _arguments: Object) -> Object:
    """Return the Ceph users whose keys are in Secrets: as JSON with their keys, and their names."""
    stored_users: list[Object] = []
    for secret in api.list("Secret", fields=f"type={kubernetes_cluster.SECRET_TYPE}"):
        values = identity.secret_values(secret)
        csi_keyring = keyring.render(f"client.{values.get('userID')}", values.get("userKey", ""))
        stored_users += users.parse(values.get("keyring") or csi_keyring)
    return {
        "keys": json.dumps(stored_users),
        "names": sorted({user["entity"] for user in stored_users}),
    }


def _stop_others(api: Api, _cluster: Cluster, arguments: Object) -> Object:
    """Scale all daemons except the mons and the kept OSDs to zero, and wait for their pods.

    Pods on unreachable nodes are not awaited, because they never terminate.
    """
    not_kept = [f"{_OSD_ID_LABEL}!={osd_id}" for osd_id in arguments["kept"]]
    selector = ",".join([_NON_MON_SELECTOR, *not_kept])

    def scale_down_and_check() -> bool:
        for deployment in api.list("Deployment", selector):
            if replicas := deployment["spec"]["replicas"]:
                deployment_annotations = deployment["metadata"].setdefault("annotations", {})
                deployment_annotations[_REPLICAS_ANNOTATION] = str(replicas)
                _scale(api, deployment, replicas=0)
        pods = api.list("Pod", selector, "status.phase!=Failed,status.phase!=Succeeded")
        return all(pod["status"].get("hostIP") in arguments["lost"] for pod in pods)

    if not kubernetes_api.wait_until(scale_down_and_check, 2 * _STOP_SECONDS):
        return {"error": f"the pods of the daemons have not ended after {2 * _STOP_SECONDS:g} s"}
    return {}


def _scale(api: Api, deployment: Object, replicas: int) -> None:
    del deployment["metadata"]["resourceVersion"]  # avoid conflicts with status updates
    deployment["spec"]["replicas"] = replicas
    api.replace({**deployment, "apiVersion": "apps/v1", "kind": "Deployment"})


def _reserve_addresses(api: Api, cluster: Cluster, arguments: Object) -> Object:
    """Create each mon's Service with a fixed IP. `arguments` maps mon names to these IPs."""
    for mon, address in arguments.items():
        service = mon_pods.service(cluster, mon, address)
        name = service["metadata"]["name"]
        existing = api.get("Service", name) or api.create(service)
        if existing["spec"]["clusterIP"] != address:
            return {"error": f"the Service {name} has another address than {address}; delete it"}
    return {}


def _stop_mons(api: Api, _cluster: Cluster, arguments: Object) -> Object:
    """Delete all mon Deployments, and the Services of the mons that are not kept.

    Without its Service, a mon that comes back cannot be reached at its address.
    """

    def delete_and_check() -> bool:
        deployments = api.list("Deployment", _MON_SELECTOR)  # the operator's last task may make one
        for deployment in deployments:
            api.delete("Deployment", deployment["metadata"]["name"])
        return not (
            deployments
            or api.list("Pod", f"{_MON_SELECTOR},mon in ({','.join(arguments['kept'])})")
        )

    if not kubernetes_api.wait_until(delete_and_check, _STOP_SECONDS):
        return {"error": f"the pods of the mons have not ended after {_STOP_SECONDS:g} s"}
    for service in api.list(
        "Service", f"{_MON_SELECTOR},mon,mon notin ({','.join(arguments['kept'])})"
    ):
        api.delete("Service", service["metadata"]["name"])
    return {}


def _restore(api: Api, cluster: Cluster, arguments: Object) -> Object:
    """Write the mons' ConfigMap and Secrets, and scale the daemons up again.

    The Secret with the fsid is written last, because it marks the namespace as restored.
    """
    for body in arguments["objects"]:
        api.create_if_missing(body)
    mons = identity.MonMap(
        mons={mon["name"]: identity.Mon(**mon) for mon in arguments["mons"]},
        highest=max(map(letters.index_of, arguments["used"])),
    )
    api.ensure(identity.mon_host_secret(cluster, mons))
    api.ensure(identity.endpoints_config_map(cluster, mons))
    if arguments["keys"]:
        for secret in reversed(
            identity.identity_secrets(cluster, arguments["fsid"], **arguments["keys"])
        ):
            api.ensure(secret)
    for body in api.list("Deployment", _NON_MON_SELECTOR):
        if replicas := body["metadata"].get("annotations", {}).pop(_REPLICAS_ANNOTATION, ""):
            # An OSD's pod tries only once to fetch its key from the mons. So leave OSDs stopped:
            # the operator starts them when the mons answer.
            _scale(api, body, 0 if _OSD_ID_LABEL in body["metadata"]["labels"] else int(replicas))
    return {}


_STEPS = {
    "read": _read,
    "reserve": _reserve_addresses,
    "stop": _stop_mons,
    "users": _users_from_secrets,
    "stop_others": _stop_others,
    "restore": _restore,
}
