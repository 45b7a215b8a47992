"""Builds the `status` field of a CephCluster, in Rook's schema.

The inputs are the spec, the facts, the plan and the outcome of the last Ansible run. Each
status field is read separately from Ceph's output, with a JMESPath expression. If a part of
the output has an unexpected format, the other fields can still be read.

The conditions behave as in Rook. The condition `Progressing` is temporary. The condition
`Ready` stays in the status after it was first set, but is false while the cluster serves nobody.

One `Condition` object describes two conditions in the status:

- Rook's condition, with `type`, `status`, `reason` and `message`.
- Our own condition `UpToDate`. Its reason is `cause`; AS_DESCRIBED means that the cluster matches
  the manifest. Its message is `remaining_problem`, which says what is still wrong, or else
  `message`.
"""

import math
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import jmespath
from jmespath.exceptions import JMESPathError

from orchestrator import __version__
from orchestrator.model.applications import losses
from orchestrator.model.daemons import key_generations, mgr_report, overview
from orchestrator.model.derived import grouped
from orchestrator.model.disks import device_report, full_osds
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.formats.times import parse_time, timestamp
from orchestrator.model.mons import mon_outages
from orchestrator.model.outcome import Outcome, status_text
from orchestrator.model.plan import (
    AbsentStep,
    AddonStep,
    AdoptionStep,
    CephadmStep,
    CleanupStep,
    ConfigStep,
    CreationStep,
    DecommissionStep,
    HostStep,
    ImageStep,
    KeyStep,
    MgrStep,
    MonStep,
    MoveStep,
    ObjectStep,
    OsdStep,
    PackageStep,
    Plan,
    PvcStep,
    Reason,
    RestartStep,
    Step,
    WipeStep,
)
from orchestrator.model.spec import CephCluster
from orchestrator.status import condition_times
from orchestrator.status.condition_times import CREATED, Cause, Condition, shortened

WRITER_VERSION = "orchestratorVersion"
"""The field with the version of the orchestrator that has written the phase and UpToDate."""
EXPRESSIONS = {
    "health": "status.health.status",
    "checks": "status.health.checks",
    "bytesTotal": "df.total_bytes || status.pgmap.bytes_total",
    "bytesUsed": "df.total_used_raw_bytes || status.pgmap.bytes_used",
    "bytesAvailable": "df.total_avail_bytes || status.pgmap.bytes_avail",
    "versions": "versions",
    "mon_version": "keys(versions.mon)[0]",
}
"""Maps each status field to the JMESPath expression that finds its value.

The expressions search the section `cluster` in the result of `ceph_host_info`.
"""

_COMPILED = {name: jmespath.compile(text) for name, text in EXPRESSIONS.items()}

VERSION_KEYS = ("mon", "mgr", "osd", "rgw", "mds", "rbd-mirror", "cephfs-mirror", "overall")
MOST_CHECKS = 50
MOST_NAMES = 100
LONGEST_NAME = 200

MESSAGES: Mapping[type[Step], str] = {
    AdoptionStep: "Adopting the Ceph cluster",
    PackageStep: "Installing Ceph's packages",
    MonStep: "Configuring Ceph Mons",
    ConfigStep: "Configuring the Ceph cluster",
    MgrStep: "Configuring Ceph Mgr(s)",
    ImageStep: "Preparing Ceph's image",
    CephadmStep: "Changing who manages the cluster",
    MoveStep: "Rebalancing with throttled backfill",
    RestartStep: "Restarting Ceph daemons",
    AddonStep: "Configuring the programs beside Ceph",
    KeyStep: "Rotating cephx keys",
    OsdStep: "Configuring Ceph OSDs",
    CreationStep: "Configuring the Ceph cluster",
    AbsentStep: "Removing Ceph daemons",
    DecommissionStep: "Taking OSDs or hosts out of service, or back",
    WipeStep: "Wiping the devices of destroyed OSDs",
    HostStep: "Configuring the services of the hosts",
    CleanupStep: "Deleting the CephCluster",
    PvcStep: "Configuring the PVCs",
    ObjectStep: "Configuring pools and other objects",
}
"""The status message for each type of step. Rook's wording is used where Rook has a message."""

