"""Starts Ansible. No other module does this.

Each run has a private directory (mode 0700) for its variables, inventory and events.
This directory is in memory, so a full disk cannot cause lost events. It is removed when
the run ends.

Only the run's log files (artifacts) stay. They hold no secrets, because tasks with
secrets have `no_log`.
"""

import json
import math
import os
import shlex
import shutil
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import ansible_runner

from orchestrator.ansible import ansible_environment, content, lock_renewal, private
from orchestrator.ansible.arguments import role_defaults, unsafe, variable_files
from orchestrator.ansible.arguments.variables import Variables, osd_query_variables
from orchestrator.ansible.inventories import error_messages, inventory, ssh_keys
from orchestrator.ansible.inventories.inventory import InventoryError
from orchestrator.ansible.inventories.ssh_keys import write_key_files
from orchestrator.ansible.launching import launcher, workers
from orchestrator.ansible.passwords import NONE, Passwords
from orchestrator.ansible.processes import TOKEN, Processes
from orchestrator.ansible.results import artifacts, secret_pipe
from orchestrator.ansible.results.artifacts import Artifacts
from orchestrator.ansible.results.events import Fold, Progress
from orchestrator.ansible.results.facts import Member, fallback_reporting_host, reporting_host
from orchestrator.ansible.results.late_hosts import LateHosts
from orchestrator.ansible.results.progress_queue import report_in_background
from orchestrator.model import deltas
from orchestrator.model.facts import NO_RESTARTS, Lock, Restarts
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome

LOOK = "facts.yml"
CANCEL_SECONDS = 1
LISTING_SECONDS = 30.0
LOOKING_FORKS = 25
SLOW_SECONDS = 5.0
"""The time after which a host counts as slow while facts are gathered.

Ansible then starts on the next host, even if this exceeds its limit of parallel hosts
(`forks`).
"""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class Order:
    """The parameters of one playbook run. Without `limit`, it runs on all inventory hosts."""

    playbook: str
    extra: Mapping[str, Any]
    overlay: Mapping[str, Any] | None = None
    """An extra inventory for this run. Ansible reads it last, so it overrides the user's values."""

    limit: Sequence[str] | None = None
    targets: Sequence[HostName] = ()
    """The hosts that have work. The run fails if one of them gives no result."""

    forks: int
    slow_after: float = math.inf
    """The number of seconds after which a host counts as slow.

    Ansible then starts an extra worker for the next host, even if this exceeds `forks`.
    Each extra worker needs memory.
    """

    check: bool = False


