"""Writes and checks RADOS objects until the file `stop` exists, then writes the file `result`.

It runs on a host of the cluster, in its own folder. Its arguments are the pool and the
prefix of the object names.
"""

import hashlib
import json
import sys
import time
from pathlib import Path

import rados

POOL, PREFIX = sys.argv[1:]
SECONDS_BETWEEN_WRITES = 0.5


def content(number):
    return hashlib.sha256(f"{PREFIX}-{number}".encode()).digest() * 128


def is_intact(pool, number):
    try:
        return pool.read(f"{PREFIX}-{number}") == content(number)
    except rados.ObjectNotFound:
        return False


def watch(pool):
    """Write numbered objects. After each, read back the new one and an older one."""
    acknowledged, lost, longest = 0, set(), 0.0
    while not Path("stop").exists():
        began = time.monotonic()
        pool.write_full(f"{PREFIX}-{acknowledged}", content(acknowledged))
        lost |= {
            number for number in (acknowledged, acknowledged // 2) if not is_intact(pool, number)
        }
        longest = max(longest, time.monotonic() - began)
        acknowledged += 1
        Path("acknowledged").write_text(str(acknowledged))
        time.sleep(SECONDS_BETWEEN_WRITES)
    lost |= {number for number in range(acknowledged) if not is_intact(pool, number)}
    return {"acknowledged": acknowledged, "lost": sorted(lost), "longest_pause": longest}


cluster = rados.Rados(name="client.witness", conffile="", conf={"keyring": "keyring"})
cluster.connect()
Path("result").write_text(json.dumps(watch(cluster.open_ioctx(POOL))))
