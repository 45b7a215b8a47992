"""Builds the planners' inputs, once for each plan.

A view is the facts plus what this plan has already decided. One such decision is a daemon's
directive, which says whether the daemon is upgraded, pinned to its version, or suspended.

`memory.mode` is set if a command does only one task, such as checking an adoption or planning the
resources (pools and so on). It is None in a normal run.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.addons import planning as addons
from orchestrator.kinds import descriptions, upgrading
from orchestrator.model import confirmations, new_fields, shutdown_note, terms
from orchestrator.model.facts import Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import CephadmStep, ImageStep, PackageStep, Reason, Step
from orchestrator.model.spec import CephCluster
from orchestrator.model.terms import Terms
from orchestrator.model.view import View
from orchestrator.planning import location
from orchestrator.planning.decommissioning import in_service
from orchestrator.planning.handover import from_cephadm
from orchestrator.planning.hosts import cluster_hosts, shared_conf
from orchestrator.planning.identity import foreign_hosts
from orchestrator.planning.inputs import Inputs, Location, Views
from orchestrator.planning.mgrs import taken_ports
from orchestrator.planning.mons import mon_members
from orchestrator.planning.moves import throttle
from orchestrator.planning.packages import conversions, images
from orchestrator.planning.packages.package_plan import PackagePlan, plan_packages
from orchestrator.reconcile.memory import Adoption, Memory, Release, Resources, Validation


def build_view(objects: Objects, facts: Facts, memory: Memory) -> View:
    """Return a view in which the hosts that failed in this run are unreachable."""
    view = with_confirmations(objects.cluster, facts, memory).with_adopted_daemons(objects)
    view = view.without_external_mons(objects.cluster.spec.mon.external_ids)
    if objects.cluster.deleting and view.identity is None:
        # Wiping erases the cluster's identity from the hosts, so use the one that we remember.
        view = replace(view, identity=memory.wiped_identity)
    if memory.refused_stops:
        view = replace(view, start_blockers={**view.start_blockers, **memory.refused_stops})
    failed = memory.failed_hosts
    return view.with_predicted_hosts(
        {
            name: _as_failed(host, failed[name])
            for name, host in view.hosts.items()
            if name in failed
        }
    )


def read_terms(objects: Objects, facts: Facts, memory: Memory) -> Terms:
    """Return the admin's limits on changes: required approvals, restart hours, and allowed hosts.

    There are none while the cluster is created or deleted, or for a special task.
    """
    if memory.mode and not isinstance(memory.mode, Resources):
        return terms.NO_TERMS
    if objects.cluster.deleting or memory.is_new_cluster:
        return terms.NO_TERMS
    annotations = objects.cluster.annotations
    if facts.cluster is None:
        is_saved_plan = memory.saved_plan is not None
        return terms.without_quorum(annotations, memory.now, is_saved_plan=is_saved_plan)
    approved = memory.saved_plan
    versions = {}
    if approved is not None or terms.requires_approval(annotations):
        deleted = memory.mode.deleted if isinstance(memory.mode, Resources) else ()
        versions = descriptions.versions(objects, facts, deleted)
    if approved is None and terms.requires_approval(annotations):
        records = facts.requests.approved.items()
        valid = (record for name, record in records if record.version == versions.get(name))
        approved = frozenset(signature for record in valid for signature in record.signatures)
    seen_descriptions = memory.seen_descriptions
    return Terms(
        now=memory.now,
        restart_hours=terms.read_hours(annotations),
        limit=terms.read_limit(annotations, facts),
        approved=approved,
        versions=versions,
        is_saved_plan=memory.saved_plan is not None,
        conflicts=descriptions.conflicts(objects, facts, seen_descriptions)
        if seen_descriptions
        else {},
    )


def with_confirmations(cluster: CephCluster, facts: Facts, memory: Memory) -> View:
    """Return a view that knows which fields of the manifest must not act yet."""
    view = View.of(facts)
    unconfirmed = new_fields.unconfirmed(cluster, view, is_new_cluster=memory.is_new_cluster)
    return replace(view, unconfirmed_fields=unconfirmed) if unconfirmed else view


def _as_failed(host: Host, failure: Failure) -> Host:
    text = f"it failed in this run: {failure.message}"
    return replace(host, reachable=False, error=text, refusal="HostFailed", devices=())


def build_inputs(objects: Objects, view: View, memory: Memory) -> Inputs:
    """Decide the upgrade, the packages and each daemon's directive, and then locate the cluster.

    Its location is its fsid, its mons, and the admin host, on which `ceph` commands run.
    """
    only_checks_manifest = isinstance(memory.mode, Adoption | Validation)
    if not only_checks_manifest:
        view = upgrading.mark_daemons(objects, view)
    # Later planners see the hosts as they will be once packages and images are installed.
    packages = _packages(objects, view, memory)
    view = packages.predict(view)
    image_plan = _images(objects, view, memory, is_upgrade_paused=packages.stops_upgrade)
    view = view.with_predicted_hosts(image_plan.predicted_hosts)
    if not only_checks_manifest:
        view = view.with_directives(conversions.directives(view))
    view = view.with_directives(in_service.directives(view))
    port_conflicts: tuple[Reason, ...] = ()
    wanted_dashboard = objects.cluster.spec.dashboard
    if not only_checks_manifest:
        objects, port_conflicts = taken_ports.without_taken_ports(objects, view)
        # The options of add-ons depend on Ceph's version.
        objects = addons.with_mgr_options(objects, view)

    is_deletion = objects.cluster.deleting and not isinstance(memory.mode, Resources)
    views, excluded = _build_views(view, is_deletion=is_deletion)
    if is_deletion:
        cluster_location = location.locate_for_deletion(objects.cluster.spec, views)
    elif isinstance(memory.mode, Adoption) and objects.children:
        # Checking adopted manifests needs only the changes of each resource, and no location.
        cluster_location = Location()
    else:
        cluster_location = _for_mode(
            location.locate(objects.cluster, views, excluded), views, memory
        )
    return Inputs(
        objects=objects,
        refused_edits=port_conflicts,
        is_dashboard_refused=objects.cluster.spec.dashboard != wanted_dashboard,
        views=views,
        location=cluster_location,
        packages=packages,
        images=image_plan,
        predicted_context=cluster_location.context,
    )


def _build_views(view: View, *, is_deletion: bool) -> tuple[Views, tuple[Reason, ...]]:
    """Return the views of several sets of hosts, and a reason for each host of another cluster."""
    usable = cluster_hosts.drop_unrelated_hosts(view, deleting=is_deletion)
    excluded: tuple[Reason, ...] = ()
    if not is_deletion:
        usable, excluded = foreign_hosts.exclude(usable)
    member_hosts = {name for name, host in usable.hosts.items() if host.reachable}
    outside_hosts = view.hosts.keys() - member_hosts
    # `all_in_service` keeps unrelated hosts, because any host may get a client's keyring.
    views = Views(
        all_hosts=view,
        cluster_hosts=usable,
        in_service=in_service.without_decommissioned(usable),
        all_in_service=replace(
            in_service.without_decommissioned(view), non_member_hosts=frozenset(outside_hosts)
        ),
    )
    return views, excluded


def _for_mode(cluster_location: Location, views: Views, memory: Memory) -> Location:
    """Return the location, always with an admin host if only the resources are planned.

    Problems that block the CephCluster's own steps must not block the resources.
    """
    if not isinstance(memory.mode, Resources | Validation):
        return cluster_location
    cluster = views.all_hosts.cluster
    hosts = views.all_hosts.hosts
    admin_host = cluster_location.layout.admin_host or next(iter(hosts), None)
    layout = replace(
        cluster_location.layout, fsid=cluster.fsid if cluster else None, admin_host=admin_host
    )
    return Location(layout=layout)


def view_with_directives(objects: Objects, facts: Facts) -> View:
    """Return a view with each daemon's directive: what an upgrade or a maintenance asks of it."""
    view = upgrading.mark_daemons(objects, facts).with_adopted_daemons(objects)
    return view.with_directives(in_service.directives(view))


