"""Lists the manifest fields that we support. Warnings and documentation use these lists.

Any other field causes a warning when a manifest changes it from its default. For a new
feature, add its fields to `ACTED_ON`, or to the table of one platform.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.manifest.mistakes.problems import Path, path_text
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.base import Section
from orchestrator.model.spec.kube import KubeObject
from orchestrator.model.spec.storage import FILTER_USES, FILTERS, filter_key

# Keys of the `config` maps in storage: settings of OSDs, and selectors of devices.
_OSD_SETTINGS = (
    "databaseSizeMB",
    "deviceClass",
    "encryptedDevice",
    "initialWeight",
    "metadataDevice",
    "osdsPerDevice",
    "primaryAffinity",
    "walDevice",
    "walSizeMB",
)
_DEVICE_SELECTORS = (
    "wholeDisks",
    *(filter_key(use, name) for use in FILTER_USES for name in FILTERS),
)
# The pod types that may be used as keys in sections such as `spec.placement`.
_CORE_DAEMONS = tuple(kind.traits for kind in DaemonType if kind.traits.belongs_to_cluster)
_PODS = ("all", *(str(kind) for kind in DaemonType if kind.traits.belongs_to_cluster))
_AUXILIARY_PODS = ("crashcollector", "exporter")
_JOBS = ("prepareosd", "cleanup")

_DEVICE_SET_FIELDS = (
    *("name", "count", "portable", "volumeClaimTemplates[]", "tuneDeviceClass"),
    *("tuneFastDeviceClass", "placement", "preparePlacement", "resources", "schedulerName"),
    "encrypted",
)

# The fields that have an effect on both platforms: on hosts and in Kubernetes.
# Paths below spec; `*` stands for any key of a map, `[]` for any element of a list.
ACTED_ON = frozenset(
    {
        "cephConfig.*.*",
        "cephConfigFromSecret.*.*",
        "cephVersion.allowUnsupported",
        "cephVersion.image",
        "cleanupPolicy.allowUninstallWithVolumes",
        "cleanupPolicy.confirmation",
        "cleanupPolicy.sanitizeDisks.dataSource",
        "cleanupPolicy.sanitizeDisks.iteration",
        "cleanupPolicy.sanitizeDisks.method",
        "cleanupPolicy.wipeDevicesFromOtherClusters",
        "continueUpgradeAfterChecksEvenIfNotHealthy",
        "crashCollector.daysToRetain",
        "crashCollector.disable",
        "dashboard.enabled",
        "dashboard.port",
        "dashboard.prometheusEndpoint",
        "dashboard.prometheusEndpointSSLVerify",
        "dashboard.ssl",
        "dashboard.sslCertificateRef",
        "dashboard.urlPrefix",
        "disruptionManagement.pgHealthyRegex",
        "healthCheck.muteHealthWarning.*.policy",
        *(f"labels.{kind}.*" for kind in _PODS),  # pod affinity rules match these labels
        "logCollector.enabled",
        "logCollector.maxLogSize",
        "logCollector.periodicity",
        "healthCheck.daemonHealth.mon.disabled",
        "healthCheck.daemonHealth.mon.timeout",
        "mgr.allowMultiplePerNode",
        "mgr.count",
        "mgr.modules[].enabled",
        "mgr.modules[].name",
        "mgr.modules[].settings.balancerMode",
        "mon.allowMultiplePerNode",
        "mon.count",
        "mon.externalMonIDs",
        "mon.failureDomainLabel",
        "mon.stretchCluster.failureDomainLabel",
        "mon.stretchCluster.subFailureDomain",
        "mon.stretchCluster.zones[].arbiter",
        "mon.stretchCluster.zones[].name",
        "mon.zones[].name",
        "monitoring.interval",
        "monitoring.metricsDisabled",
        "monitoring.port",
        "network.addressRanges.cluster",
        "network.addressRanges.public",
        "placement.all",
        "placement.arbiter",
        *(f"placement.{key}" for traits in _CORE_DAEMONS for key in traits.placement),
        *(f"resources.{key}" for traits in _CORE_DAEMONS for key in traits.resources),
        "resources.crashcollector",
        "resources.logcollector",
        "network.connections.compression.enabled",
        "network.connections.encryption.enabled",
        "network.connections.requireMsgr2",
        "network.dualStack",
        "network.ipFamily",
        "security.cephx.allowedCiphers",
        "security.cephx.daemon.keyGeneration",
        "security.cephx.daemon.keyRotationPolicy",
        "security.cephx.daemon.keyType",
        "security.cephx.rbdMirrorPeer.keyGeneration",
        "security.cephx.rbdMirrorPeer.keyRotationPolicy",
        "security.cephx.rbdMirrorPeer.keyType",
        "skipUpgradeChecks",
        "storage.config.crushRoot",
        "storage.allowDeviceClassUpdate",
        "storage.allowOsdCrushWeightUpdate",
        "storage.backfillFullRatio",
        "storage.deviceFilter",
        "storage.devicePathFilter",
        "storage.devices[].fullpath",
        "storage.devices[].name",
        "storage.fullRatio",
        "storage.migration.confirmation",
        "storage.nearFullRatio",
        "storage.nodes[].deviceFilter",
        "storage.nodes[].devicePathFilter",
        "storage.nodes[].devices[].fullpath",
        "storage.nodes[].devices[].name",
        "storage.nodes[].name",
        "storage.nodes[].resources",
        "storage.nodes[].useAllDevices",
        "storage.onlyApplyOSDPlacement",
        "storage.osdMaxUpdatesInParallel",
        "storage.scheduleAlways",
        "storage.store.type",
        "storage.store.updateStore",
        "storage.useAllDevices",
        "storage.useAllNodes",
        "upgradeOSDRequiresHealthyPGs",
        "waitTimeoutForHealthyOSDInMinutes",
        *(
            f"storage.{level}config.{key}"
            for level in ("", "nodes[].", "devices[].", "nodes[].devices[].")
            for key in _OSD_SETTINGS
        ),
        *(
            f"storage.{level}config.{key}"
            for level in ("", "nodes[].")
            for key in _DEVICE_SELECTORS
        ),
    }
)

# Fields for pods, which have no effect on hosts.
_IN_PODS = frozenset(
    {
        *(f"annotations.{kind}.*" for kind in (*_PODS, *_AUXILIARY_PODS, *_JOBS)),
        "cephVersion.imagePullPolicy",
        "csi.cephfs.fuseMountOptions",
        "csi.cephfs.kernelMountOptions",
        "csi.readAffinity.crushLocationLabels",
        "csi.readAffinity.enabled",
        "csi.skipUserCreation",
        "dataDirHostPath",
        "disruptionManagement.managePodBudgets",
        "disruptionManagement.osdMaintenanceTimeout",
        "disruptionManagement.pgHealthCheckTimeout",
        "external.enable",
        *(
            f"healthCheck.daemonHealth.{kind}.{name}"
            for kind in ("mon", "osd", "status")
            for name in ("disabled", "interval")
        ),
        *(f"healthCheck.{probe}.*.disabled" for probe in ("livenessProbe", "startupProbe")),
        *(f"healthCheck.{probe}.*.probe" for probe in ("livenessProbe", "startupProbe")),
        *(f"labels.{kind}.*" for kind in (*_AUXILIARY_PODS, *_JOBS, "monitoring")),
        "mgr.hostNetwork",
        "monitoring.enabled",
        "monitoring.exporter.hostNetwork",
        "monitoring.exporter.perfCountersPrioLimit",
        "monitoring.exporter.port",
        "monitoring.externalMgrEndpoints[]",
        "monitoring.externalMgrPrometheusPort",
        "monitoring.exporter.statsPeriodSeconds",
        "network.hostNetwork",
        "network.provider",
        *(f"placement.{kind}" for kind in (*_AUXILIARY_PODS, "cleanup")),
        *(f"priorityClassNames.{kind}" for kind in (*_PODS, *_AUXILIARY_PODS, *_JOBS)),
        *(
            f"resources.{kind}"
            for kind in ("cleanup", "cmd-reporter", "exporter", "mgr-sidecar", "prepareosd")
        ),
        "removeOSDsIfOutAndSafeToRemove",
        "security.cephx.csi.keepPriorKeyCountMax",
        "security.cephx.csi.keyGeneration",
        "security.cephx.csi.keyRotationPolicy",
        "security.cephx.csi.keyType",
        "security.keyRotation.enabled",
        "security.keyRotation.schedule",
        "security.kms.connectionDetails.*",
        "security.kms.tokenSecretName",
        *(f"{section}.keyrotation.*" for section in ("annotations", "labels")),
        "storage.flappingRestartIntervalHours",
        *(f"mon.{at}volumeClaimTemplate" for at in ("", "zones[].", "stretchCluster.zones[].")),
        *(f"storage.storageClassDeviceSets[].{name}" for name in _DEVICE_SET_FIELDS),
    }
)


EFFECTS: Mapping[Platform, frozenset[str]] = {
    Platform.HOSTS: ACTED_ON,
    Platform.KUBERNETES: ACTED_ON | _IN_PODS,
}
"""The fields that have an effect on each platform."""

# Settings that bare hosts always satisfy.
SATISFIED: Mapping[str, object] = {
    "dataDirHostPath": "/var/lib/rook",
    "mgr.hostNetwork": True,
    "monitoring.exporter.hostNetwork": True,
    "network.hostNetwork": True,
    "network.provider": "host",
}
GIVEN: Mapping[Platform, Mapping[str, object]] = {
    Platform.HOSTS: SATISFIED,
    Platform.KUBERNETES: {},
}
"""For each platform, the values that cause no warning although their field is unsupported.

