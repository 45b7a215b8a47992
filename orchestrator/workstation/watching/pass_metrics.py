"""Reports the last good run of `orchestrator run --watch`, and its backup, to Prometheus."""

import os
from dataclasses import dataclass

from orchestrator.addons import alerts
from orchestrator.backups import destination
from orchestrator.model.plan import Reason
from orchestrator.reconcile.one_round import Result
from orchestrator.workstation import metrics_files
from orchestrator.workstation.on_hosts import Workstation

_METRICS_FILE_STEM = "service"  # the hosts get the file service.prom


@dataclass(slots=True, kw_only=True)
class PassMetrics:
    """The metrics of one process. `interval` is its pause between two runs, in seconds."""

    interval: float
    _last_good_pass: float = 0.0

    def store(
        self, workstation: Workstation, result: Result, *, converged: bool, backup_failed: bool
    ) -> tuple[Reason, ...]:
        """Write the metrics after a run. Return a notice for each host that did not get them."""
        if result.facts is None or workstation.interruption.event.is_set():
            return ()
        if converged or result.only_waits_on_terms:
            self._last_good_pass = workstation.dependencies.now().timestamp()
        values = {alerts.LAST_GOOD_PASS: self._last_good_pass, alerts.PASS_INTERVAL: self.interval}
        backups_are_configured = backup_failed or bool(destination.read(os.environ))
        if backups_are_configured:
            has_quorum = bool(result.facts.cluster)  # without a quorum, no backup is tried
            values[alerts.BACKUP_SUCCEEDED] = int(has_quorum and not backup_failed)
        labels = metrics_files.labels_of(workstation.cluster)
        text = "".join(alerts.gauge_text(name, [(labels, value)]) for name, value in values.items())
        return metrics_files.store(_METRICS_FILE_STEM, text, result.facts, workstation.dependencies)
