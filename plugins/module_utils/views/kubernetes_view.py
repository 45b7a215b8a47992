"""Gathers facts about a cluster in Kubernetes: the state of each node and of Ceph itself.

The result has the format of `ceph_host_info`, so planning is the same for hosts and Kubernetes.
This file also runs as a program, without Ansible: it reads JSON parameters and prints JSON facts.
"""

from __future__ import annotations

import errno
import json
import sys
import time
from dataclasses import dataclass, field
from datetime import datetime, timezone
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ..ceph import ceph_client
from ..cluster import managed_resources
from ..kubernetes import api as kubernetes_api
from ..kubernetes import budgets as kubernetes_budgets
from ..kubernetes import cluster as kubernetes_cluster
from ..kubernetes import daemons as kubernetes_daemons
from ..kubernetes import desired as kubernetes_desired
from ..kubernetes import gateway_tls
from ..kubernetes import identity as kubernetes_identity
from ..kubernetes import monitors as kubernetes_monitors
from ..kubernetes import watch_cache as kubernetes_watch_cache
from ..kubernetes import workloads as kubernetes_workloads
from ..kubernetes.clients import bucket_claims
from ..kubernetes.clients import client_conf as kubernetes_client_conf
from ..kubernetes.clients import csi as kubernetes_csi
from ..kubernetes.clients import csi_objects as kubernetes_csi_objects
from ..kubernetes.clients import slices as kubernetes_slices
from ..kubernetes.clients import user_secrets as kubernetes_user_secrets
from ..kubernetes.clients.record_secret import RecordSecret
from ..kubernetes.pods import mon as kubernetes_mon
from ..kubernetes.pods import nfs as kubernetes_nfs
from ..kubernetes.pods import pod as kubernetes_pod
from ..kubernetes.pods import pruner as kubernetes_pruner
from ..kubernetes.pods import services as kubernetes_services
from ..kubernetes.volumes import claim_report as kubernetes_claim_report
from ..kubernetes.volumes import volume_claims as kubernetes_volume_claims
from ..mon import monmap
from ..shared import daemon_types
from ..shared.well_known import CONFIG_OVERRIDE, DISK_SCAN_APP, MON_ENDPOINTS, PDB_STATE
from . import cluster_view, in_pod, questions

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    Object = dict[str, Any]

_DISK_DISCOVERY_APPS = (DISK_SCAN_APP, "rook-discover")
PROGRAMS = ["ceph", "ceph-mon", "ceph-mgr", "ceph-osd", "ceph-volume"]


@dataclass(frozen=True)
class CephAnswer:
    """The cluster state that Ceph reported. The field `cluster` is None if Ceph did not answer.

    `monmap_age` is the number of seconds since the monmap changed, or -1 if unknown.
    """

    cluster: Object | None = None
    monmap_age: float = -1.0


