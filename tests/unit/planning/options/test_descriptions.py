"""A line of the plan says which settings of a daemon differ.

A `record` is the hash of a daemon's settings. `config_hashes.hash_with_settings` returns that hash
as a string that also carries the settings as texts. `described` has the texts that the host stored
earlier. `stale` says why a pod is outdated, and `pod_settings` has the cluster's current and
previous settings.
"""

import json

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_description,
    found_daemons,
)

from orchestrator.ansible.arguments import unsafe
from orchestrator.model import deltas
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType
from orchestrator.planning.daemons.daemon_repair import needed_repair
from orchestrator.planning.options import config_hashes
from tests.fakes import facts


def update_reason(record, **daemon_fields):
    """Return why the plan updates an outdated MDS with these fields to the hash `record`."""
    daemon = facts.daemon(DaemonType.MDS, "a", record="old", **daemon_fields)
    host = facts.healthy_cluster().hosts["store-a"]
    return needed_repair(host, daemon, Directive(), record=record, fsid=None, mons=()).change.reason


@pytest.mark.parametrize(
    ("old", "new", "text"),
    [
        ({"port": 80}, {"port": 8080}, "port 8080, was 80"),
        ({}, {"resources": {"memory_limit": 2**31}}, "memory_limit 2.0 GiB, was unset"),
        ({"object": {"settings": {"labels": {"a": "b"}}}}, {}, "labels.a unset, was b"),
        ({"rgw_ldap_secret": "old"}, {"rgw_ldap_secret": "new"}, "rgw_ldap_secret (secret)"),
        (
            {"environment": {"GIVEN_SECRETS": "1"}},
            {"environment": {"GIVEN_SECRETS": "2"}},
            "certificate or credentials added, renewed or removed (secret)",
        ),
        (
            {"environment": {"GIVEN_SECRETS": "1"}, "tls": "default"},
            {"environment": {"GIVEN_SECRETS": "2"}},
            "certificate or credentials added, renewed or removed (secret); tls unset, was default",
        ),
        (
            {},
            {"environment": {"GIVEN_SECRETS": "1"}},
            "certificate or credentials added, renewed or removed (secret)",
        ),
        ({"environment": {"GIVEN_SECRETS": "1"}}, {}, "certificate or credentials unset"),
        ({"rgw_ldap_secret": "old"}, {}, "rgw_ldap_secret unset"),
    ],
)
def test_each_value_is_named_with_its_earlier_one(old, new, text):
    """The earlier value of a secret, here "old", must not be stored in clear text."""
    stored = config_hashes.hash_with_settings(id="a", **old).settings
    assert "old" not in stored.values()
    assert update_reason(config_hashes.hash_with_settings(id="a", **new), described=stored) == text


def test_a_daemon_of_an_earlier_release_has_the_same_hash_and_no_earlier_values():
    record = config_hashes.hash_with_settings(id="a", port=80)
    assert record == config_hashes.config_hash(id="a", port=80)
    assert update_reason(record) == "port 80 (earlier settings unknown)"


def test_a_pod_names_the_settings_of_the_cluster_that_differ():
    record = config_hashes.hash_with_settings(id="a")
    new_and_old = ({"priority": "high"}, {"priority": "low"})
    assert (
        update_reason(record, stale="it is old", pod_settings=new_and_old)
        == "priority high, was low"
    )
    assert update_reason(record, stale="it is old") == "it is old"


def test_the_settings_reach_the_host_and_come_back_without_changing_the_process(
    tmp_path, monkeypatch
):
    record = config_hashes.hash_with_settings(port=80)
    host_records = found_daemons.records
    variables = deltas.descriptions({"hosts": {"a": {"daemons": [{"record": record}]}}})
    ansible_variables = yaml.safe_load(yaml.safe_dump(unsafe.mark_strings(variables)))
    monkeypatch.setattr(host_records, "FOLDER", tmp_path)
    described = host_records.read("mds", "a").settings_to_store(record, ansible_variables)
    plain = daemon_description.Daemon("mds", "a", record, "ceph-mds", "/data")
    text = (
        daemon_description.Daemon(**{**vars(plain), "hashed_settings": described})
        .state_file()
        .content
    )
    host_records.state_file_path("mds", "a").write_text(text)

    assert host_records.read("mds", "a").settings_to_store(record, {}) == {"port": "80"}
    assert json.loads(text)["process"] == plain.restart_hash


def test_programs_get_the_stored_name_of_a_setting():
    """A difference keeps the setting's raw name, which only the text for people rewords."""
    name = "environment.GIVEN_SECRETS"
    assert [delta.name for delta in config_hashes.setting_deltas({name: "2"}, {name: "1"})] == [
        name
    ]


@pytest.mark.parametrize(
    ("port", "addition"), [(80, ""), (8080, "; it also gets new settings: port 8080, was 80")]
)
def test_an_upgrade_names_the_edit_that_comes_with_it(port, addition):
    before = config_hashes.hash_with_settings(id="a", port=80)
    fields = {"record": before, "described": before.settings, "version": "18.2.7"}
    daemon = facts.daemon(DaemonType.RGW, "a", **fields)
    host = facts.healthy_cluster().hosts["store-a"]
    record = config_hashes.hash_with_settings(id="a", port=port)

    repair = needed_repair(
        host, daemon, Directive(upgrade_to="20.2.4"), record=record, fsid=None, mons=()
    )

    assert repair.change.reason == f"from Ceph 18.2.7 to 20.2.4{addition}"


@pytest.mark.parametrize(
    ("name", "label"),
    [
        ("given_files.certificate.name", "Secret of the certificate"),
        ("gateway_secure_port", "RGW HTTPS port"),
        ("gateway_port of store-b", "RGW port of store-b"),
        ("rgw_frontends", "rgw_frontends"),
    ],
)
def test_a_stored_name_is_shown_in_the_words_of_users(name, label):
    text, (delta,) = config_hashes.compare(deltas.Description("new", {name: "2"}), {name: "1"})
    assert (text, delta.name) == (f"{label} 2, was 1", name)