DELETING = "Deleting the CephCluster"
_OUTAGES = frozenset({"NodeDrained", "NotServing"})
"""The codes of blockers and notices that are put at the start of the message of UpToDate."""
_TOTAL_OUTAGES = frozenset({"NoQuorum", "ShutDown"})
_LAST_FAILURE = "; the last run has failed: "
_NEXT_IN_PLAN = "next in the plan of `orchestrator run`: "
"""Precedes the message of a step that was only planned. Nobody is known to carry it out."""
_ALARMS = {
    "ClaimDeleted": Cause.VOLUMES_AT_RISK,
    "UnmanagedDaemonDown": Cause.DAEMONS_LEFT_DOWN,
    "UnknownMgrModule": Cause.MGR_MODULES_MISSING,
}
"""Notices that come first in the UpToDate condition, as no step or health check shows them."""


def running_step_condition(step: Step, *, deleting: bool = False) -> Condition:
    """Return the condition to report while a step runs."""
    return (
        deleting_condition() if deleting else _progressing_condition(shortened(_step_message(step)))
    )


def _step_message(step: Step) -> str:
    """Return Rook's status message for a running step.

    If the step restarts OSDs, the message lists these OSDs.
    """
    hosts = step.hosts if isinstance(step, OsdStep) else ()
    named = [
        f'Processing OSD {osd} on node "{host.host}"' for host in hosts for osd in host.restarts
    ]
    return ", ".join(named) or MESSAGES[type(step)]


def detecting_version_condition() -> Condition:
    """Return the condition to report while the Ceph version of an image is detected."""
    return _progressing_condition("Detecting Ceph version")


def deleting_condition(blocker: str = "") -> Condition:
    """Return the condition for a cluster that is being deleted.

    The optional text explains what blocks the deletion.
    """
    return Condition(
        type="Deleting",
        status=True,
        reason="ClusterDeleting",
        message=shortened(f"{DELETING}: {blocker}") if blocker else DELETING,
        phase="Deleting",
        state="Deleting",
        cause=Cause.DELETING,
    )


def _progressing_condition(message: str, cause: Cause = Cause.CHANGES_PENDING) -> Condition:
    return Condition(
        type="Progressing",
        status=True,
        reason="ClusterProgressing",
        message=message,
        phase="Progressing",
        state="Creating",
        cause=cause,
    )


def end_of_pass_condition(
    plan: Plan, outcome: Outcome | None, *, deleting: bool = False
) -> Condition:
    """Return the condition to report at the end of a reconcile pass.

    There are four cases: all work is done, a run failed, work is blocked, or steps remain.
    Temporary blockers such as a mon election count as progress, not as an error. While a cluster
    is being deleted, the condition stays Deleting.
    """
    return _with_notices(_pass_condition(plan, outcome, deleting=deleting), plan)


def refresh_condition(plan: Plan, previous: Mapping[str, Any], *, deleting: bool) -> Condition:
    """Return the condition to report after a refresh, which plans but runs no step."""
    condition = _pass_condition(plan, None, deleting=deleting)
    if condition.cause is Cause.CHANGES_PENDING:
        # A missing quorum matters more than the step, whose name sounds like routine work.
        lacks_quorum = any(reason.code == "NoQuorum" for reason in (*plan.blocked, *plan.notices))
        # That reason also stands for mons that cannot be reached.
        lead = "no quorum of mons answers; " if lacks_quorum else ""
        condition = replace(condition, message=shortened(lead + _NEXT_IN_PLAN + condition.message))
    return _with_last_failure(_with_notices(condition, plan), previous)


def _with_notices(condition: Condition, plan: Plan) -> Condition:
    """Add the plan's alarms, losses and outages to the condition."""
    for code, cause in _ALARMS.items():
        condition = _with_alarm(condition, plan, code, cause)
    # `lost` lists the objects, such as pools, that vanished from Ceph and that the plan recreates.
    condition = replace(condition, lost=losses.planned(plan.changes))
    for reason in plan.blocked:
        if reason.code in _TOTAL_OUTAGES:
            condition = replace(condition, outage=reason.message)
    # If the plan has no steps, the condition's message already lists the blockers.
    unreported = (*(plan.blocked if plan.steps else ()), *plan.notices)
    outages = [format_reason(reason) for reason in unreported if reason.code in _OUTAGES]
    if not outages:
        return condition
    up_to_date_messages = outages
    if condition.cause is not Cause.AS_DESCRIBED:
        up_to_date_messages = [*outages, condition.remaining_problem or condition.message]
    return replace(condition, remaining_problem=shortened("; ".join(up_to_date_messages)))


