"""The gate's rules for the admin's terms: which changes wait for approval, hours or a limit.

Only an edit waits, and only if it costs something: it restarts a daemon that serves, moves data or
a virtual IP, or destroys. Repairs, mon failover, budgets, and what a command such as `osd remove`
has asked for never wait. A planner that chooses between daemons asks `blocker` too, to pick one
that may go.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from orchestrator.model import certificates, descriptions, terms
from orchestrator.model.daemons import overview, roster, supervisor
from orchestrator.model.derived import derived, grouped
from orchestrator.model.descriptions import CLUSTER, label
from orchestrator.model.facts import DaemonType
from orchestrator.model.formats.times import timestamp
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    AddonStep,
    Approval,
    Change,
    ConfigStep,
    DecommissionStep,
    KeyStep,
    MgrStep,
    OsdStep,
    Plan,
    Reason,
    Step,
)
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.model.subjects import Noun
from orchestrator.model.view import View
from orchestrator.planning import step_edits
from orchestrator.shared.wording import format_bytes, join_limited, pluralize

_EXPIRY_WARNING = timedelta(days=14)  # as the alert CephCertificateExpires
_TENANTS_DATA = frozenset({Noun.BUCKET, Noun.BUCKET_CLAIM})
_ADDRESS_SETTINGS = frozenset({"address", "port", "secure_port"})
_SHOWN_CHANGES = 4
_EDITS_COME_ALONG = ". The upgrade brings the waiting edits of its daemons along, even later ones"


def blocker(view: View, change: Change) -> Reason | None:
    """Return why the admin's terms, or the newer files of another writer, hold this change back."""
    if not view.terms:
        return None
    if view.terms.without_quorum:
        return view.terms.without_quorum if _restarts_running_mon(view, change) else None
    # An upgrade has asked the terms before it chose this daemon. To hold it for an edit would leave
    # the cluster on two versions, so its approval says that edits come along.
    if (conflict := _conflict(view, change)) or change.action is Action.UPGRADE:
        return conflict
    signature = terms.signature(change)
    if _restarts_daemon(view, change):
        return (
            view.terms.lacks_approval(signature)
            or view.terms.outside_limit(_hosts(view).get(change.stops, change.host))
            or view.terms.outside_hours()
        )
    if restarts_mgrs(view, change):
        limits = (view.terms.outside_limit(host.name) for host, _ in view.daemons(DaemonType.MGR))
        return (
            view.terms.lacks_approval(signature)
            or next(filter(None, limits), None)
            or view.terms.outside_hours()
        )
    is_costly = _moves(view, change) or _destroys(view, change) or _moves_address(view, change)
    return view.terms.lacks_approval(signature) if is_costly else None


def _conflict(view: View, change: Change) -> Reason | None:
    """Older files may only start a daemon that needs none of their settings."""
    conflicts = view.terms.conflicts
    is_plain_start = change.action is Action.START and not change.edited_settings
    if is_plain_start and change.subject.noun in {DaemonType.MON, DaemonType.MGR, DaemonType.OSD}:
        return None
    return conflicts.get(CLUSTER) or conflicts.get(label(change.object))


def _restarts_daemon(view: View, change: Change) -> bool:
    """Return whether it is an edit's restart. A repair's restart would bring an edit along."""
    is_edit = (
        change.action is Action.UPDATE
        or (change.action is Action.REPAIR and change.differs)
        or (change.action is Action.RESTART and change.edited_settings)
    )
    return bool(
        is_edit and change.stops and not change.takes_over
    ) and change.stops not in _cannot_wait(view)


def _restarts_running_mon(view: View, change: Change) -> bool:
    """Return whether an edit restarts a mon that has a process, and so may be in a quorum."""
    return _restarts_daemon(view, change) and any(
        mon.name == change.stops and mon.running and not supervisor.awaits_process(host, mon)
        for host, mon in view.daemons(DaemonType.MON)
    )


