"""`site.yml` makes a cluster without the Python package, and the orchestrator takes it over later.

The playbook runs from the built collection, with the oldest supported ansible-core. The
orchestrator runs from this clone.

`plan` exits with 0 if there is nothing to do, and with 10 if changes are pending.
"""

import json
import re
from collections.abc import Iterator

import pytest

from tests.e2e.site import ROOT, Site, assert_succeeded, temporary_lab
from tests.e2e.web import wait_for_mgr_service_url, wait_for_response
from tests.packaging.conftest import VENV_BIN, Environment, create_environment, run_command
from tests.packaging.test_floors import FLOORS
from tests.waiting import eventually

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def one_host_lab() -> Iterator[Site]:
    """Yield a lab with one host and two disks."""
    with temporary_lab("lone", "--hosts", "1") as site:
        yield site


class Alone:
    """Runs the installed collection with `ansible-playbook` of the oldest ansible-core."""

    def __init__(self, core: Environment, site: Site) -> None:
        self._core = core
        self._inventory = site.inventory
        install = ("collection", "install", "--offline", "-p", core.home / "collections")
        run_command(
            VENV_BIN / "ansible-galaxy", "collection", "build", "--output-path", core.home, cwd=ROOT
        )
        (artifact,) = core.home.glob("*.tar.gz")
        core.run("ansible-galaxy", *install, artifact)

    def site(self, *words: str) -> str:
        """Run the playbook `site`, and return its output."""
        env = {
            "ANSIBLE_COLLECTIONS_PATH": str(self._core.home / "collections"),
            "ANSIBLE_NOCOLOR": "1",
        }
        play = ("-i", self._inventory, "ceph_orchestrator.ceph.site", *words)
        return self._core.run("ansible-playbook", *play, **env).stdout


@pytest.fixture(scope="module")
def standalone_collection(one_host_lab: Site, tmp_path_factory: pytest.TempPathFactory) -> Alone:
    """Install the collection beside the oldest supported ansible-core."""
    core = create_environment(tmp_path_factory.mktemp("oldest"))
    core.install(f"ansible-core=={FLOORS['ansible-core']}")
    return Alone(core, one_host_lab)


def changed_task_counts(text: str) -> list[str]:
    """Return the number of changed tasks of each host, from a playbook's recap."""
    return re.findall(r"changed=(\d+)", text)


def test_check_mode_on_an_empty_host_fails_nothing_and_makes_nothing(
    one_host_lab: Site, standalone_collection: Alone
) -> None:
    listing = "find /etc/ceph /var/lib/ceph /etc/systemd/system /var/lib/ceph-orchestrator"
    before = one_host_lab.ssh("ceph-1", f"{listing} 2>&1 || true")
    standalone_collection.site("--check")
    assert one_host_lab.ssh("ceph-1", f"{listing} 2>&1 || true") == before


def test_site_makes_a_cluster_and_then_changes_nothing(
    one_host_lab: Site, standalone_collection: Alone
) -> None:
    standalone_collection.site()
    status = one_host_lab.ceph("status")
    assert status["quorum_names"] == ["a"]
    assert status["osdmap"]["num_up_osds"] == 2
    assert changed_task_counts(standalone_collection.site()) == ["0"]


def test_the_orchestrator_takes_it_over_without_a_restart(one_host_lab: Site) -> None:
    limits = {"limits": {"memory": "3Gi"}}
    spec = {"mon": {"count": 1}, "mgr": {"count": 1}, "resources": {"mgr": limits}}
    manifest = one_host_lab.write_manifest_with("lone", **spec)
    pids = "systemctl show 'ceph-*@*' --property=Id,MainPID"
    before = one_host_lab.ssh("ceph-1", pids)
    planned = one_host_lab.orchestrator("plan", "-o", "json", manifest=manifest)
    assert planned.code == 10, planned.text
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    created = {change["subject"] for change in changes if change["action"] == "create"}
    assert created <= {"crash"}, changes
    assert {change["action"] for change in changes} <= {"create", "update", "set", "mute"}, changes
    assert_succeeded(one_host_lab.orchestrator("run", manifest=manifest))
    assert one_host_lab.orchestrator("plan", manifest=manifest).code == 0
    assert one_host_lab.ssh("ceph-1", pids) == before
    assert changed_task_counts(assert_succeeded(one_host_lab.playbook("site.yml"))) == ["0"]
    limit = one_host_lab.ssh("ceph-1", "systemctl", "show", "-p", "MemoryMax", "ceph-mgr@a")
    assert limit.strip() == "MemoryMax=3221225472"
    assert one_host_lab.orchestrator("plan", manifest=manifest).code == 0


def until_another(site: Site, failed: str) -> None:
    """Wait until a mgr other than `failed` is active."""
    eventually(
        lambda: site.ceph("mgr", "dump")["active_name"],
        60,
        until=lambda name: name not in ("", failed),
        pause=0.5,
    )


def test_two_mgrs_of_one_host_serve_at_ports_of_their_own(one_host_lab: Site) -> None:
    """Two mgrs on the same host must listen on different ports.

    The dashboard runs without TLS, with a port from the manifest and a generated password.
    """
    ports = {"a": ("9283", "8080"), "b": ("9284", "8081")}
    manifest = one_host_lab.write_manifest_with(
        "two-mgrs",
        mon={"count": 1},
        mgr={"count": 2, "allowMultiplePerNode": True},
        dashboard={"enabled": True, "ssl": False, "port": 8080},
    )
    assert_succeeded(one_host_lab.orchestrator("run", "--timeout", "300", manifest=manifest))
    assert one_host_lab.orchestrator("plan", manifest=manifest).code == 0
    active_mgrs = []
    for _ in range(2):
        active = str(one_host_lab.ceph("mgr", "dump")["active_name"])
        active_mgrs.append(active)
        metrics_port, dashboard_port = ports[active]
        assert "ceph_health_status" in wait_for_response(
            wait_for_mgr_service_url(one_host_lab, "prometheus", f"http://.*:{metrics_port}/")
            + "metrics"
        )
        url = wait_for_mgr_service_url(one_host_lab, "dashboard", f"http://.*:{dashboard_port}/")
        login = json.loads(
            one_host_lab.ssh("ceph-1", "ceph config-key get ceph-orchestrator/dashboard")
        )
        assert json.loads(wait_for_response(f"{url}api/auth", login))["username"] == "admin"
        assert "MGR_MODULE_ERROR" not in one_host_lab.ceph("status")["health"]["checks"]
        assert one_host_lab.orchestrator("plan", manifest=manifest).code == 0
        one_host_lab.ssh("ceph-1", "ceph", "mgr", "fail", active)
        until_another(one_host_lab, active)
    assert sorted(active_mgrs) == ["a", "b"]
    for path in one_host_lab.state.rglob("*"):
        if path.is_file():
            assert login["password"] not in path.read_text(errors="replace"), path