@dataclass(frozen=True)
class Objects:
    """The current objects of a namespace. Each kind is read from the server only once.

    The Deployments and pods are trimmed. A large cluster has a cache of them in `cache_folder`.
    """

    cluster: kubernetes_cluster.Cluster
    api: kubernetes_api.Api = field(repr=False)
    cache_folder: str = ""

    @cached_property
    def deployments(self) -> list[Object]:
        return self._read_trimmed("Deployment")

    @cached_property
    def pods(self) -> list[Object]:
        return self._read_trimmed("Pod")

    def _read_trimmed(self, kind: str) -> list[Object]:
        selector, folder = self._cluster_selector, self.cache_folder
        return kubernetes_watch_cache.WatchCache(self.api, kind, selector, folder).read()

    @cached_property
    def services(self) -> Mapping[str, Object]:
        return {
            service["metadata"]["name"]: service
            for service in self.api.list("Service", self._cluster_selector)
        }

    @cached_property
    def budgets(self) -> Mapping[str, Object]:
        budgets = self.api.list("PodDisruptionBudget")  # Rook's have no labels
        return {budget["metadata"]["name"]: budget for budget in budgets}

    @cached_property
    def _needed_maps(self) -> Mapping[str, Object]:
        """The ConfigMaps that the cluster needs, by name. Missing ConfigMaps are left out.

        Each ConfigMap is looked up by name, because Rook's ConfigMaps have no label to search for.
        """
        needed = (
            MON_ENDPOINTS,
            CONFIG_OVERRIDE,
            *kubernetes_daemons.required_config_maps(self.deployments),
        )
        return {name: body for name in set(needed) if (body := self.api.get("ConfigMap", name))}

    @property
    def maps(self) -> frozenset[str]:
        return frozenset(self._needed_maps)

    @property
    def nfs_ports(self) -> Mapping[str, int]:
        prefix = kubernetes_cluster.app("nfs")
        return {
            name: kubernetes_nfs.configured_port(body)
            for name, body in self._needed_maps.items()
            if name.startswith(prefix)
        }

    @cached_property
    def overrides(self) -> frozenset[str]:
        """The names of the ConfigMaps that override ceph.conf for a single node.

        The query excludes the disk discovery ConfigMaps, because there may be many.
        """
        if not self.deployments:
            return frozenset()
        config_maps = self.api.list("ConfigMap", f"app notin ({','.join(_DISK_DISCOVERY_APPS)})")
        prefix = kubernetes_pod.CONF_MAP_OF_NODE.format("")
        names = (str(config_map["metadata"]["name"]) for config_map in config_maps)
        return frozenset(name for name in names if name.startswith(prefix))

    @cached_property
    def csi(self) -> Object | None:
        return self.api.get("ConfigMap", kubernetes_csi.CONFIG)

    @cached_property
    def csi_objects(self) -> kubernetes_csi_objects.Held:
        return kubernetes_csi_objects.read_existing(self.api, self.cluster)

    @cached_property
    def slices(self) -> Mapping[str, Object]:
        """The cluster's EndpointSlices, by name."""
        slices = self.api.list(kubernetes_slices.KIND, self._cluster_selector)
        return {body["metadata"]["name"]: body for body in slices}

    @cached_property
    def monitors(self) -> list[Object] | None:
        """The ServiceMonitors for Prometheus. These are not Ceph's mons."""
        version, plural = kubernetes_monitors.VERSION, kubernetes_monitors.PLURAL
        return self.api.custom(version, plural, self._cluster_selector)

    @cached_property
    def pruner(self) -> Object | None:
        """The CronJob that deletes old crash reports."""
        return self.api.get(kubernetes_cluster.CRON_JOB, kubernetes_pruner.OBJECT)

    @cached_property
    def drains(self) -> Object | None:
        """Rook's ConfigMap that tracks node drains, for the PodDisruptionBudgets."""
        return self.api.get("ConfigMap", PDB_STATE)

    @cached_property
    def secrets(self) -> list[Object]:
        """The Secrets of type `kubernetes.io/rook`, except those with disk encryption keys."""
        return self.api.list("Secret", "!pvc_name", fields=f"type={kubernetes_cluster.SECRET_TYPE}")

    @cached_property
    def keyrings(self) -> frozenset[str]:
        """The names of the Secrets that contain the key of a Ceph user.

        A manually restored Secret may lack the type `kubernetes.io/rook`. So the Secrets
        that daemons need are also looked up by name.
        """
        by_name = {secret["metadata"]["name"]: secret for secret in self.secrets}
        looked_up = {
            name: self.api.get("Secret", name) for name in self._needed_secret_names - set(by_name)
        }
        by_name |= {name: secret for name, secret in looked_up.items() if secret}
        return frozenset(name for name, secret in by_name.items() if _has_keyring(secret))

    @cached_property
    def hostnames(self) -> dict[str, str]:
        label = self.cluster.hostname_label
        return {name: labels.get(label) or name for name, labels in self.api.node_labels().items()}

    @cached_property
    def free_volumes(self) -> dict[str, list[str]]:
        """The storage classes of each node's free local PersistentVolumes, if mons use PVCs."""
        if not kubernetes_volume_claims.are_wanted_for_mons(self.cluster):
            return {}
        return kubernetes_claim_report.free_classes(self.api, self.cluster.hostname_label)

    def deleted_nodes(self, ready: Collection[str]) -> set[str]:
        """Return the nodes that no longer exist, but still have a crash collector or exporter."""
        unready: set[str] = set()
        for service in kubernetes_services.NAMES:
            deployments = kubernetes_services.deployments_by_node(service, self.deployments)
            unready.update(node for node in deployments if node not in ready)
        if not unready:
            return unready
        return unready - set(self.api.nodes(self.cluster.hostname_label))

    @property
    def _needed_secret_names(self) -> set[str]:
        """The names of the Secrets that daemons and services need."""
        daemon_secrets: list[str] = []
        for deployment in self.deployments:
            kind = kubernetes_daemons.kind_of(deployment)
            daemon_id = kubernetes_daemons.id_of(deployment)
            if kind and (secret := daemon_types.by_name(kind).secret(daemon_id)):
                daemon_secrets.append(secret)
        users = kubernetes_services.USERS.values()
        return {
            kubernetes_mon.KEYRING,
            kubernetes_identity.ADMIN_KEYRING,
            *daemon_secrets,
            *map(kubernetes_identity.keyring_name, users),
            *kubernetes_csi.SECRETS,
        }

    @property
    def _cluster_selector(self) -> str:
        return f"rook_cluster={self.cluster.namespace}"


