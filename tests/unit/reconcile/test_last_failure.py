"""A refresh of the status keeps the cause of the last run's failure, while the work remains."""

import pytest

from orchestrator.model.outcome import Failure, Outcome
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import refresh_status
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk
from tests.fakes.stores import make_dependencies

COUNTS = {"mon": {"count": 3}, "mgr": {"count": 2}}
NO_WAIT = WaitLimit(seconds=0, sleep=lambda _seconds: None)
CAUSE = "unrecognized value"


@pytest.mark.parametrize("task", ["Apply", ""], ids=["a task", "Ansible itself"])
@pytest.mark.parametrize("edit", ["option", "disk"])
def test_the_cause_outlasts_refreshes_until_a_run_succeeds(edit, task, monkeypatch):
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(**COUNTS), machines)
    key = dependencies.specs.cluster.key
    converge(key, dependencies, NO_WAIT)
    if edit == "option":
        dependencies.specs.cluster = make_ceph_cluster(
            **COUNTS, cephConfig={"osd": {"debug_osd": "2"}}
        )
    else:
        machines.machines["store-1"].disks.append(Disk("sdz"))
    dependencies.cache.facts.clear()

    def fail(_self, variables, **_options):
        failure = Failure(host="store-1", task=task, message=CAUSE)
        return Outcome(ok=False, run="0", playbook=variables.playbook, failures=(failure,))

    with monkeypatch.context() as patch:
        patch.setattr(type(machines), "apply", fail)
        assert converge(key, dependencies, NO_WAIT).failed

    later_command = make_dependencies(dependencies.specs.cluster, machines)
    later_command.statuses, later_command.identities = (
        dependencies.statuses,
        dependencies.identities,
    )
    for _ in range(2):
        refresh_status(key, later_command)
        assert dependencies.statuses.status["message"].count(CAUSE) == 1
    assert converge(key, later_command, NO_WAIT).plan.converged
    assert CAUSE not in str(dependencies.statuses.status)
