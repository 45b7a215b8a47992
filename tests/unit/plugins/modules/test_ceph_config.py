"""The module sets and removes options in the mons' configuration database."""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_config

DUMP = [
    {"section": "global", "mask": "", "name": "mon_cluster_log_file", "value": ""},
    {"section": "mon", "mask": "", "name": "mon_allow_pool_delete", "value": "true"},
    {"section": "osd", "mask": "class:hdd", "name": "osd_max_backfills", "value": "2"},
    {"section": "osd", "mask": "", "name": "osd_memory_target", "value": "4294967296"},
]


def module_settings(*entries: tuple[str, str, object]) -> list[dict[str, object]]:
    """Return the module's `settings` for entries of (section, name, value)."""
    return [{"section": section, "name": name, "value": value} for section, name, value in entries]


def test_equal_values_in_another_form_change_nothing(run_module, ceph) -> None:
    ceph.answers["config dump"] = DUMP
    wanted = module_settings(
        ("global", "mon_cluster_log_file", ""),
        ("mon", "mon allow pool delete", True),
        ("osd/class:hdd", "osd_max_backfills", 2),
        ("osd", "osd_memory_target", "4Gi"),
    )
    assert run_module(ceph_config, settings=wanted)["changed"] is False
    assert ceph.changes() == []


def test_settings_are_made_and_removed(run_module, ceph) -> None:
    ceph.answers["config dump"] = DUMP
    wanted = [
        *module_settings(("mon", "mon_allow_pool_delete", False), ("global", "log_to_file", "")),
        {"section": "osd", "name": "osd_memory_target", "state": "absent"},
        {"section": "osd", "name": "never_there", "state": "absent"},
    ]
    result = run_module(ceph_config, settings=wanted)
    assert ceph.changes() == [
        ("config set", {"who": "mon", "name": "mon_allow_pool_delete", "value": "false"}),
        ("config set", {"who": "global", "name": "log_to_file", "value": ""}),
        ("config rm", {"who": "osd", "name": "osd_memory_target"}),
    ]
    assert result["removed"] == [{"section": "osd", "name": "osd_memory_target"}]
    assert result["set"][1] == {"section": "global", "name": "log_to_file", "value": ""}


def test_the_last_of_two_equal_settings_counts(run_module, ceph) -> None:
    ceph.answers["config dump"] = DUMP
    wanted = module_settings(("mon", "x", "1"), ("mon", "x", "2"))
    run_module(ceph_config, settings=wanted)
    assert ceph.changes() == [("config set", {"who": "mon", "name": "x", "value": "2"})]


def test_check_mode_only_shows_the_changes(run_module, ceph) -> None:
    ceph.answers["config dump"] = DUMP
    result = run_module(ceph_config, check=True, settings=module_settings(("mon", "x", "1")))
    assert result["diff"] == {"before": {}, "after": {"mon x": "1"}}
    assert ceph.changes() == []


def test_nothing_is_asked_without_settings(run_module, ceph) -> None:
    assert run_module(ceph_config, settings=[])["changed"] is False
    assert ceph.sent == []


def test_a_refused_setting_is_named(run_module, ceph) -> None:
    ceph.answers["config dump"] = DUMP
    ceph.answers["config set"] = CephError(errno.EINVAL, "unrecognized config option 'x'")
    result = run_module(ceph_config, settings=module_settings(("mon", "x", "1")))
    assert result["msg"] == "x of mon: unrecognized config option 'x'"
    assert (result["errno"], result["failures"][0]["object"]) == (errno.EINVAL, "config mon/x")


def test_a_value_is_required(run_module, ceph) -> None:
    assert run_module(ceph_config, settings=[{"section": "mon", "name": "x"}])["failed"]
    assert ceph.sent == []


def test_check_mode_hides_a_password_before_the_cluster_exists(run_module, monkeypatch) -> None:
    monkeypatch.setattr(ceph_config.cluster, "lacks_connection_files", lambda: True)
    wanted = module_settings(("client", "rgw_keystone_admin_password", "sesame"))
    result = run_module(ceph_config, check=True, settings=wanted)
    assert result["changed"]
    assert "sesame" not in str((result["diff"], result["set"]))


def test_the_name_of_a_mgr_keeps_its_dashes():
    name = ceph_config._option_name("mgr/dashboard/node-1/server-addr")
    assert name == "mgr/dashboard/node-1/server_addr"


@pytest.mark.parametrize(
    ("name", "default", "sent_values"),
    [("mgr/m/x", True, ["true"]), ("mgr/m/x", "", [""]), ("mgr/m/x", 0, []), ("mgr/m/a/x", 9, [])],
)
def test_a_running_mgr_is_told_the_default_of_a_removed_option(
    run_module, ceph, name, default, sent_values
):
    """`config set` must send the default before the option is removed."""
    option = {"section": "mgr", "name": name}
    ceph.answers["config dump"] = [{**option, "value": "1"}]
    ceph.answers |= {"config help": {"default": default}, "version": {}}
    run_module(ceph_config, settings=[{**option, "state": "absent"}])
    assert [
        arguments["value"] for prefix, arguments in ceph.changes() if prefix == "config set"
    ] == sent_values
    assert ceph.changes()[-1][0] == "config rm"
