"""Finds out whether an existing daemon needs a repair. Mons, mgrs and OSDs share these rules.

`daemon.record` is the hash of the configuration that we last applied; it is empty if another tool
set the daemon up. `daemon.drifted` lists our configuration files that are missing or were changed.
`daemon.data` says whether the daemon has its data, and `daemon.store` why that is unusable, if so.

A `Directive` says what an upgrade or a maintenance requires of the daemon.

A fault is a pair of the action that repairs it and the reason for the plan.

`supervisor` hides whether systemd or Kubernetes runs the daemon.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from orchestrator.model import deltas
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.deltas import Delta
from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.mons import endpoints
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Action, Change, PlacedMon
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.daemons.postponed_edits import STALE_SUFFIX
from orchestrator.planning.network import addresses
from orchestrator.planning.options import config_hashes
from orchestrator.planning.upgrades import releases

CONF = Subject(Noun.FILE, "/etc/ceph/ceph.conf")
CONF_SECRET = Subject(Noun.SECRET, "rook-ceph-config")
"""Tells pods where the mons are, as ceph.conf does on a host."""
NOT_SET_UP = "it was not set up by this manifest yet"
MonAddress = tuple[str, str, int]
"""One address of a mon: the messenger (v1 or v2), the IP and the port."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Repair:
    """A change that repairs an existing daemon.

    - `restarts`: the repair may restart the running daemon
    - `conf_only`: only the host's ceph.conf is outdated. Such a repair can wait until all
      new mons exist.
    """

    change: Change
    restarts: bool
    conf_only: bool


def needed_repair(  # noqa: PLR0913 - the arguments are the daemon's desired state
    host: Host,
    daemon: Daemon,
    directive: Directive,
    *,
    record: str,
    fsid: Fsid | None,
    mons: Sequence[PlacedMon],
    location: str = "",
) -> Repair | None:
    """Return the repair that `daemon` needs, or None if it needs no repair.

    The repair fixes all faults, but its message mentions only the first fault.

    - `record`: the hash of the correct configuration for the daemon
    - `location`: the correct `crush_location` for ceph.conf; if empty, it is not checked
    """
    if daemon.store:
        return None  # its store is unusable, so every repair would fail to start it
    if directive.suspension:
        return None  # it is suspended, and even a repair of ceph.conf would (re)start it
    if directive.is_pinned:  # the usual repair might start the new version before its turn
        return _repair_keeping_version(host, daemon, record)
    daemon_fault = _unit_fault(daemon) or _file_fault(daemon, record, directive)
    if directive.upgrade_to:
        daemon_fault = Action.UPGRADE, f"from Ceph {daemon.version} to {directive.upgrade_to}"
    fault = (
        daemon_fault
        or _ceph_conf_fault(host, daemon, fsid, mons)
        or _crush_location_fault(host, location)
    )
    if fault is None:
        return None
    action, reason = fault
    subject = daemon.subject
    if not daemon_fault:
        subject = CONF if supervisor.shares_ceph_conf(host) else CONF_SECRET
    # Adopting a daemon only writes files, so all daemons can be adopted in one step.
    takes_over = action is Action.UPDATE and not daemon.config_hash
    # The host is another tool's if it has a copy of ceph.conf from before the adoption
    # (`recorded`), or if we have written no line of its ceph.conf (`ours`).
    is_adopted_without_restart = takes_over and (
        host.adoption.recorded or host.conf.ours == "nothing"
    )
    if takes_over and not supervisor.shares_ceph_conf(host):
        reason = "it is taken over; no restart, unless its pod differs from the manifest"
    is_outdated = (
        bool(daemon.drifted or directive.upgrade_to or directive.redeploy_reason)
        or daemon.config_hash != record
    )
    restarts = (
        daemon_fault is not None
        and not is_adopted_without_restart
        and daemon.running
        and is_outdated
    )
    gets_process = restarts or not daemon.running or supervisor.awaits_process(host, daemon)
    if daemon_fault and gets_process:
        reason = with_new_version(reason, host, daemon, directive)
    if daemon_fault:
        reason += _edit_beside(action, daemon, record, directive)
    change = Change(
        action=action,
        subject=subject,
        host=host.name,
        reason=reason,
        differs=_shown_deltas(action, daemon, record, directive),
        edited_settings=_edited_names(action, daemon, record, directive),
        takes_over=takes_over,
        stops=daemon.name if restarts else "",
    )
    return Repair(change=change, restarts=restarts, conf_only=daemon_fault is None)


def _edit_beside(action: Action, daemon: Daemon, record: str, directive: Directive) -> str:
    """Return the addition to the reason of a start, a repair or an upgrade that brings an edit."""
    if not daemon.config_hash or daemon.config_hash == record:
        return ""
    if action in {Action.START, Action.REPAIR}:
        new_settings, _ = _differences(daemon, record, directive)
        verb = "restarts" if daemon.running else "starts"
        return f"; it {verb} with new settings: {new_settings}"
    _, edits = config_hashes.compare(record, daemon.hashed_settings)
    is_known = action is Action.UPGRADE and daemon.hashed_settings and edits
    return f"; it also gets new settings: {deltas.text(edits)}" if is_known else ""


