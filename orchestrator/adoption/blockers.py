"""Says why `orchestrator adopt` cannot take over a running cluster that another tool deployed."""

from collections.abc import Iterator

from orchestrator.adoption import cluster_spec
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host
from orchestrator.model.mons import endpoints
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.planning.handover import as_found, file_options, from_cephadm, whole_cluster
from orchestrator.planning.hosts import shared_conf
from orchestrator.planning.identity import other_clusters
from orchestrator.planning.location import unreachable_host_reasons
from orchestrator.shared.well_known import ANOTHER_NAME

MESSAGES_BY_TOOL = {
    "cephadm": "cephadm has the cluster {} there, which is stopped or not the only one; start it, "
    "or let /etc/ceph/ceph.conf name the one to adopt and stop the other",
    other_clusters.CONTAINERS: "ceph-ansible's containers of {} are stopped; start them",
    ANOTHER_NAME: "the cluster {} is not called ceph; only that name is supported",
    "Rook": "Rook has made the cluster {}; deploy the operator in its Kubernetes to take it over",
}
"""The message for a foreign cluster, by its `keeper`: the tool that has set it up.

`ANOTHER_NAME` is no tool. It stands for a cluster from packages whose name is not `ceph`.
"""


def reason(text: str, host: HostName | None = None) -> Reason:
    return Reason(code="AdoptionRefused", host=host, message=text)


def find_blockers(facts: Facts, *, take_options: bool) -> Iterator[Reason]:
    """Yield the reasons that prevent the adoption.

    `take_options` is the flag `--take-options`, which moves options from ceph.conf to the manifest.
    """
    yield from unreachable_host_reasons(facts)
    yield from shared_conf.blocking_reasons(facts)
    other_tool_blockers = [
        blocker for host in facts.hosts.values() for blocker in _other_tools(host, facts.cluster)
    ]
    if other_tool_blockers:
        yield from other_tool_blockers
    elif cephadm_blockers := list(from_cephadm.blocking_reasons(facts)):
        for blocker in cephadm_blockers:
            # Unreachable hosts were already reported above.
            if not blocker.host or facts.hosts[blocker.host].reachable:
                yield blocker
    elif facts.cluster is None:
        yield reason(
            "the mons have no quorum; bring it back first"
            if facts.daemons(DaemonType.MON)
            else "no reachable host has a mon; add the hosts of the mons to the inventory"
        )
    else:
        yield from whole_cluster.missing_daemons(facts, facts.cluster)
        yield from map(reason, _cluster_problems(facts.cluster))
        for host in facts.hosts.values():
            yield from (reason(text, host.name) for text in _host_problems(host))
        # Hosts get a backup of ceph.conf only in a cluster that another tool built (`is_adopted`).
        if take_options and not as_found.is_adopted(facts):
            yield reason("the hosts have no copy of ceph.conf to go back to; omit --take-options")


def _other_tools(host: Host, cluster: Cluster | None) -> Iterator[Reason]:
    """Yield a blocker if another tool, such as cephadm, manages Ceph daemons on the host.

    Stopped daemons of a different cluster are ignored. To recognize them, we need the fsid of the
    cluster that we adopt. If its mons have no quorum, the fsid is unknown, and these daemons also
    block the adoption. A mon that listens although no known tool started it is a blocker too.
    """
    for other in host.other_clusters:
        if cluster is None or other.running or other.fsid == cluster.fsid:
            cluster_description = f"{other.fsid} ({other.path}: {', '.join(other.daemons)})".strip()
            yield reason(MESSAGES_BY_TOOL[other.keeper].format(cluster_description), host.name)
    ports = sorted(
        {str(listener.port) for listener in host.mon_ports if listener.program == "ceph-mon"}
    )
    if ports and not host.other_clusters:
        text = f"a mon listens on port {' and '.join(ports)}, and no packaged unit has started it"
        yield reason(f"{text}; only Ceph's packaged units can be adopted", host.name)


def _cluster_problems(cluster: Cluster) -> Iterator[str]:
    running_versions = sorted(cluster_spec.running_versions(cluster))
    has_lists = cluster.pools is not None and cluster.filesystems is not None
    has_all_answers = bool(has_lists and cluster.auth and running_versions)
    if cluster.failed_queries or not has_all_answers:
        yield f"Ceph did not answer all questions ({'; '.join(cluster.errors)}); try again"
    if len(running_versions) > 1:
        yield f"daemons run Ceph {' and '.join(running_versions)}; finish the upgrade first"
    for mon in cluster.mons:
        if mon.name not in cluster.quorum_names:
            yield f"mon.{mon.name} is out of quorum; bring it back, or remove it from the monmap"
        _, ports = endpoints.parse_ip_and_ports(mon.addrs)
        if not ports.v2:
            yield f"mon.{mon.name} has no v2 address; run `ceph mon enable-msgr2` first"


def _host_problems(host: Host) -> Iterator[str]:
    if (
        host.daemons
        and "none" in file_options.values_by_section(host, "auth_cluster_required").values()
    ):
        yield "cephx is off in ceph.conf; turn it on first"
    # `start_commands` has the paths of foreign drop-ins that set ExecStartPre for OSDs.
    for path in host.adoption.start_commands:
        yield (
            f"{path} has an ExecStartPre, which the drop-in orchestrator.conf would reset; give "
            "the file a name that sorts later, such as site.conf"
        )
    osd_ids_on_lvm = {str(osd.id) for osd in host.osds_lvm}
    osd_ids_on_raw_disks = {str(disk.osd.id) for disk in host.devices if disk.osd}
    bluestore_osd_ids = osd_ids_on_lvm | osd_ids_on_raw_disks
    for osd in host.daemons_of(DaemonType.OSD):
        if osd.running and osd.id not in bluestore_osd_ids:
            yield f"no device has a BlueStore label of {osd.name}; replace it if it uses FileStore"
