"""Options that an older release does not know are left out, with a notice."""

from dataclasses import replace

import pytest

from orchestrator.model.plan import ConfigStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

COMPRESSION_OPTION = "ms_osd_compress_mode"
COMPRESSED = {"network": {"connections": {"compression": {"enabled": True}}}}


def plan_compression(version, cluster_facts=None, **spec):
    """Return the plan that enables compression, for these facts with this Ceph version."""
    cluster_facts = cluster_facts or facts.healthy_cluster()
    hosts = {
        name: replace(host, ceph_version=version) for name, host in cluster_facts.hosts.items()
    }
    versions = {"mon": {f"ceph version {version} (0123abcd) x (stable)": 3}}
    cluster = replace(cluster_facts.cluster, versions=versions) if cluster_facts.cluster else None
    return plan_for(
        facts.make_spec(**COMPRESSED, **spec), replace(cluster_facts, hosts=hosts, cluster=cluster)
    )


def planned_options(plan):
    """Return the Ceph options that the plan sets, also in the parts of combined steps."""
    options = {}
    for step in plan.steps:
        for part in getattr(step, "parts", (step,)):
            for setting in getattr(part, "settings", ()):
                options[setting.name] = setting.value
    return options


@pytest.mark.parametrize(
    "cluster_facts", [facts.healthy_cluster(), facts.empty_hosts("store-a", "store-b", "store-c")]
)
@pytest.mark.parametrize(
    ("version", "value"),
    [
        ("16.2.15", None),
        ("17.2.8", "force"),
        ("18.2.7", "force"),
        ("19.2.3", "force"),
        ("20.2.4", "force"),
    ],
)
def test_compression_is_only_set_for_releases_that_have_it(version, value, cluster_facts):
    assert (
        planned_options(plan_compression(version, cluster_facts)).get(COMPRESSION_OPTION) == value
    )


def test_the_notice_names_the_field():
    (notice,) = [
        notice
        for notice in plan_compression("16.2.15").notices
        if notice.code == "CompressionNotKnown"
    ]
    assert notice.message.startswith("spec.network.connections.compression.enabled: ")
    assert not [
        notice
        for notice in plan_compression("17.2.0").notices
        if notice.code == "CompressionNotKnown"
    ]


def test_an_option_named_in_ceph_config_is_set_in_any_case():
    plan = plan_compression("16.2.15", cephConfig={"global": {COMPRESSION_OPTION: "force"}})
    (step,) = [step for step in plan.steps if isinstance(step, ConfigStep)]
    assert COMPRESSION_OPTION in {setting.name for setting in step.settings}
