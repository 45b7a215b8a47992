"""A stopped daemon is started with the files that it has while an edit of it is refused."""

from dataclasses import replace
from typing import Any
from unittest import mock

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.object_stores.rgw.gateway_secrets import GatewaySecrets
from orchestrator.model.facts import Facts, HeldPort, Pool
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Layout, Plan, Reason
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_of_planner
from tests.unit.kinds.daemon_sets import test_set_order as sets
from tests.unit.kinds.nfs.test_nfs_planning import with_ceph_state, with_host_fields
from tests.unit.kinds.object_stores import test_object_store_planning as stores

STOPPED = {"active": "inactive", "running_seconds": -1.0}
OLD = {"record": "old", "described": {"port": "79"}}


def started(plan: Plan) -> list[tuple[str, str]]:
    """Return the daemons that are started, with their hosts. No step may write a daemon's files."""
    assert not any(any(step.hosts.values()) for step in plan.steps)
    return [
        (step.roles["restart"]["restart_daemon"], *step.hosts)
        for step in plan.steps
        if "restart" in step.roles
    ]


def plan_bad_certificate(pools: tuple[Pool, ...] = stores.STORE_POOLS, **state: Any) -> Plan:
    cluster_facts = stores.store_facts(
        *pools,
        a=[stores.running_gateway("objects.a", **OLD, **STOPPED, **state)],
        b=[stores.running_gateway("objects.b", **OLD)],
    )
    store = stores.make_store("objects", stores.MINIMAL_STORE_SPEC)
    wanted = Objects(cluster=make_ceph_cluster(), children=(store,))
    refusal = Reason(code="Refused", message="the certificate does not fit its key")
    with mock.patch.object(GatewaySecrets, "certificate_errors", return_value=[refusal]):
        return plan_of_planner(
            all_resources.propose, wanted, cluster_facts, Layout(admin_host="store-a")
        )


def test_a_gateway_starts_although_its_certificate_is_refused() -> None:
    plan = plan_bad_certificate()

    assert started(plan) == [("rgw.objects.a", "store-a")]
    assert sets.blocker_codes(plan) == ["Refused"]


@pytest.mark.parametrize(
    "fault",
    [{"drifted": ("its unit was changed",)}, {"keyring": False}, {"pools": stores.STORE_POOLS[:1]}],
)
def test_a_gateway_that_needs_more_than_a_start_waits_for_the_edit(fault: dict[str, Any]) -> None:
    plan = plan_bad_certificate(**fault)

    assert started(plan) == []
    (waits,) = (why.message for why in plan.blocked if why.code == "RestartWaits")
    assert waits.startswith("rgw.objects.a needs a repair")


def with_taken_ports(kind: str, host: str, *ports: int) -> Facts:
    """Return facts in which the daemon a is stopped. Both have port 79, and 80 is wanted."""
    cluster_facts = sets.facts_with_daemons(kind, OLD | STOPPED, OLD)
    pools = (
        *(
            replace(pool, name=pool.name.replace("objects", "s"), owner="CephObjectStore=s")
            for pool in stores.STORE_POOLS
        ),
        Pool(id=99, name=".nfs", rule=".nfs"),
    )
    rivals = tuple(HeldPort(port=port, program="nginx") for port in ports)
    return with_host_fields(with_ceph_state(cluster_facts, pools=pools), host, held_ports=rivals)


@sets.each_kind_with_port
@pytest.mark.parametrize("host", ["store-a", "store-b"])
def test_a_daemon_starts_on_its_old_port_if_the_new_one_is_taken(kind: str, host: str) -> None:
    plan = sets.plan_resource(kind, with_taken_ports(kind, host, 80))

    assert started(plan) == [(f"{kind}.s.a", "store-a")]
    assert sets.blocker_codes(plan) == ["PortInUse"]


@sets.each_kind_with_port
def test_no_daemon_starts_whose_old_port_is_taken_too(kind: str) -> None:
    assert started(sets.plan_resource(kind, with_taken_ports(kind, "store-a", 79, 80))) == []
