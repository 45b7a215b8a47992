"""What a command reports at its end, to the admin and to Prometheus, is true at that time."""

import os
from contextlib import nullcontext, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from unittest import mock

import click
import pytest

from orchestrator.cli import watch
from orchestrator.cli.common import ending
from orchestrator.cli.maintenance import decommissioning
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.plan import Plan, Reason
from orchestrator.planning import operations
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.proposals import Proposal
from orchestrator.reconcile import planner
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import files
from orchestrator.workstation import metrics_files
from orchestrator.workstation.procedures import BlockedError, mon_playbooks, restart
from orchestrator.workstation.watching.pass_metrics import PassMetrics
from tests.fakes.machines.living import Killed
from tests.simulation.lives import Crush, Simulation, maps, parse_events


@pytest.fixture
def life():
    with mock.patch.object(maps, "CrushMap", Crush):
        yield Simulation(3, 1, 3, gently=False)


@pytest.fixture
def metrics(monkeypatch):
    """Return the texts that the hosts' Prometheus gets, by the name of their file."""
    texts = {}
    monkeypatch.setattr(metrics_files, "probe_hosts", lambda _facts: ("store-1",))
    monkeypatch.setattr(
        metrics_files, "store", lambda name, text, *_: texts.update({name: text}) or ()
    )
    return texts


def limit_of(life):
    return WaitLimit(seconds=60, sleep=life.ceph.wait, clock=life.ceph.time)


@pytest.mark.parametrize(
    ("events", "is_mon_down"), [("host_fails:2 run host_returns:0", False), ("host_fails:2", True)]
)
def test_a_restart_ends_with_the_present_health(life, events, is_mon_down):
    life.play(parse_events(events))
    workstation = life.workstation()
    workstation.dependencies.memory.mode = planner.Restarts()
    result = converge(workstation.cluster.key, workstation.dependencies, limit_of(life))

    _, lines = ending.exit_code_and_messages(workstation, result)
    assert any(line.startswith("health: MON_DOWN") for line in lines) == is_mon_down


@pytest.mark.parametrize(("restarts", "codes"), [(True, []), (False, [restart.CANCELED])])
def test_a_request_that_was_taken_back_is_no_restart(life, restarts, codes):
    life.ceph.wait(600)
    facts = mon_playbooks.gather_facts(life.workstation())
    request = restart.Request.of(["mon.a"], facts, life.ceph.time())
    if restarts:
        next(unit for _, unit in life.ceph.units("mon") if unit.id == "a").started = life.ceph.clock
    life.ceph.wait(30)

    result = restart.follow(life.workstation(), request, limit_of(life), None)
    assert [reason.code for reason in result.plan.blocked] == codes


@pytest.mark.parametrize("backup_works", [True, False])
def test_the_service_backs_up_and_reports_after_a_failed_step(
    life, metrics, monkeypatch, backup_works
):
    life.play(parse_events("maintenance:2 edit_osds"))
    monkeypatch.setattr(watch.backups.destination, "read", lambda _environment: mock.MagicMock())
    backup = Outcome(ok=backup_works, run="2", playbook="backup.yml")
    monkeypatch.setattr(mon_playbooks, "run", lambda *_: backup)
    monkeypatch.setattr(watch, "_summarize_run", lambda *_: mock.Mock(converged=False))
    failed = Result(
        plan=Plan(), step=mock.Mock(), outcome=Outcome(ok=False, run="1", playbook="mons.yml")
    )

    watch._back_up_and_report(PassMetrics(interval=300), life.workstation(), failed)
    assert float(metrics["service"].split()[-1]) == backup_works
    assert 'kind="maintenance"' in metrics["operations"]


@pytest.mark.parametrize("host", ["store-1", "store-3"])
def test_a_maintenance_is_published_without_a_run(life, metrics, monkeypatch, host):
    monkeypatch.setattr(
        decommissioning.workstations, "build_workstation", lambda *_: life.workstation()
    )
    call = mock.Mock(output="plain", check=False)

    with click.Context(click.Command("host")), suppress(SystemExit):
        decommissioning.begin_maintenance(call, partial(host_requests.maintenance, name=host), host)
    assert f'kind="maintenance",subject="{host}"' in metrics["operations"]


