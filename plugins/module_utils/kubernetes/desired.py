"""Builds a daemon's Kubernetes objects from the description that an Ansible role provides.

Such a description (`daemon`) has a `type` and an `id`, and may have these keys:

- `object`: the custom resource that owns the daemon, such as the CephFilesystem of an MDS
- `claim`: set if an OSD is on a PersistentVolumeClaim instead of a node's disk
- `about`: the details of an OSD's disk, such as its uuid

The functions in this file do no I/O.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from ..shared.well_known import CONFIG_OVERRIDE
from . import budgets as kubernetes_budgets
from . import cluster as kubernetes_cluster
from .pods import mds as kubernetes_mds
from .pods import mgr as kubernetes_mgr
from .pods import mirrors as kubernetes_mirrors
from .pods import mon as kubernetes_mon
from .pods import nfs as kubernetes_nfs
from .pods import osd as kubernetes_osd
from .pods import programs as kubernetes_programs
from .pods import rgw as kubernetes_rgw
from .volumes import osd_on_claims as kubernetes_osd_on_claims

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    Object = dict[str, Any]


@dataclass(frozen=True)
class Daemons:
    """Builds the Kubernetes objects for the daemons of one node.

    - `mons`: the address of each mon, by its id
    - `conf`: the options of ceph.conf, by section
    - `programs`: the source code of the scripts that run in pods, by name or path
    - `override`: the name of the ConfigMap that has the ceph.conf for the node's OSDs
    """

    cluster: kubernetes_cluster.Cluster
    fsid: str
    node: str
    mons: Mapping[str, str] = field(default_factory=dict)
    conf: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    programs: Mapping[str, str] = field(default_factory=dict)
    override: str = CONFIG_OVERRIDE

    def deployment(self, daemon: Mapping[str, Any]) -> Object:
        """Build a daemon's Deployment from the description that an Ansible role provides."""
        # TYPES_OF_RESOURCES are the daemon types that belong to a resource other than the
        # CephCluster.
        if daemon["type"] in kubernetes_cluster.TYPES_OF_RESOURCES:
            built = self._deployment_of_resource(self.cluster.for_daemon(daemon), daemon)
            supporting_objects = [
                f"{body['kind']}/{body['metadata']['name']}"
                for body in self.supporting_objects(daemon)
            ]
            # This annotation lists the other objects that the daemon needs.
            built["metadata"]["annotations"][kubernetes_cluster.SUPPORTING_OBJECTS] = ",".join(
                supporting_objects
            )
            return built
        if daemon["type"] == "mon":
            address = self.mons.get(str(daemon["id"]), "")
            return kubernetes_mon.deployment(self.cluster, daemon, self.fsid, address, self.node)
        if daemon["type"] == "mgr":
            sidecar_source = self.programs.get(WATCHER, "")
            return kubernetes_mgr.deployment(
                self.cluster, daemon, self.fsid, self.node, sidecar_source
            )
        if daemon["type"] == "osd":
            return kubernetes_programs.with_references(self._osd_deployment(daemon))
        raise _unknown_type_error(daemon)

    def program_maps(self, deployment: Mapping[str, Any]) -> list[Object]:
        """Return the ConfigMaps of those `programs` that the Deployment's pod needs."""
        known = kubernetes_programs.config_maps(self.cluster, self.programs.values())
        needed = kubernetes_programs.config_map_names(deployment)
        return [known[name] for name in needed if name in known]

    def _osd_deployment(self, daemon: Mapping[str, Any]) -> Object:
        osd = self._osd_description(daemon)
        programs = self.programs
        if daemon.get("claim"):
            return kubernetes_osd_on_claims.deployment(self.cluster, osd, self.fsid, programs)
        return kubernetes_osd.deployment(self.cluster, osd, self.fsid, self.node, programs)

    def _deployment_of_resource(
        self, cluster: kubernetes_cluster.Cluster, daemon: Mapping[str, Any]
    ) -> Object:
        """Return the Deployment of an MDS, RGW, NFS or mirror daemon.

        Each of these daemons belongs to a custom resource. For example, an MDS belongs to a
        CephFilesystem. Pass the result of `Cluster.for_daemon(daemon)` as `cluster`, because the
        Deployment needs the name and the pod settings of the custom resource.
        """
        if daemon["type"] == "mds":
            return kubernetes_mds.deployment(cluster, daemon, self.fsid)
        if daemon["type"] == "rgw":
            return kubernetes_rgw.deployment(cluster, daemon, self.fsid)
        if daemon["type"] == "nfs":
            return kubernetes_nfs.deployment(cluster, daemon, self.fsid)
        if daemon["type"] in kubernetes_mirrors.TYPES:
            return kubernetes_mirrors.deployment(cluster, daemon, self.fsid)
        raise _unknown_type_error(daemon)

    def supporting_objects(self, daemon: Mapping[str, Any], api_version: str = "") -> list[Object]:
        """Return the objects that an MDS, RGW or NFS daemon needs besides its Deployment.

        MDS and RGW may need a PodDisruptionBudget. RGW and NFS need a Service and a ConfigMap.
        """
        cluster = self.cluster.for_daemon(daemon)
        if daemon["type"] == "nfs":
            return kubernetes_nfs.supporting_objects(cluster, daemon)
        objects = (
            kubernetes_rgw.supporting_objects(cluster, daemon) if daemon["type"] == "rgw" else []
        )
        manages_budgets = self.cluster.section("disruptionManagement").get("managePodBudgets")
        min_available_pods = (daemon.get("object") or {}).get("staying")
        if manages_budgets and min_available_pods:
            objects.append(kubernetes_budgets.mds_or_rgw_budget(cluster, api_version, daemon))
        return objects

    def status_map(self, daemons: Sequence[Mapping[str, Any]]) -> Object | None:
        """Return the ConfigMap that lists the node's OSDs for Rook's tools.

        Return None if there is no OSD.
        """
        on_disks = (
            daemon for daemon in daemons if daemon["type"] == "osd" and not daemon.get("claim")
        )
        osds = [self._osd_description(daemon) for daemon in on_disks]
        return kubernetes_osd.status_map(self.cluster, self.node, osds) if osds else None

    def _osd_description(self, daemon: Mapping[str, Any]) -> Object:
        disk_details = daemon.get("about") or {}
        uuid_and_location = {
            "osd_uuid": disk_details.get("uuid") or "",
            "crush_location": self._location(),
        }
        return {**daemon, **disk_details, **uuid_and_location, "conf_map": self.override}

    def _location(self) -> str:
        return str((self.conf.get("osd") or {}).get("crush_location") or "")


