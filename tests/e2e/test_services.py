"""Services on hosts, such as crash collectors and log rotation, and limits of daemons.

The fixture `site` is a lab of three hosts, and `initial_run` creates the cluster on them. A
finished command has `code`, `out`, `err`, and both outputs as `text`.
"""

import json
import time
from datetime import UTC, datetime, timedelta
from shlex import quote
from typing import Any

import pytest

from tests.e2e.site import Site, assert_succeeded
from tests.waiting import eventually

pytestmark = [pytest.mark.usefixtures("initial_run"), pytest.mark.long]

RULES = "/etc/logrotate.d/00-ceph-orchestrator"
TIMER = "ceph-orchestrator-logrotate.timer"
LIMITS = {"mgr": {"limits": {"memory": "3Gi", "cpu": "1500m"}}}
LOGS = {"enabled": True, "periodicity": "hourly", "maxLogSize": "10M"}
ROUNDS, SECONDS = 5, 60.0
TIMEOUT_SECONDS = 180.0


def handed_in(site: Site, host: str, entity: str) -> list[Any]:
    """Restart the crash collector, and return the daemon's crashes that Ceph knows.

    The collector scans when it starts, and then only every ten minutes. A slow host may
    need a second restart.
    """
    for _ in range(ROUNDS):
        site.ssh(host, "systemctl", "restart", "ceph-crash")
        until = time.monotonic() + SECONDS
        while time.monotonic() < until:
            crashes = [
                crash for crash in site.ceph("crash", "ls") if crash["entity_name"] == entity
            ]
            if crashes:
                return crashes
            time.sleep(1)
    raise AssertionError(site.ssh(host, "journalctl", "-u", "ceph-crash", "-n", "30", "--no-pager"))


def test_a_crash_is_handed_in_by_its_host(site: Site) -> None:
    """The crash collector on the host of a crashed OSD posts the report to Ceph."""
    site.wait_until_healthy()
    host = site.ceph("osd", "find", "0")["crush_location"]["host"]
    site.ssh(host, "pkill -SEGV -f '^[/a-z]*ceph-osd .*(--id |osd[.])0 '")

    assert len(handed_in(site, host, "osd.0")) == 1
    assert site.ssh(host, "ls", "/var/lib/ceph/crash/posted").strip()
    eventually(
        lambda: site.ceph("status")["health"]["checks"],
        SECONDS,
        until=lambda checks: "RECENT_CRASH" in checks,
        pause=1,
    )
    site.ssh("ceph-1", "ceph", "crash", "archive-all")
    site.wait_until_healthy()


def mgr_pid(site: Site) -> str:
    """Return the pid of mgr.a, which changes if its unit restarts."""
    return site.ssh("ceph-1", "systemctl", "show", "-p", "MainPID", "ceph-mgr@a")


def test_logs_are_rotated_once_and_a_limit_holds_without_a_restart(site: Site) -> None:
    before = mgr_pid(site)
    services = {"logCollector": LOGS, "resources": LIMITS, "crashCollector": {"daysToRetain": 2}}
    manifest = site.write_manifest_with("services", **services)
    assert_succeeded(site.orchestrator("run", manifest=manifest))
    assert site.orchestrator("plan", manifest=manifest).code == 0
    assert mgr_pid(site) == before
    assert site.ssh("ceph-3", "systemctl", "is-active", TIMER).strip() == "active"
    output = site.ssh("ceph-3", "sh", "-c", "'logrotate --debug /etc/logrotate.conf 2>&1'")
    assert "ignore duplicate log entry" in output
    assert "error:" not in output
    assert "maxsize 10M" in site.ssh("ceph-3", "cat", RULES)
    shown = site.ssh(
        "ceph-1", "systemctl", "show", "-p", "MemoryMax,CPUQuotaPerSecUSec", "ceph-mgr@a"
    )
    assert "MemoryMax=3221225472" in shown
    assert "CPUQuotaPerSecUSec=1.500000s" in shown


def test_crashes_are_kept_for_the_wanted_days(site: Site) -> None:
    """Crash reports must be removed after the configured number of days.

    The mgr module prunes when it starts, and later only rarely. So the test restarts it.
    """
    now = datetime.now(UTC)
    for days in (3, 1):
        stamp = (now - timedelta(days=days, hours=-1)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        crash = {"crash_id": f"{stamp}_{days}", "timestamp": stamp, "entity_name": "osd.0"}
        site.ssh("ceph-1", f"echo {quote(json.dumps(crash))} > /root/crash")
        site.ssh("ceph-1", "ceph", "crash", "post", "-i", "/root/crash")

    # The suffix of each of the two crash ids is about its age in days.
    def kept() -> set[str]:
        return {crash["crash_id"].rpartition("_")[2] for crash in site.ceph("crash", "ls")} & {
            "3",
            "1",
        }

    site.ssh("ceph-1", "ceph", "mgr", "fail", site.ceph("mgr", "dump")["active_name"])
    eventually(kept, TIMEOUT_SECONDS, until=lambda ages: ages == {"1"}, pause=1)
    site.ssh("ceph-1", "ceph", "crash", "archive-all")


def test_services_that_are_not_wanted_any_more_are_removed(site: Site) -> None:
    """The original manifest removes the log rotation and the limits of the earlier test."""
    before = mgr_pid(site)
    assert_succeeded(site.orchestrator("run", "--timeout", "120"))
    assert site.orchestrator("plan").code == 0
    assert mgr_pid(site) == before
    leftovers = site.ssh(
        "ceph-3", "sh", "-c", f"'ls {RULES} /etc/systemd/system/{TIMER} 2>/dev/null; true'"
    )
    assert leftovers == ""
    shown = site.ssh("ceph-1", "systemctl", "show", "-p", "MemoryMax", "ceph-mgr@a")
    assert shown.strip() == "MemoryMax=infinity"


def test_a_plan_says_of_each_host_why_it_was_chosen(site: Site) -> None:
    placement = json.loads(assert_succeeded(site.orchestrator("plan", "--output", "json")))[
        "placement"
    ]
    mgrs = {
        entry["host"]: (entry["standing"], entry["reason"])
        for entry in placement
        if entry["daemon"] == "mgr"
    }
    assert mgrs["ceph-1"] == ("holds", "mgr.a")
    assert mgrs["ceph-3"] == ("excluded", "it is not in the inventory's group mgrs")
