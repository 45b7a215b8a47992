"""The terms on which the admin lets edits act: approval, hours, a limit to some hosts.

Annotations of the CephCluster set them. They hold back only what an edit or an upgrade causes, and
never a repair. `planning/waiting_edits.py` applies them.
"""

import difflib
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from orchestrator.model import descriptions
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.formats import hours
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.wording import join_limited

REQUIRE_APPROVAL = "ceph-orchestrator/require-approval"
APPROVED_PLAN = "ceph-orchestrator/approved-plan"
RESTART_HOURS = "ceph-orchestrator/restart-hours"
LIMIT = "ceph-orchestrator/limit-to"
_ANNOTATIONS = (REQUIRE_APPROVAL, APPROVED_PLAN, RESTART_HOURS, LIMIT)
PLAN_ID = re.compile("p[0-9a-f]{8}")  # with a letter first, so that YAML never reads a number
WAITING_PLAN = re.compile(f"the plan ({PLAN_ID.pattern}) waits for approval")
"""Finds the id in the status of a resource in Kubernetes, which has only a message for it."""
WAITING_PLANS = "waitingPlans"
"""The field of the CephCluster's `status.overview` with the plans that wait for approval."""

APPROVAL = "ApprovalNeeded"
HOURS = "OutsideRestartHours"
LIMITED = "RolloutLimited"
CONFLICT = "NewerFilesApplied"
ROTATION = descriptions.digest("rotation")
"""The signature of all steps of a key rotation, which a plan shows only as far as it can go."""
DASHBOARD_CERTIFICATE = Subject(Noun.PART, "dashboard certificate")
"""The terms must know this subject, because the mgrs restart to load another certificate."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Limit:
    """The hosts and CRUSH buckets that an edit may reach.

    `masks` has them in the form of Ceph's config database, such as `rack:a`.
    """

    names: tuple[str, ...]
    hosts: frozenset[HostName]
    masks: tuple[str, ...]
    unknown: tuple[str, ...]

    @property
    def reason(self) -> Reason:
        typo = ""
        if self.unknown:
            typo = f" ({join_limited(self.unknown)} is no host and no CRUSH bucket)"
        text = f"edits are limited to {join_limited(self.names)}{typo}; to go on, widen or remove "
        return Reason(code="RolloutLimited", message=f"{text}the annotation {LIMIT}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """What holds edits back now.

    - `approved`: the signatures of the changes that may be made; None if none needs approval
    - `versions`: by label, the version of each object, to which an approval is tied
    - `is_saved_plan`: the approval is a file of `plan --save`
    - `conflicts`: by label, why an object must stay as another writer has made it
    - `without_quorum`: why no running mon restarts for an edit while Ceph does not answer
    """

    now: datetime | None = None
    restart_hours: hours.Hours | None = None
    limit: Limit | None = None
    approved: frozenset[str] | None = None
    versions: Mapping[str, str] = field(default_factory=dict)
    is_saved_plan: bool = False
    conflicts: Mapping[str, Reason] = field(default_factory=dict)
    without_quorum: Reason | None = None

    def __bool__(self) -> bool:
        holds = self.restart_hours or self.limit or self.conflicts or self.without_quorum
        return bool(holds) or self.approved is not None

    def lacks_approval(self, signature: str) -> Reason | None:
        if self.approved is None or signature in self.approved:
            return None
        return Reason(code="ApprovalNeeded", message="its plan is not approved")

    @property
    def next_hours(self) -> datetime | None:
        """When the next restart hours begin. None if daemons may restart now."""
        return self.restart_hours.next_start(self.now) if self.restart_hours and self.now else None

    def outside_hours(self) -> Reason | None:
        if not (self.restart_hours and (start := self.next_hours)):
            return None
        text = f"the restart hours ({self.restart_hours.text}) have not begun: until "
        return Reason(code="OutsideRestartHours", message=f"{text}{start:%a %Y-%m-%d %H:%M %Z}")

    def outside_limit(self, host: HostName | None) -> Reason | None:
        return self.limit.reason if self.limit and host not in self.limit.hosts else None


NO_TERMS = Terms()


def without_quorum(
    annotations: Mapping[str, str], now: datetime | None, *, is_saved_plan: bool
) -> Terms:
    """Return the terms while Ceph does not answer. They hold back only edits of running mons.

    Approvals and CRUSH buckets are in the mons' store. That they cannot be read is no consent.
    """
    is_holding = {
        REQUIRE_APPROVAL: requires_approval(annotations) and not is_saved_plan,
        RESTART_HOURS: bool(Terms(now=now, restart_hours=read_hours(annotations)).next_hours),
        LIMIT: LIMIT in annotations,
    }
    names = [name for name, holds in is_holding.items() if holds]
    if not names:
        return NO_TERMS
    text = "Ceph does not answer; if this edit is meant to bring the quorum back, remove the "
    text += f"annotation {' and '.join(names)}"
    return Terms(without_quorum=Reason(code="RestartWaits", message=text, transient=True))


def signature(change: Change) -> str:
    """Identify a change as a plan shows it. Its text, and the node of a pod, may vary."""
    host = None if isinstance(change.subject.noun, DaemonType) else change.host
    values = [(delta.name, delta.wanted, delta.was) for delta in change.differs]
    if change.subject.noun is Noun.SERVICE:  # haproxy follows its RGWs' ports one by one
        values = [value for value in values if not value[0].startswith("gateway_")]
    action = Action.UPDATE if change.action is Action.REPAIR else change.action
    return descriptions.digest([action, change.subject, host, values])


def upgrade_signature(target: str) -> str:
    return descriptions.digest([Action.UPGRADE, target])


def requires_approval(annotations: Mapping[str, str]) -> bool:
    return annotations.get(REQUIRE_APPROVAL) == "true"


def approved_plans(annotations: Mapping[str, str]) -> list[str]:
    return _list_annotation(annotations, APPROVED_PLAN)


def read_hours(annotations: Mapping[str, str]) -> hours.Hours | None:
    return hours.parse(annotations[RESTART_HOURS]) if RESTART_HOURS in annotations else None


def read_limit(annotations: Mapping[str, str], facts: Facts) -> Limit | None:
    """Return the limit, with the hosts that its names stand for."""
    names = _list_annotation(annotations, LIMIT)
    if not names or facts.cluster is None:
        return None
    locations = dict(_crush_locations(facts))
    known: set[str] = set(facts.hosts)
    masks = set()
    for host, location in locations.items():
        known.update(location.values())
        for level, bucket in location.items():
            if bucket in names or (level == "host" and host in names):
                masks.add(f"{level}:{bucket}")
    hosts = [host for host in facts.hosts if {host, *locations[host].values()} & set(names)]
    return Limit(
        names=tuple(names),
        hosts=frozenset(hosts),
        masks=tuple(sorted(masks)),
        unknown=tuple(name for name in names if name not in known),
    )


def _crush_locations(facts: Facts) -> Iterator[tuple[HostName, dict[str, str]]]:
    """Yield each host with its CRUSH buckets by type. A host without OSDs has none."""
    crush_hosts = facts.cluster.crush_hosts if facts.cluster else {}
    bucket_by_osd = {str(osd.id): osd.host for osd in (facts.cluster.osds if facts.cluster else ())}
    for host in facts.hosts.values():
        osd_buckets = (bucket_by_osd.get(osd.id) for osd in host.daemons_of(DaemonType.OSD))
        namesake_bucket = host.name if host.name in crush_hosts else ""
        bucket = next((name for name in osd_buckets if name), namesake_bucket)
        yield host.name, ({**crush_hosts.get(bucket, {}), "host": bucket} if bucket else {})


def _list_annotation(annotations: Mapping[str, str], name: str) -> list[str]:
    return annotations.get(name, "").replace(",", " ").split()


def mistakes(annotations: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield the name of each wrong annotation, what is wrong, and the remedy."""
    if annotations.get(REQUIRE_APPROVAL, "false") not in {"true", "false"}:
        yield REQUIRE_APPROVAL, "must be true or false", 'write "true", with the quotes'
    if not all(map(PLAN_ID.fullmatch, approved_plans(annotations))):
        yield APPROVED_PLAN, "must be the id of a plan", "copy it from the status, as p1a2b3c4d"
    if LIMIT in annotations and not _list_annotation(annotations, LIMIT):
        yield LIMIT, "names nothing", "write hosts or CRUSH buckets, or remove the annotation"
    try:
        read_hours(annotations)
    except hours.HoursError as error:
        yield RESTART_HOURS, str(error), error.remedy
    # A misspelt annotation would let an edit act at once.
    for name in annotations.keys() - {*_ANNOTATIONS}:
        for suggestion in difflib.get_close_matches(name, _ANNOTATIONS, n=1, cutoff=0.9):
            yield name, "is not known", f"write {suggestion}"
