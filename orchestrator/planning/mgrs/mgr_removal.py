"""Chooses and removes the extra mgrs if there are more than the manifest asks for."""

from collections.abc import Iterator

from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import AbsentStep, Action, Change, Remains, RemovedDaemon
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.mgrs import mgrs


def mgr_steps(context: Context) -> Iterator[AbsentStep]:
    """Yield one step that removes the extra mgrs, if there are more than `spec.mgr.count`.

    To choose which mgrs stay, we must see all mgrs. So there is no step in these cases:
    - Ceph did not answer the query for its mgrs.
    - An unreachable host may have a mgr.
    """
    cluster = context.facts.cluster
    if cluster is None or "mgr" in cluster.unanswered or mgrs.ids_on_unreachable_hosts(context):
        return
    count = context.spec.mgr.count
    found = sorted(mgrs.existing(context), key=lambda one: _keep_priority(context, one[1]))
    gone = [(host, mgr) for host, mgr in found[count:] if not host.skipped]
    staying = {mgr.name for host, mgr in found if (host, mgr) not in gone}
    yield from daemon_removal.steps(
        context,
        [
            (_change(context, host, mgr, len(found)), _daemon_to_remove(host, mgr))
            for host, mgr in gone
        ],
        users=[mgr.name for _, mgr in gone if mgr.name not in staying],
    )


def _keep_priority(context: Context, mgr: Daemon) -> tuple[bool, bool, bool, int, str]:
    """Return the sort key that puts the mgrs to keep first, and the mgrs to remove last.

    The order is: the active mgr, other running mgrs, stopped mgrs, evicted mgrs.
    """
    active = context.facts.cluster.mgr.active if context.facts.cluster else ""
    return (
        mgr.id in mgrs.evicted_mgrs(context),
        mgr.id != active,
        not mgr.running,
        len(mgr.id),
        mgr.id,
    )


def _change(context: Context, host: Host, mgr: Daemon, existing: int) -> Change:
    _, why = mgrs.evicted_mgrs(context).get(mgr.id, ("", ""))
    reason = why or f"{existing} exist, {context.spec.mgr.count} wanted"
    return Change(action=Action.REMOVE, subject=mgr.subject, host=host.name, reason=reason)


def _daemon_to_remove(host: Host, mgr: Daemon) -> RemovedDaemon:
    """Describe the removal of a mgr and its data.

    Nothing of value is lost: the data is only the mgr's key, which is deleted from Ceph too.
    """
    return RemovedDaemon(type=mgr.type, id=mgr.id, host=host.name, data=Remains.DELETE)
