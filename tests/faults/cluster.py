"""The cluster of the fault matrix, and what every case of the matrix checks."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tests.applications import use, witness
from tests.e2e.site import Site, checked
from tests.faults import results
from tests.waiting import eventually

LAB = ("--hosts", "4", "--disks", "1")
"""Three hosts for mons and for copies of the data, and one that can take over."""

PATIENCE_SECONDS = 400

OPTIONS = {
    "osd_pool_default_pg_num": "4",
    "osd_pool_default_pg_autoscale_mode": "off",
    # Ceph warns of slow pings for 15 minutes after a fault, and of slow disks for a day.
    "mon_warn_on_slow_ping_time": "600000",
    "bluestore_slow_ops_warn_lifetime": "1",
}


def manifest(site: Site, *kinds: str, mon_timeout: str = "1h", disks: int = 1) -> Path:
    """Three mons, one mgr, an OSD on each host, and a resource of each of these kinds."""
    cluster = yaml.safe_load(site.manifest.read_text())
    spec = cluster["spec"]
    spec["mgr"] = {"count": 1}
    spec["cephConfig"]["global"] |= OPTIONS
    spec["healthCheck"]["daemonHealth"] = {"mon": {"timeout": mon_timeout}}
    del spec["storage"]["devices"][disks:]
    others = (one for one in yaml.safe_load_all(use.RESOURCES.read_text()) if one["kind"] in kinds)
    path = site.folder / f"{'-'.join(('faults', mon_timeout, *kinds))}.yaml"
    path.write_text(yaml.safe_dump_all([cluster, *others]))
    return path


def shell(site: Site) -> use.Shell:
    """Clients run on the first host. No case turns it off or cuts it off."""
    return partial(site.ssh, "ceph-1")


@contextmanager
def case(site: Site, name: str, wanted: Path) -> Iterator[results.Result]:
    """A client writes during the block. Then one run must lead to HEALTH_OK, with nothing lost."""
    with results.recorded(name) as result:
        with witness.writing(shell(site)) as client:
            yield result
            checked(site.orchestrator("run", "--timeout", "300", manifest=wanted))
            site.healthy(PATIENCE_SECONDS)
        result.measure(site, client)


def codes(text: str) -> list[str]:
    """The reason codes and health checks in the last words of a run."""
    return sorted(set(re.findall(r"^(?:blocked|note|health): (\w+):", text, re.MULTILINE)))


def until_ceph_warns(site: Site, *checks: str) -> dict[str, Any]:
    return eventually(
        lambda: site.ceph("health")["checks"],
        PATIENCE_SECONDS,
        good=lambda raised: set(checks) <= set(raised),
        pause=3,
    )
