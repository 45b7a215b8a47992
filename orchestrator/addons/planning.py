"""Compares the wanted add-ons with the hosts. They come after Ceph's own daemons."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.addons import monitoring, needrestart, orch_backend, virtual_addresses
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.daemon_sets import ports
from orchestrator.model import addon_requests
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.packages import Order
from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts, FoundAddon, HeldPort, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, AddonStep, Change, Layout, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning import firewall, new_daemons
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.options import records
from orchestrator.planning.proposals import NOTHING, Proposal

Work = tuple[Change, Addon | None]
_SOURCES = {
    "ceph-prometheus-alerts": "set ceph_package_repository in the inventory (such as: upstream)",
    **dict.fromkeys(("haproxy", "keepalived"), "enable AppStream on the host"),
}
"""Where Red Hat's family has the packages that are not in EPEL."""


def with_options(objects: Objects, facts: Facts) -> Objects:
    """Add the options of the mgr that add-ons need. Those of the manifest win."""
    cluster, config = objects.cluster, objects.cluster.spec.ceph_config
    if facts.platform.has_services or not (more := dict(monitoring.mgr_options(cluster, facts))):
        return objects
    merged = {**config, "mgr": {**more, **config.get("mgr", {})}}
    spec = cluster.spec.model_copy(update={"ceph_config": merged})
    return replace(objects, cluster=replace(cluster, spec=spec))


def propose(inputs: Inputs) -> Proposal:
    """Propose the steps for the add-ons, and announce those that new daemons will need."""
    objects, layout, view = inputs.objects, inputs.layout, inputs.views.in_service
    ignored = tuple(_without_effect(objects, view))
    if view.platform.has_services or layout.admin_host is None:
        return Proposal(notices=ignored)
    groups = list(_groups(objects, view)) if view.cluster else []
    own = _present_work(layout, groups, objects, view) if view.cluster else NOTHING
    own = replace(own, notices=(*ignored, *own.notices))
    if coming := new_daemons.with_own_ports(inputs.outlook.new_daemons, inputs.spec, layout.mons):
        refused = {name for group in groups if group.refused for name in group.names}
        return _with_later_work(own, refused, objects, new_daemons.with_daemons(view, coming))
    return own


def _groups(objects: Objects, facts: Facts) -> Iterator[Group]:
    """Yield all groups. The new add-ons of one keep their ports from those of the next."""
    promised: dict[HostName, list[HeldPort]] = {}
    for asked in (
        *virtual_addresses.groups(objects, facts),
        *monitoring.groups(objects.cluster, facts),
        orch_backend.group(objects.cluster, facts),
        needrestart.group(facts),
    ):
        yield (group := _with_missing_packages(_with_port_conflicts(asked, promised)))
        for addon in (addon for addon in group.addons if not _found(addon)):
            own = (HeldPort(port=port, daemon=addon.name, listens=False) for port in addon.ports)
            promised.setdefault(addon.host.name, []).extend(own)


def _with_later_work(
    own: Proposal, refused: Collection[str], objects: Objects, view: View
) -> Proposal:
    """Add the changes and refusals that a later plan will have. `view` has the new daemons."""
    groups = [group for group in _groups(objects, view) if group.names[0] not in refused]
    work = (change for group in groups for part in _work(view, group) for change, _ in part)
    switches = () if view.cluster else orch_backend.switches(objects.cluster, view)
    now = (change for step in own.steps for change in step.changes)
    listed = {(change.subject, change.host) for change in (*now, *own.later)}
    later = (change for change in (*work, *switches) if (change.subject, change.host) not in listed)
    blocked = (why for group in groups for why in group.refused)
    notices = (notice for group in groups for notice in _closed_ports(group))
    return replace(
        own,
        later=(*own.later, *later),
        blocked=(*own.blocked, *blocked),
        notices=(*own.notices, *(notice for notice in notices if notice not in own.notices)),
    )


def _present_work(
    layout: Layout, groups: Sequence[Group], objects: Objects, view: View
) -> Proposal:
    removals = list(_removals(groups, objects, view))
    # A step for each group, so that one which fails holds up no other.
    parts = [(removals, []), *(_work(view, group) for group in groups)]
    steps = [_step(now, layout, view) for now, _ in parts if now]
    return Proposal(
        steps=(*steps, *orch_backend.steps(objects.cluster, layout, view)),
        later=tuple(change for _, later in parts for change, _ in later),
        package_queries=dict(_queries(groups, view)),
        blocked=tuple(why for group in groups for why in group.refused or _outages(view, group)),
        notices=tuple(notice for group in groups for notice in _closed_ports(group)),
    )


def _without_effect(objects: Objects, facts: Facts) -> Iterator[Reason]:
    children = ((one.key.kind, one.annotations) for one in objects.children)
    for kind, annotations in (("CephCluster", objects.cluster.annotations), *children):
        for name in (name for name in annotations if name in addon_requests.KINDS):
            if facts.platform.has_services or kind not in addon_requests.KINDS[name]:
                text = f"{name} has no effect on this {kind}; it is for a "
                text += f"{' or '.join(addon_requests.KINDS[name])} on hosts"
                yield Reason(code="AnnotationIgnored", message=text)


def _found(addon: Addon) -> FoundAddon | None:
    return next((one for one in addon.host.addons if one.name == addon.name), None)


def _is_usable(view: View, host: Host) -> bool:
    return host.reachable and not any(view.turn(host, daemon).rest for daemon in host.daemons)


def _with_port_conflicts(group: Group, promised: Mapping[HostName, Sequence[HeldPort]]) -> Group:
    conflicts = [
        ports.in_use(addon.host, addon.name, held, _port_field(addon, held.port))
        for addon in group.addons
        for found in [_found(addon)]
        for held in (*addon.host.held_ports, *promised.get(addon.host.name, ()))
        if held.port in addon.ports and not (found and found.running and held.port in found.ports)
    ]
    return replace(group, addons=(), refused=conflicts) if conflicts else group


