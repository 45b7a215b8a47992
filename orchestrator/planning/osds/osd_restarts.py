"""Restarts running OSDs in batches. Each batch must leave all placement groups active.

A batch lies in one failure domain, which may have several hosts. No list of the restarts is stored.
Instead, each pass finds the OSDs that still run with an old configuration, and checks them again.
"""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.facts import NO_RESTARTS, Cluster, DaemonType, Restarts
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Reason
from orchestrator.planning import gate, ok_to_stop
from orchestrator.planning.context import Context
from orchestrator.planning.osds import lockboxes, osd_canaries
from orchestrator.planning.upgrades import passing_causes
from orchestrator.shared.wording import join_limited

OVERRIDE_ADVICE = (
    "wait, or set spec.continueUpgradeAfterChecksEvenIfNotHealthy to restart them one at a time; "
    "meanwhile clients cannot use such placement groups"
)
"""The advice that users get when `ceph osd ok-to-stop` refuses a restart.

Some clusters never pass this check, for example three OSDs on one host.
"""

_BATCHES_TO_CHOOSE_FROM = 25


@dataclass(frozen=True, slots=True, kw_only=True)
class Round:
    """One round of OSD restarts.

    - `batch`: the OSDs that restart now
    - `restarts`: the progress of the whole rolling restart
    - `next`: the OSDs that are checked with `ceph osd ok-to-stop` afterwards
    - `blocked`, `notices`: why the remaining OSDs wait
    """

    batch: ok_to_stop.Batch = ok_to_stop.EMPTY_BATCH
    restarts: Restarts = NO_RESTARTS
    next: Restarts = NO_RESTARTS
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()


def plan_round(
    context: Context,
    waiting: Sequence[OsdId],
    osd_count: int | None,
    canaries: osd_canaries.CanaryResults,
) -> Round:
    """Decide which of the waiting OSDs restart next.

    `osd_count` is None if the number of OSDs in the cluster is unknown.

    New startup options are first tried on one OSD, the canary. `canaries.allowed_osds` reduces a
    batch to that OSD, and `canaries.blocker` blocks further restarts while a restarted OSD is
    down.
    """
    if not waiting:
        return Round()
    cluster = context.view.cluster
    answers = cluster.ok_to_stop if cluster else None
    policy = ok_to_stop.restart_policy(context.spec, osd_count)
    order = ok_to_stop.sort_for_ok_to_stop(waiting, answers, context.view.restarts.waiting)
    restarts = _restart_progress(context, order, policy.max_parallel)
    stop_gate = gate.Gate(spec=context.spec, view=context.view)
    # An encrypted OSD cannot start again if its lockbox user, which reads the passphrase, is lost.
    blocker = (
        next(lockboxes.lost_reasons(context.view, waiting), None)
        or canaries.blocker(waiting, context.view.namespace)
        or _gate_reason(stop_gate, waiting)
    )
    if blocker:
        return Round(restarts=restarts, blocked=(blocker,))
    batch = ok_to_stop.next_batch(order, answers, policy, restarts.refused_seconds)
    batch = replace(batch, osds=canaries.allowed_osds(batch.osds))
    are_all_refused = bool(batch.refusals) and not batch.passed_ok_to_stop and not batch.check_error
    restarts = replace(restarts, refused=are_all_refused)
    remaining = [osd for osd in order if osd not in batch.osds]
    down = [osd.id for osd in (cluster.osds if cluster else ()) if osd.in_ and not osd.up]
    cause = passing_causes.not_serving_cause(DaemonType.OSD, context.view)
    remedy = _remedy(restarts, policy, down, cause)
    if remedy == OVERRIDE_ADVICE and (pools := _pools_without_spare(cluster)):
        remedy = f"these pools have a min_size that is their size: {pools}. Lower it, "
        remedy += OVERRIDE_ADVICE.removeprefix("wait, ")
    reason = _progress_reason(restarts, batch, remaining, remedy)
    if are_all_refused and policy.force_after_seconds is None:  # or else time ends the wait
        reason = replace(reason, awaits_maintenance=stop_gate.pgs_await_maintenance)
    next_restarts = replace(
        restarts,
        waiting=tuple(remaining),
        asked=_osds_for_next_check(context, remaining, policy.max_parallel),
    )
    progress_notices = (reason,) if batch.osds and remaining else ()
    return Round(
        batch=batch,
        restarts=restarts,
        next=next_restarts if policy.checks_ok_to_stop else NO_RESTARTS,
        blocked=() if batch.osds else (reason,),
        notices=(*progress_notices, *canaries.notices()),
    )


