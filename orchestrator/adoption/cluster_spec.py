"""Builds the spec of a CephCluster from the facts of a running cluster.

The default value of a field could turn a feature of the running cluster on or off. In that
case, the spec sets the field explicitly.
"""

import re
from collections.abc import Iterator, Mapping

from orchestrator.adoption import storage
from orchestrator.adoption.documents import Document, Fields, parse, without_empty
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.manifest import SpecError
from orchestrator.model.mons import endpoints
from orchestrator.planning.config import config
from orchestrator.planning.handover import as_found, file_options
from orchestrator.planning.mgrs import modules
from orchestrator.planning.options import option_values

DAY_SECONDS = 24 * 60 * 60


def build_spec(facts: Facts, cluster: Cluster, *, take_options: bool) -> Fields:
    """Return the spec. With `take_options`, `cephConfig` also gets the options of ceph.conf."""
    # `cluster.config` is the mons' config database. `as_found.DEFAULTS` has Ceph's defaults.
    stored = {entry.name: entry.value for entry in cluster.config if entry.who == "mgr"}
    options = {**as_found.DEFAULTS, **stored}
    mutes = {mute.code: {"policy": "mute"} for mute in cluster.mutes if mute.sticky}
    spec = without_empty(
        cephVersion={"image": _image(facts, min(running_versions(cluster)))},
        dataDirHostPath="/var/lib/rook",
        mon=_count_fields(facts, DaemonType.MON, len(cluster.mons)),
        mgr=_count_fields(facts, DaemonType.MGR, 1 + len(cluster.mgr.standbys))
        | without_empty(modules=list(_modules(cluster, options))),
        network=_network(facts, cluster),
        dashboard=_dashboard(cluster, options),
        monitoring=_monitoring(cluster, options),
        crashCollector=_crash_collector(facts, options),
        healthCheck=without_empty(muteHealthWarning=mutes),
        storage=storage.build_storage(facts, cluster),
    )
    sections: dict[str, dict[str, str]] = {}
    for section, name, value in (
        *_options_to_preserve(spec, facts, cluster),
        *(_options_from_ceph_conf(facts) if take_options else ()),
    ):
        sections.setdefault(section, {})[name] = value
    return spec | without_empty(cephConfig=sections)


def _image(facts: Facts, version: str) -> str:
    """Return the image of the mons. If it has only a digest, add a tag that shows the version."""
    images = (host.containers.image for host, _ in facts.daemons(DaemonType.MON))
    name = next((image.name for image in images if image), f"quay.io/ceph/ceph:v{version}")
    has_tag = ":" in name.partition("@")[0].rpartition("/")[2]
    return name if has_tag else name.replace("@", f":v{version}@")


def running_versions(cluster: Cluster) -> set[str]:
    """Return the Ceph versions that the daemons run, such as 20.2.4."""
    texts = " ".join(mapping_at(cluster.versions, "overall"))
    return set(re.findall(r"ceph version (\d+\.\d+\.\d+)", texts))


def why_option_stays(option: file_options.FileOption, facts: Facts) -> str:
    """Return the reason why `--take-options` leaves an option in ceph.conf.

    The result is empty if the option can move to the manifest's `cephConfig`.
    """
    used = any(
        option.name in options
        for host in facts.hosts.values()
        for options in host.running_options.values()
    )
    if option.move_blocker:
        return option.move_blocker
    return "" if used else "no running daemon uses it; it may be obsolete"


def _options_from_ceph_conf(facts: Facts) -> Iterator[tuple[str, str, str]]:
    for option in file_options.options_in_files(facts):
        if not why_option_stays(option, facts):
            yield from ((section, option.name, value) for section, value in option.values.items())


def _options_to_preserve(
    spec: Fields, facts: Facts, cluster: Cluster
) -> Iterator[tuple[str, str, str]]:
    """Yield the Ceph options that `cephConfig` must list, so that they keep their values.

    Each item is (section, name, current value). An option is at risk in two cases:

    - A field of `spec` would set the option to a different value.
    - An earlier manifest set the option, but `spec` does not. The next run would remove it.
    """
    try:
        wanted = config.settings_from_spec(
            parse(Document(kind="CephCluster", name="ceph", spec=spec)).cluster.spec
        )
    except SpecError:
        return  # the trial plan (trial.py) reports the invalid field
    implied = {(setting.section, setting.name): setting.value for setting in wanted}
    stored = {(entry.who, entry.name): entry.value for entry in cluster.config}
    for (section, name), value in implied.items():
        value_of_all_daemons = _common_value(facts, cluster, name) if section == "global" else ""
        current_value = value_of_all_daemons or stored.get((section, name), value)
        if not option_values.are_equivalent(current_value, value):
            yield section, name, current_value
    for (section, name), value in stored.items():
        # `cluster.owned.settings` has the options that an earlier manifest has set, by section.
        if name in cluster.owned.settings.get(section, {}) and (section, name) not in implied:
            yield section, name, value


