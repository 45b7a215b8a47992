"""Implements `orchestrator run --watch`, which reconciles the cluster again and again.

The loop itself is in `watching`.
"""

import os
import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

import click

from orchestrator import status
from orchestrator.ansible.passwords import Passwords
from orchestrator.cli.common import ending, passwords, reading, texts
from orchestrator.cli.common.options import Target
from orchestrator.cli.common.sources import Sources
from orchestrator.console import documents
from orchestrator.console.output import echo
from orchestrator.console.progress import ProgressView
from orchestrator.model import manifest
from orchestrator.model.facts import Facts
from orchestrator.model.manifest import SpecError
from orchestrator.model.names import ClusterKey
from orchestrator.model.objects import Children
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile import one_round
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import StoreError, files
from orchestrator.workstation import on_hosts
from orchestrator.workstation.watching import backups
from orchestrator.workstation.watching.loop import Callbacks, Conclusion, UnusableError, Watch
from orchestrator.workstation.watching.pace import Pace
from orchestrator.workstation.watching.pass_metrics import PassMetrics
from orchestrator.workstation.watching.systemd import Notifier


@dataclass(slots=True, kw_only=True)
class Manifest:
    """Reads the manifest again for each run, but prints the same warnings only once."""

    target: Target
    children: Children = ()
    _warned: tuple[str, ...] = field(default=())

    def read(self) -> CephCluster:
        """Read the manifest. If it is invalid, raise UnusableError.

        The error has the same message that `orchestrator run` prints without `--watch`.
        """
        if self.target.manifest is None:
            raise UnusableError("Error: there is no manifest to watch")
        try:
            parsed = reading.manifest(self.target.manifest, self.target.name, warn=False)
        except SpecError as error:
            raise UnusableError(f"Error: {error}") from error
        except click.UsageError as error:
            raise UnusableError(f"Error: {error.format_message()}") from error
        if parsed.cluster.deleting:
            raise UnusableError(f"Error: {self.target.manifest}: {reading.TO_BE_DELETED}")
        warnings = tuple(f"Warning: {warning}" for warning in parsed.warnings)
        if warnings != self._warned:
            for line in warnings:
                ending.print_to_stderr(line)
        self._warned = warnings
        self.children = parsed.children
        return parsed.cluster

    def workstation(
        self, cluster: CephCluster, view: ProgressView, ansible_passwords: Passwords
    ) -> on_hosts.Workstation:
        """Build the Workstation object for one run.

        The run gets the child resources, such as pools, from the latest manifest before each step.
        For example, the user adds a pool during a long run. The same run then creates this pool.
        """
        workstation = on_hosts.build_workstation(
            manifest.Manifest(cluster=cluster),
            self.target.inventories,
            reading.state_directory(),
            view,
            ansible_passwords,
        )
        workstation.dependencies.children = lambda _cluster: self.children
        return workstation


def watch(
    target: Target,
    view: ProgressView,
    run: Callable[[on_hosts.Workstation], Result],
    *,
    output: str,
    interval: float,
) -> NoReturn:
    """Reconcile the cluster in a loop until SIGINT or SIGTERM arrives, then exit.

    The exit code is the same as for an interrupted `run`.
    """
    if target.manifest is None or not target.inventories or target.kubeconfig:
        raise click.UsageError("--watch needs -f and -i; in Kubernetes the operator watches")
    if streams := list(filter(texts.is_stream, target.manifest.files())):
        where = texts.source_name(streams[0])
        message = f"--watch reads the manifest again and again, but {where} can be read only once"
        raise click.UsageError(f"{message}; save it to a file, and name that with -f")
    # Prompt now, because later runs are unattended.
    ansible_passwords = passwords.prompt_for_passwords(target.password_options)
    reader = Manifest(target=target)
    metrics = PassMetrics(interval=interval)
    loop = Watch(
        manifest=str(target.manifest),
        inventories=target.inventories,
        pace=Pace(interval=interval),
        notifier=Notifier.from_environment(os.environ),
        callbacks=Callbacks(
            list_manifest_files=partial(_files_to_watch, target.manifest),
            read_manifest=reader.read,
            build_workstation=lambda cluster: reader.workstation(cluster, view, ansible_passwords),
            run=run,
            conclude=_summarize_run,
            back_up=partial(_back_up_and_report, metrics),
            back_up_without_run=partial(_back_up_without_run, metrics),
            mark_unusable=_mark_unusable,
            print_line=_message_printer(output),
        ),
    )
    if output != "json" and sys.stderr.isatty():
        ending.print_to_stderr(
            f"a run follows each edit, or after {interval:g} s; Ctrl-C ends this"
        )
    try:
        signal_number = loop.run_until_signal()
    except UnusableError as error:
        ending.print_to_stderr(str(error))
        sys.exit(ending.USAGE)
    sys.exit(ending.INTERRUPTED + signal_number)


