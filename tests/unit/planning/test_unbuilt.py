"""Pod fields that are not implemented yet are refused, not replaced by something else."""

from dataclasses import replace

import pytest

from orchestrator.planning import unsupported_fields
from tests.fakes import facts
from tests.fakes.plans import plan_for

BLOCK = {"volumeMode": "Block", "resources": {"requests": {"storage": "1Gi"}}}
CLAIM = {"metadata": {"name": "data"}, "spec": BLOCK}


def in_pods():
    """Return the facts of a healthy cluster in Kubernetes."""
    healthy = facts.healthy_cluster()
    return facts.with_changes(
        healthy, *(replace(host, pods=True) for host in healthy.hosts.values())
    )


CASES = [
    ({"storage": {"volumeClaimTemplates": [CLAIM]}}, "spec.storage.volumeClaimTemplates"),
    (
        {"storage": {"nodes": [{"name": "x", "volumeClaimTemplates": [CLAIM]}]}},
        "spec.storage.nodes[].volumeClaimTemplates",
    ),
    (
        {"network": {"provider": "multus", "selectors": {"public": "a/b"}}},
        "spec.network.provider: multus",
    ),
]


@pytest.mark.parametrize(("asked", "field"), CASES)
def test_nothing_is_done_if_a_field_would_be_replaced_by_something_else(asked, field):
    plan = plan_for(facts.make_spec(**asked), in_pods())

    (reason,) = plan.blocked
    assert (plan.steps, reason.code) == ((), "NotBuiltYet")
    assert reason.message.startswith(f"{field} has no effect yet, so nothing is done: ")


@pytest.mark.parametrize(("asked", "_field"), CASES)
def test_on_bare_hosts_such_a_field_only_causes_a_warning(asked, _field):
    assert (
        list(unsupported_fields.blocking_reasons(facts.make_spec(**asked), facts.healthy_cluster()))
        == []
    )


def test_supported_fields_are_not_refused():
    spec = facts.make_spec(mon={"count": 3}, network={"provider": "host"})
    assert list(unsupported_fields.blocking_reasons(spec, in_pods())) == []


def test_a_deletion_is_not_refused():
    spec = facts.make_spec(storage={"volumeClaimTemplates": [CLAIM]})
    plan = plan_for(spec, in_pods(), deleting=True)
    assert "NotBuiltYet" not in [reason.code for reason in plan.blocked]
