"""Asks the mons for a short summary that shows whether the disruption budgets may be outdated.

The operator polls this every few seconds, so it must stay far cheaper than gathering facts.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..ceph import ceph_client
from ..cluster import stored_requests
from ..kubernetes.clients import client_conf

if TYPE_CHECKING:
    from collections.abc import Mapping

_IGNORED_OSDMAP_FIELDS = ("epoch", "num_remapped_pgs")
"""These fields change all the time, and do not affect the budgets."""


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the summary under the key `cluster`. It is None if the mons do not answer.

    `parameters["stored"]` has the Secrets and the ConfigMap that are needed to connect. In the
    summary, `hosts` has the stored requests for hosts, such as a maintenance.
    """
    identity, _mons = client_conf.load_and_write_conf(client_conf.Stored(parameters["stored"]))
    try:
        with ceph_client.CephClient(name=identity.user, timeout=parameters["timeout"]) as client:
            status = client.command("status")
            host_requests = client.command("config-key dump", key=f"{stored_requests.PREFIX}host/")
    except ceph_client.CephError:
        return {"cluster": None}
    osds = {
        name: value
        for name, value in status["osdmap"].items()
        if name not in _IGNORED_OSDMAP_FIELDS
    }
    osds["flagged"] = status["health"]["checks"].get("OSD_FLAGS", {}).get("summary")
    return {"cluster": {"osds": osds, "pgmap": status["pgmap"], "hosts": host_requests}}
