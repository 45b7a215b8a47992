"""The first plan shows what later rounds will do, and what they will refuse.

`plan_new_cluster` plans these manifests on three empty hosts, store-a to store-c. A plan has the
`changes` of its steps, those that `later` rounds will make, and in `blocked` the reasons for
refusals.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.facts import Conf, HeldPort, System
from orchestrator.planning import new_daemons
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.new_clusters import (
    HOST_NAMES,
    cluster_manifest,
    empty_host,
    filesystem_manifest,
    nfs_manifest,
    parse_objects,
    plan_new_cluster,
    pool_manifest,
    store_manifest,
    with_annotations,
)

ADDRESS = "192.0.2.100"
DASHBOARD = {"enabled": True, "ssl": True}


def subjects_with_hosts(changes):
    """Return each change as its subject and its host, if any: `mon.a store-a`."""
    return {f"{change.subject} {change.host or ''}".strip() for change in changes}


def blocker_texts(plan):
    """Return `code: message` for each reason that blocks the plan."""
    return [f"{reason.code}: {reason.message}" for reason in plan.blocked]


def test_all_addons_are_listed_with_their_packages():
    plan = plan_new_cluster(
        with_annotations(cluster_manifest(), prometheus_hosts="store-c", orch_backend="true"),
        with_annotations(store_manifest(), virtual_address=ADDRESS),
        with_annotations(nfs_manifest(), virtual_address="192.0.2.101"),
        hosts=[
            empty_host(name, system=System(needrestart=name == "store-c")) for name in HOST_NAMES
        ],
    )
    addons_on_two_hosts = (
        "haproxy.rgw.s3",
        "drain.rgw.s3",
        "keepalived.rgw.s3",
        "keepalived.nfs.shares",
    )
    assert subjects_with_hosts(plan.postponed) == {
        *(
            f"{name} {host}"
            for name in (*addons_on_two_hosts, "orch-backend")
            for host in HOST_NAMES[:2]
        ),
        *(f"node-exporter {host}" for host in HOST_NAMES),
        *(f"{name} store-c" for name in ("prometheus", "alertmanager", "probe", "needrestart")),
        "mgr module ceph_orchestrator",
    }
    reasons = {change.subject: change.reason for change in plan.postponed}
    assert reasons["haproxy.rgw.s3"].endswith("from the package haproxy")
    assert reasons["prometheus"].endswith("package prometheus and ceph-prometheus-alerts")
    assert any("exclude_perf_counters" in change.subject for change in plan.changes)
    assert plan.blocked == ()


def test_a_cluster_without_addons_has_nothing_for_later():
    assert (
        plan_new_cluster(
            cluster_manifest(), store_manifest(), nfs_manifest(), filesystem_manifest()
        ).postponed
        == ()
    )


def test_a_container_needs_no_protection_from_needrestart():
    """A new daemon in a container is predicted to have a unit, which marks it as a container."""
    host = empty_host("store-a", runtime=Runtime.PODMAN)
    daemon_creations = list(
        new_daemons.daemon_creations(plan_new_cluster(cluster_manifest()).changes)
    )
    after = new_daemons.with_daemons(
        facts.with_changes(facts.empty_hosts(), host), daemon_creations
    )
    assert {bool(daemon.unit) for daemon in after.hosts["store-a"].daemons} == {True}


def test_a_new_store_of_an_existing_cluster_shows_its_addons():
    cluster_facts = facts.healthy_cluster()
    for host in tuple(cluster_facts.hosts.values()):
        equipped_host = empty_host(host.name)
        host = replace(host, binaries=equipped_host.binaries, interfaces=equipped_host.interfaces)  # noqa: PLW2901
        cluster_facts = facts.with_changes(cluster_facts, host)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, pools=(), made={})
    )
    manifest_objects = parse_objects(
        cluster_manifest(), with_annotations(store_manifest(), virtual_address=ADDRESS)
    )
    plan = planner.plan(manifest_objects, cluster_facts, planner.Memory())
    assert {"haproxy.rgw.s3 store-a", "keepalived.rgw.s3 store-b"} <= subjects_with_hosts(
        plan.postponed
    )


@pytest.mark.parametrize(
    ("documents", "refusal"),
    [
        (
            [
                cluster_manifest(),
                with_annotations(store_manifest(port=80), virtual_address=ADDRESS),
            ],
            "haproxy and RGWs share hosts, and both want port 80",
        ),
        (
            [
                cluster_manifest(),
                with_annotations(store_manifest(), virtual_address="198.51.100.1"),
            ],
            "it is in no network of store-a",
        ),
        (
            [with_annotations(cluster_manifest(), prometheus_hosts="store-z")],
            "names store-z, which is no host of the inventory",
        ),
        (
            [with_annotations(cluster_manifest(), host_metrics="true"), store_manifest(port=9100)],
            "node-exporter: rgw.s3.a uses port 9100",
        ),
        (
            [
                cluster_manifest(dashboard=DASHBOARD),
                with_annotations(store_manifest(), virtual_address=ADDRESS, virtual_port="8443"),
            ],
            "mgr.a uses port 8443; choose another port in ceph-orchestrator/virtual-port,",
        ),
        (
            [
                cluster_manifest(),
                with_annotations(store_manifest(), virtual_address=ADDRESS),
                with_annotations(store_manifest("other", port=8081), virtual_address="192.0.2.101"),
            ],
            "haproxy.rgw.other: haproxy.rgw.s3 uses port 80;",
        ),
        (
            [cluster_manifest(), store_manifest(port=6789)],
            "mon.a uses port 6789; choose another port in spec.gateway",
        ),
        (
            [cluster_manifest(), store_manifest(port=2049, instances=3), nfs_manifest()],
            "rgw.s3.a uses port 2049",
        ),
        (
            [cluster_manifest(), pool_manifest(erasureCoded={"dataChunks": 4, "codingChunks": 2})],
            "PoolImpossible: pool images needs 6 failure domains of the type host, and there are 3",
        ),
        (
            [cluster_manifest(), pool_manifest(replicated={"size": 3}, deviceClass="tape")],
            "there are 0 hosts with OSDs of the class tape",
        ),
        (
            [cluster_manifest(), pool_manifest(replicated={"size": 3}, failureDomain="rack")],
            "no OSD is in a CRUSH bucket of that type",
        ),
    ],
)
def test_a_refusal_is_there_before_anything_is_built(documents, refusal):
    plan = plan_new_cluster(*documents)
    assert any(refusal in line for line in blocker_texts(plan)), blocker_texts(plan)
    assert "mon.a store-a" in subjects_with_hosts(plan.changes)


def test_a_program_on_the_port_of_an_addon_is_named():
    taken = (HeldPort(port=80, program="nginx"),)
    plan = plan_new_cluster(
        cluster_manifest(),
        with_annotations(store_manifest(), virtual_address=ADDRESS),
        hosts=[empty_host(name, held_ports=taken) for name in HOST_NAMES],
    )
    assert "another program uses port 80 (nginx)" in blocker_texts(plan)[0]
    assert plan.postponed == ()


def test_a_clash_of_the_secure_port_names_that_field():
    secrets = {"secrets": {"tls": {"cert": "sha256:0"}}}
    plan = plan_new_cluster(
        cluster_manifest(dashboard=DASHBOARD, mgr={"count": 3}),
        store_manifest(securePort=8443, sslCertificateRef="tls"),
        hosts=[empty_host(name, **secrets) for name in HOST_NAMES],
    )
    assert (
        "uses port 8443; choose another port in spec.gateway.securePort," in blocker_texts(plan)[0]
    )


def test_an_impossible_pool_holds_back_only_its_resource():
    wide = {"erasureCoded": {"dataChunks": 4, "codingChunks": 2}}
    plan = plan_new_cluster(
        cluster_manifest(),
        pool_manifest(),
        filesystem_manifest(dataPools=[{"replicated": {"size": 3}}, wide]),
    )
    assert {change.object.name for change in plan.changes if change.object} == {"images"}


def test_a_pool_may_have_each_class_that_ceph_may_give_a_disk():
    flash = [
        empty_host(name, devices=(facts.disk("sdb", rotational=False),)) for name in HOST_NAMES
    ]
    pools = (
        pool_manifest(name, replicated={"size": 3}, deviceClass=name) for name in ("ssd", "nvme")
    )
    assert plan_new_cluster(cluster_manifest(), *pools, hosts=flash).blocked == ()


def test_racks_in_the_hosts_own_ceph_conf_count():
    crush_locations = {name: f"root=default rack=of-{name} host={name}" for name in HOST_NAMES}
    hosts = [
        empty_host(name, conf=Conf(crush_location=crush_locations[name])) for name in HOST_NAMES
    ]
    in_racks = pool_manifest(replicated={"size": 3}, failureDomain="rack")
    assert plan_new_cluster(cluster_manifest(), in_racks, hosts=hosts).blocked == ()


def test_the_resources_of_a_stretch_cluster_are_listed():
    zones = [{"name": "a", "arbiter": True}, {"name": "b"}, {"name": "c"}]
    hosts = [
        empty_host(f"store-{letter}", labels={"topology.kubernetes.io/zone": zone})
        for letter, zone in zip("abcde", "abbcc", strict=True)
    ]
    stretched = cluster_manifest(mon={"count": 5, "stretchCluster": {"zones": zones}})
    plan = plan_new_cluster(stretched, pool_manifest(replicated={"size": 4}), hosts=hosts)
    assert (
        subjects_with_hosts(plan.postponed),
        "pool images" in subjects_with_hosts(plan.changes),
    ) == ({"pool images"}, False)
