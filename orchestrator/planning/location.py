"""Finds the cluster before any step is planned: its fsid, its mons and its admin host.

The admin host is the host that runs `ceph` commands. The views of the facts:

- `views.all_hosts`: the whole inventory
- `views.cluster_hosts`: the hosts of the cluster; those that hold another cluster count as
  unreachable
- `views.in_service`: `cluster_hosts` without decommissioned OSDs and hosts

`facts.cluster` is what the mons have answered, or None. `facts.identity` has the fsid that we saved
earlier. `census` finds quorum problems that concern `orchestrator recover`, such as a split brain.
A Location with `is_refused` means that the manifest cannot be applied at all.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.model import confirmations
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Layout, Reason
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.planning import firewall, unsupported_fields
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import deleted_pvcs
from orchestrator.planning.deletion import cluster_parts
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.hosts import cluster_hosts, host_names
from orchestrator.planning.identity import data_dir, foreign_hosts, mon_folders, other_clusters
from orchestrator.planning.identity.identity import Fresh, Unknown, fsid_conflict, identify
from orchestrator.planning.inputs import Inputs, Location, Views
from orchestrator.planning.mgrs import mgrs
from orchestrator.planning.mons import mon_places, mon_stores, mons
from orchestrator.planning.network import osd_networks
from orchestrator.planning.options import mgr_ports
from orchestrator.planning.placement import host_choice
from orchestrator.planning.proposals import ANY_CODE, Proposal
from orchestrator.planning.recovery import census
from orchestrator.planning.upgrades import version_checks

NO_MON_HOST = Reason(
    code="NoMonHost",
    message="the cluster exists and none of its mons is on a reachable host of the inventory; "
    "add the hosts of its mons, or bring them back",
)
MON_HOSTS_FAILED = Reason(
    code="NoMonHost",
    message="this run cannot go on, because it has failed on the hosts of the mons",
)


def locate(cluster: CephCluster, views: Views, excluded: Sequence[Reason]) -> Location:
    """Return where the cluster is or will be, or why it must not be changed.

    `excluded` has a reason for each host that belongs to another cluster or another tool. We never
    change these hosts, so it does not matter whether they are reachable.
    """
    facts = views.all_hosts
    notices = tuple(deleted_pvcs.notices(facts))
    if errors := tuple(_cluster_blockers(cluster.spec, facts, deleting=False)):
        return Location(findings=Proposal(blocked=errors, notices=notices), is_refused=True)
    duplicates = cluster_hosts.duplicate_machine_reasons(facts)
    has_daemons = any(host.daemons for host in facts.hosts.values())
    if duplicates and facts.cluster is None and not has_daemons:
        return Location(findings=Proposal(blocked=duplicates), is_refused=True)
    excluded_hosts = {reason.host for reason in excluded}
    location = _locate_mons(cluster, views, excluded_hosts)
    findings = Proposal(
        blocked=(
            *excluded,
            *(why for why in location.findings.blocked if why.host not in excluded_hosts),
        ),
        # List the excluded hosts first, and hide what other planners report about them.
        report_first=bool(excluded),
        hidden_reasons=frozenset((ANY_CODE, host) for host in excluded_hosts),
        notices=(
            *notices,
            *duplicates,
            *cluster_hosts.notices(facts),
            *census.unfinished_notices(facts),
        ),
    )
    return replace(location, findings=findings)


def locate_for_deletion(spec: CephClusterSpec, views: Views) -> Location:
    """Return the fsid of a cluster that is deleted. A deletion needs neither mons nor a quorum."""
    if errors := tuple(_cluster_blockers(spec, views.all_hosts, deleting=True)):
        notices = tuple(deleted_pvcs.notices(views.all_hosts))
        return Location(findings=Proposal(blocked=errors, notices=notices), is_refused=True)
    if conflict := fsid_conflict(views.cluster_hosts):
        return Location(findings=Proposal(blocked=(conflict,)), is_refused=True)
    return Location(layout=Layout(fsid=cluster_parts.fsid_of(views.cluster_hosts)))


def propose(inputs: Inputs) -> Proposal:
    """Report what the search for the cluster has found."""
    return inputs.location.findings


def _locate_mons(
    cluster: CephCluster, views: Views, excluded: Collection[HostName | None]
) -> Location:
    """Identify the cluster, and find its mons and its admin host, or why that is impossible.

    Two confirmations come from the CephCluster's annotations: `tolerated_fsids` are other clusters
    that may exist on the hosts, and `droppable_certificate_names` are DNS names that a new
    certificate may omit.
    """
    spec = host_names.resolve_in_spec(cluster.spec, views.cluster_hosts)
    view = views.in_service
    tolerated_fsids = confirmations.tolerated_fsids(cluster.annotations)
    candidates = host_choice.eligible_hosts(view, DaemonType.MON)
    mon_hosts_to_query = [host for host in candidates if host.name not in excluded]
    if cluster.spec.cleanup_policy.wipe_devices_from_other_clusters and view.cluster is None:
        tolerated_fsids |= other_clusters.only_on_disks(view)
    identity = identify(view, mon_hosts_to_query, tolerated_fsids)
    if isinstance(identity, Unknown):
        is_state_unknown = {reason.code for reason in identity.reasons} == {"ClusterStateUnknown"}
        unrecoverable = None
        if is_state_unknown and all(host.reachable for host in mon_hosts_to_query):
            unrecoverable = census.unrecoverable_quorum_reason(view)
        reasons = (unrecoverable,) if unrecoverable else identity.reasons
        return Location(findings=Proposal(blocked=reasons))
    healthy_view = mon_stores.without_damaged_mons(view)
    mon_locations = mon_places.locate(spec, healthy_view, identity)
    if blocked := _mon_blockers(view, mon_locations, tolerated_fsids):
        return _blocked(blocked, view, identity.fsid)
    context = Context(
        spec=spec,
        view=healthy_view,
        fsid=identity.fsid,
        mons=mon_locations.wanted,
        admin_host=mons.admin_host(healthy_view, mon_locations.admin_candidates),
        droppable_certificate_names=confirmations.droppable_certificate_names(cluster.annotations),
    )
    mgr_hosts = mgr_ports.mgrs_on_host_network(spec, healthy_view, mgrs.hosts_by_mgr_id(context))
    context = replace(context, mgrs=mgr_hosts)
    if mon_locations.is_new_cluster and (blocked := tuple(firewall.creation_blockers(context))):
        return _blocked(blocked, view, identity.fsid)
    has_quorum = mon_locations.is_new_cluster or view.cluster is not None
    layout = context.layout if has_quorum else replace(context.layout, admin_host=None)
    return Location(layout=layout, context=context, mons=mon_locations)


def _mon_blockers(
    facts: Facts, mon_locations: mon_places.Mons, tolerated_fsids: Collection[Fsid]
) -> tuple[Reason, ...]:
    """Return why no mon can be created or reached. The result is empty if nothing prevents it."""
    new_mons = mon_locations.wanted if mon_locations.is_new_cluster else ()
    conflicts = (
        *mon_folders.leftover_data_reasons(facts, new_mons, tolerated_fsids),
        *other_clusters.port_conflict_reasons(facts, new_mons),
    )
    if conflicts:
        return conflicts
    if mon_locations.blocked and not mon_locations.admin_candidates:
        return mon_locations.blocked
    if mons.reachable_hosts(facts, mon_locations.admin_candidates):
        return ()
    hosts = (facts.hosts.get(mon.host) for mon in mon_locations.admin_candidates if mon.host)
    has_failed = any(host and host.unreachable_code == "HostFailed" for host in hosts)
    return (MON_HOSTS_FAILED if has_failed else NO_MON_HOST,)


def _blocked(reasons: Sequence[Reason], facts: Facts, fsid: Fsid | None) -> Location:
    findings = Proposal(blocked=(*reasons, *unreachable_host_reasons(facts)))
    return Location(layout=Layout(fsid=fsid), findings=findings)


def _cluster_blockers(spec: CephClusterSpec, facts: Facts, *, deleting: bool) -> Iterator[Reason]:
    if spec.cleanup_policy.confirmation and not deleting:
        state = "the cluster is waiting to be deleted"
        if not facts.identity and all(
            host.reachable and not host.daemons for host in facts.hosts.values()
        ):
            state = "no cluster runs, and none is made until you remove that field"
        text = f"spec.cleanupPolicy.confirmation is set: {state}"
        yield Reason(code="CleanupConfirmed", message=text)
    if spec.external.enable:
        text = "spec.external.enable asks for a connection to a cluster made elsewhere; that works "
        yield Reason(code="ExternalCluster", message=f"{text}only in Kubernetes")
    if not facts.hosts:
        yield Reason(code="NoHosts", message="there is no host, or no node")
    if not deleting:
        yield from census.second_quorum_reasons(facts)
        yield from census.blank_quorum_reasons(facts)
        yield from unsupported_fields.blocking_reasons(spec, facts)
        yield from data_dir.blocking_reasons(spec, facts)
        yield from osd_networks.blocking_reasons(spec, facts)
        yield from _version_refusals(spec, facts)


def _version_refusals(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report a refused image, and that it holds back more than the upgrade."""
    effect = "a run starts no stopped daemon and applies no other edit"
    if facts.platform.places_daemons:  # pods restart by themselves, and resources have own plans
        effect = "no mon, mgr or OSD is repaired, and no other edit of the CephCluster is applied"
    for reason in version_checks.blocking_reasons(spec, facts):
        yield replace(reason, message=f"{reason.message}. Meanwhile {effect}")


