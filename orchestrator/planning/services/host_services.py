"""Plans the helper services on hosts, such as the crash collector and log rotation.

As in Rook, every host with a Ceph daemon gets these services.

`service` is the state that was found on a host, and `desired` is what the manifest wants. The
`config_hash` is empty for a service or daemon that we have not set up. `service.hashed_settings`
has the settings behind its hash, and `service.drifted` says which of our files are missing or were
changed.
"""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Host, Service
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    Change,
    HostServices,
    HostStep,
    Reason,
    WantedService,
)
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.planning.daemons.daemon_repair import missing_keyring
from orchestrator.planning.earlier_steps import EarlierSteps
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.options import config_hashes, resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.users import caps, csi_users
from orchestrator.shared import quantities
from orchestrator.shared.well_known import LOG_PERIODS

CRASH = "crash"
LOGROTATE = "logrotate"
EXPORTER = "exporter"
CSI = csi_users.NAME
# In Kubernetes: PodDisruptionBudgets, ServiceMonitors (not mons), and the crash pruner's CronJob.
BUDGETS = "budgets"
MONITORS = "monitors"
PRUNER = "pruner"
FIELDS = {
    CRASH: "spec.crashCollector",
    LOGROTATE: "spec.logCollector",
    EXPORTER: "spec.monitoring",
    CSI: "spec.csi",
    BUDGETS: "spec.disruptionManagement",
    MONITORS: "spec.monitoring",
    PRUNER: "spec.crashCollector",
}
WITH_KEYRING = (CRASH, EXPORTER)
NAMESPACED = (CSI, MONITORS, PRUNER)
"""The services that exist once per Kubernetes namespace, instead of once per node."""

RUNNING_CEPH_IMAGE = (CRASH, EXPORTER, PRUNER)
"""The services whose pods run Ceph's image. They are upgraded after all daemons."""

PROGRAMS = {CRASH: "ceph-crash", EXPORTER: "ceph-exporter"}

MEGABYTE = 1000**2

UNSERVED = Reason(
    code="ServiceMonitorsNotServed",
    message="spec.monitoring.enabled asks for ServiceMonitors, but Kubernetes does not have them "
    "(monitoring.coreos.com/v1), or this account may not use them; install the Prometheus "
    "operator, or leave out spec.monitoring.enabled",
)
"""The notice that Kubernetes does not offer ServiceMonitors.

This does not block the plan, because Prometheus can read the same metrics from the Services.
"""

ServiceChange = tuple[Change, WantedService]


@needs_admin_host
def propose(inputs: Inputs, context: Context) -> Proposal:
    """Propose the step that sets up and removes host services, such as the crash collector."""
    work = list(_work_by_host(context, inputs.earlier_steps))
    if not work:
        return NOTHING
    step = HostStep(
        phase=Phase.HOST_SERVICES,
        changes=tuple(change for _, pairs in work for change, _ in pairs),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        services=tuple(
            HostServices(host=host, services=tuple(service for _, service in pairs))
            for host, pairs in work
        ),
    )
    return Proposal(steps=(step,))


def _work_by_host(
    context: Context, earlier_steps: EarlierSteps
) -> Iterator[tuple[HostName, tuple[ServiceChange, ...]]]:
    daemon_hosts = _hosts_with_daemons(context, earlier_steps)
    for host in context.view.hosts.values():
        if host.skipped:  # a task has failed on this host in this run
            continue
        work = tuple(_changes_on_host(context, host, has_daemons=host.name in daemon_hosts))
        if work:
            yield host.name, work


def _changes_on_host(context: Context, host: Host, *, has_daemons: bool) -> Iterator[ServiceChange]:
    forbidden = context.spec.crash_collector.disable and has_daemons
    for service in host.services:
        if service.name not in _SETTINGS_BY_SERVICE:
            continue  # planning/budgets.py plans the budgets
        if (
            context.view.upgrade
            and supervisor.runs_image(host)
            and service.name in RUNNING_CEPH_IMAGE
        ):
            continue
        desired = _wanted_state(context, service, present=has_daemons or service.name in NAMESPACED)
        observed = _with_missing_users_as_drift(context, service, desired)
        change = change_of(host, observed, desired, forbidden=forbidden)
        if change and not _waits_with_daemons(context, host, change):
            yield change, desired


def _waits_with_daemons(context: Context, host: Host, change: Change) -> bool:
    """Return whether the service keeps its old image, because the host's daemons must too.

    `view.terms` are the admin's limits on restarts. A `stale` daemon has an outdated pod.
    """
    is_edit = (
        change.action in {Action.UPDATE, Action.REPAIR}
        and change.subject.name in RUNNING_CEPH_IMAGE
    )
    return bool(is_edit and context.view.terms) and any(daemon.stale for daemon in host.daemons)


