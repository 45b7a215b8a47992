"""Reports the Ceph daemons of each node, based on their Deployments and pods.

The result has the format of `ceph_host_info`, as for a host with systemd: `record` is the hash of
the configuration that we applied last, and `drifted` lists what was changed or deleted by hand.
The functions in this file do no I/O. A cluster may have thousands of OSDs, so nothing here may
search all Deployments or pods for each daemon or node: `Snapshot` has indexes for that.
"""

from __future__ import annotations

import re
from collections import defaultdict
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ..shared import daemon_types, letters, pending_pods, probes
from ..shared.well_known import CONFIG_OVERRIDE, MON_ENDPOINTS, MON_SECRET, REQUIRED_AFFINITY
from . import cluster as kubernetes_cluster
from . import desired as kubernetes_desired
from . import gateway_tls, served_gateways
from . import identity as kubernetes_identity
from . import replacement as kubernetes_replacement
from .pods import mgr as kubernetes_mgr
from .pods import mon as kubernetes_mon
from .pods import nfs as kubernetes_nfs
from .pods import osd as kubernetes_osd
from .pods import pod as kubernetes_pod
from .pods import programs as kubernetes_programs
from .pods import services as kubernetes_services
from .updates import drift as kubernetes_drift
from .updates import early_services, metrics_target, old_ports, privileges, restoring
from .updates import maintenance as kubernetes_maintenance
from .updates import rollout as kubernetes_rollout
from .volumes import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    Object = dict[str, Any]

kind_of, id_of = kubernetes_maintenance.kind_of, kubernetes_maintenance.id_of
MISSING = "inactive"
STALE = "stale"
"""A suffix that means: this daemon needs a restart, but no other change.

It is appended to the configuration hash in the daemon's report (the field `record`).
"""

_DIGEST = re.compile(r"sha256:[0-9a-f]{64}")


