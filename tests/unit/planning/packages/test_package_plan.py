"""Test which hosts get which packages, and when.

`Packages.ours` means that the orchestrator has installed packages on the host before, and
`unfinished` is the version of an interrupted installation. `plan.first` is the first step, and
`plan.package_queries` has the hosts whose repositories must be queried first.
"""

from dataclasses import replace
from typing import Any

import pytest

from orchestrator.model.daemons.packages import Offers, Packages, Policy
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, CreationStep, PackageStep, Plan
from orchestrator.planning.packages import package_plan
from orchestrator.planning.upgrades import host_target
from tests.fakes import facts as fake
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_for

PACKAGE_NAMES = (
    "ceph-common",
    "ceph-mon",
    "ceph-mgr",
    "ceph-osd",
    "ceph-volume",
    "ceph-mgr-dashboard",
)
ALL_HOSTS = ("store-a", "store-b", "store-c")
OLD_VERSION = "18.2.7"
NEW_VERSION = "20.2.4"


def package_state(*versions: str, **values: Any) -> Packages:
    """Return a host's package state. Its repositories offer `versions`, or were not queried."""
    offers = Offers(
        versions={version: dict.fromkeys(PACKAGE_NAMES, f"{version}-1") for version in versions}
    )
    return Packages(manager="apt", offers=offers if versions else None, **values)


def host_without_ceph(name: str, *versions: str, **values: Any) -> Host:
    """Return a host without Ceph, whose repositories offer these versions."""
    return fake.host(name, binaries=(), packages=package_state(*versions), **values)


def empty_host_facts(*versions: str) -> Facts:
    """Return the facts of three hosts without Ceph, whose repositories offer these versions."""
    hosts = [host_without_ceph(name, *versions) for name in ALL_HOSTS]
    return Facts(hosts=fake.hosts_by_name(*hosts))


def running_cluster_facts(packages: Packages, **values: Any) -> Facts:
    """Return the facts of a healthy cluster whose daemons run the old version."""
    facts = fake.healthy_cluster()
    values = {"ceph_version": OLD_VERSION, "binaries": ("ceph", *fake.CEPH_PROGRAMS), **values}
    hosts = []
    for host in facts.hosts.values():
        daemons = tuple(replace(daemon, version=OLD_VERSION) for daemon in host.daemons)
        hosts.append(replace(host, packages=packages, daemons=daemons, **values))
    counts = {"mon": 3, "mgr": 2, "osd": 3, "overall": 8}
    ceph_state = fake.ceph_state(
        versions={kind: {f"ceph version {OLD_VERSION}": count} for kind, count in counts.items()},
        status={"health": {"status": "HEALTH_OK"}},
        intents={},
    )
    return fake.with_changes(facts, *hosts, cluster=ceph_state)


def with_host_fields(facts: Facts, name: str, **values: Any) -> Facts:
    """Return the facts with these fields of one host replaced."""
    return fake.with_changes(facts, replace(facts.hosts[name], **values))


def plan_for_tag(facts: Facts, tag: str = "", **spec: Any) -> Plan:
    """Return the plan for a manifest whose image has this tag, or that names no image."""
    manifest = make_ceph_cluster(
        cephVersion={"image": f"quay.io/ceph/ceph:{tag}" if tag else ""},
        mgr={"count": 2},
        storage={"useAllNodes": True, "useAllDevices": True},
        **spec,
    )
    return plan_for(manifest.spec, facts)


def installed_versions(plan: Plan) -> dict[str, str]:
    """Return the Ceph version that the plan's first step installs on each host."""
    orders = plan.first.hosts if isinstance(plan.first, PackageStep) else {}
    return {name: order.version for name, order in orders.items()}


def messages_by_code(plan: Plan) -> dict[str, str]:
    """Return the messages of the plan's blockers and notices, by their codes."""
    return {reason.code: reason.message for reason in (*plan.blocked, *plan.notices)}


@pytest.mark.parametrize(
    ("image", "tag"),
    [
        ("ceph:v20", (20,)),
        ("host:5000/ceph:v18.2.7-20250501@sha256:12", (18, 2, 7)),
        ("host:50/ceph", ()),
        ("ceph@sha256:18", ()),
        ("ceph:latest", ()),
    ],
)
def test_the_tag_names_the_version(image: str, tag: tuple[int, ...]) -> None:
    assert host_target.image_tag(fake.make_spec(cephVersion={"image": image})) == tag


