"""Measures how long `run --watch` needs to replace the mon of a host that has lost power.

`python -m bench.mon_failover` runs only this measurement.
"""

import json
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml

from bench import commands, orchestrator, records, report, waiting
from lab import hosts, keys, labs, network
from lab.settings import Lab, Options

CLUSTER = Path(__file__).with_name("cluster.yaml")
TIMEOUT = 60
MOST_SECONDS = 600.0


def measure(ceph: int = 20) -> dict[str, float]:
    """Return the seconds that the replacement of a mon takes after the mon timeout.

    The replacement ends when the new mon is in quorum and the old mon is removed.
    """
    lab = Lab.at(".lab-bench-mons")
    labs.down(lab)
    try:
        labs.up(lab, 4, Options(ceph=ceph, disks=0), rebuild=True)
        with TemporaryDirectory(prefix="bench-mons-") as folder, _watching(lab, Path(folder)):
            start = time.monotonic()
            hosts.vanish(lab, "ceph-3")
            waiting.until(lambda: _is_replaced(lab), "the new mon", seconds=MOST_SECONDS, pause=2)
            return {"mon_failover_seconds": time.monotonic() - start - TIMEOUT}
    finally:
        labs.down(lab)


@contextmanager
def _watching(lab: Lab, folder: Path) -> Iterator[None]:
    """Build the cluster with `run --watch`, and keep that command running during the block."""
    document = yaml.safe_load(CLUSTER.read_text())
    document["spec"]["healthCheck"] = {"daemonHealth": {"mon": {"timeout": f"{TIMEOUT}s"}}}
    manifest, log = folder / "cluster.yaml", folder / "watch.log"
    manifest.write_text(yaml.safe_dump(document))
    words = (orchestrator.PROGRAM, "run", "--watch", "-f", manifest, "-i", lab.inventory)
    environment = {**os.environ, "XDG_STATE_HOME": str(folder)}
    with (
        log.open("w") as out,
        subprocess.Popen(words, env=environment, stdout=out, stderr=out) as run,
    ):
        try:
            waiting.until(
                lambda: "converged" in log.read_text(), "the cluster", seconds=MOST_SECONDS, pause=1
            )
            yield
        finally:
            run.terminate()


def _is_replaced(lab: Lab) -> bool:
    login = keys.ssh_command(lab, network.address(labs.subnet(lab), "ceph-1"))
    ask = "ceph daemon mon.a mon_status 2>/dev/null"
    status = json.loads(commands.run([*login, ask], timeout=MOST_SECONDS))
    names = sorted(mon["name"] for mon in status["monmap"]["mons"])
    return names == ["a", "b", "d"] and len(status["quorum"]) == len(names)


if __name__ == "__main__":
    print(report.table(measure(), records.read()))
