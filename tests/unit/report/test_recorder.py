"""The recorder writes the record of a run, and passes all progress on."""

from datetime import UTC, datetime

from orchestrator.ansible.results.events import Progress
from orchestrator.model.facts import Facts
from orchestrator.model.phases import Phase
from orchestrator.model.plan import MgrStep, Plan
from orchestrator.reconcile.one_round import Result
from orchestrator.report.record import Ending, RunRecord
from orchestrator.report.recorder import Recorder
from tests.fakes import facts as fakes
from tests.fakes import reports
from tests.fakes.clusters import make_ceph_cluster

NOW = datetime(2030, 1, 2, 3, 4, 5, 678901, tzinfo=UTC)
STEP = MgrStep(
    phase=Phase.MGRS,
    changes=(reports.create_change("mgr.a"),),
    targets=(),
    modules=(),
    fsid=fakes.OUR_FSID,
    mons=fakes.MONS,
    admin_host="store-a",
)


class ProgressView:
    """A fake display that collects in `seen` what the recorder passes on."""

    def __init__(self) -> None:
        self.seen: list[object] = []

    def on_step(self, plan, step):
        self.seen.append((plan, step))

    def on_progress(self, progress):
        self.seen.append(progress)


def progress_event(run: str, playbook: str = "facts.yml") -> Progress:
    """Return a progress event of the playbook run with the id `run`."""
    return Progress(run=run, playbook=playbook, kind="task")


def make_recorder() -> tuple[Recorder, ProgressView, list[RunRecord]]:
    """Return a recorder, its display, and the list of the records that it has written."""
    view, written = ProgressView(), []
    return Recorder(view, written.append, lambda: NOW, lambda: None), view, written


def test_each_run_is_noted_once_with_the_changes_of_its_step():
    run_recorder, view, written = make_recorder()
    run_recorder.begin(make_ceph_cluster())
    run_recorder.on_progress(progress_event("1-facts"))
    run_recorder.on_progress(progress_event("1-facts"))
    run_recorder.on_step(Plan(steps=(STEP,)), STEP)
    run_recorder.on_progress(progress_event("2-mgr", "mgr.yml"))
    run_recorder.on_progress(progress_event("3-facts"))

    runs = [(run.run, run.playbook, run.changes) for run in written[-1].runs]
    assert runs == [
        ("1-facts", "facts.yml", ()),
        ("2-mgr", "mgr.yml", STEP.changes),
        ("3-facts", "facts.yml", ()),
    ]
    assert len(written) == 3
    assert len(view.seen) == 5
    assert written[-1].started == "2030-01-02T03:04:05.678+00:00"


def test_a_killed_run_leaves_a_record_without_an_end():
    run_recorder, _, written = make_recorder()
    run_recorder.begin(make_ceph_cluster())
    run_recorder.on_progress(progress_event("1-facts"))

    assert (written[-1].ending, written[-1].ended) == (Ending.OPEN, "")


def test_the_end_is_noted_and_the_result_given_on():
    run_recorder, _, written = make_recorder()
    run_recorder.begin(make_ceph_cluster())
    result = Result(plan=Plan())

    assert run_recorder.end(result) is result
    assert written[-1].ending is Ending.CONVERGED


def test_looks_that_are_no_runs_are_not_noted():
    """Playbooks that run before `begin` or after `end` are displayed, but not recorded."""
    run_recorder, view, written = make_recorder()
    run_recorder.on_progress(progress_event("1-facts"))
    run_recorder.begin(make_ceph_cluster())
    run_recorder.end(Result(plan=Plan()))
    run_recorder.on_progress(progress_event("2-facts"))

    assert len(written) == 1
    assert written[0].runs == ()
    assert len(view.seen) == 2


def test_a_killed_run_leaves_the_hosts_of_its_last_look():
    """A record without an end has the hosts of the facts that were gathered last."""
    written = []
    facts = Facts(hosts={"store-a": fakes.host("store-a")})
    run_recorder = Recorder(ProgressView(), written.append, lambda: NOW, lambda: facts)
    run_recorder.begin(make_ceph_cluster())
    run_recorder.on_progress(progress_event("2-mon", "mon.yml"))

    assert [host.name for host in written[-1].hosts] == ["store-a"]
