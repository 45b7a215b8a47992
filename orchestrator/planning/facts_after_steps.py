"""Predicts the facts after earlier steps, so that later steps do not repeat the same work."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from types import MappingProxyType

from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import AbsentStep, MgrStep, MonStep
from orchestrator.planning.context import Context

Foreseen = MonStep | MgrStep | AbsentStep


def predict_context(context: Context, steps: Iterable[Foreseen]) -> Context:
    """Predict what the planning context will be after the given steps have run.

    - If a step writes ceph.conf on a host, the result shows the new ceph.conf there.
    - If a step removes a daemon, the result omits that daemon. This matters because a host's
      remaining daemons decide which later step writes its ceph.conf.
    """
    hosts = dict(context.facts.hosts)
    changed = False
    for step in steps:
        changed = True
        if isinstance(step, AbsentStep):
            gone = {(one.host, one.type, one.id) for one in step.daemons}
            hosts = {name: _without_daemons(host, gone) for name, host in hosts.items()}
        else:
            names = {target.host for target in step.targets} & hosts.keys()
            hosts |= {name: _with_new_ceph_conf(hosts[name], context) for name in names}
    if not changed:
        return context
    return replace(context, facts=replace(context.facts, hosts=MappingProxyType(hosts)))


def _without_daemons(host: Host, gone: Collection[tuple[HostName, DaemonType, str]]) -> Host:
    left = tuple(one for one in host.daemons if (host.name, one.type, one.id) not in gone)
    return host if left == host.daemons else replace(host, daemons=left)


def _with_new_ceph_conf(host: Host, context: Context) -> Host:
    mon_host = ",".join(mon.addrs for mon in context.mons)
    fsid = context.fsid or Fsid("")
    return replace(host, conf=replace(host.conf, present=True, fsid=fsid, mon_host=mon_host))
