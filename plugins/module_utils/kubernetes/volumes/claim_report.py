"""Reports the PVCs of OSDs and mons, with their sizes, their OSDs and their prepare Jobs.

`OF_OSD` is the label that ties a pod, a Job or a CronJob to an OSD; its value names the OSD's
data PVC. `SET` and `INDEX` are the labels with a PVC's device set and its number in that set. A
`Snapshot` has the objects that were already read; its `daemons` are Deployments.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ...shared.well_known import HOSTNAME_LABEL
from .. import cluster as kubernetes_cluster
from .. import daemons as kubernetes_daemons
from ..pods import mon as kubernetes_mon
from ..updates import quantities as kubernetes_quantities
from . import claim_job as kubernetes_claim_job
from . import key_rotation as kubernetes_key_rotation
from . import osd_encryption as kubernetes_osd_encryption
from . import osd_on_claims as kubernetes_osd_on_claims
from . import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..api import Api
    from ..cluster import Cluster

    Object = Mapping[str, Any]

_LOCATION_OPTION = "--crush-location="
_MAX_MESSAGE_LENGTH = 500


def are_used(cluster: Cluster, deployments: Sequence[Object], pods: Sequence[Object] = ()) -> bool:
    """Return whether the cluster may have PVCs. If not, the caller can skip listing PVCs."""
    is_cleanup_confirmed = cluster.deleting and cluster.section("cleanupPolicy").get("confirmation")
    return bool(
        is_cleanup_confirmed
        or cluster.section("storage").get("storageClassDeviceSets")
        or kubernetes_volume_claims.are_wanted_for_mons(cluster)
        or any(map(kubernetes_daemons.claim_of, deployments))
        or any(kubernetes_volume_claims.OF_OSD in pod["metadata"]["labels"] for pod in pods)
    )


def report(api: Api, snapshot: kubernetes_daemons.Snapshot) -> list[dict[str, Any]]:
    """Report each PVC of a device set or a mon, with its OSD, prepare Job and key rotation."""
    mons_by_claim = {
        kubernetes_daemons.claim_of(deployment): kubernetes_daemons.id_of(deployment)
        for deployment in snapshot.daemons
        if kubernetes_daemons.kind_of(deployment) == "mon"
    }
    claims = [pvc for pvc in api.list(kubernetes_volume_claims.KIND) if _owner(pvc, mons_by_claim)]
    roles = {pvc["metadata"]["name"]: kubernetes_volume_claims.role_of(pvc) for pvc in claims}
    jobs = {
        job["metadata"]["name"]: job for job in api.list("Job", kubernetes_volume_claims.OF_OSD)
    }
    osds_by_claim = {
        kubernetes_daemons.claim_of(deployment): _osd_of_deployment(deployment, roles)
        for deployment in snapshot.daemons
        if kubernetes_daemons.kind_of(deployment) == "osd"
        and kubernetes_daemons.claim_of(deployment)
    }
    cron_jobs_by_claim = {
        cron_job["metadata"]["labels"][kubernetes_volume_claims.OF_OSD]: cron_job
        for cron_job in api.list(kubernetes_cluster.CRON_JOB, kubernetes_volume_claims.OF_OSD)
    }
    reports = []
    for pvc in claims:
        name = pvc["metadata"]["name"]
        # If the OSD's Deployment is lost, an annotation of the PVC still describes the OSD.
        annotated_osd = _parse_json(_annotations(pvc).get(kubernetes_volume_claims.OSD))
        prepare_job = jobs.get(kubernetes_claim_job.name(name))
        rotation = None
        if name in cron_jobs_by_claim:
            rotation = kubernetes_key_rotation.report(cron_jobs_by_claim[name], list(jobs.values()))
        reports.append(
            {
                **_owner(pvc, mons_by_claim),
                **_claim(pvc),
                "osd": osds_by_claim.get(name) or annotated_osd or None,
                "rotation": rotation,
                "job": _job(prepare_job, snapshot, roles) if prepare_job else None,
            }
        )
    return reports


def _owner(claim: Object, mons_by_claim: dict[str, str]) -> dict[str, Any]:
    """Return the device set or the mon that a PVC belongs to, or {} for any other PVC."""
    labels = claim["metadata"].get("labels") or {}
    index = str(labels.get(kubernetes_volume_claims.INDEX))
    if labels.get(kubernetes_volume_claims.SET) and index.isdecimal():
        return {"device_set": labels[kubernetes_volume_claims.SET], "index": int(index)}
    if labels.get("app") == kubernetes_cluster.app("mon") and labels.get("mon"):
        return {"mon": labels["mon"]}
    # A PVC that was recreated by hand may lack the labels.
    mon = mons_by_claim.get(claim["metadata"]["name"])
    return {"mon": mon} if mon else {}


def _claim(claim: Object) -> dict[str, Any]:
    metadata = claim["metadata"]
    status = claim.get("status") or {}
    template = _annotations(claim).get(kubernetes_volume_claims.TEMPLATE)
    unbound = kubernetes_volume_claims.is_unbound(claim)
    return {
        "name": metadata["name"],
        "uid": metadata["uid"],
        "role": kubernetes_volume_claims.role_of(claim),
        "requested": _bytes((claim["spec"].get("resources") or {}).get("requests")),
        "capacity": _bytes(status.get("capacity")),
        "storage_class": claim["spec"].get("storageClassName") or "",
        "volume": claim["spec"].get("volumeName") or "",
        "template": _parse_json(template) if template and unbound else None,
        "deleting": "deletionTimestamp" in metadata,
        "fsid": _annotations(claim).get(kubernetes_volume_claims.FSID, ""),
    }


def _annotations(live: Object) -> Mapping[str, str]:
    return live["metadata"].get("annotations") or {}


def _bytes(amounts: Object | None) -> int:
    return int(kubernetes_quantities.quantity((amounts or {}).get("storage")) or 0)


def _parse_json(text: str | None) -> dict[str, Any]:
    try:
        parsed = json.loads(text or "{}")
    except ValueError:
        return {}
    return parsed if isinstance(parsed, dict) else {}


def _volumes(pod: Object, roles: Mapping[str, str]) -> dict[str, str]:
    """Map each role, such as `data` or `wal`, to the pod's PVC. A missing PVC is `lost`."""
    return {
        roles.get(pvc_name, "lost"): pvc_name
        for pvc_name in kubernetes_volume_claims.mounted_by(pod)
    }


