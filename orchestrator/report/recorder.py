"""Saves data about a run for the HTML report, and passes progress events on to the console.

The data is saved when a playbook begins and when the run ends. If the run is killed, the saved
data has no end time.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime

from orchestrator import __version__
from orchestrator.ansible.results.events import Progress
from orchestrator.console.progress import ProgressView
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Change, Plan, Reason, Step
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile.one_round import Result
from orchestrator.report import crush_tree
from orchestrator.report.record import PlaybookRun, RunRecord, host_summaries, with_end
from orchestrator.stores import StoreError


class Recorder:
    """Records one `orchestrator run` for the HTML report.

    Recording starts with `begin()` and stops with `end()`. The commands `plan` and `status`
    record nothing. The argument `known` is a function that returns the cluster's latest
    facts, or None.

    In the record, `runs` lists the playbook runs, and `fills` has the utilization of each OSD, with
    its forecast if the run moves data.
    """

    def __init__(
        self,
        view: ProgressView,
        write: Callable[[RunRecord], None],
        now: Callable[[], datetime],
        known: Callable[[], Facts | None],
    ) -> None:
        self._view = view
        self._write = write
        self._latest_facts = known
        self._now = now
        self._record: RunRecord | None = None
        self._planned_changes: tuple[Change, ...] = ()
        self._write_errors: list[str] = []

    def record_write_error(self, text: str) -> None:
        """Remember the error message for a state file that could not be written."""
        self._write_errors.append(text)

    def begin(self, cluster: CephCluster) -> None:
        """Start recording a new `orchestrator run`.

        The saved data of the previous run stays until the first playbook of the new run begins.
        """
        self._planned_changes = ()
        self._record = RunRecord(
            namespace=cluster.key.namespace,
            name=cluster.key.name,
            generation=cluster.generation,
            version=__version__,
            started=self._current_timestamp(),
        )

    def on_step(self, plan: Plan, step: Step) -> None:
        self._planned_changes = step.changes
        if self._record and plan.forecast and not self._record.fills:
            self._record = replace(self._record, fills=plan.forecast.osds)
        self._view.on_step(plan, step)

    def on_progress(self, progress: Progress) -> None:
        """Pass an event on to the console. A playbook's first event also saves the record.

        `progress.run` identifies the playbook run that the event comes from.
        """
        record = self._record
        last_run_id = record.runs[-1].run if record and record.runs else None
        if record and progress.run != last_run_id:
            self._record_playbook_run(record, progress)
        self._view.on_progress(progress)

    def _record_playbook_run(self, record: RunRecord, progress: Progress) -> None:
        run = PlaybookRun(
            run=progress.run, playbook=progress.playbook, changes=self._planned_changes
        )
        self._planned_changes = ()
        facts = self._latest_facts()
        hosts = host_summaries(facts) if facts else record.hosts
        self._save_record(replace(record, runs=(*record.runs, run), hosts=hosts))

    def end(self, result: Result) -> Result:
        """Record the end of the run, and return the run's result.

        If a state file could not be written, a notice is added to the result.
        """
        if self._record and result.facts and (cluster := result.facts.cluster):
            fills = self._record.fills or crush_tree.current_fills(cluster)
            self._record = replace(self._record, fills=fills, full_ratios=cluster.full_ratios)
        if self._record:
            self._save_record(with_end(self._record, result, self._current_timestamp()))
        self._record = None
        if not self._write_errors:
            return result
        text = (
            f"{self._write_errors[0]}; this run went on, but its status and report are incomplete: "
            "make that place writable, for example by freeing space, and run again"
        )
        notices = (*result.plan.notices, Reason(code="StateNotWritten", message=text))
        self._write_errors = []
        return replace(result, plan=replace(result.plan, notices=notices))

    def _save_record(self, record: RunRecord) -> None:
        self._record = record
        try:
            self._write(record)
        except StoreError as error:
            self.record_write_error(str(error))

    def _current_timestamp(self) -> str:
        return self._now().isoformat(timespec="milliseconds")
