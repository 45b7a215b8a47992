"""Test how Rook's operator settings are read.

`applied(raw)` returns a CephCluster object as the settings change it.
"""

import pytest

from orchestrator.model import operator_settings
from orchestrator.model.operator_settings import OperatorSettings


def test_without_settings_all_defaults_apply():
    settings = operator_settings.read({})
    assert settings == OperatorSettings()
    assert settings.command_seconds == 15
    assert settings.non_default_fields == {}
    assert list(operator_settings.invalid_value_warnings({})) == []


def test_settings_reach_the_code_that_builds_objects():
    settings = operator_settings.read(
        {
            "ROOK_CEPH_ALLOW_LOOP_DEVICES": "true",
            "ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS": "40",
            "ROOK_ENFORCE_HOST_NETWORK": "true",
            "ROOK_REVISION_HISTORY_LIMIT": "3",
            "ROOK_CUSTOM_HOSTNAME_LABEL": "example.com/machine",
        }
    )
    assert (settings.allow_loop_devices, settings.command_seconds) == (True, 40)
    assert settings.non_default_fields == {
        "hostnameLabel": "example.com/machine",
        "revisionHistoryLimit": 3,
        "hostNetwork": True,
    }


def test_zero_revisions_are_a_valid_setting():
    assert operator_settings.read({"ROOK_REVISION_HISTORY_LIMIT": "0"}).revisions == 0


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS", "0"),
        ("ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS", "a while"),
        ("ROOK_REVISION_HISTORY_LIMIT", "-1"),
        ("ROOK_ENFORCE_HOST_NETWORK", "yes"),
        ("ROOK_CEPH_ALLOW_LOOP_DEVICES", "1"),
    ],
)
def test_invalid_values_are_replaced_by_the_default_and_reported(name, text):
    assert operator_settings.read({name: text}) == OperatorSettings()
    (warning,) = operator_settings.invalid_value_warnings({name: text})
    assert warning.startswith(f"{name} is '{text}'")


@pytest.mark.parametrize("network", [None, {}, {"hostNetwork": True}, {"provider": "multus"}])
def test_the_hosts_network_can_be_enforced_for_every_manifest(network):
    raw = {"metadata": {"name": "c"}, "spec": {"network": network, "mon": {"count": 3}}}
    enforced = OperatorSettings(on_host_network=True).applied(raw)
    assert enforced["spec"] == {"network": {"provider": "host"}, "mon": {"count": 3}}
    assert raw["spec"]["network"] == network
    assert OperatorSettings().applied(raw) == raw


@pytest.mark.parametrize("own", [False, True])
def test_the_hosts_network_is_enforced_even_if_sections_have_their_own_setting(own):
    exporter = {"port": 9000, "hostNetwork": own}
    spec = {"mgr": {"count": 2, "hostNetwork": own}, "monitoring": {"exporter": exporter}}
    enforced = OperatorSettings(on_host_network=True).applied({"spec": spec})
    assert enforced["spec"] == {
        "mgr": {"count": 2},
        "monitoring": {"exporter": {"port": 9000}},
        "network": {"provider": "host"},
    }
    assert exporter["hostNetwork"] is own


def test_the_hosts_network_is_enforced_even_if_sections_are_null():
    spec = {"mgr": None, "monitoring": {"exporter": None}, "network": None}
    enforced = OperatorSettings(on_host_network=True).applied({"spec": spec})
    assert enforced["spec"] == {**spec, "network": {"provider": "host"}}
