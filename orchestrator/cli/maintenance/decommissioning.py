"""Shared code of the commands `orchestrator osd` and `orchestrator host`.

A command shows a request, such as an OSD drain, and asks for confirmation. Then it stores
the request in the mons and reconciles the cluster.

`propose` builds the request from the facts, as a `RequestChange`. That object describes the
request, gives the step that stores it, and tells when it is carried out.

`call` has the command's options, and `call.say` prints a line. `ending.stop`, `ending.refuse` and
`ending.finish` exit the process; `ending.PENDING`, `BLOCKED` and so on are exit codes.
"""

import math
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from importlib.util import find_spec
from typing import NoReturn

import click

from orchestrator.cli.common import confirmation, ending, reading, workstations
from orchestrator.cli.maintenance.request_options import Invocation
from orchestrator.console import documents, escaping, forecasts, plans
from orchestrator.console.output import echo
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.outcome import REFUSED, causes_of
from orchestrator.model.plan import DecommissionStep, Plan, Reason, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.decommissioning import succession
from orchestrator.planning.decommissioning.request_change import (
    NotFoundError,
    RefusedError,
    RequestChange,
)
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.planning.moves import power_off
from orchestrator.reconcile import one_round
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import BusyError, StoreError
from orchestrator.workstation import on_hosts
from orchestrator.workstation.procedures import maintenance, requests

Propose = Callable[[Facts], RequestChange]
ProposeForSpec = Callable[[CephClusterSpec, Facts], RequestChange]
_STORED_MESSAGE = (
    "the request is stored in the cluster; `orchestrator run`, `run --watch` or the "
    "operator continues it, and `orchestrator plan` shows the progress"
)
_OTHER_WORK_MESSAGE = (
    "other changes are still pending, and are left to `orchestrator run`, `run --watch` or the "
    "operator; `orchestrator plan` lists them"
)


def carry_out(call: Invocation, propose: Propose) -> NoReturn:
    """Carry out a request that does not depend on the manifest."""
    carry_out_for_spec(call, lambda _spec, facts: propose(facts))


def carry_out_for_spec(call: Invocation, propose: ProposeForSpec) -> NoReturn:
    """Carry out a user's request, such as an OSD drain, and exit.

    Show what will happen and ask for confirmation. Then store the request in the mons and
    reconcile the cluster.
    """
    session = _Session(call, propose)
    other_steps = tuple(_steps_beside_request(session.plan, session.present_plan))
    # The session has shown the forecast, and the notices follow at the end.
    other_plan = replace(session.plan, steps=other_steps, forecast=None, notices=())
    # The work for an earlier request was confirmed when that was stored.
    has_other_work = bool(other_plan.postponed) or not all(
        isinstance(step, DecommissionStep) for step in other_steps
    )
    if other_steps or other_plan.postponed or other_plan.blocked:
        # Ceph is asked which OSDs may stop only once the request is stored. They may restart then.
        key = session.workstation.cluster.key
        other_plan_text = plans.plan_text(key, other_plan, shows_waits=True)
        call.say(f"\nThe rest of the plan for {other_plan_text}")
    if call.check:
        sys.exit(ending.PENDING if session.step else ending.plan_exit_code(session.plan))
    if session.step or has_other_work:
        confirm(yes=call.yes)
    session.store()
    ending.set_interruption_advice(_STORED_MESSAGE)  # the advice to print after Ctrl-C from now on
    session.finish(session.reconcile())


def _steps_beside_request(plan: Plan, present_plan: Plan) -> Iterator[Step]:
    """Yield the steps of `plan` without the work for the new request. `present_plan` lacks that."""
    earlier = {(change.action, change.subject) for change in present_plan.changes}
    for step in plan.steps:
        if not isinstance(step, DecommissionStep):
            yield step
        elif changes := [each for each in step.changes if (each.action, each.subject) in earlier]:
            yield replace(step, changes=tuple(changes))


def _forecast_lines(plan: Plan, present_plan: Plan) -> Sequence[str]:
    """Return the plan's forecast, and say so if data moves without the new request, too."""
    lines = list(forecasts.lines(plan.forecast))
    present_lines = list(forecasts.lines(present_plan.forecast))
    if not (lines and present_lines):
        return lines
    if lines == present_lines:
        return [*lines, "the plan moves this data with or without this command"]
    return [*lines, "these figures include data that the plan moves without this command"]


