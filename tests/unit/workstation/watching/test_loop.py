"""Test the loop of `run --watch` with scripted runs.

The tests check when the loop starts a run, what it cancels, and how it ends.
"""

import signal
from dataclasses import dataclass, field, replace

import pytest

from orchestrator.ansible.inventories import InventoryError
from orchestrator.model.facts import Outage
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Plan
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import StoreError
from orchestrator.workstation.on_hosts import Interruption
from orchestrator.workstation.watching import loop
from orchestrator.workstation.watching.loop import Callbacks, Conclusion, UnusableError, Watch
from orchestrator.workstation.watching.pace import Pace
from orchestrator.workstation.watching.systemd import Notifier
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

CONVERGED_RESULT = Result(plan=Plan())
CANCELED = Result(plan=Plan(), outcome=Outcome(ok=False, run="1", playbook="", canceled=True))
INTERVAL = 100.0


@dataclass
class Station:
    """A workstation with only the attributes that the loop needs."""

    cluster: object
    interruption: Interruption = field(default_factory=Interruption)


@dataclass
class Scene:
    """Files, a clock, and a script of what happens during each run. The last run ends the loop.

    The manifest holds only the number of mons. Each function in `script` plays one run, and each in
    `pause_actions` is called during one pause between runs. For each run, the scene collects the
    number of mons and the start time. It also collects the lines that the loop prints.
    """

    manifest: object
    inventory: object
    script: list
    pause_actions: list = field(default_factory=list)
    time: float = 0.0
    mon_counts: list = field(default_factory=list)
    printed: list = field(default_factory=list)
    start_times: list = field(default_factory=list)
    marked: list = field(default_factory=list)
    back_up_without_run: object = lambda _station: ""

    def read(self):
        """Parse the manifest. "bad" is invalid, and "5" describes another cluster."""
        text = self.manifest.read_text()
        if text == "bad":
            raise UnusableError("Error: bad")
        ceph_cluster = make_ceph_cluster(mon={"count": int(text)})
        name = "other" if text == "5" else "test"
        return replace(ceph_cluster, key=ClusterKey("rook-ceph", name))

    def run(self, workstation):
        """Play the next run of the script."""
        self.mon_counts.append(workstation.cluster.spec.mon.count)
        self.start_times.append(self.time)
        result = self.script.pop(0)(self, workstation)
        if not self.script:
            self.watch.signals.stop_signal = signal.SIGTERM
        return result

    def pause(self, seconds):
        """Advance the clock, and call the next function of `pause_actions`."""
        self.time += max(seconds, 0.5)  # else a long rest reads the files ten thousand times
        if self.pause_actions:
            self.pause_actions.pop(0)(self)

    def run_until_signal(self):
        """Run the loop, and return the number of the signal that ended it."""
        self.watch = Watch(
            manifest=str(self.manifest),
            inventories=(self.inventory,),
            pace=Pace(interval=INTERVAL),
            notifier=Notifier(address=""),
            callbacks=Callbacks(
                list_manifest_files=lambda: (self.manifest,),
                read_manifest=self.read,
                build_workstation=Station,
                run=self.run,
                conclude=lambda _station, result: Conclusion(
                    text="converged" if result is CONVERGED_RESULT else "blocked",
                    converged=result is CONVERGED_RESULT,
                ),
                print_line=self.printed.append,
                back_up_without_run=self.back_up_without_run,
                mark_unusable=lambda key, why: self.marked.append((key.name, why)),
                pause=self.pause,
                clock=lambda: self.time,
                random_fraction=lambda: 0.5,
            ),
        )
        return self.watch.run_until_signal()


def converging_run(_scene, _station):
    """Play a run that converges."""
    return CONVERGED_RESULT


def blocked_run(_scene, _station):
    """Play a run that does not converge. Only `CONVERGED_RESULT` itself counts as converged."""
    return Result(plan=Plan())


def locked_out_run(_scene, _station):
    """Play a run that cannot get the lock."""
    raise StoreError("held by another")


def invalid_inventory_run(_scene, _station):
    """Play a run whose inventory is invalid."""
    raise InventoryError("hosts.yml: all.hosts: none")


def until_cut_off(workstation):
    """Wait up to 10 s for the loop to cancel the run, and return the run's result."""
    return CANCELED if workstation.interruption.event.wait(10) else CONVERGED_RESULT


