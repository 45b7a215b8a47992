"""What `run --watch` leaves for Prometheus after each run."""

from dataclasses import replace
from datetime import UTC, datetime
from unittest.mock import Mock

from orchestrator.model.facts import FoundAddon
from orchestrator.model.plan import Plan
from orchestrator.reconcile.one_round import Result
from orchestrator.workstation.watching.pass_metrics import PassMetrics
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster


def workstation_with(failures=()):
    """Return a mock workstation whose playbook runs end with these failures."""
    workstation = Mock(cluster=make_ceph_cluster())
    workstation.interruption.event.is_set.return_value = False
    workstation.dependencies.ansible.apply.return_value.failures = failures
    return workstation


def result_with_exporter():
    """Return the result of a run in which store-b has the probe exporter."""
    state = facts.healthy_cluster()
    host = replace(state.hosts["store-b"], addons=(FoundAddon(name="probe"),))
    return Result(plan=Plan(), facts=facts.with_changes(state, host))


def test_a_bad_run_keeps_the_time_of_the_last_good_one():
    metrics, workstation = PassMetrics(interval=300), workstation_with()

    def values_after_run(second, **outcome):
        """Return the time of the last good run, the interval, and 0 if the backup failed."""
        workstation.dependencies.now.return_value = datetime.fromtimestamp(second, UTC)
        metrics.store(workstation, result_with_exporter(), **outcome)
        (variables,) = workstation.dependencies.ansible.apply.call_args.args
        assert variables.targets == ("store-b",)
        lines = variables.extra["metrics_text"].splitlines()
        return [float(line.split()[-1]) for line in lines if not line.startswith("#")]

    assert values_after_run(10, converged=False, backup_failed=False) == [0, 300]
    assert values_after_run(20, converged=True, backup_failed=False) == [20, 300]
    assert values_after_run(30, converged=False, backup_failed=True) == [20, 300, 0]


def test_without_prometheus_no_playbook_runs():
    workstation, result = workstation_with(), Result(plan=Plan(), facts=facts.healthy_cluster())
    PassMetrics(interval=300).store(workstation, result, converged=True, backup_failed=False)
    workstation.dependencies.ansible.apply.assert_not_called()


def test_a_host_that_does_not_take_the_file_gives_a_notice():
    workstation = workstation_with(failures=("store-b: disk full",))
    (notice,) = PassMetrics(interval=300).store(
        workstation, result_with_exporter(), converged=False, backup_failed=False
    )
    assert (notice.code, "store-b: disk full" in notice.message) == ("MetricsOutdated", True)