def _has_keyring(secret: Mapping[str, Any]) -> bool:
    data = secret.get("data") or {}
    return bool(data.get("keyring") or data.get("userKey"))


def collect(parameters: Mapping[str, Any]) -> Object:
    """Gather facts. Return `hosts` (a report per node) and `cluster` (the state from Ceph).

    `cluster` is None if the mons have no quorum.

    To query only Ceph and not Kubernetes, pass the mons' Secret and ConfigMap in
    `parameters["stored"]`. `hosts` is then empty. With `parameters["pod"]`, Ceph is queried there.

    One node in `parameters["nodes"]` is marked as `first`. Its report also has the facts that
    belong to no node.
    """
    if "stored" in parameters:
        stored = kubernetes_client_conf.Stored(parameters["stored"])
        _identity, _mon_map, ceph_answer = _query_cluster(stored, parameters)
        return {"hosts": {}, **vars(ceph_answer)}
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    # The store, bucket and user of each bound ObjectBucketClaim.
    claimed = bucket_claims.claimed(api, cluster.namespace, parameters.get("only_claims"))
    identity, mon_map, ceph_answer = _query_cluster(api, {**parameters, "claimed": claimed})
    ceph_facts = ceph_answer.cluster
    if ceph_facts and cluster.section("external").get("enable"):
        # `made` has our records of the resources that we created. For an external cluster, they
        # are in a Secret instead of the mons' config-key store.
        ceph_facts = {
            **ceph_facts,
            "made": managed_resources.parse_records(RecordSecret(api).records),
        }
        ceph_facts.pop("object_stores", None)  # its zones need not have the names of our stores
    objects = Objects(cluster, api, parameters.get("cache_folder") or "")
    # From here on, "claims" are the PersistentVolumeClaims of mons and OSDs.
    has_claims = kubernetes_claim_report.are_used(cluster, objects.deployments, objects.pods)
    snapshot = kubernetes_daemons.Snapshot(
        cluster=cluster,
        identity=identity,
        mons=mon_map,
        deployments=objects.deployments,
        pods=objects.pods,
        services=objects.services,
        budgets=objects.budgets,
        maps=objects.maps,
        nfs_ports=objects.nfs_ports,
        overrides=objects.overrides,
        csi=objects.csi,
        csi_objects=objects.csi_objects,
        slices=objects.slices,
        drains=objects.drains,
        pruner=objects.pruner,
        monitors=objects.monitors,
        keyrings=objects.keyrings,
        members=tuple((ceph_facts or {}).get("mons") or ()),
        quorum=tuple((ceph_facts or {}).get("quorum_names") or ()),
        monmap_age=ceph_answer.monmap_age,
        now=time.time(),
        version=str((parameters.get("image") or {}).get("version") or ""),
        programs=(parameters.get("image") or {}).get("programs"),
        nodes=frozenset(parameters.get("nodes") or ()),
        deleted_nodes=objects.deleted_nodes(parameters.get("nodes") or ()),
        hostnames=objects.hostnames if has_claims else {},
        handshakes=gateway_tls.handshakes(objects.pods),
    )
    nodes = parameters.get("nodes") or {}
    hosts = _reports_by_node(snapshot, objects, nodes, has_claims=has_claims)
    return {"hosts": hosts, "cluster": ceph_facts}


