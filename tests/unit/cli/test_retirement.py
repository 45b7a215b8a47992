"""Test `orchestrator osd` and `orchestrator host`: confirmation, waiting, exit codes.

The imported helpers return facts. The cluster has three hosts with one OSD each. Exit code 2 means
wrong input, 3 blocked, and 10 changes pending.
"""

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.cli.maintenance import decommissioning
from orchestrator.model.facts import FoundAddon
from orchestrator.model.outcome import REFUSED, Cause, Failure, Outcome
from orchestrator.model.plan import Plan, Reason
from orchestrator.planning.decommissioning import host_requests
from orchestrator.reconcile import one_round
from orchestrator.stores import BusyError
from orchestrator.workstation import left_out, on_hosts
from orchestrator.workstation.procedures import requests
from tests.fakes import facts
from tests.fakes.commands import CLUSTER_KEY
from tests.fakes.retirement import (
    make_plan,
    three_host_facts,
    with_ceph_state,
    with_osd2_destroyed,
    with_osd2_out,
    with_osd2_purged,
    with_osd2_request,
    with_store_c,
)

MOVING = with_osd2_out(with_osd2_request("remove"), "7 placement groups left")
FACTS_AFTER_REMOVAL = with_osd2_purged(with_osd2_request("remove"))


class Script:
    """A fake cluster and clock, whose methods replace those of `Workstation` and `time`.

    Each run sees the next facts in `states`. The last ones are repeated. `stored` collects the
    actions that requests carried out, and `in_status` those that were stored at the last refresh of
    the status. A `failure` makes requests fail. With `busy`, another run has the lock.
    """

    def __init__(self):
        self.states, self.stored, self.now = [three_host_facts()], [], 0.0
        self.failure, self.busy, self.in_status = "", False, []
        self.flags = ("noout",)

    def plan(self, workstation):
        workstation.dependencies.cache.facts[CLUSTER_KEY] = self.states[0]
        return replace(make_plan(self.states[0]), steps=()), None

    def request(self, _station, step, *, check):
        if self.failure:
            why = self.failure.partition("refused: ")[2]
            causes = (Cause("host/store-c", REFUSED, why),) if why else ()
            failure = Failure(host="store-a", task="Store", message=self.failure, causes=causes)
            return Outcome(ok=False, run="1", playbook="retirement.yml", failures=(failure,))
        if not check:
            self.stored += [
                order["action"] for order in step.roles["retirement"]["retirement_orders"]
            ]
        return Outcome(ok=True, run="1", playbook="retirement.yml")

    def run(self, workstation, **_limits):
        self.states = self.states[1:] or self.states
        if self.busy:
            raise BusyError("another run is at work")
        return one_round.Result(plan=self.plan(workstation)[0], facts=self.states[0])

    def refresh(self, station, **_limits):
        """Gather facts after `host maintenance store-c`. The host's bucket has `flags`."""
        self.in_status = list(self.stored)
        stored = host_requests.maintenance(self.states[0], "store-c").predict_facts(self.states[0])
        self.states = [with_ceph_state(stored, osd_flags={"store-c": self.flags})]
        self.plan(station)

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds


@pytest.fixture
def scripted_cluster(monkeypatch):
    fake_cluster = Script()
    for name in ("plan", "request", "run", "refresh"):
        method = getattr(fake_cluster, name)
        monkeypatch.setattr(on_hosts.Workstation, name, lambda *a, call=method, **k: call(*a, **k))
    monkeypatch.setattr(decommissioning, "time", fake_cluster)
    return fake_cluster


@pytest.fixture
def run_command(orchestrator, scripted_cluster):
    """Return a function that runs a command line, given the facts that later runs will see."""

    def call(command, *later_states):
        scripted_cluster.states += later_states
        return orchestrator(*command.split(), "-f", "F", "-i", "I")

    return call


@pytest.mark.parametrize(
    ("command", "code", "text"),
    [
        ("osd remove 2", 2, "use --yes"),
        ("osd remove sdb -y", 2, "'sdb' is not the id of an OSD"),
        ("osd remove 2 7 -y", 2, "no osd.7; its OSDs are: 0, 1, 2"),
        ("host drain store-x -y", 2, "no host store-x"),
        ("osd remove 1 2 -y", 3, "has no place to go"),
        ("osd remove osd.2 --zap -y --check", 10, "WIPE its data"),
        ("host maintenance store-c --check", 10, "set noout on the CRUSH bucket store-c alone"),
    ],
)
def test_nothing_is_stored(run_command, scripted_cluster, command, code, text):
    done = run_command(command)
    assert (done.exit_code, scripted_cluster.stored) == (code, [])
    assert text in done.output


