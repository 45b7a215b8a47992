"""Decides which hosts get mgrs, and creates, repairs and restarts them.

A mgr's `config_hash` is the hash of the configuration that we applied last. It is empty if we did
not set the mgr up. `_target` returns the wanted state of a mgr, with the hash that it should have.

`view.directive(host, mgr)` says what an upgrade or a maintenance requires of a mgr. A mgr that is
pinned to its version must not restart. A host is `skipped` if a task has failed there in this run.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from orchestrator.model.daemons import mgr_report, supervisor
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host, Mgr
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    Change,
    MgrStep,
    ModuleSetting,
    PlacedDaemon,
    Reason,
)
from orchestrator.model.subjects import Subject
from orchestrator.planning import firewall
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.daemons.daemon_repair import (
    did_not_come_back,
    merge_ceph_conf_changes,
    needed_repair,
)
from orchestrator.planning.mgrs import dashboard, modules
from orchestrator.planning.options import resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.options.module_options import PROMETHEUS
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules
from orchestrator.planning.users import caps, unfinished_creation
from orchestrator.shared.wording import pluralize


@dataclass(frozen=True, slots=True, kw_only=True)
class MgrChange:
    """The creation or repair of one mgr.

    `needs_own_step` is true if a running mgr must restart. This work then gets a separate step in
    the plan.
    """

    change: Change
    target: PlacedDaemon
    needs_own_step: bool = False


def steps(context: Context, *, is_dashboard_refused: bool = False) -> Iterator[MgrStep]:
    """Yield the steps that create, start and restart mgrs.

    All new and stopped mgrs start in one step. Running mgrs restart one after the other.

    If no mgr is active yet, the first step also turns on the mgr modules. Turning them on
    later would restart the new mgr.

    A pod and the dashboard's Service are built from the whole CephCluster. So while an edit of the
    dashboard is refused, no pod is replaced only for its settings.
    """
    changes = [*_new_mgrs(context), *_repairs(context, keeps_stale_pods=is_dashboard_refused)]
    without_restart = [mgr_change for mgr_change in changes if not mgr_change.needs_own_step]
    module_changes = () if _has_active_mgr(context) else tuple(modules.modules_to_change(context))
    if without_restart or module_changes:
        yield _step(context, without_restart, module_changes)
    yield from _metrics_service_steps(context)
    if _failed_restarts(context):
        return
    # In an upgrade, the active mgr restarts last, so that there is only one failover.
    if context.view.upgrade and context.view.cluster:
        active = context.view.cluster.mgr.active
        changes.sort(key=lambda mgr_change: mgr_change.target.id == active)
    for mgr_change in changes:
        if mgr_change.needs_own_step:
            yield _step(context, [mgr_change], module_settings=())


def _metrics_service_steps(context: Context) -> Iterator[MgrStep]:
    """Yield the step that points the Service of the metrics at the port on which they are served.

    Ceph decides and not the manifest, because an edit of the port may wait or be refused.
    """
    view = context.view
    urls = mgr_report.served_urls(view, view.cluster) if view.cluster else {}
    port = urlsplit(urls.get(PROMETHEUS, "")).port if _has_active_mgr(context) else None
    for host, mgr in _existing_mgrs(view):
        is_ours = mgr.config_hash and not (host.skipped or view.directive(host, mgr).suspension)
        if port and is_ours and mgr.metrics_target not in {0, port}:
            reason = f"the metrics are served on port {port}, and their Service leads to "
            change = Change(
                action=Action.UPDATE,
                subject=mgr.subject,
                host=host.name,
                reason=f"{reason}{mgr.metrics_target}; no restart",
                keeps_version=True,
                stops="",
            )
            mgr_change = MgrChange(change=change, target=_target(context, mgr.id, host.name))
            yield replace(_step(context, [mgr_change], module_settings=()), metrics_port=port)
            return  # all mgrs share the Service


def delayed_restarts(context: Context) -> Iterator[Reason]:
    """Report the mgrs whose restart must wait.

    A mgr waits if it is suspended, or if another mgr has not come back from its own restart.
    """
    yield from postponed_edits.suspended_daemon_reasons(
        context.view,
        DaemonType.MGR,
        lambda host, mgr: _target(context, mgr.id, host.name).config_hash,
    )
    failed = _failed_restarts(context)
    waiting = [
        mgr_change.change.subject for mgr_change in _repairs(context) if mgr_change.needs_own_step
    ]
    if failed and waiting:
        host, mgr = failed[0]
        text = (
            f"{mgr.name} does not run since it was started with its new description; "
            f"the same restart of {', '.join(waiting)} waits until it does"
        )
        yield Reason(code="MgrNotBack", host=host.name, message=text)


def _failed_restarts(context: Context) -> tuple[tuple[Host, Daemon], ...]:
    return tuple(
        (host, mgr)
        for host, mgr in _existing_mgrs(context.view)
        if did_not_come_back(
            mgr, _target(context, mgr.id, host.name).config_hash, context.view.directive(host, mgr)
        )
    )


def module_and_dashboard_steps(context: Context, restarted: Collection[str]) -> Iterator[MgrStep]:
    """Yield the step that enables or disables mgr modules, and sets up the dashboard.

    This step comes last, so that it delays nothing else. `restarted` lists the modules that
    already get a restart earlier in the plan. They do not need a second one.
    """
    module_changes = (
        tuple(modules.modules_to_change(context, restarted)) if _has_active_mgr(context) else ()
    )
    setup, changes = dashboard.plan_setup(context)
    if module_changes or setup:
        step = _step(context, mgr_changes=[], module_settings=module_changes)
        yield replace(
            step, phase=Phase.MGR_MODULES, dashboard=setup, changes=(*step.changes, *changes)
        )


def _has_active_mgr(context: Context) -> bool:
    cluster = context.view.cluster
    return bool(cluster and cluster.mgr.available)


def _step(
    context: Context, mgr_changes: Sequence[MgrChange], module_settings: tuple[ModuleSetting, ...]
) -> MgrStep:
    return MgrStep(
        phase=Phase.MGRS,
        changes=(
            *merge_ceph_conf_changes([mgr_change.change for mgr_change in mgr_changes]),
            *(modules.change(context, module) for module in module_settings),
        ),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        targets=tuple(mgr_change.target for mgr_change in mgr_changes),
        modules=module_settings,
    )


def mgr_config_hash(name: str, limits: DaemonResources = UNLIMITED) -> str:
    return hash_with_settings(type="mgr", id=name, **resources.config_hash_fields(limits))


def _target(context: Context, name: str, host: HostName) -> PlacedDaemon:
    limits = resources.for_daemon_type(context.spec, DaemonType.MGR)
    return PlacedDaemon(
        id=name,
        host=host,
        config_hash=mgr_config_hash(name, limits),
        resources=limits,
        closed_ports=firewall.blocked_mgr_ports(context, name, host),
    )


def _existing_mgrs(facts: Facts) -> tuple[tuple[Host, Daemon], ...]:
    return tuple((host, mgr) for host, mgr in facts.daemons(DaemonType.MGR) if _exists(mgr))


def existing(context: Context) -> tuple[tuple[Host, Daemon], ...]:
    """Return the existing mgrs on hosts that answered."""
    return _existing_mgrs(context.view)


def hosts_by_mgr_id(context: Context) -> dict[str, HostName]:
    """Return the host of each existing or planned mgr, by the mgr's id."""
    planned = (new_mgr.target for new_mgr in _new_mgrs(context))
    present = {mgr.id: host.name for host, mgr in existing(context)}
    return {**present, **{target.id: target.host for target in planned}}


