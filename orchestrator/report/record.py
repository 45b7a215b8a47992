"""Defines the data that one `orchestrator run` saves for the HTML report.

The data includes the reason for each change, the result of the run, and the state of
the hosts. Ansible's artifacts lack this information: they have only tasks, times and
hosts. The commands `plan`, `run` and `status` also print everything that is saved here.
This module does no I/O.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cache
from typing import Any

from pydantic import TypeAdapter, ValidationError

from orchestrator.model.disks.forecast import OsdFill
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import Change, Reason
from orchestrator.reconcile.one_round import Result


class Ending(StrEnum):
    """How a run ended. OPEN means that the run is still active or was killed."""

    OPEN = "open"
    CONVERGED = "converged"
    BLOCKED = "blocked"
    FAILED = "failed"
    INTERRUPTED = "interrupted"


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaybookRun:
    """One run of a playbook, with its planned changes.

    The field `run` is the name of the directory with Ansible's artifacts.
    """

    run: str
    playbook: str
    changes: tuple[Change, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenDaemon:
    """One Ceph daemon in the HTML report. `state` is a text such as `running, in quorum`."""

    name: str
    running: bool
    state: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenHost:
    """The state of a host when its facts were last gathered.

    If the facts could not be gathered, `error` has the reason.
    """

    name: str
    address: str = ""
    groups: tuple[str, ...] = ()
    ceph_version: str = ""
    error: str = ""
    daemons: tuple[SeenDaemon, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RunRecord:
    """The data about one `orchestrator run` that is saved for the HTML report.

    Times are in ISO 8601.

    - `namespace`, `name`, `generation`: those of the CephCluster
    - `version`: the version of the orchestrator
    - `left`: the changes that are still to be done
    - `fills`: the utilization of each OSD, and its forecast if the run moves data
    """

    namespace: str
    name: str
    generation: int
    version: str
    started: str
    ended: str = ""
    ending: Ending = Ending.OPEN
    runs: tuple[PlaybookRun, ...] = ()
    left: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    failures: tuple[Failure, ...] = ()
    hosts: tuple[SeenHost, ...] = ()
    fills: tuple[OsdFill, ...] = ()
    full_ratios: Mapping[str, float] = field(default_factory=dict)


@cache
def _adapter() -> TypeAdapter[RunRecord]:
    return TypeAdapter(RunRecord)  # slow to build, and most commands don't need it


def document(record: RunRecord) -> dict[str, Any]:
    """Convert the record of a run to a dict that can be stored as JSON."""
    dumped: dict[str, Any] = _adapter().dump_python(record, mode="json")
    return dumped


def parse(document: dict[str, Any]) -> RunRecord | None:
    """Parse a stored run record. Return None if its format is unknown, such as an older one."""
    try:
        return _adapter().validate_python(document)
    except ValidationError:
        return None


def with_end(record: RunRecord, result: Result, ended: str) -> RunRecord:
    """Return a copy of the run record with the run's end time and result."""
    outcome = result.outcome
    runs = record.runs
    # `outcome` is the result of a playbook. Playbooks are added to `runs` at their first progress
    # event, so one that has sent no event is still missing.
    if outcome and outcome.run not in {run.run for run in runs}:
        runs = (*runs, PlaybookRun(run=outcome.run, playbook=outcome.playbook))
    return replace(
        record,
        ended=ended,
        ending=_ending(result),
        runs=runs,
        left=result.plan.changes,
        blocked=result.plan.blocked,
        notices=result.plan.notices,
        failures=outcome.failures if outcome else (),
        hosts=host_summaries(result.facts) if result.facts else record.hosts,
    )


def _ending(result: Result) -> Ending:
    if result.outcome and result.outcome.canceled:
        return Ending.INTERRUPTED
    if result.failed:
        return Ending.FAILED
    return Ending.BLOCKED if result.plan.blocked else Ending.CONVERGED


def host_summaries(facts: Facts) -> tuple[SeenHost, ...]:
    """Return a summary of each inventory host and its daemons for the HTML report."""
    return tuple(_host_summary(host, facts) for host in facts.hosts.values())


def _host_summary(host: Host, facts: Facts) -> SeenHost:
    return SeenHost(
        name=host.name,
        address=host.address or next((cidr.split("/")[0] for cidr in host.addresses), ""),
        groups=tuple(group for group in host.groups if group != "ungrouped"),
        ceph_version=host.ceph_version,
        error="" if host.reachable else (host.error or host.unreachable_code),
        daemons=tuple(
            SeenDaemon(
                name=daemon.name, running=daemon.running, state=_daemon_state_text(daemon, facts)
            )
            for daemon in host.daemons
        ),
    )


def _daemon_state_text(daemon: Daemon, facts: Facts) -> str:
    """Return the state of the systemd unit and the state in Ceph, such as `running, in quorum`."""
    unit = "running" if daemon.running else daemon.state_text("stopped")
    return ", ".join(word for word in (unit, _state_in_ceph(daemon, facts)) if word)


def _state_in_ceph(daemon: Daemon, facts: Facts) -> str:  # noqa: PLR0911 - one for each state
    """Return the state of a daemon in Ceph.

    The result is empty if Ceph didn't answer or doesn't know the daemon.
    """
    cluster = facts.cluster
    if cluster is None:
        return ""
    match daemon.type:
        case DaemonType.MON:
            return "in quorum" if daemon.id in cluster.quorum_names else "not in quorum"
        case DaemonType.MGR:
            if daemon.id == cluster.mgr.active:
                return "active"
            return "standby" if daemon.id in cluster.mgr.standbys else ""
        case DaemonType.OSD:
            known = {str(osd.id): osd for osd in cluster.osds}
            osd = known.get(daemon.id)
            if osd is None:
                return ""
            return f"{'up' if osd.up else 'down'} and {'in' if osd.in_ else 'out'}"
    return ""