@dataclass(frozen=True)
class Snapshot:
    """Everything that was read from Kubernetes and Ceph.

    - `identity`: the cluster's fsid and keys
    - `mons`: the content of the mon endpoints ConfigMap. Its `highest` is Rook's maxMonId, as a
      number: `letters.index_of` converts mon a to 0, mon b to 1, and so on.
    - `members`: the mons in Ceph's monmap; empty if Ceph did not answer
    - `budgets`, `slices`: the PodDisruptionBudgets and the EndpointSlices, by name
    - `csi`, `csi_objects`: the ConfigMap and the custom resources that configure Ceph CSI
    - `drains`: the ConfigMap with the state of the disruption budgets during node drains
    - `pruner`: the CronJob that prunes crash reports
    - `monitors`: the ServiceMonitors; None if the server does not have this kind
    - `maps`: the names of the cluster's own ConfigMaps that exist
    - `nfs_ports`: the port in each NFS server's ConfigMap, by its name; 0 if it names none
    - `overrides`: the names of the ConfigMaps with a ceph.conf for a single node
    - `keyrings`: the names of the Secrets that contain the key of a Ceph user
    - `monmap_age`: in seconds, and -1 if unknown
    - `now`: the time when the objects were read
    - `version`, `programs`: the Ceph version and the programs of the cluster's image
    - `nodes`: the nodes that are ready
    - `deleted_nodes`: the nodes that no longer exist, but still have a crash collector or exporter
    - `hostnames`: the host name of each Node object; only read if the cluster has PVCs
    - `handshakes`: how each ready RGW pod answers a TLS client, by its name
    """

    cluster: kubernetes_cluster.Cluster
    identity: kubernetes_identity.Identity
    mons: kubernetes_identity.MonMap
    deployments: Sequence[Mapping[str, Any]] = ()
    pods: Sequence[Mapping[str, Any]] = ()
    services: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    budgets: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    maps: frozenset[str] = frozenset((MON_ENDPOINTS, CONFIG_OVERRIDE))
    nfs_ports: Mapping[str, int] = field(default_factory=dict)
    overrides: frozenset[str] = frozenset()
    csi: Mapping[str, Any] | None = None
    csi_objects: Mapping[str, Any] = field(default_factory=dict)
    drains: Mapping[str, Any] | None = None
    pruner: Mapping[str, Any] | None = None
    monitors: Sequence[Mapping[str, Any]] | None = None
    slices: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    keyrings: frozenset[str] = frozenset()
    members: Sequence[Mapping[str, Any]] = ()
    quorum: Sequence[str] = ()
    monmap_age: float = -1.0
    now: float = 0.0
    version: str = ""
    programs: Sequence[str] | None = None
    nodes: Collection[str] = ()
    deleted_nodes: Collection[str] = ()
    hostnames: Mapping[str, str] = field(default_factory=dict)
    handshakes: Mapping[str, probes.Handshake] = field(default_factory=dict)

    @cached_property
    def formed(self) -> bool:
        """Return whether the cluster ever had a quorum.

        One proof is that a mgr or an OSD has a Deployment. Before the first quorum, only mons get
        Deployments.
        """
        has_other_daemons = any(
            kind_of(deployment) not in ("", "mon") for deployment in self.deployments
        )
        return self.mons.formed or has_other_daemons or bool(self.members)

    def is_in_maintenance(self, kind: str, name: str) -> bool:
        """Return whether any Deployment of this daemon is marked `do-not-reconcile`."""
        return (kind, name) in self._in_maintenance

    @cached_property
    def _in_maintenance(self) -> frozenset[tuple[str, str]]:
        return kubernetes_maintenance.find_in_deployments(self.deployments)

    @cached_property
    def with_maintenance_copy(self) -> frozenset[tuple[str, str]]:
        """The type and id of each daemon whose pod is a stand-in that runs no Ceph process."""
        return kubernetes_maintenance.find_with_copy(self.deployments)

    @cached_property
    def daemons(self) -> Sequence[Mapping[str, Any]]:
        """One Deployment for each daemon."""
        return kubernetes_maintenance.one_deployment_per_daemon(self.deployments)

    @cached_property
    def daemons_by_node(self) -> Mapping[str, Sequence[Mapping[str, Any]]]:
        """The Deployments of the daemons on each node. Those without a node are under ""."""
        by_node = defaultdict(list)
        for deployment in self.daemons:
            by_node[_node(self, deployment, kind_of(deployment))].append(deployment)
        return dict(by_node)

    @cached_property
    def deployed_ids(self) -> Mapping[str, frozenset[str]]:
        """The ids of the daemons that have a Deployment, for every type of daemon."""
        return {
            kind: frozenset(id_of(daemon) for daemon in self.daemons if kind_of(daemon) == kind)
            for kind in daemon_types.TYPES
        }

    @cached_property
    def lowest_ids(self) -> Mapping[str, str]:
        """The lowest id of each type, such as `a` for the mons a, b and c; "" if there is none.

        Several daemons share a PodDisruptionBudget or a ConfigMap. To avoid duplicates, a problem
        with a shared object appears only in the report of this daemon. Daemons marked
        `do-not-reconcile` are skipped, because nothing would be repaired for them.
        """
        lowest = {}
        for kind, ids in self.deployed_ids.items():
            managed = [name for name in ids if not self.is_in_maintenance(kind, name)]
            lowest[kind] = min(managed, key=lambda name: (len(name), name), default="")
        return lowest

    @cached_property
    def objects_by_name(self) -> Mapping[tuple[str, str], Mapping[str, Any]]:
        """The Deployments and Services, by their kind and name."""
        deployments = {("Deployment", body["metadata"]["name"]): body for body in self.deployments}
        services = {("Service", name): body for name, body in self.services.items()}
        return {**deployments, **services}

    @cached_property
    def service_deployments(self) -> Mapping[str, Mapping[str, str]]:
        """For the crash collector and the exporter, the name of its Deployment on each node."""
        return {
            name: kubernetes_services.deployments_by_node(name, self.deployments)
            for name in kubernetes_services.NAMES
        }

    def pods_of(self, deployment: Mapping[str, Any]) -> list[Mapping[str, Any]]:
        """Return the pods that the Deployment's selector matches."""
        selector = deployment["spec"]["selector"]["matchLabels"]
        with_each_label = [self._pods_by_label.get(label, ()) for label in selector.items()]
        candidates = min(with_each_label, key=len, default=self.pods)
        return [pod for pod in candidates if _matches(pod, selector)]

    @cached_property
    def _pods_by_label(self) -> Mapping[tuple[str, str], Sequence[Mapping[str, Any]]]:
        by_label = defaultdict(list)
        for pod in self.pods:
            for label in (pod["metadata"].get("labels") or {}).items():
                by_label[label].append(pod)
        return by_label


def list_on_node(snapshot: Snapshot, node: str, *, first: bool) -> list[Object]:
    """Return the facts about each daemon on a node.

    With `first=True`, also include the daemons that have no node. Pass this for exactly
    one node, so that every daemon is reported once.
    """
    reports = [
        _daemon_report(snapshot, kind_of(deployment), deployment)
        for deployment in snapshot.daemons_by_node.get(node, ())
    ]
    if first:
        reports += [
            {**_daemon_report(snapshot, kind_of(deployment), deployment), "without_node": True}
            for deployment in snapshot.daemons_by_node.get("", ())
        ]
    deployed = {(report["type"], report["id"]) for report in reports}
    reports += [
        mon
        for mon in _mons_without_deployment(snapshot, node)
        if ("mon", mon["id"]) not in deployed
    ]
    return sorted(reports, key=lambda report: (report["type"], len(report["id"]), report["id"]))


def osds_outside_nodes(snapshot: Snapshot, nodes: Collection[str]) -> list[Object]:
    """Return the reports of the OSDs that run outside the given nodes.

    The reports of these nodes do not include such OSDs.
    """
    deployments = [deployment for deployment in snapshot.daemons if kind_of(deployment) == "osd"]
    return [
        _daemon_report(snapshot, "osd", deployment)
        for deployment in deployments
        if _node(snapshot, deployment, "osd") not in nodes
    ]