These values ask for what the platform does anyway. An example is `hostNetwork: true` on bare
hosts, which always use the host network.
"""

_IGNORED_INSIDE = {Platform.HOSTS: ("claims",), Platform.KUBERNETES: ()}
"""The fields without effect inside a supported Kubernetes type, such as `resources.claims`."""


def unsupported_fields(
    spec: CephClusterSpec, platform: Platform = Platform.HOSTS
) -> tuple[Path, ...]:
    """Return the paths of the spec's fields that are set but have no effect, in schema order."""
    search = _Search(EFFECTS[platform], GIVEN[platform], _IGNORED_INSIDE[platform])
    return tuple(search.section((), "", spec))


@dataclass(frozen=True, slots=True, kw_only=True)
class FieldEffects:
    """Lists the supported fields of a resource kind, such as CephBlockPool.

    If a manifest sets any other field, we warn that the field has no effect.

    - `everywhere`: fields that have an effect on hosts and in Kubernetes
    - `in_pods`: fields that have an effect only in Kubernetes
    - `in_plan`: fields or sections for which the planner gives its own warnings
    - `harmless_values`: values that cause no warning, because they ask for what we do anyway
    - `ignored_inside`: names of fields without effect inside a supported Kubernetes type
    """

    everywhere: tuple[str, ...] = ()
    in_pods: tuple[str, ...] = ()
    in_plan: tuple[str, ...] = ()
    harmless_values: Mapping[str, object] = field(default_factory=dict)
    ignored_inside: tuple[str, ...] = ()

    def acts_on(self, path: str, platform: Platform) -> bool:
        return path in self._supported_fields(platform)

    def unsupported(self, spec: Section, platform: Platform) -> tuple[Path, ...]:
        """Return the fields that are set in `spec` but have no effect, and so need a warning."""
        without_warning = frozenset((*self._supported_fields(platform), *self.in_plan))
        ignored = (*self.ignored_inside, *_IGNORED_INSIDE[platform])
        return tuple(_Search(without_warning, self.harmless_values, ignored).section((), "", spec))

    def _supported_fields(self, platform: Platform) -> tuple[str, ...]:
        return (*self.everywhere, *(self.in_pods if platform is Platform.KUBERNETES else ()))


