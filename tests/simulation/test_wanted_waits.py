"""A wait that the admin has asked for is no failure of the orchestrator, and raises no alert."""

from functools import partialmethod
from unittest import mock

import pytest

from orchestrator.addons import alerts
from orchestrator.controller import next_pass
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.workstation import metrics_files
from orchestrator.workstation.watching.pass_metrics import PassMetrics
from tests.simulation.life import pick
from tests.simulation.lives import Crush, maps, parse_events
from tests.simulation.with_clients import SimulationWithClients
from tests.simulation.with_terms import WithTerms, WithTermsOnNodes
from tests.unit.controller.test_worker import A, make_worker


class WithServers(WithTerms, SimulationWithClients):
    pass


class WithStops(WithServers):
    """The events `stop_*` stop the daemons of one type on the host that `number` picks."""

    def _units(self, number):
        return self.ceph.machines[pick(self.ceph.machines, number)].units.values()

    def _stop(self, kind, number):
        (unit,) = (unit for unit in self._units(number) if unit.type == kind)
        unit.active = "inactive"

    stop_mon = partialmethod(_stop, "mon")
    stop_mgr = partialmethod(_stop, "mgr")
    stop_osd = partialmethod(_stop, "osd")
    stop_rgw = partialmethod(_stop, "rgw")

    def units_start(self, number):
        """Let systemd begin to start what is stopped, as in a container that keeps its boot id."""
        for unit in self._units(number):
            if unit.active == "inactive":
                unit.active = "activating"

    def require_clean_pgs(self, _number):
        self.spec["upgradeOSDRequiresHealthyPGs"] = True

    def limit_wait_for_pgs(self, _number):
        self.spec["continueUpgradeAfterChecksEvenIfNotHealthy"] = True


@pytest.fixture(autouse=True)
def simulated_crush():
    with mock.patch.object(maps, "CrushMap", Crush):
        yield


def run_after(platform, events):
    life = platform(3, 1, 3, gently=False)
    life.play(parse_events(events))
    return life.workstation(), life.run()


@pytest.mark.parametrize(
    ("platform", "events", "is_good"),
    [
        (WithTerms, "close_hours edit_osds", True),
        (WithTerms, "require_approval edit_mons", True),
        (WithTerms, "limit upgrade", True),
        (WithServers, "close_hours edit_servers:0 edit_servers:1 edit_servers:2", True),
        (WithServers, "require_approval edit_gateway_port", True),
        (WithTermsOnNodes, "close_hours upgrade", True),
        (WithTerms, "close_hours edit_osds host_fails:2", False),
        (WithTerms, "shut_down", False),
    ],
)
def test_a_pass_that_only_waits_on_the_terms_is_good(monkeypatch, platform, events, is_good):
    workstation, result = run_after(platform, events)
    assert not result.plan.converged

    store = mock.Mock(return_value=())
    monkeypatch.setattr(metrics_files, "store", store)
    PassMetrics(interval=300).store(workstation, result, converged=False, backup_failed=False)
    lines = store.call_args.args[1].splitlines()
    (sample,) = (line for line in lines if line.startswith(alerts.LAST_GOOD_PASS))
    assert bool(float(sample.split()[-1])) == is_good

    worker = make_worker(lambda *_: next_pass.from_result(result))
    worker._run_pass_with_metrics(A)
    labels = {"namespace": A.namespace, "name": A.name}
    assert bool(worker.metrics.registry.get_sample_value(alerts.LAST_GOOD_PASS, labels)) == is_good


@pytest.mark.parametrize(
    ("events", "kinds"),
    [
        ("upgrade killed_run:8 close_hours", []),
        ("close_hours rotate_keys", []),
        ("close_hours convert", []),
        ("close_hours maintenance:2", ["maintenance"]),
        ("limit upgrade", ["upgrade"]),
        ("upgrade killed_run:8 pause_upgrade close_hours", ["upgrade"]),
    ],
)
def test_an_operation_that_waits_for_its_hours_cannot_stall(events, kinds):
    workstation, result = run_after(WithTerms, events)
    assert workstation.dependencies.statuses.status["overview"]["operations"]

    now = workstation.dependencies.now()
    operations = alerts.open_operations(workstation.cluster, result.facts, now)
    assert [operation["kind"] for operation in operations] == kinds