def data_dirs(snapshot: Snapshot) -> list[str]:
    """List the dataDirHostPath folders that the mons use, based on their Deployments."""
    folders = set()
    for deployment in snapshot.deployments:
        end = f"/mon-{id_of(deployment)}/data"
        volumes = (
            (_pod_spec(deployment).get("volumes") or []) if kind_of(deployment) == "mon" else []
        )
        paths = [str((volume.get("hostPath") or {}).get("path") or "") for volume in volumes]
        folders |= {path[: -len(end)] for path in paths if path.endswith(end)}
    return sorted(folders)


def _node(snapshot: Snapshot, deployment: Mapping[str, Any], kind: str) -> str:
    """Return the name of the node on which the daemon runs.

    Most mons and OSDs are pinned to a node. For other daemons, use the pod's current node.
    """
    pinned = kubernetes_cluster.pinned_node(_pod_spec(deployment))
    # Only a hand pins the daemon of a resource, and perhaps to a node that does not exist.
    if pinned and kind not in kubernetes_cluster.TYPES_OF_RESOURCES:
        return pinned
    scheduled_pods = [pod for pod in snapshot.pods_of(deployment) if _pod_node_name(pod)]
    pods_terminating_last = sorted(scheduled_pods, key=_is_terminating)
    if pods_terminating_last and claim_of(deployment):
        return snapshot.hostnames.get(
            _pod_node_name(pods_terminating_last[0]), _pod_node_name(pods_terminating_last[0])
        )
    if kind == "mon":
        mon = snapshot.mons.mons.get(id_of(deployment))
        return mon.node if mon else ""
    if kind in kubernetes_cluster.TYPES_OF_RESOURCES:  # an MDS, RGW, NFS server or mirror daemon
        # If the pod's node is gone, report the daemon under the first node. Otherwise the daemon
        # would seem to be missing.
        node = _pod_node_name(pods_terminating_last[0]) if pods_terminating_last else ""
        return node if node in snapshot.nodes else ""
    annotations = deployment["metadata"].get("annotations") or {}
    return (
        _pod_node_name(pods_terminating_last[0])
        if pods_terminating_last
        else str(annotations.get(kubernetes_cluster.HOST) or "")
    )


def claim_of(deployment: Mapping[str, Any]) -> str:
    """Return the name of the data PVC of a mon or an OSD, or "" if the daemon has no PVC."""
    if kind_of(deployment) == "mon":
        return next(iter(kubernetes_volume_claims.mounted_by(_pod_spec(deployment))), "")
    labels = deployment["metadata"].get("labels") or {}
    return str(labels.get(kubernetes_volume_claims.OF_OSD) or "")


def _is_terminating(pod: Mapping[str, Any]) -> bool:
    """Return whether the pod is terminating.

    On an unreachable node, a pod stays in this state even after its replacement has started.
    """
    return "deletionTimestamp" in pod["metadata"]


def _pod_node_name(pod: Mapping[str, Any]) -> str:
    return str((pod.get("spec") or {}).get("nodeName") or "")


def _matches(pod: Mapping[str, Any], wanted: Mapping[str, str]) -> bool:
    labels = pod["metadata"].get("labels") or {}
    return all(labels.get(key) == value for key, value in wanted.items())


def _pod_spec(deployment: Mapping[str, Any]) -> Mapping[str, Any]:
    spec = (deployment["spec"].get("template") or {}).get("spec") or {}
    return spec if isinstance(spec, dict) else {}


def _mons_without_deployment(snapshot: Snapshot, node: str) -> Iterator[Object]:
    """Report the node's mons that are in the endpoints ConfigMap but have no Deployment.

    While the cluster is being deleted, report all of them, because each may have left data on
    the node. At other times, report only the mons that were once in quorum.
    """
    for mon in snapshot.mons.mons.values():
        is_reported = snapshot.cluster.deleting or _was_ever_in_quorum(snapshot, mon.name)
        if mon.node == node and mon.name not in snapshot.deployed_ids["mon"] and is_reported:
            yield _mon_report(
                {**_empty_report("mon", mon.name), "data": True, "active": MISSING}, snapshot
            )


def _was_ever_in_quorum(snapshot: Snapshot, mon: str) -> bool:
    """Return whether a mon was ever in quorum, or may have been.

    Return True in these cases:

    - The mon is in Ceph's monmap.
    - The mon's id is at most maxMonId.
    - The cluster once had a quorum, but its monmap and maxMonId are both unknown.

    The mon list in the endpoints ConfigMap is not used, because a mon is added to that
    list before the mon is created.
    """
    if _is_member(snapshot, mon) or letters.index_of(mon) <= snapshot.mons.highest:
        return True
    return snapshot.formed and not snapshot.members and not snapshot.mons.formed


def _is_member(snapshot: Snapshot, mon: str) -> bool:
    return any(member["name"] == mon for member in snapshot.members)


