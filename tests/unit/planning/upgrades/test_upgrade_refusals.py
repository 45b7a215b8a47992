"""Test when the image with another release of Ceph is used, and when it is refused."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.packages import Policy
from orchestrator.model.facts import DaemonType
from orchestrator.planning.upgrades import directives, version_checks
from tests.fakes import facts
from tests.fakes.plans import plan_for


def facts_with_versions(*versions, health="HEALTH_OK", image="20.2.4", pods=True):
    """Return facts in which daemons run these versions, and the image has the version `image`."""
    daemon_counts = {f"ceph version {version} (0123) tentacle (stable)": 3 for version in versions}
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(),
        cluster=facts.ceph_state(
            versions={"overall": daemon_counts}, status={"health": {"status": health}}
        ),
    )
    hosts = (replace(host, pods=pods, ceph_version=image) for host in cluster_facts.hosts.values())
    return facts.with_changes(cluster_facts, *hosts)


def refusal_codes(cluster_facts, **spec):
    """Return the codes of the reasons why the image's version is refused."""
    return [
        reason.code
        for reason in version_checks.blocking_reasons(facts.make_spec(**spec), cluster_facts)
    ]


@pytest.mark.parametrize(
    ("health", "expected"),
    [
        ("HEALTH_OK", []),
        ("HEALTH_WARN", []),
        ("HEALTH_ERR", ["UpgradeRefused"]),
        ("", ["UpgradeRefused"]),
    ],
)
def test_a_cluster_in_error_is_not_upgraded(health, expected):
    assert refusal_codes(facts_with_versions("19.2.3", health=health)) == expected


@pytest.mark.parametrize(
    ("hosts", "old_image_and_policy", "expected"),
    [
        ("abc", ["ceph:v20.2.4-1", None], ["UpgradeRefused"]),
        ("ab", ["ceph:v20.2.4-1", None], []),  # it has begun
        ("abc", ["ceph:v20.2.4-2", "Always"], []),
    ],
)
def test_another_build_of_the_release_is_an_upgrade_too(hosts, old_image_and_policy, expected):
    """The mons on `hosts` still have the old image and pull policy."""
    cluster_facts = facts_with_versions("20.2.4", health="HEALTH_ERR")
    settings = {"image": ["ceph:v20.2.4-2", None]}
    for host in hosts:
        cluster_facts = facts.with_daemon_fields(
            cluster_facts,
            f"store-{host}",
            DaemonType.MON,
            pod_settings=(settings, {"image": old_image_and_policy}),
        )
    assert refusal_codes(cluster_facts) == expected


def test_the_manifest_may_skip_the_checks():
    assert (
        refusal_codes(facts_with_versions("19.2.3", health="HEALTH_ERR"), skipUpgradeChecks=True)
        == []
    )


@pytest.mark.parametrize(
    ("image", "spec", "expected"),
    [
        ("20.2.4", {}, ["UpgradeRefused"]),
        ("19.2.4", {}, []),
        ("20.2.4", {"skipUpgradeChecks": True}, []),
    ],
)
def test_an_upgrade_is_refused_if_some_daemons_would_keep_the_old_release(image, spec, expected):
    cluster_facts = facts_with_versions("19.2.3", image=image)
    one_old_daemon = {"ceph version 19.2.3 (0123) squid (stable)": 1}
    versions = {**cluster_facts.cluster.versions, "rbd-mirror": one_old_daemon, "tcmu-runner": {}}
    cluster_facts = facts.with_changes(
        cluster_facts, cluster=replace(cluster_facts.cluster, versions=versions)
    )
    assert refusal_codes(cluster_facts, **spec) == expected


def test_an_upgrade_that_has_begun_continues():
    assert refusal_codes(facts_with_versions("19.2.3", "20.2.4", health="HEALTH_ERR")) == []


@pytest.mark.parametrize(
    "cluster_facts",
    [
        facts_with_versions("20.2.4", health="HEALTH_ERR"),
        facts_with_versions("19.2.3", health="HEALTH_ERR", pods=False),
        facts_with_versions("19.2.3", health="HEALTH_ERR", image=""),
        facts_with_versions(health="HEALTH_ERR"),
        facts.with_changes(facts_with_versions("19.2.3"), cluster=None),
    ],
)
def test_the_same_release_or_an_unknown_one_is_not_refused(cluster_facts):
    assert refusal_codes(cluster_facts) == []


@pytest.mark.parametrize("skip", [True, False])
def test_a_downgrade_is_always_refused(skip):
    cluster_facts = facts_with_versions("20.2.4", "19.2.3", image="19.2.3")
    assert refusal_codes(cluster_facts, skipUpgradeChecks=skip) == ["DowngradeRefused"]
    assert refusal_codes(facts_with_versions("20.2.4", image="20.2.1")) == []


@pytest.mark.parametrize(
    ("versions", "required", "expected_text"),
    [
        (["16.2.15"], "pacific", "(the path is 16 -> 17 -> 19 -> 20)"),
        (["15.2.17"], "octopus", "15 -> 17 -> 19 -> 20"),
        (["16.2.15", "18.2.7"], "pacific", "first name an image of 18 (reef)"),
        (["18.2.7", "19.2.3"], "reef", "still run 18.2.7; first name an image of 19 (squid)"),
        (["18.2.7"], "pacific", "require-osd-release is still pacific"),
    ],
)
def test_a_jump_is_refused_with_the_release_to_take_first(versions, required, expected_text):
    cluster_facts = facts_with_versions(*versions)
    cluster_facts = facts.with_changes(
        cluster_facts, cluster=replace(cluster_facts.cluster, required_osd_release=required)
    )
    plan = plan_for(facts.make_spec(skipUpgradeChecks=True), cluster_facts)
    (reason,) = plan.blocked
    assert (plan.steps, reason.code, reason.transient) == ((), "UpgradeTooFar", False)
    assert expected_text in reason.message