def _count_fields(facts: Facts, kind: DaemonType, count: int) -> Fields:
    hosts = [host.name for host, daemon in facts.daemons(kind) if daemon.running]
    return without_empty(count=count, allowMultiplePerNode=len(hosts) > len(set(hosts)))


def _modules(cluster: Cluster, options: Mapping[str, str]) -> Iterator[Fields]:
    mgr_modules = cluster.mgr_modules
    # The dashboard and Prometheus have fields of their own in the spec (`modules.FIELDS`).
    not_listed = {*mgr_modules.always_on, *modules.FIELDS, "cephadm"}
    for name in sorted(set(mgr_modules.enabled) - not_listed):
        if name in mgr_modules.available:
            yield {"name": name, "enabled": True}
    mode = options["mgr/balancer/mode"]
    active = _is_true(options["mgr/balancer/active"])
    if mode != "none":
        yield {"name": "balancer", "enabled": active, "settings": {"balancerMode": mode}}


def _dashboard(cluster: Cluster, options: Mapping[str, str]) -> Fields:
    if "dashboard" not in cluster.mgr_modules.enabled:
        return {"enabled": False}
    ssl = _is_true(options["mgr/dashboard/ssl"])
    port_option = "mgr/dashboard/ssl_server_port" if ssl else "mgr/dashboard/server_port"
    port = _number(options[port_option])
    prefix = options.get("mgr/dashboard/url_prefix")
    return {"enabled": True, "ssl": ssl, **without_empty(port=port, urlPrefix=prefix)}


def _monitoring(cluster: Cluster, options: Mapping[str, str]) -> Fields:
    if "prometheus" not in cluster.mgr_modules.enabled:
        return {"metricsDisabled": True}
    port = _number(options.get("mgr/prometheus/server_port", ""))
    seconds = _number(options.get("mgr/prometheus/scrape_interval", ""))
    return {
        "metricsDisabled": False,
        **without_empty(port=port, interval=f"{seconds}s" if seconds else ""),
    }


def _crash_collector(facts: Facts, options: Mapping[str, str]) -> Fields:
    ceph_hosts = [host for host in facts.hosts.values() if host.daemons]
    services = (service for host in ceph_hosts for service in host.services)
    has_our_collector = any(
        service.name == "crash" and (service.enabled or service.running) for service in services
    )
    has_foreign_collector = any(map(supervisor.has_foreign_collector, facts.hosts.values()))
    is_enabled = has_our_collector or has_foreign_collector
    # `daysToRetain` takes only whole days, so it is left out for any other interval.
    days, extra_seconds = divmod(_number(options.get("mgr/crash/retain_interval", "")), DAY_SECONDS)
    return {"disable": not is_enabled, **without_empty(daysToRetain=0 if extra_seconds else days)}


def _network(facts: Facts, cluster: Cluster) -> Fields:
    def value(name: str) -> str:
        return _common_value(facts, cluster, name)

    ranges = {
        network: re.findall(r"[^,;\s]+", value(f"{network}_network"))
        for network in ("public", "cluster")
    }
    ipv4 = _is_true(value("ms_bind_ipv4") or "true")
    ipv6 = _is_true(value("ms_bind_ipv6"))
    secure = all(value(f"ms_{role}_mode") == "secure" for role in ("client", "cluster", "service"))
    connections = without_empty(
        requireMsgr2=True,
        encryption=without_empty(enabled=secure),
        compression=without_empty(enabled=value("ms_osd_compress_mode") == "force"),
    )
    # `requireMsgr2` would close the mons' v1 ports, so `connections` is omitted if a mon has one.
    mon_endpoints = (endpoints.parse_ip_and_ports(mon.addrs) for mon in cluster.mons)
    has_v1 = any(ports.v1 for _, ports in mon_endpoints)
    return without_empty(
        addressRanges=without_empty(**ranges),
        ipFamily="IPv6" if ipv6 and not ipv4 else "",
        dualStack=ipv4 and ipv6,
        connections={} if has_v1 else connections,
    )


def _common_value(facts: Facts, cluster: Cluster, name: str) -> str:
    """Return the value that all daemons have for a Ceph option, or "" if their values differ."""
    stored = {entry.who: entry.value for entry in cluster.config if entry.name == name}
    values = {
        file_options.value_for(daemon, file_options.values_by_section(host, name), stored) or ""
        for host in facts.hosts.values()
        for daemon in host.daemons
    }
    return values.pop() if len(values) == 1 else ""


def _is_true(text: str) -> bool:
    return text.lower() in option_values.TRUE


def _number(text: str) -> int:
    """Return the whole number in a text such as `15.000000`. Return 0 for any other text."""
    match = re.fullmatch(r"(\d+)(\.0*)?", text)
    return int(match[1]) if match else 0
