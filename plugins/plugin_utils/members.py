"""Chooses the names of mons and mgrs when a playbook runs without the orchestrator's plan.

Existing daemons keep their names, and a daemon on a new host gets an unused name. The order of the
inventory matters only among new hosts.

`answers` are the results of a loop over hosts with the module `ceph_members_info`. Each result is a
host's report. It has the host's `addresses`, and the `mons` and `mgrs` with data on it. It has a
`monmap` if the host knows one, and `mgr_users` (the ids of the mgrs that have a Ceph user) only if
the host reaches a quorum.
"""

from __future__ import annotations

import ipaddress
import re
from contextlib import suppress
from itertools import count
from typing import TYPE_CHECKING, Any

from ansible.errors import AnsibleFilterError

from ..module_utils.shared.letters import letter

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

    Report = Mapping[str, Any]


def placed_mons(
    answers: Iterable[Report], group: Mapping[str, str], fsid: str = "", networks: str = ""
) -> dict[str, Any]:
    """Return all existing and new `mons`, and an `admin_host` that can query the cluster.

    `group` maps each host that should have a mon to its `ansible_host`, or to "".
    """
    if not group:
        raise AnsibleFilterError("no mons are named: fill the group mons, or set ceph_mons")
    reports = _reports(answers)
    monmap = _newest_monmap(reports, fsid.lower())
    candidates = {host: reports[host] for host in group if host in reports}
    monmap_mons = [{**mon, "host": _host_of(mon, candidates)} for mon in monmap["mons"]]
    had_quorum = monmap["epoch"] > 0
    if not had_quorum and (unreachable := [host for host in group if host not in reports]):
        raise AnsibleFilterError(
            "cluster state unknown: a new cluster needs an answer from all its mon hosts, and "
            f"these gave none: {', '.join(unreachable)}"
        )
    # Before the first quorum, the monmap only reserves names: the inventory may still change.
    mons = {mon["name"]: mon for mon in monmap_mons} if had_quorum else {}
    free_names = _free_names({mon["name"] for mon in monmap_mons} | _all_ids(reports, "mons"))
    for host, report in candidates.items():
        names_in_monmap = [mon["name"] for mon in monmap_mons if mon["host"] == host]
        if had_quorum and names_in_monmap:
            continue  # the host has its mon already
        # Prefer the name that the monmap has reserved, then that of a mon with data on the host.
        known_names = names_in_monmap or _ids(report, "mons")
        name = next(iter(known_names), "") or next(free_names)
        if name in mons:
            raise AnsibleFilterError(
                f"{host} has data of mon.{name}, but not its address {mons[name]['address']}. "
                "Give the host that address again. If the data is left over, run `systemctl "
                f"disable --now ceph-mon@{name}` there, and move /var/lib/ceph/mon/ceph-{name} "
                "out of its folder"
            )
        address = _new_address(host, group[host], report, networks)
        mons[name] = {"name": name, "host": host, "address": address}
    return {
        "mons": [mons[name] for name in sorted(mons, key=lambda name: (len(name), name))],
        "admin_host": max(reports, key=lambda host: _admin_host_rank(reports[host], monmap)),
    }


def placed_mgrs(answers: Iterable[Report], group: Sequence[str]) -> dict[str, list[dict[str, str]]]:
    """Map each reachable host of `group` to its existing mgrs, or to one new mgr."""
    reports = _reports(answers)
    _reject_duplicate_mgrs(reports)
    # Do not reuse the name of a mgr that still has a Ceph user. Its host may be down, or missing
    # from the inventory.
    user_lists = [report["mgr_users"] for report in reports.values() if "mgr_users" in report]
    if not user_lists and any("monmap" in report for report in reports.values()):
        raise AnsibleFilterError(
            "the names of the mgrs are unknown, because no host reaches a quorum of mons. Start "
            "the mons with the playbook mon, and run again"
        )
    free_names = _free_names(_all_ids(reports, "mgrs").union(*user_lists))
    mgrs_by_host: dict[str, list[dict[str, str]]] = {}
    for host in group:
        if host in reports:
            names = _ids(reports[host], "mgrs") or [next(free_names)]
            mgrs_by_host[host] = [{"id": name} for name in names]
    return mgrs_by_host