def restarts_mgrs(view: View, change: Change) -> bool:
    """Return whether all mgrs restart for it, although it names none of them."""
    if view.cluster is None or not view.cluster.mgr.available:
        return False
    if change.subject == terms.DASHBOARD_CERTIFICATE:  # the first one is loaded without a restart
        return bool(view.cluster.dashboard and view.cluster.dashboard.certificate)
    is_switch = change.action in {Action.ENABLE, Action.DISABLE, Action.RESTART}
    return is_switch and change.subject.noun is Noun.MGR_MODULE


def _moves(view: View, change: Change) -> bool:
    """Return whether it moves data. An OSD that takes the place of another is a repair."""
    if view.cluster is None or not step_edits.has_data(view.cluster):
        return view.terms.is_saved_plan and change.action is Action.PREPARE
    if change.action is not Action.PREPARE:
        return bool(change.moves) and not isinstance(change.subject.noun, DaemonType)
    if change.moves:
        return not all("osd" in edit for edit in change.moves)
    return not any(request.claim and not request.done for request in view.requests.osds.values())


def _moves_address(view: View, change: Change) -> bool:
    """Return whether it takes a virtual IP or its port from clients. A renewal must not wait.

    Nor must a host that has missed a new address: it would be a second active NFS server.
    """
    program, _, service = change.subject.name.partition(".")
    installed = roster.installed_virtual_ips(view).get(service, ())
    moves = (
        delta.name in _ADDRESS_SETTINGS and delta.was != "0"
        for delta in change.differs
        if delta.wanted not in installed
    )
    return (
        change.subject.noun is Noun.SERVICE
        and program in {"haproxy", "keepalived"}
        and any(moves)
        and (change.action is Action.REMOVE or not _is_renewed(view, service))
    )


def _is_renewed(view: View, service: str) -> bool:
    return any(name.rpartition(".")[0] == service for name in _expiring_gateways(view))


def _destroys(view: View, change: Change) -> bool:
    if change.action is Action.REBUILD:  # without a request, the manifest asks for it
        return not (view.requests.rebuild and view.requests.rebuild.uuids)
    nouns = {subject.noun for subject in change.subject.lineage}
    return change.destroys and DaemonType.OSD not in nouns and not nouns & _TENANTS_DATA


@derived
def _cannot_wait(view: View) -> frozenset[str]:
    """Return the daemons that an edit may mend: they do not serve, or their certificate ends."""
    idle = {
        f"{kind}.{daemon_id}"
        for kind, serving in overview.serving(view).items()
        for daemon_id, serves in serving.items()
        if not serves
    }
    idle -= {daemon.name for _, daemon in view.daemons(DaemonType.RGW) if daemon.ready_pods}
    return frozenset(idle | _expiring_gateways(view))


def _expiring_gateways(view: View) -> set[str]:
    expiring = _expiring_secrets(view)
    return {
        gateway.name
        for _, gateway in view.daemons(DaemonType.RGW)
        if {gateway.served_secret, gateway.hashed_settings.get(certificates.OF_GATEWAY)} & expiring
    }


def _expiring_secrets(view: View) -> set[str]:
    """Return the Secrets whose served certificate ends soon, and has a successor.

    A Secret that the facts lack has left the manifest, where another has taken its place.
    """
    soon = timestamp(view.terms.now + _EXPIRY_WARNING) if view.terms.now else ""
    given = certificates.by_secret(view)
    return {
        secret
        for secret, end in certificates.expiries(view).items()
        if end < soon and (secret not in given or given[secret].expires > end)
    }


@derived
def _hosts(view: View) -> Mapping[str, HostName]:
    return {daemon.name: host.name for host in view.hosts.values() for daemon in host.daemons}


