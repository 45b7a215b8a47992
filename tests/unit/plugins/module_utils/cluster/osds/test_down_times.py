"""The time since which an OSD is down is right, later than the truth, or unknown: never earlier."""

import errno
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import down_times

NOW, TRIMMED = 1000, 700


def stamp(seconds):
    return f"1970-01-01T00:{seconds // 60:02}:{seconds % 60:02}.000000+0000"


def old_map(_prefix, epoch):
    """The map of each epoch was made at the second with the same number."""
    if epoch == TRIMMED:
        raise CephError(errno.ENOENT, "there is no map for this epoch")
    return {"modified": stamp(epoch)}


@pytest.mark.parametrize(
    ("down_at", "dead_epoch", "down_stamp", "expected"),
    [
        pytest.param(900, 0, stamp(900), 900, id="crashed"),
        pytest.param(900, 5, stamp(900), 900, id="crashed, and stopped in an earlier life"),
        pytest.param(900, 899, "0.000000", 900, id="stopped"),
        pytest.param(900, 899, stamp(3), 900, id="stopped, and crashed long ago"),
        pytest.param(NOW, NOW - 1, stamp(3), NOW, id="stopped just now"),
        pytest.param(20, 19, "0.000000", 501, id="stopped before the oldest map"),
        pytest.param(TRIMMED, TRIMMED - 1, stamp(3), None, id="its map cannot be read"),
    ],
)
def test_the_time_is_that_of_the_last_outage(down_at, dead_epoch, down_stamp, expected):
    dump = {
        "epoch": NOW,
        "modified": stamp(NOW),
        "osds": [{"osd": 0, "up": 0, "up_from": 10, "down_at": down_at}],
        "osd_xinfo": [{"osd": 0, "dead_epoch": dead_epoch, "down_stamp": down_stamp}],
    }
    times = down_times.from_stamps(dump) | down_times.query(SimpleNamespace(command=old_map), dump)
    assert times.get(0) == expected
