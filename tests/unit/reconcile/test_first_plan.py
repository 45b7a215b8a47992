"""The first plan shows what later rounds will do, and what they will refuse.

`first_plan` plans these manifests on three empty hosts, store-a to store-c. `store()` is a
CephObjectStore, and `annotated` adds `ceph-orchestrator/` annotations. A plan has the `changes` of
its steps, those that `later` rounds will make, and in `blocked` the reasons for refusals.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.facts import Conf, HeldPort, System
from orchestrator.planning import new_daemons
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.new_clusters import (
    NAMES,
    annotated,
    cluster,
    empty_host,
    filesystem,
    first_plan,
    nfs,
    objects,
    pool,
    store,
)

ADDRESS = "192.0.2.100"
DASHBOARD = {"enabled": True, "ssl": True}


def places(changes):
    """Return each change as its subject and its host, if any: `mon.a store-a`."""
    return {f"{change.subject} {change.host or ''}".strip() for change in changes}


def refusals(plan):
    """Return `code: message` for each reason that blocks the plan."""
    return [f"{reason.code}: {reason.message}" for reason in plan.blocked]


def test_all_addons_are_listed_with_their_packages():
    plan = first_plan(
        annotated(cluster(), prometheus_hosts="store-c", orch_backend="true"),
        annotated(store(), virtual_address=ADDRESS),
        annotated(nfs(), virtual_address="192.0.2.101"),
        hosts=[empty_host(name, system=System(needrestart=name == "store-c")) for name in NAMES],
    )
    addons_on_two_hosts = (
        "haproxy.rgw.s3",
        "drain.rgw.s3",
        "keepalived.rgw.s3",
        "keepalived.nfs.shares",
    )
    assert places(plan.later) == {
        *(
            f"{name} {host}"
            for name in (*addons_on_two_hosts, "orch-backend")
            for host in NAMES[:2]
        ),
        *(f"node-exporter {host}" for host in NAMES),
        *(f"{name} store-c" for name in ("prometheus", "alertmanager", "probe", "needrestart")),
        "mgr module ceph_orchestrator",
    }
    reasons = {change.subject: change.reason for change in plan.later}
    assert reasons["haproxy.rgw.s3"].endswith("from the package haproxy")
    assert reasons["prometheus"].endswith("package prometheus and ceph-prometheus-alerts")
    assert any("exclude_perf_counters" in change.subject for change in plan.changes)
    assert plan.blocked == ()


def test_a_cluster_without_addons_has_nothing_for_later():
    assert first_plan(cluster(), store(), nfs(), filesystem()).later == ()


def test_a_container_needs_no_protection_from_needrestart():
    """A new daemon in a container is predicted to have a unit, which marks it as a container."""
    host = empty_host("store-a", runtime=Runtime.PODMAN)
    daemon_creations = list(new_daemons.daemon_creations(first_plan(cluster()).changes))
    after = new_daemons.with_daemons(facts.changed(facts.empty(), host), daemon_creations)
    assert {bool(daemon.unit) for daemon in after.hosts["store-a"].daemons} == {True}


def test_a_new_store_of_an_existing_cluster_shows_its_addons():
    cluster_facts = facts.healthy()
    for host in tuple(cluster_facts.hosts.values()):
        equipped_host = empty_host(host.name)
        host = replace(host, binaries=equipped_host.binaries, interfaces=equipped_host.interfaces)  # noqa: PLW2901
        cluster_facts = facts.changed(cluster_facts, host)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, pools=(), made={})
    )
    manifest_objects = objects(cluster(), annotated(store(), virtual_address=ADDRESS))
    plan = planner.plan(manifest_objects, cluster_facts, planner.Memory())
    assert {"haproxy.rgw.s3 store-a", "keepalived.rgw.s3 store-b"} <= places(plan.later)


@pytest.mark.parametrize(
    ("documents", "refusal"),
    [
        (
            [cluster(), annotated(store(port=80), virtual_address=ADDRESS)],
            "haproxy and RGWs share hosts, and both want port 80",
        ),
        (
            [cluster(), annotated(store(), virtual_address="198.51.100.1")],
            "it is in no network of store-a",
        ),
        (
            [annotated(cluster(), prometheus_hosts="store-z")],
            "names store-z, which is no host of the inventory",
        ),
        (
            [annotated(cluster(), host_metrics="true"), store(port=9100)],
            "node-exporter: rgw.s3.a uses port 9100",
        ),
        (
            [
                cluster(dashboard=DASHBOARD),
                annotated(store(), virtual_address=ADDRESS, virtual_port="8443"),
            ],
            "mgr.a uses port 8443; choose another port in ceph-orchestrator/virtual-port,",
        ),
        (
            [
                cluster(),
                annotated(store(), virtual_address=ADDRESS),
                annotated(store("other", port=8081), virtual_address="192.0.2.101"),
            ],
            "haproxy.rgw.other: haproxy.rgw.s3 uses port 80;",
        ),
        (
            [cluster(), store(port=6789)],
            "mon.a uses port 6789; choose another port in spec.gateway",
        ),
        ([cluster(), store(port=2049, instances=3), nfs()], "rgw.s3.a uses port 2049"),
        (
            [cluster(), pool(erasureCoded={"dataChunks": 4, "codingChunks": 2})],
            "PoolImpossible: pool images needs 6 failure domains of the type host, and there are 3",
        ),
        (
            [cluster(), pool(replicated={"size": 3}, deviceClass="tape")],
            "there are 0 hosts with OSDs of the class tape",
        ),
        (
            [cluster(), pool(replicated={"size": 3}, failureDomain="rack")],
            "there are 0 racks with OSDs",
        ),
    ],
)
def test_a_refusal_is_there_before_anything_is_built(documents, refusal):
    plan = first_plan(*documents)
    assert any(refusal in line for line in refusals(plan)), refusals(plan)
    assert "mon.a store-a" in places(plan.changes)


def test_a_program_on_the_port_of_an_addon_is_named():
    taken = (HeldPort(port=80, program="nginx"),)
    plan = first_plan(
        cluster(),
        annotated(store(), virtual_address=ADDRESS),
        hosts=[empty_host(name, held_ports=taken) for name in NAMES],
    )
    assert "another program uses port 80 (nginx)" in refusals(plan)[0]
    assert plan.later == ()


def test_a_clash_of_the_secure_port_names_that_field():
    secrets = {"secrets": {"tls": {"cert": "sha256:0"}}}
    plan = first_plan(
        cluster(dashboard=DASHBOARD, mgr={"count": 3}),
        store(securePort=8443, sslCertificateRef="tls"),
        hosts=[empty_host(name, **secrets) for name in NAMES],
    )
    assert "uses port 8443; choose another port in spec.gateway.securePort," in refusals(plan)[0]


def test_an_impossible_pool_holds_back_only_its_resource():
    wide = {"erasureCoded": {"dataChunks": 4, "codingChunks": 2}}
    plan = first_plan(cluster(), pool(), filesystem(dataPools=[{"replicated": {"size": 3}}, wide]))
    assert {change.object.name for change in plan.changes if change.object} == {"images"}


def test_a_pool_may_have_each_class_that_ceph_may_give_a_disk():
    flash = [empty_host(name, devices=(facts.disk("sdb", rotational=False),)) for name in NAMES]
    pools = (pool(name, replicated={"size": 3}, deviceClass=name) for name in ("ssd", "nvme"))
    assert first_plan(cluster(), *pools, hosts=flash).blocked == ()


def test_racks_in_the_hosts_own_ceph_conf_count():
    crush_locations = {name: f"root=default rack=of-{name} host={name}" for name in NAMES}
    hosts = [empty_host(name, conf=Conf(crush_location=crush_locations[name])) for name in NAMES]
    in_racks = pool(replicated={"size": 3}, failureDomain="rack")
    assert first_plan(cluster(), in_racks, hosts=hosts).blocked == ()


def test_the_resources_of_a_stretch_cluster_are_listed():
    zones = [{"name": "a", "arbiter": True}, {"name": "b"}, {"name": "c"}]
    hosts = [
        empty_host(f"store-{letter}", labels={"topology.kubernetes.io/zone": zone})
        for letter, zone in zip("abcde", "abbcc", strict=True)
    ]
    stretched = cluster(mon={"count": 5, "stretchCluster": {"zones": zones}})
    plan = first_plan(stretched, pool(replicated={"size": 4}), hosts=hosts)
    assert (places(plan.later), "pool images" in places(plan.changes)) == ({"pool images"}, False)
