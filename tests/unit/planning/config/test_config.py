"""Test which options in the mons' configuration database are set or left alone.

`Owned` lists the options that the orchestrator has set. A "gentle move" rebalances data at a set
pace. Its record `move/current` lists the options that it has changed for that time.
"""

import pytest

from orchestrator.model.facts import Owned, Setting
from orchestrator.planning.config import config
from tests.fakes import facts

NETWORKS = {"addressRanges": {"public": ["192.0.2.0/24", "198.51.100.0/24"]}}


def setting_tuples(found):
    """Return (section, name, value) for each of the settings `found`."""
    return [(setting.section, setting.name, setting.value) for setting in found]


def config_steps(ceph_config, *present, **view):
    """Return the steps for this `cephConfig`, if the mons have the settings `present`."""
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(config=present, **view)
    )
    return list(config.steps(facts.planner_context(cluster_facts, cephConfig=ceph_config)))


def test_the_manifest_sets_networks_and_ceph_config_and_ceph_config_wins():
    spec = facts.make_spec(
        network=NETWORKS,
        cephConfig={
            "osd": {"osd memory-target": "4G"},
            "global": {"public_network": "10.0.0.0/8"},
        },
    )

    assert setting_tuples(config.settings_from_spec(spec)) == [
        ("global", "public_network", "10.0.0.0/8"),
        ("osd", "osd_memory_target", "4G"),
    ]


def test_a_new_cluster_gets_rooks_defaults_where_the_manifest_says_nothing():
    spec = facts.make_spec(
        network=NETWORKS, cephConfig={"global": {"mon_allow_pool_size_one": "false"}}
    )

    assert setting_tuples(config.for_new_cluster(spec)) == [
        ("global", "auth_allow_insecure_global_id_reclaim", "false"),
        ("global", "mon_allow_pool_delete", "true"),
        ("global", "mon_allow_pool_size_one", "false"),
        ("global", "public_network", "192.0.2.0/24,198.51.100.0/24"),
    ]


def test_an_existing_cluster_does_not_get_rooks_defaults():
    assert config_steps({}) == []


def test_all_differences_are_set_in_one_step_that_shows_both_values():
    present = (
        Setting(section="mon", name="mon_data_avail_warn", value="30"),
        Setting(section="osd", name="osd_memory_target", value="4294967296"),
        Setting(section="osd", name="osd_max_backfills", value="1", mask="class:ssd"),
    )
    wanted = {
        "mon": {"mon_data_avail_warn": "5"},
        "osd": {"osd_memory_target": "4G"},
        "osd/class:ssd": {"osd_max_backfills": "1"},
        "mgr": {"mgr/balancer/mode": "upmap"},
    }

    (step,) = config_steps(wanted, *present)

    assert setting_tuples(step.settings) == [
        ("mgr", "mgr/balancer/mode", "upmap"),
        ("mon", "mon_data_avail_warn", "5"),
    ]
    assert [(change.action, change.subject, change.reason) for change in step.changes] == [
        ("set", "config mgr/mgr/balancer/mode", "upmap instead of nothing"),
        ("set", "config mon/mon_data_avail_warn", "5 instead of 30"),
    ]
    assert step.admin_host == "store-a"


def test_a_secret_is_compared_by_its_digest_and_never_shown():
    old = Setting(section="client", name="rgw_keystone_admin_password", value=f"sha256:{'0' * 64}")

    (step,) = config_steps({"client": {"rgw_keystone_admin_password": "hunter2"}}, old)

    assert step.changes[0].reason == "(secret) instead of (secret)"
    assert step.settings[0].value == "hunter2"


@pytest.mark.parametrize("cluster", [None, facts.ceph_state(unanswered=("config",))])
def test_options_are_not_set_while_ceph_does_not_tell_them(cluster):
    cluster_facts = facts.with_changes(facts.healthy_cluster(), cluster=cluster)
    context = facts.planner_context(cluster_facts, cephConfig={"mon": {"mon_data_avail_warn": "5"}})

    assert list(config.steps(context)) == []


def test_the_balancer_stays_off_while_a_gentle_move_has_borrowed_it():
    wanted = {"mgr": {"mgr/balancer/active": "true"}}
    off = Setting(section="mgr", name="mgr/balancer/active", value="false")
    move = {"move/current": {"options": {"mgr/mgr/balancer/active": "true"}}}

    assert config_steps(wanted, off, owned=Owned(settings=wanted)) != []
    assert config_steps(wanted, off, owned=Owned(settings=wanted), intents=move) == []


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"mon backup interval": "1h"}, [("mon", "mon_backup_path", "$mon_data/backups")]),
        (
            {"mon_backup_interval": "1h", "mon_backup_path": "/own"},
            [("global", "mon_backup_path", "/own")],
        ),
        ({}, []),
    ],
)
def test_the_backups_of_a_mon_go_into_its_data_folder(options, expected):
    options_to_set = setting_tuples(
        config.settings_from_spec(facts.make_spec(cephConfig={"global": options}))
    )
    assert [setting for setting in options_to_set if setting[1] == "mon_backup_path"] == expected