def run_that_writes(text, *, inventory=False):
    """Return a fake run that writes a file and then waits until it is cancelled."""

    def run(scene, workstation):
        (scene.inventory if inventory else scene.manifest).write_text(text)
        return until_cut_off(workstation)

    return run


@pytest.fixture
def make_scene(tmp_path, monkeypatch):
    """Return a function that makes a Scene from a script of runs, with one mon at first."""
    monkeypatch.setattr(loop, "POLL_SECONDS", 0.01)

    def make(*script, **fields):
        manifest, inventory = tmp_path / "cluster.yaml", tmp_path / "hosts.yml"
        manifest.write_text("1")
        inventory.write_text("")
        return Scene(manifest, inventory, list(script), **fields)

    return make


def test_it_runs_at_once_and_again_after_the_interval(make_scene):
    watcher = make_scene(converging_run, converging_run)

    assert watcher.run_until_signal() == signal.SIGTERM
    assert watcher.start_times == [0.0, pytest.approx(INTERVAL, abs=0.1)]
    assert watcher.printed == ["converged", "converged"]


def test_a_run_that_did_not_converge_is_repeated_sooner(make_scene):
    watcher = make_scene(blocked_run, locked_out_run, converging_run, converging_run)
    watcher.run_until_signal()

    waits = [
        after - before
        for before, after in zip(watcher.start_times, watcher.start_times[1:], strict=False)
    ]
    assert waits == [pytest.approx(seconds, abs=0.1) for seconds in (10, 20, INTERVAL)]
    assert watcher.printed == ["blocked", "Error: held by another", "converged", "converged"]


def test_it_runs_again_when_the_timeout_of_a_missing_mon_ends(make_scene):
    # The timeout is 600 s, so 2.5 s of it are left.
    cluster_facts = replace(
        facts.healthy_cluster(), outages={"c": Outage(since=None, seconds=597.5)}
    )
    watcher = make_scene(lambda *_: Result(plan=Plan(), facts=cluster_facts), converging_run)
    watcher.run_until_signal()

    assert watcher.start_times == [0.0, pytest.approx(3, abs=0.1)]


def test_it_runs_again_when_the_plan_asks_for_that(make_scene):
    watcher = make_scene(lambda *_: Result(plan=Plan(replan_seconds=4)), converging_run)
    watcher.run_until_signal()

    assert watcher.start_times == [0.0, pytest.approx(4, abs=0.1)]


INVENTORY_ERROR = "Error: hosts.yml: all.hosts: none"


def test_the_same_reason_for_no_run_is_printed_once(make_scene):
    watcher = make_scene(
        invalid_inventory_run,
        invalid_inventory_run,
        invalid_inventory_run,
        locked_out_run,
        locked_out_run,
        invalid_inventory_run,
        converging_run,
        invalid_inventory_run,
        converging_run,
    )
    watcher.run_until_signal()

    assert watcher.printed == [
        INVENTORY_ERROR,
        "Error: held by another",
        INVENTORY_ERROR,
        "converged",
        INVENTORY_ERROR,
        "converged",
    ]


def test_a_changed_inventory_repeats_the_error_and_a_corrected_one_is_run(make_scene):
    def write(text):
        return lambda scene: scene.inventory.write_text(text)

    waits = [lambda _scene: None] * 3
    watcher = make_scene(
        invalid_inventory_run,
        invalid_inventory_run,
        converging_run,
        pause_actions=[write("1"), *waits, write("2")],
    )
    watcher.run_until_signal()

    assert watcher.printed == [INVENTORY_ERROR, INVENTORY_ERROR, "converged"]
    assert watcher.start_times[-1] < 10  # sooner than the first retry


def test_sighup_repeats_the_reason_for_no_run(make_scene):
    def send_sighup(scene):
        scene.watch.signals.rerun_requested = True

    watcher = make_scene(
        invalid_inventory_run, invalid_inventory_run, converging_run, pause_actions=[send_sighup]
    )
    watcher.run_until_signal()

    assert watcher.printed == [INVENTORY_ERROR, INVENTORY_ERROR, "converged"]


def test_a_changed_manifest_cuts_the_run_off_and_is_run_at_once(make_scene):
    watcher = make_scene(run_that_writes("3"), converging_run)
    watcher.run_until_signal()

    assert watcher.mon_counts == [1, 3]
    assert watcher.printed == [
        "the manifest changed; the run for what it said before is cut off",
        "converged",
    ]
    assert watcher.start_times == [0.0, 0.0]


