"""Chooses and removes the extra mgrs if there are more than the manifest asks for."""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.facts import Daemon, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, DataPolicy
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.mgrs import mgrs


def mgr_steps(context: Context) -> Iterator[AbsentStep]:
    """Yield one step that removes the extra mgrs, if there are more than `spec.mgr.count`.

    To choose which mgrs stay, we must see all mgrs. So there is no step in these cases:
    - Ceph did not answer the query for its mgrs.
    - An unreachable host may have a mgr.
    """
    cluster = context.view.cluster
    if cluster is None or "mgr" in cluster.failed_queries or mgrs.ids_on_unreachable_hosts(context):
        return
    count = context.spec.mgr.count
    by_priority = sorted(
        mgrs.existing(context), key=lambda placed: _keep_priority(context, placed[1])
    )
    # A second mgr with the same name is removed first. If it stayed, too few names would be left.
    first_by_id: dict[str, tuple[Host, Daemon]] = {}
    for host, mgr in by_priority:
        first_by_id.setdefault(mgr.id, (host, mgr))
    by_priority.sort(key=lambda placed: placed not in first_by_id.values())
    # A host is `skipped` for the rest of this run if a task has failed there.
    surplus = [(host, mgr) for host, mgr in by_priority[count:] if not host.skipped]
    staying = {mgr.name for host, mgr in by_priority if (host, mgr) not in surplus}
    if surplus:
        evictions = {mgr_id: why for mgr_id, (_, why) in mgrs.evicted_mgrs(context).items()}
        too_many = f"{len(by_priority)} exist, {count} wanted"
        removals = [(host, mgr, evictions.get(mgr.id) or too_many) for host, mgr in surplus]
        data = DataPolicy.DELETE  # a mgr's only data is its key, which is deleted from Ceph too
        step = daemon_removal.step(
            Phase.MGRS, removals, data, context.fsid, context.mons, context.admin_host
        )
        # `users` are the Ceph users to delete. If a mgr with the same name stays on another host,
        # it still needs its user.
        yield replace(step, users=tuple(mgr.name for _, mgr in surplus if mgr.name not in staying))


def _keep_priority(context: Context, mgr: Daemon) -> tuple[bool, bool, bool, int, str]:
    """Return the sort key that puts the mgrs to keep first, and the mgrs to remove last.

    The order is: the active mgr, other running mgrs, stopped mgrs, evicted mgrs (those that must
    leave their host).
    """
    active = context.view.cluster.mgr.active if context.view.cluster else ""
    return (
        mgr.id in mgrs.evicted_mgrs(context),
        mgr.id != active,
        not mgr.running,
        len(mgr.id),
        mgr.id,
    )
