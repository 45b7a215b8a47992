"""A mgr module that answers `ceph orch`. It changes nothing.

Hosts, disks and daemons are those that the last run saw. Whether a daemon runs is found out now.
"""

# mypy: ignore-errors
# ruff: noqa: ANN401 - Ceph's interface grows with each release, so methods take any arguments

from __future__ import annotations

import errno
import json
import socket
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from typing import TYPE_CHECKING, Any

import mgr_module
import rados
from ceph.deployment import inventory
from ceph.deployment.drive_group import DriveGroupSpec
from ceph.deployment.service_spec import PlacementSpec, ServiceSpec

import orchestrator as orch  # Ceph's module of that name

if TYPE_CHECKING:
    from collections.abc import Callable

_PREFIX = "ceph-orchestrator/snapshot/"
_TYPES = {"fs-mirror": "cephfs-mirror"}
_RUN = ", and use `orchestrator run`"
_REMEDIES = {
    ("service_action", "daemon_action"): "use `orchestrator restart`",
    ("remove_osds", "stop_remove_osds", "zap_device", "replace_device"): "use `orchestrator osd`",
    ("drain_host", "stop_drain_host", "remove_host"): "use `orchestrator host drain`",
    ("enter_host", "exit_host", "host_ok"): "use `orchestrator host maintenance`",
    ("add_host", "update_host", "remove_host_label"): f"change the inventory{_RUN}",
    ("blink",): "use `orchestrator devices --locate`",
    ("upgrade",): f"set spec.cephVersion.image{_RUN}; `orchestrator upgrade` shows the progress",
    ("create_osds", "apply_drivegroups", "apply_osd"): f"set spec.storage{_RUN}",
    ("apply_mon",): f"set spec.mon.count{_RUN}",
    ("apply_mgr",): f"set spec.mgr.count{_RUN}",
    ("apply_mds",): f"set spec.metadataServer of a CephFilesystem{_RUN}",
    ("apply_rgw",): f"set spec.gateway of a CephObjectStore{_RUN}",
    ("apply_nfs",): f"set spec.server of a CephNFS{_RUN}",
    ("apply_ingress",): f"set the annotation ceph-orchestrator/virtual-address{_RUN}",
    (
        "apply_prom",
        "apply_alert",
        "apply_node",
    ): f"set the annotation ceph-orchestrator/prometheus-hosts{_RUN}",
    ("remove_service",): "use `orchestrator delete KIND/NAME`",
    ("",): f"change the manifest{_RUN}",
}
"""By the beginning of a method's name. The longest one counts."""


def _time(stamp: str) -> datetime:
    return datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%S%z")


