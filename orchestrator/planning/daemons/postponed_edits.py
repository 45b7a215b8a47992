"""Reports daemons that differ from their manifest, but must not be changed now.

An upgrade, a maintenance or the label `do-not-reconcile` makes the planners skip a daemon. Without
a reason in the plan, its resource would count as up to date.

A daemon is skipped while it is suspended, or pinned to its version.
"""

from collections.abc import Callable, Iterable, Iterator

from orchestrator.model.daemons.directive import Directive, Suspension
from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.planning.options import config_hashes

UPGRADE_ORDER = "it must keep its version until its turn in the upgrade of Ceph"
STALE_SUFFIX = ".stale"
"""The suffix of the config hash of a pod that lacks settings of the CephCluster."""


def reasons(daemon: Daemon, directive: Directive, record: str) -> Iterator[Reason]:
    """Yield a reason if the daemon needs a change that its directive forbids.

    `record` is the config hash that the manifest asks for.
    """
    if (cause := cause_of(directive)) and (change := _needed_change(daemon, record, directive)):
        yield reason(f"{daemon.name} ({change})", cause)


def suspended_daemon_reasons(
    view: View, kind: DaemonType, record_of: Callable[[Host, Daemon], str]
) -> Iterator[Reason]:
    """Yield the reasons for the suspended daemons of one type, such as mons.

    `record_of` returns the config hash that the manifest asks for.

    Mons, mgrs and OSDs that wait for their turn in an upgrade are reported by that upgrade.
    """
    for host, daemon in view.daemons(kind):
        directive = view.directive(host, daemon)
        if directive.suspension and daemon.config_hash:
            yield from reasons(daemon, directive, record_of(host, daemon))


def cause_of(directive: Directive) -> str:
    """Return why a daemon with this directive must not be changed now, or ""."""
    return directive.suspension or (UPGRADE_ORDER if directive.is_pinned else "")


def reason(subject: str, cause: str) -> Reason:
    """Return the message that the change of `subject` is postponed."""
    text = f"the change of {subject} waits, because {cause}"
    return Reason(
        code="RestartWaits",
        message=text,
        transient=True,
        awaits_upgrade=cause == UPGRADE_ORDER,
        awaits_maintenance=cause == Suspension.MAINTENANCE,
    )


def repairs(daemons: Iterable[Daemon], blockers: Iterable[Reason]) -> Iterator[Reason]:
    """Yield a reason for each damaged daemon of a resource whose manifest is refused.

    A repair would apply that manifest, so it waits too. Clients may be without service meanwhile.
    """
    if all(blocker.is_harmless for blocker in blockers):
        return
    for daemon in daemons:
        damage = ", ".join(daemon.drifted)
        if not damage and not daemon.running:
            damage = "it does not run"
        if damage:
            text = f"{daemon.name} needs a repair ({damage}), which waits until its manifest can be"
            yield Reason(code="RestartWaits", message=f"{text} applied; correct or undo the edit")


def _needed_change(daemon: Daemon, record: str, directive: Directive) -> str:
    """Describe how the daemon differs from its manifest, or return "" if it does not.

    `daemon.stale` says why its pod is outdated although the hash is unchanged. `pod_settings` is
    set if settings of the CephCluster are the cause. `drifted` lists our configuration files that
    are missing or were changed.
    """
    # An admin may edit the files of a suspended daemon by hand.
    damage = () if directive.suspension else daemon.drifted
    stored_hash = daemon.config_hash.removesuffix(STALE_SUFFIX)
    if daemon.config_hash and stored_hash not in _matching_hashes(record, daemon):
        text, _ = config_hashes.compare(record, daemon.hashed_settings)
        return "; ".join((*damage, text))
    if daemon.pod_settings:
        return "; ".join((*damage, daemon.stale))
    return "" if directive.suspension else "; ".join(damage) or daemon.stale


def _matching_hashes(record: str, daemon: Daemon) -> set[str]:
    """Return the stored hashes that count as equal to the wanted hash `record`.

    An OSD's hash may have the form `HASH1.HASH2`. If its pod is stale, it reports only HASH1.
    """
    return {record, record.partition(".")[0]} if daemon.stale else {record}