WATCHER = "watch-active"
"""The key in `Daemons.programs` of the script that the sidecar of a mgr runs."""


def _unknown_type_error(daemon: Mapping[str, Any]) -> HostError:
    return HostError(f"{daemon['type']}.{daemon['id']}: no Deployment is made of this type yet")


def shared_objects(
    cluster: kubernetes_cluster.Cluster,
    kinds: set[str],
    api_version: str,
    mons_away: Sequence[str] = (),
    metrics_port: int = kubernetes_mgr.METRICS,
) -> list[Object]:
    """Return the shared Services and PodDisruptionBudgets for the daemon types in `kinds`."""
    services = kubernetes_mgr.services(cluster, metrics_port) if "mgr" in kinds else []
    return [*services, *budgets(cluster, kinds, api_version, mons_away)]


def budgets(
    cluster: kubernetes_cluster.Cluster,
    kinds: set[str],
    version: str,
    mons_away: Sequence[str] = (),
) -> list[Object]:
    """Return the PodDisruptionBudgets of mons and mgrs, if the manifest enables them."""
    if not cluster.section("disruptionManagement").get("managePodBudgets"):
        return []
    wanted: list[Object] = []
    if "mon" in kinds:
        voters = cluster.count("mon", 3) + len(kubernetes_mon.external_ids(cluster))
        budget = kubernetes_mon.quorum_budget(cluster, version, voters, mons_away)
        wanted += [budget] if budget else []
    if "mgr" in kinds and cluster.count("mgr", 1) > 1:
        wanted.append(kubernetes_mon.disruption_budget(cluster, version, "mgr", max_unavailable=1))
    return wanted


def unwanted_services(cluster: kubernetes_cluster.Cluster, kinds: set[str]) -> list[str]:
    """List the Services to remove: the dashboard's Service, if the dashboard is off."""
    return kubernetes_mgr.unwanted_services(cluster) if "mgr" in kinds else []


def is_rolled_out(deployment: Mapping[str, Any]) -> bool:
    """Return whether the Deployment's newest pod runs and all older pods are gone."""
    status = deployment.get("status") or {}
    generation = deployment["metadata"].get("generation", 0)
    return (
        int(status.get("observedGeneration") or 0) >= int(generation or 0)
        and int(status.get("updatedReplicas") or 0) >= 1
        and int(status.get("availableReplicas") or 0) >= 1
        and int(status.get("replicas") or 0) == int(status.get("updatedReplicas") or 0)
    )


def is_started_unready(pod: Mapping[str, Any]) -> bool:
    """Return whether a pod's containers have started, and its kubelet calls one of them not ready.

    The containers on a dead node keep their last state, so such a pod does not count.
    """
    status = pod.get("status") or {}
    return (
        "deletionTimestamp" not in pod["metadata"]
        and status.get("phase") == "Running"
        and not all(container.get("ready") for container in status.get("containerStatuses") or ())
    )


def has_finished_init(pods: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether any pod has ended its init phase, with success or with a permanent error."""
    conditions = (
        condition for pod in pods for condition in (pod.get("status") or {}).get("conditions") or []
    )
    initialized = any(
        condition["type"] == "Initialized" and condition["status"] == "True"
        for condition in conditions
    )
    return initialized or bool(permanent_init_errors(pods))


def permanent_init_errors(pods: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the error messages of init containers that exited with the code `REFUSED`.

    This exit code means that the daemon must not start, and that a retry would fail again.
    """
    errors = []
    for pod in pods:
        for status in (pod.get("status") or {}).get("initContainerStatuses") or []:
            terminated = _terminated_state(status)
            if terminated.get("exitCode") == kubernetes_mon.REFUSED:
                message = terminated.get("message") or "refused"
                errors.append(f"{pod['metadata']['name']}: {message}".strip())
    return errors


def _terminated_state(status: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a container's latest `terminated` state, even if it has restarted since then."""
    state = status.get("state") or {}
    last_state = status.get("lastState") or {}
    return state.get("terminated") or last_state.get("terminated") or {}