@pytest.mark.parametrize(
    ("ending_of_reboot", "is_open"), [("done", False), ("failed", True), ("canceled", False)]
)
def test_a_reboot_is_published_until_it_ends(life, metrics, ending_of_reboot, is_open):
    reboot = life._rebooting("store-3")
    if ending_of_reboot != "done":
        reboot._run_playbook = mock.Mock(side_effect=BlockedError("the playbook failed"))

    with suppress(BlockedError):
        reboot.carry_out(reboot.propose())
    if ending_of_reboot == "canceled":
        life.cancel_reboot(0)
    assert ('kind="reboot"' in metrics["operations"]) == is_open
    assert ("kind=" in metrics["operations"]) == is_open


@pytest.mark.parametrize(("acts", "is_open"), [(8, True), (1000, False)], ids=["killed", "done"])
def test_an_upgrade_is_published_while_it_runs(life, metrics, tmp_path, acts, is_open):
    life.play(parse_events("upgrade"))
    recorder = mock.Mock(end=lambda result: result)
    workstation = replace(life.workstation(), home=files.Home(tmp_path), recorder=recorder)
    workstation.interruption.event.wait = life.ceph.wait

    with suppress(Killed), life._killed_after(acts):
        workstation.run(timeout_seconds=60, lock_seconds=60)
    assert ('kind="upgrade"' in metrics["operations"]) == is_open


@pytest.mark.parametrize(
    "edit", ["edit_mons", "edit_osds", "upgrade", "restart_osd:0 restart_osd:1"]
)
def test_the_preview_of_a_request_names_all_that_restarts(life, monkeypatch, edit):
    life.play(parse_events(f"maintenance:2 {edit}"))
    monkeypatch.setattr(
        decommissioning.workstations, "build_workstation", lambda *_: life.workstation()
    )
    call = mock.Mock(output="plain", check=True)
    with click.Context(click.Command("host")), suppress(SystemExit):
        decommissioning.carry_out(call, partial(host_requests.return_to_service, name="store-3"))
    preview = call.say.call_args.args[0]

    life.ceph.acts.clear()
    life.play(parse_events("return_host:2 run"))
    restarted = {act.split()[-1] for act in life.ceph.acts if act.startswith("the restart of")}
    assert len(restarted) > 1
    assert {name for name in restarted if name not in preview} == set()


def test_a_backup_without_a_run_is_no_good_run(life, metrics, monkeypatch):
    monkeypatch.setattr(watch.backups.destination, "read", lambda _environment: mock.MagicMock())
    monkeypatch.setattr(mon_playbooks, "run", lambda *_: Outcome(ok=True, run="2", playbook=""))

    assert not watch._back_up_without_run(PassMetrics(interval=300), life.workstation())
    samples = [line for line in metrics["service"].splitlines() if not line.startswith("#")]
    assert [float(line.split()[-1]) for line in samples] == [0, 300, 1]


@pytest.mark.parametrize(("if_needed", "option"), [(False, ""), (True, " --if-needed")])
def test_the_advice_for_a_stopped_reboot_names_its_options(life, if_needed, option):
    reboot = life._rebooting("store-3")
    reboot._arguments = replace(reboot._arguments, before=Path("patch.yml"), if_needed=if_needed)
    reboot._run_playbook = mock.Mock(side_effect=BlockedError("the playbook failed"))
    with suppress(BlockedError):
        reboot.carry_out(reboot.propose())

    workstation = life.workstation()
    listed = operations.find_open(workstation.cluster.spec, mon_playbooks.gather_facts(workstation))
    (advice,) = (operation.resume for operation in listed if operation.kind == "reboot")
    assert advice == f"orchestrator host reboot --all --before FILE{option}"


def test_the_status_has_the_backup_that_followed_the_run(life, monkeypatch):
    workstation = life.workstation()
    key, dependencies = workstation.cluster.key, workstation.dependencies
    result = converge(key, dependencies, limit_of(life))
    note = {"backup/last": {"made": "2026-01-01T12:00:00Z"}}
    later = replace(result.facts, cluster=replace(result.facts.cluster, intents=note))
    saved = Outcome(ok=True, run="2", playbook="", changed=1)
    monkeypatch.setattr(watch.backups.destination, "read", lambda _environment: mock.MagicMock())
    monkeypatch.setattr(mon_playbooks, "run", lambda *_: saved)
    monkeypatch.setattr(watch.one_round, "get_or_gather_facts", lambda *_: (later, None))

    assert not watch.backups.after_run(workstation, result)

    assert dependencies.statuses.get(key)["overview"]["lastBackup"] == "2026-01-01T12:00:00Z"


