"""What a planner returns, and how the proposals of all planners become one plan."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.daemons.packages import PackageRequest
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import Restarts
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.plan import Change, Layout, ObjectPlan, Plan, Reason, Step

ANY_CODE = ""
"""As the code in `Proposal.hidden_reasons`, this hides all reasons about that host."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposal:
    """One planner's part of the plan. `Plan` has the full description of the fields that both have.

    - `postponed`: changes to daemons that wait until the previous daemon serves again
    - `report_first`: list our `blocked` reasons first, because they cause other planners' reasons
    - `hidden_reasons`: (code, host) of other planners' reasons that would mislead, and are hidden
    - `blocks_all_steps`: no step of any planner may run
    - `replan_seconds`: plan again after this many seconds, even if nothing changes
    - `needs_ok_to_stop`: whether we must run `ceph osd ok-to-stop` to learn which OSDs may be
      stopped
    """

    steps: tuple[Step, ...] = ()
    postponed: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    report_first: bool = False
    hidden_reasons: frozenset[tuple[str, HostName | None]] = frozenset()
    blocks_all_steps: bool = False
    replan_seconds: float | None = None
    needs_ok_to_stop: bool = False
    restarts: Restarts | None = None
    upgrade: Upgrade | None = None
    devices: tuple[Decision, ...] = ()
    package_queries: Mapping[HostName, PackageRequest] = field(default_factory=dict)
    resources: Mapping[ObjectKey, ObjectPlan] = field(default_factory=dict)


NOTHING = Proposal()


def combine(proposals: Sequence[Proposal], layout: Layout) -> Plan:
    """Return the plan that has all proposals, with the steps in the order of their phases."""
    plan = Plan(
        fsid=layout.fsid,
        blocked=tuple(dict.fromkeys(_blocking_reasons(proposals))),
        upgrade=next((part.upgrade for part in proposals if part.upgrade), None),
    )
    if any(part.blocks_all_steps for part in proposals):
        return plan
    steps = (step for part in proposals for step in part.steps)
    queries = (query for part in reversed(proposals) for query in part.package_queries.items())
    return replace(
        plan,
        mons=layout.mons,
        admin_host=layout.admin_host,
        steps=in_order(steps),
        postponed=tuple(change for part in proposals for change in part.postponed),
        notices=tuple(notice for part in proposals for notice in part.notices),
        replan_seconds=min(
            (part.replan_seconds for part in proposals if part.replan_seconds), default=None
        ),
        needs_ok_to_stop=any(part.needs_ok_to_stop for part in proposals),
        restarts=next((part.restarts for part in proposals if part.restarts), None),
        devices=tuple(device for part in proposals for device in part.devices),
        package_queries=dict(queries),  # a host answers one query, and the first planner's wins
        resources={key: planned for part in proposals for key, planned in part.resources.items()},
    )


def in_order(steps: Iterable[Step]) -> tuple[Step, ...]:
    return tuple(sorted(steps, key=lambda step: step.phase))


def _blocking_reasons(proposals: Sequence[Proposal]) -> Iterator[Reason]:
    for part in sorted(proposals, key=lambda part: not part.report_first):
        suppressed = {
            key for other in proposals if other is not part for key in other.hidden_reasons
        }
        for reason in part.blocked:
            if suppressed.isdisjoint({(reason.code, reason.host), (ANY_CODE, reason.host)}):
                yield reason
