"""A daemon without a node is listed under the first node, but is not on it."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from orchestrator.model.disks import decommissioning
from orchestrator.model.view import View
from orchestrator.planning.decommissioning import in_service
from tests.fakes import facts


@pytest.mark.parametrize("without_node", [False, True])
def test_it_does_not_share_the_maintenance_of_that_node(monkeypatch, without_node):
    gateways = replace(facts.gateway_pods("s3"), without_node=without_node)
    seen = facts.with_extra_daemons(facts.healthy_cluster(), gateways)
    request = Mock(host="store-a", boot_id="")
    monkeypatch.setattr(decommissioning, "maintenances", lambda _facts: [request])

    suspended = {name for _, name in in_service.directives(View.of(seen))}

    assert "mon.a" in suspended
    assert (gateways.name in suspended) != without_node
