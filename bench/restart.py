"""Restarts one daemon and prints the seconds until it has rejoined the cluster. Runs on a host."""

import json
import subprocess
import sys
import time
from typing import Any

import rados


def ask(cluster: rados.Rados, prefix: str) -> Any:  # noqa: ANN401 - JSON
    _, answer, _ = cluster.mon_command(json.dumps({"prefix": prefix, "format": "json"}), b"")
    return json.loads(answer)


def membership(cluster: rados.Rados, kind: str, name: str) -> object:
    """Return a value that changes when the daemon rejoins the cluster, or None if it is down."""
    if kind == "mon":
        quorum = ask(cluster, "quorum_status")
        return quorum["election_epoch"] if name in quorum["quorum_names"] else None
    if kind == "mgr":
        mgrs = ask(cluster, "mgr dump")
        ids = {one["name"]: one["gid"] for one in mgrs["standbys"]}
        ids[mgrs["active_name"]] = mgrs["active_gid"]
        return ids.get(name) if mgrs["available"] else None
    osds = ask(cluster, "osd dump")["osds"]
    return next((one["up_from"] for one in osds if str(one["osd"]) == name and one["up"]), None)


def main(kind: str, name: str) -> None:
    # Ceph's units allow only a few starts in half an hour.
    subprocess.run(["/bin/systemctl", "reset-failed", f"ceph-{kind}@{name}"], check=True)
    with rados.Rados(conffile="") as cluster:
        before, start = membership(cluster, kind, name), time.monotonic()
        subprocess.run(["/bin/systemctl", "restart", f"ceph-{kind}@{name}"], check=True)
        while membership(cluster, kind, name) in {None, before}:
            time.sleep(0.1)
        if kind == "osd":  # it is back when the next one may stop
            consent = json.dumps({"prefix": "osd ok-to-stop", "ids": [str((int(name) + 1) % 3)]})
            while cluster.mon_command(consent, b"")[0]:
                time.sleep(0.1)
        print(time.monotonic() - start)


if __name__ == "__main__":
    main(*sys.argv[1:])
