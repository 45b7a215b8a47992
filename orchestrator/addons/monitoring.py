"""Describes the monitoring add-ons: node-exporter, Prometheus, Alertmanager and the probe exporter.

Annotations of the CephCluster enable them. node-exporter runs on all hosts of the cluster, and the
others on the hosts that the user names. The probe exporter tests whether the mons, S3, NFS and
CephFS answer.

Fields of `Addon` whose names do not explain them:

- `probe`: a URL at which the add-on must respond; it is unrelated to the probe exporter
- `shown_settings`: settings that a plan names when they change. An installed add-on has them in
  `hashed_settings`.
- `given_files`: files whose content comes from Secrets
- `peers`: the addresses of the hosts in its configuration, by host name
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import yaml

from orchestrator.addons import alerts, probe, probe_targets, wanted
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.object_stores.rgw import addresses, gateways, options
from orchestrator.model import (
    addon_requests,
    adoption,
    certificates,
    confirmations,
    unreadable_secrets,
)
from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.formats import prometheus
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Reason, SecretKey
from orchestrator.model.spec import CephCluster
from orchestrator.planning.config import config
from orchestrator.planning.options import config_hashes, module_options
from orchestrator.planning.upgrades import releases
from orchestrator.shared import well_known

EXPORTER, PROMETHEUS, ALERTMANAGER = "node-exporter", "prometheus", "alertmanager"
PROBE = "probe"
PORTS = {EXPORTER: 9100, PROMETHEUS: 9095, ALERTMANAGER: 9093, PROBE: probe.PORT}
ROUTES = SecretKey(name="ceph-alertmanager", key="alertmanager.yaml")
"""The Secret and the key in which the user may supply Alertmanager's configuration file."""
_GOSSIP_PORT = 9094
_FIRST_RELEASE_WITHOUT_COUNTERS = 18
"""From this Ceph release on, the mgr no longer exports the daemons' perf counters by default."""
_MGR_JOB = "ceph-mgr"
_ANY_MGR_UP_RULE = {
    "record": "up",
    "expr": f'max by (cluster) (scrape_samples_scraped{{job="{_MGR_JOB}"}} > bool 0)',
    "labels": {"job": "ceph"},
}
"""A recording rule that merges all mgrs into one `up` series for the job `ceph`.

Ceph's alert rules treat any target of that job that is down as critical, but a standby mgr may be
down without harm.
"""


def groups(objects: Objects, facts: Facts) -> Iterator[Group]:
    """Yield the desired add-ons, in groups. A group with errors is left as it is."""
    cluster = objects.cluster
    if addon_requests.has_host_metrics(cluster.annotations):
        yield _node_exporters(objects, facts)
    if errors := tuple(_validation_errors(cluster, facts)):
        yield Group(names=(PROMETHEUS, ALERTMANAGER, PROBE), validation_errors=errors)
        return
    prometheus_hosts = _prometheus_hosts(cluster, facts)
    peers = _addresses(prometheus_hosts, ALERTMANAGER, facts)
    if prometheus_hosts and (
        unreadable := unreadable_secrets.refusal(ROUTES.name, "Alertmanager", facts)
    ):
        yield Group(names=(ALERTMANAGER,), validation_errors=[unreadable])
    else:
        yield Group(
            names=(ALERTMANAGER,), addons=[_alertmanager(host, peers) for host in prometheus_hosts]
        )
    yield Group(
        names=(PROBE,),
        addons=list(_probe_exporters(prometheus_hosts, objects, facts, is_forecast=False)),
        later_addons=list(_probe_exporters(prometheus_hosts, objects, facts, is_forecast=True)),
    )
    yield Group(
        names=(PROMETHEUS,),
        addons=[_prometheus(host, peers, cluster, facts) for host in prometheus_hosts],
        notices=tuple(_redundancy_notices(cluster, facts)),
    )