def _files_to_watch(sources: Sources) -> tuple[Path, ...]:
    try:
        return sources.files()
    except click.UsageError:
        return ()  # this counts as a change, and the reading that follows reports the error


def _summarize_run(workstation: on_hosts.Workstation, result: Result) -> Conclusion:
    code, messages = ending.exit_code_and_messages(workstation, result)
    return Conclusion(text="\n".join(messages), converged=code == ending.CONVERGED)


def _mark_unusable(key: ClusterKey, why: str) -> None:
    def marked(before: dict[str, Any]) -> dict[str, Any]:
        return status.for_invalid_manifest(why, before, datetime.now(UTC))

    with suppress(StoreError):  # the service's journal has the mistake too
        files.StatusFile(reading.state_directory()).change(key, marked)


def _back_up_and_report(
    metrics: PassMetrics, workstation: on_hosts.Workstation, result: Result
) -> str:
    """Take the backup, and then report on it and on the run to Prometheus. Return any warnings."""
    converged = _summarize_run(workstation, result).converged
    notices: tuple[Reason, ...] = ()
    if facts := _facts_after_failed_step(workstation, result):
        result = replace(result, facts=facts)
        notices = workstation.report_operations(facts)
    return _back_up(metrics, workstation, result, notices, converged=converged)


def _back_up_without_run(metrics: PassMetrics, workstation: on_hosts.Workstation) -> str:
    """Take the backup while the manifest has a mistake. That does not count as a good run."""
    if not backups.are_wanted():
        return ""
    result = Result(plan=Plan(), facts=_gather_facts(workstation))
    return _back_up(metrics, workstation, result, (), converged=False)


def _back_up(
    metrics: PassMetrics,
    workstation: on_hosts.Workstation,
    result: Result,
    notices: tuple[Reason, ...],
    *,
    converged: bool,
) -> str:
    warning = backups.after_run(workstation, result)
    notices += metrics.store(workstation, result, converged=converged, backup_failed=bool(warning))
    warnings = (warning, *(f"Warning: {notice.code}: {notice.message}" for notice in notices))
    return "\n".join(filter(None, warnings))


def _facts_after_failed_step(workstation: on_hosts.Workstation, result: Result) -> Facts | None:
    """Gather the facts that a failed step has dropped. Return None after any other run.

    Without them, backups would stop unnoticed for as long as that step fails.
    """
    if result.facts or result.step is None or workstation.interruption.event.is_set():
        return None
    return _gather_facts(workstation)


def _gather_facts(workstation: on_hosts.Workstation) -> Facts | None:
    """Return the facts, or None if a signal has cut the gathering short."""
    cluster = workstation.cluster
    facts, _ = one_round.get_or_gather_facts(cluster.key, workstation.dependencies, cluster)
    return None if workstation.interruption.event.is_set() else facts


def _message_printer(output: str) -> Callable[[str], None]:
    if output != "json":
        return ending.print_to_stderr
    return lambda text: echo(documents.dumps_line("watch", {"message": text}))