def begin_maintenance(call: Invocation, propose: Propose, host: HostName) -> NoReturn:
    """Store the maintenance of a host, wait until its protections are in force, and exit.

    The request is harmless, so this neither asks for confirmation nor reconciles the cluster.
    The protections are `noout` on the host's CRUSH bucket and, in Kubernetes, the
    PodDisruptionBudgets that guard the other nodes.
    """
    session = _Session(call, lambda _spec, facts: propose(facts))
    session.store()
    final_message = f"{host} is in maintenance, and can be switched off"
    if not call.target.inventories:  # the node may have all pods of an object store
        final_message += " once `kubectl drain` has moved its RGWs and other servers"
    reasons = (*session.plan.blocked, *session.plan.notices)
    last_daemons = tuple(reason for reason in reasons if reason.code == "NoDaemonLeft")
    view = one_round.with_adopted_daemons(
        session.workstation.cluster, session.workstation.dependencies, session.predicted_facts
    )
    if needs := _needs_of(host, view):
        final_message = f"{host} is in maintenance, but keep it on unless what is named may stop"
    elif last_daemons:
        final_message += ", but the clients named above then have no service"
    warnings = Plan(notices=(*last_daemons, *needs))
    _print_reasons(warnings)
    if call.check:
        sys.exit(ending.PENDING)
    if call.target.inventories:  # bare hosts: write the status. In Kubernetes the operator does.
        with suppress(StoreError):  # the request is stored, even if the local disk is full
            session.workstation.refresh(wait_seconds=0)
        # Prometheus is told now, because no run may follow if the maintenance is forgotten.
        facts = session.workstation.dependencies.cache.facts.get(session.workstation.cluster.key)
        _print_reasons(Plan(notices=session.workstation.report_operations(facts)))
    if missing_protection := maintenance.await_guards(session.workstation, host, time.sleep):
        blocker = Reason(
            code="HostInMaintenance", message=f"keep {host} on for now: {missing_protection}"
        )
        session.print_result(Result(plan=replace(warnings, blocked=(blocker,))))
        ending.stop(
            ending.BLOCKED, f"{blocker.message}. `orchestrator status` says when it may stop"
        )
    session.print_result(Result(plan=warnings))
    ending.stop(ending.CONVERGED, final_message)


def _needs_of(host: HostName, view: View) -> tuple[Reason, ...]:
    """Return a warning for each thing that would stop without the host, as `status` judges it."""
    texts = power_off.dependents(view, view.cluster, host) if view.cluster else ()
    return tuple(Reason(code="HostStillNeeded", host=host, message=text) for text in texts)


