"""Finds out whether a running MDS, gateway, NFS server or mirror daemon answers as what it is.

systemd cannot tell: a radosgw whose frontend has failed stays `active`. Nor can an open port,
because it may be that of another program.
"""

from __future__ import annotations

import time
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import daemon_types
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    endpoints,
    probes,
    running_options,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host.listeners import (
        HeldPort,
    )

TYPES = ("mds", "rgw", "nfs", "rbd-mirror", "fs-mirror")
START_SECONDS = 300.0
"""How long a daemon may need to open its ports. It is the default of `rgw_init_timeout`."""

_MDS_STATES = ("up:active", "up:standby", "up:standby-replay")
_FRONTEND_FAILED = "failed initializing frontend"


@dataclass(frozen=True)
class Verdict:
    """Why a daemon does not serve, or "" if it does. If it is `stuck`, waiting does not help."""

    why: str = ""
    stuck: bool = False


@dataclass(frozen=True)
class Process:
    """A daemon that has run for `seconds`."""

    type: str
    id: str
    data_dir: str
    seconds: float

    @property
    def name(self) -> str:
        return f"{self.type}.{self.id}"


def judge(process: Process, listening: Sequence[HeldPort]) -> Verdict:
    """Ask a daemon. `listening` has all ports of the host on which something listens."""
    if process.type in endpoints.TYPES:
        return _judge_ports(process, listening)
    # A mirror daemon knows `objecter_requests` only after it has got the mons' configuration.
    answer = _ask(process, prefix="status" if process.type == "mds" else "objecter_requests")
    if not answer:
        # An admin may have moved the socket. Then only Ceph's maps can tell.
        moved = process.seconds > START_SECONDS and not running_options.sockets(process.name)
        return Verdict("" if moved else "it does not answer on its admin socket")
    state = answer.get("state")
    return Verdict("" if state in (None, *_MDS_STATES) else f"its state is {state}")


def _judge_ports(process: Process, listening: Sequence[HeldPort]) -> Verdict:
    wanted = _endpoints(process)
    if not wanted and not any(held.daemon == process.name for held in listening):
        return Verdict("it listens on no port", stuck=_has_given_up(process))
    for endpoint in wanted:
        holders = [held for held in listening if endpoint.overlaps(held.port, held.address)]
        # If the owner of a socket cannot be read, the answer decides.
        if not any(held.daemon == process.name or not held.program for held in holders):
            other = f", which {holders[0].daemon or holders[0].program} uses" if holders else ""
            why = f"it does not listen on port {endpoint.port}{other}"
            return Verdict(why, stuck=_has_given_up(process))
        if problem := _probe(process, endpoint):
            return Verdict(problem)
    return Verdict()


def _endpoints(process: Process) -> list[endpoints.Endpoint]:
    """Prefer what a gateway says: its frontends may be from the mons, or from an older file."""
    if process.type == "rgw":
        answer = _ask(process, prefix="config get", var=endpoints.FRONTENDS)
        if endpoints.FRONTENDS in answer:
            return endpoints.of_frontends(answer[endpoints.FRONTENDS])
    return endpoints.configured(process.type, process.id, process.data_dir)


def _probe(process: Process, endpoint: endpoints.Endpoint) -> str:
    def ask(address: str) -> str:
        if process.type == "nfs":
            return probes.nfs_problem(address, endpoint.port)
        return probes.gateway_problem(address, endpoint.port, tls=endpoint.tls)

    problem = ask(endpoint.address or "127.0.0.1")
    only_ipv6 = problem and not endpoint.address and not ask("::1")
    return "" if only_ipv6 else problem


def _has_given_up(process: Process) -> bool:
    """Return whether the daemon will never open its port. The journal only shortens the wait."""
    if process.seconds > START_SECONDS:
        return True
    unit = daemon_types.by_name(process.type).unit(process.id)
    return _FRONTEND_FAILED in systemctl.journal_tail(
        unit, since=time.time() - process.seconds, most=1000
    )


def _ask(process: Process, **command: str) -> dict[str, Any]:
    try:
        answer = running_options.ask(process.name, command)
    except HostError:
        return {}
    return answer if isinstance(answer, dict) else {}
