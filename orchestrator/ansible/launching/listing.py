"""Runs `ansible-inventory --list` in a fork of the `ansible-playbook` process.

That saves importing Ansible again, which is the slowest part of a listing. The result is written to
the run's private folder.
"""

import json
import os
import runpy
import sys
import traceback
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple, NoReturn

REQUEST_VARIABLE = "CEPH_ORCHESTRATOR_LISTING"
"""The environment variable with a JSON list: the folder for the result, and the command."""

_CODE_FILE, _OUTPUT_FILE, _ERRORS_FILE = "listing.code", "listing.out", "listing.err"
_STDIN, _STDOUT, _STDERR = 0, 1, 2


class Listing(NamedTuple):
    """The exit code of `ansible-inventory --list`, and what it has printed."""

    code: int
    output: str
    errors: str


def read(folder: Path) -> Listing | None:
    """Return the listing that a run has left, or None if it has not finished one."""
    try:
        code = (folder / _CODE_FILE).read_text(encoding="utf-8")
        output = (folder / _OUTPUT_FILE).read_text(encoding="utf-8")
        errors = (folder / _ERRORS_FILE).read_text(encoding="utf-8")
        return Listing(int(code), output, errors)
    except (OSError, ValueError):
        return None


@contextmanager
def list_in_background() -> Iterator[None]:
    """List the inventory in a child process during the `with` block, if the environment says so."""
    request = os.environ.pop(REQUEST_VARIABLE, "")
    pid = os.fork() if request else None
    if pid == 0:
        folder_name, *command = json.loads(request)
        _list_and_exit(Path(folder_name), command)
    try:
        yield
    finally:
        if pid:
            with suppress(ChildProcessError):
                os.waitpid(pid, 0)


def _list_and_exit(folder: Path, command: list[str]) -> NoReturn:
    """Run the command in the child, save its stdout, stderr and exit code in `folder`, and exit."""
    try:
        os.dup2(os.open(os.devnull, os.O_RDONLY), _STDIN)
        for descriptor, name in ((_STDOUT, _OUTPUT_FILE), (_STDERR, _ERRORS_FILE)):
            os.dup2(os.open(folder / name, os.O_WRONLY | os.O_CREAT, 0o600), descriptor)
        code = _run(command)
        sys.stdout.flush()
        sys.stderr.flush()
        (folder / _CODE_FILE).write_text(str(code))
    finally:
        os._exit(0)  # a normal exit would remove the playbook's temporary files


def _run(command: list[str]) -> int:
    from ansible import constants  # noqa: PLC0415 - only Ansible's process has it ready

    # A listing needs these two settings. Environment variables (`ansible_environment.LISTING`)
    # would have no effect here, because Ansible has read its environment before the fork.
    constants.INVENTORY_EXPORT = False
    constants.DEFAULT_VERBOSITY = 0
    sys.argv = command
    try:
        runpy.run_path(command[0], run_name="__main__")
    except SystemExit as end:
        return 1 if end.code else 0
    except Exception:  # noqa: BLE001 - as Python would at its end
        traceback.print_exc()
        return 1
    return 0