def _with_last_failure(condition: Condition, previous: Mapping[str, Any]) -> Condition:
    """Add to a condition about pending work why the last run has failed, if it has.

    A refresh of the status runs no step, so it cannot find that cause again.
    """
    message = str(previous.get("message", ""))
    if condition_times.find_condition(previous, "UpToDate").get("reason") != Cause.RUN_FAILED:
        message = message.partition(_LAST_FAILURE)[2]  # an earlier refresh may have added it
    if not message or condition.cause is not Cause.CHANGES_PENDING:
        return condition
    return replace(condition, message=shortened(f"{condition.message}{_LAST_FAILURE}{message}"))


def _with_alarm(condition: Condition, plan: Plan, code: str, cause: Cause) -> Condition:
    """Put the plan's notices with this code at the start of the message of UpToDate."""
    alarms = [notice.message for notice in plan.notices if notice.code == code]
    if not alarms:
        return condition
    if condition.cause is Cause.AS_DESCRIBED:
        return replace(condition, cause=cause, remaining_problem=shortened("; ".join(alarms)))
    text = "; ".join((*alarms, condition.remaining_problem or condition.message))
    return replace(condition, remaining_problem=shortened(text))


def _pass_condition(plan: Plan, outcome: Outcome | None, *, deleting: bool) -> Condition:
    failed = bool(outcome and not outcome.ok)
    failures = status_text(outcome.failures) if outcome else ""
    if deleting:
        blocker = ""
        if failed:
            blocker = failures or "canceled"
        elif not plan.steps:
            blocker = "; ".join(format_reason(reason) for reason in plan.blocked)
        return deleting_condition(blocker)
    if failed:
        return _error_condition(failures or "canceled", Cause.RUN_FAILED)
    if plan.steps:
        return running_step_condition(plan.steps[0])
    if plan.blocked:
        worst_first = sorted(
            plan.blocked,
            key=lambda reason: (
                reason.code != "NoQuorum",
                not reason.repeats_failure,
                reason.is_harmless,
            ),
        )
        text = "; ".join(map(format_reason, worst_first))
        if all(reason.is_harmless for reason in plan.blocked):
            return _progressing_condition(shortened(text), Cause.WAITING)
        has_failed = any(reason.repeats_failure for reason in plan.blocked)
        return _error_condition(text, Cause.RUN_FAILED if has_failed else Cause.BLOCKED)
    refused = "; ".join(_unused_disk_messages(plan.devices))
    return Condition(
        type="Ready",
        status=True,
        reason="ClusterCreated",
        message=CREATED,
        phase="Ready",
        state="Created",
        cause=Cause.DISKS_REFUSED if refused else Cause.AS_DESCRIBED,
        remaining_problem=refused,
    )


def _unused_disk_messages(decisions: Iterable[Decision]) -> Iterator[str]:
    """Yield a message for each host where the manifest selects disks, but none is used.

    One used disk is enough to avoid the message. It is normal that some selected disks stay
    unused, because a device filter can match more disks than the user wanted.
    """
    for host, of_host in grouped(decisions, lambda decision: decision.host).items():
        selected_but_skipped = [
            decision for decision in of_host if decision.is_skipped_despite_selection
        ]
        if selected_but_skipped and all(decision.state is State.SKIPPED for decision in of_host):
            first = selected_but_skipped[0]
            others = (
                f", and {len(selected_but_skipped) - 1} more"
                if len(selected_but_skipped) > 1
                else ""
            )
            yield (
                f"{host}: no disk that the manifest asks for is used: {first.disk.stable_path}: "
                f"{first.reason}{others}"
            )


def connecting_condition() -> Condition:
    """Return the condition to report during the first connection to an external cluster."""
    return Condition(
        type="Connecting",
        status=True,
        reason="ClusterConnecting",
        message="Attempting to connect to an external Ceph cluster",
        phase="Connecting",
        state="Connecting",
        cause=Cause.CHANGES_PENDING,
    )


