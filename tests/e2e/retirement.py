"""Shared code for the tests of `orchestrator osd` and `orchestrator host`."""

import json
from typing import Any

from tests.e2e.site import Done, Site, checked
from tests.waiting import eventually

DISK = "/dev/disk/by-id/lab-disk-"


def ask(site: Site, command: str) -> Done:
    files = ["-f", str(site.manifest), "-i", str(site.inventory)]
    return site.cli(*command.split(), *files)


def osds(site: Site) -> dict[int, dict[str, Any]]:
    return {one["osd"]: one for one in site.ceph("osd", "dump")["osds"]}


def osd_on(site: Site, host: str) -> int:
    return int(site.ceph("osd", "ls-tree", host)[0])


def verdict(site: Site, host: str, letter: str) -> dict[str, Any]:
    listed = json.loads(checked(site.orchestrator("devices", "-o", "json")))["devices"]
    return next(one for one in listed if (one["host"], one["device"]) == (host, DISK + letter))


def wait_until_clean(site: Site) -> None:
    def is_clean(pgmap: dict[str, Any]) -> bool:
        return {one["state_name"] for one in pgmap["pgs_by_state"]} == {"active+clean"}

    eventually(lambda: site.ceph("status")["pgmap"], 300, good=is_clean, pause=2)
