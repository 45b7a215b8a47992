"""A run ticks off an add-on that its host has, whatever else waits or has failed."""

from dataclasses import replace

import pytest

from orchestrator.console.checklist import Checklist
from orchestrator.model.facts import FoundAddon, HeldPort, Host
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Plan, Reason
from orchestrator.reconcile.one_round import Result
from tests.fakes import facts
from tests.unit.addons.test_https_behind_address import (
    HTTPS,
    STARTED_WITH_HTTPS,
    converged,
    manifest,
    with_started,
)
from tests.unit.addons.test_planning import plan_addons


def after_step(state, step, hosts=("store-a", "store-b"), **fields):
    """Return the facts after the step has set up its add-ons on these hosts."""
    for name in step.hosts.keys() & hosts:
        addons = {addon.name: addon for addon in state.hosts[name].addons}
        for wanted in step.hosts[name]["addons_wanted"]:
            addon = FoundAddon(
                active="active",
                enabled=True,
                name=wanted["name"],
                record=wanted["record"],
                described=wanted["record"].settings,
                peers=wanted["peers"],
            )
            addons[addon.name] = replace(addon, **fields)
        state = facts.with_changes(state, replace(state.hosts[name], addons=(*addons.values(),)))
    return state


def with_renewed_secret(state):
    secrets = {"tls": {"tls.crt": "new", "tls.key": "new"}}
    return facts.with_changes(
        state, *(replace(host, secrets=secrets) for host in state.hosts.values())
    )


def with_first_gateway_at(state, port):
    held_ports = (HeldPort(port=port, daemon="rgw.s3.a"),)
    return facts.with_changes(state, replace(state.hosts["store-a"], held_ports=held_ports))


def outcome(*, ok):
    return Outcome(ok=ok, run="1", playbook="")


WAITING_EDITS = {
    "port, half done": ({**HTTPS, "port": 8081}, with_first_gateway_at(converged(), 8081)),
    "securePort, half done": (
        {**HTTPS, "securePort": 9443},
        with_started(converged(), "a", {**STARTED_WITH_HTTPS, "securePort": "9443"}),
    ),
    "first securePort, half done": (HTTPS, with_started(converged({}), "a", STARTED_WITH_HTTPS)),
    "port and certificate": ({**HTTPS, "port": 8081}, with_renewed_secret(converged())),
    "securePort and certificate": ({**HTTPS, "securePort": 9443}, with_renewed_secret(converged())),
    "end of HTTPS and certificate": ({}, with_renewed_secret(converged())),
    "port and ciphers": (
        {**HTTPS, "port": 8081},
        facts.with_changes(
            converged(),
            *(
                replace(host, addons=tuple(replace(addon, record="old") for addon in host.addons))
                for host in converged().hosts.values()
            ),
        ),
    ),
}


@pytest.mark.parametrize("edit", WAITING_EDITS)
def test_proxies_are_done_although_they_must_follow_a_waiting_edit_later(edit):
    gateway, state = WAITING_EDITS[edit]
    plan = plan_addons(manifest(gateway), state)
    checklist = Checklist(lambda: 0)
    checklist.begin(plan, plan.first)
    state = after_step(state, plan.first)
    next_plan = plan_addons(manifest(gateway), state)
    result = Result(plan=next_plan, facts=state, step=plan.first, outcome=outcome(ok=True))

    lines = list(checklist.after_round(result))

    assert next_plan.steps == ()
    assert (checklist.pending_labels, len(lines)) == ([], len(plan.first.changes))
    assert checklist.total == len(lines) + len(next_plan.postponed)


@pytest.mark.parametrize(
    ("fields", "unconfirmed_hosts"),
    [
        ({}, {"store-b"}),
        ({"record": "unfinished"}, {"store-a", "store-b"}),
        ({"active": "failed"}, {"store-a", "store-b"}),
        ({"not_serving": "no answer"}, {"store-a", "store-b"}),
        ({"drifted": ("haproxy.cfg: changed",)}, {"store-a", "store-b"}),
    ],
)
def test_after_a_failed_step_the_hosts_tell_which_proxies_are_done(fields, unconfirmed_hosts):
    state = with_renewed_secret(converged())
    plan = plan_addons(manifest(HTTPS), state)
    checklist = Checklist(lambda: 0)
    checklist.begin(plan, plan.first)
    list(checklist.after_round(Result(plan=plan, step=plan.first, outcome=outcome(ok=False))))
    state = after_step(state, plan.first, ["store-a"], **fields)
    blocked = (Reason(code="HostFailed", host="store-b", message=""),)

    list(checklist.after_round(Result(plan=Plan(blocked=blocked), facts=state)))

    assert {label.split()[-1] for label in checklist.pending_labels} == unconfirmed_hosts


@pytest.mark.parametrize(("is_reachable", "pending_count"), [(True, 3), (False, 6)])
def test_after_a_failed_step_a_removal_is_done_if_its_host_says_so(is_reachable, pending_count):
    objects = manifest(HTTPS)
    objects = replace(objects, children=(replace(objects.children[0], annotations={}),))
    plan = plan_addons(objects, converged())
    checklist = Checklist(lambda: 0)
    checklist.begin(plan, plan.first)
    state = facts.with_changes(converged(), Host(name="store-a", reachable=is_reachable))

    list(checklist.after_round(Result(plan=Plan(), facts=state)))

    assert len(checklist.pending_labels) == pending_count
