"""Plans the add-ons, such as haproxy, by comparing the desired ones with those on the hosts.

They are deployed after Ceph's own daemons; only the start of a stopped virtual IP comes earlier. A
`Group` has the add-ons for one purpose, on all hosts. A group with validation errors is left as it
is. A `View` has the gathered facts, together with what is under way, such as an upgrade.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.addons import monitoring, needrestart, orch_backend, virtual_addresses
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.nfs import servers
from orchestrator.model import addon_requests
from orchestrator.model.daemons import overview, supervisor
from orchestrator.model.daemons.packages import PackageRequest
from orchestrator.model.deltas import Delta
from orchestrator.model.derived import grouped
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, FoundAddon, HeldPort, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, AddonStep, Change, Layout, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning import firewall, new_daemons
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.identity import foreign_hosts
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.options import config_hashes
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.wording import join_limited

AddonChange = tuple[Change, Addon | None]
"""A change, with the add-on that it sets up. The add-on is None for a removal."""
_PACKAGE_REMEDIES = {
    "ceph-prometheus-alerts": "set ceph_package_repository in the inventory (such as: upstream)",
    **dict.fromkeys(("haproxy", "keepalived"), "enable AppStream on the host"),
}
"""How to get the packages that are not in EPEL, on RHEL-like systems."""
_SERVICE_TYPES = {"CephObjectStore": DaemonType.RGW, "CephNFS": DaemonType.NFS}


def with_mgr_options(objects: Objects, facts: Facts) -> Objects:
    """Add the mgr options that add-ons need. Options in the manifest take precedence."""
    cluster = objects.cluster
    config = objects.cluster.spec.ceph_config
    if facts.platform.has_services:  # Kubernetes, where there are no add-ons
        return objects
    addon_options = dict(monitoring.mgr_options(cluster, facts))
    if not addon_options:
        return objects
    merged = {**config, "mgr": {**addon_options, **config.get("mgr", {})}}
    spec = cluster.spec.model_copy(update={"ceph_config": merged})
    return replace(objects, cluster=replace(cluster, spec=spec))


def propose(inputs: Inputs) -> Proposal:
    """Propose the steps for the add-ons, and announce those that new daemons will need."""
    objects = inputs.objects
    layout = inputs.layout
    # `exclude` marks the hosts that belong to another cluster as unreachable.
    view, _ = foreign_hosts.exclude(inputs.views.all_in_service)
    ignored = tuple(_ignored_annotation_notices(objects, view))
    if layout.admin_host is None:
        return Proposal(notices=ignored)
    if view.platform.has_services:  # Kubernetes
        return replace(orch_backend.propose_in_pods(objects.cluster, layout, view), notices=ignored)
    groups: list[Group] = []
    proposal = NOTHING
    if view.cluster:
        groups = list(_groups(objects, view))
        proposal = _proposal_for_current_daemons(layout, groups, objects, view)
    proposal = replace(proposal, notices=(*ignored, *proposal.notices))
    # Add what the daemons that other planners will create, such as new RGWs, are going to need.
    if planned_daemons := new_daemons.with_own_ports(
        inputs.earlier_steps.new_daemons, inputs.spec, layout.mons
    ):
        invalid_names = {
            name for group in groups if group.validation_errors for name in group.names
        }
        return _with_later_work(
            proposal, invalid_names, objects, new_daemons.with_daemons(view, planned_daemons)
        )
    return proposal


def propose_after_deletion(inputs: Inputs, deleted: Sequence[Child[Any]]) -> Proposal:
    """Propose that the installed probe exporters forget resources that `delete` has removed.

    They would raise critical alerts until the next run. All other work on add-ons waits for it.
    """
    view, _ = foreign_hosts.exclude(inputs.views.all_in_service)
    services = {
        f"{daemon_type}.{child.key.name}"
        for daemon_type, (kind, _) in overview.SETS.items()
        for child in deleted
        if child.key.kind == kind
    }
    if not services or inputs.layout.admin_host is None:
        return NOTHING
    updates = [
        (change, addon)
        for addon in monitoring.probes_without(services, inputs.objects, view)
        if _may_change(view, addon) and (change := _change(addon))
        if change.action is Action.UPDATE
    ]
    return Proposal(steps=(_step(updates, inputs.layout, view),)) if updates else NOTHING


def _groups(objects: Objects, facts: Facts) -> Iterator[Group]:
    """Yield all groups. The ports of one group's new add-ons are reserved against later groups."""
    reserved: dict[HostName, list[HeldPort]] = {}
    for desired_group in (
        *virtual_addresses.groups(objects, facts),
        *monitoring.groups(objects, facts),
        orch_backend.group(objects.cluster, facts),
        needrestart.group(facts),
    ):
        group = _with_missing_packages(_with_port_conflicts(desired_group, reserved))
        yield group
        for addon in group.addons:
            if _installed(addon):
                continue
            addon_ports = (
                HeldPort(port=port, daemon=addon.name, listens=False) for port in addon.ports
            )
            reserved.setdefault(addon.host.name, []).extend(addon_ports)


