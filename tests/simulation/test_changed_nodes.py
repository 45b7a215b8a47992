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