@pytest.mark.parametrize(
    ("tag", "release"),
    [("", "tentacle"), ("v18", "reef"), ("v21", "umbrella"), ("v18.2.7", OLD_VERSION)],
)
def test_the_repositories_of_empty_hosts_are_asked_first(tag: str, release: str) -> None:
    planned = plan_for_tag(empty_host_facts(), tag)

    assert [query.release for query in planned.package_queries.values()] == [release] * 3
    assert planned.steps == ()


@pytest.mark.parametrize(
    ("tag", "version"), [("", NEW_VERSION), ("v18", "18.2.10"), ("v18.2.7", OLD_VERSION)]
)
def test_empty_hosts_get_packages_and_then_the_cluster(tag: str, version: str) -> None:
    planned = plan_for_tag(empty_host_facts(OLD_VERSION, "18.2.10", NEW_VERSION), tag)

    assert installed_versions(planned) == dict.fromkeys(ALL_HOSTS, version)
    assert isinstance(planned.steps[1], CreationStep)


@pytest.mark.parametrize("tag", ["v16", "v20"])
def test_no_cluster_begins_with_our_packages_of_another_release(tag: str) -> None:
    hosts = (
        fake.host(
            host_name, ceph_version=OLD_VERSION, packages=package_state(OLD_VERSION, ours=True)
        )
        for host_name in ALL_HOSTS
    )
    planned = plan_for_tag(Facts(hosts=fake.hosts_by_name(*hosts)), tag)

    assert planned.steps == ()
    assert "PackageUnavailable" in messages_by_code(planned)


def test_unmanaged_hosts_and_other_machines_get_nothing() -> None:
    members = (host_without_ceph(name, NEW_VERSION, groups=("mons", "osds")) for name in ALL_HOSTS)
    by_hand = host_without_ceph(
        "store-d", NEW_VERSION, groups=("osds",), package_policy=Policy.UNMANAGED
    )
    hosts = fake.hosts_by_name(
        *members,
        by_hand,
        host_without_ceph("web-e", NEW_VERSION),
        host_without_ceph("localhost", NEW_VERSION),
    )

    assert tuple(installed_versions(plan_for_tag(Facts(hosts=hosts)))) == ALL_HOSTS


@pytest.mark.parametrize("tag", ["v16", "v20", "v22.2.0", "latest"])
@pytest.mark.parametrize("policy", [Policy.UNSET, Policy.UNMANAGED])
def test_the_image_changes_nothing_where_people_install(tag: str, policy: Policy) -> None:
    """If the orchestrator does not manage the packages, the image's tag only causes a notice."""
    facts = fake.with_changes(
        running_cluster_facts(package_state(OLD_VERSION, NEW_VERSION), package_policy=policy),
        host_without_ceph("store-d", OLD_VERSION),
    )
    planned = plan_for_tag(facts, tag)

    assert (installed_versions(planned), planned.upgrade, planned.blocked) == ({}, None, ())
    assert "ImageNotFollowed" in messages_by_code(planned)


@pytest.mark.parametrize("tag", ["", "v18", "v18.2.7"])
def test_a_cluster_at_its_version_asks_no_repository(tag: str) -> None:
    planned = plan_for_tag(running_cluster_facts(package_state(ours=True)), tag)

    assert (installed_versions(planned), planned.package_queries, planned.upgrade) == ({}, {}, None)


def test_newer_packages_on_one_host_are_named() -> None:
    planned = plan_for_tag(
        with_host_fields(running_cluster_facts(package_state()), "store-c", ceph_version="18.2.8")
    )

    assert messages_by_code(planned)["VersionsDiffer"].startswith(
        "Ceph 18.2.8 is installed, but mon.c runs 18.2.7"
    )
    assert planned.upgrade is None


@pytest.mark.parametrize(("policy", "restarts"), [(Policy.UNSET, False), (Policy.UNMANAGED, True)])
def test_packages_upgraded_by_hand_restart_daemons_on_request(
    policy: Policy, *, restarts: bool
) -> None:
    planned = plan_for_tag(
        running_cluster_facts(package_state(), ceph_version=NEW_VERSION, package_policy=policy),
        "v20",
    )

    assert any(change.action is Action.UPGRADE for change in planned.changes) == restarts