def _max_mon_id_drift(snapshot: Snapshot, mon: str) -> list[str]:
    """Return a message if this mon is in the monmap, but its id is above maxMonId.

    maxMonId is a counter in the mon endpoints ConfigMap. An interrupted run can leave the
    counter too low. A new mon could then get an id that was already used.
    """
    is_within_max_mon_id = letters.index_of(mon) <= snapshot.mons.highest
    if is_within_max_mon_id or not _is_member(snapshot, mon):
        return []
    return [f"ConfigMap {MON_ENDPOINTS}: mon.{mon} is above maxMonId"]


def _daemon_report(snapshot: Snapshot, kind: str, deployment: Mapping[str, Any]) -> Object:
    """Return the facts about the daemon of one Deployment.

    The Deployment's annotations say how we set it up:

    - `SETTINGS` is a hash of the pod settings that came from the CephCluster.
    - `SUPPORTING_OBJECTS` lists the other objects that the daemon needs, such as its Service.
    - `described` reads the applied settings in readable form: the daemon's `own`, or its `pod`'s.

    In the report, `data` says that the daemon has a data directory, `left_alone` that it is marked
    `do-not-reconcile`, and `stale` why it needs a restart.
    """
    name = id_of(deployment)
    annotations = deployment["metadata"].get("annotations") or {}
    edited = kubernetes_drift.edited_paths(deployment)
    applied_settings_hash = annotations.get(kubernetes_cluster.SETTINGS)
    wanted_settings_hash = kubernetes_pod.settings_hash(
        snapshot.cluster, kind, existing=str(applied_settings_hash or "")
    )
    outdated = applied_settings_hash is not None and (
        applied_settings_hash != wanted_settings_hash
        or privileges.are_missing(snapshot.cluster, deployment)
    )
    lost = _lost_keyrings(snapshot, kind, name)
    refusal = pending_pods.why_not_created(deployment)
    supporting_objects = str(annotations.get(kubernetes_cluster.SUPPORTING_OBJECTS) or "")
    drift_beside = [
        *_shared_object_drift(snapshot, kind, name),
        *_supporting_object_drift(snapshot, supporting_objects),
        *_outdated_budget(snapshot, deployment),
        *_unwanted_budget(snapshot, kind, deployment),
        *old_ports.drift(deployment, supporting_objects.split(","), snapshot.services),
        *early_services.drift(deployment, supporting_objects.split(","), snapshot.services),
        *(_outdated_dashboard_service(snapshot, deployment) if kind == "mgr" else ()),
    ]
    report = {
        **_empty_report(kind, name),
        "data": True,
        "keyring": not lost,
        **({"lost_secrets": lost} if lost else {}),
        "active": "active",
        "enabled": True,
        "record": kubernetes_cluster.record(deployment),
        "drifted": [
            *_edit_messages(deployment, edited),
            *_lost_owner(snapshot, deployment),
            *_lost_programs(snapshot, deployment),
            *(_outdated_nfs_config(snapshot, deployment) if kind == "nfs" else ()),
            *drift_beside,
        ],
        **({} if kind == "osd" else _restorable(snapshot, kind, deployment, drift_beside)),
        "left_alone": snapshot.is_in_maintenance(kind, name),
        "version": _ceph_version(deployment),
        "running_seconds": _running_seconds(snapshot, kind, deployment),
        "made_seconds": _deployment_age(snapshot, deployment),
        **({"not_serving": refusal} if refusal else {}),
        **({"without_replicas": True} if deployment["spec"].get("replicas") == 0 else {}),
        **({"claim": claim_of(deployment)} if claim_of(deployment) else {}),
        **({} if kind in ("mon", "osd") else _required_node_affinity(deployment)),
    }
    if description := kubernetes_cluster.described(deployment, "own"):
        report["described"] = description
    if outdated:
        report["stale"] = "its pod has other settings than the CephCluster asks for"
        if before := kubernetes_cluster.described(deployment, "pod"):
            report["pod_settings"] = [kubernetes_pod.pod_settings(snapshot.cluster, kind), before]
    if kind == "mgr" and (service := snapshot.services.get(kubernetes_mgr.METRICS_SERVICE)):
        report["metrics_target"] = metrics_target.last_written(service)
    if kind == "mon":
        return _mon_report(_mark_if_outdated(report, outdated=outdated), snapshot)
    if kind == "osd":
        if _is_pod_template_edited(edited):
            report["stale"] = "; ".join(_edit_messages(deployment, edited))
        elif _has_conf_map_changed(snapshot, deployment):
            report["stale"] = "its ceph.conf comes from another ConfigMap now"
        return _osd_report(report, snapshot, deployment, stale="stale" in report)
    if kind in kubernetes_cluster.TYPES_OF_RESOURCES:  # an MDS, RGW, NFS server or mirror daemon
        report.update(_server_facts(snapshot, kind, deployment))
    return _mark_if_outdated(report, outdated=outdated)


