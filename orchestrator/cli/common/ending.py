"""Ends a command: prints its last messages and chooses its exit code."""

from __future__ import annotations

import errno
import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from functools import wraps
from typing import TYPE_CHECKING, NoReturn, ParamSpec, TypeVar

import click

from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.shared.wording import join_limited

if TYPE_CHECKING:
    from orchestrator.model.outcome import Outcome
    from orchestrator.model.plan import Plan, Reason
    from orchestrator.reconcile.one_round import Result
    from orchestrator.workstation import on_hosts
    from orchestrator.workstation.procedures import FailedError

CONVERGED, FAILED, USAGE, BLOCKED, PENDING = 0, 1, 2, 3, 10
INTERRUPTED = 128  # the signal's number is added to this, as in a shell
_ADVICE_META_KEY = "orchestrator.if_interrupted"
LOCKED_OUT = "this run did not get the lock, so it has carried out nothing of its plan"
DISK_FULL_ERRORS = frozenset({errno.ENOSPC, errno.EDQUOT})

P = ParamSpec("P")
R = TypeVar("R")

EXIT_CODES = """
\b
Exit codes: 0 converged (plan: nothing to do), 1 a run failed,
2 wrong usage, manifest or inventory, 3 blocked, 10 changes pending (plan, --check).
"""


def report_user_errors(command: Callable[P, R]) -> Callable[P, R]:
    """Wrap a command so that it prints a short message for errors that the user can correct.

    Only a bug shows a traceback.
    """

    @wraps(command)
    def wrapped(*args: P.args, **kwargs: P.kwargs) -> R:
        from orchestrator.ansible.inventories import InventoryError
        from orchestrator.model.manifest import SpecError
        from orchestrator.stores import AccessError, StoreError
        from orchestrator.workstation.procedures import BlockedError, FailedError
        from orchestrator.workstation.shells import UnreachableError

        try:
            return command(*args, **kwargs)
        except (SpecError, InventoryError, AccessError) as error:
            print_to_stderr(f"Error: {error}")
            sys.exit(USAGE)
        except click.FileError as error:  # click would exit with 1, which means a failed run
            print_to_stderr(f"Error: {error.format_message()}")
            sys.exit(USAGE)
        except BlockedError as error:
            stop(BLOCKED, str(error))
        except FailedError as error:
            _exit_after(error)
        except (StoreError, UnreachableError) as error:
            _exit_after_store_error(error)
        except OSError as error:
            if error.errno not in DISK_FULL_ERRORS:
                raise
            print_to_stderr(
                f"Error: cannot write {error.filename or 'the output'}: {error.strerror}"
            )
            sys.exit(FAILED)
        except KeyboardInterrupt:
            exit_interrupted(signal.SIGINT)

    return wrapped


def _exit_after_store_error(error: Exception) -> NoReturn:
    from orchestrator.stores import BusyError, StoreUnavailableError

    print_to_stderr(escaping.quoted(f"Error: {error}"))
    if isinstance(error, BusyError):
        print_to_stderr(LOCKED_OUT)
    sys.exit(FAILED if isinstance(error, StoreUnavailableError) else BLOCKED)


def set_interruption_advice(advice: str) -> None:
    """Set the advice to print if the user presses Ctrl-C from now on."""
    click.get_current_context().meta[_ADVICE_META_KEY] = advice


def _interrupted_text(default: str) -> str:
    context = click.get_current_context(silent=True)
    advice = context.meta.get(_ADVICE_META_KEY, default) if context else default
    return f"interrupted; {advice}"


def exit_interrupted(signal_number: int, advice: str = "") -> NoReturn:
    default = advice or "nothing is undone, and you can call the same command again"
    stop(INTERRUPTED + signal_number, _interrupted_text(default))


def _exit_after(error: FailedError) -> NoReturn:
    if error.outcome.canceled:
        exit_interrupted(error.signal, str(error))
    if str(error):
        print_to_stderr(str(error))
    stop(FAILED, failure_text(error.outcome))


def exit_if_no_facts(workstation: on_hosts.Workstation, outcome: Outcome | None) -> None:
    """Exit if the gathering of facts was cancelled, or if Ansible itself failed."""
    from orchestrator.workstation.procedures import FailedError, mon_playbooks

    try:
        mon_playbooks.require_facts(workstation, outcome)
    except FailedError as error:
        _exit_after(error)


def plan_exit_code(plan: Plan, *, allow_partial: bool = False) -> int:
    """Return the exit code of `plan` and of `run --check`."""
    if plan.steps:
        return PENDING
    is_accepted = plan.converged or (allow_partial and plan.done_except_on)
    return CONVERGED if is_accepted else BLOCKED


def done_except_text(hosts: Sequence[str]) -> str:
    return f"done, except on {join_limited(hosts)}"