class _Session:
    """One call of `orchestrator osd` or `orchestrator host`.

    The constructor gathers facts and prints what the request will do. `predicted_facts` and `plan`
    are as they will be once the request is stored, and `present_plan` as it is before. `step`
    stores the request, or is None if nothing must be stored.
    """

    def __init__(self, call: Invocation, propose: ProposeForSpec) -> None:
        self._call = call
        self._waited_for: tuple[Reason, ...] = ()
        self._view = reading.progress_view(call.output)
        self.workstation: on_hosts.Workstation = workstations.build_workstation(
            call.target, self._view
        )
        if self.workstation.cluster.deleting:
            ending.refuse("the cluster is being deleted")
        self.present_plan, facts = self._plan_and_facts()
        self._proposal = _proposal(propose, self.workstation.cluster.spec, facts)
        self.predicted_facts = self._proposal.predict_facts(facts)
        self.plan = one_round.plan_for_predicted_facts(
            self.workstation.cluster, self.workstation.dependencies, self.predicted_facts
        )
        if self.plan.admin_host is None:  # there is no host on which `ceph` commands can run
            ending.refuse("; ".join(map(plans.reason_text, self.plan.blocked)))
        if why := self._proposal.blocker(self.plan):
            ending.refuse(why)
        self.step = self._proposal.step(self.plan, facts)
        warnings = (
            f"note: {reason.message}"
            for reason in (*self.plan.notices, *self.present_plan.blocked)
            if reason.code in {"DataHasNoRoom", "NotReconciled"}
        )
        forecast = (
            _forecast_lines(self.plan, self.present_plan) if self._proposal.shows_forecast else ()
        )
        call.say(escaping.lines((*self._proposal.lines, *forecast, *warnings)))

    def _plan_and_facts(self) -> tuple[Plan, Facts]:
        plan, outcome = self.workstation.plan()
        ending.exit_if_no_facts(self.workstation, outcome)
        return plan, self.workstation.dependencies.cache.facts[self.workstation.cluster.key]

    def store(self) -> None:
        if self.step is None:
            return
        ending.set_interruption_advice("`orchestrator status` shows whether the request was stored")
        with self._view.showing(check=self._call.check):
            outcome = self.workstation.request(self.step, check=self._call.check)
        for cause in causes_of(outcome.failures):
            if cause.code == REFUSED:
                ending.refuse(cause.message)
        if not outcome.ok:
            self.finish(Result(plan=Plan(), step=self.step, outcome=outcome))

    def reconcile(self) -> Result:
        """Reconcile the cluster once, or with `--wait` until the request has ended."""
        limit = math.inf if self._call.timeout is None else self._call.timeout
        timeout = WaitLimit(
            seconds=limit if self._call.wait else 0, sleep=self._sleep, clock=time.monotonic
        )
        return requests.run_until_done(
            self._proposal, self._run_or_plan, timeout, self._print_waiting
        )

    def _sleep(self, seconds: float) -> None:
        time.sleep(seconds)
        self.workstation.dependencies.cache.facts.clear()  # the next attempt needs new facts

    def _print_waiting(self, plan: Plan) -> None:
        for reason in plan.worth_waiting_for or plan.blocked:
            if self._call.output == "json":
                self._view.on_wait(reason)
            elif reason not in self._waited_for:
                self._call.say(f"waiting: {plans.reason_text(reason)}")
        self._waited_for = plan.blocked

    def _run_or_plan(self) -> Result:
        """Reconcile the cluster. If the cluster is busy, only compute the plan.

        The cluster is busy while the operator or another run works on it. Our request, such as an
        OSD drain, is already stored in the mons. So that other process will carry it out.
        """
        # The user has confirmed only the request. So block the steps that need a confirmation of
        # their own, such as the reduction of a pool to one replica.
        if sys.stdin.isatty():
            self.workstation.dependencies.review = confirmation.block_unconfirmed_steps
        # In Kubernetes, a run from here needs librados. Without it, only the operator reconciles.
        if not self._call.target.kubeconfig or find_spec("rados"):
            with suppress(BusyError), self._view.showing():
                return self.workstation.run(timeout_seconds=0, lock_seconds=self._call.lock_seconds)
        plan, facts = self._plan_and_facts()
        return Result(plan=plan, facts=facts)

    def _is_carried_out(self, result: Result) -> bool:
        return result.facts is not None and self._proposal.is_carried_out(result.plan, result.facts)

    def _is_overruled(self, result: Result) -> bool:
        return result.facts is not None and self._proposal.is_overruled(result.facts)

    def print_result(self, result: Result) -> None:
        if self._call.output == "json":
            echo(documents.dumps_line("result", documents.result_document(result)))

    def finish(self, result: Result) -> NoReturn:
        self.print_result(result)
        if result.failed:
            ending.finish(self.workstation, result)
        if self._is_carried_out(result) and not self._is_overruled(result):
            # What is still blocked, such as a paused upgrade, has not blocked this command.
            _print_reasons(Plan(notices=(*result.plan.notices, *result.plan.blocked)))
            if result.plan.steps or result.plan.postponed:  # its run did not wait for them
                ending.print_to_stderr(_OTHER_WORK_MESSAGE)
            ending.stop(ending.CONVERGED, "done")
        _print_reasons(result.plan)
        if self._is_overruled(result):
            ending.stop(ending.BLOCKED, "somebody has changed the request, or taken it back")
        is_blocked = self._call.wait or requests.is_stuck(result.plan)
        ending.stop(ending.BLOCKED if is_blocked else ending.CONVERGED, _STORED_MESSAGE)


def _proposal(propose: ProposeForSpec, spec: CephClusterSpec, facts: Facts) -> RequestChange:
    facts = cluster_hosts.drop_unrelated_hosts(facts)
    try:
        return succession.validate_replacement(spec, facts, propose(spec, facts))
    except NotFoundError as error:
        ending.stop(ending.USAGE, f"Error: {error}")
    except RefusedError as error:
        ending.refuse(str(error))


def _print_reasons(plan: Plan) -> None:
    for line in plans.note_lines(plan.notices):
        ending.print_to_stderr(line)
    for blocker in plan.blocked:
        ending.print_to_stderr(
            f"{'waiting' if blocker.transient else 'blocked'}: {plans.reason_text(blocker)}"
        )


def confirm(*, yes: bool) -> None:
    if yes:
        return
    if not sys.stdin.isatty():
        raise click.UsageError("there is no terminal to ask at; use --yes to go on without asking")
    if click.prompt("Type yes to go on", default="", err=True).strip() != "yes":
        ending.stop(ending.FAILED, "nothing was changed")