def _reports_by_node(
    snapshot: kubernetes_daemons.Snapshot,
    objects: Objects,
    nodes: Mapping[str, Any],
    *,
    has_claims: bool,
) -> dict[str, Object]:
    api = objects.api
    mon_host_secret = kubernetes_identity.secret_values(
        api.get("Secret", kubernetes_identity.CONFIG)
    )
    first_node_facts = {"user_secrets": kubernetes_user_secrets.report_secrets(objects.secrets)}
    first_node_facts["workloads"] = kubernetes_workloads.report(
        api, objects.deployments, objects.pods
    )
    if has_claims:
        first_node_facts["claims"] = kubernetes_claim_report.report(api, snapshot)
    reports: dict[str, Object] = {}
    for name, node in nodes.items():
        report = node_facts(snapshot, name, node, mon_host_secret)
        report.update(cluster_wide_facts(snapshot, nodes, first=node["first"]))
        if node["first"]:
            report.update(first_node_facts)
        if name in objects.free_volumes:
            report["free_volumes"] = objects.free_volumes[name]
        reports[name] = report
    return reports


def cluster_wide_facts(
    snapshot: kubernetes_daemons.Snapshot, nodes: Collection[str], *, first: bool
) -> dict[str, Any]:
    """Report the mons' data folders, and the OSDs whose node is not in `nodes`.

    These facts describe the whole cluster, so only the first node reports them. For all other
    nodes, `first` is false and the result is {}.
    """
    if not first:
        return {}
    return {
        "stranded": kubernetes_daemons.osds_outside_nodes(snapshot, nodes),
        "data_dirs": kubernetes_daemons.data_dirs(snapshot),
    }


def _query_cluster(
    api: kubernetes_api.Api | kubernetes_client_conf.Stored, parameters: Mapping[str, Any]
) -> tuple[kubernetes_identity.Identity, kubernetes_identity.MonMap, CephAnswer]:
    identity, mon_map = kubernetes_client_conf.load_and_write_conf(api)
    has_mons = mon_map.mons or kubernetes_client_conf.deployed_mons(api).mons
    if not (identity.fsid and identity.user_key and has_mons):
        return identity, mon_map, CephAnswer()
    if parameters.get("pod"):  # run this file in that pod, and let it query only Ceph
        pod_parameters = {
            **parameters,
            "pod": None,
            "stored": kubernetes_client_conf.objects_for_client(api),
        }
        answer = in_pod.call(parameters["pod"], "views.kubernetes_view", pod_parameters)
        return identity, mon_map, CephAnswer(answer["cluster"], answer["monmap_age"])
    query_options = questions.ExtraQueries(
        parameters.get("restarting_osds") or (),
        parameters.get("restarting_at_once") or 1,
        grown=bool(parameters.get("grown_osds")),
        question=parameters.get("question"),
        thorough=bool(parameters.get("thorough")),
        claimed=[tuple(names) for names in parameters.get("claimed") or ()],
        only_claims=parameters.get("only_claims"),
    )
    digests = (parameters.get("digests") or {}).values()
    hidden = [digest for keys in digests for digest in keys.values()]
    seconds = float(parameters.get("timeout") or 10.0)
    return identity, mon_map, query_ceph(identity.user, seconds, query_options, hidden)


def node_facts(
    snapshot: kubernetes_daemons.Snapshot,
    name: str,
    node: Mapping[str, Any],
    config: Mapping[str, str],
) -> Object:
    """Return the facts about one node, except for its disks, which are gathered separately."""
    # During deletion, report no config or keyring to clean up: Kubernetes garbage-collects them.
    is_staying = not snapshot.cluster.deleting
    mon_host = config.get("mon_host", "") if is_staying else ""
    return {
        "hostname": name,
        "fqdn": name,
        "addresses": [],
        "ceph_version": snapshot.version,
        "binaries": PROGRAMS,
        "conf": {
            "present": bool(mon_host),
            "fsid": snapshot.identity.fsid if mon_host else "",
            "mon_host": mon_host,
        },
        "admin_keyring": is_staying and kubernetes_identity.ADMIN_KEYRING in snapshot.keyrings,
        # The mons that no longer exist. Their names must not be used again.
        "put_aside": kubernetes_daemons.former_mons(snapshot) if node.get("first") else [],
        "memory_bytes": int(node.get("memory_bytes") or 0),
        "mon_services": not snapshot.cluster.host_network,
        "daemons": kubernetes_daemons.list_on_node(snapshot, name, first=bool(node.get("first"))),
        "devices": [],
        "osds_lvm": [],
        "unfinished": [],
        "services": service_facts(snapshot, name, first=bool(node.get("first"))),
        "mgr_modules": [],
        "lock": None,
        "errors": [],
    }


