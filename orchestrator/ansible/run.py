"""Runs playbooks, and turns their events into outcomes.

Only the run's log files (artifacts) are kept. They contain no secrets, because tasks with secrets
have `no_log`.
"""

import json
import os
import shutil
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from orchestrator.ansible import launch, lock_renewal, private
from orchestrator.ansible.arguments import role_defaults, variable_files
from orchestrator.ansible.arguments.variables import Variables, osd_query_variables
from orchestrator.ansible.inventories import InventoryError, error_messages, inventory, ssh_keys
from orchestrator.ansible.launch import FACTS_PLAYBOOK, Launch, PlaybookRequest, Setup
from orchestrator.ansible.passwords import NONE, Passwords
from orchestrator.ansible.processes import Processes
from orchestrator.ansible.results import artifacts, secret_pipe
from orchestrator.ansible.results.artifacts import Artifacts
from orchestrator.ansible.results.events import EventCollector, Progress
from orchestrator.ansible.results.facts import Member, fallback_reporting_host, reporting_host
from orchestrator.ansible.results.late_hosts import LateHosts
from orchestrator.ansible.results.progress_queue import report_in_background
from orchestrator.model.facts import USUAL_QUERY, FactsQuery, Lock
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome

if TYPE_CHECKING:
    from orchestrator.ansible.launching.listing import Listing

FEWEST_FORKS, MOST_FORKS = 5, 50

