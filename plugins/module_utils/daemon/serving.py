"""Probes whether a running MDS, RGW, NFS server or mirror daemon really serves requests.

The systemd state is not enough: a radosgw whose frontend has failed is still `active`. An open port
is not enough either, because another program may own it.
"""

from __future__ import annotations

import re
import time
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..cluster import cluster
from ..common import layout, managed_file
from ..common.managed_file import HostError
from ..conf import ceph_conf
from ..shared import daemon_types, probes, rgw_frontends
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
_BLOCKLISTED = re.compile(r"^[^]\n]*\] posix2fsal_error .*\(108\) to ERR_FSAL", re.MULTILINE)
"""What Ganesha logs for each request after the MDS has evicted it. Only a restart helps."""
_FORMER_PROCESS_SECONDS = 5.0  # the uptime is inexact, so the first lines may be a former process's


@dataclass(frozen=True)
class ServingResult:
    """The result of a probe: why a daemon does not serve, or "" if it does.

    `stuck` means that the daemon will not recover without a restart.
    """

    why: str = ""
    stuck: bool = False


@dataclass(frozen=True)
class Process:
    """A running daemon. `seconds` is its uptime."""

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
    # A mirror daemon answers `objecter_requests` only after it has fetched its configuration from
    # the mons.
    answer = _query_admin_socket(
        process, prefix="status" if process.type == "mds" else "objecter_requests"
    )
    if not answer:
        return ServingResult(
            "" if _has_moved_socket(process) else "it does not answer on its admin socket"
        )
    state = answer.get("state")
    return ServingResult("" if state in (None, *_MDS_STATES) else f"its state is {state}")


def may_listen(process: Process, listening: Sequence[HeldPort]) -> bool:
    """Return whether the daemon listens on any port, or an unknown process has one of its ports."""
    if any(listener.daemon == process.name for listener in listening):
        return True
    unowned = {listener.port for listener in listening if not listener.program}
    return any(endpoint.port in unowned for endpoint in _endpoints(process))


def _has_moved_socket(process: Process) -> bool:
    """Return whether the admin socket seems to be at a custom path, where we cannot probe it."""
    if running_options.admin_sockets(process.name):
        return False
    entity = daemon_types.by_name(process.type).entity(process.id)
    sections = ceph_conf.parse(managed_file.read(cluster.CONF))
    return process.seconds > START_SECONDS or any(
        sections.get(name, {}).keys() & {"admin_socket", "run_dir"}
        for name in ("global", entity.partition(".")[0], entity)
    )


def _check_ports(process: Process, listening: Sequence[HeldPort]) -> ServingResult:
    wanted = _endpoints(process)
    open_ports = [listener for listener in listening if listener.daemon == process.name]
    if not wanted and not open_ports:
        return ServingResult("it listens on no port", stuck=_is_stuck(process, open_ports))
    for configured_endpoint in wanted:
        endpoint = _as_bound(configured_endpoint, open_ports)
        holders = [
            listener for listener in listening if endpoint.overlaps(listener.port, listener.address)
        ]
        # If the socket's owner is unknown, assume that it is the daemon, and rely on the probe
        # below.
        if not any(listener in open_ports or not listener.program for listener in holders):
            holder_text = (
                f", which {holders[0].daemon or holders[0].program} uses" if holders else ""
            )
            problem = f"it does not listen on port {endpoint.port}{holder_text}"
            return ServingResult(problem, stuck=_is_stuck(process, open_ports))
        if problem := _probe(process, endpoint):
            return ServingResult(problem)
    if process.type == "nfs" and _is_blocklisted(process):
        return ServingResult("Ceph has blocklisted it, so its exports fail", stuck=True)
    return ServingResult()


def _is_blocklisted(server: Process) -> bool:
    """Ask the journal: such a server answers the probe, and its mounts have no admin socket."""
    if server.seconds <= _FORMER_PROCESS_SECONDS:
        return False
    unit = layout.find_daemon(server.type, server.id).unit
    since = time.time() - server.seconds + _FORMER_PROCESS_SECONDS
    return bool(_BLOCKLISTED.search(systemctl.journal_tail(unit, since=since, most=200)))


def _endpoints(process: Process) -> list[rgw_frontends.Endpoint]:
    """Return where the daemon should listen.

    For an RGW, prefer the value in the running process. It may come from the config database, or
    from an earlier version of ceph.conf.
    """
    if process.type == "rgw":
        answer = _query_admin_socket(process, prefix="config get", var=rgw_frontends.OPTION)
        if rgw_frontends.OPTION in answer:
            return rgw_frontends.parse(answer[rgw_frontends.OPTION])
    return endpoints.configured_endpoints(process.type, process.id, process.data_dir)


def _as_bound(
    endpoint: rgw_frontends.Endpoint, open_ports: Sequence[HeldPort]
) -> rgw_frontends.Endpoint:
    """Return the endpoint with the address that is really bound.

    The configuration may have a host name instead, or an IPv6 scope.
    """
    bound = [listener.address for listener in open_ports if listener.port == endpoint.port]
    if bound and endpoint.address not in bound:
        return endpoint._replace(address=bound[0])
    return endpoint


def _probe(process: Process, endpoint: rgw_frontends.Endpoint) -> str:
    def problem_at(address: str) -> str:
        if process.type == "nfs":
            return probes.nfs_problem(address, endpoint.port)
        return probes.gateway_problem(address, endpoint.port, tls=endpoint.tls)

    problem = problem_at(endpoint.address or "127.0.0.1")
    if problem and not endpoint.address and not problem_at("::1"):
        return ""  # it serves, but only over IPv6
    return problem


def _is_stuck(process: Process, open_ports: Sequence[HeldPort]) -> bool:
    """Return whether the daemon will never open its configured port.

    An RGW that listens on another port may be serving clients there, so a long uptime alone does
    not make it stuck.
    """
    may_serve_elsewhere = process.type == "rgw" and bool(open_ports)
    if process.seconds > START_SECONDS and not may_serve_elsewhere:
        return True
    return _FRONTEND_FAILED in _journal_of_start(process)


def _journal_of_start(process: Process) -> str:
    unit = layout.find_daemon(process.type, process.id).unit
    began = time.time() - process.seconds
    return systemctl.journal_tail(unit, since=began, until=began + START_SECONDS, most=5000)


def _query_admin_socket(process: Process, **command: str) -> dict[str, Any]:
    try:
        answer = running_options.ask_admin_socket(process.name, command)
    except HostError:
        return {}
    return answer if isinstance(answer, dict) else {}
