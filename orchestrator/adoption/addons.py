"""Builds the manifest annotations that describe the running add-ons.

Add-ons are programs that run beside Ceph, such as Prometheus or haproxy. Without these annotations,
the next run would remove them.
"""

from orchestrator.adoption.documents import Fields
from orchestrator.model import addon_requests
from orchestrator.model.facts import Facts, FoundAddon


def cluster_annotations(facts: Facts) -> Fields:
    """Return the annotations of the CephCluster: Prometheus, host metrics and `ceph orch`."""
    prometheus_hosts = _by_host("prometheus", facts)
    annotations: Fields = {}
    if prometheus_hosts:
        annotations[addon_requests.PROMETHEUS_HOSTS] = ", ".join(prometheus_hosts)
    if _by_host("node-exporter", facts):
        annotations[addon_requests.HOST_METRICS] = "true"
    elif prometheus_hosts:
        annotations[addon_requests.HOST_METRICS] = "false"  # Prometheus runs without exporters
    if _by_host("orch-backend", facts):
        annotations[addon_requests.ORCH_BACKEND] = "true"
    return annotations


def store_annotations(name: str, facts: Facts) -> Fields:
    """Return the annotations for the virtual IP address of the object store `name`.

    The address and the ports come from the settings that were stored with the store's haproxy
    (`hashed_settings`). The hosts that run keepalived for the address are listed only if they
    differ from the hosts of the gateways.
    """
    annotations: Fields = {}
    keepalived_hosts = _by_host(f"keepalived.rgw.{name}", facts).keys()
    gateway_hosts = _by_host(f"drain.rgw.{name}", facts).keys()  # `drain` runs beside each gateway
    if keepalived_hosts != gateway_hosts:
        annotations[addon_requests.HOSTS] = ", ".join(keepalived_hosts)
    haproxy_settings = {
        addon_requests.ADDRESS: "address",
        addon_requests.PORT: "port",
        addon_requests.SECURE_PORT: "secure_port",
    }
    for haproxy in _by_host(f"haproxy.rgw.{name}", facts).values():
        for annotation, setting in haproxy_settings.items():
            value = haproxy.hashed_settings.get(setting, "0")
            if value != "0":  # "0" means that it is not set
                annotations[annotation] = value
    return annotations


def _by_host(name: str, facts: Facts) -> dict[str, FoundAddon]:
    """Return the add-on with this name for each host that has it."""
    return {
        host.name: addon
        for host in facts.hosts.values()
        for addon in host.addons
        if addon.name == name
    }
