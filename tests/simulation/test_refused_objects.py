"""A pool that Ceph refuses fails alone: the run does all other work, and blames nothing else."""

from dataclasses import replace
from unittest import mock

import pytest

from orchestrator.model.outcome import Cause, Failure
from tests.fakes.machines.serving import Serving
from tests.simulation import promises
from tests.simulation.lives import Crush, maps, parse_events
from tests.simulation.with_clients import _POOL, SimulationWithClients, _document

REFUSAL = Cause("pool refused", "Failed", "too many PGs")
FAILURE = Failure(host="store-1", task="Report", message=str(REFUSAL), causes=(REFUSAL,))


class Refusing(Serving):
    """Refuses one pool. As with `objects.yml`, the rest is made, and the run fails at its end."""

    def keep_pool(self, wanted):
        if wanted["name"] != "refused":
            super().keep_pool(wanted)

    def apply(self, variables, *, check=False):
        outcome = super().apply(variables, check=check)
        if any(pool["name"] == "refused" for pool in variables.extra.get("pools_wanted", ())):
            return replace(outcome, ok=False, failures=(*outcome.failures, FAILURE))
        return outcome


class WithRefusedPool(SimulationWithClients):
    MODEL = Refusing
    has_refused_pool = False

    def _manifest(self):
        pools = [_document("CephBlockPool", "refused", _POOL)] if self.has_refused_pool else []
        return "\n---\n".join((super()._manifest(), *pools))


@pytest.fixture(autouse=True)
def simulated_crush():
    with mock.patch.object(maps, "CrushMap", Crush):
        yield


@pytest.mark.parametrize(
    "events",
    [
        "edit_servers:0",
        "edit_servers:1 edit_osds",
        "edit_servers:2 edit_mons",
        "edit_gateway_port edit_server_count:1",
        "edit_server_count:0 run edit_server_count:0 edit_servers:0",
        "server_crashes:1 edit_servers:1",
        "restart_service:1 edit_servers:1",
        "upgrade edit_servers:1",
    ],
)
def test_all_other_changes_are_made(events):
    life = WithRefusedPool(3, 1, 3, gently=False)
    life.play(parse_events(events))
    life.has_refused_pool = True

    result = life.run()

    assert result.plan.steps == ()
    assert [(why.code, why.subject) for why in result.plan.blocked] == [
        ("StepFailed", REFUSAL.object)
    ]
    assert result.outcome.failures == (FAILURE,)
    promises.check_applied(life.ceph, life.servers)
