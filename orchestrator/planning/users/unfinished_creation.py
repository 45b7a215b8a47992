"""Removes unused Ceph users after an interrupted creation of a cluster.

Ceph creates the users `client.bootstrap-*` with the first quorum. Their keys can create daemons, so
we remove these users when we create a cluster. In any other cluster they stay, because another tool
may use them.
"""

from collections.abc import Iterator

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.plan import Action, Change, ConfigStep
from orchestrator.planning.context import Context

BOOTSTRAP_USERS = tuple(
    f"client.bootstrap-{name}" for name in ("mds", "mgr", "osd", "rbd", "rbd-mirror", "rgw")
)


def has_only_run_mons(facts: Facts) -> bool:
    """Return whether we created this cluster, and no mgr or OSD has joined it so far.

    An empty list of available mgr modules shows that no mgr has ever run: the mons get this list
    from the first mgr, and keep it even if that mgr is removed.
    """
    cluster = facts.cluster
    if cluster is None or cluster.unanswered or cluster.osds or cluster.mgr_modules.available:
        return False
    made_by_us = {host.conf.ours for host, _ in facts.daemons(DaemonType.MON)} == {"all"}
    return made_by_us and all(host.reachable for host in facts.hosts.values())


def steps(context: Context) -> Iterator[ConfigStep]:
    """Yield one step that removes Ceph's bootstrap users.

    The step must run before the first mgr starts.
    """
    cluster = context.facts.cluster
    if cluster is None or not has_only_run_mons(context.facts):
        return
    if left := tuple(one.entity for one in cluster.auth if one.entity in BOOTSTRAP_USERS):
        reason = "an interrupted creation of the cluster has left it"
        yield ConfigStep(
            changes=tuple(
                Change(action=Action.REMOVE, subject=f"user {user}", reason=reason) for user in left
            ),
            fsid=context.fsid,
            mons=context.mons,
            admin_host=context.admin_host,
            settings=(),
            removed_users=left,
        )
