"""Removes the temporary Ceph users that an interrupted OSD preparation has left behind.

An OSD preparation uses two Ceph users. At its end, it removes `client.bootstrap-osd`
first and `client.ceph-orchestrator-osd` last. So we clean up only if the last user still
exists.

Another tool may have created `client.bootstrap-osd` before we used it. Then we keep this
user and restore its old caps, which we saved in the cluster.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.facts import Owned
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ConfigStep, OsdStep
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.context import Context
from orchestrator.shared.stored import OSD_CLEANER

TEMPORARY_USERS = ("client.bootstrap-osd", OSD_CLEANER)
"""The temporary Ceph users of an OSD preparation, in the order of their removal."""


def steps(context: Context, osd_steps: Sequence[OsdStep]) -> Iterator[ConfigStep]:
    """Yield one step that removes the temporary Ceph users of an interrupted OSD preparation.

    Yield nothing if this plan creates OSDs. The new preparation removes these users anyway.
    """
    cluster = context.view.cluster
    if cluster is None or any(host.devices for step in osd_steps for host in step.hosts):
        return
    users = {user.entity for user in cluster.auth}
    if OSD_CLEANER not in users:
        return
    yield removal(
        Phase.OSD_CLEANUP,
        context,
        [_change(user, cluster.owned) for user in TEMPORARY_USERS if user in users],
    )


def removal(phase: Phase, context: Context, changes: Sequence[Change]) -> ConfigStep:
    """Return the step that removes the Ceph users that are the subjects of `changes`."""
    return ConfigStep(
        phase=phase,
        changes=tuple(changes),
        fsid=context.fsid,
        mons=context.mons,
        admin_host=context.admin_host,
        settings=(),
        removed_users=tuple(change.subject.name for change in changes),
    )


def _change(user: str, owned: Owned) -> Change:
    """Return the plan's line for one user. `owned.users` has the caps that we saved earlier."""
    if user in owned.users:
        caps = ", ".join(f"{service} {cap}" for service, cap in owned.users[user].items())
        reason = f"an interrupted preparation of OSDs has changed its caps; they become {caps}"
        return Change(action=Action.REPAIR, subject=Subject(Noun.USER, user), reason=reason)
    reason = "an interrupted preparation of OSDs has left it"
    return Change(action=Action.REMOVE, subject=Subject(Noun.USER, user), reason=reason)
