"""Builds `status.mgr`: the active mgr, its host, and the URLs of its modules.

On bare hosts, other tools use these URLs to find the active mgr. In Kubernetes, they use a Service.

If no mgr is active, the status shows `available: false`. It keeps the last URLs, so that the tools
still have a URL to try.
"""

from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from orchestrator.model.facts import Cluster, DaemonType, Facts, HeldPort, Host
from orchestrator.model.formats.raw import mapping_at, text_at


def report(facts: Facts, previous: Mapping[str, Any]) -> dict[str, Any]:
    """Build `status.mgr`. Keep the previous status if Ceph did not report on its mgrs."""
    cluster = facts.cluster
    if cluster is None or "mgr" in cluster.failed_queries:
        return dict(previous)
    if not cluster.mgr.available or cluster.mgr.active in stopped_ids(facts):
        return {**previous, "available": False} if previous else {}
    host = active_host(facts, cluster)
    fields = {
        "active": cluster.mgr.active,
        "available": True,
        "host": host.name if host else "",
        "services": served_urls(facts, cluster),
        "standbys": sorted(cluster.mgr.standbys),
        "unreachable": _on_unreachable_hosts(facts, cluster),
    }
    return {name: value for name, value in fields.items() if value not in ("", {}, [])}


def served_urls(facts: Facts, cluster: Cluster) -> dict[str, str]:
    """Return the URLs of the modules, without those on whose port no mgr listens."""
    host = active_host(facts, cluster)
    listeners = [held for held in host.held_ports if held.listens] if host else []
    if not listeners or facts.platform.places_daemons:  # pods only declare their ports
        return _services(cluster)
    ports = {held.port for held in listeners if not is_foreign(held)}
    urls = _services(cluster).items()
    return {name: url for name, url in urls if urlsplit(url).port in {None, *ports}}


def is_foreign(listener: HeldPort) -> bool:
    """Return whether another program than a mgr has the port. An unknown one may be the mgr."""
    if listener.daemon:
        return not listener.daemon.startswith("mgr.")
    return listener.program not in {"", DaemonType.MGR.traits.program}


def _services(cluster: Cluster) -> dict[str, str]:
    """Return the URLs of the modules. Ceph keeps that of a module whose web server has failed."""
    urls = sorted(cluster.mgr.services.items())
    return {name: url for name, url in urls if not module_failure(name, cluster)}


def module_failure(name: str, cluster: Cluster) -> str:
    """Return Ceph's text if this module has loaded and then failed, or else ""."""
    check = mapping_at(cluster.status, "health", "checks", "MGR_MODULE_ERROR")
    entries = (check.get("summary"), *(check.get("detail") or ()))
    texts = (text_at(entry, "message") for entry in entries)
    return next((text for text in texts if text.startswith(f"Module '{name}' has failed")), "")


def stopped_ids(facts: Facts) -> set[str]:
    """Return the mgrs whose units have ended. Ceph lists them for another 30 seconds."""
    mgrs = [mgr for _, mgr in facts.daemons(DaemonType.MGR)]
    ended = {mgr.id for mgr in mgrs if mgr.stopped or mgr.failed}
    return ended - {mgr.id for mgr in mgrs if mgr.running}


def after_health_check(status: Mapping[str, Any], cluster: Cluster) -> Mapping[str, Any]:
    """Update `status.mgr` after a failover. Omit the host, which only a full reconcile can find."""
    previous = status.get("mgr") or {}
    mgr = cluster.mgr
    current = {"active": mgr.active, "services": _services(cluster)}
    if not previous or "mgr" in cluster.failed_queries:
        return status
    if not mgr.available or all(previous.get(key, {}) == current[key] for key in current):
        return {**status, "mgr": {**previous, "available": mgr.available}}
    fresh = {**current, "available": True, "standbys": sorted(mgr.standbys)}
    return {**status, "mgr": {name: value for name, value in fresh.items() if value}}


def _on_unreachable_hosts(facts: Facts, cluster: Cluster) -> list[str]:
    """Return the mgrs that Ceph still lists although their hosts are unreachable.

    Ceph needs 30 seconds to notice that a mgr is gone.
    """
    if all(host.reachable for host in facts.hosts.values()):
        return []
    reachable_mgrs = {mgr.id for _, mgr in facts.daemons(DaemonType.MGR)}
    return sorted({cluster.mgr.active, *cluster.mgr.standbys} - reachable_mgrs)


def active_host(facts: Facts, cluster: Cluster) -> Host | None:
    for host, mgr in facts.daemons(DaemonType.MGR):
        if mgr.id == cluster.mgr.active and mgr.running:
            return host
    return None
