"""A daemon without a node is listed under the first node, but is not on it."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Taint
from orchestrator.model.view import View
from orchestrator.planning.daemons import drained_nodes
from orchestrator.planning.decommissioning import in_service
from tests.fakes import facts
from tests.unit.kinds.object_stores import test_pod_gateways as in_pods


@pytest.mark.parametrize("without_node", [False, True])
def test_it_does_not_share_the_maintenance_of_that_node(monkeypatch, without_node):
    gateways = replace(facts.gateway_pods("s3"), without_node=without_node)
    seen = facts.with_extra_daemons(facts.healthy_cluster(), gateways)
    request = Mock(host="store-a", boot_id="")
    monkeypatch.setattr(decommissioning, "maintenances", lambda _facts: [request])

    suspended = {name for _, name in in_service.directives(View.of(seen))}

    assert "mon.a" in suspended
    assert (gateways.name in suspended) != without_node


@pytest.mark.parametrize("without_node", [False, True])
def test_it_does_not_wait_for_the_uncordon_of_that_node(without_node):
    mon = facts.mon("a", running_seconds=-1.0, without_node=without_node)
    cordon = Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule")
    node = replace(next(iter(in_pods.node_facts().hosts.values())), taints=(cordon,))

    assert drained_nodes.awaits_uncordon(node, mon) != without_node
