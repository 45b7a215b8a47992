"""An upgrade that has begun keeps its order and its pause, and is reported as it is.

The admin installs the packages. An upgrade goes from 20.2.4 to 20.2.5.
"""

from unittest import mock

import pytest

from orchestrator.addons import alerts
from orchestrator.console import plans, upgrades
from orchestrator.model.daemons import roster
from orchestrator.model.subjects import Noun
from orchestrator.planning import operations
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.upgrades import target
from orchestrator.planning.upgrades.upgrade_blockers import PAUSE_ANNOTATION
from orchestrator.reconcile.converge import WaitLimit
from tests.fakes import stores
from tests.simulation.lives import Crush, Simulation, maps, parse_events
from tests.simulation.on_nodes import SimulationOnNodes
from tests.simulation.with_clients import SimulationWithClients
from tests.simulation.with_terms import WithTerms

PAUSED = "pause_before_osds upgrade run"


class Upgrading(Simulation):
    def pause_before_osds(self, _number):
        self._store("upgrade/pause", {"before": "osd"})

    def pause_before_mgrs(self, _number):
        self._store("upgrade/pause", {"before": "mgr"})

    def edit_option(self, _number):
        self.spec["cephConfig"] = {"osd": {"osd_max_scrubs": "2"}}

    def name_patch(self, number):
        self.spec["cephVersion"] = {"image": f"example.test/ceph:v20.2.{number}"}

    def name_release(self, number):
        self.spec["cephVersion"] = {"image": f"example.test/ceph:v{number}"}

    def update_host(self, number):
        self.ceph.machines["store-3"].version = f"20.2.{number}"

    def power_cycle(self, _number):
        self.ceph.machines["store-3"].reachable = False
        self.ceph.settle()
        self.ceph.boot("store-3")

    def skip_checks(self, _number):
        self.spec["skipUpgradeChecks"] = True

    def lose_hold(self, _number):
        """Make `noautoscale` the admin's own flag."""
        (key,) = (key for key in self.ceph.keys if "autoscale" in key)
        del self.ceph.keys[key]


class UpgradingWithClients(Upgrading, SimulationWithClients):
    pass


@pytest.fixture
def after():
    """Return a function that plays events, and returns the simulation, its plan and its facts."""

    def play(events):
        life = Upgrading(3, 1, 3, gently=False)
        life.play(parse_events(events))
        workstation = life.workstation()
        plan, _ = workstation.plan()
        return life, plan, workstation.dependencies.cache.facts[workstation.cluster.key]

    with mock.patch.object(maps, "CrushMap", Crush):
        yield play


def shown_operation(life, facts):
    (operation,) = operations.find_open(life.workstation().cluster.spec, facts)
    return operation


@pytest.mark.parametrize(
    ("events", "codes"),
    [
        ("name_patch:4", {"UpgradePaused", "UpgradeRefused"}),
        ("name_patch:7", {"UpgradePaused", "UpgradeRefused"}),
        ("name_patch:4 resume_upgrade", {"UpgradeRefused"}),
        ("name_patch:4 lose_hold", {"UpgradePaused", "UpgradeRefused"}),
        ("name_release:19", {"UpgradePaused", "DowngradeRefused"}),
        ("name_release:20", {"UpgradePaused"}),
        ("update_host:6", {"UpgradePaused"}),
    ],
)
def test_neither_an_edit_nor_other_packages_end_an_upgrade(after, events, codes):
    life, plan, _ = after(f"{PAUSED} {events} run edit_osds edit_mons run")

    assert {unit.version for _, unit in life.ceph.units("osd")} == {"20.2.4"}
    assert {unit.version for _, unit in life.ceph.units("mon")} == {"20.2.5"}
    assert plan.upgrade.target == "20.2.5"
    assert codes <= {reason.code for reason in plan.blocked}


