"""Ignores `csi.readAffinity` with Ceph 20.2.0, where the setting can cause data loss.

The setting makes CSI drivers read from the nearest OSD. The bug affects CephFS:
https://tracker.ceph.com/issues/73997
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Cluster, Host
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades.known_versions import READ_AFFINITY as FAULT
from orchestrator.planning.upgrades.releases import format_version, parse_version


def remove_if_unsafe(cluster: Mapping[str, Any], version: str) -> dict[str, Any]:
    """Return a copy of the CephCluster manifest. On Ceph 20.2.0, leave out `csi.readAffinity`."""
    spec = cluster.get("spec") or {}
    csi = spec.get("csi") or {}
    if parse_version(version) not in FAULT or "readAffinity" not in csi:
        return {**cluster}
    others = {name: value for name, value in csi.items() if name != "readAffinity"}
    return {**cluster, "spec": {**spec, "csi": others}}


def is_unsafe(cluster: Cluster) -> bool:
    """Return whether any daemon runs Ceph 20.2.0, where read affinity can cause data loss."""
    running = (text for kind in cluster.versions for text in mapping_at(cluster.versions, kind))
    return any(parse_version(text) in FAULT for text in running)


def notices(spec: CephClusterSpec, hosts: Iterable[Host]) -> Iterator[Reason]:
    """Report that `spec.csi.readAffinity` is ignored, because the image has Ceph 20.2.0."""
    if spec.csi.read_affinity.enabled and any(
        supervisor.runs_image(host) and parse_version(host.ceph_version) in FAULT for host in hosts
    ):
        text = (
            f"spec.csi.readAffinity is left out, because {FAULT.effect} with it in Ceph "
            f"{format_version(FAULT.first)}; use a newer image in spec.cephVersion"
        )
        yield Reason(code="ReadAffinityUnsafe", message=text)
