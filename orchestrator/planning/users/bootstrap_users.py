"""Removes temporary Ceph users that remain after an interrupted OSD preparation.

While we prepare OSDs, we use `client.bootstrap-osd` and `client.ceph-orchestrator-osd`.
Normally we remove both at the end, in that order. So if `client.ceph-orchestrator-osd`
still exists, a preparation was interrupted. Only then do we clean up.

`client.bootstrap-osd` may have existed before, for another tool. In that case it stays
and gets back its old caps, which we saved in the cluster.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.facts import Owned
from orchestrator.model.plan import Action, Change, ConfigStep, OsdStep
from orchestrator.planning.context import Context

OURS = "client.ceph-orchestrator-osd"
SHORT_LIVED = ("client.bootstrap-osd", OURS)
"""The temporary Ceph users of an OSD preparation, in the order of their removal."""


def steps(context: Context, osd_steps: Sequence[OsdStep]) -> Iterator[ConfigStep]:
    """Yield one step that removes the temporary Ceph users of an interrupted OSD preparation.

    There is no step if OSDs are created now, because their preparation removes these users at its
    end.
    """
    cluster = context.facts.cluster
    if cluster is None or any(host.devices for step in osd_steps for host in step.hosts):
        return
    users = {one.entity for one in cluster.auth}
    if OURS not in users:
        return
    left = tuple(user for user in SHORT_LIVED if user in users)
    yield ConfigStep(
        changes=tuple(_change(user, cluster.owned) for user in left),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        settings=(),
        removed_users=left,
    )


def _change(user: str, owned: Owned) -> Change:
    if user in owned.users:
        caps = ", ".join(f"{service} {cap}" for service, cap in owned.users[user].items())
        reason = f"an interrupted preparation of OSDs has changed its caps; they become {caps}"
        return Change(action=Action.REPAIR, subject=f"user {user}", reason=reason)
    reason = "an interrupted preparation of OSDs has left it"
    return Change(action=Action.REMOVE, subject=f"user {user}", reason=reason)