def test_a_run_ends_the_status_of_an_unusable_manifest(life, monkeypatch):
    workstation = life.workstation()
    key, dependencies = workstation.cluster.key, workstation.dependencies
    monkeypatch.setattr(files, "StatusFile", lambda _home: dependencies.statuses)

    def up_to_date():
        conditions = dependencies.statuses.get(key)["conditions"]
        return next(each["reason"] for each in conditions if each["type"] == "UpToDate")

    watch._mark_unusable(key, "pool.yaml: spec.replicated.size must be an integer")
    assert up_to_date() == "ManifestInvalid"
    converge(key, dependencies, limit_of(life))
    assert up_to_date() == "AsDescribed"


@pytest.mark.parametrize("task", ["Apply", ""], ids=["a task", "Ansible itself"])
@pytest.mark.parametrize("edit", ["edit_mons", "edit_osds", "add_disk"])
def test_a_failed_run_names_what_is_refused_for_another_cause(life, monkeypatch, edit, task):
    life.play(parse_events(edit))
    refused = Reason(code="CertificateInvalid", message="its key does not match")
    refuse = mock.Mock(return_value=Proposal(blocked=(refused,)))
    monkeypatch.setattr(planner, "PLANNERS", (*planner.PLANNERS, refuse))
    workstation = life.workstation()

    def fail(_self, variables, **_options):
        failures = (Failure(host=host, task=task, message="it broke") for host in variables.targets)
        return Outcome(ok=False, run="1", playbook=variables.playbook, failures=tuple(failures))

    monkeypatch.setattr(type(workstation.dependencies.ansible), "apply", fail)
    result = converge(workstation.cluster.key, workstation.dependencies, limit_of(life))

    code, lines = ending.exit_code_and_messages(workstation, result)
    assert code == ending.FAILED
    assert lines.count("blocked: CertificateInvalid: its key does not match") == 1
    assert [line for line in lines if "it broke" in line] == [lines[0]]


def test_a_restart_names_the_run_that_it_waits_for(life, tmp_path):
    life.play(parse_events("restart_mon:0"))
    workstation = replace(life.workstation(), home=files.Home(tmp_path))
    workstation.dependencies.on_wait = mock.Mock()
    request = restart.Request.of(["mon.a"], mon_playbooks.gather_facts(workstation), 0)

    with files.FileLock(workstation.home).hold(workstation.cluster.key):
        result = restart.follow(workstation, request, limit_of(life), 60)

    first_wait = workstation.dependencies.on_wait.call_args_list[0].args[0]
    assert f"pid {os.getpid()} is working on this cluster" in first_wait.message
    assert first_wait in result.plan.blocked


@pytest.mark.parametrize("is_busy", [True, False])
def test_a_refused_restart_names_the_run_that_may_be_the_cause(life, tmp_path, is_busy):
    life.play(parse_events("host_fails:2"))
    workstation = replace(life.workstation(), home=files.Home(tmp_path))
    facts = mon_playbooks.gather_facts(workstation)
    lock = files.FileLock(workstation.home).hold(workstation.cluster.key)

    with lock if is_busy else nullcontext(), pytest.raises(RefusedError) as refusal:
        restart.checked_restart_order(workstation, facts, ["mon.a"])

    assert (f"pid {os.getpid()} is working" in str(refusal.value)) == is_busy


@pytest.mark.parametrize(
    ("edit", "is_work_left"), [("", False), ("edit_osds", True), ("upgrade", True)]
)
def test_a_finished_request_does_not_call_the_rest_of_the_plan_done(
    life, monkeypatch, capsys, edit, is_work_left
):
    life.play(parse_events(f"maintenance:2 {edit}"))
    workstation = life.workstation()
    workstation.interruption.event.wait = life.ceph.wait
    no_wait = WaitLimit(seconds=0, sleep=life.ceph.wait, clock=life.ceph.time)
    monkeypatch.setattr(
        type(workstation),
        "run",
        lambda self, **_: converge(self.cluster.key, self.dependencies, no_wait),
    )
    monkeypatch.setattr(decommissioning.workstations, "build_workstation", lambda *_: workstation)
    call = mock.Mock(output="plain", check=False, wait=False, timeout=None)
    call.target.kubeconfig = None

    with click.Context(click.Command("host")), pytest.raises(SystemExit) as end:
        decommissioning.carry_out(call, partial(host_requests.return_to_service, name="store-3"))

    lines = capsys.readouterr().err.splitlines()
    assert (end.value.code, lines[-1]) == (ending.CONVERGED, "done")
    assert any("other changes are still pending" in line for line in lines) == is_work_left