def _osd_of_deployment(deployment: Object, roles: Mapping[str, str]) -> dict[str, Any]:
    """Describe the OSD that a Deployment runs.

    `plain` means that we can deploy this OSD ourselves: it is in raw mode, and if it is encrypted,
    our annotation says where its key is stored (`key_store`).
    """
    pod = deployment["spec"]["template"]["spec"]
    labels = deployment["metadata"]["labels"]
    variables = kubernetes_daemons.environment_of(deployment)
    annotations = _annotations(deployment)
    location_arguments = (
        argument
        for argument in pod["containers"][0].get("args") or ()
        if argument.startswith(_LOCATION_OPTION)
    )
    block_path = variables.get("ROOK_BLOCK_PATH", "")
    encrypted = labels.get("encrypted") == "true" or "-dmcrypt" in block_path
    key_store = _parse_json(annotations.get(kubernetes_osd_encryption.KEY_STORE))
    return {
        "id": int(kubernetes_daemons.id_of(deployment)),
        "uuid": variables.get("ROOK_OSD_UUID", ""),
        "node": kubernetes_cluster.pinned_node(pod) or annotations.get(kubernetes_cluster.HOST, ""),
        "portable": labels.get("portable") == "true",
        "location": next(location_arguments, "")[len(_LOCATION_OPTION) :],
        "affinity": variables.get("ROOK_TOPOLOGY_AFFINITY", ""),
        "volumes": _volumes(pod, roles),
        "plain": variables.get("ROOK_CV_MODE") == "raw" and (not encrypted or bool(key_store)),
        "key_store": key_store,
        "settings": _parse_json(annotations.get(kubernetes_osd_on_claims.SETTINGS)),
    }


