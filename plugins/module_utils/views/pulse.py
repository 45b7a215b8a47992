"""Asks the mons for a short summary that shows whether the disruption budgets may be outdated.

The operator polls this every few seconds, so it must stay far cheaper than gathering facts.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..ceph import ceph_client
from ..cluster import intents
from ..kubernetes.clients import client_conf

if TYPE_CHECKING:
    from collections.abc import Mapping

_RESTLESS = ("epoch", "num_remapped_pgs")


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the summary under the key `cluster`. It is None if the mons do not answer."""
    identity, _mons = client_conf.load_and_write_conf(client_conf.Stored(parameters["stored"]))
    try:
        with ceph_client.CephClient(name=identity.user, timeout=parameters["timeout"]) as client:
            status = client.command("status")
            hosts = client.command("config-key dump", key=f"{intents.PREFIX}host/")
    except ceph_client.CephError:
        return {"cluster": None}
    osds = {name: value for name, value in status["osdmap"].items() if name not in _RESTLESS}
    osds["flagged"] = status["health"]["checks"].get("OSD_FLAGS", {}).get("summary")
    return {"cluster": {"osds": osds, "pgmap": status["pgmap"], "hosts": hosts}}
