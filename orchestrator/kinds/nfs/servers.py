"""Helpers for the NFS servers of a CephNFS. They work both on hosts and in Kubernetes.

A server's id is the name of its CephNFS, a dot and a letter, such as `shares.a`.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds import known
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change

KIND = "CephNFS"
NFS = DaemonType.NFS


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """A planned change to one server. `server` describes it to the Ansible role `nfs`."""

    change: Change
    host: HostName
    server: Mapping[str, Any]


def belongs_to(name: str, server_id: str) -> bool:
    return re.fullmatch(rf"{re.escape(name)}\.[a-z]{{1,2}}", server_id) is not None


def existing(name: str, facts: Facts) -> dict[str, tuple[Host, Daemon]]:
    """Return the servers of a CephNFS by id, in the order a, b … z, aa."""
    found = (pair for pair in facts.daemons(NFS) if belongs_to(name, pair[1].id))
    ordered = sorted(found, key=lambda pair: (len(pair[1].id), pair[1].id))
    return {one.id: (host, one) for host, one in ordered}


def with_keys(name: str, facts: Facts) -> list[str]:
    """Return the ids of the servers for which Ceph has a user and its key."""
    prefix = NFS.about.entity("")
    users = (one.entity for one in (facts.cluster.auth if facts.cluster else ()))
    ids = (one.removeprefix(prefix) for one in users if one.startswith(prefix))
    return [one for one in ids if belongs_to(name, one)]


def recorded(name: str, facts: Facts) -> list[str]:
    """Return the ids of the servers that we have set up. Each must still have its Ceph user."""
    made = known.records("NfsServer", facts.cluster)
    return [one for one in with_keys(name, facts) if one in made]


def unseen(name: str, facts: Facts) -> list[str]:
    """Return the ids of servers that may be on a host that does not answer."""
    if facts.in_kubernetes or all(host.reachable for host in facts.hosts.values()):
        return []
    present = existing(name, facts)
    return [one for one in with_keys(name, facts) if one not in present]


def settings(name: str, spec: NfsSpec) -> dict[str, Any]:
    """Return the settings that an NFS server reads only when it starts."""
    level = spec.server.log_level or "NIV_INFO"
    own = {"port": spec.server.port, "log_level": level, "principal": spec.principal}
    return {"cluster": name, **own}


def removal(server_id: str, host: Host, reason: str) -> Work:
    place = None if host.pods else host.name
    change = Change(action=Action.REMOVE, subject=f"{NFS}.{server_id}", host=place, reason=reason)
    return Work(change=change, host=host.name, server={"id": server_id})