class Module(mgr_module.MgrModule, orch.Orchestrator):
    if hasattr(mgr_module, "CLICommandBase"):
        CLICommand = mgr_module.CLICommandBase.make_registry_subtype("CephOrchestratorCLICommand")

    def _read(self) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        text = self.mon_command({"prefix": "config-key dump", "key": _PREFIX})[1]
        found = {key[len(_PREFIX) :]: json.loads(one) for key, one in json.loads(text).items()}
        return found.pop("cluster", {}), list(found.values())

    def _daemons(self, cluster: dict[str, Any], hosts: list[dict[str, Any]]) -> list[Any]:
        up = self._up_by_maps()
        return [
            _daemon(row, host, _present_state(row, host, _state(host, cluster), up))
            for host in hosts
            for row in host["daemons"]
        ]

    def _up_by_maps(self) -> dict[str, set[str]]:
        """Return the ids of the daemons that the mons list as up, by type."""
        quorum = self.mon_command({"prefix": "quorum_status", "format": "json"})[1]
        mgrs, mds = self.get("mgr_map"), self.get("fs_map")
        ranks = [rank for fs in mds["filesystems"] for rank in fs["mdsmap"]["info"].values()]
        return {
            "mon": set(json.loads(quorum)["quorum_names"]),
            "mgr": {mgrs["active_name"], *(mgr["name"] for mgr in mgrs["standbys"])},
            "osd": {str(osd["osd"]) for osd in self.get("osd_map")["osds"] if osd["up"]},
            "mds": {daemon["name"] for daemon in (*ranks, *mds["standbys"])},
        }

    def available(self) -> tuple[bool, str, dict[str, Any]]:
        return True, "", {}

    def get_feature_set(self) -> dict[str, dict[str, bool]]:
        """The dashboard turns off the buttons of what is not available."""
        return {name: {"available": name not in _REFUSED} for name in _METHODS}

    @orch.handle_orch_error
    def get_hosts(self) -> list[Any]:
        cluster, hosts = self._read()
        return [
            orch.HostSpec(host["hostname"], host["address"], host["labels"], _state(host, cluster))
            for host in hosts
        ]

    @orch.handle_orch_error
    def get_facts(self, hostname: str | None = None) -> list[dict[str, Any]]:
        return [_facts(host) for host in self._read()[1] if hostname in (None, host["hostname"])]

    @orch.handle_orch_error
    def get_inventory(self, host_filter: Any = None, *_more: Any, **_named: Any) -> list[Any]:
        names = host_filter and host_filter.hosts
        return [
            orch.InventoryHost(
                host["hostname"], inventory.Devices([_device(one, host) for one in host["devices"]])
            )
            for host in self._read()[1]
            if not names or host["hostname"] in names
        ]

    @orch.handle_orch_error
    def list_daemons(
        self,
        service_name: str | None = None,
        daemon_type: str | None = None,
        daemon_id: str | None = None,
        host: str | None = None,
        *_more: Any,
        **named: Any,
    ) -> list[Any]:
        daemons = [
            daemon
            for daemon in self._daemons(*self._read())
            if service_name in (None, daemon.service_name()) and host in (None, daemon.hostname)
            if daemon_type in (None, daemon.daemon_type) and daemon_id in (None, daemon.daemon_id)
        ]
        # Ceph's module prometheus serves no metric at all if an RGW's id has two parts, where
        # cephadm's have three. Unlike `ceph orch ps`, it does not pass `refresh`.
        for daemon in daemons if daemon_type == "rgw" and "refresh" not in named else ():
            if daemon.daemon_id.count(".") == 1:
                daemon.daemon_id = daemon.daemon_id.replace(
                    ".", f".{daemon.hostname.partition('.')[0]}."
                )
        return daemons

    @orch.handle_orch_error
    def describe_service(
        self,
        service_type: str | None = None,
        service_name: str | None = None,
        *_more: Any,
        **_named: Any,
    ) -> list[Any]:
        cluster, hosts = self._read()
        counts = cluster.get("counts", {})
        members = {name: [] for name in counts}
        for daemon in self._daemons(cluster, hosts):
            members.setdefault(daemon.service_name(), []).append(daemon)
        ports = {name: _ports(daemons) for name, daemons in members.items()}
        if service_type == "nfs":  # the module nfs must know a cluster before the run has ended
            members = {name: members.get(name, []) for name in self._nfs_clusters()}
        return [
            _service(name, daemons, cluster, ports)
            for name, daemons in sorted(members.items())
            if service_name in (None, name) and service_type in (None, name.partition(".")[0])
        ]

    def _nfs_clusters(self) -> set[str]:
        with suppress(rados.ObjectNotFound), self.rados.open_ioctx(".nfs") as pool:
            pool.set_namespace(rados.LIBRADOS_ALL_NSPACES)
            return {
                f"nfs.{one.nspace}" for one in pool.list_objects() if one.key.startswith("conf-")
            }
        return set()

    @orch.handle_orch_error
    def remove_osds_status(self) -> list[Any]:
        return []

    @orch.handle_orch_error
    def node_proxy_fullreport(self, *_more: Any, **_named: Any) -> dict[str, Any]:
        return {}


def _state(host: dict[str, Any], cluster: dict[str, Any]) -> str:
    """`host ls` has no column for the age, so the status tells it once it matters."""
    minutes = (datetime.now(timezone.utc) - _time(host["seen"])) // timedelta(minutes=1)
    if host["seen"] < cluster.get("seen", ""):
        return "offline"
    return f"seen {minutes} min ago" if minutes >= 15 else ""  # noqa: PLR2004


