"""Refuses hosts that share one ceph.conf, as the nodes of Proxmox do.

We write host-specific values into that file, above all the host's CRUSH location. In a shared file
the last writer would win, and every OSD that restarts would move to that host's CRUSH bucket.
Hosts that share the file have the same `conf_mark` in their facts.
"""

from collections.abc import Iterator

from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.shared.well_known import PROXMOX

_HARM = "A run would write one host's CRUSH location into it, and all OSDs would move to that host"
_READ_ONLY_HINT = "`orchestrator status` and `orchestrator devices` only read"


def blocking_reasons(facts: Facts) -> Iterator[Reason]:
    marked = (host for host in facts.hosts.values() if host.conf_mark)
    for mark, hosts in grouped(marked, lambda host: host.conf_mark).items():
        if mark == PROXMOX:
            sharing = "one file for all nodes of Proxmox"
            remedy = "Leave this cluster to Proxmox"
        elif len({host.hostname for host in hosts}) > 1:  # else it is one machine with two names
            sharing = "one file for all of them"
            remedy = "Give each host a copy of its own"
        else:
            continue
        names = ", ".join(host.name for host in hosts)
        text = f"{names}: /etc/ceph/ceph.conf is {sharing}. {_HARM}. {remedy}; {_READ_ONLY_HINT}"
        yield Reason(code="SharedConf", message=text)
