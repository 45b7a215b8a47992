"""Runs a node's Ceph daemons as Deployments with Rook's names, or removes them.

`kubernetes_cluster.TYPES_OF_RESOURCES` lists the daemon types that belong to a resource other than
the CephCluster, such as MDS and RGW. `daemon["object"]` describes that resource. A budget is a
PodDisruptionBudget.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_daemon
short_description: Run Ceph daemons as Deployments
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing]
description:
  - Writes the Deployment of each daemon in Rook's form, and the Services and disruption budgets of
    its type. Objects that were deleted or edited by hand are repaired.
  - A Deployment that Rook made is adopted. It gets this module's annotations, and its pods keep
    running. If they differ from the manifest, later runs replace them, as after an edit by hand.
  - A Deployment with the label or annotation C(ceph.rook.io/do-not-reconcile) is left alone.
  - A running pod is kept if the next one could not start. The module then fails and says why, as it
    does if a pod that it waits for gets no node.
options:
  descriptions:
    description: The settings from which each config hash (C(record)) was computed. They are stored
      with the hash, so that later plans can show what has changed.
    type: dict
    default: {}
  node:
    description: The node, by the label C(kubernetes.io/hostname).
    type: str
    required: true
  fsid:
    description: The cluster's fsid. It is not needed if O(conf) has it.
    type: str
    default: ""
  conf:
    description: Settings by section. Only C(fsid) and C(crush_location) are used.
    type: dict
    default: {}
  daemons:
    description:
      - The daemons, as the module M(ceph_orchestrator.ceph.ceph_systemd_daemon) documents them. The
        field C(about) of an OSD has its C(uuid), C(path) and C(device_class). It also has C(mode),
        C(metadata_device), C(wal_device), C(encrypted) and C(device_type) from
        M(ceph_orchestrator.ceph.ceph_osd), which Rook needs to take the OSD over.
      - An OSD on PersistentVolumeClaims has a C(claim), as the role C(osd) documents it. A new mon
        gets a claim if the CephCluster has a C(volumeClaimTemplate) for it.
      - A daemon of an object such as a CephFilesystem has an C(object), with its C(kind), C(name)
        and C(uid), and C(settings) for the pods as in its manifest. C(staying) says how many of the
        object's daemons must run while nodes are drained. Kubernetes chooses the nodes of such
        daemons, and deletes them with their object.
      - With C(object.gateway.replace_unready_pods), the pods of an RGW that have started and are
        not ready are deleted, so that their successors read the options in the mons anew.
    type: list
    elements: dict
    required: true
  pinned:
    description:
      - The daemons, such as C(mgr.a), that must keep their pod template, and so their version of
        Ceph. Their Deployments only get back the replicas that were taken away by hand.
      - Their Services, ConfigMaps and disruption budgets are repaired only if nothing but the image
        differs between their pods and the manifest.
    type: list
    elements: str
    default: []
  metrics_port:
    description:
      - The port of the mgrs' pods to which the Service C(rook-ceph-mgr) must lead, also for pinned
        mgrs. With 0 the Service keeps the one that it was given last, and a new Service gets 9283.
    type: int
    default: 0
  files:
    description:
      - Files that all these daemons need, as that module documents them. If a file is a program,
        the pre-start commands that name it run it.
    type: list
    elements: dict
    default: []
  wait:
    description:
      - Seconds to wait until changed daemons run in their new pods, and until the pods of absent
        daemons are gone. For new mons it only waits until their init containers have finished, and
        for new OSDs until they have a node. It does not wait for other new daemons.
    type: float
    default: 60.0
attributes:
  diff_mode:
    description: Names the fields that would change.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Run a mgr
  ceph_orchestrator.ceph.ceph_kubernetes_daemon:
    cluster: "{{ daemon_cluster }}"
    node: node-1
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    daemons: [{type: mgr, id: a}]
"""

