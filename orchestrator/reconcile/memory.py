"""The in-memory state of a run (`Memory`), and the modes in which a run does only one task."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from orchestrator.model.descriptions import Applied
from orchestrator.model.facts import StartBlocker, StoredIdentity
from orchestrator.model.names import HostName
from orchestrator.model.objects import Children
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import Reason
from orchestrator.planning.skipped_steps import ChangeKey


@dataclass(frozen=True, slots=True)
class Adoption:
    """Check the manifests that `orchestrator adopt` generated, by computing a plan for them.

    The plan covers the resources (pools and so on) if there are any, and otherwise the cluster.
    It is never carried out, because another tool still manages the cluster.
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
    """The state of a run that is neither in the manifests nor in the facts.

    - `mode`: a special task that replaces the normal plan. No status is written for it.
    - `failed_hosts`: hosts that are skipped because a task failed there
    - `failed_changes`: failed changes that are not tried again, each with its error
    - `refused_stops`: the daemons that a module did not stop, because they could not start again
    - `wiped_identity`: the identity of the cluster that this run is wiping; the wipe erases it from
      hosts
    - `is_new_cluster`: this run creates the cluster, so no earlier release has known it
    - `now`: the time of the plan
    - `seen_descriptions`: the mons store a description of each applied object. These are the ones,
      by label, that this workstation's files last matched. None in Kubernetes.
    - `saved_plan`: the signatures of the changes in the file of `run --plan`
    - `image_error`: why the manifest's image was refused; the running image is used instead
    - `has_budget_loop`: the operator updates the PodDisruptionBudgets in a separate loop
    """

    mode: Adoption | ObjectDeletion | Release | Resources | Restarts | Validation | None = None
    failed_hosts: dict[HostName, Failure] = field(default_factory=dict)
    failed_changes: dict[ChangeKey, str] = field(default_factory=dict)
    refused_stops: dict[str, StartBlocker] = field(default_factory=dict)
    wiped_identity: StoredIdentity | None = None
    is_new_cluster: bool = False
    now: datetime | None = None
    seen_descriptions: Mapping[str, Applied] | None = None
    saved_plan: frozenset[str] | None = None
    image_error: Reason | None = None
    has_budget_loop: bool = False
