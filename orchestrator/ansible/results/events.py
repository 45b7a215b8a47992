"""Turns the events of ansible-runner into progress lines and one Outcome.

Only the failures and one report for each host stay in memory. If a task result is too
large, ansible-runner drops its content. Such a result counts as "no answer", never as
an empty answer.

This module does no I/O.
"""

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.ansible.inventories import error_messages
from orchestrator.ansible.results.differences import secret_changes_summary, task_differences
from orchestrator.model.facts import Lock
from orchestrator.model.names import HostName
from orchestrator.model.outcome import (
    CONTROLLER,
    OK_TO_STOP_TASK,
    REFUSED,
    Cause,
    Difference,
    Explanation,
    Failure,
    Outcome,
)

FACTS_MODULE = "ceph_host_info"
WAITING_MODULES = frozenset({"ceph_ready_info", "ceph_systemd_daemon", "ceph_filesystem"})
"""The modules that wait for daemons. Their results say which daemons are ready."""
LOCK_MODULE = "ceph_lock"
_CONNECTION_LOST = Explanation(
    "the connection to the host was lost", "bring the host back, and run again"
)
"""In a task with `no_log`, Ansible hides even why the host is unreachable."""
_MODULE_DIED = Explanation(
    "a module of Ansible ended without a result: it crashed, was killed, or its host went down",
    "if the host has stayed up, check its free memory and disk space; then run again",
)
_MODULE_DID_NOT_ANSWER = ("Module result deserialization failed", "MODULE FAILURE")
_SHELL_ERRORS = (": not found", ": command not found", "is not in the sudoers file.")
LONGEST_MESSAGE = 2000
NO_RESULT = "Ansible has ended without a result from this host, so its state is not known"
_MALFORMED_RESULT = "its answer is not understood; see whether a login there prints something"
_REQUIRED_FACTS = frozenset({"conf", "daemons", "devices"})
"""Keys that every host's facts must have.

Without them, the host would look like an empty machine.
"""
_DELEGATE = re.compile(r"^(?:\x1b\[[\d;]*m)?(?:fatal|failed): \[\S+ -> ([^\s(\]{]+)", re.MULTILINE)
"""Only Ansible's printed line, `fatal: [HOST -> DELEGATE]`, says on which host a task has run."""
ARGUMENT_CHECK = "Validating arguments against arg spec"
"""The task that Ansible runs at the start of each role to check the role's arguments.

We show this task only when it fails.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Progress:
    """One line of progress. For example, a task has begun, or a host has finished a task."""

    run: str
    playbook: str
    kind: str
    task: str = ""
    host: str = ""
    changed: bool = False
    message: str = ""
    seconds: float = 0.0
    quorum: tuple[str, ...] = ()
    """The mons that the task has seen in quorum."""
    ready: Mapping[str, str] = field(default_factory=dict, hash=False)
    """The other daemons that the task has seen ready. For an OSD, the value is its device."""
    refused: bool = False
    """Whether the task failed only because Ceph refused a request."""


KINDS = {
    "playbook_on_task_start": "task",
    "runner_on_start": "start",
    "runner_on_ok": "ok",
    "runner_on_failed": "failed",
    "runner_on_unreachable": "unreachable",
}


@dataclass(slots=True, kw_only=True)
class EventCollector:
    """Collects the events of one run. Pass every event to `feed`, then call `outcome`.

    - `run`: the id of the run
    - `check`: whether Ansible runs in check mode
    - `reports`: the facts that each host has sent
    - `recovery`: the results of the modules that recover the mons, by host
    - `causes`: the errors that modules have reported about single objects, such as one pool
    - `foreign_lock`: the lock on the cluster, if another orchestrator holds it
    - `differences`: in check mode, what the tasks would change
    - `shown_changes`: in check mode, how many tasks of each host have reported a change
    """

    run: str
    playbook: str
    check: bool = False
    reports: dict[HostName, Mapping[str, Any]] = field(default_factory=dict)
    recovery: dict[HostName, Mapping[str, Any]] = field(default_factory=dict)
    failures: dict[HostName, Failure] = field(default_factory=dict)
    causes: dict[HostName, list[Cause]] = field(default_factory=dict)
    changed: int = 0
    failed_hosts: frozenset[str] = frozenset()
    unreachable_hosts: frozenset[str] = frozenset()
    malformed_hosts: set[HostName] = field(default_factory=set)
    foreign_lock: Lock | None = None
    differences: list[Difference] = field(default_factory=list)
    shown_changes: Counter[str] = field(default_factory=Counter)
    awaited: dict[HostName, str] = field(default_factory=dict)
    """The hosts whose result is still missing, each with the task that it has begun."""
    delegates: dict[str, str] = field(default_factory=dict)
    """The hosts whose present task has failed on another host, each with that host."""
    lost_hosts: dict[str, str] = field(default_factory=dict)
    """For each host that Ansible calls unreachable, the one that is: itself, or its delegate."""

    def feed(self, event: Mapping[str, Any]) -> Progress | None:
        """Add one event of the run. Returns the progress to show, or None if there is none.

        Task results come from the hosts. A malformed result fails only the host that sent it.
        """
        data = event.get("event_data") or {}
        try:
            return self._feed(event, data)
        except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            host = HostName(str(data.get("host")))
            task = str(data.get("task", ""))
            self.reports.pop(host, None)
            self.failures[host] = Failure(host=host, task=task, message=_MALFORMED_RESULT)
            self.malformed_hosts.add(host)
            return None

    def _feed(self, event: Mapping[str, Any], data: Mapping[str, Any]) -> Progress | None:
        kind = KINDS.get(str(event.get("event")))
        if kind == "start":
            self.awaited[HostName(str(data.get("host")))] = str(data.get("task", ""))
        elif kind or event.get("event") == "runner_on_skipped":
            self.awaited.pop(HostName(str(data.get("host"))), None)
        self._note_delegate(event, str(data.get("host")))
        if event.get("event") == "playbook_on_stats":
            self._read_totals(data)
        if kind and (causes := _causes(data.get("res") or {})):
            self.causes.setdefault(HostName(str(data.get("host"))), []).extend(causes)
        if kind is None or data.get("ignore_errors"):
            return None
        if kind != "failed" and str(data.get("task", "")).startswith(ARGUMENT_CHECK):
            return None
        if kind == "unreachable":
            host = str(data.get("host"))
            self.lost_hosts[host] = self.delegates.get(host, host)
            data = {**data, "host": self.lost_hosts[host]}
        self._record_task_result(kind, data)
        is_lock_conflict = kind == "failed" and self.foreign_lock is not None
        return None if is_lock_conflict else self._progress(kind, data)

    def _note_delegate(self, event: Mapping[str, Any], host: str) -> None:
        if event.get("event") == "runner_on_start":
            self.delegates.pop(host, None)
        elif event.get("event") in {"runner_on_unreachable", "runner_item_on_failed"} and (
            label := _DELEGATE.search(str(event.get("stdout") or ""))
        ):
            self.delegates[host] = label[1]

    def _read_totals(self, data: Mapping[str, Any]) -> None:
        """Read the totals that Ansible reports at the end of a run.

        The totals show which hosts failed and how many changes each host had. This number includes
        the tasks that hide their output because they handle secrets.
        """
        # Ansible calls unreachable hosts "dark".
        self.unreachable_hosts = frozenset(
            self.lost_hosts.get(host, host) for host in data.get("dark", {})
        )
        self.failed_hosts = self.unreachable_hosts | frozenset(data.get("failures", {}))
        self.changed = max(self.changed, sum(data.get("changed", {}).values()))
        if not self.check:
            return
        for host, changes in data.get("changed", {}).items():
            hidden_changes = changes - self.shown_changes[host]
            if hidden_changes > 0:
                self.differences.append(secret_changes_summary(HostName(host), hidden_changes))

    def _record_task_result(self, kind: str, data: Mapping[str, Any]) -> None:
        result = data.get("res") or {}
        host = HostName(str(data.get("host", "")))
        module = _module_name(data)
        if module == LOCK_MODULE and result.get("holder"):
            self.foreign_lock = _parse_lock(result["holder"])
        if kind == "ok":
            if result.get("changed"):
                self.changed += 1
            if self.check and result.get("changed"):
                self.shown_changes[host] += 1
                self.differences.extend(task_differences(data))
            if module == FACTS_MODULE:
                self._record_facts(host, data, result)
            if "recovery" in result:
                self.recovery[host] = result["recovery"]
        elif kind in {"failed", "unreachable"}:
            self._record_failure(host, kind, data, result)

    def _record_facts(
        self, host: HostName, data: Mapping[str, Any], result: Mapping[str, Any]
    ) -> None:
        """Store a host's facts. If they are incomplete, record a failure instead."""
        if isinstance(result.get("host"), Mapping) and result["host"].keys() >= _REQUIRED_FACTS:
            self.reports[host] = {"host": result["host"], "cluster": result.get("cluster")}
        else:
            self.reports.pop(host, None)
            text = f"no answer from {host}: the result of its facts was lost on the way"
            self.failures[host] = Failure(host=host, task=str(data.get("task", "")), message=text)

    def _record_failure(
        self, host: HostName, kind: str, data: Mapping[str, Any], result: Mapping[str, Any]
    ) -> None:
        """Store a host's failure. A message that `no_log` hides never replaces an earlier one."""
        if "censored" in result and host in self.failures:
            return
        is_cause_hidden = "censored" in result and kind == "unreachable"
        explanation = _CONNECTION_LOST if is_cause_hidden else _explain(result)
        self.failures[host] = Failure(
            host=host,
            task=str(data.get("task", "")),
            message=str(explanation),
            has_remedy=bool(explanation.remedy),
            unreachable=kind == "unreachable",
            causes=tuple(dict.fromkeys(self.causes.get(host, ()))),
        )

    def _progress(self, kind: str, data: Mapping[str, Any]) -> Progress:
        result = data.get("res") or {}
        readiness = result if _module_name(data) in WAITING_MODULES else {}
        return Progress(
            run=self.run,
            playbook=self.playbook,
            kind=kind,
            task=str(data.get("task", "")),
            host=str(data.get("host", "")),
            changed=bool(result.get("changed")),
            message=failure_message(result) if kind in {"failed", "unreachable"} else "",
            seconds=float(data.get("duration") or 0.0),
            refused=data.get("task") == OK_TO_STOP_TASK
            or any(cause.code == REFUSED for cause in _causes(result)),
            quorum=tuple(mon["name"] for mon in readiness.get("mons", ()) if mon.get("in_quorum")),
            ready=readiness.get("ready") or dict.fromkeys(readiness.get("serving", ()), ""),
        )

    def outcome(self, *, rc: int, canceled: bool, seconds: float, output: str) -> Outcome:
        """Return the result of the run.

        If the run failed before its first task, the last lines of `output` become the message.
        """
        failures = [
            failure
            for host, failure in self.failures.items()
            if host in self.failed_hosts or host in self.malformed_hosts or host not in self.reports
        ]
        if rc == 0 and not canceled:  # exit code 0 does not prove that every host sent a result
            failures += [
                Failure(host=host, task=task, message=NO_RESULT)
                for host, task in self.awaited.items()
            ]
        failures += [
            Failure(host=HostName(host), task="", message=NO_RESULT, unreachable=True)
            for host in sorted(self.unreachable_hosts - {failure.host for failure in failures})
        ]
        if rc != 0 and not canceled and not failures:
            failures.append(Failure(host=CONTROLLER, task="", message=_tail(output)))
        return Outcome(
            ok=rc == 0 and not canceled and not failures,
            run=self.run,
            playbook=self.playbook,
            failures=tuple(failures),
            canceled=canceled,
            changed=self.changed,
            seconds=seconds,
            reports=dict(self.reports),
            recovery=dict(self.recovery),
            foreign_lock=self.foreign_lock,
            differences=tuple(self.differences),
        )


