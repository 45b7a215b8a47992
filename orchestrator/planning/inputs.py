"""The inputs of a planner. They contain no steps, so no planner can depend on another's steps."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import wraps
from typing import TYPE_CHECKING

from orchestrator.model.objects import Objects
from orchestrator.model.plan import Layout, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning import facts_after_steps
from orchestrator.planning.context import Context
from orchestrator.planning.earlier_steps import EarlierSteps
from orchestrator.planning.proposals import NOTHING, Proposal

if TYPE_CHECKING:
    from orchestrator.planning.mons.mon_places import Mons
    from orchestrator.planning.packages.images import ImagePlan
    from orchestrator.planning.packages.package_plan import PackagePlan


@dataclass(frozen=True, slots=True, kw_only=True)
class Views:
    """Four views of the same facts and decisions. They differ in their hosts and daemons.

    - `all_hosts`: the whole inventory. The gate, which delays steps that would stop a needed
      daemon, must count every daemon that exists.
    - `cluster_hosts`: the hosts of the cluster; those that hold another cluster count as
      unreachable
    - `in_service`: `cluster_hosts` without decommissioned OSDs and hosts. The planners of mons,
      mgrs and OSDs use it.
    - `all_in_service`: `all_hosts` without decommissioned OSDs and hosts. The planners of child
      resources, such as a CephClient, use it. They need all hosts, because any host may get a
      client's keyring, and any unreachable host may have an RGW.
    """

    all_hosts: View
    cluster_hosts: View
    in_service: View
    all_in_service: View


@dataclass(frozen=True, slots=True, kw_only=True)
class Location:
    """Where the cluster is, as found by `location.py`.

    - `layout`: the fsid, the mons, and the admin host, on which `ceph` commands run
    - `findings`: the blockers and notices of the search, such as why nothing may be changed
    - `is_refused`: the manifest cannot be applied at all
    - `context`: the spec, the facts and the layout in one object, for the planning rules
    - `context` and `mons` are None unless it is known where the mons are, or will be
    """

    layout: Layout = field(default_factory=Layout)
    findings: Proposal = NOTHING
    is_refused: bool = False
    context: Context | None = None
    mons: "Mons | None" = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Inputs:
    """The manifests, the views, and what earlier planners will have done.

    - `objects`: the manifests, without the edits that `refused_edits` has the reasons for
    - `is_dashboard_refused`: such an edit is in `spec.dashboard`
    - `packages`, `images`: the plans for Ceph's packages and images. They are made first, because
      the views show the hosts as they will be after these plans.
    - `predicted_context`: `location.context` as it will be after the steps for mons and mgrs so far
    - `earlier_steps`: the effects of all steps that were proposed so far, such as new daemons
    """

    objects: Objects
    views: Views
    location: Location
    packages: "PackagePlan"
    images: "ImagePlan"
    refused_edits: tuple[Reason, ...] = ()
    is_dashboard_refused: bool = False
    predicted_context: Context | None = None
    earlier_steps: EarlierSteps = field(default_factory=EarlierSteps)

    @property
    def spec(self) -> CephClusterSpec:
        return self.objects.cluster.spec

    @property
    def layout(self) -> Layout:
        return self.location.layout

    @property
    def layout_for_prerequisites(self) -> Layout:
        """The layout for steps that precede all others, such as the installation of packages.

        It has an admin host even without a quorum, if a repair of the mons is planned.
        """
        context = self.location.context
        is_repair = self.earlier_steps.has_steps and not self.layout.admin_host
        return context.layout if context and is_repair else self.layout

    def after(self, proposal: Proposal) -> "Inputs":
        """Return the inputs for the next planner, with the effects of this proposal."""
        if not (proposal.steps or proposal.postponed or proposal.devices):
            return self
        expected = None
        if self.predicted_context:
            expected = facts_after_steps.predict_context(self.predicted_context, proposal.steps)
        return replace(
            self, predicted_context=expected, earlier_steps=self.earlier_steps.after(proposal)
        )


Planner = Callable[[Inputs], Proposal]


def needs_admin_host(propose: Callable[[Inputs, Context], Proposal]) -> Planner:
    """Decorate a planner so that it proposes nothing while there is no admin host.

    That is so while the cluster must not be changed. Without a quorum, for example, Ceph does not
    answer, and existing pools would seem to be missing.
    """

    @wraps(propose)
    def planner(inputs: Inputs) -> Proposal:
        context = inputs.predicted_context
        return propose(inputs, context) if context and inputs.layout.admin_host else NOTHING

    return planner