@pytest.mark.parametrize(("answer", "expected"), [("yes", (0, ["store", "out"])), ("y", (1, []))])
def test_only_the_word_yes_confirms(run_command, scripted_cluster, monkeypatch, answer, expected):
    terminal = SimpleNamespace(
        stdin=SimpleNamespace(isatty=lambda: True), exit=decommissioning.sys.exit
    )
    monkeypatch.setattr(decommissioning, "sys", terminal)
    monkeypatch.setattr(decommissioning.click, "prompt", lambda *_, **__: answer)
    assert (run_command("osd remove 2", MOVING).exit_code, scripted_cluster.stored) == expected


def test_other_pending_changes_are_shown_before_the_question(run_command, scripted_cluster):
    disks = (*three_host_facts().hosts["store-c"].devices, facts.disk("sdx"))
    scripted_cluster.states = [with_store_c(three_host_facts(), devices=disks)]
    assert "wwn-sdx" in run_command("osd drain 2").stdout.partition("The rest of the plan")[2]


@pytest.mark.parametrize(
    ("without_request", "last_line"),
    [
        ([], "moves 2 PGs"),
        (["moves 2 PGs"], "the plan moves this data with or without this command"),
        (["moves 1 PG"], "these figures include data that the plan moves without this command"),
    ],
)
def test_the_data_of_other_edits_is_not_laid_to_a_request(
    run_command, monkeypatch, without_request, last_line
):
    forecasts = iter((["moves 2 PGs"], without_request))
    monkeypatch.setattr(decommissioning.forecasts, "lines", lambda _forecast: next(forecasts))

    assert run_command("host maintenance store-a --check").stdout.splitlines()[-1] == last_line


@pytest.mark.parametrize("is_earlier", [True, False])
def test_only_the_work_for_an_earlier_request_is_in_the_rest_of_the_plan(
    run_command, scripted_cluster, monkeypatch, is_earlier
):
    def plan_with_steps(workstation):
        return make_plan(scripted_cluster.states[0]), scripted_cluster.plan(workstation)[1]

    monkeypatch.setattr(on_hosts.Workstation, "plan", plan_with_steps)
    scripted_cluster.states = [with_osd2_request("drain") if is_earlier else three_host_facts()]

    rest = run_command("osd drain 2 --check").stdout.partition("The rest of the plan")[2]

    assert ("its data moves to other OSDs" in rest) is is_earlier


def test_without_wait_it_says_who_continues(run_command, scripted_cluster):
    done = run_command("osd remove 2 -y", MOVING, FACTS_AFTER_REMOVAL)
    assert (done.exit_code, scripted_cluster.now) == (0, 0)
    assert "the request is stored in the cluster" in done.stderr


def test_a_repeated_command_stores_nothing(run_command, scripted_cluster):
    scripted_cluster.states = [MOVING]
    assert (
        run_command("osd remove 2 -y --wait", FACTS_AFTER_REMOVAL).exit_code,
        scripted_cluster.stored,
    ) == (
        0,
        [],
    )


@pytest.mark.parametrize("busy", [False, True])
def test_wait_shows_the_progress_also_if_another_run_does_the_work(
    run_command, scripted_cluster, busy
):
    scripted_cluster.busy = busy
    done = run_command("osd remove 2 -y --wait", MOVING, MOVING, FACTS_AFTER_REMOVAL)
    assert (done.exit_code, done.stderr.splitlines()[-1]) == (0, "done")
    assert done.stdout.count("waiting: OsdDraining: osd.2: 7 placement groups left") == 1


@pytest.mark.parametrize("command", ["host return store-c -y", "osd remove 2 -y"])
def test_a_command_that_is_done_calls_nothing_blocked(
    run_command, scripted_cluster, monkeypatch, command
):
    def run_during_pause(workstation, **limits):
        result = scripted_cluster.run(workstation, **limits)
        paused = Reason(code="UpgradePaused", message="the upgrade is paused")
        return replace(result, plan=replace(result.plan, blocked=(paused,)))

    monkeypatch.setattr(on_hosts.Workstation, "run", run_during_pause)

    done = run_command(command, FACTS_AFTER_REMOVAL)

    assert done.exit_code == 0
    assert done.stderr.splitlines()[-2:] == ["note: UpgradePaused: the upgrade is paused", "done"]


def test_wait_ends_when_a_person_must_swap_the_disk(run_command):
    done = run_command("osd replace 2 -y --wait", with_osd2_destroyed(with_osd2_request("replace")))
    assert (done.exit_code, "OsdAwaitsDisk" in done.stderr) == (0, True)


@pytest.mark.parametrize(
    ("state", "text"),
    [
        (three_host_facts(), "taken it back"),
        (
            with_ceph_state(MOVING, pools=three_host_facts(copies=3).cluster.pools),
            "OsdDataCannotMove",
        ),
    ],
)
def test_wait_ends_at_once_if_time_cannot_help(run_command, scripted_cluster, state, text):
    done = run_command("osd remove 2 -y --wait", state)
    assert (done.exit_code, text in done.stderr, scripted_cluster.now) == (3, True, 0)