@pytest.mark.parametrize("events", ["name_patch:4 run name_patch:5", "name_release:20"])
def test_the_upgrade_can_still_be_finished(after, events):
    life, plan, _ = after(f"{PAUSED} {events} resume_upgrade run")

    assert plan.converged
    assert {unit.version for _, unit in life.ceph.units("osd")} == {"20.2.5"}


@pytest.mark.parametrize("events", ["", "pause_before_osds"])
def test_the_update_of_one_host_is_no_upgrade(after, events):
    life, plan, facts = after(f"{events} update_host:5 power_cycle run")
    operation = shown_operation(life, facts)

    assert plan.converged
    assert (operation.owner, operation.resume, operation.cancel) == ("nobody", "", "")
    assert alerts.open_operations(life.workstation().cluster, facts, stores.NOW) == []


@pytest.mark.parametrize(
    ("run", "words", "can_pause"),
    [("killed_run:2", "it will pause before the next osd", True), ("run", "it is paused", False)],
)
def test_a_pause_that_lies_ahead_is_not_called_paused(after, run, words, can_pause):
    life, _, facts = after(f"pause_before_osds upgrade {run}")
    operation = shown_operation(life, facts)

    assert words in operation.progress
    assert bool(operation.cancel) == can_pause
    assert (operation.resume == "orchestrator run") == can_pause


@pytest.mark.parametrize(
    ("events", "hosts"),
    [("", ()), ("host_fails:0", ("store-1",)), ("maintenance:0 host_fails:0", ("store-1",))],
)
def test_the_totals_name_the_hosts_that_they_leave_out(after, events, hosts):
    _, plan, _ = after(f"{PAUSED} {events}")

    assert plan.upgrade.unreachable_hosts == hosts
    assert ("not counted" in "".join(upgrades.progress_lines(plan))) == bool(hosts)


@pytest.mark.parametrize(
    ("simulation", "events", "uncounted"),
    [
        (SimulationWithClients, "", ""),
        (
            SimulationWithClients,
            "host_fails:1",
            "mon.b mgr.b osd.1 mds.files-b rgw.objects.b nfs.shares.b",
        ),
        (SimulationWithClients, "disk_fails:3 hours_pass", "osd.3"),
        (SimulationOnNodes, "host_fails:1", "mon.b mgr.b osd.1"),
    ],
)
def test_each_listed_daemon_is_in_the_totals_or_named(simulation, events, uncounted):
    with mock.patch.object(maps, "CrushMap", Crush):
        life = simulation(4, 1, 3, gently=False)
        life.play(parse_events(f"pause_upgrade {events} upgrade"))
        workstation = life.workstation()
        plan, _ = workstation.plan()
    listed = roster.rows(workstation.dependencies.cache.facts[workstation.cluster.key])

    assert plan.upgrade.uncounted == tuple(uncounted.split())
    assert sum(part.total for part in plan.upgrade.parts) + len(uncounted.split()) == len(listed)
    text = "".join(upgrades.progress_lines(plan))
    assert (f"not counted: {uncounted.replace(' ', ', ')}" in text) == bool(uncounted)


@pytest.mark.parametrize("checks", ["", "skip_checks"])
@pytest.mark.parametrize(("kind", "total"), [("mon", 3), ("mgr", 2), ("osd", 3)])
def test_a_stopped_daemon_stays_in_the_totals(after, checks, kind, total):
    life, _, _ = after(f"{PAUSED} {checks}")
    _, unit = next(iter(life.ceph.units(kind)))
    unit.active = "inactive"
    life.ceph.settle()

    plan, _ = life.workstation().plan()

    assert {part.type: part.total for part in plan.upgrade.parts}[kind] == total
    assert [name.partition(".")[0] for name in plan.upgrade.without_version] == [kind]


@pytest.mark.parametrize(
    ("events", "advises"), [("update_host:5", True), ("upgrade host_fails:0 host_fails:1", False)]
)
def test_nobody_is_told_to_begin_the_upgrade_that_is_asked_for(after, events, advises):
    _, plan, _ = after(events)
    (notice,) = (notice for notice in plan.notices if notice.code == "VersionsDiffer")

    assert ("name that version" in notice.message) == advises


