"""Derives a cluster's hosts and their daemons from the daemon metadata in `ceph report`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..mon import monmap

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Json = Mapping[str, Any]

_CLIENT_FACING_DAEMON_TYPES = ("nfs", "haproxy", "iscsi", "nvmeof", "smb")
_RUNNING = 1


class Hosts:
    """The hosts of a report. Their facts have the form of ceph_host_info.

    `answers` has the output of each Ceph command, such as `report` or `orch ps`. In a host's facts:

    - `pods` is true if any of its daemons runs in Kubernetes.
    - `containers["services"]` maps a daemon's name to the name of its cephadm service.
    - `containers["others"]` lists cephadm's other daemons that serve clients, such as NFS.
    """

    def __init__(self, answers: Json) -> None:
        self._answers, self._report = answers, answers["report"]
        self.facts_by_host: dict[str, dict[str, Any]] = {}
        self._host_by_address: dict[str, str] = {}
        self._add_osds()
        self._add_gateways()
        self._add_mons()
        self._add_mds()
        for mgr in answers.get("mgr metadata", ()):
            self._add_daemon(mgr.get("hostname", ""), "mgr", mgr["name"], mgr)
        self._add_services()

    def _get_or_create_host(self, name: str) -> dict[str, Any]:
        """Return a host's facts; add the host if it is new. `name` may be short or qualified."""
        is_ipv4 = name.replace(".", "").isdecimal()
        short = name if is_ipv4 else name.partition(".")[0]
        exact_matches = (
            candidate for candidate in (name, short) if candidate in self.facts_by_host
        )
        qualified_matches = (
            candidate for candidate in self.facts_by_host if candidate.startswith(f"{name}.")
        )
        name = next(exact_matches, "") or next(qualified_matches, name)
        empty = {"hostname": name, "daemons": [], "containers": {"services": {}, "others": []}}
        return self.facts_by_host.setdefault(name, empty)

    def _add_daemon(self, name: str, kind: str, daemon_id: object, daemon_metadata: Json) -> None:
        """Add a daemon to the host `name`, as a running one. Do nothing if `name` is empty."""
        if not name:
            return
        host = self._get_or_create_host(name)
        host["pods"] = host.get("pods", False) or "pod_name" in daemon_metadata
        if "mem_total_kb" in daemon_metadata and not host["pods"]:
            host["memory_bytes"] = int(daemon_metadata["mem_total_kb"]) << 10
        host["daemons"].append(
            {"type": kind, "id": str(daemon_id), "fsid": self._report["monmap"]["fsid"]}
            | {"data": True, "keyring": True, "enabled": True}
            | {"active": "active", "running_seconds": 0}
        )

    def _add_osds(self) -> None:
        osds = {osd["osd"]: osd for osd in self._report["osdmap"]["osds"]}
        metadata = {entry["id"]: entry for entry in self._report.get("osd_metadata", ())}
        existing = [osd_id for osd_id, osd in osds.items() if "destroyed" not in osd["state"]]
        described = [osd_id for osd_id in existing if "hostname" in metadata.get(osd_id, ())]
        for osd_id in described:
            self._add_osd(osds[osd_id], metadata[osd_id]["hostname"], metadata[osd_id])
        buckets = self._report["crushmap"]["buckets"]
        # A name with `~` is a shadow bucket of a device class, such as `host1~ssd`.
        hosts = (
            host for host in buckets if host["type_name"] == "host" and "~" not in host["name"]
        )
        crush_hosts = {item["id"]: host["name"] for host in hosts for item in host["items"]}
        # An OSD without metadata is on the host with the same address, or on its CRUSH host.
        for osd_id in sorted((crush_hosts.keys() & existing) - set(described)):
            osd = osds[osd_id]
            at_same_address = None
            if osd["up"]:
                at_same_address = self._host_by_address.get(monmap.ip_of(osd["public_addr"]))
            self._add_osd(osd, at_same_address or crush_hosts[osd_id], daemon_metadata={})

    def _add_osd(self, osd: Json, host: str, daemon_metadata: Json) -> None:
        self._add_daemon(host, "osd", osd["osd"], daemon_metadata)
        for address in (monmap.ip_of(osd[field]) for field in ("public_addr", "cluster_addr")):
            # The address of an OSD that is down may be outdated, so it replaces no known one.
            if osd["up"] or address not in self._host_by_address:
                self._host_by_address[address] = host

    def _add_gateways(self) -> None:
        for gateway in gateways(self._report):
            metadata = gateway["metadata"]
            hostname, rgw_id = metadata["hostname"], metadata["id"]
            self._host_by_address.setdefault(monmap.ip_of(gateway["addr"]), hostname)
            self._add_daemon(hostname, "rgw", rgw_id, metadata)
            services = self._get_or_create_host(hostname)["containers"]["services"]
            services[f"rgw.{rgw_id}"] = f"rgw.{rgw_id.partition('.')[0]}"

    def _add_mons(self) -> None:
        metadata = {entry["name"]: entry for entry in self._answers.get("mon metadata", ())}
        for mon in monmap.parse_status(dict(self._report)).members:
            daemon_metadata = metadata.get(mon.name, {})
            name = daemon_metadata.get("hostname") or self._host_at(mon.address, mon.name)
            self._add_daemon(name, "mon", mon.name, daemon_metadata)

    def _add_mds(self) -> None:
        metadata = {entry["name"]: entry for entry in self._answers.get("mds metadata", ())}
        fsmap = self._report["fsmap"]
        names = {fs["id"]: fs["mdsmap"]["fs_name"] for fs in fsmap["filesystems"]}
        daemons = [(standby, standby.get("join_fscid")) for standby in fsmap["standbys"]]
        for fs in fsmap["filesystems"]:
            daemons += [(daemon, fs["id"]) for daemon in fs["mdsmap"]["info"].values()]
        for mds, fs_id in daemons:
            daemon_metadata = metadata.get(mds["name"], {})
            name = daemon_metadata.get("hostname") or self._host_at(
                monmap.ip_of(mds["addr"]), guess=""
            )
            # In Kubernetes, an MDS can restart on any node. So if its host is unknown, any host
            # will do.
            name = name or next(iter(self.facts_by_host), "")
            self._add_daemon(name, "mds", mds["name"], daemon_metadata)
            if name and fs_id in names:
                services = self._get_or_create_host(name)["containers"]["services"]
                services[f"mds.{mds['name']}"] = f"mds.{names[fs_id]}"

    def _host_at(self, address: str, guess: str) -> str:
        """Return the name of the host that has an address.

        An unknown address counts as a separate host, named `guess` or else by the address. In
        Kubernetes the result is "" instead, because there the address may belong to a Service.
        """
        in_kubernetes = any(host.get("pods") for host in self.facts_by_host.values())
        if address not in self._host_by_address and not in_kubernetes:
            self._host_by_address[address] = guess or address
        return self._host_by_address.get(address, "")

    def _add_services(self) -> None:
        for daemon in self._answers.get("orch ps", ()):
            if daemon["daemon_type"] in _CLIENT_FACING_DAEMON_TYPES:
                name = f"{daemon['daemon_type']}.{daemon['daemon_id']}"
                state = "active" if daemon.get("status") == _RUNNING else "failed"
                containers = self._get_or_create_host(daemon["hostname"])["containers"]
                containers["others"].append({"name": name, "unit": "", "active": state})
                containers["services"][name] = daemon.get("service_name", "")


def gateways(report: Json) -> Iterator[Json]:
    listed = report.get("servicemap", {}).get("services", {}).get("rgw", {}).get("daemons", {})
    return (daemon for name, daemon in listed.items() if name != "summary")