def _server_facts(snapshot: Snapshot, kind: str, deployment: Mapping[str, Any]) -> Object:
    pods = snapshot.pods_of(deployment)
    facts: Object = {
        "not_serving": kubernetes_rollout.why_not_serving(deployment, pods),
        "former_pods": kubernetes_rollout.has_former_pods(deployment),
    }
    if kind == "rgw":
        facts.update(served_gateways.report(deployment, pods, snapshot.services))
        if presented := gateway_tls.presented_certificates(pods, snapshot.handshakes):
            facts["presented_certificates"] = presented
        if refusing := gateway_tls.refusing_pods(pods, snapshot.handshakes):
            facts["pods_refusing_tls"] = refusing
            facts["not_serving"] = facts["not_serving"] or gateway_tls.outage(refusing)
        if nodes := served_gateways.serving_nodes(pods, refusing):
            facts["serving_nodes"] = nodes
    elif kind == "nfs" and (image := kubernetes_nfs.own_image(_pod_spec(deployment))):
        facts["own_image"] = image
    return facts


def _restorable(
    snapshot: Snapshot, kind: str, deployment: Mapping[str, Any], drift_beside: list[str]
) -> Object:
    """Return the facts `restorable` and `scaled_down`: the drift that needs no new pod template."""
    facts: Object = {}
    if drift_beside and restoring.pods_fit_cluster(snapshot.cluster, kind, deployment):
        facts["restorable"] = drift_beside
    if restoring.lost_replicas(deployment):
        facts["scaled_down"] = True
    return facts


def _required_node_affinity(deployment: Mapping[str, Any]) -> Object:
    """Return the fact `node_affinity`, or nothing if the pod may run on any node."""
    affinity = (_pod_spec(deployment).get("affinity") or {}).get("nodeAffinity") or {}
    required = affinity.get(REQUIRED_AFFINITY)
    return {"node_affinity": required} if required else {}


def _ceph_version(deployment: Mapping[str, Any]) -> str:
    """Return the version of the Deployment's image, such as 20.2.4, or "" if it is unknown."""
    labels = deployment["metadata"].get("labels") or {}
    return str(labels.get("ceph-version") or "").partition("-")[0]


def _empty_report(kind: str, name: str) -> Object:
    return {
        "type": kind,
        "id": name,
        "data": False,
        "keyring": True,
        "active": "",
        "enabled": False,
        "record": "",
        "drifted": [],
        "fsid": "",
        "osd_uuid": "",
    }


def _mark_if_outdated(report: Object, *, outdated: bool) -> Object:
    """Return the daemon's report, marked as needing a restart if the daemon is outdated.

    The mark is the suffix `.stale` in the field `record`.
    """
    return {**report, "record": f"{report['record']}.{STALE}"} if outdated else report


def _mon_report(report: Object, snapshot: Snapshot) -> Object:
    return {
        **report,
        "fsid": snapshot.identity.fsid,
        **({} if snapshot.identity.fsid else {"lost_secrets": [MON_SECRET]}),
        "mon_state": _mon_state(
            snapshot, str(report["id"]), runs=report.get("running_seconds", -1) >= 0
        ),
        "monmap_age": snapshot.monmap_age,
        # The real epoch is not read. As on hosts, 0 means that the mon was never in quorum.
        "monmap_epoch": 1 if _may_have_joined(snapshot, str(report["id"])) else 0,
        "monmap": _monmap(snapshot),
    }


def _may_have_joined(snapshot: Snapshot, mon: str) -> bool:
    """Return whether the mon may have been in quorum at some time.

    If the cluster once had a quorum but Ceph does not answer now, return True for every mon.
    """
    return snapshot.formed and (not snapshot.members or _was_ever_in_quorum(snapshot, mon))


def _mon_state(snapshot: Snapshot, name: str, *, runs: bool) -> str:
    """Return the mon's state: "leader", "peon", "probing", or "" if it is unknown."""
    if name in snapshot.quorum:
        return "leader" if name == snapshot.quorum[0] else "peon"
    return "probing" if snapshot.quorum and runs else ""


def _running_seconds(snapshot: Snapshot, kind: str, deployment: Mapping[str, Any]) -> float:
    """Return how long the daemon's process has run, or -1 if it does not run."""
    # The pod of a maintenance copy matches the selector too, but its container only sleeps.
    if (kind, id_of(deployment)) in snapshot.with_maintenance_copy:
        return -1.0
    pods = (pod for pod in snapshot.pods_of(deployment) if not _is_terminating(pod))
    statuses = (
        status
        for pod in pods
        for status in (pod.get("status") or {}).get("containerStatuses") or []
    )
    start_times = [
        ((status.get("state") or {}).get("running") or {}).get("startedAt")
        for status in statuses
        if status.get("name") == kubernetes_cluster.container_name(kind)
        and (kind != "nfs" or status.get("ready"))  # Ceph cannot tell whether an NFS server works
    ]
    moments = filter(None, map(kubernetes_cluster.parse_timestamp, start_times))
    ages = [snapshot.now - seconds for seconds in moments]
    return max(0.0, min(ages)) if ages else -1.0