def ids_on_unreachable_hosts(context: Context) -> set[str]:
    """Return the ids of mgrs that Ceph knows, but that were not found on any host.

    They may be on hosts that did not answer. The result is empty if all hosts answered.
    """
    facts = context.view
    return (
        _ids_known_to_ceph(facts) - _existing_ids(facts) if _has_unreachable_host(facts) else set()
    )


def _exists(mgr: Daemon) -> bool:
    """Return whether the mgr has data, is running, or was set up by the orchestrator.

    A leftover systemd unit alone is not enough. A mgr that has lost only its keyring still
    exists, so it is repaired and not replaced.
    """
    return mgr.data or mgr.running or bool(mgr.config_hash)


def _new_mgrs(context: Context) -> Iterator[MgrChange]:
    existing_mgrs = _existing_mgrs(context.view)
    new_hosts = host_choice.choose(
        _missing_count(context),
        tuple(host for host in candidates(context) if supervisor.can_run(host, "ceph-mgr")),
        load=lambda host: sum(map(_exists, host.daemons_of(DaemonType.MGR))),
        per_host=_max_per_host(context),
        rules=rules(context),
    )
    new_ids = host_choice.next_daemon_ids(len(new_hosts), _ids_in_use(context.view))
    eviction_texts = [
        f"mgr.{name} leaves {place}" for name, (place, _) in evicted_mgrs(context).items()
    ]
    silent_ids = sorted(ids_on_unreachable_hosts(context) - _live_unreachable_mgrs(context.view))
    lost_texts = [f"Ceph does not hear mgr.{name} any more" for name in silent_ids]
    existing_text = ", ".join(
        [f"{pluralize(len(existing_mgrs), 'exists', 'exist')}", *eviction_texts, *lost_texts]
    )
    for mgr_id, host in zip(new_ids, new_hosts, strict=True):
        yield MgrChange(
            change=Change(
                action=Action.CREATE,
                subject=Subject(DaemonType.MGR, mgr_id),
                host=host.name,
                reason=f"{context.spec.mgr.count} wanted, {existing_text}",
            ),
            target=_target(context, mgr_id, host.name),
        )


