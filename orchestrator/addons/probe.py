"""Describes the probe exporter: its program, and the format of its targets.

It runs beside each Prometheus on hosts, and as a Deployment in Kubernetes.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from importlib.resources import files

from orchestrator import shared
from orchestrator.addons import wanted
from orchestrator.model.formats import prometheus
from orchestrator.shared.ips import bracket_ipv6

PORT = 9096
PROGRAM, TARGETS = "probe_exporter.py", "targets.json"
REPORTS = "/var/lib/ceph-probe"
"""The folder on hosts in which the orchestrator puts the metrics of its own work."""
DAEMON_SERVES = "ceph_orchestrator_daemon_serves"
ADDRESS_SERVES = "ceph_orchestrator_address_serves"
MON_ANSWERS = "ceph_orchestrator_mon_answers"


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """A daemon or a virtual IP to probe.

    - `service`: such as `rgw.objects`
    - `daemon`: such as `rgw.objects.a`; empty for a virtual IP
    - `url`: with the scheme http, https or nfs. It is empty for an MDS, and if it is unknown.
    """

    service: str
    daemon: str = ""
    url: str = ""

    @property
    def daemon_type(self) -> str:
        return self.service.partition(".")[0]

    @property
    def series(self) -> str:
        """The name and the labels of the metric that has the result."""
        if not self.daemon:
            return ADDRESS_SERVES + prometheus.labels(
                {"service": self.service, "address": self.url}
            )
        labels = {"type": self.daemon_type, "service": self.service, "daemon": self.daemon}
        return DAEMON_SERVES + prometheus.labels(labels)


@dataclass(frozen=True, slots=True, kw_only=True)
class Mon:
    """A mon to probe, with its IP address and the port of either protocol."""

    name: str
    address: str
    port: int

    @property
    def url(self) -> str:
        return f"mon://{bracket_ipv6(self.address)}:{self.port}"

    @property
    def series(self) -> str:
        """The metric with the result. Its labels are those of the mgr's `ceph_mon_metadata`."""
        labels = {"ceph_daemon": f"mon.{self.name}", "public_addr": bracket_ipv6(self.address)}
        return MON_ANSWERS + prometheus.labels(labels)


def program_files() -> dict[str, str]:
    """Return the text of the exporter's Python files, by name.

    `wanted.source` reads a file from the folder `addons/files`.
    """
    probes = (files(shared) / "probes.py").read_text("utf-8")
    return {PROGRAM: wanted.source(PROGRAM), "probes.py": probes}


def targets_file(targets: Iterable[Target], mgr_urls: Sequence[str], mons: Iterable[Mon]) -> str:
    """Return the text of the file that tells the exporter what to probe.

    An MDS is listed by its name. The exporter asks the mgrs at `mgr_urls` for its address.
    """
    urls = {
        target.series: f"mds:{target.daemon}" if target.daemon_type == "mds" else target.url
        for target in targets
    }
    mon_urls = {mon.series: mon.url for mon in mons}
    return json.dumps({"urls": urls, "mgrs": mgr_urls, "mons": mon_urls}, indent=1, sort_keys=True)
