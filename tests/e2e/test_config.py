"""Mgr modules, options, secrets and mutes are set on a real cluster, and removed again.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `plan` exits with 0 if there is nothing to do, and with 10 if changes are
pending.
"""

import json
import re
import shlex
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml

from tests.e2e.site import VENV_BIN, Site, assert_succeeded, run_command
from tests.e2e.web import wait_for_mgr_service_url, wait_for_response
from tests.waiting import eventually

pytestmark = [pytest.mark.usefixtures("initial_run"), pytest.mark.long]

MARKER = "secret-marker-4711.example"
PASSWORD = "Given-marker-4712"  # noqa: S105 - of a throw-away cluster
IN_A_FILE = "file-marker-4713.example"
SECRETS = {
    "dns": {"name": MARKER},
    "website": {"name": "{{ lookup('ansible.builtin.file', inventory_dir ~ '/website') }}"},
    "rook-ceph-dashboard-password": {"password": PASSWORD},
}
# The secret values, which may appear in no output, log or command line.
HIDDEN = (MARKER, PASSWORD, IN_A_FILE)
RATIOS = {"nearFullRatio": 0.7, "fullRatio": 0.96}
# Two muted health checks. The site's own manifest mutes KEPT_MUTE too, so that mute stays.
CODE, KEPT_MUTE = "OSDMAP_FLAGS", "RECENT_MGR_MODULE_CRASH"


def storage_section(site: Site) -> dict[str, Any]:
    """Return the storage section of the site's own manifest."""
    return dict(yaml.safe_load(site.manifest.read_text())["spec"]["storage"])


def extra_spec_fields(site: Site) -> dict[str, Any]:
    """Return the spec fields that the tests add to the site's manifest."""
    dashboard = {"enabled": site.ceph_major == "20", "ssl": True, "urlPrefix": "/ceph"}
    return {
        "cephConfig": {
            "global": {"mon_data_avail_warn": "1"},
            "osd": {
                "osd_memory_target": "939524096",
                "osd_mclock_skip_benchmark": "true",
                "osd_max_scrubs": "2",
            },
        },
        "cephConfigFromSecret": {
            "client": {
                "rgw_dns_name": {"name": "dns", "key": "name"},
                "rgw_dns_s3website_name": {"name": "website", "key": "name"},
            }
        },
        "dashboard": dashboard,
        "healthCheck": {
            "muteHealthWarning": {code: {"policy": "mute"} for code in (CODE, KEPT_MUTE)}
        },
        "monitoring": {"port": 9998, "interval": "20s"},
        "storage": {**storage_section(site), **RATIOS},
    }


@pytest.fixture(scope="module")
def vault(site: Site) -> Path:
    """Write an inventory whose secrets are encrypted with Ansible Vault."""
    password, secrets = site.folder / "vault-password", site.folder / "secrets.yml"
    password.write_text("a password of the vault\n")
    (site.folder / "website").write_text(f"{IN_A_FILE}\n")
    secrets.write_text(json.dumps({"all": {"vars": {"ceph_secrets": SECRETS}}}))
    vault = ["--vault-password-file", str(password), str(secrets)]
    assert_succeeded(run_command([str(VENV_BIN / "ansible-vault"), "encrypt", *vault]))
    assert MARKER not in secrets.read_text()
    return secrets


@pytest.fixture
def vault_options(site: Site, vault: Path, monkeypatch: pytest.MonkeyPatch) -> tuple[str, ...]:
    """Return the options that add the encrypted inventory, and let Ansible find its password."""
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", str(site.folder / "vault-password"))
    return ("-i", str(vault))


@contextmanager
def watching_command_lines(texts: tuple[str, ...]) -> Iterator[list[str]]:
    """Collect each of `texts` that appears in a command line, locally or on the lab hosts."""
    leaked: list[str] = []
    over = threading.Event()

    def watch() -> None:
        while not over.wait(0.2):
            for path in Path("/proc").glob("[0-9]*/cmdline"):
                try:
                    line = path.read_bytes().decode(errors="replace")
                except OSError:
                    continue
                leaked.extend(text for text in texts if text in line)

    thread = threading.Thread(target=watch)
    thread.start()
    try:
        yield leaked
    finally:
        over.set()
        thread.join()


def option_value(site: Site, who: str, name: str) -> str:
    """Return the value of a Ceph option for the daemon or section `who`."""
    return site.ssh("ceph-1", "ceph", "config", "get", who, name).strip()


def muted_codes(site: Site) -> set[str]:
    """Return the codes of the muted health checks."""
    return {mute["code"] for mute in site.ceph("status")["health"]["mutes"]}


def full_ratios(site: Site) -> tuple[float, ...]:
    """Return the nearfull, backfillfull and full ratios of the OSD map."""
    osd_map = site.ceph("osd", "dump")
    kinds = ("nearfull", "backfillfull", "full")
    return tuple(round(osd_map[f"{kind}_ratio"], 6) for kind in kinds)