def test_a_run_does_not_wait_for_a_restart_that_a_paused_upgrade_holds():
    _, result = run_after(WithServers, "upgrade killed_run:8 pause_upgrade restart_service:1")

    assert any("rgw.objects.a does not restart" in why.message for why in result.plan.blocked)
    assert result.plan.worth_waiting_for == ()


PAUSED = "upgrade killed_run:8 pause_upgrade"
STOPPED_AND_NEEDED = (
    "stop_mon:1 edit_mons",
    "stop_mon:1 restart_mon:0",
    "stop_osd:1 edit_osds",
    "stop_osd:1 restart_osd:0",
    "stop_osd:1 require_clean_pgs edit_osds",
    "stop_rgw:1 edit_gateway_port",
    "stop_rgw:1 restart_server:1",
    "stop_osd:1 stop_mon:1 upgrade",
)


@pytest.mark.parametrize(
    ("events", "waits"),
    [
        ("maintenance:2 edit_osds", False),
        ("maintenance:2 edit_mons", False),
        ("maintenance:2 convert", False),
        ("maintenance:2 rotate_keys", False),
        ("maintenance:2 upgrade", False),
        ("maintenance:2 upgrade edit_gateway_port", False),
        *(
            (f"upgrade killed_run:{steps} maintenance:2 edit_gateway_port", False)
            for steps in (4, 6, 8, 9)
        ),
        ("maintenance:0 edit_gateway_port", False),
        ("restart_mon:0 maintenance:2", False),
        (f"{PAUSED} edit_gateway_port", False),
        (f"{PAUSED} edit_servers:1", False),
        (f"{PAUSED} rotate_keys", False),
        ("maintenance:2 host_fails:2 edit_mons", True),  # the host may be rebooting
        ("killed_reboot:1 edit_mons", True),  # `host reboot` ends its own maintenance
        ("restart_mon:2 maintenance:2", False),
        ("restart_osd:2 maintenance:2", False),
        ("restart_server:4 maintenance:1", False),
        *((f"maintenance:1 {events}", False) for events in STOPPED_AND_NEEDED),
        *((f"maintenance:1 {events} units_start:1", True) for events in STOPPED_AND_NEEDED),
        ("maintenance:1 stop_osd:1 edit_osds host_fails:1", True),
        ("maintenance:1 stop_osd:1 limit_wait_for_pgs edit_osds", True),
        ("maintenance:1 stop_osd:1 stop_mon:1 convert", False),
        ("maintenance:1 stop_osd:1 stop_mon:1 rotate_keys", False),
        ("maintenance:1 stop_mon:1 rotate_keys host_fails:1", True),
        ("maintenance:1 stop_mon:1 upgrade host_fails:1", True),
        ("upgrade killed_run:8 maintenance:1 stop_mon:1", False),
        ("upgrade killed_run:8 maintenance:1 stop_mgr:1", False),
        ("upgrade killed_run:8 maintenance:1 stop_mgr:1 units_start:1", True),
        ("upgrade killed_run:12 maintenance:1 stop_osd:1", False),
    ],
)
def test_a_run_waits_only_for_what_can_end_without_a_person(events, waits):
    life = WithStops(3, 1, 3, gently=False)
    life.play(parse_events(events))
    life.run()
    dependencies = life.dependencies()
    sleep = mock.Mock(side_effect=life.ceph.wait)

    limit = WaitLimit(seconds=10, sleep=sleep, clock=life.ceph.time)
    result = converge(dependencies.specs.cluster.key, dependencies, limit)

    assert result.plan.blocked
    assert sleep.called == waits, result.plan.blocked