OnProgress = Callable[[Progress], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Callbacks:
    """The functions that are called during an Ansible run.

    - `on_progress`: receives each progress event
    - `canceled`: returns True if the run must stop
    - `on_detection`: is called before the Ceph version of a container image is detected
    """

    on_progress: OnProgress
    canceled: Callable[[], bool]
    on_detection: Callable[[], None] = lambda: None


def silent_callbacks(canceled: Callable[[], bool]) -> Callbacks:
    """Return callbacks for a run in the background, which reports no progress."""
    return Callbacks(on_progress=lambda _progress: None, canceled=canceled)


class Runner:
    """Runs playbooks on the hosts of the user's inventories.

    About once a second, it calls `canceled()` to check for cancellation. If the artifacts of a run
    can't be written, it calls `on_trouble()` with the error message.

    `head_start` is an ansible-playbook process that was started early to save time. The first run
    uses it if it has the same parameters.

    A parameter named `variables` of the type `Variables` describes the playbook run for one step of
    the plan: the playbook, its `hosts`, and its `extra` variables.
    """

    def __init__(  # noqa: PLR0913 - one keyword for each thing that it is given
        self,
        *,
        inventories: Sequence[Path],
        artifacts: Path,
        on_progress: OnProgress,
        canceled: Callable[[], bool],
        environment: Mapping[str, str] | None = None,
        on_trouble: Callable[[str], None] = lambda _text: None,
        passwords: Passwords = NONE,
        reads_secrets: bool = True,
        head_start: Launch | None = None,
    ) -> None:
        self._on_trouble = on_trouble
        self._setup = Setup.load(inventories, passwords=passwords, environment=environment or {})
        self._head_start = head_start
        self._overrides: dict[str, Any] = {} if reads_secrets else {"ceph_secrets": {}}
        self._artifacts = artifacts
        self._restored_defaults: dict[str, dict[str, Any]] = {}
        self.variables: dict[str, dict[str, Any]] = {}  # by host, once the inventory is listed
        self._late_hosts = LateHosts()  # the hosts that have recently timed out
        self._reporting_host: HostName | None = None  # the host that last reported Ceph's state
        self._listing: Listing | None = None  # the cached output of `ansible-inventory`
        self._processes = Processes(artifacts.with_name("processes"))
        self._callbacks = Callbacks(on_progress=on_progress, canceled=canceled)

    def members(self) -> tuple[Member, ...]:
        """Return the hosts of the inventory. Right after `observe`, this starts no program."""
        try:
            return self._read_inventory()
        finally:
            self._listing = None

    def _read_inventory(self) -> tuple[Member, ...]:
        """List the inventory and return its hosts. Raises InventoryError.

        This also stores what later runs need from it: the hosts' variables, the role defaults that
        the inventory must not override, and repaired copies of SSH keys that ssh would refuse.
        """
        try:
            result = self._listing or launch.list_inventory(self._setup)
        except OSError as error:
            raise InventoryError(
                artifacts.write_error_message(private.base_directory(), error)
            ) from error
        self._listing = result
        if result.code != 0:
            raise InventoryError(error_messages.inventory_error_message(result.errors, _read_lines))
        listing = json.loads(result.output)
        variables = listing.get("_meta", {}).get("hostvars", {})
        self.variables = variables
        self._setup = replace(self._setup, repaired_ssh_keys=self._repaired_ssh_keys(variables))
        self._restored_defaults = {
            name: role_defaults.defaults_to_restore(host_variables)
            for name, host_variables in variables.items()
        }
        try:
            return _parse_inventory_hosts(listing, result.errors)
        except InventoryError as error:  # Ansible merges all files and does not say which is wrong
            raise InventoryError(f"{', '.join(self._setup.inventories)}: {error}") from error

    def _repaired_ssh_keys(self, variables: Mapping[str, Mapping[str, Any]]) -> dict[str, str]:
        path = Path(self._setup.inventories[0])
        try:
            return ssh_keys.repair_keys(
                variables, path if path.is_dir() else path.parent, os.environ
            )
        except ssh_keys.KeyRefusedError as error:
            raise InventoryError(str(error)) from error

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        """Gather facts from the hosts, and ask Ceph which pending OSD restarts are safe.

        This changes nothing on the hosts. A query about data placement needs only Ceph's state, so
        it is first sent only to the host that reported this state last time.
        """
        extra = osd_query_variables(query)
        if query.thorough:
            extra["facts_thorough"] = True
        if query.placement_question:
            extra["facts_question"] = query.placement_question
            if self._reporting_host:
                answer = self._ask_for_ceph_state(self._reporting_host, extra)
                if answer.canceled or reporting_host(answer):
                    return answer
        request = launch.facts_request(extra | self._late_hosts.variables())
        if query.only_hosts:
            request = replace(request, limit=query.only_hosts, lists_inventory=False)
        ssh_keys_before = self._setup.repaired_ssh_keys
        outcome = self.run(request)
        # ssh may have refused a key file. Reading the inventory repairs such keys, so try again.
        if outcome.unreachable and not outcome.canceled and not query.only_hosts:
            with suppress(InventoryError):  # `members` reports it
                self._read_inventory()
            unreachable_hosts = (failure.host for failure in outcome.unreachable)
            if any(
                self._setup.repaired_ssh_keys.get(host) != ssh_keys_before.get(host)
                for host in unreachable_hosts
            ):
                outcome = self.run(request)  # now these hosts have a corrected key
        self._late_hosts.note(outcome)
        return self._ensure_ceph_state(outcome, extra)

    def _ensure_ceph_state(self, outcome: Outcome, extra: Mapping[str, Any]) -> Outcome:
        """Add the state of the Ceph cluster to the gathered facts, if that state is missing.

        Usually the host of the leader mon reports the state. As a fallback, this method asks
        another mon host.
        """
        host = fallback_reporting_host(outcome)
        if host and not outcome.canceled:
            answer = self._ask_for_ceph_state(host, extra)
            outcome = replace(outcome, reports={**outcome.reports, **answer.reports})
        self._reporting_host = reporting_host(outcome)
        return outcome

    def _ask_for_ceph_state(self, host: HostName, extra: Mapping[str, Any]) -> Outcome:
        """Gather facts on one host. With `facts_speaks`, even a peon mon reports Ceph's state."""
        facts_variables = {
            name: value for name, value in extra.items() if name.startswith("facts_")
        }
        request = PlaybookRequest(
            playbook=FACTS_PLAYBOOK,
            extra={**facts_variables, "facts_speaks": True},
            limit=[host],
            forks=1,
        )
        return self.run(request)

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        """Run the playbook of one step on its hosts.

        The playbook is cancelled if another run takes the cluster lock. This can happen if
        the lock expires while this machine is suspended.
        """
        other_holders: list[Lock] = []

        def renew(variables: Variables, ended: Callable[[], bool]) -> None:
            other_holders.extend(self._renew_lock(variables, ended))

        callbacks = replace(
            self._callbacks, canceled=lambda: bool(other_holders) or self._callbacks.canceled()
        )
        with lock_renewal.while_running(renew, variables, check=check):
            outcome = self._run_on_step_hosts(variables, callbacks, check=check)
        if other_holders and not outcome.ok:
            return replace(outcome, foreign_lock=other_holders[0])
        return outcome if check else self._ensure_ceph_state(outcome, variables.extra)

    def release(self, variables: Variables) -> Outcome:
        """Release the cluster lock. This takes only a moment and cannot be cancelled."""
        callbacks = Callbacks(on_progress=self._callbacks.on_progress, canceled=lambda: False)
        return self._run_on_step_hosts(replace(variables, targets=()), callbacks)

    def credentials(
        self, host: HostName, variables: Mapping[str, Any]
    ) -> tuple[Outcome, Mapping[str, Any]]:
        """Read the credentials of an application, with a playbook on `host`.

        The credentials are never written to a file on this machine.
        """
        with secret_pipe.open_pipe() as pipe:
            extra = {**variables, "credentials_host": str(host), "credentials_pipe": str(pipe.path)}
            request = PlaybookRequest(
                playbook="credentials.yml", extra=extra, limit=[host], targets=[host], forks=1
            )
            return self.run(request), pipe.read()

    def _run_on_step_hosts(
        self, variables: Variables, callbacks: Callbacks, *, check: bool = False
    ) -> Outcome:
        """Run a step's playbook. Its `optional_hosts` count only if the inventory has them."""
        request = PlaybookRequest(
            playbook=variables.playbook,
            extra=variables.extra,
            overlay=inventory.step_inventory(variables),
            limit=[str(name) for name in (*variables.hosts, *variables.optional_hosts)],
            targets=(*variables.targets, *variables.optional_hosts),
            forks=fork_count(variables),
            check=check,
        )
        return self.run(request, callbacks)

    def _renew_lock(self, variables: Variables, ended: Callable[[], bool]) -> tuple[Lock, ...]:
        """Renew the cluster lock once. The renewal is cancelled when `ended()` returns True.

        Normally this returns an empty tuple. If another run has taken the cluster lock, the tuple
        has one `Lock` object, which describes the new holder.
        """
        hosts = variables.extra["lock_renewal_hosts"]
        request = PlaybookRequest(
            playbook="lock.yml",
            extra={**variables.extra, "lock_hosts": hosts, "lock_renew": True},
            overlay=inventory.step_inventory(variables),
            limit=hosts,
            forks=FEWEST_FORKS,
        )
        outcome = self.run(request, silent_callbacks(ended))
        if outcome.ok or outcome.canceled:  # there are many such runs, and nobody reads their files
            shutil.rmtree(self._artifacts / outcome.run, ignore_errors=True)
        return (outcome.foreign_lock,) if outcome.foreign_lock else ()

    def run(self, request: PlaybookRequest, callbacks: Callbacks | None = None) -> Outcome:
        """Run one playbook to its end, write its artifacts, and return its outcome."""
        process = self._launch(request)
        # The task whose result each host still owes. No task has started yet.
        awaited = dict.fromkeys(request.targets, "")
        collector = EventCollector(
            run=process.name, playbook=request.playbook, check=request.check, awaited=awaited
        )
        run_artifacts = Artifacts(self._artifacts / process.name)
        started = time.monotonic()
        try:
            rc, canceled = self._run_playbook(
                process, callbacks or self._callbacks, collector, run_artifacts
            )
            output = run_artifacts.output()
        except OSError as error:  # `collector` already has all events before the error
            rc, canceled = 1, False
            output = artifacts.write_error_message(private.base_directory(), error)
        if run_artifacts.problem:
            self._on_trouble(run_artifacts.problem)
        return collector.outcome(
            rc=rc, canceled=canceled, seconds=time.monotonic() - started, output=output
        )

    def _launch(self, request: PlaybookRequest) -> Launch:
        """Return the process that was started early if it fits the request, or else a new one."""
        request = replace(
            request,
            extra={**request.extra, **self._overrides},
            overlay=variable_files.add_host_defaults(self._restored_defaults, request.overlay),
        )
        prestarted = self._head_start
        self._head_start = None
        if prestarted and (prestarted.setup, prestarted.request) == (self._setup, request):
            return prestarted
        return Launch(self._setup, request)

    def _run_playbook(
        self,
        process: Launch,
        callbacks: Callbacks,
        collector: EventCollector,
        run_artifacts: Artifacts,
    ) -> tuple[int, bool]:
        """Run a playbook. Returns Ansible's exit code, and whether the run was cancelled.

        `noted` registers the run on disk, so that the next orchestrator process can stop it if this
        one is killed. `at_work` names the active runs, whose artifacts must not be rotated away.
        """
        with (
            process,
            self._processes.noted(process.name, process.folder, process.token) as registered,
            report_in_background(callbacks.on_progress) as report,
        ):
            artifacts.rotate(self._artifacts, self._processes.at_work())
            run_artifacts.begin(process.command)
            on_event = _event_handler(collector, run_artifacts, report)
            status, code = process.run(registered, on_event, callbacks.canceled)
            if status == "canceled":
                registered.end()  # kills the run's remaining processes
            run_artifacts.end(status, code)
            if process.request.lists_inventory:
                self._listing = process.listing()
        return code, status == "canceled"


def fork_count(variables: Variables) -> int:
    """Return the number of hosts on which a step works at the same time."""
    return max(FEWEST_FORKS, min(MOST_FORKS, len(variables.hosts)))


def _read_lines(path: str) -> list[str]:
    """Return the lines of an inventory file, or no lines if the file can't be read."""
    try:
        return Path(path).read_text(encoding="utf-8").splitlines()
    except (OSError, UnicodeDecodeError):
        return []


def _parse_inventory_hosts(listing: Mapping[str, Any], stderr: str) -> tuple[Member, ...]:
    """Parse the hosts from the output of `ansible-inventory`.

    Raises InventoryError if `stderr` reports that a part of the inventory was skipped.
    """
    if skipped := error_messages.skipped_keys_message(stderr):
        raise InventoryError(skipped)
    return inventory.parse_hosts(listing)


def _event_handler(
    collector: EventCollector, run_artifacts: Artifacts, on_progress: OnProgress
) -> launch.OnEvent:
    def handle(event: dict[str, Any]) -> None:
        run_artifacts.keep(event)
        progress = collector.feed(event)
        if progress:
            on_progress(progress)

    return handle
