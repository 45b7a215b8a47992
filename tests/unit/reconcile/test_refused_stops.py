"""A module refuses an edit with which a daemon's next pod could not start. Other work goes on.

The hosts are simulated. Only the refusal is made up, in the form in which the module reports it.
"""

from dataclasses import replace

import pytest

from orchestrator.model.outcome import Cause, Failure, Outcome
from orchestrator.reconcile.converge import WaitLimit, converge
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk
from tests.fakes.stores import make_world

COUNTS = {"mon": {"count": 3}, "mgr": {"count": 2}}
NO_WAIT = WaitLimit(seconds=60, sleep=lambda _seconds: pytest.fail("waiting cannot help"))


@pytest.mark.parametrize("code", ["CannotStartAgain", "NodeCordoned"])
@pytest.mark.parametrize("kind", ["mon", "mgr", "osd"])
def test_a_refused_edit_blames_no_host(kind, code, monkeypatch):
    machines = simulated_hosts(hosts=3, disks=1)
    world = make_world(make_ceph_cluster(**COUNTS), machines)
    key = world.specs.cluster.key
    assert converge(key, world, NO_WAIT).plan.converged
    steps, apply = [], type(machines).apply

    def refuse_stops(self, variables, **options):
        stopping = [change for change in steps[-1].changes if change.stops.startswith(kind)]
        if not stopping or variables.playbook == "unlock.yml":
            return apply(self, variables, **options)
        failure = Failure(host=stopping[0].host, task="Apply", message="insufficient memory")
        causes = tuple(Cause(change.stops, code, failure.message) for change in stopping)
        failures = (replace(failure, causes=causes),)
        return Outcome(ok=False, run="0", playbook=variables.playbook, failures=failures)

    monkeypatch.setattr(type(machines), "apply", refuse_stops)
    world.on_step = lambda _plan, step: steps.append(step)
    world.cache.facts.clear()
    too_large = {kind: {"limits": {"memory": "900Gi"}}}
    world.specs.cluster = make_ceph_cluster(**COUNTS, resources=too_large)
    for machine in machines.machines.values():
        machine.disks.append(Disk("sdz"))

    result = converge(key, world, NO_WAIT)

    assert not result.failed
    assert len(machines.osds) == 6
    assert {reason.code for reason in result.plan.blocked} == {code}
    assert all("insufficient memory" in reason.message for reason in result.plan.blocked)