def _reports(answers: Iterable[Report]) -> dict[str, Report]:
    return {
        answer[answer.get("ansible_loop_var", "item")]: answer
        for answer in answers
        if not answer.get("unreachable") and not answer.get("failed")
    }


def _ids(report: Report, kind: str) -> list[str]:
    return [daemon["id"] for daemon in report.get(kind, ())]


def _all_ids(reports: Mapping[str, Report], kind: str) -> set[str]:
    return {name for report in reports.values() for name in _ids(report, kind)}


def _free_names(used_names: Collection[str]) -> Iterator[str]:
    return (name for name in map(letter, count()) if name not in used_names)


def _newest_monmap(reports: Mapping[str, Report], fsid: str) -> Report:
    monmaps: dict[str, Report] = {
        host: report["monmap"]
        for host, report in reports.items()
        if "monmap" in report and fsid in ("", report["monmap"]["fsid"])
    }
    if len({monmap["fsid"] for monmap in monmaps.values()}) > 1:
        owners = ", ".join(f"{host} to {monmap['fsid']}" for host, monmap in monmaps.items())
        raise AnsibleFilterError(
            f"the hosts belong to several clusters: {owners}. Take the wrong hosts out of the "
            "groups, or set ceph_fsid"
        )
    empty: Report = {"fsid": "", "epoch": 0, "mons": []}
    return max(monmaps.values(), key=lambda monmap: monmap["epoch"], default=empty)


def _host_of(mon: Report, reports: Mapping[str, Report]) -> str:
    """Return the host that has the mon's address, or "".

    A mon store with that name proves nothing: it may be a leftover of a mon that now runs
    elsewhere.
    """
    hosts = (host for host in reports if mon["address"] in reports[host].get("addresses", ()))
    return next(hosts, "")


def _admin_host_rank(report: Report, monmap: Report) -> tuple[bool, bool]:
    """Rank a host as admin host. The best has a mon of this cluster, and reaches the quorum."""
    has_mon = any(
        mon["name"] in _ids(report, "mons") and mon["address"] in report["addresses"]
        for mon in monmap["mons"]
    )
    return has_mon, "mgr_users" in report


def _new_address(host: str, ansible_host: str, report: Report, networks: str) -> str:
    """Choose a new mon's address. The inventory may have a DNS name, or a NAT router's address."""
    if "addresses" not in report:  # in Kubernetes; if this is "", the pod gets an address later
        return ansible_host
    host_addresses = [ipaddress.ip_address(text) for text in report["addresses"]]
    with suppress(ValueError):
        if (named := ipaddress.ip_address(ansible_host or host)) in host_addresses:
            return str(named)
    try:
        public = [
            ipaddress.ip_network(text, strict=False) for text in re.findall(r"[^,;\s]+", networks)
        ]
    except ValueError:
        text = f"ceph_public_network is {networks!r}; write networks such as 192.0.2.0/24"
        raise AnsibleFilterError(text) from None
    for address in host_addresses:
        if not public or any(address in network for network in public):
            return str(address)
    where = f" in ceph_public_network ({networks})" if public else ""
    raise AnsibleFilterError(f"{host} has no address{where}: give it one, or set ceph_mons")


def _reject_duplicate_mgrs(reports: Mapping[str, Report]) -> None:
    for name in sorted(_all_ids(reports, "mgrs")):
        hosts = [host for host, report in reports.items() if name in _ids(report, "mgrs")]
        if len(hosts) > 1:
            raise AnsibleFilterError(
                f"mgr.{name} is on {' and '.join(hosts)}, and mgrs of one name displace each "
                f"other. On all but one of them, run `systemctl disable --now ceph-mgr@{name}` "
                f"and remove /var/lib/ceph/mgr/ceph-{name}"
            )