def daemon_pids(site: Site) -> list[str]:
    """Return the pids of all mons and OSDs. Changing an option must not restart them."""
    query = "systemctl show 'ceph-mon@*' 'ceph-osd@*' --property=Id,MainPID"
    return [site.ssh(host, query) for host in ("ceph-1", "ceph-2", "ceph-3")]


def test_wishes_of_the_manifest_are_planned_and_set(
    site: Site, vault_options: tuple[str, ...]
) -> None:
    site.ssh("ceph-1", "ceph", "config", "set", "osd", "osd_scrub_sleep", "0.5")
    manifest = site.write_manifest_with("config", **extra_spec_fields(site))
    planned = site.orchestrator("plan", *vault_options, manifest=manifest)
    assert planned.code == 10, planned.text
    assert "config osd/osd_max_scrubs" in planned.out
    assert "mgr module prometheus" in planned.out
    assert re.search(r"nearfull ratio of OSDs .*0\.7 instead of 0\.85", planned.out)
    assert re.search(r"config client/rgw_dns_name .*\(secret\) instead", planned.out)
    started = daemon_pids(site)
    with watching_command_lines(HIDDEN) as leaked:
        done = site.orchestrator("run", "--timeout", "300", *vault_options, manifest=manifest)
    assert_succeeded(done)
    assert leaked == []
    assert daemon_pids(site) == started
    again = site.plan_when_unblocked(*vault_options, manifest=manifest)
    assert (again.code, again.out.strip()) == (0, "rook-ceph/demo: nothing to do")
    assert option_value(site, "osd", "osd_max_scrubs") == "2"
    assert option_value(site, "client.rgw.x", "rgw_dns_name") == MARKER
    assert option_value(site, "client.rgw.x", "rgw_dns_s3website_name") == IN_A_FILE
    assert muted_codes(site) == {CODE, KEPT_MUTE}
    assert full_ratios(site) == (0.7, 0.9, 0.96)
    for text in (planned.text, done.text, again.text):
        assert not [secret for secret in HIDDEN if secret in text]


def test_metrics_are_served_at_the_wanted_port(site: Site) -> None:
    url = wait_for_mgr_service_url(site, "prometheus", r"http://.*:9998/")
    assert "ceph_health_status" in wait_for_response(f"{url}metrics")
    assert float(option_value(site, "mgr", "mgr/prometheus/scrape_interval")) == 20


def test_the_dashboard_lets_its_admin_in(site: Site) -> None:
    if site.ceph_major != "20":
        pytest.skip("the lab's hosts with Ceph 16 have no dashboard")
    url = wait_for_mgr_service_url(site, "dashboard", r"https://.*:8443/ceph/")
    assert "<html" in wait_for_response(url).lower()
    place = urlsplit(url)
    shown = ssl.get_server_certificate((str(place.hostname), place.port or 0))
    stored = site.ssh("ceph-1", "ceph", "config-key", "get", "mgr/dashboard/crt")
    assert shown.split() == stored.split()
    login = {"username": "admin", "password": PASSWORD}
    assert json.loads(wait_for_response(f"{url}api/auth", login))["username"] == "admin"
    kept = json.loads(
        site.ssh("ceph-1", "ceph", "config-key", "get", "ceph-orchestrator/dashboard")
    )
    assert kept == login


def test_no_secret_is_left_in_state_or_logs(site: Site) -> None:
    for path in site.state.rglob("*"):
        if path.is_file():
            text = path.read_bytes().decode(errors="replace")
            assert not [secret for secret in HIDDEN if secret in text], path
    for host in ("ceph-1", "ceph-2", "ceph-3"):
        logs = site.ssh(host, "find /var/log/ceph -name '*.log' | xargs cat; journalctl --no-pager")
        assert not [secret for secret in HIDDEN if secret in logs]


def test_an_empty_workstation_removes_only_our_own_settings(
    site: Site, tmp_path: Path, vault_options: tuple[str, ...]
) -> None:
    empty = {**site.environment(), "XDG_STATE_HOME": str(tmp_path)}
    files = ["-f", str(site.manifest), "-i", str(site.inventory), *vault_options]
    planned = run_command([str(VENV_BIN / "orchestrator"), "plan", *files], env=empty)
    assert planned.code == 10, planned.text
    unset = set(re.findall(r"unset +config (\S+)", planned.out))
    assert {"osd/osd_max_scrubs", "client/rgw_dns_name", "mgr/mgr/prometheus/server_port"} <= unset
    assert not any("osd_scrub_sleep" in name for name in unset)
    assert f"health {CODE}" in planned.out
    assert_succeeded(
        run_command([str(VENV_BIN / "orchestrator"), "run", "--timeout", "300", *files], env=empty)
    )
    eventually(lambda: "dashboard" not in site.ceph("mgr", "services"), 300, pause=1)
    # A standby mgr restarts when modules change. The run on the first workstation only waits for
    # that mgr and changes nothing.
    again = assert_succeeded(site.orchestrator("run", "--timeout", "120", "--output", "json"))
    assert json.loads(again.splitlines()[-1])["steps"] == []
    assert site.plan_when_unblocked().code == 0
    assert option_value(site, "osd", "osd_max_scrubs") != "2"
    assert float(option_value(site, "osd", "osd_scrub_sleep")) == 0.5
    assert muted_codes(site) == {KEPT_MUTE}
    assert full_ratios(site) == (0.85, 0.9, 0.95)
    wait_for_mgr_service_url(site, "prometheus", r"http://.*:9283/")
    assert "dashboard" not in site.ceph("mgr", "services")
    site.ssh("ceph-1", "ceph", "config", "rm", "osd", "osd_scrub_sleep")