def _missing_count(context: Context) -> int:
    """Return how many mgrs to add. That is 0 if Ceph did not answer the query for the mgr map."""
    cluster = context.view.cluster
    if cluster and "mgr" in cluster.failed_queries:
        return 0
    staying = _existing_ids(context.view) - set(evicted_mgrs(context))
    return context.spec.mgr.count - len(staying) - len(_live_unreachable_mgrs(context.view))


def evicted_mgrs(context: Context) -> dict[str, tuple[HostName, str]]:
    """Return the mgrs that must leave their host, by id, each with the host and the reason.

    They are removed after other mgrs have replaced them.
    """
    mgrs_with_reason = (
        (host, mgr, rules(context).eviction_reason(host))
        for host, mgr in _existing_mgrs(context.view)
    )
    return {
        mgr.id: (host.name, why) for host, mgr, why in mgrs_with_reason if why and host.reachable
    }


def _existing_ids(facts: Facts) -> set[str]:
    return {mgr.id for _, mgr in _existing_mgrs(facts)}


def _has_unreachable_host(facts: Facts) -> bool:
    return not all(host.reachable for host in facts.hosts.values())


def _ids_in_mgr_map(facts: Facts) -> set[str]:
    mgr_map = facts.cluster.mgr if facts.cluster else Mgr()
    return {name for name in (mgr_map.active, *mgr_map.standbys) if name}


def _live_unreachable_mgrs(facts: Facts) -> set[str]:
    """Return the ids of mgrs that still seem to run, although their host is unreachable.

    We replace a mgr only after Ceph has dropped it from the mgr map. Ceph does so after 30
    seconds without a beacon. If the host comes back later, we have an extra mgr, which is better
    than having none.

    Kubernetes moves the pod to another node by itself. There, a mgr counts as running as long as
    its cephx key exists.
    """
    pods_move = facts.platform.places_daemons
    ids = _ids_known_to_ceph(facts) if pods_move else _ids_in_mgr_map(facts)
    return ids - _existing_ids(facts) if _has_unreachable_host(facts) else set()


def _ids_known_to_ceph(facts: Facts) -> set[str]:
    """Return the ids of all mgrs that Ceph lists or that have a key in Ceph.

    The keys are needed to find stopped mgrs, because Ceph lists only mgrs that run.
    """
    return _ids_in_mgr_map(facts) | _ids_with_key(facts)


def _ids_with_key(facts: Facts) -> set[str]:
    users = facts.cluster.auth if facts.cluster else ()
    return {user.entity.removeprefix("mgr.") for user in users if user.entity.startswith("mgr.")}


def _ids_in_use(facts: Facts) -> set[str]:
    """Return the mgr ids that are in use. A new mgr must get a different id.

    We look at the hosts and at Ceph's cephx keys. The keys also reveal mgrs on unreachable hosts.
    If no keys are known, we use the mgr map. It is less exact, because it still lists a removed
    mgr for some seconds.

    Sometimes only the systemd unit of a mgr is left. Its id is free if all hosts are reachable.
    """
    if unfinished_creation.has_only_run_mons(facts):
        return _existing_ids(facts)  # no mgr has ever run, so any existing mgr keys are unused
    if facts.platform.places_daemons and not _has_unreachable_host(facts):
        return _existing_ids(facts)  # a mgr whose Deployment was deleted will not run again
    on_hosts = {mgr.id for _, mgr in facts.daemons(DaemonType.MGR)}
    leftover_ids = set() if _has_unreachable_host(facts) else on_hosts - _existing_ids(facts)
    ids_in_ceph = _ids_with_key(facts) or _ids_in_mgr_map(facts)
    return _existing_ids(facts) | (ids_in_ceph - leftover_ids)