def _deployment_age(snapshot: Snapshot, deployment: Mapping[str, Any]) -> float:
    """Return the age of the Deployment in seconds, or -1 if it is unknown."""
    made = kubernetes_cluster.parse_timestamp(deployment["metadata"].get("creationTimestamp"))
    return max(0.0, snapshot.now - made) if made else -1.0


def _monmap(snapshot: Snapshot) -> list[Object]:
    """Return the mons in Ceph's monmap, or in the endpoints ConfigMap if Ceph gave no answer."""
    if snapshot.members:
        return [
            {
                "name": str(member["name"]),
                "addr": _ip_address(member["addrs"]),
                "addrs": list(member["addrs"]),
            }
            for member in snapshot.members
        ]
    return [
        {"name": mon.name, "addr": mon.address, "addrs": mon.addrs.strip("[]").split(",")}
        for mon in snapshot.mons.mons.values()
    ]


def _ip_address(addrs: Sequence[str]) -> str:
    """Return the IP of the first address, such as `10.0.0.1` for `v2:10.0.0.1:3300`."""
    text = str(addrs[0]) if addrs else ""
    return text.split(":", 1)[-1].rpartition(":")[0].strip("[]")


def _osd_report(
    report: Object, snapshot: Snapshot, deployment: Mapping[str, Any], *, stale: bool
) -> Object:
    """Return the daemon's report with the OSD-specific fields added.

    `stale` means that the OSD needs a restart, but no other change. The report's field
    `record` then gets the suffix `.stale`.
    """
    environment = environment_of(deployment)
    record = report["record"]
    objectstore = (deployment["metadata"].get("labels") or {}).get("osd-store") or "bluestore"
    return {
        **report,
        **({} if objectstore == "bluestore" else {"objectstore": objectstore}),
        "record": f"{record.partition('.')[0]}.{STALE}" if stale and record else record,
        "drifted": [] if stale else report["drifted"],
        "fsid": snapshot.identity.fsid,
        "osd_uuid": environment.get("ROOK_OSD_UUID", ""),
        **kubernetes_replacement.report(deployment),
        "key_digest": _key_digest(snapshot, deployment),
        # The error of the init container `expand-bluefs`, which grows the OSD with its disk.
        "growth_error": max(
            _termination_messages(snapshot, deployment, kubernetes_osd.GROWTH), default=""
        ),
    }


def _key_digest(snapshot: Snapshot, deployment: Mapping[str, Any]) -> str:
    """Return the digest of the key with which the OSD started, or "" if it is unknown.

    The digest is the termination message of the init container `activate`. Pods from Rook or from
    an earlier release of this operator lack the message.
    """
    digests = _termination_messages(snapshot, deployment, kubernetes_osd.ACTIVATION)
    return digests.pop() if len(digests) == 1 and all(map(_DIGEST.fullmatch, digests)) else ""


def _termination_messages(
    snapshot: Snapshot, deployment: Mapping[str, Any], init_container: str
) -> set[str]:
    """Return the termination messages of one init container in the pods of a Deployment."""
    pods = [pod for pod in snapshot.pods_of(deployment) if not _is_terminating(pod)]
    ended = [
        (status.get("state") or {}).get("terminated") or {}
        for pod in pods
        for status in (pod.get("status") or {}).get("initContainerStatuses") or []
        if status.get("name") == init_container
    ]
    return {str(state.get("message") or "").strip() for state in ended}


def environment_of(deployment: Mapping[str, Any]) -> dict[str, str]:
    """Map the environment variables of a Deployment's first container to their values.

    Variables that Kubernetes fills in when the pod starts are left out.
    """
    containers = _pod_spec(deployment).get("containers") or [{}]
    listed = containers[0].get("env") or []
    return {
        str(variable["name"]): str(variable["value"]) for variable in listed if "value" in variable
    }


def _has_conf_map_changed(snapshot: Snapshot, deployment: Mapping[str, Any]) -> bool:
    """Return whether the node's ceph.conf ConfigMap was added or removed since the OSD started."""
    pod = _pod_spec(deployment)
    node, mounted = kubernetes_cluster.pinned_node(pod), kubernetes_pod.mounted_conf_map_name(pod)
    return bool(mounted and node) and mounted != kubernetes_pod.conf_map_name(
        node, snapshot.overrides
    )


def _is_pod_template_edited(edited_paths: Sequence[str]) -> bool:
    return any(path.startswith(".spec.template") for path in edited_paths)


def _edit_messages(deployment: Mapping[str, Any], edited_paths: list[str]) -> list[str]:
    name = f"Deployment {deployment['metadata']['name']}"
    return (
        [f"{name} was edited: {kubernetes_drift.summarize_paths(edited_paths)}"]
        if edited_paths
        else []
    )


def _lost_owner(snapshot: Snapshot, deployment: Mapping[str, Any]) -> Iterator[str]:
    """Yield a message if our Deployment has no ownerReference.

    `kubectl rook-ceph restore-deleted` removes the owners, and the operator must set them again.
    """
    metadata, is_ours = deployment["metadata"], kubernetes_cluster.record(deployment)
    if snapshot.cluster.uid and is_ours and not metadata.get("ownerReferences"):
        yield f"Deployment {metadata['name']} has no owner"