def connected_condition() -> Condition:
    """Return the condition to report when an external cluster has answered."""
    return Condition(
        type="Connected",
        status=True,
        reason="ClusterConnected",
        message=condition_times.CONNECTED,
        phase="Connected",
        state="Connected",
        cause=Cause.AS_DESCRIBED,
    )


def unreachable_condition(message: str) -> Condition:
    """Return the condition to report when an external cluster has not answered."""
    return _error_condition(message, Cause.BLOCKED)


def format_reason(reason: Reason) -> str:
    """Format a Reason as one line. If it concerns a host, the line starts with the host name."""
    return f"{reason.host}: {reason.message}" if reason.host else reason.message


def _error_condition(text: str, cause: Cause) -> Condition:
    return Condition(
        type="Progressing",
        status=False,
        reason="ClusterProgressing",
        message=shortened(text),
        phase="Progressing",
        state="Error",
        cause=cause,
    )


def for_invalid_manifest(
    message: str, previous: Mapping[str, Any], now: datetime
) -> dict[str, Any]:
    """Return the status for an invalid manifest. Fields such as `ceph` keep their old values."""
    return {
        **previous,
        **condition_times.status_fields(
            _error_condition(message, Cause.MANIFEST_INVALID), previous, now
        ),
        WRITER_VERSION: __version__,
    }