def _max_per_host(context: Context) -> int | None:
    return None if context.spec.mgr.allow_multiple_per_node else 1


def rules(context: Context) -> Rules:
    return Rules(spec=context.spec, facts=context.view, kind=DaemonType.MGR)


def candidates(context: Context) -> tuple[Host, ...]:
    return host_choice.eligible_hosts(context.view, DaemonType.MGR)


def _repairs(context: Context, *, keeps_stale_pods: bool = False) -> Iterator[MgrChange]:
    for host, mgr in _existing_mgrs(context.view):
        directive = context.view.directive(host, mgr)
        if host.skipped:
            continue
        target = _target(context, mgr.id, host.name)
        # Removing a mgr first deletes its Ceph user. Do not recreate the user of a surplus mgr.
        too_many = len(_existing_mgrs(context.view)) > context.spec.mgr.count
        effective = mgr if too_many else caps.with_lost_user(mgr, context.view.cluster)
        repair = needed_repair(
            host,
            effective,
            directive,
            record=target.config_hash,
            fsid=context.fsid,
            mons=context.mons,
        )
        if repair and keeps_stale_pods and mgr.stale and repair.change.action is Action.UPDATE:
            continue
        if repair:
            yield MgrChange(change=repair.change, target=target, needs_own_step=repair.restarts)
        elif directive.is_pinned:
            continue  # the role that opens its ports might restart it
        elif change := firewall.open_ports_change(host, mgr.name, target.closed_ports):
            yield MgrChange(change=change, target=target)


def notices(context: Context) -> Iterator[Reason]:
    """Say why there are fewer mgrs than wanted, and which modules have a problem."""
    yield from _too_few_mgrs_reasons(context)
    yield from modules.notices(context)
    yield from dashboard.notices(context)


def _too_few_mgrs_reasons(context: Context) -> Iterator[Reason]:
    new_hosts = [new_mgr.target.host for new_mgr in _new_mgrs(context)]
    unplaced_count = _missing_count(context) - len(new_hosts)
    if unplaced_count <= _mgrs_down_for_maintenance(context):
        return
    hosts = tuple(context.view.hosts.values())
    if unlabelled := tuple(host_rules.missing_label_reasons(rules(context).placement, hosts)):
        yield from unlabelled
        return
    for host in candidates(context):
        if host.reachable and not supervisor.can_run(host, "ceph-mgr"):
            text = supervisor.missing_program_text(host, "ceph-mgr", "the package ceph-mgr")
            text += " to place one here"
            yield Reason(code="MissingPackage", host=host.name, message=text)
    count = context.spec.mgr.count
    rule = ", at most one on a host" if _max_per_host(context) else ""
    text = f"{pluralize(count, 'mgr is', 'mgrs are')} wanted and "
    text += f"{pluralize(count - unplaced_count, 'has', 'have')} a place{rule}; "
    yield Reason(code="MgrPlacement", message=f"{text}add hosts or lower spec.mgr.count")
    yield from _excluded_host_reasons(context, new_hosts)


def _mgrs_down_for_maintenance(context: Context) -> int:
    """Return how many missing mgrs are expected to return when their hosts' maintenance ends."""
    facts = context.view
    hosts = (facts.hosts.get(request.host) for request in decommissioning.maintenances(facts))
    hosts_off = sum(host is not None and not host.reachable for host in hosts)
    missing = len(ids_on_unreachable_hosts(context) - _live_unreachable_mgrs(facts))
    mgrs_per_host = _max_per_host(context) or missing
    return min(missing, hosts_off * mgrs_per_host)


def _excluded_host_reasons(context: Context, new_hosts: Sequence[HostName]) -> Iterator[Reason]:
    staying = [
        host.name
        for host, mgr in _existing_mgrs(context.view)
        if mgr.id not in evicted_mgrs(context)
    ]
    hosts_with_mgr = {*new_hosts, *staying}
    hosts = context.view.hosts
    free = [host for host in hosts.values() if host.name not in hosts_with_mgr]
    yield from host_rules.excluded_host_reasons(
        rules(context), free, [hosts[name] for name in new_hosts]
    )