def _restart_progress(context: Context, order: Sequence[OsdId], max_parallel: int) -> Restarts:
    """Return the progress of the rolling restart.

    `begun` lists all OSDs that have needed a restart since the rolling restart began. An OSD on an
    unreachable host is not counted, because nobody knows whether it has restarted.
    """
    unreachable = {name for name, host in context.view.hosts.items() if not host.reachable}
    osds_on_unreachable_hosts = {
        osd.id for osd in (context.known_osds or {}).values() if osd.host in unreachable
    }
    earlier = set(context.view.restarts.begun) - osds_on_unreachable_hosts
    begun = sorted(earlier | set(order))
    seconds = context.view.restarts.refused_seconds
    return Restarts(
        waiting=tuple(order),
        asked=_osds_for_next_check(context, order, max_parallel),
        begun=tuple(begun),
        at_once=max_parallel,
        refused_seconds=seconds,
    )


def _osds_for_next_check(
    context: Context, order: Sequence[OsdId], max_parallel: int
) -> tuple[OsdId, ...] | None:
    """Return the OSDs that the next ok-to-stop check covers, or None if it covers all.

    These are the first ones, and the others of their hosts, so that no host needs two batches.
    Refused OSDs go to the end of `order`, and so each OSD gets its turn.
    """
    count = max(ok_to_stop.ASKED_AT_ONCE, _BATCHES_TO_CHOOSE_FROM * max_parallel)
    if len(order) <= count or not context.known_osds:
        return None
    host_of = {osd.id: osd.host for osd in context.known_osds.values()}
    hosts = {host_of.get(osd) for osd in order[:count]}
    return tuple(osd for osd in order if host_of.get(osd) in hosts)


def _gate_reason(stop_gate: gate.Gate, waiting: Sequence[OsdId]) -> Reason | None:
    """Return the blocker from `gate.py` if none of the waiting OSDs may restart.

    The gate delays each step that stops a daemon which the cluster needs now. An ok-to-stop check
    would then be wasted, because no manifest field overrides that blocker.
    """
    names = [f"osd.{osd}" for osd in waiting]
    blocker = stop_gate.blocker_of_all(names)
    return gate.delay_reason(names, blocker) if blocker else None


def _progress_reason(
    restarts: Restarts,
    batch: ok_to_stop.Batch,
    remaining: Sequence[OsdId],
    remedy: str,
) -> Reason:
    """Report how many OSDs have restarted, and why the remaining OSDs must wait."""
    messages = join_limited(list(_wait_messages(batch, remaining)), separator="; ")
    # Restarts by an earlier process are not known, so at first only the waiting OSDs are counted.
    if len(restarts.waiting) < len(restarts.begun):
        text = f"OSDs restarted so far: {restarts.progress}; {messages}"
    else:
        text = f"OSDs still to restart: {len(restarts.waiting)}; {messages}"
    if batch.osds:
        return Reason(code="RestartsFollow", message=text)
    if batch.check_error:
        text = f"{text} ({batch.check_error}); check the active mgr with `ceph status`"
        return Reason(code="StopCheckUnanswered", message=text, transient=True)
    if batch.refusals:
        text += f"; {remedy}"
    return Reason(code="NotOkToStop", message=text, transient=True)


def _pools_without_spare(cluster: Cluster | None) -> str:
    """Name the pools that stop with any of their OSDs, so that waiting cannot help."""
    pools = (cluster.pools if cluster else None) or ()
    return join_limited([pool.name for pool in pools if 1 < pool.size <= pool.min_size])


def _remedy(
    restarts: Restarts,
    policy: ok_to_stop.RestartPolicy,
    down: Sequence[OsdId],
    temporary_cause: str,
) -> str:
    """Return the advice for a refused restart.

    `temporary_cause` is a temporary reason why OSDs do not serve, or "" if none is known.
    """
    if policy.force_after_seconds is None:
        if down:
            return f"first bring back {format_osd_names(down)}"
        return f"wait while {temporary_cause}" if temporary_cause else OVERRIDE_ADVICE
    minutes = math.ceil((policy.force_after_seconds - restarts.refused_seconds) / 60)
    return (
        f"one of them restarts anyway in {minutes} min, if Ceph does not allow it before "
        "(spec.waitTimeoutForHealthyOSDInMinutes)"
    )


def _wait_messages(batch: ok_to_stop.Batch, remaining: Sequence[OsdId]) -> Iterator[str]:
    yield from (f"osd.{osd}: {batch.refusals[osd]}" for osd in remaining if osd in batch.refusals)
    others = [osd for osd in remaining if osd not in batch.refusals]
    if others and batch.osds:
        yield f"{format_osd_names(others)} will follow when Ceph allows it"
    elif others:
        yield f"Ceph did not say yet whether {format_osd_names(others)} may be stopped"


def format_osd_names(osds: Sequence[OsdId]) -> str:
    return join_limited([f"osd.{osd}" for osd in osds])
