"""Starts one process of Ansible. No other module does this.

Each process has a private directory (mode 0700) for its variables, inventory and events. This
directory is in memory, so a full disk cannot cause lost events. It is removed when the run ends.

`head_start.py` uses this module before the rest of the command is loaded. So this module must
import neither the facts nor the planner.
"""

import json
import math
import os
import shlex
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

import ansible_runner

from orchestrator.ansible import ansible_environment, content, logins, private, processes
from orchestrator.ansible.ansible_environment import AnsibleEnvironment
from orchestrator.ansible.arguments import unsafe, variable_files
from orchestrator.ansible.inventories.ssh_keys import write_key_files
from orchestrator.ansible.launching import launcher, listing, workers
from orchestrator.ansible.launching.listing import Listing
from orchestrator.ansible.passwords import NONE, Passwords
from orchestrator.model import deltas
from orchestrator.model.names import HostName

FACTS_PLAYBOOK = "facts.yml"
PLAYBOOK, INVENTORY = "ansible-playbook", "ansible-inventory"
CANCEL_SECONDS = 1
FACTS_FORKS = 25
SLOW_SECONDS = 5.0
"""The time after which a host counts as slow while facts are gathered.

Ansible then starts on the next host, even if this exceeds its limit of parallel hosts
(`forks`).
"""