def _with_missing_users_as_drift(
    context: Context, service: Service, desired: WantedService
) -> Service:
    has_users = desired.present and desired.settings.get("users", True)
    lost = caps.lost_users_of(service.name, context.view.cluster) if has_users else ()
    faults = (f"Ceph no longer has its user {user}, so it gets a new key" for user in lost)
    return replace(service, drifted=(*service.drifted, *faults)) if lost else service


def _wanted_state(context: Context, service: Service, *, present: bool) -> WantedService:
    if service.name == CSI:
        return _wanted_csi_state(context, present=present)
    return service_from_spec(context.spec, service.name, present=present)


def _wanted_csi_state(context: Context, *, present: bool) -> WantedService:
    """Return the desired state of the service that creates Ceph users for CSI drivers.

    A change of the key type for new users must not replace the keys of existing users. So this
    setting is left out of the hash that detects configuration changes.
    """
    spec, cluster = context.spec, context.view.cluster
    desired = service_from_spec(spec, CSI, present=present)
    if not desired.settings.get("users"):
        return desired
    settings = {**desired.settings, **csi_users.settings(spec, cluster)}
    return replace(desired, settings=settings, reason=csi_users.describe_difference(spec, cluster))


def _hosts_with_daemons(context: Context, earlier_steps: EarlierSteps) -> set[HostName]:
    """Return the hosts that have daemons of this cluster now, or will have some."""
    hosts = context.view.hosts.values()
    known = (host for host in hosts if host.reachable or host.failed_in_run)
    present = {host.name for host in known if any(_ownership_of_daemons(host, context))}
    planned = {setup.host for setup in earlier_steps.setups}
    return present | planned | decommissioning.hosts_awaiting_disks(context.view)


def _ownership_of_daemons(host: Host, context: Context) -> Iterator[bool]:
    """Yield for each daemon of the host whether it counts as a daemon of this cluster."""
    for daemon in host.daemons:
        yield daemon.running or bool(daemon.config_hash) or daemon.fsid == context.fsid


def service_from_spec(spec: CephClusterSpec, name: str, *, present: bool) -> WantedService:
    """Return the state that the manifest wants for this host service.

    `present` is true if the host has daemons. Without daemons, a host does not need the service.
    """
    is_enabled, settings = _SETTINGS_BY_SERVICE[name](spec)
    if not is_enabled or not present:
        # `as_found` leaves a ceph-crash running if it already ran before we set it up.
        off_settings = {"as_found": True} if name == CRASH and not present else {}
        return WantedService(name=name, present=False, settings=off_settings)
    return WantedService(
        name=name,
        present=True,
        config_hash=hash_with_settings(service=name, **settings),
        settings=settings,
    )