def with_new_version(reason: str, host: Host, daemon: Daemon, directive: Directive) -> str:
    """Add to the reason for a start or a restart that it brings another Ceph version, if so."""
    if directive.upgrade_to:
        return reason  # the upgrade is the reason itself
    new = directive.version_at_start
    running, installed = map(releases.parse_version, (daemon.version, host.ceph_version))
    # A host can get other packages although no upgrade is under way.
    if running and installed and running != installed and not supervisor.runs_image(host):
        new = releases.format_version(installed)
    if not new:
        return reason
    if running:
        return f"{reason}; it goes from Ceph {releases.format_version(running)} to {new}"
    return f"{reason}; it runs the new Ceph {new} afterwards"


def is_only_renewed(daemon: Daemon, record: str) -> bool:
    """Return whether the daemon lacks nothing of `record` but the new content of a Secret."""
    _, edits = config_hashes.compare(record, daemon.hashed_settings)
    return [delta.name for delta in edits] == [deltas.GIVEN_SECRETS]


def _repair_keeping_version(host: Host, daemon: Daemon, record: str) -> Repair | None:
    """Return the repair of the faults that need no new pod template, or None if there are none.

    A Service is built from the manifest, so it waits while an edit of the daemon waits. A renewed
    Secret is no such edit.
    """
    if not daemon.config_hash:
        return None
    faults = []
    if not daemon.keyring and daemon.lost_secrets:
        faults.append(missing_keyring(daemon.lost_secrets))
    if is_only_renewed(daemon, record) or daemon.config_hash.removesuffix(STALE_SUFFIX) == record:
        faults += daemon.restorable
    if daemon.scaled_down:
        faults.append("its Deployment was scaled down")
    if not faults:
        return None
    change = Change(
        action=Action.REPAIR,
        subject=daemon.subject,
        host=host.name,
        reason="; ".join((*faults, "it keeps its version")),
        keeps_version=True,
        stops="",
    )
    return Repair(change=change, restarts=False, conf_only=False)


def _shown_deltas(
    action: Action, daemon: Daemon, record: str, directive: Directive
) -> tuple[Delta, ...]:
    """Return the old and new values of the settings that an update or a repair changes."""
    is_edited = daemon.config_hash != record or bool(directive.redeploy_reason)
    gets_new_settings = action is Action.UPDATE or (action is Action.REPAIR and is_edited)
    if not daemon.config_hash or not gets_new_settings:
        return ()
    _, differences = _differences(daemon, record, directive)
    return differences


def _edited_names(
    action: Action, daemon: Daemon, record: str, directive: Directive
) -> tuple[str, ...]:
    """Return the names of the settings that an update, an upgrade or a start changes."""
    gets_new_settings = action is Action.UPDATE or (
        action in {Action.UPGRADE, Action.START} and daemon.config_hash != record
    )
    if not daemon.config_hash or not gets_new_settings:
        return ()
    _, differences = _differences(daemon, record, directive)
    return tuple(delta.name for delta in differences)


def merge_ceph_conf_changes(changes: Sequence[Change]) -> Iterator[Change]:
    """Merge all changes to one host's ceph.conf into one entry.

    Other changes stay as they are. All daemons on a host share this file, so several
    daemons may need to change it.
    """
    reasons: dict[HostName | None, dict[str, None]] = {}
    for change in changes:
        if change.subject in {CONF, CONF_SECRET}:
            reasons.setdefault(change.host, {})[change.reason] = None
    for change in changes:
        if change.subject not in {CONF, CONF_SECRET}:
            yield change
        elif merged := reasons.pop(change.host, None):
            yield replace(change, reason="; ".join(merged))


def did_not_come_back(daemon: Daemon, record: str, directive: Directive) -> bool:
    """Return whether `daemon` is down after we tried to start it with a new configuration.

    In that case, restarts of other daemons must wait.

    `record` is the hash of the new configuration. The host stores this hash after a
    successful start. The result is True in two cases:

    - The host has the new hash: the daemon started, but stopped later.
    - The host has an old hash, but the daemon's files have changed: the start failed.
    """
    tried = (daemon.config_hash == record and not directive.redeploy_reason) or bool(daemon.drifted)
    return tried and bool(daemon.config_hash) and not daemon.running and not directive.suspension


def _unit_fault(daemon: Daemon) -> tuple[Action, str] | None:
    unit = supervisor.unit_name(daemon)
    if not daemon.running:
        return Action.START, daemon.cannot_start or f"{unit} is {daemon.state_text()}"
    if not daemon.enabled:
        text = f"{unit} is not enabled, so a reboot would leave it stopped"
        return Action.REPAIR, "; ".join(filter(None, (text, daemon.cannot_start)))
    return None


def missing_keyring(lost_secrets: Sequence[str]) -> str:
    return "; ".join(f"Secret {name}: missing" for name in lost_secrets) or "its keyring is missing"


