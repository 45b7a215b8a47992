"""Predicts the hosts after earlier steps, so that later steps do not repeat the same work."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.names import NO_FSID, HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, MgrStep, MonStep, Step
from orchestrator.planning.context import Context

_PREDICTED_PHASES = frozenset({Phase.MONS, Phase.MGRS})


def predict_context(context: Context, steps: Iterable[Step]) -> Context:
    """Return the context as it will be after the steps for mons and mgrs among `steps`.

    - If a step writes ceph.conf on a host, the result shows the new ceph.conf there.
    - If a step removes a daemon, the result omits that daemon. This matters because a host's
      remaining daemons decide which later step writes its ceph.conf.
    """
    predicted = [step for step in steps if step.phase in _PREDICTED_PHASES]
    if not predicted:
        return context
    hosts = dict(context.view.hosts)
    for step in predicted:
        if isinstance(step, AbsentStep):
            removed = {(daemon.host, daemon.type, daemon.id) for daemon in step.daemons}
            hosts = {name: _without_daemons(host, removed) for name, host in hosts.items()}
        elif isinstance(step, MonStep | MgrStep):
            names = {target.host for target in step.targets} & hosts.keys()
            hosts |= {name: _with_new_ceph_conf(hosts[name], context) for name in names}
    return replace(context, view=context.view.with_hosts(hosts))


def _without_daemons(host: Host, removed: Collection[tuple[HostName, DaemonType, str]]) -> Host:
    remaining = tuple(
        daemon for daemon in host.daemons if (host.name, daemon.type, daemon.id) not in removed
    )
    return host if remaining == host.daemons else replace(host, daemons=remaining)


def _with_new_ceph_conf(host: Host, context: Context) -> Host:
    mon_host = ",".join(mon.addrs for mon in context.mons)
    fsid = context.fsid or NO_FSID
    return replace(host, conf=replace(host.conf, present=True, fsid=fsid, mon_host=mon_host))