def test_a_new_host_gets_the_version_of_the_mons() -> None:
    facts = fake.with_changes(
        running_cluster_facts(package_state(ours=True)),
        host_without_ceph("store-d", OLD_VERSION, "18.2.8", NEW_VERSION),
    )

    assert installed_versions(plan_for_tag(facts, "v18")) == {"store-d": OLD_VERSION}


def test_the_dashboard_is_added_at_the_installed_version() -> None:
    planned = plan_for_tag(
        running_cluster_facts(package_state(OLD_VERSION, NEW_VERSION, ours=True)),
        dashboard={"enabled": True},
    )

    assert installed_versions(planned) == dict.fromkeys(ALL_HOSTS, OLD_VERSION)
    assert "ceph-mgr-dashboard" in {change.subject for change in planned.changes}


def test_a_host_with_only_osds_gets_its_packages_after_the_mons() -> None:
    facts = running_cluster_facts(package_state(NEW_VERSION), package_policy=Policy.MANAGED)
    osds = (fake.daemon(DaemonType.OSD, "7", version=OLD_VERSION, record="r"),)
    osd_host = fake.host(
        "store-d",
        ceph_version=OLD_VERSION,
        packages=package_state(NEW_VERSION, ours=True),
        daemons=osds,
    )

    assert installed_versions(
        plan_for_tag(fake.with_changes(facts, osd_host), "v20")
    ) == dict.fromkeys(ALL_HOSTS, NEW_VERSION)


def test_no_upgrade_begins_if_one_host_cannot_get_the_packages() -> None:
    facts = with_host_fields(
        running_cluster_facts(package_state(NEW_VERSION, ours=True)),
        "store-b",
        packages=package_state(OLD_VERSION, ours=True),
    )
    planned = plan_for_tag(facts, "v20")

    assert (installed_versions(planned), planned.upgrade) == ({}, None)
    assert (
        "no repository has Ceph 20.2.4 (found: 18.2.7)"
        in messages_by_code(planned)["PackageUnavailable"]
    )


@pytest.mark.parametrize(("tag", "code"), [("v21", "UpgradeTooFar"), ("v16", "DowngradeRefused")])
def test_a_refused_version_is_not_installed(tag: str, code: str) -> None:
    planned = plan_for_tag(
        running_cluster_facts(package_state("16.2.15", "21.2.0", ours=True)), tag
    )

    assert (planned.steps, list(messages_by_code(planned))) == ((), [code])


@pytest.mark.parametrize("ceph_fields", [{"intents": {"upgrade/pause": {}}}, {"status": {}}, None])
def test_no_upgrade_in_a_pause_in_bad_health_or_without_a_quorum(
    ceph_fields: dict[str, Any] | None,
) -> None:
    facts = running_cluster_facts(package_state(NEW_VERSION, ours=True))

    cluster = None if ceph_fields is None else replace(facts.cluster, **ceph_fields)

    assert installed_versions(plan_for_tag(replace(facts, cluster=cluster), "v20")) == {}


def test_an_interrupted_installation_is_completed_before_its_daemons_restart() -> None:
    facts = running_cluster_facts(package_state(ours=True), ceph_version=NEW_VERSION)
    interrupted = package_state(NEW_VERSION, ours=True, unfinished=NEW_VERSION)
    planned = plan_for_tag(
        with_host_fields(facts, "store-a", ceph_version="", packages=interrupted), "v20"
    )

    assert installed_versions(planned) == {"store-a": NEW_VERSION}
    assert "mon.a" not in {change.subject for change in planned.changes}


@pytest.mark.parametrize(
    ("tag", "version", "release"),
    [("v20", NEW_VERSION, "tentacle"), ("v20.2.5", "20.2.5", "20.2.5")],
)
def test_an_interrupted_installation_follows_the_tag(tag: str, version: str, release: str) -> None:
    interrupted = package_state(NEW_VERSION, "20.2.5", ours=True, unfinished=NEW_VERSION)
    order = plan_for_tag(running_cluster_facts(interrupted, ceph_version=""), tag).first.hosts[
        "store-a"
    ]

    assert (order.version, order.release) == (version, release)