def _with_later_work(
    proposal: Proposal, invalid_names: Collection[str], objects: Objects, view: View
) -> Proposal:
    """Add the changes and blockers that a later plan will have. `view` has the new daemons."""
    groups = [group for group in _groups(objects, view) if group.names[0] not in invalid_names]
    addon_changes: list[Change] = []
    for group in groups:
        now, later = _now_and_later(view, group)
        addon_changes += [change for change, _ in (*now, *later)]
    # `orch_backend` is our mgr module. If the cluster exists, `proposal` has its changes already.
    module_changes = (
        () if view.cluster else orch_backend.enable_or_disable_changes(objects.cluster, view)
    )
    planned_changes = (change for step in proposal.steps for change in step.changes)
    listed = {(change.subject, change.host) for change in (*planned_changes, *proposal.postponed)}
    unlisted = (
        change
        for change in (*addon_changes, *module_changes)
        if (change.subject, change.host) not in listed
    )
    blocked = (why for group in groups for why in group.validation_errors)
    notices = (notice for group in groups for notice in _notices(group))
    return replace(
        proposal,
        postponed=(*proposal.postponed, *unlisted),
        blocked=(*proposal.blocked, *blocked),
        notices=(
            *proposal.notices,
            *(notice for notice in notices if notice not in proposal.notices),
        ),
    )


def _proposal_for_current_daemons(
    layout: Layout, groups: Sequence[Group], objects: Objects, view: View
) -> Proposal:
    removals = _removals_now_and_later(groups, objects, view)
    # Each group gets its own step, so that a failure does not block the other groups.
    parts = [*removals, *(_now_and_later(view, group) for group in groups)]
    steps = [step for now, _ in parts for step in _steps(now, layout, view)]
    blocked = (
        why
        for group in groups
        for why in (
            *group.validation_errors,
            *_outages(view, group),
            *_waits_for_peers(view, group),
            *_held_proxies(view, group),
        )
    )
    return Proposal(
        steps=(*steps, *orch_backend.steps(objects.cluster, layout, view)),
        postponed=(
            *(change for _, later in parts for change, _ in later),
            *(change for group in groups for change in _changes_after_edits(view, group)),
        ),
        package_queries=dict(_package_queries(groups, view)),
        blocked=(*blocked, *_held_removals(groups, objects, view)),
        notices=tuple(notice for group in groups for notice in _notices(group)),
    )