RETURN = r"""
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: [create Deployment rook-ceph-mgr-a]
daemons:
  description: The daemons. C(restarted) is true if a running daemon gets a new pod.
  returned: always
  type: list
  elements: dict
  sample: [{name: mgr.a, unit: rook-ceph-mgr-a, active: true, restarted: false}]
waiting:
  description: Daemons that need new pods but must not be stopped now.
  returned: always
  type: list
  elements: str
  sample: []
"""


import re
import secrets
import string
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import budgets as kubernetes_budgets
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import desired as kubernetes_desired
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes.pods import mgr as kubernetes_mgr
from ..module_utils.kubernetes.pods import pod as kubernetes_pod
from ..module_utils.kubernetes.pods import rgw as kubernetes_rgw
from ..module_utils.kubernetes.pods import rgw_additions
from ..module_utils.kubernetes.pods import versions as kubernetes_versions
from ..module_utils.kubernetes.startup import next_pod, stuck_pods
from ..module_utils.kubernetes.updates import absence as kubernetes_absence
from ..module_utils.kubernetes.updates import adoption as kubernetes_adoption
from ..module_utils.kubernetes.updates import drift as kubernetes_drift
from ..module_utils.kubernetes.updates import (
    early_services,
    metrics_target,
    old_ports,
    privileges,
    restoring,
)
from ..module_utils.kubernetes.updates import maintenance as kubernetes_maintenance
from ..module_utils.kubernetes.updates import renewal as kubernetes_renewal
from ..module_utils.kubernetes.volumes import mon_claims as kubernetes_mon_claims
from ..module_utils.shared import kube_names
from ..module_utils.shared.well_known import DASHBOARD_SECRET, DETECT_VERSION, PDB_STATE

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence


_ADDRESS = re.compile(r"v[12]:(\[[^\[\]]+\]|[^:,\[\]]+):")


@dataclass
class Run:
    """The findings and the changes of one run of this module.

    - `before`: for the diff, the differing fields of each changed Deployment
    - `restarted`, `waiting`: the daemons whose pods are replaced, or whose update is postponed
    - `rolling`, `made`: the names of the Deployments that were updated, or created
    - `mons`: the names of the mons' Deployments
    - `refused`: the daemons whose next pod could not start
    """

    actions: list[str] = field(default_factory=list)
    before: dict[str, str] = field(default_factory=dict)
    restarted: list[str] = field(default_factory=list)
    waiting: list[str] = field(default_factory=list)
    rolling: list[str] = field(default_factory=list)
    made: list[str] = field(default_factory=list)
    mons: list[str] = field(default_factory=list)
    refused: list[Failure] = field(default_factory=list)


def mon_address(daemon: Mapping[str, Any]) -> str:
    """Return a mon's IP address, from its setting `public_addrv` or else `public_addr`."""
    settings = daemon.get("settings") or {}
    match = _ADDRESS.search(str(settings.get("public_addrv") or ""))
    return match[1].strip("[]") if match else str(settings.get("public_addr") or "")


