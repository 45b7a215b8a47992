"""Writes and removes the Kubernetes objects of COSI drivers and NVMe-oF gateways."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_workload
short_description: Run Ceph's COSI driver and NVMe-oF gateways in Kubernetes
version_added: 0.2.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing]
description:
  - Writes the Deployment of a COSI driver, and the ConfigMap, Service and Deployment of an NVMe-oF
    gateway. The names are those of Rook. It does not wait for the pods.
  - An object that was not made for the same resource is never changed or removed.
  - If one workload fails, the others are still written. The module then fails and names it.
options:
  descriptions:
    description: The settings from which each config hash (C(record)) was computed. They are stored
      with the hash, so that later plans can show what has changed.
    type: dict
    default: {}
  workloads:
    description: The drivers and gateways.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the Deployment.
        type: str
        required: true
      object:
        description:
          - The C(kind), C(name) and C(uid) of the CephCOSIDriver or CephNVMeOFGateway.
          - Its C(settings) have the fields about pods, such as C(placement) and C(resources).
        type: dict
        required: true
      settings:
        description:
          - For a driver, C(image) and C(sidecar_image).
          - For a gateway, C(id), C(image), C(pool), C(group), C(ports), C(host_network),
            C(liveness_probe), and the text C(config) or the name C(config_map). Without an image,
            Ceph's option C(mgr/cephadm/container_image_nvmeof) names it.
        type: dict
        default: {}
      record:
        description: A hash of the desired configuration. It is stored with the Deployment, so that
          later runs can detect changes.
        type: str
        default: ""
      state:
        description: Whether the objects must exist.
        type: str
        choices: [present, absent]
        default: present
attributes:
  diff_mode:
    description: There is no diff. The result names the objects.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove a COSI driver
  ceph_orchestrator.ceph.ceph_kubernetes_workload:
    cluster: "{{ daemon_cluster }}"
    workloads:
      - name: ceph-cosi-driver
        object: {kind: CephCOSIDriver, name: ceph-cosi-driver}
        state: absent
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: Deployment ceph-cosi-driver, code: Failed, message: Forbidden}]
objects:
  description: What was done, or would be done in check mode.
  returned: success
  type: list
  elements: str
  sample: [Deployment ceph-cosi-driver removed]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import ceph_client
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes import workloads as kubernetes_workloads
from ..module_utils.kubernetes.api import KubernetesError, ObjectsError
from ..module_utils.kubernetes.clients import client_conf as kubernetes_client_conf
from ..module_utils.kubernetes.pods import cosi as kubernetes_cosi
from ..module_utils.kubernetes.pods import nvmeof as kubernetes_nvmeof
from ..module_utils.kubernetes.startup import next_pod
from ..module_utils.shared.stored import NVMEOF_IMAGE_OPTION

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Object = dict[str, Any]


class Workloads:
    """Writes and removes COSI drivers and NVMe-oF gateways. Each method yields its changes.

    `workload["object"]` is the custom resource that owns the workload.
    """

    def __init__(self, cluster: kubernetes_cluster.Cluster, *, check: bool) -> None:
        self._cluster, self._check = cluster, check
        self._api = kubernetes_api.Api(cluster.namespace)

    def write(self, workload: Mapping[str, Any]) -> Iterator[str]:
        is_driver = workload["object"]["kind"] == kubernetes_cosi.KIND
        wanted = self._driver_objects(workload) if is_driver else self._gateway_objects(workload)
        existing_objects = [
            self._api.get(body["kind"], body["metadata"]["name"]) for body in wanted
        ]
        for body, existing in zip(wanted, existing_objects):
            if existing and not _belongs_to(existing, workload):
                raise KubernetesError(
                    f"{body['kind']} {body['metadata']['name']} was made for something else, so it "
                    "stays as it is. Delete it, or choose another name"
                )
        for body, existing in zip(wanted, existing_objects):
            if body["kind"] == "Deployment":
                # Store the settings in an annotation, so that later plans can show what changed.
                kubernetes_cluster.describe(body, existing, own=workload.get("described"))
            yield from self._ensure(body, existing)

    def remove(self, workload: Mapping[str, Any]) -> Iterator[str]:
        """Delete the workload's ConfigMap, Service and Deployment.

        The Deployment is deleted last. After an interruption, the next run uses the
        Deployment to find the remaining objects.
        """
        name = workload["name"]
        config = kubernetes_nvmeof.config_map_name(name)
        for kind, object_name in (("ConfigMap", config), ("Service", name), ("Deployment", name)):
            existing = self._api.get(kind, object_name)
            if existing and _belongs_to(existing, workload):
                if not self._check:
                    self._api.delete(kind, object_name, existing["metadata"]["uid"])
                yield f"{kind} {object_name} removed"

    def _ensure(self, wanted: Object, existing: Object | None) -> Iterator[str]:
        kind, name = wanted["kind"], wanted["metadata"]["name"]
        if existing and _is_headless(existing) != _is_headless(wanted) and not self._check:
            self._api.delete(kind, name)  # Kubernetes cannot change the address of a Service
        if not self._check:
            # Raise an error if a running pod would be replaced by one that cannot start.
            next_pod.require_update(self._api, existing, wanted, has_own_images=True)
        # `keep` lists the fields of the spec that an update must leave as they are.
        keep = kubernetes_api.SERVICE_KEEPS if kind == "Service" else ("selector",)
        if outcome := self._api.ensure(wanted, keep=keep, check=self._check):
            yield f"{kind} {name} {outcome}"

    def _driver_objects(self, workload: Mapping[str, Any]) -> list[Object]:
        needed = self._cluster.operator_namespace
        if self._cluster.namespace != needed:
            raise KubernetesError(
                f"the driver's RBAC covers only the operator's namespace. Create it in {needed}"
            )
        return kubernetes_cosi.objects(self._cluster, workload)

    def _gateway_objects(self, workload: Mapping[str, Any]) -> list[Object]:
        identity, __ = kubernetes_client_conf.load_and_write_conf(self._api)
        settings = workload["settings"]
        if (name := settings.get("config_map")) and not self._api.get("ConfigMap", name):
            raise KubernetesError(
                f"no pod can start without ConfigMap {name}. Create it, or correct configMapRef"
            )
        settings = {**settings, "image": settings["image"] or _default_image(identity.user)}
        keyring = self._api.get("Secret", kubernetes_identity.ADMIN_KEYRING)
        return kubernetes_nvmeof.objects(
            self._cluster,
            {**workload, "settings": settings},
            identity.fsid,
            kubernetes_nvmeof.admin_key_digest(keyring),
        )


def _default_image(user: str) -> str:
    try:
        with ceph_client.CephClient(name=user) as client:
            image = client.command("config get", who="mgr", key=NVMEOF_IMAGE_OPTION)
        why = "it is empty"
    except ceph_client.CephError as error:
        image, why = "", error.message
    if not image:
        raise KubernetesError(
            f"Ceph's option {NVMEOF_IMAGE_OPTION} names no image ({why}). Set spec.image"
        )
    return str(image).strip()


def _belongs_to(existing: Mapping[str, Any], workload: Mapping[str, Any]) -> bool:
    owner = workload["object"]
    return kubernetes_workloads.owner_of(existing) == (owner["kind"], owner["name"])


def _is_headless(service: Mapping[str, Any]) -> bool:
    return (service.get("spec") or {}).get("clusterIP") == "None"


def _reconcile(parameters: dict[str, Any], *, check: bool) -> dict[str, Any]:
    workloads = Workloads(kubernetes_cluster.parse(parameters["cluster"]), check=check)
    actions: list[str] = []
    failures = []
    for entry in parameters["workloads"]:
        workload = {
            **entry,
            # `record` is a config hash; `descriptions` maps it to the settings that were hashed.
            "described": parameters.get("descriptions", {}).get(entry.get("record")),
        }
        try:
            actions += (
                workloads.write(workload)
                if workload["state"] == "present"
                else workloads.remove(workload)
            )
        except ANY_ERROR as error:
            failures.append(Failure(f"Deployment {workload['name']}", error))
    if failures:
        raise ObjectsError(failures)
    return {"changed": bool(actions), "objects": actions}


def main() -> None:
    workload = {
        "name": {"type": "str", "required": True},
        "object": {"type": "dict", "required": True},
        "settings": {"type": "dict", "default": {}},
        "record": {"type": "str", "default": ""},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    }
    module = AnsibleModule(
        argument_spec={
            "descriptions": {"type": "dict", "default": {}},
            "cluster": {"type": "dict", "required": True},
            "workloads": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": workload,
            },
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