def mgr_options(cluster: CephCluster, facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield the mgr options that the add-ons need, as (name, value)."""
    if (
        addon_requests.has_host_metrics(cluster.annotations)
        and _oldest_major_version(facts) >= _FIRST_RELEASE_WITHOUT_COUNTERS
    ):
        yield "mgr/prometheus/exclude_perf_counters", "false"
    if cluster.spec.dashboard.enabled and url(PROMETHEUS, cluster, facts):
        yield "mgr/dashboard/ALERTMANAGER_API_HOST", url(ALERTMANAGER, cluster, facts)
        if not cluster.spec.dashboard.prometheus_endpoint:
            yield "mgr/dashboard/PROMETHEUS_API_HOST", url(PROMETHEUS, cluster, facts)


def _oldest_major_version(facts: Facts) -> int:
    """Return the lowest major version of the mons, or else of the hosts. It is 0 if unknown."""
    running = [mon.version for _, mon in facts.daemons(DaemonType.MON)]
    installed = (host.ceph_version for host in facts.hosts.values())
    versions = map(releases.parse_version, running or installed)
    return min((version[0] for version in versions if version), default=0)


def url(name: str, cluster: CephCluster, facts: Facts) -> str:
    """Return the URL of this program on the first reachable host that runs it, or ""."""
    hosts = _prometheus_hosts(cluster, facts)
    if any(_validation_errors(cluster, facts)):  # a refused edit leaves the programs where they are
        hosts = [
            host for host in facts.hosts.values() if name in (addon.name for addon in host.addons)
        ]
    hosts.sort(key=lambda host: not host.reachable)
    return addresses.url("http", addresses.host_address(hosts[0]), PORTS[name]) if hosts else ""


def targets(cluster: CephCluster, facts: Facts, job: str = "ceph") -> list[dict[str, Any]]:
    """Return a file for Prometheus' `file_sd_configs`. Ceph's rules expect these labels."""
    hosts = _scraped_addresses(cluster, facts)
    labels = {"cluster": str(facts.cluster.fsid if facts.cluster else "")}
    # A mgr with an unknown host may be on any unreachable host, and may become active later.
    # Without a quorum its id is unknown too.
    mgr_rows = [row for row in roster.rows(facts) if row.type is DaemonType.MGR]
    unlocated = [row.id for row in mgr_rows if row.host is None] if facts.cluster else [""]
    mgrs: list[str] = []
    for name, address in hosts.items():
        host = facts.hosts[HostName(name)]
        ids = [mgr.id for mgr in host.daemons_of(DaemonType.MGR)]
        ports = _metrics_ports(ids if host.reachable else [*ids, *unlocated], cluster, facts)
        mgrs += (wanted.endpoint(address, port) for port in ports)
    nodes = (
        {
            "targets": [wanted.endpoint(address, PORTS[EXPORTER])],
            "labels": {**labels, "job": "node", "instance": name},
        }
        for name, address in hosts.items()
        if addon_requests.has_host_metrics(cluster.annotations)
    )
    return [{"targets": mgrs, "labels": {**labels, "job": job}}, *nodes]


def _metrics_ports(mgrs: Sequence[str], cluster: CephCluster, facts: Facts) -> list[int]:
    """Return the ports on which these mgrs serve metrics. There are none if the module is off.

    Ceph's database decides, because an edit of a port may wait. Without it, the manifest does.
    """
    if not mgrs or PROMETHEUS not in module_options.enabled_web_modules(cluster.spec):
        return []
    if facts.cluster and "config" not in facts.cluster.failed_queries:
        values = {(row.who, row.name): row.value for row in facts.cluster.config}
    else:
        settings = config.settings_from_spec(cluster.spec)
        values = {(row.section, row.name): row.value for row in settings}
    endpoints = (module_options.web_endpoint(PROMETHEUS, values, mgr) for mgr in mgrs)
    return sorted({web.port if web else module_options.PROMETHEUS_PORT for web in endpoints})


def _scraped_addresses(cluster: CephCluster, facts: Facts) -> dict[str, str]:
    return _addresses(_monitored_hosts(cluster, facts), PROMETHEUS, facts)


def _addresses(hosts: Sequence[Host], name: str, facts: Facts) -> dict[str, str]:
    """Map host names to addresses. Add the unreachable hosts that the add-on `name` has now."""
    known = (
        (host.name, addresses.host_address(host))
        for host in hosts
        if host.reachable or host.address
    )
    return wanted.with_unreachable_peers(known, name, facts)


def _prometheus_hosts(cluster: CephCluster, facts: Facts) -> list[Host]:
    """Return the hosts that run Prometheus. A drained host keeps it only if no other has it."""
    names = map(HostName, addon_requests.prometheus_hosts(cluster.annotations))
    named = [facts.hosts[name] for name in names if name in facts.hosts]
    return [host for host in named if not decommissioning.is_drained(facts, host.name)] or named


def _redundancy_notices(cluster: CephCluster, facts: Facts) -> Iterator[Reason]:
    field = addon_requests.PROMETHEUS_HOSTS
    for name in map(HostName, addon_requests.prometheus_hosts(cluster.annotations)):
        if decommissioning.is_drained(facts, name):
            text = f"{field} names {name}, which is drained; name another host in its place"
            yield Reason(code="PrometheusHostDrained", message=text)
    chosen = _prometheus_hosts(cluster, facts)
    if len(chosen) == 1 and len(_monitored_hosts(cluster, facts)) > 1:
        text = (
            f"only {chosen[0].name} runs Prometheus, so no alert comes if that host fails; "
            f"name a second host in {field}"
        )
        yield Reason(code="PrometheusAlone", message=text)


def _monitored_hosts(cluster: CephCluster, facts: Facts) -> list[Host]:
    included_even_without_daemons = {host.name for host in _prometheus_hosts(cluster, facts)}
    included_even_without_daemons |= decommissioning.hosts_awaiting_disks(facts)
    return [
        host
        for host in facts.hosts.values()
        if host.daemons or host.name in included_even_without_daemons
    ]


def _has_foreign_exporter(host: Host) -> bool:
    """Return whether a node-exporter that we did not install already listens on our port."""
    is_ours = any(addon.name == EXPORTER for addon in host.addons)
    return not is_ours and any(
        held_port.port == PORTS[EXPORTER] and "node" in held_port.program
        for held_port in host.held_ports
    )


def _validation_errors(cluster: CephCluster, facts: Facts) -> Iterator[Reason]:
    names = addon_requests.prometheus_hosts(cluster.annotations)
    field = addon_requests.PROMETHEUS_HOSTS
    for name in decommissioning.unknown_hosts(names, facts):
        text = (
            f"{field} names {name}, which is no host of the inventory; correct it, or add the host"
        )
        yield Reason(code="MonitoringRefused", message=text)
    if names and cluster.spec.monitoring.metrics_disabled:
        text = f"{field} needs Ceph's metrics; remove spec.monitoring.metricsDisabled"
        yield Reason(code="MonitoringRefused", message=text)
    if any(
        ROUTES.name in host.secrets and ROUTES.key not in host.secrets[ROUTES.name]
        for host in _prometheus_hosts(cluster, facts)
    ):
        text = f"the Secret {ROUTES.name} of ceph_secrets needs the key {ROUTES.key}"
        yield Reason(code="SecretMissing", message=text)


def _base_addon(name: str, host: Host, flags: Sequence[str]) -> Addon:
    """Return the fields that node-exporter, Prometheus and Alertmanager have in common."""
    program = name if name == PROMETHEUS else f"prometheus-{name}"
    command = (f"/usr/bin/{program}", f"--web.listen-address=:{PORTS[name]}", *flags)
    stateful_settings = (f"StateDirectory=ceph-{name}", "ExecReload=/bin/kill -HUP $MAINPID")
    service = ("User=prometheus", *(() if name == EXPORTER else stateful_settings))
    field = addon_requests.HOST_METRICS if name == EXPORTER else addon_requests.PROMETHEUS_HOSTS
    return Addon(
        name=name,
        host=host,
        reason=f"on port {PORTS[name]}, for {field}",
        packages=(name if host.packages.manager == "dnf" else program,),
        unit=wanted.render("unit", about=f"{name} for Ceph", command=command, service=service),
        owner="prometheus",
        probe=f"http://localhost:{PORTS[name]}/{'' if name == EXPORTER else '-/ready'}",
        ports=(PORTS[name],),
    )


def _node_exporters(objects: Objects, facts: Facts) -> Group:
    cluster = objects.cluster
    hosts = [host for host in _monitored_hosts(cluster, facts) if not _has_foreign_exporter(host)]
    dates = certificates.expiries(facts, certificates.dashboard_secret_name(cluster.spec))
    later_dates = _expiries_after_edits(dates, objects, facts)
    return Group(
        names=(EXPORTER,),
        addons=[_node_exporter(host, dates) for host in hosts],
        later_addons=[_node_exporter(host, later_dates) for host in hosts if later_dates != dates],
    )


def _expiries_after_edits(
    dates: Mapping[str, str], objects: Objects, facts: Facts
) -> dict[str, str]:
    """Return the dates by Secret, once the running RGWs and the mgrs follow the manifest.

    An edit that only waits counts. A certificate that is refused, also for a lost name, does not.
    """
    given = certificates.by_secret(facts)
    usable = {name: given[name].expires for name in given if not given[name].problem}
    former_secrets: set[str] = set()
    next_secrets = _next_secrets_of_dashboard(objects.cluster, facts) & dates.keys()
    for store in objects.of("CephObjectStore"):
        existing = gateways.existing_gateways(store.key.name, facts)
        running = [gateway for _, gateway in existing if gateway.running]
        has_https = options.has_https_on_hosts(store.spec)
        secret = store.spec.gateway.ssl_certificate_ref if has_https else ""
        lost = certificates.lost_names_of_store(store.key.name, secret, store.annotations, facts)
        is_refused = has_https and (secret not in usable or any(lost))
        if running and not (is_refused or store.annotations.get(adoption.DAEMONS)):
            former_secrets |= {
                gateway.hashed_settings.get(certificates.OF_GATEWAY, "") for gateway in running
            }
            next_secrets.add(secret)
    kept = {name: end for name, end in dates.items() if name not in former_secrets}
    renewed = {name: end for name, end in usable.items() if end and name in next_secrets}
    return dict(sorted((kept | renewed).items()))


def _next_secrets_of_dashboard(cluster: CephCluster, facts: Facts) -> set[str]:
    """Return the dashboard's Secret, unless its certificate is refused for a lost name."""
    secret = certificates.dashboard_secret_name(cluster.spec)
    served = certificates.names_of_dashboard(facts)
    confirmed = confirmations.droppable_certificate_names(cluster.annotations)
    is_refused = any(certificates.lost_names(secret, "the dashboard", served, confirmed, facts))
    return set() if is_refused else {secret}


def _node_exporter(host: Host, expiry_dates: dict[str, str]) -> Addon:
    folder = wanted.folder(EXPORTER)
    lines = (
        f"{certificates.METRIC}{prometheus.labels({'secret': name})} "
        f"{datetime.fromisoformat(end).timestamp():.0f}\n"
        for name, end in expiry_dates.items()
    )
    flags = [f"--collector.textfile.directory={folder}"]
    if host.packages.manager == "dnf":  # Debian's build reports the state of units by default
        flags.append("--collector.systemd")
    return replace(
        _base_addon(EXPORTER, host, flags),
        files={
            f"{folder}/certificates.prom": f"# TYPE {certificates.METRIC} gauge\n{''.join(lines)}"
        },
        shown_settings={"expiry": expiry_dates},
        only_watches=True,
    )


def _alertmanager(host: Host, peers: Mapping[str, str]) -> Addon:
    conf = f"{wanted.folder(ALERTMANAGER)}/alertmanager.yml"
    gossip = {name: wanted.endpoint(address, _GOSSIP_PORT) for name, address in peers.items()}
    local_peer = gossip.pop(host.name, "")
    flags = (
        f"--config.file={conf}",
        f"--storage.path=/var/lib/ceph-{ALERTMANAGER}",
        f"--cluster.listen-address={local_peer if gossip else ''}",
        *(f"--cluster.peer={peer}" for peer in gossip.values()),
    )
    config_without_receivers = {"route": {"receiver": "nobody"}, "receivers": [{"name": "nobody"}]}
    has_user_config = ROUTES.name in host.secrets
    return replace(
        _base_addon(ALERTMANAGER, host, flags),
        files={} if has_user_config else {conf: yaml.safe_dump(config_without_receivers)},
        given_files={conf: (ROUTES,)} if has_user_config else {},
        check=("amtool", "check-config", conf),
        ports=(PORTS[ALERTMANAGER], *([_GOSSIP_PORT] if gossip else [])),
        peers=peers,
    )


def probes_without(services: Collection[str], objects: Objects, facts: Facts) -> Iterator[Addon]:
    """Yield the probe exporters without the targets of these services, such as `rgw.s3`."""
    hosts = _prometheus_hosts(objects.cluster, facts)
    return _probe_exporters(hosts, objects, facts, is_forecast=False, without=services)


def _probe_exporters(
    hosts: Sequence[Host],
    objects: Objects,
    facts: Facts,
    *,
    is_forecast: bool,
    without: Collection[str] = (),
) -> Iterator[Addon]:
    if not hosts:
        return
    installed = (addon for host in facts.hosts.values() for addon in host.addons)
    stored_texts = [
        addon.hashed_settings.get("targets", "") for addon in installed if addon.name == PROBE
    ]
    all_targets = probe_targets.find(objects, facts, stored_texts, is_forecast=is_forecast)
    probed = [target for target in all_targets if target.service not in without]
    # The first entry of `targets` lists the mgrs.
    mgr_urls = [f"http://{mgr}" for mgr in targets(objects.cluster, facts)[0]["targets"]]
    mons = list(probe_targets.mons(facts))
    folder = wanted.folder(PROBE)
    program = probe.program_files()
    files = {**program, probe.TARGETS: probe.targets_file(probed, mgr_urls, mons)}
    # It reads its targets at each scrape. Only a new program changes the unit, and so restarts it.
    service = (
        "User=nobody",
        f"StateDirectory={probe.REPORTS.removeprefix('/var/lib/')}",
        f"Environment=PROGRAM={config_hashes.config_hash(program=program)}",
    )
    arguments = (str(probe.PORT), f"{folder}/{probe.TARGETS}", probe.REPORTS)
    command = ("/usr/bin/python3", "-B", f"{folder}/{probe.PROGRAM}", *arguments)
    for host in hosts:
        yield Addon(
            name=PROBE,
            host=host,
            reason=f"on port {probe.PORT}; it tells Prometheus whether S3, NFS and CephFS answer",
            unit=wanted.render("unit", about="probes of Ceph", command=command, service=service),
            files={f"{folder}/{name}": text for name, text in files.items()},
            shown_settings={
                "targets": probe_targets.to_text(probed),
                "mgrs": " ".join(mgr_urls),
                "mons": " ".join(f"{mon.name}={mon.url}" for mon in mons),
            },
            probe=f"http://localhost:{probe.PORT}/",
            ports=(probe.PORT,),
            only_watches=True,
        )


def _monitoring_targets(peers: Mapping[str, str], facts: Facts) -> Iterator[dict[str, Any]]:
    """Yield the scrape targets on the hosts with Prometheus, so that each watches the others."""
    fsid = str(facts.cluster.fsid if facts.cluster else "")
    for program in (PROMETHEUS, ALERTMANAGER, PROBE):
        for host, address in peers.items():
            yield {
                "targets": [wanted.endpoint(address, PORTS[program])],
                "labels": {"cluster": fsid, "job": f"ceph-{program}", "instance": host},
            }


def _muted_checks(cluster: CephCluster) -> Iterator[dict[str, Any]]:
    """Yield the rules that drop muted health checks. The mgr exports them, so they would alert."""
    for code, mute in cluster.spec.health_check.mute_health_warning.items():
        if mute.policy == "mute":
            yield {
                "source_labels": ["__name__", "name"],
                "regex": f"ceph_health_detail;{re.escape(code)}",
                "action": "drop",
            }


def _prometheus(host: Host, peers: Mapping[str, str], cluster: CephCluster, facts: Facts) -> Addon:
    folder = wanted.folder(PROMETHEUS)
    alertmanagers = [wanted.endpoint(address, PORTS[ALERTMANAGER]) for address in peers.values()]
    scraped = targets(cluster, facts, _MGR_JOB)
    rules = [*alerts.rules(), _ANY_MGR_UP_RULE]
    files = {
        "prometheus.yml": {
            "global": {"scrape_interval": "15s", "evaluation_interval": "15s"},
            "rule_files": list(well_known.PROMETHEUS_RULES),
            "alerting": {"alertmanagers": [{"static_configs": [{"targets": alertmanagers}]}]},
            "scrape_configs": [
                {
                    "job_name": "ceph",
                    "honor_labels": True,
                    "static_configs": [*scraped, *_monitoring_targets(peers, facts)],
                    "metric_relabel_configs": list(_muted_checks(cluster)),
                }
            ],
        },
        "own.rules.yml": {"groups": [{"name": "own", "rules": rules}]},
    }
    flags = (
        f"--config.file={folder}/prometheus.yml",
        f"--storage.tsdb.path=/var/lib/ceph-{PROMETHEUS}",
    )
    return replace(
        _base_addon(PROMETHEUS, host, flags),
        packages=(PROMETHEUS, "ceph-prometheus-alerts"),
        files={f"{folder}/{name}": yaml.safe_dump(content) for name, content in files.items()},
        shown_settings={
            "mgrs": " ".join(scraped[0]["targets"]),
            "alertmanagers": " ".join(peers),
            "rules": config_hashes.config_hash(rules=rules)[:6],
        },
        peers=_scraped_addresses(cluster, facts),
    )
