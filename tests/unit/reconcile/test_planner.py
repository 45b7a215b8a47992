"""The whole plan follows from objects, facts and memory alone.

`Memory` is what a run remembers between its rounds, such as the hosts and the steps that have
failed.
"""

from copy import deepcopy

import pytest

from orchestrator.model.objects import Objects
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import CreationStep
from orchestrator.planning.skipped_steps import change_keys
from orchestrator.reconcile import planner
from orchestrator.reconcile.one_round import get_or_gather_facts
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.stores import make_dependencies

OBJECTS = Objects(cluster=make_ceph_cluster(mon={"count": 3}), children=())


@pytest.fixture
def empty_host_facts():
    """Return the facts that are gathered from three empty hosts."""
    ceph_cluster = OBJECTS.cluster
    return get_or_gather_facts(
        ceph_cluster.key, make_dependencies(ceph_cluster, simulated_hosts(hosts=3)), ceph_cluster
    )[0]


def test_a_failed_host_is_skipped_and_the_arguments_stay_as_they_were(empty_host_facts):
    host = next(iter(empty_host_facts.hosts))
    memory = planner.Memory(failed_hosts={host: Failure(host=host, task="Copy", message="full")})
    before = deepcopy(memory)

    plan = planner.plan(OBJECTS, empty_host_facts, memory)

    assert [reason.host for reason in plan.blocked] == [host]
    assert memory == before
    assert empty_host_facts.hosts[host].reachable
    assert planner.plan(OBJECTS, empty_host_facts, memory) == plan


def test_a_step_that_was_given_up_is_reported_and_not_planned_again(empty_host_facts):
    creation = planner.plan(OBJECTS, empty_host_facts, planner.Memory()).first
    memory = planner.Memory(failed_changes=dict.fromkeys(change_keys(creation), "it failed"))

    plan = planner.plan(OBJECTS, empty_host_facts, memory)

    assert isinstance(creation, CreationStep)
    assert creation not in plan.steps
    assert {reason.code for reason in plan.blocked} == {"StepFailed"}
