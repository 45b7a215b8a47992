"""Plans for tests, made by the entry that the product uses."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from orchestrator.model import consent
from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.objects import Children, Objects
from orchestrator.model.plan import Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.reconcile import planner
from tests.fakes.clusters import cluster

_CLUSTER = cluster()


def plan_for(  # noqa: PLR0913 - a test names only the options that it needs
    spec: CephClusterSpec,
    facts: Facts,
    *,
    children: Children = (),
    deleting: bool = False,
    despite: Collection[Fsid] = (),
    annotations: Mapping[str, str] | None = None,
    memory: planner.Memory | None = None,
) -> Plan:
    """Return the plan for a CephCluster with this spec, and for its resources.

    `despite` has the fsids for the annotation `new-cluster-despite`.
    """
    tolerated = {consent.DESPITE: ",".join(despite)} if despite else {}
    annotations = {**tolerated, **(annotations or {})}
    wanted = replace(_CLUSTER, spec=spec, deleting=deleting, annotations=annotations)
    objects = Objects(cluster=wanted, children=children)
    return planner.plan(objects, facts, memory or planner.Memory())
