"""Test when hosts pull and use an image, and how daemons follow.

`plan.first` is the first step. A step's `redeployed` has the daemons that it deploys again, for
example as containers. `failed_changes` maps the changes that failed in this run to their errors.
"""

from dataclasses import replace

import pytest

from orchestrator import status
from orchestrator.addons import orch_backend
from orchestrator.console import findings
from orchestrator.model.daemons import roster
from orchestrator.model.daemons.containers import (
    Cephadm,
    CephadmHost,
    Containers,
    Image,
    OtherContainer,
    Runtime,
)
from orchestrator.model.daemons.packages import Packages
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Objects
from orchestrator.model.plan import CephadmStep, ImageStep
from orchestrator.planning import skipped_steps
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.packages import conversions
from orchestrator.reconcile import planner
from tests.fakes import facts as fake
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.planning.packages.test_package_plan import (
    ALL_HOSTS,
    NEW_VERSION,
    OLD_VERSION,
    host_without_ceph,
    running_cluster_facts,
    with_host_fields,
)


def ceph_image(version, digest="1"):
    """Return the image of a Ceph version. Another `digest` gives another build of it."""
    return Image(
        name=f"quay.io/ceph/ceph:v{version}",
        digest=f"quay.io/ceph/ceph@sha256:{version}{digest}",
        version=version,
    )


CONTAINERS_IN_USE = Containers(in_use=True, has_commands=True, image=ceph_image(OLD_VERSION))


def facts_on_packages(containers=CONTAINERS_IN_USE):
    """Return facts in which the hosts should run containers, but the daemons do not yet."""
    return running_cluster_facts(Packages(), runtime=Runtime.PODMAN, containers=containers)


def facts_in_containers(containers=CONTAINERS_IN_USE):
    """Return facts in which all daemons run in containers."""
    facts = facts_on_packages(containers)
    for host in facts.hosts.values():
        daemons = tuple(
            replace(daemon, unit=f"ceph-f@{daemon.name}.service", image="old")
            for daemon in host.daemons
        )
        host_containers = replace(
            containers, services={daemon.name: str(daemon.type) for daemon in daemons}
        )
        facts = with_host_fields(facts, host.name, daemons=daemons, containers=host_containers)
    return facts


def facts_under_cephadm(*blockers, hosts=ALL_HOSTS):
    """Return a cluster that cephadm manages on `hosts`. `blockers` prevent a takeover."""
    facts = facts_in_containers(Containers(image=ceph_image(OLD_VERSION), own_confs=True))
    modules = replace(
        facts.cluster.mgr_modules, enabled=(*facts.cluster.mgr_modules.enabled, "cephadm")
    )
    state = Cephadm(hosts=dict.fromkeys(hosts, CephadmHost()), obstacles=blockers)
    return replace(facts, cluster=replace(facts.cluster, mgr_modules=modules, cephadm=state))


def plan_for_version(facts, version=OLD_VERSION, *, deleting=False, **memory):
    """Return the plan for a manifest with the image of `version`, or with none if it is ""."""
    image = ceph_image(version).name if version else ""
    manifest = make_ceph_cluster(cephVersion={"image": image})
    return planner.plan(
        Objects(cluster=replace(manifest, deleting=deleting)), facts, planner.Memory(**memory)
    )


def image_orders(step):
    """Return the wanted state ("pulled" or "used") and digest of the image, for each host."""
    assert isinstance(step, ImageStep)
    return {
        host: (variables["image_state"], variables["image_digest"])
        for host, variables in step.hosts.items()
    }


def test_a_new_host_gets_the_digest_that_the_others_have():
    facts = fake.with_changes(
        facts_in_containers(), host_without_ceph("store-d", runtime=Runtime.PODMAN)
    )
    assert image_orders(plan_for_version(facts).first) == {
        "store-d": ("used", ceph_image(OLD_VERSION).digest)
    }


def test_no_host_uses_an_image_until_all_have_the_same():
    assert image_orders(
        plan_for_version(facts_in_containers(), NEW_VERSION).first
    ) == dict.fromkeys(ALL_HOSTS, ("pulled", ""))
    facts = facts_in_containers(replace(CONTAINERS_IN_USE, pulled=ceph_image(NEW_VERSION)))
    assert image_orders(plan_for_version(facts, NEW_VERSION).first) == dict.fromkeys(
        ALL_HOSTS, ("used", ceph_image(NEW_VERSION).digest)
    )
    moved = with_host_fields(
        facts, "store-c", containers=replace(CONTAINERS_IN_USE, pulled=ceph_image(NEW_VERSION, "2"))
    )
    assert image_orders(plan_for_version(moved, NEW_VERSION).first) == {
        "store-c": ("pulled", ceph_image(NEW_VERSION).digest)
    }


def test_an_older_release_is_not_even_pulled():
    planned = plan_for_version(facts_in_containers(), "16.2.15")
    assert planned.blocked
    assert not planned.steps


def test_after_a_failed_pull_nothing_is_awaited():
    failed = dict.fromkeys(
        skipped_steps.change_keys(plan_for_version(facts_in_containers(), NEW_VERSION).first),
        "no such image",
    )
    planned = plan_for_version(facts_in_containers(), NEW_VERSION, failed_changes=failed)
    assert [(reason.message, reason.transient) for reason in planned.blocked] == [
        ("no such image", False)
    ]


def test_a_take_over_ends_where_its_image_cannot_be_used():
    facts = facts_in_containers(Containers(image=ceph_image(OLD_VERSION)))
    failed = dict.fromkeys(skipped_steps.change_keys(plan_for_version(facts).first), "no engine")
    planned = plan_for_version(facts, failed_changes=failed)
    assert (planned.steps, [reason.message for reason in planned.blocked]) == ((), ["no engine"])


