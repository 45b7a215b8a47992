"""Answers for the gate whether a running daemon could start again if it were stopped."""

from collections.abc import Mapping

from orchestrator.model import certificates
from orchestrator.model.derived import derived
from orchestrator.model.facts import DaemonType, Facts, StartBlocker
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.shared.wording import join_limited


def of_daemon(facts: Facts, name: str) -> Reason | None:
    """Return why this running daemon could not start again, or None if no cause is known."""
    cause = (
        facts.start_blockers.get(name)
        or _blockers_on_hosts(facts).get(name)
        or on_any_node(facts, name)
    )
    if not cause:
        return None
    why = f"it could not start again: {cause.message}"
    return Reason(code=cause.code, message=why, transient=cause.transient)


def on_any_node(facts: Facts, name: str) -> StartBlocker | None:
    """Return why this daemon would not serve after a start, wherever that is."""
    if isinstance(facts, View) and (why := facts.refused_renewals.get(name)):
        return StartBlocker(message=why)
    return _unusable_certificates(facts).get(name) or _closed_filesystems(facts).get(name)


@derived
def _blockers_on_hosts(facts: Facts) -> Mapping[str, StartBlocker]:
    """Return why daemons on hosts could not start again, by the daemon's name.

    A daemon with a changed or missing config file (`drifted`) is left out, because the repair of
    that file may remove the blocker.
    """
    return {
        daemon.name: StartBlocker(message=daemon.cannot_start)
        for host in facts.hosts.values()
        for daemon in host.daemons
        if daemon.running and daemon.cannot_start and not daemon.drifted
    }


@derived
def _unusable_certificates(facts: Facts) -> Mapping[str, StartBlocker]:
    """Return the RGWs in Kubernetes whose certificate's Secret has become invalid, by name.

    Their running pods keep the old certificate. New pods would get ready, but serve no HTTPS.
    """
    by_secret = certificates.by_secret(facts)
    causes: dict[str, StartBlocker] = {}
    for _, gateway in facts.daemons(DaemonType.RGW):
        certificate = by_secret.get(gateway.served_secret)
        if certificate and certificate.problem:
            message = f"the Secret {gateway.served_secret} {certificate.problem}; replace it"
            causes[gateway.name] = StartBlocker(message=message)
    return causes


@derived
def _closed_filesystems(facts: Facts) -> Mapping[str, StartBlocker]:
    """Return the NFS servers that would drop an export, as an admin has closed its filesystem."""
    if facts.cluster is None:
        return {}
    closed = {entry.name for entry in facts.cluster.filesystems or () if entry.reopened_by}
    causes: dict[str, StartBlocker] = {}
    for _, server in facts.daemons(DaemonType.NFS) if closed else ():
        in_ceph = facts.cluster.files.nfs.get(server.id.rpartition(".")[0])
        exported = {export.filesystem for export in in_ceph.exports.values()} if in_ceph else set()
        if names := join_limited(sorted(closed & exported)):
            message = f"it could not mount {names}, which was closed by hand; open that first"
            causes[server.name] = StartBlocker(message=message)
    return causes
