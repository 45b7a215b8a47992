"""Creates, enlarges and deletes the PVCs of OSDs and mons. Also manages the OSD prepare Jobs.

Each request in the option `orders` has an `action`, which names a method of `PvcReconciler`.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_volume_claim
short_description: Manage the PersistentVolumeClaims of OSDs and mons
version_added: 0.2.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing]
description:
  - Claims and Jobs get Rook's names and labels. The module does not wait for a Job.
  - If Kubernetes refuses one operation, the others are still carried out. Then the module fails.
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  orders:
    description:
      - The operations to run. Each has an C(action), and most have the C(name) of an object.
      - V(prepare) creates the missing claims of one OSD and its Job. It has the OSD's C(index) in
        its device set, C(templates) by role, and the settings of the C(job).
      - V(note) writes the fsid and a description of the C(osd) into annotations of a claim.
      - V(grow) requests a larger C(size) for a claim.
      - V(delete) deletes a claim, but only if its annotation names this cluster. The Secret with
        its key is deleted too.
      - V(discard) deletes a claim, but only if it never had a volume.
      - V(remove_job) deletes a Job.
      - V(rotate) writes the CronJob that rotates the key of the encrypted OSD on a data claim.
      - V(remove_rotation) deletes such a CronJob.
    type: list
    elements: dict
    required: true
  program:
    description: The source of the Python program that a Job runs.
    type: str
    default: ""
  encryption_program:
    description: The source of the Python program that a Job runs if its OSD is encrypted.
    type: str
    default: ""
  succession_program:
    description: The source of the Python program that gives a new OSD the id of a destroyed one.
    type: str
    default: ""
    version_added: 0.4.0
attributes:
  diff_mode:
    description: The result names the objects.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Enlarge the claim of a mon
  ceph_orchestrator.ceph.ceph_kubernetes_volume_claim:
    cluster: "{{ daemon_cluster }}"
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    orders: [{action: grow, name: rook-ceph-mon-a, size: 20Gi}]
"""

RETURN = r"""
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: [change PersistentVolumeClaim rook-ceph-mon-a]
"""

from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes.volumes import claim_job as kubernetes_claim_job
from ..module_utils.kubernetes.volumes import key_rotation as kubernetes_key_rotation
from ..module_utils.kubernetes.volumes import osd_encryption as kubernetes_osd_encryption
from ..module_utils.kubernetes.volumes import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    Object = dict[str, Any]

_PVC = kubernetes_volume_claims.KIND
_DISCARD_SECONDS = 30.0


