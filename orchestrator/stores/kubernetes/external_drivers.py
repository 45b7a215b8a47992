"""Builds the CephConnection and ClientProfile of an external cluster for CSI drivers.

This module does no I/O.

The operator runs no Ansible roles for an external cluster. For a managed cluster, the role `csi`
creates these two objects.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.model.facts import Cluster
from orchestrator.model.mons import endpoints
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.planning.crush import topology
from orchestrator.planning.network.network_options import MAP_OPTIONS
from orchestrator.planning.services import read_affinity
from orchestrator.shared.ips import bracket_ipv6
from orchestrator.shared.kube_objects import parse_mount_options
from orchestrator.shared.well_known import HOSTNAME_LABEL
from orchestrator.stores.kubernetes.client_profiles import MOUNTING, SECRETS, secrets

_CLIENT_CONFIG_SECTIONS = ("global", "client")


def ceph_connection_spec(cluster: CephCluster, ceph_state: Cluster) -> dict[str, Any]:
    """Return the spec of an external cluster's CephConnection, with the mons that Ceph reports."""
    affinity = cluster.spec.csi.read_affinity
    default_labels = (HOSTNAME_LABEL, *topology.LEVELS.values())
    labels = list(affinity.crush_location_labels or default_labels)
    # Read affinity is unsafe while a daemon runs Ceph 20.2.0, where it can cause data loss.
    use_read_affinity = affinity.enabled and not read_affinity.is_unsafe(ceph_state)
    return {
        "monitors": list(
            _mon_addresses(ceph_state, msgr2=_requires_msgr2(cluster.spec, ceph_state))
        ),
        "readAffinity": {"crushLocationLabels": labels} if use_read_affinity else None,
    }


def _mon_addresses(ceph_state: Cluster, *, msgr2: bool) -> Iterator[str]:
    for mon in sorted(ceph_state.mons, key=lambda mon: mon.name):
        address, ports = endpoints.parse_ip_and_ports(mon.addrs)
        port = ports.v2 if msgr2 or not ports.v1 else ports.v1
        yield f"{bracket_ipv6(address)}:{port}"


def _requires_msgr2(spec: CephClusterSpec, ceph_state: Cluster) -> bool:
    """Return whether clients must use the protocol msgr2."""
    ips_and_ports = (endpoints.parse_ip_and_ports(mon.addrs) for mon in ceph_state.mons)
    has_msgr1 = any(ports.v1 for _, ports in ips_and_ports)
    return spec.network.connections.only_msgr2 or not has_msgr1


def map_warnings(spec: CephClusterSpec, ceph_state: Cluster) -> Iterator[Reason]:
    """Warn if the kernel's RBD client would speak the old protocol to the mons' msgr2 port.

    A ClientProfile has options only for CephFS, and we set no option in an external cluster.
    """
    connections = spec.network.connections
    client_options = (
        option
        for option in ceph_state.config
        if option.section.partition(".")[0] in _CLIENT_CONFIG_SECTIONS
    )
    if not connections.only_msgr2:
        return
    if any(option.name == MAP_OPTIONS and "ms_mode=" in option.value for option in client_options):
        return
    option = f"ms_mode={'secure' if connections.encryption.enabled else 'prefer-crc'}"
    verb = "may lack" if "config" in ceph_state.failed_queries else "lacks"
    text = f"spec.network.connections asks for msgr2, and the external cluster {verb} ms_mode in "
    text += f"{MAP_OPTIONS}, without which nodes cannot map RBD volumes. There, run `ceph config "
    text += f"set global {MAP_OPTIONS} {option}`, or give each StorageClass `mapOptions: {option}`"
    yield Reason(code="ExternalMapOptionsMissing", message=text)


def client_profile_spec(cluster: CephCluster, ceph_state: Cluster) -> dict[str, Any]:
    """Return the spec of the cluster-wide ClientProfile of an external cluster."""
    spec = cluster.spec
    namespace = cluster.key.namespace
    kernel_options = spec.csi.cephfs.kernel_mount_options
    if not kernel_options and _requires_msgr2(spec, ceph_state):
        encrypted = spec.network.connections.encryption.enabled
        kernel_options = f"ms_mode={'secure' if encrypted else 'prefer-crc'}"
    # `MOUNTING` has the field names `kernelMountOptions` and `fuseMountOptions`.
    text_by_field = zip(MOUNTING, (kernel_options, spec.csi.cephfs.fuse_mount_options), strict=True)
    # The sections `rbd` and `cephFs` each refer to the Secret of their provisioner.
    sections = {name: secrets(namespace, name) for name in SECRETS}
    mount_options = {name: parse_mount_options(text) for name, text in text_by_field if text}
    return {
        "cephConnectionRef": {"name": namespace},
        **sections,
        "cephFs": {**sections["cephFs"], **mount_options},
    }