class Runner:
    """Runs playbooks on the hosts of the user's inventories.

    About once a second, it calls `canceled()` to check for cancellation. If the artifacts of a run
    can't be written, it calls `on_trouble()` with the error message.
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
    ) -> None:
        self._on_trouble = on_trouble
        self._passwords = passwords
        self._overrides: dict[str, Any] = {} if reads_secrets else {"ceph_secrets": {}}
        self._around = ansible_environment.load_environment(os.environ)
        self._given = dict(environment or {})
        self._inventories = [str(path.resolve()) for path in inventories]
        self._artifacts = artifacts
        self._keys: dict[str, str] = {}
        self._neutral: dict[str, dict[str, Any]] = {}
        self.variables: dict[str, dict[str, Any]] = {}  # by host, once the inventory is listed
        self._late = LateHosts()
        self._speaker: HostName | None = None
        self._listed = threading.Event()
        self._processes = Processes(artifacts.with_name("processes"))
        self._callbacks = Callbacks(on_progress=on_progress, canceled=canceled)

    def members(self) -> tuple[Member, ...]:
        """Return the hosts of the inventory, from `ansible-inventory --list`."""
        try:
            return self._members()
        finally:
            self._listed.set()

    def _members(self) -> tuple[Member, ...]:
        try:
            with private.directory() as folder:
                done = self._run_ansible_inventory(folder)
        except OSError as error:
            raise InventoryError(
                artifacts.write_error_message(private.base_directory(), error)
            ) from error
        if done.returncode != 0:
            raise InventoryError(error_messages.inventory_error_message(done.stderr, _lines))
        listing = json.loads(done.stdout)
        variables = listing.get("_meta", {}).get("hostvars", {})
        self.variables = variables
        self._keys = self._repaired_ssh_keys(variables)
        self._neutral = {
            name: role_defaults.defaults_to_restore(own) for name, own in variables.items()
        }
        try:
            return _parse_inventory_hosts(listing, done.stderr)
        except InventoryError as error:  # Ansible merges all files and does not say which is wrong
            raise InventoryError(f"{', '.join(self._inventories)}: {error}") from error

    def _run_ansible_inventory(self, folder: Path) -> "subprocess.CompletedProcess[str]":
        sources = [part for path in self._inventories for part in ("-i", path)]
        return subprocess.run(
            [
                *self._program_command("ansible-inventory"),
                "--list",
                *sources,
                *self._passwords.for_inventory(folder),
            ],
            env={
                **os.environ,
                **self._around.environment(1),
                **ansible_environment.LISTING,
                "ANSIBLE_LOCAL_TEMP": str(folder / "tmp"),
            },
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
            start_new_session=True,  # only we get Ctrl-C, so we can exit cleanly
        )

    def _program_command(self, name: str) -> list[str]:
        """Return the command line that starts an Ansible program, such as ansible-playbook.

        The command uses our wrapper launcher.py only if Ansible is installed for the running Python
        interpreter. The wrapper cannot start any other installation.
        """
        path = _program_path(name)
        if Path(path).parent != Path(sys.executable).parent:
            return [path]
        cache, sources = self._artifacts.absolute().with_name("modules"), content.root() / "plugins"
        return [sys.executable, "-P", launcher.__file__, str(cache), str(sources), path]

    def _repaired_ssh_keys(self, variables: Mapping[str, Mapping[str, Any]]) -> dict[str, str]:
        path = Path(self._inventories[0])
        try:
            return ssh_keys.repair_keys(
                variables, path if path.is_dir() else path.parent, os.environ
            )
        except ssh_keys.KeyRefusedError as error:
            raise InventoryError(str(error)) from error

    def observe(self, restarts: Restarts = NO_RESTARTS) -> Outcome:
        """Gather facts from every host, and ask Ceph which pending OSD restarts are safe.

        This changes nothing on the hosts. A question about data needs only Ceph's state, so it
        goes first to the one host that reported this state last.
        """
        asked = osd_query_variables(restarts)
        if restarts.thorough:
            asked["facts_thorough"] = True
        if restarts.question:
            asked["facts_question"] = restarts.question
            told = self._speaker and self._ask_for_ceph_state(self._speaker, asked)
            if told and (told.canceled or reporting_host(told)):
                return told
        extra = asked | self._late.variables()
        order = Order(playbook=LOOK, extra=extra, forks=LOOKING_FORKS, slow_after=SLOW_SECONDS)
        outcome = self.run(order)
        if outcome.unreachable and self._listed.wait(LISTING_SECONDS):
            lacking = {failure.host for failure in outcome.unreachable} & self._keys.keys()
            if lacking:  # now these hosts have a corrected key
                outcome = self.run(order)
        self._late.note(outcome)
        return self._ensure_ceph_state(outcome, asked)

    def _ensure_ceph_state(self, outcome: Outcome, extra: Mapping[str, Any]) -> Outcome:
        """Add the state of the Ceph cluster to the gathered facts, if that state is missing.

        Usually the host of the leader mon reports the state. As a fallback, this method asks
        another mon host.
        """
        host = fallback_reporting_host(outcome)
        if host and not outcome.canceled:
            told = self._ask_for_ceph_state(host, extra)
            outcome = replace(outcome, reports={**outcome.reports, **told.reports})
        self._speaker = reporting_host(outcome)
        return outcome

    def _ask_for_ceph_state(self, host: HostName, extra: Mapping[str, Any]) -> Outcome:
        asked = {name: value for name, value in extra.items() if name.startswith("facts_")}
        order = Order(playbook=LOOK, extra={**asked, "facts_speaks": True}, limit=[host], forks=1)
        return self.run(order)

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        """Run the playbook of one step on its hosts.

        The playbook is cancelled if another run takes the cluster lock. This can happen if
        the lock expires while this machine is suspended.
        """
        others: list[Lock] = []

        def renew(variables: Variables, ended: Callable[[], bool]) -> None:
            others.extend(self._renew_lock(variables, ended))

        callbacks = replace(
            self._callbacks, canceled=lambda: bool(others) or self._callbacks.canceled()
        )
        with lock_renewal.while_running(renew, variables, check=check):
            outcome = self._run_on_step_hosts(variables, callbacks, check=check)
        if others and not outcome.ok:
            return replace(outcome, holder=others[0])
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
            order = Order(
                playbook="credentials.yml", extra=extra, limit=[host], targets=[host], forks=1
            )
            return self.run(order), pipe.read()

    def _run_on_step_hosts(
        self, variables: Variables, callbacks: Callbacks, *, check: bool = False
    ) -> Outcome:
        order = Order(
            playbook=variables.playbook,
            extra=variables.extra,
            overlay=inventory.step_inventory(variables),
            limit=[str(name) for name in (*variables.hosts, *variables.if_listed)],
            targets=variables.targets,
            forks=fork_count(variables),
            check=check,
        )
        return self.run(order, callbacks)

    def _renew_lock(self, variables: Variables, ended: Callable[[], bool]) -> tuple[Lock, ...]:
        """Renew the cluster lock once. The renewal is cancelled when `ended()` returns True.

        Normally this returns an empty tuple. If another run has taken the cluster lock, the tuple
        has one `Lock` object, which describes the new holder.
        """
        hosts = variables.extra["lock_renewal_hosts"]
        order = Order(
            playbook="lock.yml",
            extra={**variables.extra, "lock_hosts": hosts, "lock_renew": True},
            overlay=inventory.step_inventory(variables),
            limit=hosts,
            forks=FEWEST_FORKS,
        )
        outcome = self.run(order, silent_callbacks(ended))
        if outcome.ok or outcome.canceled:  # there are many such runs, and nobody reads their files
            shutil.rmtree(self._artifacts / outcome.run, ignore_errors=True)
        return (outcome.holder,) if outcome.holder else ()

    def run(self, order: Order, callbacks: Callbacks | None = None) -> Outcome:
        callbacks = callbacks or self._callbacks
        ident = _new_run_id(order.playbook)
        awaited = dict.fromkeys(order.targets, "")
        fold = Fold(run=ident, playbook=order.playbook, check=order.check, awaited=awaited)
        kept = Artifacts(self._artifacts / ident)
        started = time.monotonic()
        try:
            rc, canceled = self._run_playbook(order, callbacks, fold, kept)
            said = kept.output()
        except OSError as error:  # `fold` has all events before the error
            rc, canceled = 1, False
            said = artifacts.write_error_message(private.base_directory(), error)
        if kept.problem:
            self._on_trouble(kept.problem)
        return fold.outcome(
            rc=rc, canceled=canceled, seconds=time.monotonic() - started, output=said
        )

    def _run_playbook(
        self, order: Order, callbacks: Callbacks, collector: Fold, run_artifacts: Artifacts
    ) -> tuple[int, bool]:
        """Run a playbook. Returns Ansible's exit code, and whether the run was cancelled."""
        with (
            private.directory() as folder,
            self._processes.noted(collector.run, folder) as noted,
            report_in_background(callbacks.on_progress) as tell,
        ):
            result = ansible_runner.interface.init_runner(
                **self._prepare_runner_arguments(order, folder, noted.token),
                ident=collector.run,
                event_handler=_event_handler(collector, run_artifacts, tell),
                cancel_callback=callbacks.canceled,
                quiet=True,
            )
            result.config.cwd = str(self._around.here)  # base of the user's relative paths
            artifacts.rotate(self._artifacts, self._processes.at_work())
            run_artifacts.begin(result.config.command)
            program, *arguments = result.config.command
            result.config.command = noted.command([*self._program_command(program), *arguments])
            result.run()
            canceled = result.status == "canceled"
            if canceled:
                noted.end()
            run_artifacts.end(result.status, result.rc)
        return result.rc, canceled

    def _prepare_runner_arguments(self, order: Order, folder: Path, token: str) -> dict[str, Any]:
        """Write the variable files for a playbook run. Returns ansible-runner's arguments."""
        # These variables contain text from users, which Ansible must not render as templates. Only
        # role defaults may be templates.
        described = deltas.descriptions((order.overlay, order.extra))
        given = {**order.extra, "ceph_descriptions": described} if described else order.extra
        overlay, extra = unsafe.mark_strings((order.overlay, {**given, **self._overrides}))
        overlay = write_key_files(
            folder, variable_files.add_host_defaults(self._neutral, overlay), self._keys
        )
        written = variable_files.write_variables(folder, overlay, extra)
        limit = folder / "env" / "limit"
        words = shlex.join(
            [
                *variable_files.playbook_options(order.limit, limit, check=order.check),
                *self._passwords.for_playbook(folder),
            ]
        )
        collections = content.link_collection(folder / "collections")
        return {
            "private_data_dir": str(folder),
            "playbook": str(content.playbook(order.playbook)),
            "inventory": [
                variable_files.write_default_inventory(folder),
                *self._inventories,
                *written,
            ],
            "artifact_dir": str(folder / "artifacts"),
            "cmdline": words or None,
            "envvars": {
                **self._around.environment(order.forks),
                **ansible_environment.PLAYS,
                **(self._around.patience() if order.playbook == LOOK else {}),
                workers.SLOW_AFTER: str(order.slow_after),
                **self._given,
                "ANSIBLE_COLLECTIONS_PATH": self._around.collections(collections),
                "ANSIBLE_LOCAL_TEMP": str(folder / "tmp"),
                TOKEN: token,
            },
            "settings": {"pexpect_timeout": CANCEL_SECONDS, "suppress_output_file": True},
        }


def fork_count(variables: Variables) -> int:
    """Return the number of hosts on which a step works at the same time."""
    return max(FEWEST_FORKS, min(MOST_FORKS, len(variables.hosts)))


def _lines(path: str) -> list[str]:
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
    collector: Fold, run_artifacts: Artifacts, on_progress: OnProgress
) -> Callable[[dict[str, Any]], bool]:
    def handle(event: dict[str, Any]) -> bool:
        run_artifacts.keep(event)
        progress = collector.feed(event)
        if progress:
            on_progress(progress)
        return False  # so ansible-runner doesn't store the event too

    return handle


def _new_run_id(playbook: str) -> str:
    now = time.time()
    stamp = time.strftime("%Y%m%dT%H%M%S", time.gmtime(now))
    return f"{stamp}.{int(now % 1 * 1000):03d}-{Path(playbook).stem}"


def _program_path(name: str) -> str:
    """Return the path of one of Ansible's programs.

    The directory of the running Python interpreter takes precedence over PATH.
    """
    own = Path(sys.executable).parent / name
    return str(own) if own.exists() else name