def _lost_programs(snapshot: Snapshot, deployment: Mapping[str, Any]) -> list[str]:
    """Return a message for each missing ConfigMap with a program of the daemon's next pod."""
    needed = kubernetes_programs.config_map_names(deployment)
    return [f"ConfigMap {name}: missing" for name in needed if name not in snapshot.maps]


def _lost_keyrings(snapshot: Snapshot, kind: str, name: str) -> list[str]:
    """Return the names of the keyring Secrets that the daemon needs, and that do not exist."""
    shared = [kubernetes_mon.KEYRING, kubernetes_identity.ADMIN_KEYRING] if kind == "mon" else []
    daemon_secret = daemon_types.by_name(kind).secret(name)
    return sorted({*shared, daemon_secret} - {""} - snapshot.keyrings)


def _shared_object_drift(snapshot: Snapshot, kind: str, name: str) -> list[str]:
    """List the missing or edited Services, disruption budgets and ConfigMaps of a daemon."""
    service_names: list[str] = []
    max_mon_id_messages = _max_mon_id_drift(snapshot, name) if kind == "mon" else []
    if kind == "mon" and not snapshot.cluster.host_network:
        mon = snapshot.mons.mons.get(name)
        mon_service = kubernetes_cluster.deployment_name("mon", name)
        service_names = [mon_service] if mon and mon.address != mon.node_address else []
    if kind == "mgr":
        service_names = [
            service["metadata"]["name"] for service in kubernetes_mgr.services(snapshot.cluster)
        ]
    messages = [
        *max_mon_id_messages,
        *kubernetes_drift.describe_missing_or_edited("Service", service_names, snapshot.services),
    ]
    # The remaining objects are shared by all daemons of the type, so only one daemon reports them.
    if name != snapshot.lowest_ids[kind]:
        return messages
    budgets = kubernetes_desired.budgets(snapshot.cluster, {kind}, "")
    names = [budget["metadata"]["name"] for budget in budgets]
    budget_messages = kubernetes_drift.describe_missing_or_edited(
        kubernetes_cluster.BUDGET, names, snapshot.budgets
    )
    endpoint_messages = _stale_endpoints(snapshot) if kind == "mon" else []
    return [*messages, *budget_messages, *endpoint_messages, *_missing_config_maps(snapshot, kind)]


def required_config_maps(deployments: Sequence[Mapping[str, Any]]) -> list[str]:
    """List the names of the ConfigMaps that the Deployments of MDS, RGW and OSDs need.

    An MDS or RGW lists them in the annotation `orchestrator.ceph.io/beside`.
    """
    all_annotations = (
        deployment["metadata"].get("annotations") or {} for deployment in deployments
    )
    listed = (
        str(annotations.get(kubernetes_cluster.SUPPORTING_OBJECTS) or "").split(",")
        for annotations in all_annotations
    )
    pairs = (reference.partition("/") for names in listed for reference in names)
    programs = {name for body in deployments for name in kubernetes_programs.config_map_names(body)}
    return [*(name for kind, __, name in pairs if kind == "ConfigMap"), *sorted(programs)]


def _supporting_object_drift(snapshot: Snapshot, annotation: str) -> list[str]:
    """Check the Kubernetes objects that a daemon needs besides its Deployment.

    `annotation` lists these objects, for example `Service/NAME,ConfigMap/NAME`. Return a
    message for each object that is missing or was edited.
    """
    live_by_kind: dict[str, Mapping[str, Mapping[str, Any]]] = {
        "Service": snapshot.services,
        kubernetes_cluster.BUDGET: snapshot.budgets,
        "ConfigMap": {name: {"metadata": {}} for name in snapshot.maps},  # users may edit the data
    }
    references = [
        reference.split("/", 1) for reference in annotation.split(",") if "/" in reference
    ]
    return [
        complaint
        for kind, name in references
        for complaint in kubernetes_drift.describe_missing_or_edited(
            kind, [name], live_by_kind.get(kind, {})
        )
    ]


def _outdated_budget(snapshot: Snapshot, deployment: Mapping[str, Any]) -> list[str]:
    """Report a budget that fits none of its daemons. Daemons that are gone may have written it."""
    name, wanted = _budget_of(deployment)
    live = snapshot.budgets.get(name)
    if not (live and wanted):
        return []
    present = str(live["spec"].get("minAvailable"))
    if present == wanted or (name, present) in map(_budget_of, snapshot.deployments):
        return []
    return [f"{kubernetes_cluster.BUDGET} {name} has minAvailable {present} instead of {wanted}"]


