"""The planners of the CephCluster, and the passes over the whole plan.

Planning depends only on the manifests and the facts: no client, clock, file or logger is imported.
The entry point is `reconcile/planner.py`, which lists the planners and passes that run.
"""

from collections.abc import Collection

from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.plan import Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import locks
from orchestrator.planning.disks.unmatched import unmatched
from orchestrator.planning.explanations import explain
from orchestrator.planning.location import first_mons, survey
from orchestrator.planning.mons.mon_places import electing
from orchestrator.planning.ok_to_stop import is_whole

__all__ = ["electing", "explain", "first_mons", "is_whole", "locks", "plan", "survey", "unmatched"]


def plan(
    spec: CephClusterSpec, facts: Facts, *, deleting: bool = False, despite: Collection[Fsid] = ()
) -> Plan:
    """Return the plan for a CephCluster without other resources, for programs that import this.

    `despite` has the fsids of other clusters beside which a new cluster may be created.
    """
    from orchestrator.reconcile import planner  # noqa: PLC0415 - it imports this package

    return planner.plan_spec(spec, facts, deleting=deleting, despite=despite)