class DaemonReconciler:
    """Creates, updates and removes the Deployments of one node's Ceph daemons."""

    def __init__(self, parameters: Mapping[str, Any], *, check: bool) -> None:
        self._check, self._wait = check, float(parameters["wait"])
        # `descriptions` maps each config hash (`daemon["record"]`) to the settings behind it.
        self._node, self._descriptions = str(parameters["node"]), parameters.get("descriptions", {})
        self._cluster = kubernetes_cluster.parse(parameters["cluster"])
        self._api = kubernetes_api.Api(self._cluster.namespace)
        self._new_metrics_port = int(parameters.get("metrics_port") or 0)
        daemons = parameters["daemons"]
        global_conf = parameters["conf"].get("global") or {}
        self._builder = kubernetes_desired.Daemons(
            cluster=self._cluster,
            fsid=str(parameters["fsid"] or global_conf.get("fsid") or ""),
            node=self._node,
            mons={
                str(daemon["id"]): mon_address(daemon)
                for daemon in daemons
                if daemon["type"] == "mon"
            },
            conf=parameters["conf"],
            programs={str(file["path"]): str(file["content"]) for file in parameters["files"]},
            override=self._conf_map_name(),
        )
        self._watch = stuck_pods.Watch(self._api)
        self._next_osd_pods = next_pod.NextPinnedPods(self._api)
        self._ensured_programs: set[str] = set()
        # The Services that keep their ports or a mark until their daemon has the edit.
        self._unfinished_services: list[tuple[Mapping[str, Any], dict[str, Any]]] = []
        self.run = Run()

    @cached_property
    def _version_labels(self) -> dict[str, str]:
        detected = self._api.get("ConfigMap", DETECT_VERSION)
        return kubernetes_versions.labels(self._cluster.image, detected)

    def _conf_map_name(self) -> str:
        name = kube_names.object_name(kubernetes_pod.CONF_MAP_OF_NODE, self._node)
        existing_names = [name] if self._api.get("ConfigMap", name) else []
        return kubernetes_pod.conf_map_name(self._node, existing_names)

    def present(self, requested_daemons: Sequence[Mapping[str, Any]]) -> None:
        """Create or update these daemons and the objects that they need, and wait for the pods."""
        self._check_volumes(requested_daemons)
        daemons = [
            self._with_mon_pvc(self._with_certificate_type(daemon)) for daemon in requested_daemons
        ]
        self._ensure_objects_beside(daemons)
        # As in Rook, this ConfigMap exists only while the node's OSDs are being deployed.
        osd_status_map = None if self._check else self._builder.status_map(daemons)
        if osd_status_map:
            self._api.ensure(osd_status_map)
        self._ensure_deployments(daemons)
        if osd_status_map:
            self._api.delete("ConfigMap", osd_status_map["metadata"]["name"])
        if not self._check:
            self._await_pods(daemons)

    def restore(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        """Repair the objects and the replicas of these daemons, and keep their pod templates."""
        for daemon in daemons:
            kind = str(daemon["type"])
            name = kubernetes_cluster.deployment_name(kind, str(daemon["id"]))
            live = self._api.get("Deployment", name)
            if live is None or self._is_in_maintenance(daemon):
                continue
            is_edited = kubernetes_cluster.record(live) != daemon.get("record")
            if not is_edited and restoring.pods_fit_cluster(self._cluster, kind, live):
                self._ensure_objects_beside([daemon])
            elif kind == "mgr" and self._new_metrics_port:  # it depends on no setting of the pods
                service = kubernetes_mgr.metrics_service(self._cluster, self._new_metrics_port)
                self._ensure_object(service)
            if replicas := restoring.lost_replicas(live):
                self._scale(live, replicas)

    def _scale(self, live: Mapping[str, Any], replicas: int) -> None:
        name = live["metadata"]["name"]
        self.run.before[name] = "spec.replicas"
        self.run.actions.append(f"change Deployment {name}")
        if not self._check:
            self._api.replace({**live, "spec": {**live["spec"], "replicas": replicas}})

    def finish(self) -> None:
        """Write the ports that have waited for the pods, and report the daemons that failed."""
        self._finish_services()
        if self.run.refused:
            raise kubernetes_api.ObjectsError(self.run.refused)

    def _ensure_objects_beside(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        """Write what these daemons need besides their Deployments."""
        kinds = {str(daemon["type"]) for daemon in daemons}
        budget_api_version = self._api.newest(kubernetes_cluster.BUDGET)
        drain_state = self._api.get("ConfigMap", PDB_STATE) if "mon" in kinds else None
        mons_in_maintenance = kubernetes_budgets.mons_away(drain_state)
        service = (
            self._api.get("Service", kubernetes_mgr.METRICS_SERVICE) if "mgr" in kinds else None
        )
        metrics_port = self._new_metrics_port or metrics_target.last_written(service)
        for body in kubernetes_desired.shared_objects(
            self._cluster, kinds, budget_api_version, mons_in_maintenance, metrics_port
        ):
            self._ensure_object(body)
        for name in kubernetes_desired.unwanted_services(self._cluster, kinds):
            self._delete("Service", name)
        if "mgr" in kinds and self._cluster.section("dashboard").get("enabled"):
            self._ensure_dashboard_password()
        self._ensure_supporting_objects(daemons)

    def _ensure_deployments(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        without_service = {failure.object for failure in self.run.refused}
        for daemon in daemons:
            name = f"{daemon['type']}.{daemon['id']}"
            if name in without_service:
                continue
            if self._may_update_now(daemon):
                self._ensure_deployment(daemon)
            else:
                self.run.waiting.append(name)

    def _await_pods(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        for daemon in daemons:
            if daemon["type"] == "mon" and "claim" in daemon:
                self._await_volume(daemon["claim"]["name"])
        kubernetes_api.wait_until(self._can_stop_waiting, self._wait)
        self._raise_if_mon_refused()
        self._await_nodes_of_new_osds()

    def _check_volumes(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        """Raise HostError if a volume of a gateway is missing, before its old pod is stopped."""
        for daemon in daemons:
            for kind, name in rgw_additions.needed_objects(daemon):
                if not self._api.get(kind, name):
                    raise managed_file.HostError(
                        f"rgw.{daemon['id']} was left as it is: the {kind} {name} of spec.gateway."
                        "additionalVolumeMounts is not there. Create it, or correct the name"
                    )

    def _await_volume(self, claim: str) -> None:
        """Fail early if a mon's PVC gets no volume. A quorum timeout is slower and less clear."""
        blocker = partial(kubernetes_mon_claims.why_no_volume, self._api, claim)
        kubernetes_api.wait_until(lambda: not blocker(), min(self._wait, _VOLUME_SECONDS))
        if self._wait and (why := blocker()):
            raise managed_file.HostError(why)

    def _await_nodes_of_new_osds(self) -> None:
        """Fail early if a new OSD's pod gets no node. The role would wait minutes for the OSD."""
        prefix = kubernetes_cluster.app("osd")
        for name in (name for name in self.run.made if name.startswith(prefix)):
            kubernetes_api.wait_until(partial(self._has_node, name), min(self._wait, _NODE_SECONDS))

    def _has_node(self, name: str) -> bool:
        self._watch.raise_if_stuck(name)
        live = self._api.get("Deployment", name)
        return live is None or any(pod["spec"].get("nodeName") for pod in self._pods(live))

    def _with_mon_pvc(self, daemon: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the daemon's description, with the field `claim` added for a mon on a PVC.

        Create the PVC if the mon needs a new one.
        """
        if daemon["type"] != "mon":
            return daemon
        completed, claim = kubernetes_mon_claims.with_store(
            self._api, self._cluster, daemon, self._node
        )
        if claim:
            self.run.actions.append(f"create {claim['kind']} {claim['metadata']['name']}")
        if claim and not self._check:
            self._api.create(claim)
        return completed

    def _with_certificate_type(self, daemon: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the daemon's description. For RGW with TLS, add the format of its TLS Secret."""
        name = kubernetes_rgw.certificate_secret_name(daemon)
        secret = self._api.get("Secret", name) if name else None
        return kubernetes_rgw.with_certificate_type(daemon, secret) if name else daemon

    def _may_update_now(self, daemon: Mapping[str, Any]) -> bool:
        """Return whether the daemon may be updated now.

        Of the daemons in `TYPES_OF_RESOURCES`, such as MDS and RGW, only one may stop at a time,
        because the others must take over its work. So for these, this method first waits for
        earlier rollouts to finish. It returns False if the wait times out.
        """
        if not self.run.rolling or daemon["type"] not in kubernetes_cluster.TYPES_OF_RESOURCES:
            return True
        return kubernetes_api.wait_until(self._can_stop_waiting, self._wait)

    def _ensure_supporting_objects(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        """Write the Services, ConfigMaps and disruption budgets of MDS and RGW daemons.

        Delete a budget that is no longer wanted.
        """
        # Each NFS server has its own objects. The other daemons of a resource share theirs.
        servers = [daemon for daemon in daemons if daemon["type"] == "nfs"]
        for server in servers:
            for body in self._builder.supporting_objects(server):
                if body["kind"] != "ConfigMap" or not self._object_exists(body):
                    self._ensure_but_keep_ports(body, server)
        sharing = (daemon for daemon in daemons if "object" in daemon and daemon not in servers)
        daemon_by_resource = {
            (daemon["type"], daemon["object"]["name"]): daemon for daemon in sharing
        }
        for (kind, name), daemon in daemon_by_resource.items():
            budget_api_version = self._api.newest(kubernetes_cluster.BUDGET)
            wanted = self._builder.supporting_objects(daemon, budget_api_version)
            for body in wanted:
                # Never update an existing ConfigMap, because users may edit it.
                if body["kind"] != "ConfigMap" or not self._object_exists(body):
                    self._ensure_but_keep_ports(body, daemon)
            budget = f"{kubernetes_cluster.app(kind)}-{name}"
            has_budget = any(body["kind"] == kubernetes_cluster.BUDGET for body in wanted)
            if not has_budget:
                self._delete(kubernetes_cluster.BUDGET, budget)

    @contextmanager
    def _with_new_nfs_config(self, daemon: Mapping[str, Any]) -> Iterator[None]:
        """Update an NFS server's ConfigMap, and put it back if the enclosed write fails.

        It changes only together with its Deployment. No plan would notice one that is ahead, and
        the next pod would start with an edit that was refused or undone.
        """
        objects = self._builder.supporting_objects(daemon) if daemon["type"] == "nfs" else []
        body = next((body for body in objects if body["kind"] == "ConfigMap"), None)
        before = self._api.get("ConfigMap", body["metadata"]["name"]) if body else None
        if body and before:
            self._ensure_object(body)
        try:
            yield
        except ANY_ERROR:
            if body and before:
                self._ensure_object({**body, "data": before.get("data") or {}})
            raise

    def _ensure_but_keep_ports(self, body: dict[str, Any], daemon: Mapping[str, Any]) -> None:
        """Write an object of this daemon. An existing Service keeps its ports for now.

        If the new pods are refused or fail, the old ones go on listening on the old ports. The
        Service's other fields cannot wait: on OpenShift, an annotation brings the new pods' Secret.
        If the Service is refused, the daemon keeps its pods, and the other daemons go on.
        """
        is_service = body["kind"] == "Service"
        live = self._api.get("Service", body["metadata"]["name"]) if is_service else None
        record = str(daemon.get("record") or "")
        try:
            if live and _port_pairs(live) != _port_pairs(body):
                if not self._check:  # pods must not move to ports that their Service cannot get
                    moved = kubernetes_api.merged(live, body, kubernetes_api.SERVICE_KEEPS)
                    self._api.try_replace(moved)
                self._unfinished_services.append((daemon, body))
                body = old_ports.keep(body, live)
            elif live and early_services.is_early(body, live, self._deployment(daemon), record):
                self._unfinished_services.append((daemon, body))
                body = early_services.mark(body, record)
            self._ensure_object(body)
        except ANY_ERROR as error:
            if not is_service:
                raise
            self.run.refused.append(Failure(f"{daemon['type']}.{daemon['id']}", error))

    def _finish_services(self) -> None:
        """Give the Services their new ports and remove their marks, once all their pods are new."""
        keep_their_pods = {*self.run.waiting, *(failure.object for failure in self.run.refused)}
        for daemon, service in self._unfinished_services:
            if f"{daemon['type']}.{daemon['id']}" in keep_their_pods:
                continue
            deployment = self._deployment(daemon)
            if self._check or (deployment and kubernetes_desired.is_rolled_out(deployment)):
                self._ensure_object(service)

    def _deployment(self, daemon: Mapping[str, Any]) -> dict[str, Any] | None:
        name = kubernetes_cluster.deployment_name(daemon["type"], str(daemon["id"]))
        return self._api.get("Deployment", name)

    def _delete(self, kind: str, name: str) -> None:
        existed = self._api.get(kind, name) if self._check else self._api.delete(kind, name)
        if existed:
            self.run.actions.append(f"delete {kind} {name}")

    def _object_exists(self, body: Mapping[str, Any]) -> bool:
        return self._api.get(body["kind"], body["metadata"]["name"]) is not None

    def _ensure_dashboard_password(self) -> None:
        """Generate a random password for the dashboard, unless its Secret already exists."""
        if self._api.get("Secret", DASHBOARD_SECRET):
            return
        letters = string.ascii_letters + string.digits + "!#$%()*+,-./:;<=>?@[]^_|~"
        password = "".join(secrets.choice(letters) for _turn in range(_PASSWORD_LENGTH))
        secret = kubernetes_identity.secret(self._cluster, DASHBOARD_SECRET, {"password": password})
        # The tasks for two new mgrs run at the same time. The first password stays.
        if self._check or self._api.create_if_missing(secret):
            self.run.actions.append(f"create Secret {DASHBOARD_SECRET}")

    def _ensure_object(self, body: dict[str, Any]) -> None:
        keep = kubernetes_api.SERVICE_KEEPS if body["kind"] == "Service" else ()
        change = self._api.ensure(body, keep=keep, check=self._check)
        if change:
            self.run.actions.append(f"{_VERBS[change]} {body['kind']} {body['metadata']['name']}")

    def _ensure_deployment(self, daemon: Mapping[str, Any]) -> None:
        """Create, adopt or update a daemon's Deployment, and record that in `self.run`.

        The pod is replaced only if a setting requires it, the daemon may restart now, and its
        next pod could start.
        """
        wanted = self._builder.deployment(daemon)
        wanted["metadata"]["labels"].update(self._version_labels)
        name = wanted["metadata"]["name"]
        live = self._api.get("Deployment", name)
        if kubernetes_cluster.has_do_not_reconcile(live) or self._is_in_maintenance(daemon):
            return
        if daemon["type"] == "mon":  # only a mon's init container may refuse the start
            self.run.mons.append(name)
        if live and kubernetes_adoption.is_unmanaged(live):
            with self._with_new_nfs_config(daemon):
                self._adopt(live, wanted, str(daemon["type"]))
            return
        if live:
            wanted = kubernetes_renewal.with_compatible_hash(
                live, wanted, self._cluster, str(daemon["type"])
            )
            wanted = kubernetes_adoption.with_rooks_template(live, wanted)
        wanted = privileges.with_privileges_if_needed(self._cluster, live, wanted)
        description = self._descriptions.get(daemon.get("record"))
        pod = kubernetes_pod.pod_settings(self._cluster, str(daemon["type"]))
        # Store the settings in an annotation, so that a later plan can show what has changed.
        kubernetes_cluster.describe(wanted, live, own=description, pod=pod)
        unchanged_fields: tuple[str, ...] = ("selector",)
        if live and not kubernetes_renewal.needs_new_pod(live, wanted):
            wanted = kubernetes_renewal.with_previous_template(live, wanted)
            unchanged_fields = ("selector", "template")
        self._ensure_programs(wanted)
        self._write_if_changed(daemon, live, wanted, unchanged_fields)
        if live and kubernetes_rgw.replaces_unready_pods(daemon):
            self._replace_unready_pods(daemon, live)

    def _replace_unready_pods(self, daemon: Mapping[str, Any], live: Mapping[str, Any]) -> None:
        unready = [pod for pod in self._pods(live) if kubernetes_desired.is_started_unready(pod)]
        if not unready or not self._can_start(daemon, live, live):
            return
        for pod in unready:
            self.run.actions.append(f"delete Pod {pod['metadata']['name']}")
            if not self._check:
                self._api.delete("Pod", pod["metadata"]["name"])

    def _ensure_programs(self, deployment: Mapping[str, Any]) -> None:
        """Write the ConfigMaps with the programs of an OSD's pod, once for all OSDs of the node."""
        for body in self._builder.program_maps(deployment):
            if body["metadata"]["name"] not in self._ensured_programs:
                self._ensure_object(body)
                self._ensured_programs.add(body["metadata"]["name"])

    def _write_if_changed(
        self,
        daemon: Mapping[str, Any],
        live: dict[str, Any] | None,
        wanted: dict[str, Any],
        unchanged_fields: tuple[str, ...],
    ) -> None:
        """Write the Deployment, unless that replaces a pod which may not or cannot restart."""
        name = wanted["metadata"]["name"]
        body = wanted
        if live:
            annotated = kubernetes_drift.with_last_applied(wanted)
            body = kubernetes_api.merged(live, annotated, unchanged_fields)
        differing = kubernetes_drift.differences(live, body) if live else ["all of it"]
        template_changes = kubernetes_drift.template_differences(live, body) if live else []
        if template_changes and not daemon.get("restart", True):
            self.run.waiting.append(f"{daemon['type']}.{daemon['id']}")
            return
        if live and template_changes and not self._can_start(daemon, live, body):
            return
        with self._with_new_nfs_config(daemon):
            if differing and not self._check:
                self._api.ensure(wanted, keep=unchanged_fields)
        if not differing:
            return
        self.run.before[name] = kubernetes_drift.summarize_paths(differing)
        self.run.actions.append(f"{'change' if live else 'create'} Deployment {name}")
        if template_changes:
            self.run.restarted.append(f"{daemon['type']}.{daemon['id']}")
        if not self._check:
            if live:
                self.run.rolling.append(name)
            else:
                self.run.made.append(name)

    def _can_start(
        self, daemon: Mapping[str, Any], live: Mapping[str, Any], wanted: Mapping[str, Any]
    ) -> bool:
        """Return whether the running pod may be replaced. If not, record why."""
        if self._check:  # the objects that the pod needs were not written
            return True
        is_local_osd = daemon["type"] == "osd" and not daemon.get("claim")
        next_pods = self._next_osd_pods if is_local_osd else next_pod.NextPods(self._api)
        try:
            template = wanted["spec"]["template"]
            next_pods.require_start(live, template)
            if daemon["type"] == "nfs":  # only a CephNFS can name other images than Ceph's
                next_pod.require_images(self._api, live, template, self._cluster.image)
        except ANY_ERROR as error:  # without an answer the pod stays too, and the others go on
            name = f"{daemon['type']}.{daemon['id']}"
            code = error.code if isinstance(error, next_pod.CannotStartError) else "Failed"
            self.run.refused.append(Failure(name, error, code))
            return False
        return True

    def _is_in_maintenance(self, daemon: Mapping[str, Any]) -> bool:
        """Return whether the daemon has a Deployment with the label `do-not-reconcile`."""
        return (daemon["type"], str(daemon["id"])) in kubernetes_maintenance.fetch_daemons(
            self._api
        )

    def _adopt(self, live: dict[str, Any], wanted: dict[str, Any], kind: str) -> None:
        """Take over a Deployment that Rook created, by adding annotations to it.

        Any other change to the Deployment waits for the next run.
        """
        self.run.actions.append(f"adopt Deployment {wanted['metadata']['name']}")
        if not self._check:
            self._api.replace(kubernetes_adoption.build_adopted_deployment(live, wanted, kind))

    def _can_stop_waiting(self) -> bool:
        """Return whether the module has waited long enough for the pods.

        - For an updated Deployment, wait until the rollout is complete. Only then may another
          daemon stop.
        - For a new mon, wait only for its init containers. Do not wait for the pod's probes,
          because Ceph reports the mon's health much sooner.
        - Stop waiting if an init container refuses to start its daemon.
        - Raise KubernetesError if a pod is not created, or gets no node.
        """
        deployments = [
            live for name in self.run.rolling if (live := self._api.get("Deployment", name))
        ]
        waiting = [live for live in deployments if not kubernetes_desired.is_rolled_out(live)]
        for live in waiting:
            self._watch.raise_if_stuck(live["metadata"]["name"])
        if waiting:
            return bool(self._permanent_init_errors(waiting))
        return all(map(self._has_finished_init, set(self.run.made) & set(self.run.mons)))

    def _has_finished_init(self, mon: str) -> bool:
        self._watch.raise_if_stuck(mon)
        live = self._api.get("Deployment", mon)
        return live is None or kubernetes_desired.has_finished_init(self._pods(live))

    def _raise_if_mon_refused(self) -> None:
        """Raise HostError with the init container's message if a mon refuses to start.

        This also checks mons that Rook created.
        """
        mons = [self._api.get("Deployment", name) for name in self.run.mons]
        refused = self._permanent_init_errors([mon for mon in mons if mon])
        if refused:
            raise managed_file.HostError("; ".join(refused))

    def _permanent_init_errors(self, deployments: Sequence[Mapping[str, Any]]) -> list[str]:
        return kubernetes_desired.permanent_init_errors(
            [pod for deployment in deployments for pod in self._pods(deployment)]
        )

    def _pods(self, deployment: Mapping[str, Any]) -> list[dict[str, Any]]:
        wanted = deployment["spec"]["selector"]["matchLabels"]
        return self._api.list("Pod", kubernetes_cluster.format_selector(wanted))

    def absent(self, daemons: Sequence[Mapping[str, Any]]) -> None:
        if not daemons:
            return
        self.run.actions += kubernetes_absence.remove_daemons(
            self._api, self._cluster, daemons, self._wait, check=self._check
        )
        if all(daemon["type"] in kubernetes_cluster.TYPES_OF_RESOURCES for daemon in daemons):
            return  # the crash collector and the exporter belong to the CephCluster
        self.run.actions += kubernetes_absence.remove_node_services(
            self._api, self._cluster, self._node, check=self._check
        )


_PASSWORD_LENGTH = 20
_VOLUME_SECONDS = 30.0
_NODE_SECONDS = 10.0
_VERBS = {"created": "create", "changed": "change"}


def _port_pairs(service: Mapping[str, Any]) -> set[tuple[object, object]]:
    """Return each port of a Service, with the port of the pods to which it leads."""
    ports = service["spec"].get("ports") or ()
    return {(port["port"], port.get("targetPort", port["port"])) for port in ports}


def _reconcile(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    reconciler = DaemonReconciler(parameters, check=check)
    daemons = parameters["daemons"]
    present = [daemon for daemon in daemons if daemon.get("state", "present") == "present"]
    reconciler.absent([daemon for daemon in daemons if daemon not in present])
    pinned_names = parameters.get("pinned", ())
    pinned = [daemon for daemon in present if f"{daemon['type']}.{daemon['id']}" in pinned_names]
    reconciler.restore(pinned)
    if free := [daemon for daemon in present if daemon not in pinned]:
        reconciler.present(free)
    reconciler.finish()
    run = reconciler.run
    return {
        "changed": bool(run.actions),
        "actions": run.actions,
        "daemons": [_daemon_result(daemon, run) for daemon in present],
        "waiting": run.waiting,
        "diff": {"before": dict.fromkeys(run.before, ""), "after": run.before},
    }


def _daemon_result(daemon: Mapping[str, Any], run: Run) -> dict[str, Any]:
    name = f"{daemon['type']}.{daemon['id']}"
    unit = kubernetes_cluster.deployment_name(daemon["type"], str(daemon["id"]))
    return {"name": name, "unit": unit, "active": True, "restarted": name in run.restarted}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "descriptions": {"type": "dict", "default": {}},
            "cluster": {"type": "dict", "required": True},
            "node": {"type": "str", "required": True},
            "fsid": {"type": "str", "default": ""},
            "conf": {"type": "dict", "default": {}},
            "daemons": {"type": "list", "elements": "dict", "required": True},
            "pinned": {"type": "list", "elements": "str", "default": []},
            "metrics_port": {"type": "int", "default": 0},
            "files": {"type": "list", "elements": "dict", "default": []},
            "wait": {"type": "float", "default": 60.0},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