def _ignored_annotation_notices(objects: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each add-on annotation that is on the wrong kind or platform."""
    children = ((child.key.kind, child.annotations) for child in objects.children)
    for kind, annotations in (("CephCluster", objects.cluster.annotations), *children):
        for name in annotations:
            if name not in addon_requests.KINDS:
                continue
            is_only_for_hosts = name != addon_requests.ORCH_BACKEND
            is_wrong_platform = is_only_for_hosts and facts.platform.has_services  # Kubernetes
            if is_wrong_platform or kind not in addon_requests.KINDS[name]:
                place = " on hosts" if is_only_for_hosts else ""
                text = f"{name} has no effect on this {kind}; it is for a "
                text += f"{' or '.join(addon_requests.KINDS[name])}{place}"
                yield Reason(code="AnnotationIgnored", message=text)


def _installed(addon: Addon) -> FoundAddon | None:
    return next(
        (installed for installed in addon.host.addons if installed.name == addon.name), None
    )


def _is_usable(view: View, host: Host) -> bool:
    """Return whether the host is reachable and none of its daemons is suspended."""
    return host.reachable and not any(
        view.directive(host, daemon).suspension for daemon in host.daemons
    )


def _may_change(view: View, addon: Addon) -> bool:
    installed = _installed(addon)
    is_running = addon.host.reachable and installed is not None and installed.running
    is_harmless = is_running and (addon.only_watches or _only_follows_gateways(addon))
    return is_harmless or _is_usable(view, addon.host)


def _only_follows_gateways(addon: Addon) -> bool:
    """Return whether a haproxy must only learn the RGWs' new ports, which a reload does.

    Its host may have the virtual IP even in a maintenance, while RGWs on other hosts move.
    """
    change = _change(addon) if addon.name.startswith("haproxy.") else None
    names = [delta.name for delta in change.differs] if change else []
    return bool(names) and all(name.startswith("gateway_") for name in names)


def _held_proxies(view: View, group: Group) -> Iterator[Reason]:
    """Say so if a haproxy serves with outdated settings, because its host is to be left alone."""
    for addon in group.addons:
        installed = _installed(addon)
        is_serving = addon.name.startswith("haproxy.") and installed and installed.running
        if is_serving and addon.host.reachable and _change(addon) and not _may_change(view, addon):
            yield _waits_for_host(f"{addon.name} on {addon.host.name}", addon.host, view)


def _held_removals(groups: Sequence[Group], objects: Objects, view: View) -> Iterator[Reason]:
    """Say so if an unwanted add-on stays, because its host is to be left alone.

    It goes on working there: a keepalived takes the virtual IP when the others are gone.
    """
    for host, name in _unwanted(groups, objects, view):
        if host.reachable and not _is_usable(view, host):
            yield _waits_for_host(f"{name} on {host.name} (its removal)", host, view)


def _waits_for_host(subject: str, host: Host, view: View) -> Reason:
    why = postponed_edits.reason(subject, f"{host.name} may not be changed now")
    return replace(why, awaits_maintenance=decommissioning.is_in_maintenance(host, view))


def _with_port_conflicts(group: Group, reserved: Mapping[HostName, Sequence[HeldPort]]) -> Group:
    """Return the group, with validation errors if another program has the port of an add-on."""
    conflicts = []
    for addon in group.addons:
        installed = _installed(addon)
        addon_ports_in_use = installed.ports if installed and installed.running else ()
        conflicts += [
            _port_conflict(addon, in_use)
            for in_use in (*addon.host.held_ports, *reserved.get(addon.host.name, ()))
            if in_use.port in addon.ports and in_use.port not in addon_ports_in_use
        ]
    if not conflicts:
        return group
    later = group.later_addons if all(conflict.transient for conflict in conflicts) else ()
    return replace(group, addons=(), later_addons=later, validation_errors=conflicts)


def _port_conflict(addon: Addon, in_use: HeldPort) -> Reason:
    # The manifest may not give haproxy's port to its own RGWs, so one that has it is leaving it.
    if addon.name == f"haproxy.{in_use.daemon.rpartition('.')[0]}":
        text = f"{addon.name} follows when {in_use.daemon} has moved away from port {in_use.port}"
        return Reason(
            code="RestartWaits",
            host=addon.host.name,
            message=text,
            transient=True,
            is_consequence=True,
        )
    return ports.port_in_use_reason(addon.host, addon.name, in_use, _port_field(addon, in_use.port))


def _port_field(addon: Addon, port: int) -> str:
    """Return the name of the setting that the user can change to resolve a port conflict.

    The monitoring ports are fixed, so there the other program's port must change.
    """
    fields = {"port": addon_requests.PORT, "secure_port": addon_requests.SECURE_PORT}
    return next(
        (fields[key] for key in fields if addon.shown_settings.get(key) == port), "the manifest"
    )


def _package_queries(
    groups: Sequence[Group], view: View
) -> Iterator[tuple[HostName, PackageRequest]]:
    """Yield queries for whether the packages of new add-ons are available on RHEL-like hosts.

    Their default repositories lack most of these packages, while Debian and Ubuntu have all. During
    an upgrade there are no queries: a host answers only one, and the upgrade needs it for Ceph's
    packages.
    """
    if view.upgrade:
        return
    new = (
        addon
        for group in groups
        for addon in group.addons
        if addon.packages and not _installed(addon)
    )
    for name, addons in grouped(new, lambda addon: addon.host.name).items():
        host = view.hosts[name]
        # `offers` is the answer of the host's repositories, or None if they were not asked yet.
        if _is_usable(view, host) and host.packages.manager == "dnf" and not host.packages.offers:
            # In a PackageRequest, `names` are Ceph's own packages and `others` are all other ones.
            others = tuple(sorted({package for addon in addons for package in addon.packages}))
            yield name, PackageRequest(names=(), others=others, release=_release(host))


def _release(host: Host) -> str:
    return host.ceph_version.partition("-")[0]


def _with_missing_packages(group: Group) -> Group:
    missing = [
        Reason(code="PackageUnavailable", host=addon.host.name, message=text)
        for addon in group.addons
        if (text := _missing_packages_text(addon))
    ]
    return replace(group, addons=(), validation_errors=missing) if missing else group


def _missing_packages_text(addon: Addon) -> str:
    offers = addon.host.packages.offers
    names = [name for name in addon.packages if offers and name in offers.missing]
    remedies = dict.fromkeys(
        _PACKAGE_REMEDIES.get(name, "enable EPEL on the host") for name in names
    )
    text = f"no repository has {', '.join(names)} for {addon.name}; {', and '.join(remedies)}"
    return text if names else ""


def _now_and_later(view: View, group: Group) -> tuple[list[AddonChange], list[AddonChange]]:
    """Return the work for the next step, and the work that must wait until after it."""
    pending = [
        (change, addon)
        for addon in group.addons
        if _may_change(view, addon) and (change := _change(addon))
    ]
    # An add-on with `changes_last` waits until the others of its group need no more work.
    early: list[AddonChange] = [
        (change, addon) for change, addon in pending if not addon.changes_last
    ]
    late: list[AddonChange] = [(change, addon) for change, addon in pending if addon.changes_last]
    if early or any(addon.host.failed_in_run for addon in group.addons):
        return early, late
    if _uninformed_peers(view, group):
        joining = [(change, addon) for change, addon in late if change.action is Action.CREATE]
        return [work for work in late if work not in joining], joining
    return late, []


def _uninformed_peers(view: View, group: Group) -> list[HostName]:
    """Return the hosts whose keepalived runs, and may not be told of a host that joins.

    That host would hear no VRRP from them, and take the address too.
    """
    return [
        addon.host.name
        for addon in group.addons
        if addon.name.startswith("keepalived.") and not _may_change(view, addon)
        if (installed := _installed(addon)) and installed.running
        if addon.peers.keys() - installed.peers.keys()
    ]


def _waits_for_peers(view: View, group: Group) -> Iterator[Reason]:
    if hosts := _uninformed_peers(view, group):
        cause = f"{join_limited(hosts)} must learn of the new hosts first, and may not be changed"
        # Each of them must learn it, so one maintenance is enough to hold the new host.
        is_held = any(decommissioning.is_in_maintenance(view.hosts[name], view) for name in hosts)
        yield replace(postponed_edits.reason(group.names[0], cause), awaits_maintenance=is_held)


def _changes_after_edits(view: View, group: Group) -> Iterator[Change]:
    """Yield the changes of add-ons that are right today, but must follow an edit of the daemons."""
    listed = {(addon.host.name, addon.name) for addon in group.addons if _change(addon)}
    for addon in group.later_addons:
        is_unlisted = (addon.host.name, addon.name) not in listed and _is_usable(view, addon.host)
        if is_unlisted and (change := _change(addon)):
            yield change


def _change(addon: Addon) -> Change | None:
    installed = _installed(addon)
    subject = Subject(Noun.SERVICE, addon.name)
    change = Change(
        action=Action.CREATE, subject=subject, host=addon.host.name, reason=addon.reason
    )
    secret_changes = f"; {addon.secret_changes_text}" if addon.secret_changes_text else ""
    if installed is None:
        packages = f"; from the package {' and '.join(addon.packages)}" if addon.packages else ""
        return replace(change, reason=f"{addon.reason}{packages}{secret_changes}")
    if installed.config_hash != addon.config_hash:
        text, differs = config_hashes.compare(addon.config_hash, installed.hashed_settings)
        return replace(change, action=Action.UPDATE, reason=text + secret_changes, differs=differs)
    if installed.drifted:
        return replace(change, action=Action.REPAIR, reason="; ".join(installed.drifted))
    if addon.unit and not (installed.running and installed.enabled):
        state = "not enabled" if installed.running else installed.state_text()
        return replace(
            change, action=Action.START, reason=f"{supervisor.addon_unit(addon.name)} is {state}"
        )
    return firewall.open_ports_change(addon.host, addon.name, _blocked_ports(addon))


def _blocked_ports(addon: Addon) -> tuple[str, ...]:
    return firewall.blocked_ports(addon.host, [f"{port}/tcp" for port in addon.ports])


def _notices(group: Group) -> Iterator[Reason]:
    yield from group.notices
    for addon in group.addons:
        if not addon.host.firewall_managed and (closed := _blocked_ports(addon)):
            yield firewall.closed_ports_notice(addon.host, closed, f"{addon.name} is served")


def _outages(view: View, group: Group) -> Iterator[Reason]:
    yield from group.outages
    for addon in group.addons:
        if not _is_usable(view, addon.host):
            continue
        if (installed := _installed(addon)) and installed.not_serving:
            text = f"{addon.name} runs and does not serve: {installed.not_serving}"
            yield Reason(code="NotServing", host=addon.host.name, message=text, transient=True)


def _removals_now_and_later(
    groups: Sequence[Group], objects: Objects, view: View
) -> Iterator[tuple[list[AddonChange], list[AddonChange]]]:
    """Yield the removals in parts. A dropped virtual IP may wait for approval, so it is apart."""
    without_address = _services_without_address(objects)

    def dropped_service(change: Change) -> str:
        service = change.subject.name.partition(".")[2]
        return service if service in without_address else ""

    for service, changes in grouped(_removals(groups, objects, view), dropped_service).items():
        now: list[AddonChange] = []
        later: list[AddonChange] = []
        for change in changes:
            removal = _with_lost_address(change, view) if service else change
            is_needed = change.host in _hosts_in_failover(service, view)
            (later if is_needed else now).append((removal, None))
        yield now, later


def _services_without_address(objects: Objects) -> set[str]:
    """Return the services, such as `rgw.s3`, that go on serving, and ask for no virtual IP."""
    return {
        f"{daemon_type}.{child.key.name}"
        for kind, daemon_type in _SERVICE_TYPES.items()
        for child in objects.of(kind)
        if not child.deleting and not addon_requests.address(child.annotations)
    }


def _with_lost_address(removal: Change, view: View) -> Change:
    """Return the removal. That of keepalived names the address that clients lose with it."""
    name = removal.subject.name
    if not name.startswith("keepalived."):
        return removal
    host = view.hosts[removal.host or HostName("")]
    installed = next(addon for addon in host.addons if addon.name == name)
    lost = Delta("address", "", installed.hashed_settings.get("address"))
    return replace(removal, differs=(lost,))


def _hosts_in_failover(service: str, view: View) -> set[HostName]:
    """Return the hosts whose NFS server stands by without keepalived, until it has restarted."""
    daemon_type, _, name = service.partition(".")
    placed = servers.existing(name, view).values() if daemon_type == DaemonType.NFS else ()
    return {
        host.name for host, server in placed if server.hashed_settings.get("mode") == "failover"
    }


def _removals(groups: Sequence[Group], objects: Objects, view: View) -> Iterator[Change]:
    for host, name in _unwanted(groups, objects, view):
        if _is_usable(view, host):
            subject = Subject(Noun.SERVICE, name)
            why = "the manifest does not ask for it here"
            yield Change(action=Action.REMOVE, subject=subject, host=host.name, reason=why)


def _unwanted(groups: Sequence[Group], objects: Objects, view: View) -> Iterator[tuple[Host, str]]:
    """Yield the host and name of each installed add-on that should go, now or later."""
    protected_names = {name for group in groups if group.validation_errors for name in group.names}
    protected_names |= virtual_addresses.addons_of_unlisted_resources(objects, view)
    desired = {(addon.host.name, addon.name) for group in groups for addon in group.addons}
    for host in view.hosts.values():
        for installed in reversed(host.addons):  # by name, so keepalived is removed before haproxy
            if installed.name not in protected_names and (host.name, installed.name) not in desired:
                yield host, installed.name


def _follows_daemons(changes: Sequence[Change]) -> bool:
    """Return whether these changes lead the probe or haproxy to where daemons listen already."""
    if any(change.action is not Action.UPDATE for change in changes):
        return False
    return all(change.subject.name == monitoring.PROBE for change in changes) or any(
        delta.name.startswith("gateway_") for change in changes for delta in change.differs
    )


def _is_early_start(change: Change, addon: Addon | None) -> bool:
    """Return whether clients lack this add-on, and it needs nothing but a start."""
    if addon is None or not addon.starts_early or change.action is not Action.START:
        return False
    installed = _installed(addon)
    return installed is not None and not installed.running


def _steps(work: Sequence[AddonChange], layout: Layout, facts: Facts) -> Iterator[AddonStep]:
    """Yield a step for the starts that need not wait for Ceph's daemons, and one for the rest."""
    for is_early, part in grouped(work, lambda item: _is_early_start(*item)).items():
        step = _step(part, layout, facts)
        yield replace(step, phase=Phase.ADDON_STARTS) if is_early else step


def _step(work: Sequence[AddonChange], layout: Layout, facts: Facts) -> AddonStep:
    """Build the step that runs the role `addons`, with the variables for each host."""
    hosts: dict[HostName, dict[str, Any]] = {}
    for change, addon in work:
        host = facts.hosts[change.host or HostName("")]
        variables = hosts.setdefault(host.name, {"addons_release": _release(host)})
        if addon:
            variables.setdefault("addons_wanted", []).append(addon.module_input)
        else:
            variables.setdefault("addons_removed", []).append(change.subject.name)
    were_missing = [addon for change, addon in work if addon and change.action is not Action.UPDATE]
    changes = tuple(change for change, _ in work)
    return AddonStep(
        phase=Phase.PROBE_TARGETS if _follows_daemons(changes) else Phase.ADDONS,
        changes=changes,
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host or HostName(""),
        # If our mgr module was missing, a further role requests a restart of the mgrs.
        roles={**orch_backend.mgr_restart_role(were_missing, facts), "addons": {}},
        hosts=hosts,
    )


def is_applied(change: Change, step: AddonStep, facts: Facts) -> bool:
    """Return whether the host has the add-on as this step wanted it, and it serves, or is gone.

    A later plan cannot tell that: it may have the next change of the same add-on, or be blocked.
    """
    host = facts.hosts.get(change.host or HostName(""))
    if host is None or not host.reachable:
        return False
    name, variables = change.subject.name, step.hosts.get(host.name, {})
    installed = next((addon for addon in host.addons if addon.name == name), None)
    if installed is None:
        return name in variables.get("addons_removed", ())
    return not (installed.drifted or installed.not_serving) and any(
        (wanted["name"], wanted["record"]) == (name, installed.config_hash)
        and (not wanted["unit"] or (installed.running and installed.enabled))
        for wanted in variables.get("addons_wanted", ())
    )
