"""Test a host that returns after a whole upgrade, with OSDs that are too old to join."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.containers import Containers, Runtime
from orchestrator.model.daemons.packages import Policy
from orchestrator.model.facts import DaemonType, StopAnswer
from orchestrator.planning.osds.osds import osd_config_hash
from tests.fakes import facts as fake
from tests.unit.planning.packages.test_images import ceph_image
from tests.unit.planning.packages.test_package_plan import (
    NEW_VERSION,
    OLD_VERSION,
    installed_versions,
    package_state,
    plan_for_tag,
    running_cluster_facts,
    with_host_fields,
)

OSD = "osd.2"


def with_returned_host(installed, *, required="tentacle", **osd_fields):
    """Return an upgraded cluster. Its osd.2 is on store-d, down and out, and has the old Ceph."""
    facts = running_cluster_facts(
        package_state(OLD_VERSION, NEW_VERSION, ours=True), ceph_version=NEW_VERSION
    )
    store_c = facts.hosts["store-c"]
    (osd,) = store_c.daemons_of(DaemonType.OSD)
    for host in facts.hosts.values():
        others = (daemon for daemon in host.daemons if daemon is not osd)
        upgraded = tuple(replace(daemon, version=NEW_VERSION) for daemon in others)
        facts = with_host_fields(facts, host.name, daemons=upgraded)
    facts = with_host_fields(facts, "store-c", devices=())
    record = osd_config_hash(fake.make_spec(), fake.host("store-d"))
    returned = fake.host(
        "store-d",
        packages=store_c.packages,
        binaries=store_c.binaries,
        conf=store_c.conf,
        devices=store_c.devices,
        ceph_version=installed,
        daemons=(replace(osd, **{"record": record, **osd_fields}),),
    )
    counts = {"mon": 3, "mgr": 2, "osd": 2, "overall": 7}
    cluster = replace(
        facts.cluster,
        required_osd_release=required,
        versions={kind: {f"ceph version {NEW_VERSION}": count} for kind, count in counts.items()},
        osds=tuple(
            replace(listed, up=False, in_=False) if str(listed.id) == osd.id else listed
            for listed in facts.cluster.osds
        ),
        ok_to_stop=(StopAnswer(osd=int(osd.id), ok=True),),
    )
    return fake.with_changes(facts, returned, cluster=cluster)


def redeployed(plan):
    return [name for step in plan.steps for name in step.redeployed]


@pytest.mark.parametrize("tag", ["", "v20", f"v{NEW_VERSION}"])
@pytest.mark.parametrize("osd", [{}, {"version": ""}, {"version": "", "active": "inactive"}])
def test_the_host_gets_the_packages_first(tag, osd):
    plan = plan_for_tag(with_returned_host(OLD_VERSION, **osd), tag)

    assert (installed_versions(plan), redeployed(plan)) == ({"store-d": NEW_VERSION}, [])


def test_an_osd_that_can_still_join_is_left_to_the_upgrade():
    plan = plan_for_tag(with_returned_host(OLD_VERSION, required="reef"), "v20")

    assert installed_versions(plan) == {}


IN_CONTAINERS = {
    "runtime": Runtime.PODMAN,
    "containers": Containers(
        in_use=True, has_commands=True, image=ceph_image(NEW_VERSION), services={OSD: "osd"}
    ),
}


@pytest.mark.parametrize("tag", ["", f"v{NEW_VERSION}"])
@pytest.mark.parametrize(
    ("host", "osd"),
    [
        ({}, {}),
        ({"package_policy": Policy.UNMANAGED}, {}),
        (IN_CONTAINERS, {"unit": f"ceph-f@{OSD}.service", "image": "old"}),
    ],
)
def test_the_osd_restarts_once_its_host_has_the_new_version(tag, host, osd):
    facts = with_host_fields(with_returned_host(NEW_VERSION, **osd), "store-d", **host)

    plan = plan_for_tag(facts, tag)

    assert redeployed(plan) == [OSD]
    (change,) = (change for change in plan.changes if change.stops == OSD)
    assert f"from Ceph {OLD_VERSION} to {NEW_VERSION}" in change.reason


@pytest.mark.parametrize(
    ("installed", "values"),
    [
        ("19.2.3", {}),  # still too old
        ("21.2.0", {}),  # newer than the mons
        (NEW_VERSION, {"version": NEW_VERSION}),  # it has restarted already
        (NEW_VERSION, {"version": ""}),
        (NEW_VERSION, {"required": "reef"}),
        (NEW_VERSION, {"record": ""}),  # it is not ours
    ],
)
def test_no_osd_restarts_unless_that_lets_it_join(installed, values):
    assert redeployed(plan_for_tag(with_returned_host(installed, **values), "v20")) == []
