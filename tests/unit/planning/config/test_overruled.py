"""An option in a host's ceph.conf overrides the manifest, and the plan reports this."""

from dataclasses import replace

from orchestrator.model.facts import Setting
from orchestrator.planning.config import config
from tests.fakes import facts
from tests.fakes.plans import plan_for

SCRUBS = {"osd": {"osd_max_scrubs": "3"}}
APPLIED_SETTING = Setting(section="osd", name="osd_max_scrubs", value="3")


def facts_with_conf_sections(sections, *names, config=()):
    """Return a healthy cluster where the named hosts have `sections` in their ceph.conf."""
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(config=config)
    )
    hosts = [cluster_facts.hosts[f"store-{name}"] for name in names]
    return facts.with_changes(
        cluster_facts,
        *(replace(host, conf=replace(host.conf, sections=sections)) for host in hosts),
    )


def blockers(cluster_facts, wanted):
    """Return (code, message) of each blocker, given these facts and cephConfig `wanted`."""
    context = facts.planner_context(cluster_facts, cephConfig=wanted)
    return [(reason.code, reason.message) for reason in config.blocking_reasons(context)]


def test_the_plan_is_blocked_as_long_as_the_line_is_in_the_file():
    cluster_facts = facts_with_conf_sections(
        {"osd": {"osd_max_scrubs": "1"}}, "a", "b", config=(APPLIED_SETTING,)
    )
    text = (
        "ceph.conf on store-a, store-b sets osd_max_scrubs = 1 in [osd], which wins over the "
        "manifest's 3; remove it there, and start the daemons again"
    )

    assert blockers(cluster_facts, SCRUBS) == [("OverruledByFile", text)]
    plan = plan_for(facts.make_spec(mgr={"count": 2}, cephConfig=SCRUBS), cluster_facts)
    assert ("OverruledByFile", text) in [(reason.code, reason.message) for reason in plan.blocked]


def change_reasons(cluster_facts, wanted):
    """Return the reason of each change, given these facts and cephConfig `wanted`."""
    steps = config.steps(facts.planner_context(cluster_facts, cephConfig=wanted))
    return [change.reason for step in steps for change in step.changes]


def test_the_change_that_sets_the_option_mentions_the_file():
    assert change_reasons(
        facts_with_conf_sections({"osd": {"osd_max_scrubs": "1"}}, "a"), SCRUBS
    ) == ["3 instead of nothing; ceph.conf on store-a has 1, which wins"]
    assert change_reasons(
        facts_with_conf_sections({"global": {"osd_max_scrubs": "3"}}, "a"), SCRUBS
    ) == ["3 instead of nothing; ceph.conf on store-a has 3, already"]


def test_the_first_section_that_a_daemon_reads_counts():
    sections = {"osd.0": {"osd_max_scrubs": "3"}, "osd": {"osd_max_scrubs": "1"}}

    assert blockers(facts_with_conf_sections(sections, "a"), SCRUBS) == []
    ((_, text),) = blockers(facts_with_conf_sections(sections, "b"), SCRUBS)
    assert "store-b sets osd_max_scrubs = 1 in [osd]" in text


def test_equal_values_and_options_of_other_daemons_are_not_mentioned():
    memory = {"osd": {"osd_memory_target": "4Gi"}}

    assert (
        blockers(
            facts_with_conf_sections({"osd": {"osd_memory_target": "4294967296"}}, "a"), memory
        )
        == []
    )
    assert blockers(facts_with_conf_sections({"mds": {"osd_max_scrubs": "1"}}, "a"), SCRUBS) == []
    assert (
        blockers(facts_with_conf_sections({"osd": {"osd_max_backfills": "1"}}, "a"), SCRUBS) == []
    )


def test_the_sections_of_a_client_are_compared_too():
    wanted = {"client.rgw.x": {"rgw_enable_usage_log": "true"}}

    ((_, text),) = blockers(
        facts_with_conf_sections({"client.rgw.x": {"rgw_enable_usage_log": "false"}}, "a"), wanted
    )
    assert "in [client.rgw.x]" in text


def test_secrets_are_not_shown():
    digest = f"sha256:{'0' * 64}"
    wanted = {"client.rgw.x": {"rgw_keystone_admin_password": "marker"}}
    cluster_facts = facts_with_conf_sections(
        {"client": {"rgw_keystone_admin_password": digest}}, "a"
    )

    ((_, text),) = blockers(cluster_facts, wanted)

    assert "marker" not in text
    assert "sets rgw_keystone_admin_password = (secret) in [client]" in text