def test_a_running_mgr_forgets_an_option_that_leaves_the_manifest(site: Site) -> None:
    config = yaml.safe_load(site.manifest.read_text())["spec"]["cephConfig"]
    config["mgr"] = {"mgr/balancer/pool_ids": "1"}
    assert_succeeded(
        site.orchestrator("run", manifest=site.write_manifest_with("pools", cephConfig=config))
    )
    eventually(lambda: site.ssh("ceph-1", "ceph balancer pool ls").strip(), 30)
    assert_succeeded(site.orchestrator("run"))
    eventually(lambda: not site.ssh("ceph-1", "ceph balancer pool ls").strip(), 30)


def test_a_refused_option_holds_up_no_other_setting(site: Site) -> None:
    config = yaml.safe_load(site.manifest.read_text())["spec"]["cephConfig"]
    config["mon"] = {"mon_no_such_option": "1"}
    manifest = site.write_manifest_with(
        "typo",
        cephConfig=config,
        healthCheck=extra_spec_fields(site)["healthCheck"],
        storage={**storage_section(site), **RATIOS},
    )

    result = site.orchestrator("run", manifest=manifest)

    assert result.code == 1, result.text
    assert "unrecognized config option 'mon_no_such_option'" in result.text
    assert CODE in muted_codes(site)
    assert full_ratios(site)[0] == RATIOS["nearFullRatio"]
    assert_succeeded(site.orchestrator("run"))


def test_a_module_that_is_newer_than_the_mgrs_is_turned_on(site: Site) -> None:
    folder, hosts = "/usr/share/ceph/mgr/latecomer", ("ceph-1", "ceph-2", "ceph-3")
    source = (
        "from mgr_module import MgrModule\n"
        "class Module(MgrModule):\n"
        "    def serve(self): self.set_uri('http://latecomer.test/')\n"
    )
    for host in hosts:
        site.ssh(host, f"mkdir {folder}; echo 'from .module import Module' >{folder}/__init__.py")
        site.ssh(host, f"echo {shlex.quote(source)} >{folder}/module.py")
    mgr = yaml.safe_load(site.manifest.read_text())["spec"].get("mgr", {})
    mgr["modules"] = [*mgr.get("modules", ()), {"name": "latecomer", "enabled": True}]

    result = site.orchestrator("run", manifest=site.write_manifest_with("latecomer", mgr=mgr))

    assert_succeeded(result)
    assert "UnknownMgrModule" not in result.text
    eventually(lambda: "latecomer" in site.ceph("mgr", "services"), 60)
    assert_succeeded(site.orchestrator("run"))
    assert "latecomer" not in site.ceph("mgr", "dump")["modules"]
    for host in hosts:
        site.ssh(host, f"rm -r {folder}")


def test_a_refused_module_fails_the_run_and_a_stopped_mgr_still_starts(site: Site) -> None:
    """Only the active mgr has the module. One whose `can_run` is False would not be planned."""
    folder = "/usr/share/ceph/mgr/loner"
    source = "from mgr_module import MgrModule\nclass Module(MgrModule): pass\n"
    restart = "systemctl reset-failed ceph-mgr@a; systemctl restart ceph-mgr@a"
    mgr = yaml.safe_load(site.manifest.read_text())["spec"].get("mgr", {})
    mgr["modules"] = [*mgr.get("modules", ()), {"name": "loner", "enabled": True}]

    def is_offered() -> bool:
        dump = site.ceph("mgr", "dump")
        return dump["available"] and "loner" in json.dumps(dump["available_modules"])

    try:
        site.ssh("ceph-2", "systemctl stop ceph-mgr@b")
        site.ssh(
            "ceph-1", f"mkdir {folder}; echo 'from .module import Module' >{folder}/__init__.py"
        )
        site.ssh("ceph-1", f"echo {shlex.quote(source)} >{folder}/module.py; {restart}")
        eventually(is_offered, 120, pause=1)

        result = site.orchestrator("run", manifest=site.write_manifest_with("loner", mgr=mgr))

        assert result.code == 1, result.text
        assert "all mgr daemons do not support module 'loner'" in result.text
        assert [standby["name"] for standby in site.ceph("mgr", "dump")["standbys"]] == ["b"]
    finally:
        site.ssh("ceph-1", f"rm -rf {folder}; {restart}")
        assert_succeeded(site.orchestrator("run"))
    site.assert_healthy_and_converged()
