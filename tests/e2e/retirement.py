"""Shared code for the tests of `orchestrator osd` and `orchestrator host`."""

import json
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import yaml

from lab import hosts
from lab.settings import Lab
from tests.e2e.site import CommandResult, Site, assert_succeeded
from tests.waiting import eventually

LAB_DISK_PREFIX = "/dev/disk/by-id/lab-disk-"


def run_orchestrator(site: Site, command: str) -> CommandResult:
    """Run `orchestrator COMMAND` with the site's manifest and inventory."""
    files = ["-f", str(site.manifest), "-i", str(site.inventory)]
    return site.cli(*command.split(), *files)


def osd_dump_by_id(site: Site) -> dict[int, dict[str, Any]]:
    return {osd["osd"]: osd for osd in site.ceph("osd", "dump")["osds"]}


def osd_on(site: Site, host: str) -> int:
    return int(site.ceph("osd", "ls-tree", host)[0])


def device_row(site: Site, host: str, letter: str) -> dict[str, Any]:
    """Return the row of `orchestrator devices` for the lab disk with this letter."""
    listed = json.loads(assert_succeeded(site.orchestrator("devices", "-o", "json")))["devices"]
    return next(
        device
        for device in listed
        if (device["host"], device["device"]) == (host, LAB_DISK_PREFIX + letter)
    )


def wait_until_clean(site: Site) -> None:
    def is_clean(pgmap: dict[str, Any]) -> bool:
        return {state["state_name"] for state in pgmap["pgs_by_state"]} == {"active+clean"}

    eventually(lambda: site.ceph("status")["pgmap"], 300, until=is_clean, pause=2)


def set_move_annotations(site, **pace):
    """Replace the cluster's annotations with `ceph-orchestrator/move-KEY` for each keyword."""
    cluster, *others = yaml.safe_load_all(site.manifest.read_text())
    cluster["metadata"]["annotations"] = {
        f"ceph-orchestrator/move-{key}": pace[key] for key in pace
    }
    site.manifest.write_text(yaml.safe_dump_all([cluster, *others]))


@contextmanager
def sampling(ask_once, pause=1):
    """Yield a list that grows by one answer after the other during the block."""
    answers, ended = [], threading.Event()

    def repeat():
        while not ended.wait(pause):
            answers.append(ask_once())

    with ThreadPoolExecutor(1) as pool:
        work = pool.submit(repeat)
        try:
            yield answers
        finally:
            ended.set()
        work.result()


def restarting_when_down(site, *names):
    """Return a context that restarts these hosts when they are down, as firmware would.

    A lab host is a container, which ends when it reboots. The context yields a growing list with
    the hosts that were down at each check.
    """

    def start():
        states = hosts.states(Lab.at(site.folder))
        down = [name for name in names if states[name] == "exited"]
        for name in down:
            site.lab("start", name)
        return down

    return sampling(start, 2)
