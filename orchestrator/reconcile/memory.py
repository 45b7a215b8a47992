"""What a run knows besides the manifests and the facts, and the special tasks that it can have."""

from dataclasses import dataclass, field

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import HostName
from orchestrator.model.objects import Children
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import Reason
from orchestrator.planning.skipped_steps import ChangeKey


@dataclass(frozen=True, slots=True)
class Adoption:
    """Try the manifests of `orchestrator adopt`: the resources if there are any, else the cluster.

    Another tool is still in charge, and this plan is never carried out.
    """


@dataclass(frozen=True, slots=True)
class ObjectDeletion:
    """Do nothing but delete `objects`, for `orchestrator delete KIND/NAME`."""

    objects: Children


@dataclass(frozen=True, slots=True)
class Release:
    """Undo the cluster's adoption, for `orchestrator release`."""


@dataclass(frozen=True, slots=True)
class Restarts:
    """Do only the requested restarts. Edits of the manifest wait for `orchestrator run`."""


@dataclass(frozen=True, slots=True)
class Resources:
    """Plan only the resources and the removal of `deleted`, for the operator's resource thread."""

    deleted: Children = ()


@dataclass(frozen=True, slots=True)
class Validation:
    """Plan the resources and add-ons although the cluster cannot be planned, for `validate`."""


@dataclass(slots=True, kw_only=True)
class Memory:
    """What a run knows, and neither the manifests nor the hosts can tell.

    - `mode`: a special task that replaces the normal plan. No status is written for it.
    - `failed_hosts`: hosts that are skipped because a task failed there
    - `given_up`: changes that are not tried again, and why
    - `wiped`: the cluster that this run has begun to wipe. Afterwards the hosts no longer name it.
    - `unusable_image`: why the manifest's image was refused, and the one that runs is used instead
    - `has_budget_loop`: the operator keeps the disruption budgets in a loop of its own
    """

    mode: Adoption | ObjectDeletion | Release | Resources | Restarts | Validation | None = None
    failed_hosts: dict[HostName, Failure] = field(default_factory=dict)
    given_up: dict[ChangeKey, str] = field(default_factory=dict)
    wiped: StoredIdentity | None = None
    unusable_image: Reason | None = None
    has_budget_loop: bool = False