def _facts(host: dict[str, Any]) -> dict[str, Any]:
    facts = {"hostname": host["hostname"], "memory_total_kb": host["memory"] // 1024}
    facts |= {"cpu_count": host.get("processors", 0), "cpu_cores": 1}  # the dashboard multiplies
    for kind, turns in (("hdd", True), ("flash", False)):
        sizes = [one["size"] for one in host["devices"] if one["rotational"] == turns]
        facts |= {f"{kind}_count": len(sizes), f"{kind}_capacity_bytes": sum(sizes)}
    return facts


def _device(disk: dict[str, Any], host: dict[str, Any]) -> Any:
    names = (disk["vendor"], disk["model"], disk["serial"])
    device = inventory.Device(
        disk["path"],
        sys_api={**disk, "rotational": str(int(disk["rotational"]))},
        available=not disk["rejected"],
        rejected_reasons=disk["rejected"],
        lvs=[{"osd_id": str(osd)} for osd in disk["osds"]],
        device_id="_".join(filter(None, names)).replace(" ", "_"),
        lsm_data={},
    )
    device.created = _time(host["seen"])
    return device


def _present_state(
    row: dict[str, Any], host: dict[str, Any], host_state: str, up: dict[str, set[str]]
) -> str:
    """Return the daemon's state now, as far as Ceph's maps or its port tell."""
    if row["id"] in up.get(row["type"], ()):
        return "running"
    if host_state == "offline":
        return "host is offline"
    if row["type"] in up:
        return "down" if row["state"] == "running" else row["state"]
    # A gateway of another tool may listen on another address of its host.
    is_ours = row["type"] in ("rgw", "nfs") and not (row["adopted_by"] or row["cephadm_service"])
    if is_ours and row["ports"]:
        try:
            socket.create_connection((host["address"], row["ports"][0]), timeout=0.5).close()
        except ConnectionRefusedError:
            return "stopped"
        except OSError:
            # If the host is up, a firewall may be the cause, and the last run knows better.
            kinds = ("mon", "osd")  # Ceph notices their end first
            if not any(
                one["id"] in up[one["type"]] for one in host["daemons"] if one["type"] in kinds
            ):
                return "no answer"
    return "not serving" if row["state"] == "running" and not row["serves"] else row["state"]


def _daemon(row: dict[str, Any], host: dict[str, Any], state: str) -> Any:
    seen = _time(host["seen"])
    return orch.DaemonDescription(
        daemon_type=_TYPES.get(row["type"], row["type"]),
        daemon_id=row["id"],
        hostname=host["hostname"],
        service_name=_TYPES.get(row["service"], row["service"]),
        status=orch.DaemonDescriptionStatus({"running": 1, "stopped": 0}.get(state, -1)),
        status_desc=state,
        is_active=row["detail"] == "active",
        version=row["version"],
        ports=[] if row["type"] in ("mon", "mgr", "osd", "mds") else row["ports"],
        ip=host["address"],
        memory_usage=row["memory_bytes"],
        started=seen - timedelta(seconds=row["age_seconds"] or 0),
        last_refresh=seen,
    )


def _ports(daemons: list[Any]) -> list[int]:
    return sorted({port for daemon in daemons for port in daemon.ports})


def _service(
    name: str, daemons: list[Any], cluster: dict[str, Any], ports: dict[str, list[int]]
) -> Any:
    kind, _, owner = name.partition(".")
    count = cluster.get("counts", {}).get(name) or len(daemons)
    if kind == "osd":
        spec = DriveGroupSpec(unmanaged=True)
    else:
        needs_id = kind in ServiceSpec.REQUIRES_SERVICE_ID
        placement = PlacementSpec(count=count or None)
        spec = ServiceSpec(
            service_type=kind, service_id=(owner or kind) if needs_id else None, placement=placement
        )
    running = sum(daemon.status_desc == "running" for daemon in daemons)
    service = orch.ServiceDescription(
        spec=spec,
        size=count,
        running=cluster.get("running", {}).get(name, running),
        ports=_ports(daemons),
        last_refresh=min((one.last_refresh for one in daemons), default=None),
    )
    if kind == "ingress":
        spec.backend_service = owner
        service.virtual_ip = spec.virtual_ip = cluster.get("virtual_ips", {}).get(owner)
        if owner.startswith("nfs."):  # there is no proxy, so clients use the servers' own port
            spec.keepalive_only, service.ports = True, ports.get(owner, [])[:1]
    return service


def _refusal(method: str) -> Callable[..., Any]:
    """Return the error. An exception would count as a crash of the module."""

    def refuse(_self: Module, *given: Any, **_named: Any) -> Any:
        name = method
        if method == "apply" and given and given[0]:
            name = f"apply_{getattr(given[0][0], 'service_type', '')}"
        fits = [
            (len(key), text)
            for keys, text in _REMEDIES.items()
            for key in keys
            if name.startswith(key)
        ]
        text = f"manifests describe this cluster, so `ceph orch` only lists; {max(fits)[1]}"
        return orch.OrchResult(None, orch.OrchestratorError(text, errno=-errno.EPERM))

    return refuse


_METHODS = [name for name in vars(orch.Orchestrator) if not name.startswith("_")]
# The last two have no result that could carry a refusal, so they stay "not implemented".
_REFUSED = set(_METHODS) - {*vars(Module), "is_orchestrator_module", "pause", "resume"}
for _name in _REFUSED:
    setattr(Module, _name, _refusal(_name))