def mark_no_active_run(previous: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    """Return the status to show while no run is active.

    The stored status may still have a progress message, such as "Configuring Ceph OSDs". Such
    a message gets the prefix "no run is active". So does one that names the next step of a plan.
    """
    message = str(previous.get("message", ""))
    up_to_date = condition_times.find_condition(previous, "UpToDate")
    cause = up_to_date.get("reason", Cause.CHANGES_PENDING)
    # Rook's state is "Creating" during any step, not only for a new cluster.
    if previous.get("state") != "Creating" or cause != Cause.CHANGES_PENDING:
        return dict(previous)
    continuation = "" if _NEXT_IN_PLAN in message else "`orchestrator run` continues with this: "
    text = f"no run is active; {continuation}{message}"
    lacking = str(up_to_date.get("message", message))
    idle = _error_condition(text, Cause.CHANGES_PENDING)
    if lacking != message:  # it has more detail, such as a daemon that does not serve
        idle = replace(idle, remaining_problem=lacking)
    # Nothing has happened since the status was stored, so reading it must not renew its times.
    stored_at = parse_time(up_to_date.get("lastHeartbeatTime")) or now
    return {**previous, **condition_times.status_fields(idle, previous, stored_at)}


def mark_active_command(previous: Mapping[str, Any]) -> dict[str, Any]:
    """Return the status to show while a command has the lock.

    A message that this command has stored stays. One from a refresh only names the next step,
    and the command may be doing something else, such as a restart.
    """
    message = str(previous.get("message", ""))
    if _NEXT_IN_PLAN not in message:
        return dict(previous)
    # The failure may be that of one step of the run that is still at work.
    text = "a command is at work; " + message.replace(
        _LAST_FAILURE, "; an earlier try has failed: "
    )
    conditions = [
        {**entry, "message": text} if entry.get("message") == message else entry
        for entry in previous.get("conditions") or ()
    ]
    return {**previous, "message": text, "conditions": conditions}


def build_status(
    cluster: CephCluster,
    facts: Facts | None,
    condition: Condition,
    previous: Mapping[str, Any],
    now: datetime,
) -> dict[str, Any]:
    """Build the complete new status from the previous status and the current facts.

    `facts` is None if there are no new facts, for example at the start of a step. Then only
    the condition changes.
    """
    is_deleting = cluster.deleting or previous.get("phase") == "Deleting"
    if is_deleting and condition.type != "Deleting":
        condition = deleting_condition()
    status: dict[str, Any] = {**previous, **condition_times.status_fields(condition, previous, now)}
    status[WRITER_VERSION] = __version__
    if condition.type in {"Ready", "Connected"}:
        status["observedGeneration"] = cluster.generation
    if facts is None:
        return status
    status["conditions"] = condition_times.with_redundancy(status["conditions"], facts.cluster, now)
    if facts.cluster:
        status["conditions"] = condition_times.with_losses(
            status["conditions"], condition.lost, facts.cluster, now
        )
    ceph = _ceph_status(facts.cluster, previous.get("ceph") or {}, now)
    if ceph:
        status["ceph"] = ceph
        status["conditions"] = condition_times.with_health(status["conditions"], ceph, now)
    mgr = mgr_report.report(facts, previous.get("mgr") or {})
    if mgr:
        status["mgr"] = mgr
    if facts.cluster:
        status["storage"] = {**(previous.get("storage") or {}), **_storage(facts.cluster)}
        status |= key_generations.cluster_status(facts)
        status["version"] = _version(cluster, facts, previous.get("version") or {})
        status = {name: value for name, value in status.items() if name not in {"mon", "nfs"}}
        if servers := _nfs_servers(facts):
            status["nfs"] = servers
        if mon_status := mon_outages.build_mon_status(facts.outages, now):
            status["mon"] = mon_status
    return status


def _nfs_servers(facts: Facts) -> list[dict[str, Any]]:
    return [
        {"name": server.id, "serving": host.reachable and server.serves}
        for host, server in facts.daemons(DaemonType.NFS)
    ]


def after_health_check(
    cluster: Cluster | None, previous: Mapping[str, Any], now: datetime, why: str = ""
) -> dict[str, Any]:
    """Return the status after a periodic health check. It updates health, redundancy and counts.

    If Ceph did not answer, the argument `why` is the error message, and the condition Ready becomes
    false. The phase, the message and all other fields stay unchanged.
    """
    before = previous.get("ceph") or {}
    ceph = (
        _failed_check_status(shortened(why), before, now)
        if why
        else _ceph_status(cluster, before, now)
    )
    if not ceph:
        return dict(previous)
    conditions = condition_times.with_redundancy(previous.get("conditions") or (), cluster, now)
    if cluster:
        previous = overview.after_health_check(previous, cluster, timestamp(now))
        previous = mgr_report.after_health_check(
            mon_outages.without_ended_outages(previous, cluster), cluster
        )
    return {
        **previous,
        "ceph": ceph,
        "conditions": condition_times.with_health(conditions, ceph, now),
    }


def with_devices(status: Mapping[str, Any], devices: Sequence[Decision]) -> dict[str, Any]:
    """Add `storage.devices` to the status. This field says which disks are used, and why.

    If no devices are given, the status is unchanged.
    """
    if not devices:
        return dict(status)
    storage = status.get("storage") or {}
    other_fields = {name: value for name, value in storage.items() if name != "devicesOmitted"}
    return {**status, "storage": {**other_fields, **device_report.status_fields(devices)}}


def health_checks(cluster: Cluster, now: datetime) -> dict[str, str]:
    """Return Ceph's active health checks as {code: message}. Muted checks are left out."""
    details = _ceph_status(cluster, {}, now)["details"]
    return {code: check["message"] for code, check in details.items()}


def _ceph_status(
    cluster: Cluster | None, previous: Mapping[str, Any], now: datetime
) -> dict[str, Any]:
    if cluster is None:
        return _failed_check_status("no mon in quorum answered", previous, now) if previous else {}
    raw = {"status": cluster.status, "versions": cluster.versions, "df": cluster.df}
    values = {name: _search(name, raw) for name in _COMPILED}
    readable = {
        "capacity": _capacity(values, previous.get("capacity") or {}, now),
        "versions": _versions(values["versions"]) or previous.get("versions") or {},
        "fsid": cluster.fsid,
    }
    health = values["health"]
    if not isinstance(health, str):
        return {
            **_failed_check_status(_unreadable_health_message(cluster), previous, now),
            **readable,
        }
    details = _health_details(values["checks"])
    # Ceph's message has only the number of full OSDs, so add which ones they are.
    if "OSD_FULL" in details and (full := full_osds.describe(cluster)):
        details["OSD_FULL"]["message"] = shortened(f"{details['OSD_FULL']['message']}: {full}")
    return {**_health(health[:LONGEST_NAME], previous, now), "details": details, **readable}


def _unreadable_health_message(cluster: Cluster) -> str:
    why = f" ({'; '.join(cluster.errors)})" if cluster.errors and not cluster.status else ""
    return shortened(f"the output of `ceph status` has no readable health.status{why}")


def _search(name: str, raw: Mapping[str, Any]) -> Any:  # noqa: ANN401 - whatever Ceph printed
    try:
        return _COMPILED[name].search(raw)
    except JMESPathError:
        return None


def _health(health: str, previous: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    stamp = timestamp(now)
    previous_health = previous.get("health")
    entry = {"health": health, "lastChecked": stamp}
    if previous_health and previous_health != health:
        return {**entry, "previousHealth": previous_health, "lastChanged": stamp}
    unchanged_fields = ("previousHealth", "lastChanged")
    return {**entry, **{name: previous[name] for name in unchanged_fields if name in previous}}


def _failed_check_status(text: str, previous: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    """Return `status.ceph` for a failed health check: HEALTH_ERR and the error text, as in Rook.

    Capacity, versions and fsid keep their previous values.
    """
    details = {"error": {"severity": "Urgent", "message": text}}
    return {**previous, **_health("HEALTH_ERR", previous, now), "details": details}


def _health_details(checks: object) -> dict[str, dict[str, str]]:
    return {
        str(code)[:LONGEST_NAME]: {
            "severity": str(check.get("severity", ""))[:LONGEST_NAME],
            "message": shortened(str(mapping_at(check, "summary").get("message", ""))),
        }
        for code, check in list(mapping_at(checks).items())[:MOST_CHECKS]
        if isinstance(check, Mapping) and not check.get("muted")
    }


def _capacity(
    ceph_values: Mapping[str, Any], previous: Mapping[str, Any], now: datetime
) -> dict[str, Any]:
    """Return the capacity of the cluster.

    Returns the previous values if Ceph reports no capacity, for example before the OSDs are up.
    """
    names = ("bytesTotal", "bytesUsed", "bytesAvailable")
    values = {
        name: _bytes(ceph_values[name]) for name in names if _bytes(ceph_values[name]) is not None
    }
    if not values.get("bytesTotal"):
        return dict(previous)
    return {**values, "lastUpdated": timestamp(now)}


def _bytes(value: object) -> int | None:
    """Convert a JSON value to whole bytes. Returns None unless it is a finite number."""
    if isinstance(value, bool) or not isinstance(value, int | float) or not math.isfinite(value):
        return None
    return int(value)


def _versions(raw: object) -> dict[str, dict[str, int]]:
    """Return how many daemons run each Ceph version, grouped by daemon type.

    Ceph 16 also lists types that have no daemons. These types are left out, as in Rook.
    """
    counted = ((name, _count_by_version(mapping_at(raw, name))) for name in VERSION_KEYS)
    return {name: counts for name, counts in counted if counts}


def _count_by_version(raw_counts: Mapping[str, object]) -> dict[str, int]:
    """Return the number of daemons for each version.

    The result has at most MOST_NAMES versions, in case Ceph's output is malformed.
    """
    counts = {
        str(key)[:LONGEST_NAME]: value for key, value in list(raw_counts.items())[:MOST_NAMES]
    }
    return {key: value for key, value in counts.items() if type(value) is int}


def _storage(cluster: Cluster) -> dict[str, Any]:
    classes = sorted({osd.device_class for osd in cluster.osds if osd.device_class})
    return {
        "deviceClasses": [{"name": name[:LONGEST_NAME]} for name in classes[:MOST_NAMES]],
        "osd": {"storeType": {"bluestore": len(cluster.osds)} if cluster.osds else {}},
    }


def _version(cluster: CephCluster, facts: Facts, previous: Mapping[str, Any]) -> dict[str, Any]:
    """Return `status.version`: the mons' Ceph version, and the image in the spec.

    The previous image is reported until a mon runs the version that the hosts have. From then on it
    must not be: the operator falls back to the reported image, and mons cannot be downgraded.
    """
    versions = facts.cluster.versions if facts.cluster else {}
    text = str(_search("mon_version", {"versions": versions}) or "")
    match = re.search(r"ceph version (\d+\.\d+\.\d+)(?:-(\d+))?", text)
    version = f"{match[1]}-{match[2] or 0}" if match else previous.get("version", "")
    installed = {host.ceph_version for host in facts.hosts.values()}
    image = cluster.spec.ceph_version.image
    of_all_mons = re.findall(r"ceph version (\d+\.\d+\.\d+)", " ".join(mapping_at(versions, "mon")))
    if image and installed.isdisjoint(of_all_mons or [version.partition("-")[0]]):
        image = previous.get("image", image)
    return {**({"image": image} if image else {}), "version": version}
