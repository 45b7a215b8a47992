"""Removes the orchestrator's stored state of a cluster when the cluster's hosts are removed.

The orchestrator remembers the clusters that it created. If such a cluster is missing,
the orchestrator refuses to create a new cluster in its place. After `lab down`, the old
cluster is gone on purpose.
"""

import json
import os
import re
import shutil
from collections.abc import Iterable, Mapping
from pathlib import Path

from lab import podman


def forget_clusters(containers: Iterable[str], environment: Mapping[str, str] = os.environ) -> None:
    """Remove the state of the clusters that run in these containers."""
    fsids = {fsid for name in containers if (fsid := _fsid(name))}
    for path in state_home(environment).glob("*/*/identity.json"):
        if remembered(path.read_text()) in fsids:
            shutil.rmtree(path.parent)


def state_home(environment: Mapping[str, str]) -> Path:
    """Return the folder with the orchestrator's state, by the XDG rules."""
    base = environment.get("XDG_STATE_HOME") or Path.home() / ".local" / "state"
    return Path(base) / "orchestrator"


def remembered(identity: str) -> str | None:
    """Return the fsid in the text of an identity.json, or None."""
    try:
        fsid = json.loads(identity)["fsid"]
    except (ValueError, TypeError, KeyError):
        return None
    return fsid if isinstance(fsid, str) else None


def fsid_of(conf: str) -> str | None:
    """Return the fsid in the text of a ceph.conf, or None."""
    found = re.search(r"^\s*fsid\s*=\s*([0-9a-f-]{36})\s*$", conf, re.MULTILINE)
    return found[1] if found else None


def _fsid(container: str) -> str | None:
    """Return the fsid of the cluster on a host. The host needn't be running."""
    copied = podman.attempt("cp", f"{container}:/etc/ceph/ceph.conf", "-")
    return fsid_of(copied.stdout)  # a tar of one small text file