def _crash(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    return not spec.crash_collector.disable, _limits(spec, "crashcollector")


def _exporter(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    return not spec.monitoring.metrics_disabled, _limits(spec, "exporter")


def _logrotate(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    collector = spec.log_collector
    size = int(quantities.exact(collector.max_log_size) // MEGABYTE)
    settings = {
        "periodicity": LOG_PERIODS.get(collector.periodicity, collector.periodicity),
        "max_size_mb": max(1, size),
        **_limits(spec, "logcollector"),
    }
    return collector.enabled, settings


def _csi(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    """Return `(True, settings)` for the service `csi`, which is always enabled.

    The setting `users` says whether the service creates Ceph users for the CSI drivers.
    """
    return True, {"users": not spec.csi.skip_user_creation, **csi_users.rotation(spec)}


def _monitors(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    return spec.monitoring.enabled and not spec.monitoring.metrics_disabled, {}


def _pruner(spec: CephClusterSpec) -> tuple[bool, dict[str, object]]:
    return spec.crash_collector.days_to_retain > 0 and not spec.crash_collector.disable, {}


_SETTINGS_BY_SERVICE = {
    CRASH: _crash,
    LOGROTATE: _logrotate,
    EXPORTER: _exporter,
    CSI: _csi,
    MONITORS: _monitors,
    PRUNER: _pruner,
}


def _limits(spec: CephClusterSpec, name: str) -> dict[str, object]:
    limits = resources.for_daemon_type(spec, name)
    amounts = {key: amount for key, amount in asdict(limits).items() if amount}
    amounts.pop("memory_request", None)
    return {"resources": amounts} if amounts else {}


def change_of(
    host: Host, service: Service, desired: WantedService, *, forbidden: bool = False
) -> Change | None:
    """Return the change that brings a service into the desired state, or None.

    `forbidden` means that the manifest turns the crash collector off on a host with daemons.
    """
    decision = (
        _setup_action(service, desired)
        if desired.present
        else _removal_action(service, forbidden=forbidden)
    )
    if decision is None:
        return None
    action, reason = decision
    subject = Subject(Noun.SERVICE, service.name)
    if action is Action.UPDATE:
        _, differs = config_hashes.compare(desired.config_hash, service.hashed_settings)
    else:
        differs = ()
    if action is Action.CREATE and service.running and service.keyring:
        action, reason = Action.UPDATE, "it is taken over"
    return Change(action=action, subject=subject, host=host.name, reason=reason, differs=differs)


def _setup_action(service: Service, desired: WantedService) -> tuple[Action, str] | None:
    if not service.installed:  # `notices` reports the missing program
        return None
    if not service.config_hash:
        return Action.CREATE, f"as {FIELDS[desired.name]} says"
    if not service.running or not service.enabled:
        enabled = "" if service.enabled else " and not enabled"
        return Action.START, f"it is {service.state_text()}{enabled}"
    return _difference(service, desired)


def _difference(service: Service, desired: WantedService) -> tuple[Action, str] | None:
    if desired.name in WITH_KEYRING and not service.keyring:
        return Action.REPAIR, missing_keyring(service.lost_secrets)
    if desired.settings.get("users") and not service.keyring:
        return Action.REPAIR, "a Secret of its users is missing"
    if service.drifted:
        return Action.REPAIR, "; ".join(service.drifted)
    do_csi_users_differ = desired.name == CSI and bool(desired.reason)
    if service.config_hash == desired.config_hash and not do_csi_users_differ:
        return None
    if desired.reason:
        return Action.UPDATE, desired.reason
    difference, _ = config_hashes.compare(desired.config_hash, service.hashed_settings)
    return Action.UPDATE, difference


def _removal_action(service: Service, *, forbidden: bool) -> tuple[Action, str] | None:
    """Return how to turn off an unwanted service, as (action, reason).

    - If the orchestrator has set up the service, remove it.
    - If it is the `ceph-crash` unit from Ceph's package, and the manifest turns off the crash
      collector (`forbidden=True`), disable the unit.
    - Otherwise return None. The service stays as it is.
    """
    if service.config_hash:
        return (
            Action.REMOVE,
            f"the manifest does not ask for it here{kept_items_note(service, off=forbidden)}",
        )
    if service.name == CRASH and forbidden and (service.enabled or service.running):
        return Action.DISABLE, "spec.crashCollector.disable is true"
    return None


def kept_items_note(service: Service, *, off: bool = False) -> str:
    """Return a text for the plan that lists what stays on the host when `service` is removed.

    For example, a file stays if it is older than the orchestrator's setup of the service. With
    `off`, the service is turned off in any case, so only files (absolute paths) are listed.
    """
    kept = [name for name in service.preexisting_items if not off or name.startswith("/")]
    if not kept:
        return ""
    was, stay = ("was", "stays") if len(kept) == 1 else ("were", "stay")
    return f"; {' and '.join(kept)} {was} there before and {stay}"


def notices(spec: CephClusterSpec, hosts: Sequence[Host]) -> Iterator[Reason]:
    """Report programs, such as `ceph-crash`, that are missing on a host or in the Ceph image."""
    missing_programs = []
    for host in hosts:
        for service in host.services:
            is_missing = service.name in _SETTINGS_BY_SERVICE and not service.installed
            if is_missing and service_from_spec(spec, service.name, present=True).present:
                missing_programs.append((host, PROGRAMS.get(service.name, service.name)))
    if any(program == MONITORS for _, program in missing_programs):
        yield UNSERVED
    missing_programs = [(host, name) for host, name in missing_programs if name != MONITORS]
    for host, program in missing_programs:
        if not supervisor.runs_image(host):
            text = supervisor.missing_program_text(host, program, "its package")
            yield Reason(code="MissingPackage", host=host.name, message=text)
    for program in sorted(
        {program for host, program in missing_programs if supervisor.runs_image(host)}
    ):
        text = (
            f"the image of spec.cephVersion has no {program}, so it is not run; use one that has it"
        )
        yield Reason(code="MissingPackage", message=text)


def crash_retention_options(spec: CephClusterSpec) -> dict[tuple[str, str], str]:
    """Return the option that sets how long the mgr keeps crash reports.

    The result is empty if the manifest does not set `daysToRetain`, or disables the crash
    collector.
    """
    days = spec.crash_collector.days_to_retain
    if not days or spec.crash_collector.disable:
        return {}
    return {("mgr", "mgr/crash/retain_interval"): str(days * 24 * 60 * 60)}
