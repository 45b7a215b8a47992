"""Removes Ceph users that an interrupted preparation of OSDs has left.

A preparation creates two users, and removes them at the end. One of them, `client.bootstrap-osd`,
may also belong to whoever made the cluster. So it is only touched if our own user exists too: a
preparation creates both together, and removes ours last. If `client.bootstrap-osd` existed before
the preparation, it is not removed, but gets its old caps back. The cluster has stored them.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.facts import Owned
from orchestrator.model.plan import Action, Change, ConfigStep, OsdStep
from orchestrator.planning.context import Context

OURS = "client.ceph-orchestrator-osd"
SHORT_LIVED = ("client.bootstrap-osd", OURS)
"""The users that exist only during a preparation of OSDs, in the order in which they are removed.
"""


def steps(context: Context, osd_steps: Sequence[OsdStep]) -> Iterator[ConfigStep]:
    """One step that removes users which an interrupted preparation of OSDs has left.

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