def test_an_upgrade_whose_old_image_is_named_again_is_reported_as_unfinished(after, monkeypatch):
    life, _, facts = after(PAUSED)
    # With managed packages and in Kubernetes, the older release becomes the wanted one.
    monkeypatch.setattr(target, "desired_version", lambda *_: (18, 2, 7))

    operation = shown_operation(life, facts)

    assert "it cannot go on: daemons run Ceph 20.2.5" in operation.progress
    assert "spec.cephVersion.image asks for 18 (reef):" in operation.progress
    assert (operation.owner, operation.resume) == ("an earlier manifest", "")


@pytest.mark.parametrize("events", ["name_patch:4", "name_patch:7", "name_release:19"])
@pytest.mark.parametrize("pause", ["", "resume_upgrade"])
def test_no_run_is_advised_while_the_manifest_names_another_version(after, events, pause):
    life, _, facts = after(f"{PAUSED} {events} {pause}")

    operation = shown_operation(life, facts)

    assert "it cannot go on: the upgrade to Ceph 20.2.5 is not finished" in operation.progress
    assert (operation.owner, operation.resume, operation.cancel) == ("an earlier manifest", "", "")


@pytest.mark.parametrize("then", ["", "name_release:19", "name_patch:7"])
def test_a_run_does_not_wait_for_an_edit_that_a_halted_upgrade_holds(then):
    pauses = []
    with mock.patch.object(maps, "CrushMap", Crush):
        life = UpgradingWithClients(3, 1, 3, gently=False)
        life.play(parse_events(f"{PAUSED} edit_servers {then}"))
        life._wait_limit = lambda: WaitLimit(seconds=10, sleep=pauses.append, clock=life.ceph.time)

        plan = life.run().plan

    assert any(reason.awaits_upgrade for reason in plan.blocked)
    assert pauses == []


@pytest.mark.parametrize(
    "edit",
    [
        {"monitoring": {"port": 9284}},
        {"monitoring": {"metricsDisabled": True}},
        {"dashboard": {"enabled": True, "ssl": False, "port": 7001}},
    ],
)
def test_an_edit_of_a_mgr_module_waits_for_the_turn_of_the_mgrs(after, edit):
    life, _, _ = after("pause_before_mgrs upgrade run")
    life.spec |= edit

    plan, _ = life.workstation().plan()

    assert Noun.MGR_MODULE not in {change.subject.noun for change in plan.changes}
    assert Noun.MGR_MODULE in {change.subject.noun for change in plan.postponed}
    life.play(parse_events("resume_upgrade run"))
    assert life.workstation().plan()[0].converged


@pytest.mark.parametrize(
    "events",
    ["", "maintenance:1 resume_upgrade run", "maintenance:1 resume_upgrade run edit_option"],
)
def test_a_stage_that_cannot_go_on_says_that_it_waits(after, events):
    _, plan, _ = after(f"{PAUSED} {events}")

    assert any(line.startswith("  waits  osd") for line in upgrades.progress_lines(plan))


def test_a_reboot_that_would_upgrade_is_refused_before_it_is_stored(after):
    life, _, _ = after(PAUSED)
    with pytest.raises(RefusedError, match="orchestrator upgrade resume"):
        life._rebooting("store-2").propose()


@pytest.mark.parametrize("events", ["", "name_patch:4", "name_release:19"])
def test_a_half_done_upgrade_is_watched_whatever_the_image_is(after, events):
    life, _, facts = after(f"{PAUSED} {events}")

    (labels,) = alerts.open_operations(life.workstation().cluster, facts, stores.NOW)

    assert labels["kind"] == "upgrade"


