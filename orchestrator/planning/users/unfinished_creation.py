"""Removes the `client.bootstrap-*` users if the creation of a cluster was interrupted.

Ceph creates these users when the mons first form a quorum. Anyone with their keys can
create daemons, so we remove them from a cluster that we create. In an adopted cluster
they stay, because another tool may use them.
"""

from collections.abc import Iterator

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ConfigStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.planning.users import bootstrap_users

BOOTSTRAP_USERS = tuple(
    f"client.bootstrap-{name}" for name in ("mds", "mgr", "osd", "rbd", "rbd-mirror", "rgw")
)


def has_only_run_mons(facts: Facts) -> bool:
    """Return whether we created this cluster, and no mgr or OSD has joined it so far.

    To learn whether a mgr has ever run, we look at the list of available mgr modules. It is
    empty until the first mgr starts, and it stays filled even if that mgr is removed.
    """
    cluster = facts.cluster
    if cluster is None or cluster.failed_queries:
        return False
    if cluster.osds or cluster.mgr_modules.available:
        return False
    # `conf.ours` is "all" if the host's whole ceph.conf comes from us.
    mon_hosts = [host for host, _ in facts.daemons(DaemonType.MON)]
    made_by_us = bool(mon_hosts) and all(host.conf.ours == "all" for host in mon_hosts)
    return made_by_us and all(host.reachable for host in facts.hosts.values())


def steps(context: Context) -> Iterator[ConfigStep]:
    """Yield one step that removes Ceph's bootstrap users.

    The step must run before the first mgr starts.
    """
    cluster = context.view.cluster
    if cluster is None or not has_only_run_mons(context.view):
        return
    leftover_users = [user.entity for user in cluster.auth if user.entity in BOOTSTRAP_USERS]
    if leftover_users:
        reason = "an interrupted creation of the cluster has left it"
        users = (Subject(Noun.USER, user) for user in leftover_users)
        changes = [Change(action=Action.REMOVE, subject=user, reason=reason) for user in users]
        yield bootstrap_users.removal(Phase.SETTINGS, context, changes)
