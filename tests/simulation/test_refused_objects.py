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


def run_with_a_new_gateway_that_stops(times):
    """Add a gateway beside the refused pool. It stops after each of its first `times` starts."""
    life = WithRefusedPool(3, 1, 3, gently=False)
    life.play(parse_events("edit_server_count:1"))
    life.has_refused_pool = True
    starts = []

    def apply(ceph, variables, real=Refusing.apply):
        outcome = real(ceph, variables)
        if any(host.get("rgw_daemons") for host in variables.hosts.values()):
            starts.append(variables)
            assert len(starts) < 10, "the run does not end"
            if len(starts) <= times:
                (unit,) = (unit for _, unit in ceph.units("rgw") if unit.id == "objects.c")
                unit.active = "inactive"
                ceph.settle()
        return outcome

    with mock.patch.object(Refusing, "apply", apply):
        result = life.run()
    failed = [why.subject for why in result.plan.blocked if why.code == "StepFailed"]
    return failed, len(starts)


@pytest.mark.parametrize(
    ("stops", "failed", "starts"),
    [
        (0, ["pool refused"], 1),
        (1, ["pool refused"], 2),
        (99, ["pool refused", "rgw.objects.c"], 2),
    ],
)
def test_a_change_of_another_resource_gets_a_second_round(stops, failed, starts):
    assert run_with_a_new_gateway_that_stops(stops) == (failed, starts)
