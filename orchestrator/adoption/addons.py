"""Builds the manifest annotations that describe the running add-ons.

Add-ons are programs that run beside Ceph, such as Prometheus or haproxy. Without these annotations,
the next run would remove them.
"""

from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model import addon_requests
from orchestrator.model.facts import Facts, FoundAddon


def of_cluster(facts: Facts) -> Fields:
    """Return the annotations of the CephCluster: Prometheus, host metrics and `ceph orch`."""
    servers, exporters = _by_host("prometheus", facts), _by_host("node-exporter", facts)
    annotations = {
        addon_requests.PROMETHEUS_HOSTS: ", ".join(servers),
        addon_requests.HOST_METRICS: "true" if exporters else servers and "false",
        addon_requests.ORCH_BACKEND: _by_host("orch-backend", facts) and "true",
    }
    return without_empty(**annotations)


def of_store(name: str, facts: Facts) -> Fields:
    """Return the annotations for the virtual IP address of the object store `name`."""
    settings = {
        addon_requests.ADDRESS: "address",
        addon_requests.PORT: "port",
        addon_requests.SECURE_PORT: "secure_port",
    }
    keepalived_hosts, gateway_hosts = (
        _by_host(f"{program}.rgw.{name}", facts).keys() for program in ("keepalived", "drain")
    )
    return (
        {addon_requests.HOSTS: ", ".join(keepalived_hosts)}
        if keepalived_hosts != gateway_hosts
        else {}
    ) | {
        annotation: value
        for proxy in _by_host(f"haproxy.rgw.{name}", facts).values()
        for annotation, setting in settings.items()
        if (value := proxy.described.get(setting, "0")) != "0"
    }


def _by_host(name: str, facts: Facts) -> dict[str, FoundAddon]:
    return {
        host.name: addon
        for host in facts.hosts.values()
        for addon in host.addons
        if addon.name == name
    }
