"""Ends the demo: waits until its cluster has settled, and stores an image in it."""

import json
import time
from collections.abc import Callable, Iterator
from typing import Any

from lab.proc import LabError

Shell = Callable[[str], str]

SECONDS = 900  # Ceph 16 makes pools with 32 PGs, and needs minutes to merge them
PAUSE_SECONDS = 2
UNLOADED_MODULES = "MGR_MODULE_DEPENDENCY"
BROKEN_MGR = 18
"""Debian's build of this release can load no mgr module, and Ceph warns of that for ever."""

STORE_AN_IMAGE = """
set -eu; folder=$(mktemp -d); trap 'rm -r "$folder"' EXIT; cd "$folder"
ceph auth get client.app -o keyring
app() { timeout 120 rbd --id app --keyring keyring "$@" --no-progress; }
head -c 8M /dev/urandom >written
app import written "images/trial-$$"; app export "images/trial-$$" read; app rm "images/trial-$$"
cmp written read
"""


def run(shell: Shell, release: int) -> None:
    def ceph(words: str) -> Any:  # noqa: ANN401 - JSON
        return json.loads(shell(f"ceph {words} --format json"))

    deadline = time.monotonic() + SECONDS
    while unsettled := next(unsettled_parts(ceph, release), ""):
        if time.monotonic() > deadline:
            raise LabError(f"the cluster has not settled after {SECONDS} s: {unsettled}")
        time.sleep(PAUSE_SECONDS)
    shell(STORE_AN_IMAGE)


def unsettled_parts(ceph: Callable[[str], Any], release: int) -> Iterator[str]:
    """Yield what is still to come. Within a minute, the autoscaler splits the PGs of new pools."""
    advice = () if release == BROKEN_MGR else ceph("osd pool autoscale-status")
    yield from (f"{pool['pool_name']} will get more PGs" for pool in advice if pool["would_adjust"])
    pools, status = ceph("osd pool ls detail"), ceph("status")
    for pool in pools:
        if not pool["pg_num"] == pool["pg_placement_num"] == pool["pg_num_target"]:
            yield f"{pool['pool_name']} is getting more PGs"
    states = status["pgmap"].get("pgs_by_state", ())
    clean = sum(pgs["count"] for pgs in states if pgs["state_name"].startswith("active+clean"))
    if clean != (wanted := sum(pool["pg_num"] for pool in pools)):
        yield f"{clean} of {wanted} PGs are active and clean"
    for code, check in status["health"]["checks"].items():
        if not check["muted"] and (code, release) != (UNLOADED_MODULES, BROKEN_MGR):
            yield f"{code}: {check['summary']['message']}"
