"""`upgrade status` does not call a Deployment upgraded while a former pod runs the old Ceph."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.upgrade import CORE, ORDER
from orchestrator.model.facts import DaemonType
from orchestrator.planning.upgrades import directives, former_pods
from tests.fakes import facts

OLD, NEW = "20.2.3", "20.2.4"
STUCK = {"not_serving": "1 of 2 pods are ready", "former_pods": True}


def facts_with_gateways(listed, state):
    """Return facts with an RGW Deployment of the new image. Ceph lists an RGW of `listed`."""
    seen = facts.healthy_cluster()
    hosts = (replace(host, pods=True, ceph_version=NEW) for host in seen.hosts.values())
    cluster = replace(seen.cluster, versions={"rgw": {f"ceph version {listed}": 1}})
    gateways = replace(facts.gateway_pods("s3"), **{"version": NEW, **state})
    return facts.with_extra_daemons(facts.with_changes(seen, *hosts, cluster=cluster), gateways)


@pytest.mark.parametrize(
    ("listed", "state", "is_left"),
    [
        pytest.param(OLD, STUCK, True, id="a former pod serves"),
        pytest.param(OLD, {}, False, id="Ceph lists a stopped or foreign RGW"),
        pytest.param(NEW, STUCK, False, id="a new pod is missing"),
        pytest.param(OLD, {**STUCK, "former_pods": False}, False, id="the old RGW is another's"),
        pytest.param(OLD, {**STUCK, "running_seconds": -1.0}, False, id="no pod runs"),
        pytest.param(OLD, {**STUCK, "version": OLD}, False, id="the planners count it already"),
    ],
)
def test_a_deployment_is_left_while_its_former_pod_runs(listed, state, is_left):
    upgrade, waits = former_pods.add_to(None, facts_with_gateways(listed, state))

    if not is_left:
        assert (upgrade, waits) == (None, ())
        return
    part = next(part for part in upgrade.parts if part.type is DaemonType.RGW)
    assert (upgrade.sources, upgrade.current) == ((OLD,), DaemonType.RGW)
    assert (part.upgraded, part.total, part.waiting) == (0, 1, ("rgw.s3.a",))
    assert [reason.code for reason in waits] == ["UpgradeWaits"]


def test_a_former_pod_alone_is_no_work_for_the_planners():
    seen = facts_with_gateways(OLD, STUCK)
    assert directives.mark_daemons_for_upgrade(facts.make_spec(), seen).upgrade is None


@pytest.mark.parametrize("kind", ORDER[ORDER.index(DaemonType.RGW) :])
@pytest.mark.parametrize(
    ("state", "skips_checks", "waits"),
    [(STUCK, False, True), (STUCK, True, False), ({}, False, False)],
)
def test_the_next_daemon_waits_for_a_former_pod(kind, state, skips_checks, waits):
    following = replace(facts.gateway_pods("next"), type=kind, version=OLD)
    seen = facts.with_extra_daemons(facts_with_gateways(OLD, state), following)
    upgraded = {str(core): {f"ceph version {NEW}": len(list(seen.daemons(core)))} for core in CORE}
    versions = {**seen.cluster.versions, **upgraded}
    seen = facts.with_changes(seen, cluster=replace(seen.cluster, versions=versions))
    spec = facts.make_spec(skipUpgradeChecks=skips_checks)

    upgrade = directives.mark_daemons_for_upgrade(spec, seen).upgrade

    assert upgrade.current is kind
    assert any("new pods of rgw.s3.a" in why.message for why in upgrade.blockers) == waits
    if waits:
        assert former_pods.add_to(upgrade, seen)[1] == ()  # it is said only once