class PvcReconciler:
    """Applies the requested changes to PVCs and their Jobs, and lists the changes in `actions`."""

    def __init__(self, parameters: Mapping[str, Any], *, check: bool) -> None:
        self._cluster = kubernetes_cluster.parse(parameters["cluster"])
        self._api = kubernetes_api.Api(self._cluster.namespace)
        self._check = check
        self._fsid = parameters["fsid"]
        self._program = parameters["program"]
        self._encryption_program = parameters["encryption_program"]
        self._succession_program = parameters["succession_program"]
        self.actions: list[str] = []

    def prepare(self, request: Mapping[str, Any]) -> None:
        """Create the missing PVCs of one OSD (data, DB, WAL), and the Job that prepares it."""
        device_set, index = request["job"]["device_set"], request["index"]
        labels = {kubernetes_volume_claims.SET: device_set, kubernetes_volume_claims.INDEX: index}
        pvcs = self._api.list(_PVC, kubernetes_cluster.format_selector(labels))
        existing_by_role = {kubernetes_volume_claims.role_of(pvc): pvc for pvc in pvcs}
        claims = {}
        for role, template in request["templates"].items():
            if role in existing_by_role:
                claims[role] = existing_by_role[role]
            else:
                new_pvc = kubernetes_volume_claims.osd_claim(
                    self._cluster, device_set, index, template
                )
                claims[role] = self._create(new_pvc)
        names = {role: pvc["metadata"]["name"] for role, pvc in claims.items()}
        if not self._jobs(kubernetes_claim_job.name(names["data"])):
            job = {**request["job"], "volumes": names}
            data = claims["data"]
            if "succession" in job:
                job["succession"] = {**job["succession"], "program": self._succession_program}
            if kubernetes_osd_encryption.needs_secret(job) and not self._key_secret(names["data"]):
                self._create(kubernetes_osd_encryption.empty_secret(self._cluster, names["data"]))
            # The Job runs a Python program, whose source is passed to this module as an option.
            program = self._encryption_program if job.get("key_store") else self._program
            self._create(kubernetes_claim_job.job(self._cluster, job, data, self._fsid, program))

    def note(self, request: Mapping[str, Any]) -> None:
        """Annotate a PVC with its cluster and OSD, and remove its CephCluster ownerReference.

        Also remove that ownerReference from Rook's Secret with the encryption key. The Secret
        must survive the deletion of the cluster, or the data on the PVC becomes unreadable.
        """
        osd = request.get("osd")
        if secret := self._key_secret(request["name"]):
            self._replace(secret, kubernetes_volume_claims.without_cluster_as_owner(secret))
        self._change(
            request,
            lambda existing: kubernetes_volume_claims.with_fsid_annotation(
                existing, self._fsid, osd
            ),
        )

    def grow(self, request: Mapping[str, Any]) -> None:
        self._change(
            request,
            lambda existing: kubernetes_volume_claims.resized_claim(existing, request["size"]),
        )

    def delete(self, request: Mapping[str, Any]) -> None:
        """Delete a PVC and the Secret with its key, if its annotation names this cluster."""
        metadata = (self._api.get(_PVC, request["name"]) or {}).get("metadata") or {}
        if (metadata.get("annotations") or {}).get(kubernetes_volume_claims.FSID) == self._fsid:
            if secret := self._key_secret(request["name"]):
                self._delete("Secret", secret["metadata"])
            self._delete(_PVC, metadata)

    def discard(self, request: Mapping[str, Any]) -> None:
        """Delete a PVC that never had a volume, and its key Secret if that is empty."""
        name = request["name"]
        existing = self._api.get(_PVC, name)
        if existing is None or not kubernetes_volume_claims.is_unbound(existing):
            return
        if not self._check:
            metadata = existing["metadata"]
            self._api.delete(_PVC, name, metadata["uid"], metadata["resourceVersion"])
            # A replacement PVC for a mon has the same name, so the old PVC must be gone first.
            kubernetes_api.wait_until(lambda: not self._api.get(_PVC, name), _DISCARD_SECONDS)
        self.actions.append(f"delete {_PVC} {name}")
        if (secret := self._key_secret(name)) and not any((secret.get("data") or {}).values()):
            self._delete("Secret", secret["metadata"])

    def remove_job(self, request: Mapping[str, Any]) -> None:
        for job in self._jobs(request["name"]):
            self._delete("Job", job["metadata"])

    def rotate(self, request: Mapping[str, Any]) -> None:
        """Write the CronJob that rotates the encryption key of the OSD on a PVC."""
        if claim := self._api.get(_PVC, request["name"]):
            version = self._api.newest(kubernetes_cluster.CRON_JOB)
            body = kubernetes_key_rotation.cron_job(
                self._cluster, request, claim, version, self._encryption_program
            )
            if self._api.ensure(body, check=self._check):
                self.actions.append(f"write {body['kind']} {body['metadata']['name']}")

    def remove_rotation(self, request: Mapping[str, Any]) -> None:
        if existing := self._api.get(kubernetes_cluster.CRON_JOB, request["name"]):
            self._delete(kubernetes_cluster.CRON_JOB, existing["metadata"])

    def _key_secret(self, claim: str) -> Object | None:
        return self._api.get("Secret", kubernetes_osd_encryption.secret_name(claim))

    def _jobs(self, name: str) -> list[Object]:
        return self._api.list("Job", fields=f"metadata.name={name}")

    def _create(self, body: Object) -> Object:
        """Create and return the object. In check mode, return it with a stand-in name and uid."""
        stand_in_metadata = {
            "name": body["metadata"].get("generateName"),
            "uid": "",
            **body["metadata"],
        }
        created = {**body, "metadata": stand_in_metadata} if self._check else self._api.create(body)
        self.actions.append(f"create {body['kind']} {created['metadata']['name']}")
        return created

    def _change(self, request: Mapping[str, Any], edit: Callable[[Object], Object]) -> None:
        if existing := self._api.get(_PVC, request["name"]):
            self._replace(existing, edit(existing))

    def _replace(self, existing: Object, wanted: Object) -> None:
        if wanted != existing:
            if not self._check:
                self._api.replace(wanted)
            self.actions.append(f"change {existing['kind']} {existing['metadata']['name']}")

    def _delete(self, kind: str, metadata: Mapping[str, Any]) -> None:
        if not self._check:
            self._api.delete(kind, metadata["name"], metadata["uid"])
        self.actions.append(f"delete {kind} {metadata['name']}")


_ACTIONS = {
    method.__name__: method
    for method in (
        PvcReconciler.prepare,
        PvcReconciler.note,
        PvcReconciler.grow,
        PvcReconciler.delete,
        PvcReconciler.remove_job,
        PvcReconciler.discard,
        PvcReconciler.rotate,
        PvcReconciler.remove_rotation,
    )
}


def _try_operation(reconciler: PvcReconciler, request: Mapping[str, Any]) -> str:
    if request.get("action") not in _ACTIONS:
        return f"the action of an order must be one of {', '.join(_ACTIONS)}"
    try:
        _ACTIONS[request["action"]](reconciler, request)
    except kubernetes_api.KubernetesError as error:
        return str(error)
    return ""


def _reconcile(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    reconciler = PvcReconciler(parameters, check=check)
    outcomes = [_try_operation(reconciler, request) for request in parameters["orders"]]
    errors = [message for message in outcomes if message]
    if errors:
        raise kubernetes_api.KubernetesError("; ".join(errors))
    return {"changed": bool(reconciler.actions), "actions": reconciler.actions}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "fsid": {"type": "str", "required": True},
            "orders": {"type": "list", "elements": "dict", "required": True},
            "program": {"type": "str", "default": ""},
            "encryption_program": {"type": "str", "default": ""},
            "succession_program": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
