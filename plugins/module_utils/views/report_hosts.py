"""Derives a cluster's hosts and their daemons from the daemon metadata in `ceph report`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..mon import monmap

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Json = Mapping[str, Any]

_WITH_CLIENTS = ("nfs", "haproxy", "iscsi", "nvmeof", "smb")
_RUNNING = 1


class Hosts:
    """The hosts of a report. `found` has the facts of each, in the form of ceph_host_info."""

    def __init__(self, answers: Json) -> None:
        self._answers, self._report = answers, answers["report"]
        self.found: dict[str, dict[str, Any]] = {}
        self._at: dict[str, str] = {}
        self._add_osds()
        self._add_gateways()
        self._add_mons()
        self._add_mds()
        for mgr in answers.get("mgr metadata", ()):
            self._add(mgr.get("hostname", ""), "mgr", mgr["name"], mgr)
        self._add_services()

    def _host(self, name: str) -> dict[str, Any]:
        """Return the facts of a host, which daemons may report with or without its domain."""
        short = name if name.replace(".", "").isdecimal() else name.partition(".")[0]
        same = (candidate for candidate in (name, short) if candidate in self.found)
        longer = (candidate for candidate in self.found if candidate.startswith(f"{name}."))
        name = next(same, "") or next(longer, name)
        empty = {"hostname": name, "daemons": [], "containers": {"services": {}, "others": []}}
        return self.found.setdefault(name, empty)

    def _add(self, name: str, kind: str, daemon_id: object, about: Json) -> None:
        if not name:
            return
        host = self._host(name)
        host["pods"] = host.get("pods", False) or "pod_name" in about
        if "mem_total_kb" in about and not host["pods"]:
            host["memory_bytes"] = int(about["mem_total_kb"]) << 10
        host["daemons"].append(
            {"type": kind, "id": str(daemon_id), "fsid": self._report["monmap"]["fsid"]}
            | {"data": True, "keyring": True, "enabled": True}
            | {"active": "active", "running_seconds": 0}
        )

    def _add_osds(self) -> None:
        osds = {osd["osd"]: osd for osd in self._report["osdmap"]["osds"]}
        metadata = {about["id"]: about for about in self._report.get("osd_metadata", ())}
        existing = [number for number, osd in osds.items() if "destroyed" not in osd["state"]]
        described = [number for number in existing if "hostname" in metadata.get(number, ())]
        for number in described:
            self._add_osd(osds[number], metadata[number]["hostname"], metadata[number])
        buckets = self._report["crushmap"]["buckets"]
        hosts = (
            host for host in buckets if host["type_name"] == "host" and "~" not in host["name"]
        )
        crush_hosts = {item["id"]: host["name"] for host in hosts for item in host["items"]}
        for number in sorted((crush_hosts.keys() & existing) - set(described)):
            osd = osds[number]
            at_same_address = osd["up"] and self._at.get(monmap.ip_of(osd["public_addr"]))
            self._add_osd(osd, at_same_address or crush_hosts[number], {})

    def _add_osd(self, osd: Json, host: str, about: Json) -> None:
        self._add(host, "osd", osd["osd"], about)
        for address in (monmap.ip_of(osd[field]) for field in ("public_addr", "cluster_addr")):
            if osd["up"] or address not in self._at:
                self._at[address] = host

    def _add_gateways(self) -> None:
        for gateway in gateways(self._report):
            about = gateway["metadata"]
            self._at.setdefault(monmap.ip_of(gateway["addr"]), about["hostname"])
            self._add(about["hostname"], "rgw", about["id"], about)
            services = self._host(about["hostname"])["containers"]["services"]
            services[f"rgw.{about['id']}"] = f"rgw.{about['id'].partition('.')[0]}"

    def _add_mons(self) -> None:
        metadata = {entry["name"]: entry for entry in self._answers.get("mon metadata", ())}
        for mon in monmap.parse_status(dict(self._report)).members:
            about = metadata.get(mon.name, {})
            name = about.get("hostname") or self._host_at(mon.address, mon.name)
            self._add(name, "mon", mon.name, about)

    def _add_mds(self) -> None:
        metadata = {entry["name"]: entry for entry in self._answers.get("mds metadata", ())}
        files = self._report["fsmap"]
        names = {fs["id"]: fs["mdsmap"]["fs_name"] for fs in files["filesystems"]}
        ranks = (
            (daemon, fs["id"])
            for fs in files["filesystems"]
            for daemon in fs["mdsmap"]["info"].values()
        )
        for mds, number in (
            *((standby, standby.get("join_fscid")) for standby in files["standbys"]),
            *ranks,
        ):
            about = metadata.get(mds["name"], {})
            name = about.get("hostname") or self._host_at(monmap.ip_of(mds["addr"]), "")
            # In Kubernetes, an MDS can restart on any node. So if its host is unknown, any host
            # will do.
            name = name or next(iter(self.found), "")
            self._add(name, "mds", mds["name"], about)
            if name and number in names:
                self._host(name)["containers"]["services"][f"mds.{mds['name']}"] = (
                    f"mds.{names[number]}"
                )

    def _host_at(self, address: str, guess: str) -> str:
        """Return the name of the host that has an address.

        An unknown address counts as a separate host. Kubernetes is the exception, because there the
        address may belong to a Service.
        """
        if address not in self._at and not any(host["pods"] for host in self.found.values()):
            self._at[address] = guess or address
        return self._at.get(address, "")

    def _add_services(self) -> None:
        for daemon in self._answers.get("orch ps", ()):
            if daemon["daemon_type"] in _WITH_CLIENTS:
                name = f"{daemon['daemon_type']}.{daemon['daemon_id']}"
                state = "active" if daemon.get("status") == _RUNNING else "failed"
                containers = self._host(daemon["hostname"])["containers"]
                containers["others"].append({"name": name, "unit": "", "active": state})
                containers["services"][name] = daemon.get("service_name", "")


def gateways(report: Json) -> Iterator[Json]:
    listed = report.get("servicemap", {}).get("services", {}).get("rgw", {}).get("daemons", {})
    return (daemon for name, daemon in listed.items() if name != "summary")
