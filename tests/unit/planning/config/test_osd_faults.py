"""New OSDs are not created with a feature that loses data in some releases."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Setting
from orchestrator.model.plan import ConfigStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

SUBJECT = "config osd/bluestore_elastic_shared_blobs"
REASON = (
    "false instead of nothing: OSDs that Ceph 19.2.0 to 19.2.3 makes with it can lose data of "
    "erasure-coded pools"
)
FEATURE_OFF_CHANGE = (SUBJECT, REASON)


def facts_with_version(version, mon_version="", config=(), disks=("sdx",)):
    """Return facts with Ceph `version` installed and blank `disks`. The mons may run another."""
    cluster_facts = facts.healthy_cluster()
    hosts = {
        name: replace(
            host,
            ceph_version=version,
            devices=(*host.devices, *(facts.disk(disk) for disk in disks)),
        )
        for name, host in cluster_facts.hosts.items()
    }
    versions = {"mon": {f"ceph version {mon_version or version} (0123abcd) x (stable)": 3}}
    cluster = replace(cluster_facts.cluster, versions=versions, config=config)
    return replace(cluster_facts, hosts=hosts, cluster=cluster)


def option_changes(cluster_facts, **spec):
    """Return (subject, reason) for each planned change of an option, given these facts."""
    steps = plan_for(facts.make_spec(**spec), cluster_facts).steps
    config_steps = [step for step in steps if isinstance(step, ConfigStep)]
    return [(change.subject, change.reason) for step in config_steps for change in step.changes]


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("18.2.7", []),
        ("19.2.0", [FEATURE_OFF_CHANGE]),
        ("19.2.3", [FEATURE_OFF_CHANGE]),
        ("19.2.4", []),
        ("20.2.4", []),
    ],
)
def test_the_option_is_off_before_a_faulty_release_creates_an_osd(version, expected):
    assert option_changes(facts_with_version(version)) == expected


def test_nothing_is_set_if_no_osd_is_created_or_the_mons_do_not_know_the_option():
    assert option_changes(facts_with_version("19.2.3", disks=())) == []
    assert option_changes(facts_with_version("19.2.3", mon_version="18.2.7")) == []


def test_a_value_that_somebody_has_set_is_kept():
    name = "bluestore_elastic_shared_blobs"
    admin_setting = Setting(section="global", name=name, value="true")
    assert option_changes(facts_with_version("19.2.3", config=(admin_setting,))) == []
    assert option_changes(facts_with_version("19.2.3"), cephConfig={"osd": {name: "true"}}) == [
        (SUBJECT, "true instead of nothing")
    ]


def test_a_new_cluster_starts_with_the_option():
    cluster_facts = facts.empty_hosts("store-a", "store-b", "store-c")
    disk = facts.disk("sdb")
    hosts = {
        name: replace(host, ceph_version="19.2.3", devices=(disk,))
        for name, host in cluster_facts.hosts.items()
    }
    (creation,) = plan_for(facts.make_spec(), replace(cluster_facts, hosts=hosts)).steps
    settings = creation.parts[0].settings
    assert [setting.value for setting in settings if setting.name.endswith("_blobs")] == ["false"]
