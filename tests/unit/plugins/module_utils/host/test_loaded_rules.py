"""Test whether Prometheus has loaded the rule files that packages and admins write."""

import json
import os
import time
from types import SimpleNamespace

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import records
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import addon_setup
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import (
    found_addons,
    loaded_rules,
)

ENTRY = {
    "name": "prometheus",
    "record": "hash",
    "unit": "ExecReload=/bin/kill -HUP $MAINPID\n",
    "probe": "http://localhost:9095/-/ready",
    **{key: {} for key in ("files", "given_files", "peers")},
    **dict.fromkeys(("packages", "check", "ports"), ()),
    "free_address": "",
}
NEWER = "was written after Prometheus last loaded its rules"
GONE = "is gone, and Prometheus still has its rules"


def metrics(loaded_at, *paths):
    groups = (f'prometheus_rule_group_rules{{rule_group="{path};a; b"}} 3\n' for path in paths)
    return (
        f"prometheus_config_last_reload_success_timestamp_seconds {loaded_at:.16e}\n"
        f"{''.join(groups)}"
    )


@pytest.fixture
def rules(tmp_path, monkeypatch):
    """Return the path of Ceph's rule file."""
    monkeypatch.setattr(loaded_rules.well_known, "PROMETHEUS_RULES", (f"{tmp_path}/*.yml",))
    path = tmp_path / "ceph.yml"
    path.write_text("groups: []")
    return path


@pytest.mark.parametrize(
    ("loaded_after", "now_after", "is_ours", "expected"),
    [
        pytest.param(0.01, 60, False, [], id="loaded in the same second"),
        pytest.param(-30, 60, False, [NEWER], id="replaced since"),
        pytest.param(-30, 60, True, [], id="our own file, which has a digest"),
        pytest.param(-90, -60, False, [], id="the clock was set back, so no reload would help"),
    ],
)
def test_a_file_is_compared_with_the_last_load(  # noqa: PLR0917
    rules, monkeypatch, loaded_after, now_after, is_ours, expected
):
    os.utime(rules, (0, 0))  # dpkg and rpm give a file the time of its build
    written = rules.stat().st_ctime
    monkeypatch.setattr(loaded_rules, "time", SimpleNamespace(time=lambda: written + now_after))

    problems = loaded_rules.unloaded(
        metrics(written + loaded_after, rules), [str(rules)] if is_ours else []
    )

    assert problems == [f"{rules} {text}" for text in expected]


def test_the_rules_of_a_removed_file_are_noticed(rules):
    text = metrics(time.time() + 1, rules, rules)
    rules.unlink()

    assert loaded_rules.unloaded(text, []) == [f"{rules} {GONE}"]


@pytest.mark.parametrize("text", ["", "<html>", metrics(0), metrics(1).replace("1.0", "x")])
@pytest.mark.usefixtures("rules")
def test_nothing_is_claimed_without_the_time_of_a_load(text):
    assert loaded_rules.unloaded(text, []) == []


@pytest.fixture
def prometheus(rules, tmp_path, monkeypatch):
    """Return a running Prometheus that we have set up. It has not loaded `rules` as they are."""
    server = SimpleNamespace(loaded_at=1.0, calls=[])
    server.addon = addon_setup.Addon(ENTRY, {"secrets": {}, "firewall": False, "descriptions": {}})
    unit = found_addons.unit("prometheus")

    def run(verb, *_units):
        server.calls.append(verb)
        if verb == "reload" and "groups" in yaml.safe_load(rules.read_text()):
            server.loaded_at = time.time()

    state = SimpleNamespace(active="active", enabled=True)
    properties = [{"Id": unit, "ActiveState": "active"}]
    monkeypatch.setattr(records, "FOLDER", tmp_path)
    monkeypatch.setattr(addon_setup, "_RELOAD_SECONDS", 0)
    monkeypatch.setattr(addon_setup.installation, "manager_name", lambda: "")
    monkeypatch.setattr(addon_setup.systemctl, "FOLDER", str(tmp_path))
    monkeypatch.setattr(addon_setup.systemctl, "run", run)
    monkeypatch.setattr(addon_setup.systemctl, "show", lambda _units: {unit: state})
    monkeypatch.setattr(addon_setup.systemctl, "journal_tail", lambda *_, **__: "bad YAML")
    monkeypatch.setattr(found_addons.unit_states, "properties", lambda _units: properties)
    monkeypatch.setattr(found_addons, "probe_url", lambda _url: "")
    monkeypatch.setattr(loaded_rules, "read_metrics", lambda _url: metrics(server.loaded_at))
    (tmp_path / unit).write_text(ENTRY["unit"])
    digests = {file.path: file.sha256 for file in server.addon.files()}
    stored = {"record": "hash", "files": digests, "probe": ENTRY["probe"]}
    (tmp_path / "addon.prometheus.json").write_text(json.dumps(stored))
    return server


def test_one_reload_ends_the_drift(prometheus, rules):
    assert found_addons.collect([])[0]["drifted"] == [f"{rules} {NEWER}"]
    assert not prometheus.addon.is_current()

    prometheus.addon.set_up()

    assert prometheus.calls == ["daemon-reload", "enable", "reload"]
    assert found_addons.collect([])[0]["drifted"] == []
    assert prometheus.addon.is_current()


def test_refused_rules_fail_the_step_and_keep_their_reason(prometheus, rules):
    rules.write_text("nonsense")

    with pytest.raises(addon_setup.HostError, match=r"(?s)keeps its former rules.*bad YAML"):
        prometheus.addon.set_up()

    (facts,) = found_addons.collect([])
    assert (facts["record"], facts["drifted"]) == ("hash", [f"{rules} {NEWER}"])
