"""Combines changes, such as marking an OSD out, into one step of the plan.

The Ansible role `retirement` runs this step.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, TypedDict

from orchestrator.model.disks.forecast import Edit
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, DecommissionStep, Layout
from orchestrator.model.stored_requests.retirements import Request
from orchestrator.model.subjects import Subject
from orchestrator.shared.removal_arguments import RemovedId, ReplacedOsd, RetirementOrder, WipedOsd


class InCeph(TypedDict, total=False):
    """What a change does in Ceph, as commands for the Ansible module `ceph_retirement`.

    - `checked`: asks whether an OSD is safe to destroy. It runs before any OSD stops, and if the
      answer is no, the role changes nothing.
    - `orders`: a command that runs last, after the work on the hosts
    """

    checked: RetirementOrder
    orders: RetirementOrder


class OnHost(TypedDict, total=False):
    """What a change does on an OSD's host.

    - `units`: an OSD to stop and remove from the host; its disks are not changed
    - `deployments`: the Deployment of an OSD that is being replaced
    - `wiped`: a destroyed OSD whose devices are wiped
    """

    units: RemovedId
    deployments: ReplacedOsd
    wiped: WipedOsd


@dataclass(frozen=True, slots=True)
class DecommissionChange:
    """One change that the Ansible role `retirement` makes, such as marking an OSD out.

    The plan shows the change as one line. The dicts `in_ceph` and `on_host` are the input for the
    role. For example, `{"NAME": value}` appends `value` to the list variable `retirement_NAME`.

    `ends` names the daemon that the change stops permanently. `moves` has the edits of Ceph's maps
    with which it causes data movement.
    """

    action: Action
    subject: Subject
    host: HostName | None
    reason: str
    in_ceph: InCeph = field(default_factory=InCeph)
    on_host: OnHost = field(default_factory=OnHost)
    ends: str = ""
    moves: tuple[Edit, ...] = ()

    @property
    def change(self) -> Change:
        return Change(
            action=self.action,
            subject=self.subject,
            host=self.host,
            reason=self.reason,
            ends=self.ends,
            moves=self.moves,
        )


def store_task(request: Request) -> InCeph:
    """Return the `in_ceph` that stores a user's request, such as an OSD removal, in the mons."""
    document = request.document
    return {"orders": {"key": request.key, "action": "store", "request": document}}


def steps(
    layout: Layout,
    changes: Iterable[DecommissionChange],
    kind: type[DecommissionStep] = DecommissionStep,
    phase: Phase = Phase.RETIREMENT,
) -> Iterator[DecommissionStep]:
    """Yield one step that makes all `changes`; none without changes or without an admin host."""
    items = list(changes)
    hosts = dict.fromkeys(item.host for item in items if item.host and item.on_host)
    if items and layout.admin_host:
        yield kind(
            phase=phase,
            changes=tuple(item.change for item in items),
            fsid=layout.fsid,
            mons=layout.mons,
            admin_host=layout.admin_host,
            roles={"retirement": _role_variables(item.in_ceph for item in items)},
            hosts={
                host: _role_variables(item.on_host for item in items if item.host == host)
                for host in hosts
            },
        )


def _role_variables(inputs: Iterable[Mapping[str, Any]]) -> dict[str, list[Any]]:
    variables: dict[str, list[Any]] = {}
    for entries in inputs:
        for name, value in entries.items():
            variables.setdefault(f"retirement_{name}", []).append(value)
    return variables