OnEvent = Callable[[dict[str, Any]], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaybookRequest:
    """The parameters of one playbook run. Without `limit`, it runs on all inventory hosts."""

    playbook: str
    extra: Mapping[str, Any]
    """Ansible's extra variables."""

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
    lists_inventory: bool = False
    """Whether the run also lists the inventory, which saves a start of Ansible."""


def facts_request(extra: Mapping[str, Any]) -> PlaybookRequest:
    """Return the parameters of the run that gathers facts from all hosts."""
    return PlaybookRequest(
        playbook=FACTS_PLAYBOOK,
        extra=extra,
        forks=FACTS_FORKS,
        slow_after=SLOW_SECONDS,
        lists_inventory=True,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """What the runs of one command share.

    - `environment`: extra environment variables, added to those from `ansible_environment`
    - `repaired_ssh_keys`: the repaired SSH key of each host that needs one
    """

    inventories: tuple[str, ...]
    ansible_environment: AnsibleEnvironment
    passwords: Passwords = NONE
    environment: Mapping[str, str] = field(default_factory=dict)
    repaired_ssh_keys: Mapping[str, str] = field(default_factory=dict, repr=False)

    @classmethod
    def load(cls, inventories: Sequence[Path], **other_fields: Any) -> Self:  # noqa: ANN401
        """Read the user's ansible.cfg. Raises ConfigError if it is broken."""
        return cls(
            inventories=tuple(str(path.resolve()) for path in inventories),
            ansible_environment=ansible_environment.load_environment(os.environ),
            **other_fields,
        )


class Launch:
    """One run of ansible-playbook. Its private directory exists inside the `with` statement."""

    folder: Path

    def __init__(self, setup: Setup, request: PlaybookRequest) -> None:
        self.setup, self.request = setup, request
        self.name = _new_run_id(request.playbook)
        self.token = processes.new_token(self.name)
        self._cleanup = ExitStack()
        self._on_event: OnEvent = lambda _event: None
        self._canceled: Callable[[], bool] = lambda: False

    def __enter__(self) -> Self:
        """Write the files of the run. Raises OSError."""
        with ExitStack() as cleanup:
            self.folder = cleanup.enter_context(private.directory())
            self._runner = ansible_runner.interface.init_runner(
                **self._runner_arguments(),
                ident=self.name,
                event_handler=self._handle,
                cancel_callback=lambda: self._canceled(),  # noqa: PLW0108 - it is replaced later
                quiet=True,
            )
            # Relative paths start from the user's working directory.
            self._runner.config.cwd = str(self.setup.ansible_environment.working_dir)
            self.command: list[str] = self._runner.config.command
            self._runner.config.command = [*_program_command(PLAYBOOK), *self.command[1:]]
            self._cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_error: object) -> None:
        self._cleanup.close()

    def run(
        self, registered: processes.Run, on_event: OnEvent, canceled: Callable[[], bool]
    ) -> tuple[str, int]:
        """Run the playbook to its end. Return ansible-runner's status and the exit code.

        `registered` wraps the command to record its pid, so that its processes can be found later.
        """
        self._on_event, self._canceled = on_event, canceled
        self._runner.config.command = registered.command(self._runner.config.command)
        status, code = self._runner.run()
        return status, code

    def listing(self) -> Listing | None:
        """Return the inventory listing from this run, or None if the run did not get that far."""
        return listing.read(self.folder)

    def _handle(self, event: dict[str, Any]) -> bool:
        self._on_event(event)
        return False  # so ansible-runner doesn't store the event too

    def _runner_arguments(self) -> dict[str, Any]:
        """Write the run's variables, inventories, keys and passwords to its private directory.

        Returns the arguments for ansible-runner.
        """
        setup = self.setup
        request = self.request
        folder = self.folder
        # `descriptions` maps each config hash in the variables to the settings behind it. The hosts
        # store them, so that a later plan can show what has changed.
        # The variables contain text from users, which Ansible must not render as templates, so
        # their strings are marked as unsafe. Only role defaults may be templates.
        descriptions = deltas.descriptions((request.overlay, request.extra))
        extra_variables = (
            {**request.extra, "ceph_descriptions": descriptions} if descriptions else request.extra
        )
        overlay, extra = unsafe.mark_strings((request.overlay, extra_variables))
        overlay = write_key_files(folder, overlay, setup.repaired_ssh_keys)
        overlay_inventories = variable_files.write_variables(folder, overlay, extra)
        limit = folder / "env" / "limit"
        options = [
            *variable_files.playbook_options(request.limit, limit, check=request.check),
            *setup.passwords.for_playbook(folder),
        ]
        environment = self._environment()
        # Our wrapper script for ssh, with the variables that make Ansible use it.
        ssh = logins.install(folder, setup.ansible_environment.config, environment["PATH"])
        default_inventory = variable_files.write_default_inventory(folder, ssh.variables)
        return {
            "private_data_dir": str(folder),
            "playbook": str(content.playbook(request.playbook)),
            "inventory": [default_inventory, *setup.inventories, *overlay_inventories],
            "artifact_dir": str(folder / "artifacts"),
            "cmdline": shlex.join(options) or None,
            "envvars": {**environment, **ssh.environment},
            "settings": {"pexpect_timeout": CANCEL_SECONDS, "suppress_output_file": True},
        }

    def _environment(self) -> dict[str, str]:
        ansible_env = self.setup.ansible_environment
        request = self.request
        collections = content.link_collection(self.folder / "collections")
        environment = {
            **ansible_env.environment(request.forks),
            **ansible_environment.PLAYS,
            **(ansible_env.short_timeouts() if request.playbook == FACTS_PLAYBOOK else {}),
            workers.SLOW_AFTER: str(request.slow_after),
            **self.setup.environment,
            "ANSIBLE_COLLECTIONS_PATH": ansible_env.collections(collections),
            "ANSIBLE_LOCAL_TEMP": str(self.folder / "tmp"),
            processes.TOKEN: self.token,
        }
        if request.lists_inventory:
            options = _listing_options(self.setup, self.folder)
            environment[listing.REQUEST_VARIABLE] = json.dumps(
                [str(self.folder), _program_path(INVENTORY), *options]
            )
        return environment


def list_inventory(setup: Setup) -> Listing:
    """Start `ansible-inventory --list` by itself. Raises OSError."""
    with private.directory() as folder:
        process = subprocess.run(
            [*_program_command(INVENTORY), *_listing_options(setup, folder)],
            env={
                **os.environ,
                **setup.ansible_environment.environment(forks=1),
                **ansible_environment.LISTING,
                "ANSIBLE_LOCAL_TEMP": str(folder / "tmp"),
            },
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
            start_new_session=True,  # only we get Ctrl-C, so we can exit cleanly
        )
    return Listing(process.returncode, process.stdout, process.stderr)


def has_launcher(name: str = PLAYBOOK) -> bool:
    """Return whether launcher.py can start a program: it must belong to the running Python."""
    return Path(_program_path(name)).parent == Path(sys.executable).parent


def _listing_options(setup: Setup, folder: Path) -> list[str]:
    options = ["--list"]
    for path in setup.inventories:
        options += ["-i", path]
    return [*options, *setup.passwords.for_inventory(folder)]


def _program_command(name: str) -> list[str]:
    """Return the command that starts an Ansible program, through launcher.py if possible."""
    if not has_launcher(name):
        return [_program_path(name)]
    cache = Path(os.environ.get("XDG_CACHE_HOME") or "~/.cache", "orchestrator", "modules")
    sources = content.root() / "plugins"
    return [sys.executable, "-P", launcher.__file__, str(cache), str(sources), _program_path(name)]


def _new_run_id(playbook: str) -> str:
    now = time.time()
    stamp = time.strftime("%Y%m%dT%H%M%S", time.gmtime(now))
    return f"{stamp}.{int(now % 1 * 1000):03d}-{Path(playbook).stem}"


def _program_path(name: str) -> str:
    """Return the path of one of Ansible's programs.

    The directory of the running Python interpreter takes precedence over PATH.
    """
    beside_python = Path(sys.executable).parent / name
    return str(beside_python) if beside_python.exists() else name
