"""Test that the facts about options and the dashboard show digests in place of secrets."""

import json
from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_view, owned

SENSITIVE_VALUE = "hunter2-4711"


def config_dump_entry(name, value, section="osd", mask=""):
    """Return one entry of `ceph config dump`."""
    return {"section": section, "mask": mask, "name": name, "value": value}


def value_in_facts(entry, record=None, secrets=()):
    """Return the value that the facts show for this entry.

    `record` lists the options that the orchestrator set. `secrets` has digests of secret values.
    """
    return config_view.describe_settings([entry], record, secrets)[0]["value"]


def test_a_plain_value_is_shown():
    assert value_in_facts(config_dump_entry("osd_max_backfills", "3")) == "3"


def test_a_secret_is_hidden_by_its_name_by_our_record_or_by_its_value():
    digest = owned.digest(SENSITIVE_VALUE)
    record = {"secrets": {"osd/class:ssd": {"x": {"given": digest, "stored": digest}}}}
    assert value_in_facts(config_dump_entry("smtp_password", SENSITIVE_VALUE)) == digest
    assert (
        value_in_facts(config_dump_entry("x", SENSITIVE_VALUE, mask="class:ssd"), record) == digest
    )
    assert value_in_facts(config_dump_entry("x", SENSITIVE_VALUE), secrets={digest}) == digest
    assert value_in_facts(config_dump_entry("x", "9", mask="class:hdd"), record) == "9"


def test_the_dashboards_users_are_shown_without_passwords():
    stored_dashboard = {
        "certificate": True,
        "accounts": {"users": {"admin": {"password": "$2b$12$hash"}}},
        "login": {"username": "admin", "password": SENSITIVE_VALUE},
    }
    dashboard_facts = config_view.describe_dashboard(stored_dashboard)
    assert dashboard_facts == {
        "certificate": True,
        "users": ["admin"],
        "password": owned.digest(SENSITIVE_VALUE),
    }
    assert "$2b" not in json.dumps(dashboard_facts)


def test_a_new_dashboard_is_empty():
    stored_dashboard = {"certificate": False, "accounts": None, "login": None}
    assert config_view.describe_dashboard(stored_dashboard) == {
        "certificate": False,
        "users": [],
        "password": "",
    }
    assert config_view.describe_dashboard(None) is None


def test_only_mons_are_asked_and_only_while_the_dashboard_is_on():
    commands = []

    class Client:
        def command(self, prefix, **arguments):
            commands.append((prefix, arguments["key"]))
            return {"users": {}} if prefix == "config-key get" else {}

    assert config_view.read_dashboard(Client(), {"modules": ["prometheus"]}) is None
    assert commands == []
    assert config_view.read_dashboard(Client(), {"modules": ["dashboard"], "active_name": "a"})
    assert commands == [
        ("config-key exists", "mgr/dashboard/crt"),
        ("config-key dump", "mgr/dashboard/crt"),
        ("config-key get", "mgr/dashboard/accessdb_v2"),
        ("config-key get", "ceph-orchestrator/dashboard"),
    ]


@pytest.mark.parametrize(
    ("url", "served"),
    [
        ("https://192.0.2.1:8443/", "the old one"),
        ("https://[2001:db8::1]/", "the old one"),
        ("https://192.0.2.9:8443/", "the stored one"),  # it does not answer
        ("http://192.0.2.1:8443/", "the stored one"),
        ("https://192.0.2.1:port/", "the stored one"),
        ("", "the stored one"),
    ],
)
def test_the_dashboard_serves_a_stored_certificate_only_after_a_restart(monkeypatch, url, served):
    answers = dict.fromkeys([("192.0.2.1", 8443), ("2001:db8::1", 443)], "the old one")
    monkeypatch.setattr(config_view.probes, "certificate_at", lambda *at: answers.get(at, ""))
    monkeypatch.setattr(config_view.certificates, "first_in", str)
    client = mock.Mock()
    client.command = lambda prefix, key: {key: "the stored one"} if "dump" in prefix else {}

    state = config_view.read_dashboard(
        client, {"modules": ["dashboard"], "services": {"dashboard": url}}
    )

    assert config_view.describe_dashboard(state)["served"] == served


@pytest.mark.parametrize(
    ("active", "standby", "has_its_own", "served"),
    [
        ("stored", "stored", False, ("stored", None)),
        ("stored", "old", False, ("stored", ["old"])),
        ("stored", "old", True, ("stored", None)),
        ("old", "stored", False, ("old", ["stored"])),
        ("", "old", False, ("stored", ["old"])),
        ("stored", "", False, ("stored", None)),
    ],
)
def test_the_certificates_of_standbys_are_told_apart(
    monkeypatch, active, standby, has_its_own, served
):
    monkeypatch.setattr(
        config_view.config_keys, "exists", lambda _, key: has_its_own or "/b/" not in key
    )
    presented = {"192.0.2.1": active, "192.0.2.2": standby, "192.0.2.3": "of a former mgr"}
    monkeypatch.setattr(config_view.probes, "certificate_at", lambda address, _: presented[address])
    monkeypatch.setattr(config_view.certificates, "first_in", str)
    answers = {
        "config-key dump": {"mgr/dashboard/crt": "stored"},
        "mgr metadata": [{"name": "c", "addr": "192.0.2.3"}, {"name": "b", "addr": "192.0.2.2"}],
    }
    client = mock.Mock(command=lambda prefix, **_: answers.get(prefix, {}))
    mgr_dump = {
        "modules": ["dashboard"],
        "services": {"dashboard": "https://192.0.2.1:8443/"},
        "standbys": [{"name": "b"}],
    }

    state = config_view.read_dashboard(client, mgr_dump)

    described = config_view.describe_dashboard(state)
    assert (described["served"], described.get("served_by_standbys")) == served