def service_facts(snapshot: kubernetes_daemons.Snapshot, node: str, *, first: bool) -> list[Object]:
    """Report a node's services that are not Ceph daemons, such as the crash collector.

    For the first node, include cluster-wide services, such as the CSI config. During cluster
    deletion, Kubernetes removes the services. Only the PodDisruptionBudgets are reported then,
    because the deletion may be blocked while the daemons still run.
    """
    mons_away = kubernetes_budgets.mons_away(snapshot.drains)
    of_mons = kubernetes_desired.budgets(snapshot.cluster, {"mon"}, "", mons_away) if first else []
    budgets = kubernetes_budgets.report_state(
        snapshot.drains, snapshot.budgets, snapshot.now, of_mons=next(iter(of_mons), None)
    )
    if snapshot.cluster.deleting:
        return [budgets] if first else []
    reports = kubernetes_services.report_for_node(
        snapshot.cluster, node, snapshot.objects_by_name, snapshot.keyrings, snapshot.programs
    )
    node_reports = [_with_orphans(report, snapshot, node) for report in reports]
    if not first:
        return node_reports
    mons = kubernetes_identity.mon_endpoints(snapshot.mons)
    other_csi_drift = [
        *kubernetes_slices.drift_messages(snapshot.cluster, snapshot.mons, snapshot.slices),
        *kubernetes_csi_objects.drift_messages(snapshot.cluster, mons, snapshot.csi_objects),
    ]
    cluster_wide_reports = [
        kubernetes_csi.report_state(
            snapshot.cluster, mons, snapshot.csi, snapshot.keyrings, other_csi_drift
        ),
        budgets,
        kubernetes_monitors.report_state(snapshot.cluster, snapshot.monitors),
        kubernetes_pruner.report_state(snapshot.cluster, snapshot.pruner),
    ]
    return [*node_reports, *cluster_wide_reports]


def _with_orphans(report: Object, snapshot: kubernetes_daemons.Snapshot, node: str) -> Object:
    """Add the leftover Deployments of deleted nodes to the report about a service.

    The service is the crash collector or the exporter. A deleted node has no report of its own.
    So the first ready node that runs the service reports the leftovers as drift. They are
    deleted when the service is next updated on the reporting node.
    """
    if not snapshot.deleted_nodes:
        return report
    names = snapshot.service_deployments[report["name"]]
    if node != min(names.keys() & snapshot.nodes, default=""):
        return report
    gone = sorted(names.keys() & snapshot.deleted_nodes)
    orphans = [f"Deployment {names[deleted_node]}: its node was deleted" for deleted_node in gone]
    return {**report, "drifted": [*report["drifted"], *orphans]}


def query_ceph(
    user: str, timeout: float, extra_queries: questions.ExtraQueries, hidden: Sequence[str] = ()
) -> CephAnswer:
    """Query Ceph for the cluster state. The result is empty if there is no quorum or no answer.

    The parameter `hidden` lists the digests of secret values that must not be shown. Raise
    KubernetesError if librados is not installed.
    """
    try:
        with ceph_client.CephClient(name=user, timeout=timeout) as client:
            status = client.command("quorum_status")
    except ceph_client.CephError as error:
        if error.errno == errno.ENOPKG:
            raise kubernetes_api.KubernetesError(error.message) from error
        return CephAnswer()
    if not isinstance(status, dict) or not status.get("quorum"):
        return CephAnswer()
    mon_status = monmap.parse_status({**status, "state": "leader"})
    cluster = cluster_view.collect(mon_status, timeout, [(user, "")], hidden, extra_queries)
    return CephAnswer(cluster=cluster, monmap_age=mon_status.age(datetime.now(timezone.utc)))


def answer(parameters: Mapping[str, Any]) -> Object:
    try:
        return collect(parameters)
    except kubernetes_api.KubernetesError as error:
        return {"error": str(error)}


if __name__ == "__main__":
    json.dump(answer(json.load(sys.stdin)), sys.stdout)