def test_a_gateway_that_is_ahead_does_not_allow_a_jump():
    cluster_facts = facts_with_versions("16.2.15", "20.2.4")
    versions = {**cluster_facts.cluster.versions, "mon": {"ceph version 16.2.15": 3}}
    cluster_facts = facts.with_changes(
        cluster_facts, cluster=replace(cluster_facts.cluster, versions=versions)
    )
    assert refusal_codes(cluster_facts) == ["UpgradeTooFar"]


def test_a_jump_is_refused_without_a_quorum_too():
    cluster_facts = facts.with_daemon_fields(
        facts_with_versions(), "store-a", facts.DaemonType.MON, version="16.2.15"
    )
    assert refusal_codes(facts.with_changes(cluster_facts, cluster=None)) == ["UpgradeTooFar"]


def test_a_refused_upgrade_changes_nothing():
    plan = plan_for(facts.make_spec(), facts_with_versions("19.2.3", health="HEALTH_ERR"))

    (reason,) = plan.blocked
    assert (plan.steps, reason.code, reason.transient) == ((), "UpgradeRefused", True)
    assert "runs Ceph 19.2.3 and is not upgraded to 20.2.4" in reason.message
    assert "HEALTH_ERR" in reason.message


def test_a_deletion_is_not_refused_as_an_upgrade():
    plan = plan_for(
        facts.make_spec(), facts_with_versions("19.2.3", health="HEALTH_ERR"), deleting=True
    )

    assert "UpgradeRefused" not in [reason.code for reason in plan.blocked]


@pytest.mark.parametrize(
    ("image", "osds", "expected"),
    [("20.2.4", "20.2.4", False), ("20.2.4", "19.2.3", True), ("", "19.2.3", False)],
)
def test_an_upgrade_is_unfinished_until_the_last_osd_has_the_release(image, osds, expected):
    cluster_facts = facts_with_versions("20.2.4", image=image)
    versions = {
        "mon": {"ceph version 20.2.4 (0123) tentacle (stable)": 3},
        "osd": {f"ceph version {osds} (0123) (stable)": 1},
        "mds": {"ceph version 19.2.3 (0123) squid (stable)": 1},
    }
    cluster_facts = facts.with_changes(
        cluster_facts, cluster=replace(cluster_facts.cluster, versions=versions)
    )
    assert directives.core_daemons_differ_from_image(cluster_facts) is expected


def test_our_own_mirroring_daemons_do_not_stop_an_upgrade():
    cluster_facts = facts_with_versions("19.2.3", image="20.2.4", pods=False)
    spec = {"cephVersion": {"image": "ceph:v20.2.4"}}
    managed = (
        replace(node, package_policy=Policy.MANAGED) for node in cluster_facts.hosts.values()
    )
    cluster_facts = facts.with_changes(cluster_facts, *managed)
    one_old_daemon = {"ceph version 19.2.3 (0123) squid (stable)": 1}
    cluster = replace(
        cluster_facts.cluster,
        versions={**cluster_facts.cluster.versions, "cephfs-mirror": one_old_daemon},
    )
    host = next(iter(cluster_facts.hosts.values()))
    our_mirror = facts.daemon(facts.DaemonType.FS_MIRROR, "fs-mirror", record="set up")
    host = replace(host, daemons=(*host.daemons, our_mirror))
    assert refusal_codes(facts.with_changes(cluster_facts, host, cluster=cluster), **spec) == []

    two_mirrors = {**cluster.versions, "cephfs-mirror": dict.fromkeys(one_old_daemon, 2)}
    beside_another = facts.with_changes(
        cluster_facts, host, cluster=replace(cluster, versions=two_mirrors)
    )
    assert refusal_codes(beside_another, **spec) == ["UpgradeRefused"]


@pytest.mark.parametrize(
    ("running", "image", "code"),
    [
        ("20.2.4", "19.2.3", "DowngradeRefused"),
        ("16.2.15", "20.2.4", "UpgradeTooFar"),
        ("20.2.4", "22.2.0", "UpgradeRefused"),
    ],
)
@pytest.mark.parametrize(
    ("pods", "words"),
    [(False, "starts no stopped daemon"), (True, "no mon, mgr or OSD is repaired")],
)
def test_a_refusal_says_that_it_holds_repairs_too(running, image, code, pods, words):
    cluster_facts = facts_with_versions(running, image=image, pods=pods)
    managed = (
        replace(host, package_policy=Policy.MANAGED) for host in cluster_facts.hosts.values()
    )
    cluster_facts = facts.with_daemon_fields(
        facts.with_changes(cluster_facts, *managed), "store-a", DaemonType.MGR, active="inactive"
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-a", DaemonType.MON, version=running
    )

    plan = plan_for(facts.make_spec(cephVersion={"image": f"ceph:v{image}"}), cluster_facts)

    (reason,) = plan.blocked
    assert (plan.steps, reason.code) == ((), code)
    assert words in reason.message