def _module_name(data: Mapping[str, Any]) -> str:
    return str(data.get("task_action", "")).rpartition(".")[2]


def _causes(result: Mapping[str, Any]) -> list[Cause]:
    """Return the errors about single objects that a module lists in `failures`.

    If `no_log` hides a module's result, its role copies the list to the fact `<role>_failures`.
    """
    set_facts = (result.get("ansible_facts") or {}).items()
    lists = (
        result.get("failures"),
        *(value for name, value in set_facts if name.endswith("_failures")),
    )
    entries: list[Any] = []
    for failure_list in lists:
        if isinstance(failure_list, list):
            entries += failure_list
    return [
        Cause(entry["object"], entry["code"], entry["message"][:LONGEST_MESSAGE])
        for entry in entries
        if isinstance(entry, Mapping)  # the module dnf has a list of texts with this name
    ]


def _parse_lock(raw: Mapping[str, Any]) -> Lock:
    return Lock(owner=str(raw["owner"]), id=str(raw["id"]), seconds_left=float(raw["seconds_left"]))


def failure_message(result: Mapping[str, Any]) -> str:
    """Return the reason why a task failed: its message, or else the output of its command.

    For a loop, this joins the messages of the failed items, because the loop's own message says
    only that some items failed.
    """
    return str(_explain(result))