def finish(
    workstation: on_hosts.Workstation, result: Result, *, allow_partial: bool = False
) -> NoReturn:
    """Print the result of a run, and exit with the matching exit code."""
    code, messages = exit_code_and_messages(workstation, result)
    for line in messages:
        print_to_stderr(line)
    if code == BLOCKED:
        report_if_locked_out(workstation, result.plan)
    is_accepted = allow_partial and code == BLOCKED and result.plan.done_except_on
    sys.exit(CONVERGED if is_accepted else code)


def report_if_locked_out(workstation: on_hosts.Workstation, plan: Plan) -> None:
    """Say that nothing has happened, unless the other run took the lock between two steps."""
    is_locked = any(why.code == "Locked" for why in plan.blocked)
    if is_locked and not workstation.dependencies.cache.has_run_step:
        print_to_stderr(LOCKED_OUT)


def exit_code_and_messages(
    workstation: on_hosts.Workstation, result: Result
) -> tuple[int, tuple[str, ...]]:
    """Return the exit code of a run and its last messages.

    `memory.mode` says whether the run does a special job, such as deleting single resources.
    """
    from orchestrator import status
    from orchestrator.console import links, plans
    from orchestrator.reconcile.planner import ObjectDeletion

    key = workstation.cluster.key
    unwritten = (notice for notice in result.plan.notices if notice.code == "StateNotWritten")
    state_notes = tuple(plans.note_lines(unwritten))
    if result.outcome and result.outcome.canceled:
        text = _interrupted_text("nothing is undone, and the next run continues from here")
        seconds = workstation.dependencies.owner.seconds  # the lifetime of our cluster lock
        lock_warning = (
            f"a task may still run, so other workstations are locked out for up to {seconds:g} s"
        )
        is_locked = key in workstation.dependencies.cache.held_locks
        earlier_lines = [failure_text(result.outcome), *state_notes]
        if is_locked:
            earlier_lines.append(lock_warning)
        messages = (*(line for line in earlier_lines if line), f"{key}: {text}")
        return INTERRUPTED + workstation.interruption.signal_number, messages
    if result.failed and result.outcome:
        ansible_log = workstation.home.runs(key) / result.outcome.run / "stdout"
        # If the state directory could not be written, the log may be missing. Do not name it then.
        output = (
            (f"Ansible's own output: {ansible_log}",)
            if ansible_log.exists() or not state_notes
            else ()
        )
        blocked = plans.blocked_lines(_other_blockers(result.plan, result.outcome))
        return FAILED, (failure_text(result.outcome), *blocked, *state_notes, *output)
    deleting = workstation.cluster.deleting or isinstance(
        workstation.dependencies.memory.mode, ObjectDeletion
    )
    # The stored status may be days old, because a special job does not write it.
    ceph = result.facts.cluster if result.facts and not deleting else None
    checks = status.health_checks(ceph, workstation.dependencies.now()) if ceph else {}
    lines = (
        *(escaping.line(f"health: {code}: {message}") for code, message in checks.items()),
        *plans.note_lines(result.plan.notices, short=True),
        *plans.blocked_lines(result.plan.blocked, short=True),
        *links.help_lines((*result.plan.notices, *result.plan.blocked)),
    )
    if hosts := result.plan.done_except_on:
        return BLOCKED, (*lines, f"{key}: {done_except_text(hosts)}")
    if result.plan.blocked:
        return BLOCKED, lines
    return CONVERGED, (*lines, *_success_lines(workstation))


def _other_blockers(plan: Plan, outcome: Outcome) -> Iterator[Reason]:
    """Yield the blockers of a failed run, except those that only repeat its failure."""
    failed_hosts = {failure.host for failure in outcome.failures}
    for why in plan.blocked:
        is_unasked = why.code == "ClusterStateUnknown" and why.host in failed_hosts
        if not (why.repeats_failure or is_unasked):
            yield why


def _success_lines(workstation: on_hosts.Workstation) -> list[str]:
    from orchestrator.kinds import leaving
    from orchestrator.reconcile.planner import ObjectDeletion, Release

    key = workstation.cluster.key
    mode = workstation.dependencies.memory.mode
    if isinstance(mode, ObjectDeletion):
        return [f"{leaving.label(resource)}: deleted" for resource in mode.objects]
    if isinstance(mode, Release):  # `orchestrator release` has undone the cluster's adoption
        return [f"{key}: released"]
    if workstation.cluster.deleting:
        return [f"{key}: deleted"]
    return [f"{key}: converged, {workstation.health() or 'health not known yet'}"]


def failure_text(outcome: Outcome) -> str:
    """Return each failure as text. Its further lines, such as a daemon's log, begin with `|`."""
    return "\n".join(escaping.quoted(f"failed: {failure}") for failure in outcome.failures)


def print_to_stderr(text: str) -> None:
    """Print to standard error, so that JSON on standard output stays valid."""
    echo(text, err=True)


def refuse(why: str) -> NoReturn:
    stop(BLOCKED, f"refused: {why}\nnothing was changed")


def stop(code: int, text: str) -> NoReturn:
    print_to_stderr(text)
    sys.exit(code)