def test_a_changed_inventory_cuts_the_run_off_too(make_scene):
    watcher = make_scene(run_that_writes("all: {}", inventory=True), converging_run)
    watcher.run_until_signal()

    assert watcher.mon_counts == [1, 1]
    assert "the inventory changed" in watcher.printed[0]


def test_a_manifest_that_says_the_same_in_other_words_ends_no_run(make_scene):
    def same(scene, _station):
        scene.manifest.write_text("1 ")
        return CONVERGED_RESULT

    watcher = make_scene(same, converging_run)
    watcher.run_until_signal()

    assert watcher.printed == ["converged", "converged"]
    assert watcher.start_times[1] < INTERVAL


def test_a_manifest_that_is_not_understood_ends_no_run_and_starts_none(make_scene):
    def spoil(scene, _station):
        scene.manifest.write_text("bad")
        return CONVERGED_RESULT

    def much_later(scene):
        scene.time += 100 * INTERVAL

    def mend(scene):
        scene.manifest.write_text("3")

    watcher = make_scene(
        spoil, converging_run, pause_actions=[lambda _scene: None, much_later, much_later, mend]
    )
    watcher.run_until_signal()

    assert watcher.mon_counts == [1, 3]
    assert watcher.printed == ["converged", "Error: bad; waiting for a change", "converged"]


def test_a_manifest_of_another_cluster_is_not_run(make_scene):
    def rename(scene, _station):
        scene.manifest.write_text("5")
        return CONVERGED_RESULT

    watcher = make_scene(
        rename, converging_run, pause_actions=[*[lambda _scene: None] * 3, interrupt_loop]
    )
    watcher.run_until_signal()

    assert watcher.mon_counts == [1]
    assert "is about rook-ceph/other now, and this watches rook-ceph/test" in watcher.printed[1]


def interrupt_loop(scene):
    """End the loop as SIGINT does."""
    scene.watch.signals.stop_signal = signal.SIGINT


def test_sighup_runs_again_now(make_scene):
    def send_sighup(scene):
        scene.watch.signals.rerun_requested = True

    watcher = make_scene(converging_run, converging_run, pause_actions=[send_sighup])
    watcher.run_until_signal()

    assert watcher.start_times[1] < 1


def test_an_end_cuts_the_run_off(make_scene):
    def run(scene, workstation):
        scene.watch.signals.stop_signal = signal.SIGTERM
        return until_cut_off(workstation)

    watcher = make_scene(run)

    assert watcher.run_until_signal() == signal.SIGTERM
    assert watcher.printed == ["blocked"]


def test_a_signal_that_the_run_took_ends_the_watch(make_scene):
    def run(_scene, workstation):
        workstation.interruption.signal_number = signal.SIGINT
        return CANCELED

    watcher = make_scene(run, converging_run)

    assert watcher.run_until_signal() == signal.SIGINT
    assert watcher.mon_counts == [1]


def test_a_manifest_that_is_bad_from_the_beginning_is_refused(make_scene):
    watcher = make_scene(converging_run)
    watcher.manifest.write_text("bad")

    with pytest.raises(UnusableError, match="Error: bad"):
        watcher.run_until_signal()


@pytest.mark.parametrize("manifest", ["bad", "5"])
def test_backups_go_on_while_the_manifest_cannot_be_used(make_scene, manifest):
    backups = []

    def back_up(workstation):
        backups.append((watcher.time, workstation.cluster.key.name))
        if len(backups) == 3:
            watcher.manifest.write_text("3")
        return "Warning: BackupFailed" if len(backups) == 2 else ""

    watcher = make_scene(
        converging_run,
        converging_run,
        pause_actions=[lambda scene: scene.manifest.write_text(manifest)],
        back_up_without_run=back_up,
    )
    watcher.run_until_signal()

    assert backups == [(pytest.approx(n * INTERVAL, abs=3), "test") for n in range(3)]
    assert watcher.printed[1].endswith("waiting for a change")
    assert watcher.printed[2:] == ["Warning: BackupFailed", "converged"]
    assert watcher.mon_counts == [1, 3]
    ((name, why),) = set(watcher.marked)
    assert (name, watcher.printed[1]) == ("test", f"Error: {why}; waiting for a change")