def _explain(result: Mapping[str, Any]) -> Explanation:
    """Return the cause of a task's failure, with a remedy if one is known."""
    items = [item for item in result.get("results") or () if _is_failed_item(item)]
    if items:
        *others, last = dict.fromkeys(map(_explain, items))
        return Explanation(
            "; ".join([*map(str, others), last.cause])[:LONGEST_MESSAGE], last.remedy
        )
    if str(result.get("msg")).startswith(_MODULE_DID_NOT_ANSWER):
        # Show only the shell's errors. What a module has printed before it died may hold secrets.
        printed = f"{result.get('module_stdout')}\n{result.get('module_stderr')}".splitlines()
        shell_errors = [line for line in printed if line.endswith(_SHELL_ERRORS)]
        if shell_errors:
            return error_messages.with_remedy(shell_errors[0][:LONGEST_MESSAGE])
        return _MODULE_DIED
    for name in ("msg", "stderr", "module_stderr", "stdout", "censored"):
        text = str(result.get(name) or "").strip()
        if text:
            return error_messages.with_remedy(text[:LONGEST_MESSAGE])
    return Explanation("failed without a message")


def _is_failed_item(item: object) -> bool:
    return isinstance(item, Mapping) and bool(item.get("failed") or item.get("unreachable"))


def _tail(output: str) -> str:
    lines = [line for line in output.splitlines() if line.strip()]
    return "\n".join(lines[-12:])[-LONGEST_MESSAGE:] or "ansible-playbook ended without a message"
