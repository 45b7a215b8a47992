"""Builds the step that removes daemons of any type."""

from collections.abc import Iterator, Sequence

from orchestrator.model.plan import AbsentStep, Change, RemovedDaemon
from orchestrator.planning.context import Context


def steps(
    context: Context, removals: Sequence[tuple[Change, RemovedDaemon]], users: Sequence[str] = ()
) -> Iterator[AbsentStep]:
    """Yield one step that removes the given daemons and the keys of the given Ceph users.

    There is no step if there are no daemons to remove.
    """
    if removals:
        yield AbsentStep(
            changes=tuple(change for change, _ in removals),
            fsid=context.fsid,
            mons=context.mons,
            admin_host=context.admin_host,
            daemons=tuple(daemon for _, daemon in removals),
            users=tuple(users),
        )