def test_only_the_inventory_sends_a_daemon_out_of_its_container():
    facts = facts_in_containers(Containers(image=ceph_image(OLD_VERSION)))
    assert conversions.waiting_daemons(facts) == []
    assert "mon.a" in conversions.waiting_daemons(
        with_host_fields(facts, "store-a", runtime=Runtime.PACKAGES)
    )


def test_without_an_image_the_version_stays():
    assert (
        plan_for_version(facts_on_packages(Containers()), "").first.hosts["store-a"]["image_name"]
        == ceph_image(OLD_VERSION).name
    )


def test_one_mon_moves_at_a_time_and_no_osd_without_consent():
    planned = plan_for_version(facts_on_packages())
    assert len(planned.first.redeployed) == 1
    assert planned.first.changes[0].reason == "it restarts as a container"
    assert not any(name.startswith("osd") for step in planned.steps for name in step.redeployed)


def test_no_daemon_leaves_for_packages_of_another_version():
    planned = plan_for_version(
        with_host_fields(
            facts_in_containers(), "store-a", runtime=Runtime.PACKAGES, ceph_version="16.2.15"
        )
    )
    assert "PackageUnavailable" in [reason.code for reason in planned.blocked]
    assert not [step for step in planned.steps if step.redeployed or isinstance(step, ImageStep)]


def test_nothing_comes_before_or_without_the_take_over():
    first = plan_for_version(facts_under_cephadm()).first
    assert isinstance(first, CephadmStep)
    assert not plan_for_version(
        facts_under_cephadm(), failed_changes=dict.fromkeys(skipped_steps.change_keys(first), "no")
    ).steps


@pytest.mark.parametrize(
    ("facts", "arguments", "expected_text"),
    [
        (facts_under_cephadm("an upgrade is under way"), {}, "an upgrade is under way"),
        (facts_under_cephadm(hosts=(*ALL_HOSTS, "store-d")), {}, "lacks store-d"),
        (facts_under_cephadm(), {"deleting": True}, "cephadm manages"),
        (facts_under_cephadm(), {"mode": planner.Restarts()}, "cephadm manages"),
    ],
)
def test_cephadm_keeps_its_cluster(facts, arguments, expected_text):
    """In these cases no takeover is planned, and the plan says why."""
    planned = plan_for_version(facts, **arguments)
    assert not planned.steps
    assert expected_text in planned.blocked[0].message


def test_cephadms_gateways_are_peers_and_its_other_services_are_listed():
    facts = facts_in_containers()
    for host in ALL_HOSTS:
        gateway = replace(facts.hosts[host].daemons[0], type=DaemonType.RGW, id=f"s3.{host}.abcdef")
        nfs = OtherContainer(name=f"nfs.{host}", unit="unit", active="failed")
        host_containers = replace(
            CONTAINERS_IN_USE, services={gateway.name: "rgw.s3", nfs.name: "nfs"}, others=(nfs,)
        )
        facts = with_host_fields(
            facts, host, daemons=(*facts.hosts[host].daemons, gateway), containers=host_containers
        )
    assert {row.service for row in roster.rows(facts) if row.type == "rgw"} == {"rgw.s3"}
    assert [addon.serves for addon in roster.addons(facts)] == [False] * 3
    condition = status.end_of_pass_condition(
        replace(plan_for_version(facts), steps=(), blocked=()), None
    )
    assert condition.cause == "DaemonsLeftDown"
    assert condition.remaining_problem.startswith(
        "nfs.store-a of cephadm is failed, and no run starts it"
    )
    assert '_up{host="store-a",daemon="nfs.store-a"} 0\n' in findings.metrics({}, facts)
    assert "nfs.store-a" not in str(
        orch_backend.snapshot(Objects(cluster=make_ceph_cluster()), facts, "")
    )
    assert "nobody moves nfs.store-a" in host_requests.maintenance(facts, "store-a").lines[-1]


def test_a_new_tag_before_the_old_digest_is_refused():
    _, _, old_digest = ceph_image(OLD_VERSION).digest.partition("@")
    (reason,) = plan_for_version(facts_in_containers(), f"{NEW_VERSION}@{old_digest}").blocked
    assert f"its digest is that of Ceph {OLD_VERSION}" in reason.message


def test_an_osd_that_cephadm_left_stopped_is_named_and_not_started():
    facts = facts_under_cephadm()
    daemons = tuple(
        replace(daemon, active="failed", record="") if daemon.type is DaemonType.OSD else daemon
        for daemon in facts.hosts["store-a"].daemons
    )
    planned = plan_for_version(with_host_fields(facts, "store-a", daemons=daemons))
    assert not [change for change in planned.changes if change.action == "start"]
    assert [notice.host for notice in planned.notices if notice.code == "UnmanagedDaemonDown"] == [
        "store-a"
    ]


def test_docker_is_planned_as_podman_is_and_never_beside_it():
    facts = facts_in_containers(replace(CONTAINERS_IN_USE, engine="podman"))
    (reason,) = plan_for_version(with_host_fields(facts, "store-a", runtime=Runtime.DOCKER)).blocked
    assert (reason.code, reason.host) == ("RuntimeDiffers", "store-a")
    facts = fake.with_changes(facts, host_without_ceph("store-d", runtime=Runtime.DOCKER))
    assert image_orders(plan_for_version(facts).first) == {
        "store-d": ("used", ceph_image(OLD_VERSION).digest)
    }
