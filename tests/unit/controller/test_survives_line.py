"""The line `survives` rests on the same facts as the daemon counts beside it."""

from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace
from unittest import mock

import pytest

from orchestrator.controller.background.monitor import Monitor
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.resources.object_reports import Reporter
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.retirement import with_store_c
from tests.unit.controller.test_monitor import KEY, Statuses
from tests.unit.planning.moves.test_what_if import facts_with_racks


def facts_with_ready_pods(ready):
    pods = {"ready_pods": ready, "not_serving": "" if ready == 2 else "not all pods"}
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9, **pods)
    state = with_store_c(facts_with_racks(), daemons=(facts.mon("c"), gateway))
    for host in state.hosts.values():
        daemons = tuple(replace(daemon, running_seconds=9) for daemon in host.daemons)
        state = facts.with_changes(state, replace(host, pods=True, daemons=daemons))
    return state


@pytest.mark.parametrize(("before", "after"), [(2, 0), (0, 2)])
def test_the_line_follows_the_newest_facts_of_either_kind_of_pass(before, after):
    cache = SimpleNamespace(facts={KEY: facts_with_ready_pods(before)})
    managed = ManagedCluster(
        source=SimpleNamespace(key=KEY),
        statuses=Statuses({"overview": {}}),
        dependencies=SimpleNamespace(cache=cache, now=lambda: datetime(2030, 1, 1, tzinfo=UTC)),
        health=None,
        cancellation=None,
        child_runner=None,
    )

    def check_health():
        monitor = SimpleNamespace(managed=managed, metrics=mock.Mock())
        Monitor._write_health(monitor, cache.facts[KEY].cluster, "")

    def names_the_store():
        warning = managed.statuses.status["overview"]["survives"]["warning"]
        return "not known to serve now: rgw.s3" in warning

    check_health()
    assert names_the_store() is (before == 0)

    wanted = Objects(cluster=make_ceph_cluster(), children=())
    Reporter(writer=None, managed=managed).write_counts(wanted, facts_with_ready_pods(after))
    assert names_the_store() is (after == 0)
    check_health()
    assert names_the_store() is (after == 0)

    cache.facts[KEY] = facts_with_ready_pods(before)  # a pass over the CephCluster has looked again
    check_health()
    assert names_the_store() is (before == 0)