def _job(job: Object, snapshot: kubernetes_daemons.Snapshot, roles: Mapping[str, str]) -> Object:
    """Describe a prepare Job. `record` is the hash of its settings, and `seconds` is its age."""
    uid = job["metadata"]["uid"]
    pods = (pod for pod in snapshot.pods if _is_owned_by(pod, uid))
    pod: Object = next(pods, {})
    node = (pod.get("spec") or {}).get("nodeName") or ""
    return {
        "name": job["metadata"]["name"],
        "record": kubernetes_cluster.record(job),
        "seconds": snapshot.now
        - kubernetes_cluster.parse_timestamp(job["metadata"].get("creationTimestamp")),
        "node": snapshot.hostnames.get(node, node),
        "key_store": _parse_json(_annotations(job).get(kubernetes_osd_encryption.KEY_STORE)),
        "volumes": _volumes(job["spec"]["template"]["spec"], roles),
        **_progress(job, pod.get("status") or {}),
    }


def _is_owned_by(pod: Object, uid: str) -> bool:
    return any(owner.get("uid") == uid for owner in pod["metadata"].get("ownerReferences") or ())


def _progress(job: Object, status: Object) -> Object:
    """Return the state of a prepare Job. `status` is the status of its pod, or {}."""
    state = (status.get("containerStatuses") or [{}])[0].get("state") or {}
    if ended := state.get("terminated"):
        return _result(ended)
    if state.get("running"):
        return {"state": "running"}
    for init_container in status.get("initContainerStatuses") or ():
        init_state = init_container.get("state") or {}
        if (init_state.get("terminated") or {}).get("exitCode"):
            return _result(init_state["terminated"])
        if init_state.get("running"):
            return {"state": "running"}
    if any((job.get("status") or {}).get(ending) for ending in ("failed", "succeeded")):
        return {"state": "failed", "message": "its pod is gone"}
    return {"state": "waiting", "message": next(_blockers(status, state), "it has no pod")}


def _result(terminated: Object) -> Object:
    """Return the result of an ended prepare Job. On success, its message is the OSD as JSON.

    The exit code `REFUSED`, which the pods of mons use too, stands for a permanent error.
    """
    message = str(terminated.get("message") or "").strip()
    osd = _parse_json(message)
    if terminated.get("exitCode") == 0 and "id" in osd and "uuid" in osd:
        return {"state": "done", "osd_id": osd["id"], "osd_uuid": osd["uuid"]}
    state = "refused" if terminated.get("exitCode") == kubernetes_mon.REFUSED else "failed"
    return {
        "state": state,
        "message": message[-_MAX_MESSAGE_LENGTH:] or str(terminated.get("reason") or ""),
    }


def _blockers(status: Object, state: Object) -> Iterator[str]:
    for condition in status.get("conditions") or ():
        if condition["type"] == "PodScheduled" and condition["status"] == "False":
            yield str(condition.get("message") or condition.get("reason"))[:_MAX_MESSAGE_LENGTH]
    if state.get("waiting"):
        yield str(state["waiting"].get("reason"))
    if status:
        yield "its pod waits for a node or a volume"


def free_classes(api: Api, hostname_label: str) -> dict[str, list[str]]:
    """Map each node to the storage classes of its free local PersistentVolumes.

    Only volumes that a mon can use are counted.
    """
    classes_by_node: dict[str, list[str]] = {}
    for volume in api.list("PersistentVolume"):
        spec = volume["spec"]
        is_available = (volume.get("status") or {}).get("phase") == "Available"
        if is_available and spec["volumeMode"] != "Block":
            for node in _nodes_of_volume(spec, hostname_label):
                classes_by_node.setdefault(node, []).append(spec.get("storageClassName") or "")
    return classes_by_node


def _nodes_of_volume(spec: Object, label: str) -> Iterator[str]:
    terms = ((spec.get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms")
    for term in terms or ():
        for expression in term.get("matchExpressions") or ():
            if expression["key"] in (label, HOSTNAME_LABEL) and expression["operator"] == "In":
                yield from expression["values"]