@dataclass(frozen=True, slots=True)
class _Search:
    """Searches a spec for fields that are set but have no effect.

    `given` lists the exceptions: values that ask for what the platform does anyway. An example
    is `hostNetwork: true` on bare hosts.
    """

    acted_on: frozenset[str]
    given: Mapping[str, object]
    ignored_inside: tuple[str, ...]

    def section(self, path: Path, pattern: str, section: Section) -> Iterator[Path]:
        """Yield the paths of the fields without effect in a section of the spec.

        `path` is the section's place, such as `("storage", "nodes", 0)`. `pattern` is the same
        place as it is written in `acted_on`: `storage.nodes[]`.
        """
        for name, info in type(section).model_fields.items():
            if name not in section.model_fields_set:
                continue
            value = getattr(section, name)
            alias = info.alias or name
            if value != info.get_default(call_default_factory=True) and not _is_empty(value):
                yield from self._search_value(
                    (*path, alias), f"{pattern}.{alias}".lstrip("."), value
                )

    def _search_value(self, path: Path, pattern: str, value: object) -> Iterator[Path]:
        if pattern in self.acted_on or self.given.get(pattern) == value:
            yield from ((*path, name) for name in self.ignored_inside if getattr(value, name, None))
            return
        match value:
            case KubeObject():  # a Kubernetes type is reported as a whole, not field by field
                yield path
            case Section():
                yield from self.section(path, pattern, value)
            case Mapping() if self._has_supported_child(pattern + "."):
                for key, item in value.items():
                    yield from self._search_value(
                        (*path, key), self._key_pattern(pattern, key), item
                    )
            case tuple() if self._has_supported_child(pattern + "["):
                for index, item in enumerate(value):
                    yield from self._search_value((*path, index), f"{pattern}[]", item)
            case _:
                yield path

    def _key_pattern(self, pattern: str, key: str) -> str:
        """Return `<pattern>.<key>` if that is a supported field, otherwise `<pattern>.*`."""
        exact = f"{pattern}.{key}"
        known = any(
            supported == exact or supported.startswith(f"{exact}.") for supported in self.acted_on
        )
        return exact if known else f"{pattern}.*"

    def _has_supported_child(self, prefix: str) -> bool:
        return any(acted.startswith(prefix) for acted in self.acted_on)


def _is_empty(value: object) -> bool:
    """Return whether a value is an empty string or list, or an object with only empty values."""
    match value:
        case "":
            return True
        case Section():
            return not any(True for _ in _non_default_fields(value))
        case Mapping():
            return all(_is_empty(item) for item in value.values())
        case tuple():
            return not value
        case _:
            return False


def _non_default_fields(section: Section) -> Iterator[str]:
    for name, info in type(section).model_fields.items():
        value = getattr(section, name)
        if value != info.get_default(call_default_factory=True) and not _is_empty(value):
            yield name


def no_effect_message(paths: tuple[Path, ...]) -> str:
    """Return a warning text that lists the given fields as having no effect.

    List indexes are removed, so `nodes[0].x` and `nodes[1].x` appear once, as `nodes[].x`.
    """
    texts = (re.sub(r"\[\d+\]", "[]", path_text(("spec", *path))) for path in paths)
    return f"this release does not act on: {', '.join(dict.fromkeys(texts))}"
