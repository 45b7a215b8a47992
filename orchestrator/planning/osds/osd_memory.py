"""Compares the sum of `osd_memory_target` of a host's OSDs with the memory of the host."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from orchestrator.model.derived import derived
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.options import resources
from orchestrator.shared import quantities
from orchestrator.shared.wording import format_bytes, pluralize

OPTION = "osd_memory_target"
DEFAULT_TARGET = 4 << 30
"""Ceph's default target. We reserve the same amount for the OS, a mon and a mgr together."""
_MIB = 1 << 20
_SLACK = 0.9  # the kernel reserves some of the installed memory


class MemoryDemand(NamedTuple):
    """A host, and the `osd_memory_target` of each of its OSDs in bytes."""

    host: Host
    targets: Sequence[int]

    @property
    def exceeds_host_memory(self) -> bool:
        return 0 < self.host.memory_bytes < sum(self.targets)

    @property
    def is_tight(self) -> bool:
        """Whether the OSDs leave too little memory for the OS, a mon and a mgr."""
        if self.exceeds_host_memory:
            return True
        needed = _SLACK * (sum(self.targets) + DEFAULT_TARGET)
        return bool(self.targets) and 0 < self.host.memory_bytes < needed

    @property
    def largest_safe_target(self) -> int:
        """The largest target per OSD that leaves memory for the OS; at least Ceph's 896 MiB."""
        bytes_per_osd = (self.host.memory_bytes - DEFAULT_TARGET) // len(self.targets)
        mebibytes = max(896, bytes_per_osd // _MIB)
        return mebibytes * _MIB

    def __str__(self) -> str:
        installed = format_bytes(self.host.memory_bytes)
        promised = format_bytes(sum(self.targets))
        osds = pluralize(len(self.targets), "OSD")
        return f"{self.host.name} has {installed} of memory, and promises {promised} to {osds}"


def memory_targets(host: Host, cluster: Cluster | None) -> MemoryDemand:
    """Return the target of each OSD on the host: the configured one, or its memory request."""
    classes = _device_class_by_osd(cluster)
    targets = []
    for osd in host.daemons_of(DaemonType.OSD):
        # `hashed_settings` has the settings with which we deployed the OSD.
        requested = mapping_at(osd.hashed_settings, "resources").get(
            "memory_request", DEFAULT_TARGET
        )
        masks = (osd.name, *_masks(host, classes.get(osd.id, "")))
        targets.append(_configured_target(host, masks, _stored_targets(cluster)) or int(requested))
    return MemoryDemand(host, targets)


def notices(spec: CephClusterSpec, facts: Facts, devices: Sequence[Decision]) -> Iterator[Reason]:
    """Report the hosts whose memory will be tight once their new OSDs exist.

    A target that was tuned for fewer OSDs also applies to the new ones.
    """
    new_osds_by_host: Counter[str] = Counter()
    for decision in devices:
        if decision.state is State.SELECTED and decision.wanted:
            new_osds_by_host[decision.host] += decision.wanted.osds_per_device
    from_spec = {
        section: str(options[OPTION])
        for section, options in spec.ceph_config.items()
        if OPTION in options
    }
    # The manifest's memory request for an OSD whose device class is not known yet.
    requested = resources.for_osd(spec, node=None, device_class="").memory_request or DEFAULT_TARGET
    for host in facts.hosts.values():
        if not new_osds_by_host[host.name]:
            continue
        configured = {**_stored_targets(facts.cluster), **from_spec}
        target = _configured_target(host, _masks(host, device_class=""), configured) or requested
        if from_spec:  # the manifest's target will apply to the existing OSDs too
            existing_targets = [target for _ in host.daemons_of(DaemonType.OSD)]
        else:
            existing_targets = list(memory_targets(host, facts.cluster).targets)
        new_targets = [target] * new_osds_by_host[host.name]
        future_demand = MemoryDemand(host, existing_targets + new_targets)
        if future_demand.is_tight:
            text = f"{future_demand}; use fewer disks, or lower {OPTION} in spec.cephConfig"
            yield Reason(code="MemoryTight", message=text)


def mask_of(host: Host) -> str:
    """Return Ceph's config mask for all OSDs of the host, such as `osd/host:ceph-1`."""
    return f"osd/host:{(host.hostname or host.name).partition('.')[0]}"


def _masks(host: Host, device_class: str) -> tuple[str, ...]:
    """Return the config sections and masks that apply to an OSD, the most specific first."""
    return (mask_of(host), f"osd/class:{device_class}", "osd", "global")


def _configured_target(host: Host, masks: Sequence[str], stored: Mapping[str, str]) -> int:
    """Return the configured target in bytes, or 0 if there is none or it cannot be parsed.

    The host's ceph.conf takes precedence over `stored`, the values of the config database by mask.
    """
    in_file = [host.conf.sections.get(mask, {}).get(OPTION) for mask in masks]
    in_database = [stored.get(mask) for mask in masks]
    text = next((value for value in in_file + in_database if value), "0").replace("_", "")
    # For Ceph, 4G, 4GB and 4GiB all mean 4Gi. Convert them to that Kubernetes form, and parse it.
    with suppress(ArithmeticError, LookupError, ValueError):
        text = text.removesuffix("B").removesuffix("i")
        return quantities.whole(text if text[-1].isdecimal() else f"{text}i")
    return 0


@derived
def _stored_targets(cluster: Cluster | None) -> dict[str, str]:
    return (
        {option.who: option.value for option in cluster.config if option.name == OPTION}
        if cluster
        else {}
    )


@derived
def _device_class_by_osd(cluster: Cluster | None) -> dict[str, str]:
    return {str(osd.id): osd.device_class for osd in cluster.osds} if cluster else {}