@pytest.mark.parametrize(
    ("state", "remedy"),
    [
        ({"package_policy": Policy.UNMANAGED}, "install them"),
        ({"reachable": False, "refusal": "HostFailed", "error": "apt"}, "bring it back"),
    ],
)
def test_no_mon_is_upgraded_if_another_would_stay_behind(
    state: dict[str, Any], remedy: str
) -> None:
    facts = with_host_fields(
        running_cluster_facts(package_state(NEW_VERSION, ours=True)),
        "store-a",
        ceph_version=NEW_VERSION,
    )
    planned = plan_for_tag(with_host_fields(facts, "store-c", **state), "v20")

    assert not {Action.UPGRADE, Action.INSTALL} & {change.action for change in planned.changes}
    assert f"lacks the new packages; {remedy}" in messages_by_code(planned)["UpgradeRefused"]


@pytest.mark.parametrize("version", [OLD_VERSION, "18.2.9"])
def test_a_version_whose_mon_does_not_start_can_be_replaced(version: str) -> None:
    facts = running_cluster_facts(package_state(OLD_VERSION, "18.2.9", ours=True))
    facts = with_host_fields(
        facts, "store-a", ceph_version="18.2.8", daemons=(fake.mon("a", active="failed"),)
    )

    assert installed_versions(plan_for_tag(facts, f"v{version}")) == {"store-a": version}


GANESHA = dict.fromkeys(("nfs-ganesha", "nfs-ganesha-ceph", "nfs-ganesha-rados-grace"), "4.3-2")


def package_plan_with_child(kind: str, facts: Facts) -> package_plan.PackagePlan:
    """Return the package plan for a cluster with one resource of this kind, such as CephNFS."""
    child = Child(key=ObjectKey(kind, "rook-ceph", "x"), spec=None)
    return package_plan.plan_packages(
        Objects(cluster=make_ceph_cluster(), children=(child,)), facts
    )


def packages_offering(*names: str, others: dict[str, str]) -> Packages:
    """Return packages at `OLD_VERSION`, with offers of `names` and of the non-Ceph `others`."""
    full = dict.fromkeys(PACKAGE_NAMES, f"{OLD_VERSION}-1")
    versions = {OLD_VERSION: full | dict.fromkeys(names, f"{OLD_VERSION}-1")}
    offers = Offers(versions=versions, others=others, installed=full)
    return Packages(manager="apt", ours=True, offers=offers)


@pytest.mark.parametrize(
    ("kind", "names"),
    [
        ("CephNFS", list(GANESHA)),
        ("CephRBDMirror", ["rbd-mirror"]),
        ("CephFilesystemMirror", ["cephfs-mirror"]),
        ("CephClient", []),
    ],
)
def test_packages_come_with_the_resource_that_needs_them(kind: str, names: list[str]) -> None:
    planned = package_plan_with_child(
        kind,
        running_cluster_facts(packages_offering("rbd-mirror", "cephfs-mirror", others=GANESHA)),
    )

    assert [change.subject for change in planned.changes if change.host == "store-a"] == names


def test_ceph_is_installed_even_if_no_repository_has_ganesha() -> None:
    facts = with_host_fields(
        running_cluster_facts(packages_offering(others={})), "store-a", binaries=("ceph",)
    )

    planned = package_plan_with_child("CephNFS", facts)

    assert {name: order.others for name, order in planned.requests.items()} == {"store-a": ()}
    assert "ganesha.nfsd" not in planned.predicted_hosts["store-a"].binaries
    assert [
        reason.host for reason in planned.blocked if "nfs-ganesha-ceph" in reason.message
    ] == list(ALL_HOSTS)


def test_without_a_tag_the_default_release_is_preferred() -> None:
    planned = plan_for_tag(empty_host_facts(NEW_VERSION, "21.2.0"))

    assert installed_versions(planned) == dict.fromkeys(ALL_HOSTS, NEW_VERSION)


def test_a_bad_version_is_named_before_it_is_installed() -> None:
    planned = plan_for_tag(empty_host_facts("19.2.1"), "v19")

    assert installed_versions(planned) == dict.fromkeys(ALL_HOSTS, "19.2.1")
    assert (
        "copied onto itself; use 19.2.2 or later" in messages_by_code(planned)["VersionNotAdvised"]
    )


def packages_with_offers(**values: Any) -> Packages:
    """Return a package state that offers `NEW_VERSION`, with these fields in the offers."""
    packages = package_state(NEW_VERSION, ours=True)
    return replace(packages, offers=replace(packages.offers, **values))