def split(step: Step, view: View) -> tuple[Step | None, dict[Change, Reason]]:
    """Return the part of the step that may run now, and why each of its other changes waits."""
    waiting = {change: why for change in step.changes if (why := _in_step(view, step, change))}
    if not waiting:
        return step, {}
    # New OSDs and new weights can be left out, so that the repairs in their step go on.
    if isinstance(step, OsdStep | ConfigStep) and all(change.moves for change in waiting):
        map_edits = [edit for change in waiting for edit in change.moves]
        return next(iter(step_edits.without([step], map_edits)), None), waiting
    return None, waiting


def _in_step(view: View, step: Step, change: Change) -> Reason | None:
    if not view.terms or step.phase in {Phase.BUDGETS, Phase.LATE_HOSTS}:
        return None
    if isinstance(step, AddonStep) and view.terms.conflicts:  # they follow from all objects
        return next(iter(view.terms.conflicts.values()))
    is_rotation = isinstance(step, KeyStep) and step.phase is Phase.KEYS
    if is_rotation and (step.stops or change.action is Action.ROTATE):
        # A key that needs no restart, such as the admin's, cannot be taken back either.
        hours = view.terms.outside_hours() if step.stops else None
        return _conflict(view, change) or view.terms.lacks_approval(terms.ROTATION) or hours
    is_renewal = isinstance(step, MgrStep) and step.dashboard and step.dashboard.chain
    if is_renewal and certificates.DASHBOARD in _expiring_secrets(view):
        return _conflict(view, change)
    if isinstance(step, DecommissionStep) and not _destroys(view, change):
        # A command has asked for it. But older files must not destroy what they cannot recreate.
        return view.terms.conflicts.get(CLUSTER) if _is_being_rebuilt(view, change) else None
    return blocker(view, change)


def _is_being_rebuilt(view: View, change: Change) -> bool:
    requests = (request for request in view.requests.osds.values() if not request.done)
    osds = {request.name for request in requests if request.goal is OsdGoal.REPLACE and request.zap}
    return change.action is Action.REBUILD or not osds.isdisjoint(change.subject.lineage)


def explain(plan: Plan, view: View, waiting: Sequence[tuple[Step, Change, Reason]]) -> Plan:
    """Return the plan with one reason for each conflict, and for each plan that awaits approval.

    `waiting` has the changes that the gate has held back. The planners have postponed others.
    """
    if not view.terms:
        return plan
    unapproved = [
        (terms.ROTATION if isinstance(step, KeyStep) else terms.signature(change), change)
        for step, change, why in waiting
        if why.code == terms.APPROVAL
    ]
    unapproved += [
        (terms.signature(change), change)
        for change in plan.postponed
        if _restarts_daemon(view, change)
        or _moves_address(view, change)
        or change.action is Action.REBUILD
        if (why := blocker(view, change)) and why.code == terms.APPROVAL
    ]
    approvals = tuple(_approvals(plan, view, list(dict.fromkeys(unapproved))))
    reasons = (
        *dict.fromkeys(view.terms.conflicts.values()),
        *(approval.reason for approval in approvals),
    )
    resources = {
        key: replace(
            resource,
            blocked=(
                *(approval.reason for approval in approvals if label(key) in approval.signatures),
                *_other_reasons(resource.blocked),
            ),
        )
        for key, resource in plan.resources.items()
    }
    pauses = [plan.replan_seconds]
    if view.terms.now and (start := view.terms.next_hours):
        pauses.append((start - view.terms.now).total_seconds())
    return replace(
        plan,
        blocked=(*reasons, *_other_reasons(plan.blocked)),
        approvals=approvals,
        resources=resources,
        replan_seconds=min(filter(None, pauses), default=None),
    )


def _other_reasons(reasons: Iterable[Reason]) -> Iterator[Reason]:
    return (why for why in reasons if why.code not in {terms.APPROVAL, terms.CONFLICT})


