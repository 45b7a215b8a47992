"""Refuses hosts that share one ceph.conf, as the nodes of Proxmox do.

Runs write each host's own values into that file, above all its place in the CRUSH map. In a shared
file the last writer wins, and each OSD that restarts moves into that host.
"""

from collections.abc import Iterator

from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.shared.well_known import PROXMOX

_HARM = "A run would write one host's CRUSH location into it, and all OSDs would move to that host"
_READING = "`orchestrator status` and `orchestrator devices` only read"


def blocking_reasons(facts: Facts) -> Iterator[Reason]:
    marked = (host for host in facts.hosts.values() if host.conf_mark)
    for mark, hosts in grouped(marked, lambda host: host.conf_mark).items():
        if mark == PROXMOX:
            sharing, remedy = "one file for all nodes of Proxmox", "Leave this cluster to Proxmox"
        elif len({host.hostname for host in hosts}) > 1:  # not one machine with two names
            sharing, remedy = "one file for all of them", "Give each host a copy of its own"
        else:
            continue
        names = ", ".join(host.name for host in hosts)
        text = f"{names}: /etc/ceph/ceph.conf is {sharing}. {_HARM}. {remedy}; {_READING}"
        yield Reason(code="SharedConf", message=text)
