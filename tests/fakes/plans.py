"""Plans for tests, made by the entry that the product uses.

`Objects` is the CephCluster with its other resources, the `children`. A `Layout` has the cluster's
fsid, mons and admin host. `Memory` is the state of a run that is neither in the manifests nor in
the facts.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial

from orchestrator.kinds import leaving
from orchestrator.model import confirmations
from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.objects import Children, Objects
from orchestrator.model.plan import Layout, Plan, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning import proposals
from orchestrator.planning.context import Context
from orchestrator.planning.earlier_steps import EarlierSteps
from orchestrator.planning.inputs import Inputs, Location, Planner
from orchestrator.reconcile import planner, views
from tests.fakes.clusters import make_ceph_cluster

_CLUSTER = make_ceph_cluster()


def plan_for(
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
    tolerated = {confirmations.NEW_CLUSTER_DESPITE: ",".join(despite)} if despite else {}
    annotations = {**tolerated, **(annotations or {})}
    wanted = replace(_CLUSTER, spec=spec, deleting=deleting, annotations=annotations)
    objects = Objects(cluster=wanted, children=children)
    return planner.plan(objects, facts, memory or planner.Memory())


def planner_inputs(facts: Facts, objects: Objects | None = None) -> Inputs:
    """Return what planners and passes get, with neither packages nor an upgrade."""
    memory = planner.Memory(mode=planner.Validation())
    return views.build_inputs(objects or Objects(cluster=_CLUSTER), View.of(facts), memory)


def plan_of_planner(
    propose: Planner,
    objects: Objects,
    facts: Facts,
    layout: Layout,
    earlier_steps: EarlierSteps | None = None,
) -> Plan:
    """Return one planner's part of the plan, for facts that are too few for a whole cluster."""
    inputs = planner_inputs(facts, objects)
    inputs = replace(
        inputs, location=Location(layout=layout), earlier_steps=earlier_steps or EarlierSteps()
    )
    return proposals.combine([propose(inputs)], layout)


def deletion_plan(to_delete: Children, objects: Objects, facts: Facts, layout: Layout) -> Plan:
    """Return the part of the plan that deletes the resources in `to_delete`."""
    return plan_of_planner(
        partial(leaving.propose_deletion, to_delete=to_delete), objects, facts, layout
    )


def steps_of_planner(propose: Planner, context: Context) -> tuple[Step, ...]:
    """Return the steps of one planner of the CephCluster, without those of the others."""
    objects = Objects(cluster=replace(_CLUSTER, spec=context.spec))
    inputs = planner_inputs(context.view, objects)
    place = Location(layout=context.layout, context=context)
    return propose(replace(inputs, location=place, predicted_context=context)).steps
