"""Keeps the dashboard and the mgr's metrics from moving to a port that is taken, or to one port.

Ceph would accept the option, and the module would then serve nothing. For the same reason, the
dashboard does not move to HTTPS with a certificate that cannot be used.
"""

from dataclasses import replace

from orchestrator.model.daemons import mgr_report
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.context import Context
from orchestrator.planning.mgrs import dashboard, modules
from orchestrator.planning.options import module_options, option_values
from orchestrator.planning.options.module_options import DASHBOARD, PROMETHEUS

_FIELDS = {DASHBOARD: "spec.dashboard.port", PROMETHEUS: "spec.monitoring.port"}
_CEPH_DEFAULTS = {
    "mgr/dashboard/server_port": 8080,
    "mgr/dashboard/ssl_server_port": module_options.HTTPS_PORT,
    "mgr/prometheus/server_port": module_options.PROMETHEUS_PORT,
}


def without_taken_ports(objects: Objects, facts: Facts) -> tuple[Objects, tuple[Reason, ...]]:
    """Return the manifests in which each such module stays as it is in Ceph, and the reasons."""
    spec, cluster = objects.cluster.spec, facts.cluster
    if cluster is None or {"config", "mgr_modules"} & {*cluster.failed_queries}:
        return objects, ()
    reasons = _blockers_of_https(spec, facts, cluster)
    if reasons:
        spec = _with_current_state(spec, DASHBOARD, cluster)
    for module, (_, port) in module_options.ports(spec).items():
        if port == _current_port(module, cluster):
            reasons += _conflicts_in_effect(module, port, facts, cluster)
            continue
        if taken := _conflicts(module, port, facts, cluster) or list(modules.port_clashes(spec)):
            reasons += taken
            spec = _with_current_state(spec, module, cluster)
    if not reasons:
        return objects, ()
    return replace(objects, cluster=replace(objects.cluster, spec=spec)), tuple(reasons)


def _blockers_of_https(spec: CephClusterSpec, facts: Facts, cluster: Cluster) -> list[Reason]:
    """Return why a dashboard that serves HTTP cannot get the manifest's certificate."""
    reachable = [host for host in facts.hosts.values() if host.reachable]
    if DASHBOARD not in cluster.mgr_modules.enabled or _has_https(cluster) or not reachable:
        return []
    # The admin host is not chosen yet. Any host that has seen the Secrets can stand in for it.
    witness = max(reachable, key=lambda host: len(host.secrets))
    context = Context(
        spec=spec, view=View.of(facts), fsid=cluster.fsid, mons=(), admin_host=witness.name
    )
    return list(dashboard.certificate_blockers(context))


def _conflicts_in_effect(module: str, port: int, facts: Facts, cluster: Cluster) -> list[Reason]:
    """Return why a module that is on serves nowhere, such as a conflict on the mgr's host."""
    host = mgr_report.active_host(facts, cluster)
    if host is None or module in mgr_report.served_urls(facts, cluster):
        return []
    conflicts = [why for why in _conflicts(module, port, facts, cluster) if why.host == host.name]
    return conflicts or _moved_metrics_reasons(module, port, facts, cluster)


def _moved_metrics_reasons(module: str, port: int, facts: Facts, cluster: Cluster) -> list[Reason]:
    """Say that metrics that have moved are not served, where no program is known to have it.

    The facts lack the ports of nodes, and Ceph does not always report a web server that could not
    bind its port. The dashboard has such a reason of its own.
    """
    targets = {mgr.metrics_target for _, mgr in facts.daemons(DaemonType.MGR)} - {0}
    is_moved = module == PROMETHEUS and {port, *targets} != {module_options.PROMETHEUS_PORT}
    has_failed = module in cluster.mgr_modules.failed or modules.health_error_text(cluster)
    if not is_moved or has_failed or not cluster.mgr.available:
        return []
    text = f"the metrics are on, and the active mgr does not serve them on port {port} yet; "
    text += f"if that lasts, choose another port in {_FIELDS[module]}"
    return [Reason(code="MgrModuleStarting", message=text, transient=True)]


def _conflicts(module: str, port: int, facts: Facts, cluster: Cluster) -> list[Reason]:
    # Only Ceph can tell the ports of a mgr's messenger from those of its web servers.
    if cluster.mgr.available and port in cluster.mgr.ports:
        active_host = mgr_report.active_host(facts, cluster)
        text = f"mgr module {module}: mgr.{cluster.mgr.active} uses port {port} to talk to Ceph; "
        text += f"choose another port in {_FIELDS[module]}"
        return [
            Reason(code="PortInUse", host=active_host.name if active_host else None, message=text)
        ]
    return [
        Reason(
            code="PortInUse",
            host=host.name,
            message=f"mgr module {module}: {listener.daemon or listener.program} uses port {port}; "
            f"choose another port in {_FIELDS[module]}, or free this one",
        )
        for host, _ in facts.daemons(DaemonType.MGR)
        for listener in host.held_ports
        if listener.port == port and mgr_report.is_foreign(listener)
    ]


def _mgr_option(name: str, cluster: Cluster) -> str:
    values = (row.value for row in cluster.config if (row.who, row.name) == ("mgr", name))
    return next(values, "")


def _has_https(cluster: Cluster) -> bool:
    return (_mgr_option("mgr/dashboard/ssl", cluster) or "true").lower() in option_values.TRUE


def _current_port(module: str, cluster: Cluster) -> int:
    """Return the port that Ceph has for the module, or 0 if the module is off."""
    if module not in cluster.mgr_modules.enabled:
        return 0
    is_https = module == DASHBOARD and _has_https(cluster)
    name = f"mgr/{module}/{'ssl_' if is_https else ''}server_port"
    value = _mgr_option(name, cluster)
    return int(value) if is_whole(value) else _CEPH_DEFAULTS[name]


def _with_current_state(spec: CephClusterSpec, module: str, cluster: Cluster) -> CephClusterSpec:
    port = _current_port(module, cluster)
    if module == PROMETHEUS:
        fields = {"port": port} if port else {"metrics_disabled": True}
        return spec.model_copy(update={"monitoring": spec.monitoring.model_copy(update=fields)})
    fields = {"port": port, "ssl": _has_https(cluster)} if port else {"enabled": False}
    return spec.model_copy(update={"dashboard": spec.dashboard.model_copy(update=fields)})