@pytest.mark.parametrize(
    ("hours", "pause", "are_paused"),
    [
        ("close_hours", "true", [True]),
        ("close_hours", "mon", [True]),
        ("close_hours", "rgw", []),  # not reached yet, so the upgrade waits only for its hours
        ("close_hours", "false", []),
        ("", "true", [True]),
    ],
)
def test_an_upgrade_that_the_annotation_pauses_can_stall_at_any_hour(hours, pause, are_paused):
    with mock.patch.object(maps, "CrushMap", Crush):
        life = WithTerms(3, 1, 3, gently=False)
        life.play(parse_events(f"upgrade killed_run:8 {hours}"))
        life.pace[PAUSE_ANNOTATION] = pause
        workstation, result = life.workstation(), life.run()

    now = workstation.dependencies.now()
    operations = alerts.open_operations(workstation.cluster, result.facts, now)
    assert ["it is paused" in operation["progress"] for operation in operations] == are_paused


def test_the_metric_of_a_maintenance_gives_no_advice_that_can_go_stale(after):
    life, _, facts = after("maintenance:1")

    (labels,) = alerts.open_operations(life.workstation().cluster, facts, stores.NOW)

    assert (labels["kind"], labels["progress"]) == ("maintenance", "not ended")


@pytest.mark.parametrize(
    ("events", "awaited"),
    [("", []), ("resume_upgrade name_patch:4", []), ("resume_upgrade", ["UpgradeUnhealthy"])],
)
def test_a_run_waits_for_health_only_if_the_upgrade_would_then_go_on(after, events, awaited):
    _, plan, _ = after(f"{PAUSED} host_fails:1 {events}")

    assert "UpgradeUnhealthy" in {reason.code for reason in plan.blocked}
    assert [why.code for why in plan.worth_waiting_for if why.code.startswith("Upgrade")] == awaited


def test_restarts_that_a_maintenance_holds_are_not_promised_as_next(after):
    life, plan, _ = after(f"{PAUSED} maintenance:1 resume_upgrade")

    assert "\nlater:\n  upgrade  osd." in plans.plan_text(life.workstation().cluster.key, plan)


@pytest.mark.parametrize(
    ("events", "is_ahead"),
    [("upgrade", False), ("pause_before_osds upgrade", True), (PAUSED, False)],
)
def test_the_plan_shows_a_pause_that_lies_ahead(after, events, is_ahead):
    life, plan, _ = after(events)

    text = plans.plan_text(life.workstation().cluster.key, plan)

    assert ("upgrades pause before the next osd; to end that, run" in text) == is_ahead


@pytest.mark.parametrize("number", [0, 1])
def test_a_drain_leaves_an_mds_until_its_successor_can_be_created(number):
    with mock.patch.object(maps, "CrushMap", Crush):
        life = UpgradingWithClients(5, 1, 3, gently=False)
        life.play(parse_events(f"{PAUSED} drain_host:{number} run"))
        plan, _ = life.workstation().plan()
        assert len(list(life.ceph.units("mds"))) == 2
        assert any("an MDS leaves when the upgrade" in notice.message for notice in plan.notices)

        life.play(parse_events("resume_upgrade run run"))

    hosts = [machine.name for machine, _ in life.ceph.units("mds")]
    assert len(hosts) == 2
    assert f"store-{number + 1}" not in hosts
    assert {unit.version for _, unit in life.ceph.units("mds")} == {"20.2.5"}


def test_a_mgr_module_that_waits_for_the_upgrade_holds_no_other_resource():
    with mock.patch.object(maps, "CrushMap", Crush):
        life = UpgradingWithClients(3, 1, 3, gently=False)
        life.play(parse_events("pause_before_mgrs upgrade run"))
        life.ceph.available_modules.add("nfs")  # it is off, and the CephNFS needs it
        _, rgw = next(iter(life.ceph.units("rgw")))
        rgw.active = "inactive"
        life.ceph.settle()

        plan, _ = life.workstation().plan()

    assert "start rgw.objects.a" in {f"{change.action} {change.subject}" for change in plan.changes}
    assert Noun.MGR_MODULE in {change.subject.noun for change in plan.postponed}
