"""A playbook refuses to stop a daemon, such as one whose next pod could not start. No host fails.

The hosts are simulated. Only the refusal is made up, in the form in which the module reports it.
"""

from dataclasses import replace

import pytest

from orchestrator.model.outcome import OK_TO_STOP_TASK, Cause, Failure, Outcome
from orchestrator.reconcile.converge import WaitLimit, converge
from tests.contract.paths import ROOT
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk
from tests.fakes.stores import make_dependencies

COUNTS = {"mon": {"count": 3}, "mgr": {"count": 2}}
NO_WAIT = WaitLimit(seconds=60, sleep=lambda _seconds: pytest.fail("waiting cannot help"))


@pytest.mark.parametrize("code", ["CannotStartAgain", "NodeCordoned"])
@pytest.mark.parametrize("kind", ["mon", "mgr", "osd"])
def test_a_refused_edit_blames_no_host(kind, code, monkeypatch):
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(**COUNTS), machines)
    key = dependencies.specs.cluster.key
    assert converge(key, dependencies, NO_WAIT).plan.converged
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
    dependencies.on_step = lambda _plan, step: steps.append(step)
    dependencies.cache.facts.clear()
    too_large = {kind: {"limits": {"memory": "900Gi"}}}
    dependencies.specs.cluster = make_ceph_cluster(**COUNTS, resources=too_large)
    for machine in machines.machines.values():
        machine.disks.append(Disk("sdz"))

    result = converge(key, dependencies, NO_WAIT)

    assert not result.failed
    assert len(machines.osds) == 6
    assert {reason.code for reason in result.plan.blocked} == {code}
    assert all("insufficient memory" in reason.message for reason in result.plan.blocked)


@pytest.mark.parametrize("refusals", [1, 1000])
def test_a_late_no_of_ok_to_stop_is_a_wait_and_blames_no_host(refusals, monkeypatch):
    """PGs may begin to peer between the plan's check and the one right before the stop."""
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(**COUNTS), machines)
    key = dependencies.specs.cluster.key
    assert converge(key, dependencies, NO_WAIT).plan.converged
    answers, apply = iter(range(refusals)), type(machines).apply

    def refuse_at_first(self, variables, **options):
        if "osd_restarts_need_consent" not in variables.extra or next(answers, None) is None:
            return apply(self, variables, **options)
        failure = Failure(host=variables.targets[0], task=OK_TO_STOP_TASK, message="pg 1.0 peers")
        return Outcome(ok=False, run="0", playbook=variables.playbook, failures=(failure,))

    monkeypatch.setattr(type(machines), "apply", refuse_at_first)
    dependencies.cache.facts.clear()
    for _, unit in machines.units("osd"):
        unit.record = "0000.net"

    result = converge(key, dependencies, WaitLimit(seconds=10, sleep=lambda _seconds: None))

    assert not result.failed
    assert not dependencies.memory.failed_hosts
    is_over = refusals == 1
    assert len(machines.restarted) == (3 if is_over else 0)
    assert [reason.code for reason in result.plan.blocked] == ([] if is_over else ["NotOkToStop"])


@pytest.mark.parametrize("path", ["playbooks/upgrade.yml", "roles/osd/tasks/consent.yml"])
def test_each_last_check_of_ok_to_stop_has_the_name_that_we_look_for(path):
    assert f"name: {OK_TO_STOP_TASK}\n" in (ROOT / path).read_text()
