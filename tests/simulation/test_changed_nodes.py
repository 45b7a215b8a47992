"""A node is cordoned while a pass restarts the daemons of other nodes."""

from dataclasses import replace

import pytest

from orchestrator.reconcile.converge import WaitLimit, converge
from tests.simulation.on_nodes import SimulationOnNodes


@pytest.mark.parametrize("edit", ["edit_osds", "edit_mons", "upgrade"])
def test_a_pass_stops_nothing_more_after_a_cordon(edit):
    simulation = SimulationOnNodes(hosts=3, disks=1, mons=3, gently=False)
    getattr(simulation, edit)(0)
    stopped = []

    def cordon_another_node(_plan, step):
        if nodes := {change.host for change in step.changes if change.stops}:
            stopped.append(step.stops)
            simulation.ceph.cordoned.add(max(simulation.ceph.machines.keys() - nodes))

    dependencies = replace(simulation.dependencies(), on_step=cordon_another_node)
    limit = WaitLimit(
        seconds=60, sleep=lambda _seconds: simulation.ceph.wait(20), clock=simulation.ceph.time
    )
    result = converge(dependencies.specs.cluster.key, dependencies, limit)

    assert len(stopped) == 1
    assert "NodeCordoned" in {reason.code for reason in result.plan.blocked}


@pytest.mark.parametrize("edit", ["edit_osds", "edit_mons"])
def test_an_edit_that_lacks_only_on_a_cordoned_node_is_not_called_done(edit):
    simulation = SimulationOnNodes(hosts=3, disks=1, mons=3, gently=False)
    getattr(simulation, edit)(0)
    waiting = set(simulation.ceph.machines)

    def cordon_the_last_node(_plan, step):
        waiting.difference_update(change.host for change in step.changes if change.stops)
        if len(waiting) == 1:
            simulation.ceph.cordoned.update(waiting)

    dependencies = replace(simulation.dependencies(), on_step=cordon_the_last_node)
    limit = WaitLimit(
        seconds=60, sleep=lambda _seconds: simulation.ceph.wait(20), clock=simulation.ceph.time
    )
    converge(dependencies.specs.cluster.key, dependencies, limit)
    result = converge(dependencies.specs.cluster.key, simulation.dependencies(), limit)

    (node,) = waiting
    assert any(node in f"{why.host} {why.message}" for why in result.plan.blocked)