@pytest.mark.parametrize(
    ("answer", "code"),
    [
        ({"conflicts": {NEW_VERSION: "the cause"}}, "PackageConflict"),
        ({"versions": {}, "error": "the cause", "named_failed": True}, "RepositoryFailed"),
    ],
)
def test_no_mon_is_upgraded_if_a_host_with_only_osds_could_not_follow(answer, code) -> None:
    osds = (fake.daemon(DaemonType.OSD, "7", version=OLD_VERSION, record="r"),)
    osd_host = fake.host(
        "store-d", ceph_version=OLD_VERSION, packages=packages_with_offers(**answer), daemons=osds
    )
    planned = plan_for_tag(
        fake.with_changes(running_cluster_facts(package_state(NEW_VERSION, ours=True)), osd_host),
        "v20",
    )

    assert (installed_versions(planned), planned.upgrade) == ({}, None)
    assert "(the cause)" in messages_by_code(planned)[code]


def test_all_hosts_are_asked_for_a_dry_run_of_the_tag() -> None:
    queries = plan_for_tag(running_cluster_facts(package_state(ours=True)), "v20").package_queries

    assert {name: order.tag for name, order in queries.items()} == dict.fromkeys(ALL_HOSTS, "20")


def test_a_failed_repository_of_the_host_is_named_and_stops_nothing() -> None:
    planned = plan_for_tag(running_cluster_facts(packages_with_offers(error="404")), "v20")

    assert installed_versions(planned) == dict.fromkeys(ALL_HOSTS, NEW_VERSION)
    assert messages_by_code(planned)["RepositoryFailed"].endswith("404")


@pytest.mark.parametrize(("version", "is_needed"), [(NEW_VERSION, False), ("21.2.0", True)])
def test_the_mgrs_optional_modules_are_installed_where_they_are_apart(version, is_needed):
    """The package with the mgr's standard modules is needed for Ceph 21, but not for 20."""
    name = "ceph-mgr-modules-standard"
    offers = Offers(versions={version: dict.fromkeys((*PACKAGE_NAMES, name), f"{version}-1")})
    packages = Packages(manager="apt", offers=offers)
    hosts = (fake.host(host_name, binaries=(), packages=packages) for host_name in ALL_HOSTS)
    planned = plan_for_tag(fake.with_changes(fake.empty_hosts(), *hosts))
    assert (name in planned.first.hosts["store-a"].names) is is_needed
    queries = plan_for_tag(
        fake.with_changes(fake.empty_hosts(), *map(host_without_ceph, ALL_HOSTS))
    ).package_queries
    assert name in queries["store-a"].names


def client_host(name: str, version: str, *offered: str) -> Host:
    """Return a host that has only the `ceph` command, at `version`."""
    return replace(host_without_ceph(name, *offered), binaries=("ceph",), ceph_version=version)


@pytest.mark.parametrize("version", ["16.2.15", OLD_VERSION, NEW_VERSION])
@pytest.mark.parametrize("tag", ["", "v20"])
def test_a_client_alone_is_an_empty_host_for_a_new_cluster(version: str, tag: str) -> None:
    hosts = (
        client_host("store-a", version, NEW_VERSION),
        client_host("store-b", NEW_VERSION, NEW_VERSION),
        host_without_ceph("store-c", NEW_VERSION),
    )

    planned = plan_for_tag(Facts(hosts=fake.hosts_by_name(*hosts)), tag)

    assert (installed_versions(planned), planned.blocked) == (
        dict.fromkeys(ALL_HOSTS, NEW_VERSION),
        (),
    )
    assert isinstance(planned.steps[1], CreationStep)


def test_a_client_of_an_existing_cluster_gets_no_packages() -> None:
    facts = fake.with_changes(
        running_cluster_facts(package_state(OLD_VERSION, ours=True)),
        client_host("store-d", OLD_VERSION, OLD_VERSION),
    )

    assert installed_versions(plan_for_tag(facts)) == {}


def test_a_distribution_without_ceph_gives_only_that_cause() -> None:
    nothing = Packages(manager="dnf", offers=Offers())
    hosts = (replace(host_without_ceph(name), packages=nothing) for name in ALL_HOSTS)

    planned = plan_for_tag(Facts(hosts=fake.hosts_by_name(*hosts)))

    assert [(reason.code, reason.host) for reason in planned.blocked] == [
        ("PackageUnavailable", name) for name in ALL_HOSTS
    ]
    assert planned.blocked[0].message == (
        "no repository has Ceph in any version (found: none); set ceph_package_repository in the "
        "inventory (such as: upstream), or name another version in spec.cephVersion.image, or "
        "take Ceph from its image with ceph_runtime: podman"
    )
