"""Builds clusters without the orchestrator, and reads everything that an adoption must keep."""

import json
import shlex
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from tests.e2e.site import VENV_BIN, CommandResult, Site, run_command
from tests.waiting import eventually

SCRIPT = Path(__file__).with_name("build.sh")
POOL = "cinder_volumes"
ADMIN_KEYRING = "/etc/ceph/ceph.client.admin.keyring"
PLACES = (
    "/etc/ceph /etc/systemd/system /usr/local/libexec/* /var/lib/ceph-orchestrator "
    "/var/lib/ceph/bootstrap-* /var/lib/ceph/*/ceph-*/keyring"
)


def run_build_step(site: Site, host: str, *words: str) -> None:
    """Run one function of build.sh on a host."""
    site.ssh(host, shlex.join(["bash", "-c", SCRIPT.read_text(), "build.sh", *words]))


def host_addresses(site: Site) -> dict[str, str]:
    hosts = yaml.safe_load(site.inventory.read_text())["all"]["hosts"]
    return {name.partition(".")[0]: host["ansible_host"] for name, host in hosts.items()}


def build_first_host(site: Site, conf: str, osd: str) -> str:
    """Make a mon, a mgr and an OSD on ceph-1, and return the fsid.

    `conf` and `osd` name functions of build.sh. Its `habits` adds what an admin would have set
    up by hand: a rack, a weight, an option, a pool and a user.
    """
    fsid, address = str(uuid.uuid4()), host_addresses(site)["ceph-1"]
    for words in ((conf, fsid, address), ("mon", fsid, address), ("mgr",), (osd,)):
        run_build_step(site, "ceph-1", *words)
    eventually(lambda: site.ceph("osd", "stat")["num_up_osds"], 300, pause=2)
    run_build_step(site, "ceph-1", "habits")
    return fsid


def build_second_host(site: Site, fsid: str) -> None:
    """Make an OSD with a location hook, a filesystem and a gateway on ceph-2."""
    run_build_step(site, "ceph-2", "conf", fsid, host_addresses(site)["ceph-1"])
    keyring = shlex.quote(site.ssh("ceph-1", "cat", ADMIN_KEYRING))
    site.ssh("ceph-2", f"umask 077; printf %s {keyring} > {ADMIN_KEYRING}")
    for part in ("hook", "raw_osd", "filesystem"):
        run_build_step(site, "ceph-2", part)
    run_build_step(site, "ceph-2", "gateway", host_addresses(site)["ceph-2"])
    wait_for_gateway(site)


def wait_for_gateway(site: Site, host: str = "ceph-2") -> None:
    ask = f"curl --silent {host_addresses(site)[host]}:8080 || true"
    eventually(lambda: "ListAllMyBuckets" in site.ssh("ceph-2", ask), 300, pause=2)


def run_adopt(site: Site, folder: Path, *words: str) -> CommandResult:
    command = [
        str(VENV_BIN / "orchestrator"),
        "adopt",
        "-i",
        str(site.inventory),
        "-o",
        str(folder),
    ]
    return run_command([*command, *words], env=site.environment())


@contextmanager
def expecting_osd_restarts(site: Site, host: str = "ceph-1") -> Iterator[None]:
    """After the block, wait until every OSD has started again. `host` has the admin's key."""

    def starts() -> list[int]:
        """Return the epoch in which each OSD came up, or 0 if it is down."""
        dump = json.loads(site.ssh(host, "ceph osd dump --format json"))
        return [osd["up_from"] * osd["up"] for osd in dump["osds"]]

    last = max(starts())
    yield
    eventually(starts, 600, until=lambda epochs: min(epochs) > last, pause=5)


def reboot(site: Site, *hosts: str) -> None:
    for host in hosts:
        site.ssh(host, "sync")
        site.lab("kill", host)
        site.lab("start", host)


def config_dump(site: Site) -> dict[str, str]:
    return {
        f"{option['section']}/{option['name']}": option["value"]
        for option in site.ceph("config", "dump")
    }


def list_ceph_files(site: Site) -> list[str]:
    """List Ceph's configuration files, units and keyrings on all hosts.

    Each file is listed with its owner, mode and checksum.
    """
    find = f"find {PLACES} -printf '%p %u:%g %m %l\\n' -type f -exec sha256sum {{}} + || true"
    return _lines(site, find)


def list_ceph_processes(site: Site) -> list[str]:
    return _lines(site, "pgrep --list-name --exact 'ceph-(mon|mgr|osd|mds)|radosgw'")


def _lines(site: Site, command: str) -> list[str]:
    lines_by_host = {host: site.ssh(host, command).splitlines() for host in host_addresses(site)}
    return sorted(f"{host}: {line}" for host, lines in lines_by_host.items() for line in lines)


def protected_settings(site: Site) -> dict[str, Any]:
    """Return the Ceph settings that an adoption must never change."""
    monmap, mgrs = site.ceph("mon", "dump"), site.ceph("mgr", "dump")
    users = site.ceph("auth", "ls")["auth_dump"]
    filesystems = [filesystem["mdsmap"] for filesystem in site.ceph("fs", "dump")["filesystems"]]
    return {
        "mons": (monmap["fsid"], monmap["mons"]),
        "mgrs": (mgrs["active_name"], mgrs["modules"], mgrs["services"]),
        "users": [
            user for user in users if user["entity"] not in {"client.crash", "client.witness"}
        ],
        "crush": site.ceph("osd", "crush", "dump"),
        "pools": [
            (pool["pool_name"], pool["size"], pool["crush_rule"], pool["options"])
            for pool in site.ceph("osd", "dump")["pools"]
        ],
        "filesystems": [
            (mdsmap["fs_name"], mdsmap["max_mds"], mdsmap["flags"]) for mdsmap in filesystems
        ],
    }