def blockers(objects: Objects, facts: Facts, memory: Memory) -> Iterator[Reason]:
    """Yield the blockers that prevent any planning."""
    if isinstance(memory.mode, Adoption | Validation):
        return
    if note := shutdown_note.read(objects.cluster.annotations, facts):
        yield shutdown_note.reason(note)
        return
    if isinstance(memory.mode, Resources):
        return
    cluster = objects.cluster
    yield from mon_members.all_external_reasons(cluster.spec, facts)
    # If these steps failed, other steps would conflict with cephadm or lack Ceph's programs.
    prerequisite_steps = (
        (CephadmStep, ImageStep) if images.must_come_first(facts) else (CephadmStep,)
    )
    yield from _failures(memory, *prerequisite_steps)
    if isinstance(memory.mode, Release):
        if facts.cluster and facts.cluster.move:  # a throttled backfill is under way
            yield throttle.UNFINISHED
        return
    yield from shared_conf.blocking_reasons(facts)
    # These are other clusters on the same hosts, which the user has named in an annotation.
    tolerated_fsids = confirmations.tolerated_fsids(cluster.annotations)
    is_tolerated_cluster = facts.cluster is not None and facts.cluster.fsid in tolerated_fsids
    is_normal_run = not (memory.mode or cluster.deleting)
    # Only a normal run can take a cluster over from cephadm.
    if (not is_normal_run or is_tolerated_cluster) and from_cephadm.is_in_charge(facts):
        yield from_cephadm.STILL_ON
    elif is_normal_run:
        yield from from_cephadm.blocking_reasons(facts)
        yield from images.validation_errors(cluster.spec, facts)


def _failures(memory: Memory, *kinds: type[Step]) -> tuple[Reason, ...]:
    """Return a Reason for each error with which a step of these types has failed in this run."""
    texts = dict.fromkeys(
        why for (kind, _, _), why in memory.failed_changes.items() if kind in kinds
    )
    return tuple(Reason(code="StepFailed", message=text) for text in texts)


def _images(
    objects: Objects, facts: Facts, memory: Memory, *, is_upgrade_paused: bool
) -> images.ImagePlan:
    if objects.cluster.deleting or memory.mode:
        return images.ImagePlan()
    if memory.image_error:
        return images.ImagePlan(blocked=(memory.image_error,))
    if failed := _failures(memory, ImageStep):
        return replace(images.without_packages(facts), blocked=failed)
    return images.plan_images(objects, facts, paused=is_upgrade_paused)


def _packages(objects: Objects, facts: Facts, memory: Memory) -> PackagePlan:
    failed = _failures(memory, PackageStep)
    is_image_in_pods = facts.platform.has_one_image
    if objects.cluster.deleting or memory.mode or is_image_in_pods or failed:
        return PackagePlan()
    if _failures(memory, ImageStep):
        return PackagePlan(stops_upgrade=True)
    return plan_packages(objects, facts)
