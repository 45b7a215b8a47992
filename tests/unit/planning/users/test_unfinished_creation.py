"""An interrupted cluster creation ends with the same Ceph users as a normal creation."""

from dataclasses import replace
from typing import Any

import pytest

from orchestrator.model.facts import AuthEntity, DaemonType, Facts, Mgr, MgrModules
from tests.fakes import facts
from tests.fakes.plans import plan_for

USERS = ("client.bootstrap-osd", "client.bootstrap-rgw", "client.bootstrap-mine", "mgr.a")


def only_mons(ours: str = "all", **cluster: Any) -> Facts:
    """Return the facts of a cluster that has only its mons and USERS.

    `ours` says how much of ceph.conf the orchestrator wrote: all, some lines, or nothing.
    """
    healthy = facts.healthy_cluster()
    hosts = (
        replace(
            host,
            daemons=host.daemons_of(DaemonType.MON),
            devices=(),
            conf=replace(host.conf, ours=ours),
        )
        for host in healthy.hosts.values()
    )
    auth = tuple(AuthEntity(entity=user, caps={}) for user in USERS)
    empty = {"osds": (), "mgr": Mgr(), "mgr_modules": MgrModules(), "auth": auth}
    return facts.with_changes(healthy, *hosts, cluster=facts.ceph_state(**empty | cluster))


def made_and_removed(cluster_facts: Facts) -> list[str]:
    """Return the planned changes that remove a user or create a mgr, in their order."""
    steps = plan_for(facts.make_spec(mgr={"count": 1}), cluster_facts).steps
    changes = (f"{change.action} {change.subject}" for step in steps for change in step.changes)
    return [change for change in changes if change.startswith(("remove user", "create mgr"))]


def test_bootstrap_users_go_first_and_the_mgr_gets_the_key_that_was_made_for_it() -> None:
    assert made_and_removed(only_mons()) == [
        "remove user client.bootstrap-osd",
        "remove user client.bootstrap-rgw",
        "create mgr.a",
    ]


OTHER_CLUSTERS = {
    "made by another tool": only_mons("nothing"),
    "taken over": only_mons("lines"),
    "has OSDs": only_mons(osds=facts.ceph_state().osds),
    "had a mgr": only_mons(mgr_modules=MgrModules(available=("alerts",))),
    "OSDs unknown": only_mons(unanswered=("osds",)),
    "a host is off": facts.with_changes(only_mons(), facts.unreachable_host("store-d")),
}


@pytest.mark.parametrize("name", OTHER_CLUSTERS)
def test_users_that_somebody_may_need_are_left_alone(name: str) -> None:
    assert made_and_removed(OTHER_CLUSTERS[name]) == ["create mgr.b"]