def _unwanted_budget(snapshot: Snapshot, kind: str, deployment: Mapping[str, Any]) -> list[str]:
    """Report our budget of an MDS or RGW that none of its daemons lists, as after an undone edit.

    It may ask for all the pods that there are, and then no node with one can be drained.
    """
    if kind not in ("mds", "rgw") or not kubernetes_cluster.record(deployment):
        return []
    selector = deployment["spec"]["selector"]["matchLabels"]
    labels = kubernetes_cluster.OBJECTS.values()
    resource = next((selector[label] for label in labels if label in selector), "")
    name = f"{kubernetes_cluster.app(kind)}-{resource}"
    live = snapshot.budgets.get(name)
    if not (live and kubernetes_drift.last_applied(live)) or _budget_of(deployment)[0]:
        return []
    is_listed = any(_budget_of(other)[0] == name for other in snapshot.deployments)
    return [] if is_listed else [f"{kubernetes_cluster.BUDGET} {name} is no longer wanted"]


def _outdated_dashboard_service(snapshot: Snapshot, mgr: Mapping[str, Any]) -> list[str]:
    """Report a Service that we gave other ports, although this mgr has the manifest's settings."""
    wanted = kubernetes_mgr.dashboard_service(snapshot.cluster)
    live = snapshot.services.get(kubernetes_mgr.DASHBOARD_SERVICE)
    written = kubernetes_drift.last_applied(live) if live else None
    if not (wanted and written) or written["spec"].get("ports") == wanted["spec"]["ports"]:
        return []
    if not restoring.pods_fit_cluster(snapshot.cluster, "mgr", mgr):
        return []  # the mgr's update writes the Service too
    return [f"the Service {kubernetes_mgr.DASHBOARD_SERVICE} has the port of another manifest"]


def _outdated_nfs_config(snapshot: Snapshot, deployment: Mapping[str, Any]) -> list[str]:
    """Report a ganesha.conf with which the server's next start would fail its probes."""
    annotations = deployment["metadata"].get("annotations") or {}
    if kubernetes_cluster.ADOPTED_AS in annotations or not kubernetes_cluster.record(deployment):
        return []  # Rook's pod template need not name the port of the manifest
    name = deployment["metadata"]["name"]
    configured = snapshot.nfs_ports.get(name)
    probed = kubernetes_nfs.probed_port(_pod_spec(deployment))
    if not (configured and probed) or configured == probed:
        return []
    return [f"ConfigMap {name} has port {configured} instead of {probed}"]


def _budget_of(deployment: Mapping[str, Any]) -> tuple[str, str]:
    """Return the name of an MDS's or RGW's budget and its `minAvailable`; empty if unknown."""
    annotations = deployment["metadata"].get("annotations") or {}
    listed = str(annotations.get(kubernetes_cluster.SUPPORTING_OBJECTS) or "").split(",")
    prefix = f"{kubernetes_cluster.BUDGET}/"
    name = next((entry[len(prefix) :] for entry in listed if entry.startswith(prefix)), "")
    settings = kubernetes_cluster.described(deployment, "own") if name else None
    return name, str((settings or {}).get("staying", ""))


def _stale_endpoints(snapshot: Snapshot) -> list[str]:
    """Compare the ConfigMap from which clients take the mons' addresses with Ceph's monmap.

    A mon that is being added or removed is ignored, because that work updates the ConfigMap.
    """
    if not snapshot.quorum:
        return []
    config_map = snapshot.mons
    deployed = snapshot.deployed_ids["mon"]
    members = {member["name"]: _ip_address(member["addrs"]) for member in snapshot.members}
    # `out` has the mons that the ConfigMap marks as out of quorum.
    usable = {
        name: mon.address for name, mon in config_map.mons.items() if name not in config_map.out
    }
    serving = deployed & members.keys() & set(snapshot.quorum)
    wrong = {name for name in serving if usable.get(name) != members[name]}
    # Also wrong: a former mon that is still listed, but has left the monmap and has no Deployment.
    wrong |= {
        name
        for name in config_map.mons.keys() - members.keys() - deployed - set(config_map.external)
        if letters.index_of(name) <= config_map.highest
    }
    names = ", ".join(f"mon.{name}" for name in sorted(wrong))
    return [f"ConfigMap {MON_ENDPOINTS} is wrong about {names}"] if wrong else []


def _missing_config_maps(snapshot: Snapshot, kind: str) -> list[str]:
    """Check that two ConfigMaps exist: one with the mon endpoints, and one with ceph.conf.

    Return a message for each missing ConfigMap. The check is done only for mons, because
    only the setup of a mon can create these ConfigMaps.
    """
    needed = (MON_ENDPOINTS, CONFIG_OVERRIDE)
    lost = [name for name in needed if name not in snapshot.maps] if kind == "mon" else []
    return [f"ConfigMap {name}: missing" for name in lost]


def former_mons(snapshot: Snapshot) -> list[Object]:
    """List the mons that no longer exist, so that their ids are not used again.

    maxMonId shows which ids were used. For example, if maxMonId stands for `d` and the current
    mons are a, c and d, the result has only mon b.
    """
    ids = [letters.letter(place) for place in range(snapshot.mons.highest + 1)]
    gone = [name for name in ids if name not in snapshot.mons.mons]
    return [{"type": "mon", "id": name} for name in gone]
