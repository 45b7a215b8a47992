"""Lists all places in the spec that select devices: the whole cluster, and each node."""

from collections.abc import Iterator, Mapping

from orchestrator.model.manifest.mistakes.problems import Path
from orchestrator.model.spec import CephClusterSpec, Device, Selection


def selections(spec: CephClusterSpec) -> Iterator[tuple[Path, Selection]]:
    yield ("storage",), spec.storage
    for index, node in enumerate(spec.storage.nodes):
        yield ("storage", "nodes", index), node


def devices(spec: CephClusterSpec) -> Iterator[tuple[Path, Device]]:
    for path, selection in selections(spec):
        for index, device in enumerate(selection.devices):
            yield (*path, "devices", index), device


def configs(spec: CephClusterSpec) -> Iterator[tuple[Path, Mapping[str, str]]]:
    """Yield (path, map) for every `config` map with OSD settings in the spec."""
    for path, selection in selections(spec):
        yield (*path, "config"), selection.config
    for path, device in devices(spec):
        yield (*path, "config"), device.config
    for index, device_set in enumerate(spec.storage.storage_class_device_sets):
        yield ("storage", "storageClassDeviceSets", index, "config"), device_set.config
