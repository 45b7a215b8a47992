"""`orchestrator run --watch` on a real host: it follows its manifest and ends properly.

The module `service` installs the orchestrator as a systemd service on a host.
"""

import json
import re
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.e2e import service
from tests.e2e.site import ROOT, VENV_BIN, Site, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

UNIT = ROOT / "deploy" / "systemd" / "orchestrator@.service"
FOLDER_OF_INIT = "/srv/ceph"


@pytest.fixture(scope="module")
def one_host_lab() -> Iterator[Site]:
    """Yield a lab with one host. It has the service, and what `init` wrote while it was empty."""
    with temporary_lab("watch", "--hosts", "1") as site:
        service.install(site, "ceph-1")
        service.provide_login(site, "ceph-1")
        service.init(site, "ceph-1", FOLDER_OF_INIT)
        yield site


class Watched:
    """A running `orchestrator run --watch`, and its manifest, which a test edits."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self.manifest = site.folder / "watched.yaml"
        self.log = site.folder / "watch.log"
        self.write()
        files = ("-f", str(self.manifest), "-i", str(site.inventory))
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [VENV_BIN / "orchestrator", "run", "--watch", "-o", "json", *files],
                env=site.environment(),
                stdout=log,
                stderr=subprocess.STDOUT,
            )

    def write(self, **options: str) -> None:
        """Write the manifest of a small cluster, with these options for its OSDs."""
        document = yaml.safe_load((ROOT / "examples" / "cluster.yaml").read_text())
        document["spec"] |= {"mon": {"count": 1}, "mgr": {"count": 1}}
        document["spec"]["cephConfig"]["osd"] |= options
        self.manifest.write_text(yaml.safe_dump(document))

    def events(self) -> list[dict[str, Any]]:
        """Return the JSON events that the process has printed so far."""
        lines = self.log.read_text().splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    def said(self) -> list[str]:
        """Return the messages of the watch loop itself, without the events of its runs."""
        return [event["message"] for event in self.events() if event["event"] == "watch"]

    def until(self, true: Callable[[], object], seconds: float = 400) -> None:
        """Wait until `true()` holds. Fail if the process ends or the time is up."""
        deadline = time.monotonic() + seconds
        while not true():
            assert self.process.poll() is None, self.log.read_text()
            assert time.monotonic() < deadline, self.log.read_text()
            time.sleep(0.5)

    def option(self, name: str) -> str:
        """Return the value that Ceph has for an option of the OSDs."""
        return str(self.site.ssh("ceph-1", "ceph", "config", "get", "osd", name)).strip()


@pytest.fixture(scope="module")
def running_watch(one_host_lab: Site) -> Iterator[Watched]:
    watch = Watched(one_host_lab)
    yield watch
    watch.process.kill()
    watch.process.wait()


def converged_messages(running_watch: Watched) -> list[str]:
    """Return one message for each pass that has converged so far."""
    return [text for text in running_watch.said() if re.search(r": converged, ", text)]


def test_a_manifest_that_changes_during_a_run_is_the_one_that_is_built(
    running_watch: Watched,
) -> None:
    running_watch.until(lambda: any(event.get("run") for event in running_watch.events()))
    running_watch.write(osd_max_scrubs="3")
    running_watch.until(lambda: converged_messages(running_watch))

    messages = running_watch.said()
    assert messages[0] == "the manifest changed; the run for what it said before is cut off"
    assert len(messages) == 2, messages
    assert running_watch.option("osd_max_scrubs") == "3"
    assert running_watch.site.ceph("status")["osdmap"]["num_up_osds"] == 2


def test_an_idle_watch_follows_its_manifest(running_watch: Watched) -> None:
    before = len(converged_messages(running_watch))
    running_watch.write(osd_max_scrubs="5")
    running_watch.until(lambda: len(converged_messages(running_watch)) > before)

    assert running_watch.option("osd_max_scrubs") == "5"
    report = json.loads(
        running_watch.site.orchestrator("status", "-o", "json", manifest=running_watch.manifest).out
    )
    assert report["status"]["phase"] == "Ready"


def test_a_broken_manifest_stops_nothing_and_sighup_looks_again(running_watch: Watched) -> None:
    """The watch survives invalid YAML, and SIGHUP makes it start another pass."""
    running_watch.manifest.write_text("spec: [")
    running_watch.until(lambda: running_watch.said()[-1].endswith("waiting for a change"))
    running_watch.write(osd_max_scrubs="5")
    before = len(converged_messages(running_watch))
    running_watch.until(lambda: len(converged_messages(running_watch)) > before)

    running_watch.process.send_signal(signal.SIGHUP)
    running_watch.until(lambda: len(converged_messages(running_watch)) > before + 1)


def test_sigterm_ends_it_in_order(running_watch: Watched) -> None:
    running_watch.process.send_signal(signal.SIGTERM)

    assert running_watch.process.wait(60) == 128 + signal.SIGTERM
    assert "Traceback" not in running_watch.log.read_text()


def test_systemd_understands_the_unit(one_host_lab: Site) -> None:
    unit = Path("/etc/systemd/system") / UNIT.name
    verified = f"systemd-analyze verify --man=no {unit.parent}/orchestrator@demo.service 2>&1"
    complaints = one_host_lab.ssh("ceph-1", verified).splitlines()
    assert not [line for line in complaints if "orchestrator" in line]  # others' units are not ours
    rated = one_host_lab.ssh("ceph-1", f"systemd-analyze security --no-pager --offline=true {unit}")
    exposure = re.search(r"Overall exposure level for \S+ ([\d.]+)", rated)
    assert exposure, rated
    assert float(exposure[1]) < 3.0, rated


@pytest.fixture(scope="module")
def installed_service(one_host_lab: Site, running_watch: Watched) -> Site:
    """Give the service the files of the cluster that the earlier tests have made."""
    running_watch.write(osd_max_scrubs="5")
    service.configure(one_host_lab, "ceph-1", running_watch.manifest)
    return one_host_lab


def until_said(site: Site, count: int, seconds: float = 180) -> str:
    """Wait until the service has logged "converged" `count` times, and return its log."""
    return eventually(
        lambda: service.read_journal(site, "ceph-1"),
        seconds,
        until=lambda journal: len(re.findall(r"converged", journal)) >= count,
        describe=str,
        pause=1,
    )


def test_the_service_starts_and_keeps_the_cluster(installed_service: Site) -> None:
    """The service must work as its own user and with all restrictions of its systemd unit."""
    installed_service.ssh("ceph-1", f"systemctl start {service.UNIT}")
    until_said(installed_service, 1)

    assert service.unit_property(installed_service, "ceph-1", "ActiveState") == "active"
    assert service.unit_property(installed_service, "ceph-1", "StatusText")
    process = service.unit_property(installed_service, "ceph-1", "MainPID")
    assert (
        installed_service.ssh("ceph-1", f"ps -o user:32= -p {process}").strip()
        == "ceph-orchestrator"
    )


def test_the_service_follows_its_manifest_and_looks_again_when_told(
    installed_service: Site, running_watch: Watched
) -> None:
    running_watch.write(osd_max_scrubs="4")
    path = "/etc/orchestrator/demo/cluster.yaml"
    service.replace_file(installed_service, "ceph-1", path, running_watch.manifest.read_text())
    until_said(installed_service, 2)
    assert running_watch.option("osd_max_scrubs") == "4"

    installed_service.ssh("ceph-1", f"systemctl reload {service.UNIT}")
    until_said(installed_service, 3)


def test_the_service_ends_in_order_and_is_no_failure(installed_service: Site) -> None:
    installed_service.ssh("ceph-1", f"systemctl stop {service.UNIT}")

    assert service.unit_property(installed_service, "ceph-1", "ActiveState") == "inactive"
    assert service.unit_property(installed_service, "ceph-1", "Result") == "success"
    assert "Traceback" not in service.read_journal(installed_service, "ceph-1")


def test_systemd_does_not_restart_the_service_for_a_wrong_manifest(installed_service: Site) -> None:
    service.replace_file(
        installed_service, "ceph-1", "/etc/orchestrator/demo/cluster.yaml", "spec: ["
    )
    installed_service.ssh("ceph-1", f"systemctl start {service.UNIT} || true")

    assert service.unit_property(installed_service, "ceph-1", "ActiveState") == "failed"
    assert service.unit_property(installed_service, "ceph-1", "ExecMainStatus") == "2"
    assert service.unit_property(installed_service, "ceph-1", "NRestarts") == "0"


def test_the_service_reads_the_folder_that_init_writes(
    installed_service: Site, running_watch: Watched
) -> None:
    site, folder = installed_service, "/etc/orchestrator/demo"
    converged = service.read_journal(site, "ceph-1").count("converged")
    running_watch.write(osd_max_scrubs="6")
    site.ssh(
        "ceph-1", f"rm -r {folder} && cp -a {FOLDER_OF_INIT} {folder} && rm {folder}/manifests/*"
    )
    manifest = running_watch.manifest.read_text()
    service.replace_file(site, "ceph-1", f"{folder}/manifests/cluster.yaml", manifest)

    site.ssh("ceph-1", f"systemctl start {service.UNIT}")

    until_said(site, converged + 1)
    assert running_watch.option("osd_max_scrubs") == "6"