def _port_field(addon: Addon, port: int) -> str:
    """Name where a port is set. Those of monitoring are fixed, so only its rival's can change."""
    fields = {"port": addon_requests.PORT, "secure_port": addon_requests.SECURE_PORT}
    return next((fields[key] for key in fields if addon.shown.get(key) == port), "the manifest")


def _queries(groups: Sequence[Group], view: View) -> Iterator[tuple[HostName, Order]]:
    """Ask for the packages of new add-ons on Red Hat's family, whose own repositories lack most.

    Debian and Ubuntu have all. An upgrade needs the hosts' one answer for Ceph's own packages.
    """
    new = (one for group in groups for one in group.addons if one.packages and not _found(one))
    for name, addons in grouped(() if view.upgrade else new, lambda one: one.host.name).items():
        host = view.hosts[name]
        if _is_usable(view, host) and host.packages.manager == "dnf" and not host.packages.offers:
            others = tuple(sorted({package for one in addons for package in one.packages}))
            yield name, Order(names=(), others=others, release=_release(host))


def _release(host: Host) -> str:
    return host.ceph_version.partition("-")[0]


def _with_missing_packages(group: Group) -> Group:
    missing = [
        Reason(code="PackageUnavailable", host=addon.host.name, message=text)
        for addon in group.addons
        if (text := _missing_text(addon))
    ]
    return replace(group, addons=(), refused=missing) if missing else group


def _missing_text(addon: Addon) -> str:
    offers = addon.host.packages.offers
    names = [name for name in addon.packages if offers and name in offers.missing]
    remedies = dict.fromkeys(_SOURCES.get(name, "enable EPEL on the host") for name in names)
    text = f"no repository has {', '.join(names)} for {addon.name}; {', and '.join(remedies)}"
    return text if names else ""


def _work(view: View, group: Group) -> tuple[list[Work], list[Work]]:
    """Return the work for the next step, and what follows."""
    due = [
        (change, one)
        for one in group.addons
        if _is_usable(view, one.host) and (change := _change(one))
    ]
    early: list[Work] = [(change, addon) for change, addon in due if not addon.late]
    late: list[Work] = [(change, addon) for change, addon in due if addon.late]
    if early or any(addon.host.failed_in_run for addon in group.addons):
        return early, late
    return late, []


def _change(addon: Addon) -> Change | None:
    found, subject = _found(addon), Subject(Noun.SERVICE, addon.name)
    change = Change(
        action=Action.CREATE, subject=subject, host=addon.host.name, reason=addon.reason
    )
    news = addon.news and f"; {addon.news}"
    if found is None:
        packages = f"; from the package {' and '.join(addon.packages)}" if addon.packages else ""
        return replace(change, reason=f"{addon.reason}{packages}{news}")
    if found.record != addon.record:
        text, differs = records.compare(addon.record, found.described)
        return replace(change, action=Action.UPDATE, reason=text + news, differs=differs)
    if found.drifted:
        return replace(change, action=Action.REPAIR, reason="; ".join(found.drifted))
    if addon.unit and not (found.running and found.enabled):
        state = "not enabled" if found.running else found.state_text()
        return replace(
            change, action=Action.START, reason=f"{supervisor.addon_unit(addon.name)} is {state}"
        )
    return firewall.open_ports_change(addon.host, addon.name, _closed(addon))


def _closed(addon: Addon) -> tuple[str, ...]:
    return firewall.blocked_ports(addon.host, [f"{port}/tcp" for port in addon.ports])


def _closed_ports(group: Group) -> Iterator[Reason]:
    for addon in group.addons:
        if not addon.host.firewall_managed and (closed := _closed(addon)):
            yield firewall.closed_ports_notice(addon.host, closed, f"{addon.name} is served")


def _outages(view: View, group: Group) -> Iterator[Reason]:
    yield from group.outages
    for addon in (addon for addon in group.addons if _is_usable(view, addon.host)):
        if (found := _found(addon)) and found.not_serving:
            text = f"{addon.name} runs and does not serve: {found.not_serving}"
            yield Reason(code="NotServing", host=addon.host.name, message=text, transient=True)


def _removals(groups: Sequence[Group], objects: Objects, view: View) -> Iterator[Work]:
    held = {name for group in groups if group.refused for name in group.names}
    held |= virtual_addresses.of_unlisted(objects, view)
    placed = {(addon.host.name, addon.name) for group in groups for addon in group.addons}
    for host in (host for host in view.hosts.values() if _is_usable(view, host)):
        for found in reversed(host.addons):  # by name, so an address goes before its proxy
            if found.name not in held and (host.name, found.name) not in placed:
                subject, why = (
                    Subject(Noun.SERVICE, found.name),
                    "the manifest does not ask for it here",
                )
                yield (
                    Change(action=Action.REMOVE, subject=subject, host=host.name, reason=why),
                    None,
                )


def _step(work: Sequence[Work], layout: Layout, facts: Facts) -> AddonStep:
    hosts: dict[HostName, dict[str, Any]] = {}
    for change, addon in work:
        host = facts.hosts[change.host or HostName("")]
        own = hosts.setdefault(host.name, {"addons_release": _release(host)})
        if addon:
            own.setdefault("addons_wanted", []).append(addon.entry)
        else:
            own.setdefault("addons_removed", []).append(change.subject.name)
    return AddonStep(
        changes=tuple(change for change, _ in work),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host or HostName(""),
        roles={**orch_backend.restarts([addon for _, addon in work if addon], facts), "addons": {}},
        hosts=hosts,
    )