def _approvals(plan: Plan, view: View, changes: list[tuple[str, Change]]) -> Iterator[Approval]:
    """Yield the plans that wait. The operator plans its resources apart from the CephCluster."""
    groups = dict(
        grouped(changes, lambda pair: bool(pair[1].object and view.platform.has_api_server))
    )
    upgrade = terms.upgrade_signature(plan.upgrade.target) if plan.upgrade else ""
    if upgrade and view.terms.lacks_approval(upgrade):
        groups.setdefault(False, [])
    else:
        upgrade = ""
    for of_resources, group in sorted(groups.items()):
        is_upgrade = bool(upgrade) and not of_resources
        pairs = {(label(change.object), signature) for signature, change in group}
        pairs |= {(CLUSTER, upgrade)} if is_upgrade else set()
        by_label = grouped(sorted(pairs), lambda pair: pair[0])
        signatures = {name: tuple(pair[1] for pair in by_label[name]) for name in by_label}
        versions = {name: view.terms.versions.get(name, "") for name in signatures}
        # With the earlier plans in its id, an old annotation cannot approve the same edit again.
        earlier = [
            record.plan for name in signatures if (record := view.requests.approved.get(name))
        ]
        plan_id = f"p{descriptions.digest([signatures, versions, earlier])[:8]}"
        shown = [change for _, change in group]
        text = _describe(plan, view, shown, is_upgrade=is_upgrade)
        yield Approval(
            id=plan_id,
            signatures=signatures,
            versions=versions,
            reason=Reason(code=terms.APPROVAL, message=_request(view, plan_id, text)),
        )


def _request(view: View, plan_id: str, text: str) -> str:
    if view.terms.is_saved_plan:
        return f"the saved plan does not show this: {text}. Save and read a new plan"
    return (
        f"the plan {plan_id} waits for approval: {text}. To approve it, run `orchestrator approve "
        f"{plan_id}`, or set the annotation {terms.APPROVED_PLAN}={plan_id}"
    )


def _describe(plan: Plan, view: View, changes: Sequence[Change], *, is_upgrade: bool) -> str:
    """Say what the changes cost, and then what they are. Equal changes are named together."""
    costs = list(_costs(plan, view, changes))
    if is_upgrade and plan.upgrade:
        daemons = pluralize(sum(part.left for part in plan.upgrade.parts), "daemon")
        sources = " and ".join(plan.upgrade.sources)
        costs.insert(0, f"upgrades {daemons} from Ceph {sources} to {plan.upgrade.target}")
    lines = [
        f"{action} {join_limited([change.subject for change in alike])}: {reason}"
        for (action, reason), alike in grouped(
            changes, lambda change: (change.action, change.reason)
        ).items()
    ]
    details = f" ({join_limited(lines, _SHOWN_CHANGES, '; ')})" if lines else ""
    if risks := [change.warning for change in changes if change.risk]:
        details += f". Warning: {join_limited(risks, _SHOWN_CHANGES, '; ')}"
    return f"it {', '.join(costs)}{details}{_EDITS_COME_ALONG if is_upgrade else ''}"


def _costs(plan: Plan, view: View, changes: Sequence[Change]) -> Iterator[str]:
    restarted = {change.stops for change in changes if change.stops}
    if restarted:
        yield f"restarts {pluralize(len(restarted), 'daemon')}"
    if any(change.action is Action.ROTATE for change in changes):
        yield "rotates keys"
    if any(restarts_mgrs(view, change) for change in changes):
        yield "restarts all mgrs"
    if any(_moves(view, change) for change in changes):
        forecast = plan.forecast or (view.cluster.forecast if view.cluster else None)
        moved = sum(pool.moved_bytes for pool in forecast.pools) if forecast else 0
        yield f"moves {format_bytes(moved) if forecast and forecast.pools else 'data'}"
    if any(_moves_address(view, change) for change in changes):
        yield "changes the address of clients"
    if destroyed := [change.subject for change in changes if _destroys(view, change)]:
        yield f"DESTROYS {join_limited(destroyed)}"
