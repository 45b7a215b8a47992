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
        upgrade=next((proposal.upgrade for proposal in proposals if proposal.upgrade), None),
    )
    if any(proposal.blocks_all_steps for proposal in proposals):
        return plan
    steps = (step for proposal in proposals for step in proposal.steps)
    queries = (
        query for proposal in reversed(proposals) for query in proposal.package_queries.items()
    )
    return replace(
        plan,
        mons=layout.mons,
        admin_host=layout.admin_host,
        steps=in_order(steps),
        postponed=tuple(change for proposal in proposals for change in proposal.postponed),
        notices=tuple(notice for proposal in proposals for notice in proposal.notices),
        replan_seconds=min(
            (proposal.replan_seconds for proposal in proposals if proposal.replan_seconds),
            default=None,
        ),
        needs_ok_to_stop=any(proposal.needs_ok_to_stop for proposal in proposals),
        restarts=next((proposal.restarts for proposal in proposals if proposal.restarts), None),
        devices=tuple(device for proposal in proposals for device in proposal.devices),
        package_queries=dict(queries),  # a host answers one query, and the first planner's wins
        resources={
            key: planned for proposal in proposals for key, planned in proposal.resources.items()
        },
    )


def in_order(steps: Iterable[Step]) -> tuple[Step, ...]:
    return tuple(sorted(steps, key=lambda step: step.phase))


def _blocking_reasons(proposals: Sequence[Proposal]) -> Iterator[Reason]:
    for proposal in sorted(proposals, key=lambda proposal: not proposal.report_first):
        suppressed = {
            key for other in proposals if other is not proposal for key in other.hidden_reasons
        }
        for reason in proposal.blocked:
            if suppressed.isdisjoint({(reason.code, reason.host), (ANY_CODE, reason.host)}):
                yield reason
