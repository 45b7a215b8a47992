"""Measures the replacement of a disk, without the time that its data needs to move.

`python -m bench.replacement` runs only this measurement.
"""

import tempfile
from pathlib import Path

from bench import commands, orchestrator, records, report
from bench.floor import Hosts
from lab import labs
from lab.settings import Lab, Options

CLUSTER = Path(__file__).with_name("cluster.yaml")

MOVE_DATA = """
ceph config set global osd_pool_default_size 2
for pool in $(ceph osd pool ls); do ceph osd pool set "$pool" size 2; done
ceph osd out 0
until ceph osd safe-to-destroy 0 && ceph pg stat | grep -E 'pgs: [0-9]+ active.clean;'; do
  sleep 1
done
"""
IS_REPLACED = "ceph osd info 0 | grep ' up  *in ' | grep -v -F -f /tmp/old-uuid"
NOTE_UUID = "ceph osd info 0 | grep -o '[^ ]*$' > /tmp/old-uuid"


def measure(hosts: Hosts) -> dict[str, float]:
    """Build a cluster on empty hosts, replace one disk, and leave the hosts empty."""
    with tempfile.TemporaryDirectory(prefix="bench-replacement-") as state:
        orchestrator.seconds("run", CLUSTER, hosts.lab, state)
        found = {"disk_replacement_seconds": seconds(hosts, CLUSTER, state)}
    hosts.wipe()
    return found


def seconds(hosts: Hosts, manifest: Path, state: str) -> float:
    """Return the seconds from `osd replace` until the new OSD is up.

    The old disk is wiped and used as the new disk.
    """
    hosts.plain(MOVE_DATA + NOTE_UUID)
    files = ["-f", str(manifest), "-i", str(hosts.lab.inventory)]
    words = [str(orchestrator.PROGRAM), "osd", "replace", "0", "--zap", "--yes", "--wait", *files]
    took = commands.timed(
        words, environment={"XDG_STATE_HOME": state}, timeout=orchestrator.MOST_SECONDS
    )
    hosts.plain(IS_REPLACED)
    return took


def _measure_in_own_lab() -> dict[str, float]:
    lab = Lab.at(".lab-bench-replacement")
    labs.down(lab)
    try:
        labs.up(lab, 3, Options(ceph=20, disks=1), rebuild=True)
        return measure(Hosts(lab))
    finally:
        labs.down(lab)


if __name__ == "__main__":
    print(report.table(_measure_in_own_lab(), records.read()))