def _file_fault(daemon: Daemon, record: str, directive: Directive) -> tuple[Action, str] | None:
    if not daemon.keyring:
        return Action.REPAIR, missing_keyring(daemon.lost_secrets)
    if daemon.drifted:
        return Action.REPAIR, "; ".join(daemon.drifted)
    if not daemon.config_hash:
        return Action.UPDATE, NOT_SET_UP
    if daemon.config_hash != record or directive.redeploy_reason:
        reason, _ = _differences(daemon, record, directive)
        return Action.UPDATE, reason
    return None


def _differences(
    daemon: Daemon, record: str, directive: Directive
) -> tuple[str, tuple[Delta, ...]]:
    """Return why the daemon is outdated, and the settings that differ.

    `daemon.hashed_settings` has the settings that were applied last, if they were stored.
    `daemon.stale` says why its pod is outdated even with the same hash.
    """
    text, differences = config_hashes.compare(record, daemon.hashed_settings)
    known_differences = differences if daemon.hashed_settings else ()
    if directive.redeploy_reason:
        return directive.redeploy_reason, known_differences
    if not daemon.stale:
        return text, differences
    pod_settings = map(config_hashes.as_texts, daemon.pod_settings or ({}, {}))  # now, and before
    differs = (*known_differences, *config_hashes.setting_deltas(*pod_settings))
    return deltas.text(differs) or daemon.stale, differs


def _ceph_conf_fault(
    host: Host, daemon: Daemon, fsid: Fsid | None, mons: Sequence[PlacedMon]
) -> tuple[Action, str] | None:
    if daemon.type is not _conf_writer_type(host):
        return None
    if not host.conf.present:
        return Action.REPAIR, "it is missing"
    if host.conf.fsid != (fsid or ""):
        return Action.REPAIR, "it does not name the cluster"
    difference = _mon_host_difference(host.conf.mon_host, tuple(mons))
    return (Action.REPAIR, f"it {difference}") if difference else None


@lru_cache(maxsize=16)
def _mon_host_difference(mon_host: str, mons: tuple[PlacedMon, ...]) -> str:
    """Return how the line `mon_host` is wrong, or "". Each OSD asks, so the answer is kept."""
    return _mon_address_difference(parse_mon_host(mon_host), _wanted_mon_addresses(mons))


def _crush_location_fault(host: Host, wanted: str) -> tuple[Action, str] | None:
    """Return the fault in the line `crush_location` of ceph.conf, or None if it is correct.

    Only OSDs need this check. For other daemons, `wanted` is empty and the result is None.
    """
    current = host.conf.crush_location
    if not wanted or current is None or current == wanted:
        return None
    return Action.REPAIR, f"its crush_location is {current or 'missing'}, and should be {wanted}"


def _conf_writer_type(host: Host) -> DaemonType:
    """Return the type of daemon whose step writes the host's ceph.conf.

    Only one step writes this file, even if the host has daemons of several types.
    """
    present = {daemon.type for daemon in host.daemons if daemon.data and not daemon.store}
    return next((kind for kind in DaemonType if kind in present), DaemonType.OSD)


def _mon_address_difference(current: set[MonAddress], wanted: set[MonAddress]) -> str:
    """Return how the mon addresses in ceph.conf differ from the wanted ones, or ""."""
    current_ips = {address for _, address, _ in current}
    wanted_ips = {address for _, address, _ in wanted}
    lacking = ", ".join(sorted(wanted_ips - current_ips))
    unwanted = ", ".join(sorted(current_ips - wanted_ips))
    if not lacking and not unwanted and current != wanted:
        ips_with_other_ports = sorted({address for _, address, _ in current ^ wanted})
        return f"has other ports for the mons {', '.join(ips_with_other_ports)}"
    parts = []
    if lacking:
        parts.append(f"lacks the mons {lacking}")
    if unwanted:
        parts.append(f"lists {unwanted} as mons")
    return " and ".join(parts)


def _wanted_mon_addresses(mons: Sequence[PlacedMon]) -> set[MonAddress]:
    return {
        part for mon in mons for part in endpoints.parse_address_vector(mon.addrs) if mon.address
    }


def parse_mon_host(mon_host: str) -> set[MonAddress]:
    """Return the addresses of mons in the line `mon_host` of ceph.conf.

    If an address has no port, it counts for both messengers (v1 and v2), because Ceph tries both.
    """
    listed: set[MonAddress] = set()
    for entry in re.split(r"[,\s]+", mon_host):
        parsed = endpoints.parse_address_vector(entry)
        unbracketed = entry.strip("[]")
        # A bare IPv6 address has colons too, and must not be read as an address with a port.
        if parsed and not addresses.family_of(unbracketed):
            listed |= {(_messenger(kind, port), host, port) for kind, host, port in parsed}
        elif entry:
            default_vector = endpoints.address_vector(unbracketed, endpoints.BOTH)
            listed |= set(endpoints.parse_address_vector(default_vector))
    return listed


def _messenger(kind: str, port: int) -> str:
    if kind != "any":
        return kind
    return "v2" if port == endpoints.MSGR2_PORT else "v1"