def unreachable_host_reasons(facts: Facts) -> Iterator[Reason]:
    """Report each host that did not answer.

    Nothing can be done on such a host.
    """
    for host in facts.hosts.values():
        if not host.reachable:
            text = f"nothing is done on this host: {host.error or 'unreachable'}"
            # The other codes stand for mistakes that the user must correct.
            is_off = host.unreachable_code == "HostUnreachable"
            yield Reason(
                code=host.unreachable_code, host=host.name, message=text, is_isolated=is_off
            )


def survey(spec: CephClusterSpec, facts: Facts) -> tuple[DiskInventory, tuple[Reason, ...]]:
    """Decide for each disk whether it becomes an OSD, and report the skipped hosts.

    This works even if a problem prevents the planning of any steps.
    """
    usable, excluded = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    excluded_hosts = frozenset(reason.host for reason in excluded)
    candidates = host_choice.eligible_hosts(usable, DaemonType.MON)
    identity = identify(usable, [host for host in candidates if host.name not in excluded_hosts])
    stored_fsid = facts.identity.fsid if facts.identity else None
    fsid = stored_fsid if isinstance(identity, Unknown) else identity.fsid
    unreachable = (
        reason for reason in unreachable_host_reasons(usable) if reason.host not in excluded_hosts
    )
    excluded = (*excluded, *cluster_hosts.duplicate_machine_reasons(facts))
    resolved_spec = host_names.resolve_in_spec(spec, usable)
    return DiskInventory(spec=resolved_spec, facts=usable, fsid=fsid), (*excluded, *unreachable)


def first_mons(spec: CephClusterSpec, facts: Facts) -> tuple[HostName, ...]:
    """Return the hosts for the mons of a new cluster.

    The result is empty if the cluster cannot be created now.
    """
    if any(_cluster_blockers(spec, facts, deleting=False)):
        return ()
    usable, _ = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    mon_locations = mon_places.locate(
        host_names.resolve_in_spec(spec, usable), usable, Fresh(fsid=None)
    )
    return tuple(dict.fromkeys(mon.host for mon in mon_locations.missing if mon.host))
