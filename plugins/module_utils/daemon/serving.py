"""Finds out whether a running MDS, gateway, NFS server or mirror daemon answers as what it is.

systemd cannot tell: a radosgw whose frontend has failed stays `active`. Nor can an open port,
because it may be that of another program.
"""

from __future__ import annotations

import time
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..cluster import cluster
from ..common import layout, managed_file
from ..common.managed_file import HostError
from ..conf import ceph_conf
from ..host import probes
from ..shared import daemon_types, rgw_frontends
from ..systemd import systemctl
from . import endpoints, running_options

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ..host.listeners import HeldPort

TYPES = ("mds", "rgw", "nfs", "rbd-mirror", "fs-mirror")
START_SECONDS = 300.0
"""How long a daemon may need to open its ports. It is the default of `rgw_init_timeout`."""

_MDS_STATES = ("up:active", "up:standby", "up:standby-replay")
_FRONTEND_FAILED = "failed initializing frontend"


@dataclass(frozen=True)
class ServingResult:
    """The result of a probe: why a daemon does not serve, or "" if it does.

    If the daemon is `stuck`, waiting does not help.
    """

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


def probe_serving(process: Process, listening: Sequence[HeldPort]) -> ServingResult:
    """Probe whether a daemon serves. `listening` has all listening ports of the host."""
    if process.type in endpoints.TYPES:
        return _check_ports(process, listening)
    # A mirror daemon knows `objecter_requests` only after it has got the mons' configuration.
    answer = _ask(process, prefix="status" if process.type == "mds" else "objecter_requests")
    if not answer:
        return ServingResult(
            "" if _has_moved_socket(process) else "it does not answer on its admin socket"
        )
    state = answer.get("state")
    return ServingResult("" if state in (None, *_MDS_STATES) else f"its state is {state}")


def may_listen(process: Process, listening: Sequence[HeldPort]) -> bool:
    """Return whether the daemon has a port, or one of its ports has an owner that is unknown."""
    if any(listener.daemon == process.name for listener in listening):
        return True
    unowned = {listener.port for listener in listening if not listener.program}
    return any(endpoint.port in unowned for endpoint in _endpoints(process))


def _has_moved_socket(process: Process) -> bool:
    """Return whether an admin has moved the admin socket. Then only Ceph's maps can tell."""
    if running_options.sockets(process.name):
        return False
    entity = daemon_types.by_name(process.type).entity(process.id)
    sections = ceph_conf.parse(managed_file.read(cluster.CONF))
    return process.seconds > START_SECONDS or any(
        sections.get(name, {}).keys() & {"admin_socket", "run_dir"}
        for name in ("global", entity.partition(".")[0], entity)
    )


def _check_ports(process: Process, listening: Sequence[HeldPort]) -> ServingResult:
    wanted = _endpoints(process)
    own_ports = [listener for listener in listening if listener.daemon == process.name]
    if not wanted and not own_ports:
        return ServingResult("it listens on no port", stuck=_has_given_up(process, own_ports))
    for endpoint in (_as_bound(endpoint, own_ports) for endpoint in wanted):
        holders = [
            listener for listener in listening if endpoint.overlaps(listener.port, listener.address)
        ]
        # If the owner of a socket cannot be read, the answer decides.
        if not any(listener in own_ports or not listener.program for listener in holders):
            other = f", which {holders[0].daemon or holders[0].program} uses" if holders else ""
            why = f"it does not listen on port {endpoint.port}{other}"
            return ServingResult(why, stuck=_has_given_up(process, own_ports))
        if problem := _probe(process, endpoint):
            return ServingResult(problem)
    return ServingResult()


def _endpoints(process: Process) -> list[rgw_frontends.Endpoint]:
    """Return where the daemon should listen.

    A gateway is asked first, because its frontends may come from the mons or from an older file.
    """
    if process.type == "rgw":
        answer = _ask(process, prefix="config get", var=rgw_frontends.OPTION)
        if rgw_frontends.OPTION in answer:
            return rgw_frontends.parse(answer[rgw_frontends.OPTION])
    return endpoints.configured(process.type, process.id, process.data_dir)


def _as_bound(
    endpoint: rgw_frontends.Endpoint, own_ports: Sequence[HeldPort]
) -> rgw_frontends.Endpoint:
    """Return the endpoint with the address that is really bound.

    The configuration may have a host name instead, or an IPv6 scope.
    """
    bound = [listener.address for listener in own_ports if listener.port == endpoint.port]
    differs = bound and endpoint.address not in bound
    return endpoint._replace(address=bound[0]) if differs else endpoint


def _probe(process: Process, endpoint: rgw_frontends.Endpoint) -> str:
    def ask(address: str) -> str:
        if process.type == "nfs":
            return probes.nfs_problem(address, endpoint.port)
        return probes.gateway_problem(address, endpoint.port, tls=endpoint.tls)

    problem = ask(endpoint.address or "127.0.0.1")
    only_ipv6 = problem and not endpoint.address and not ask("::1")
    return "" if only_ipv6 else problem


def _has_given_up(process: Process, own_ports: Sequence[HeldPort]) -> bool:
    """Return whether the daemon will never open its port. It has opened `own_ports`.

    A gateway on another port may have clients there, so its age alone proves nothing.
    """
    if process.seconds > START_SECONDS and not (own_ports and process.type == "rgw"):
        return True
    return _FRONTEND_FAILED in _journal_of_start(process)


def _journal_of_start(process: Process) -> str:
    unit = layout.of(process.type, process.id).unit
    began = time.time() - process.seconds
    return systemctl.journal_tail(unit, since=began, until=began + START_SECONDS, most=5000)


def _ask(process: Process, **command: str) -> dict[str, Any]:
    try:
        answer = running_options.ask(process.name, command)
    except HostError:
        return {}
    return answer if isinstance(answer, dict) else {}