@pytest.mark.parametrize(
    ("state", "seconds"), [(MOVING, 10), (with_osd2_destroyed(with_osd2_request("remove")), 6)]
)
def test_only_moving_data_is_awaited_until_the_timeout(
    run_command, scripted_cluster, monkeypatch, state, seconds
):
    """Without steps or moving data, the wait ends after `STALLED_SECONDS`."""
    monkeypatch.setattr(requests, "STALLED_SECONDS", 5)
    assert (
        run_command("osd remove 2 -y --wait --timeout 10", state).exit_code,
        scripted_cluster.now,
    ) == (3, seconds)


@pytest.mark.parametrize(
    ("failure", "code"), [("", 0), ("refused: mon.c may not stop", 3), ("timed out", 1)]
)
def test_a_host_may_be_switched_off_only_with_cephs_consent(
    run_command, scripted_cluster, failure, code
):
    scripted_cluster.failure, scripted_cluster.states = failure, [three_host_facts(copies=3)]
    done = run_command("host maintenance store-c")
    assert (done.exit_code, "can be switched off" in done.stderr) == (code, not failure)
    assert failure in done.stderr


def without_mon_b(state):
    state = facts.with_changes(state, facts.unreachable_host("store-b"))
    return with_ceph_state(state, quorum_names=("a", "c"))


def with_store_a_in_maintenance(state):
    return host_requests.maintenance(state, "store-a", force=True).predict_facts(state)


def with_only_haproxy(state):
    proxy = FoundAddon(name="haproxy.rgw.s3", active="active", ports=(80,))
    return facts.with_changes(state, replace(state.hosts["store-c"], addons=(proxy,)))


@pytest.mark.parametrize("option", ["", "--check"])
@pytest.mark.parametrize(
    ("change", "need"),
    [
        (without_mon_b, "the quorum needs it"),
        (with_store_a_in_maintenance, "the quorum needs it"),
        (with_only_haproxy, "no other host serves the clients of haproxy.rgw.s3.store-c"),
    ],
)
def test_maintenance_names_what_needs_the_host(run_command, scripted_cluster, change, need, option):
    scripted_cluster.states = [change(three_host_facts(copies=3))]
    done = run_command(f"host maintenance store-c --force {option}")
    assert (done.exit_code, "can be switched off" in done.stderr) == (10 if option else 0, False)
    assert f"note: HostStillNeeded: store-c: {need}" in done.stderr
    assert ("but keep it on" in done.stderr) == (not option)


def test_a_host_without_noout_is_kept_on(run_command, scripted_cluster):
    scripted_cluster.flags = ()
    done = run_command("host maintenance store-c")
    assert (done.exit_code, "can be switched off" in done.stderr) == (3, False)
    assert "keep store-c on for now: the CRUSH bucket store-c lacks noout" in done.stderr


def test_with_json_standard_output_has_nothing_else(run_command):
    done = run_command("osd remove 2 -y --wait -o json", MOVING, FACTS_AFTER_REMOVAL)
    waiting, _result = map(json.loads, done.stdout.splitlines())
    assert "OsdDraining" in str(waiting)


def test_repeated_runs_do_not_wrap_the_stores_again(orchestrator_with_cluster, monkeypatch):
    run, stores = on_hosts.Workstation.run, []

    def run_twice(workstation, **limits):
        for _ in range(2):
            result = run(workstation, **limits)
            stores.append(workstation.dependencies.statuses)
        return result

    monkeypatch.setattr(on_hosts.Workstation, "run", run_twice)
    assert orchestrator_with_cluster("run", "-f", "F", "-i", "I").exit_code == 0
    assert stores[0] is stores[1]


def test_the_stored_status_knows_a_maintenance_at_once(run_command, scripted_cluster):
    assert run_command("host maintenance store-c").exit_code == 0
    assert scripted_cluster.in_status == scripted_cluster.stored != []


@pytest.mark.parametrize("command", ["osd remove 2 --check", "host maintenance store-c --check"])
def test_a_preview_says_that_the_cluster_is_not_reconciled(run_command, monkeypatch, command):
    plan = on_hosts.Workstation.plan
    monkeypatch.setattr(
        on_hosts.Workstation, "plan", lambda station: (left_out.as_paused(plan(station)[0]), None)
    )

    assert "note: the CephCluster has the label" in run_command(command).output


def test_the_rest_of_the_plan_does_not_call_a_wait_blocked(run_command, monkeypatch) -> None:
    blocked = (
        Reason(code="NotOkToStop", message="Ceph did not say yet", transient=True),
        Reason(code="PortInUse", message="9100"),
    )
    plan = Plan(blocked=blocked, needs_ok_to_stop=True, admin_host="store-a")
    monkeypatch.setattr(one_round, "plan_for_predicted_facts", lambda *_: plan)

    lines = run_command("host return store-c --check").stdout.splitlines()

    assert [line for line in lines if line.startswith(("blocked", "waiting"))] == [
        "blocked: PortInUse: 9100",
        "waiting: NotOkToStop: Ceph did not say yet",
    ]
