"""Reads the Rook operator settings that affect clusters.

They are environment variables, which come from the ConfigMap `rook-ceph-operator-config`. As in
Rook, an invalid value is replaced by the default, and the log says so.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.model.formats.raw import Raw
from orchestrator.shared.well_known import HOSTNAME_LABEL

ALLOW_LOOP_DEVICES = "ROOK_CEPH_ALLOW_LOOP_DEVICES"
COMMAND_TIMEOUT = "ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS"
HOST_NETWORK = "ROOK_ENFORCE_HOST_NETWORK"
REVISIONS = "ROOK_REVISION_HISTORY_LIMIT"
CUSTOM_HOSTNAME_LABEL = "ROOK_CUSTOM_HOSTNAME_LABEL"
PRIVILEGED = "ROOK_HOSTPATH_REQUIRES_PRIVILEGED"
NO_CLAIMS = "ROOK_DISABLE_OBJECT_BUCKET_CLAIM"
CLAIM_CONFIG = "ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS"
PROVISIONER_PREFIX = "ROOK_OBC_PROVISIONER_NAME_PREFIX"
PROVISIONER_BY_NAMESPACE = "ROOK_OBC_WATCH_OPERATOR_NAMESPACE"

IN_CONFIG_MAP = (
    ALLOW_LOOP_DEVICES,
    COMMAND_TIMEOUT,
    HOST_NETWORK,
    REVISIONS,
    CUSTOM_HOSTNAME_LABEL,
    PRIVILEGED,
    NO_CLAIMS,
    CLAIM_CONFIG,
    PROVISIONER_PREFIX,
    PROVISIONER_BY_NAMESPACE,
    "CEPH_ORCHESTRATOR_BACKUP_FOLDER",
    "CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS",
    "CEPH_ORCHESTRATOR_CREATE_DRIVERS",
    "CEPH_ORCHESTRATOR_PLAIN_ANSIBLE",
    "ROOK_CEPH_STATUS_CHECK_INTERVAL",
    "ROOK_CURRENT_NAMESPACE_ONLY",
    "ROOK_LOG_LEVEL",
    "ROOK_MON_HEALTHCHECK_INTERVAL",
)
"""All keys that are read from the ConfigMap. The operator's Deployment must list each key."""

DEFAULT_CLAIM_CONFIG = ("maxObjects", "maxSize")
DEFAULT_COMMAND_SECONDS = 15

HOST_NETWORK_FIELDS = (
    ("network", "hostNetwork"),
    ("mgr", "hostNetwork"),
    ("monitoring", "exporter", "hostNetwork"),
)
"""The spec fields, other than `network.provider`, that put pods on the host network."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OperatorSettings:
    """The settings of the operator that affect clusters.

    - `command_seconds`: the timeout for Ceph commands
    - `on_host_network`: all pods use the network of their node, whatever the manifests say
    - `revisions`: the `revisionHistoryLimit` of Deployments; None means our default
    - `hostname_label`: the node label that contains the node's name
    - `privileged`: containers need privileges to use a folder of their node, as with SELinux
    - `serves_claims`: the operator provisions buckets for ObjectBucketClaims
    - `claim_config`: the keys allowed in a bucket claim's `additionalConfig`; None allows all
    - `provisioner_by_namespace`: if true, the name of the bucket provisioner starts with the
      cluster's namespace. If None, the name is accepted with or without the namespace.
    """

    allow_loop_devices: bool = False
    command_seconds: int = DEFAULT_COMMAND_SECONDS
    on_host_network: bool = False
    revisions: int | None = None
    hostname_label: str = HOSTNAME_LABEL
    privileged: bool = False
    serves_claims: bool = True
    claim_config: tuple[str, ...] | None = DEFAULT_CLAIM_CONFIG
    provisioner_prefix: str = ""
    provisioner_by_namespace: bool | None = None

    def applied(self, raw: Raw) -> dict[str, Any]:
        """Return a copy of the CephCluster `raw` with the setting `on_host_network` applied.

        If this setting is true, the copy uses the host network, whatever the manifest says.
        """
        if not self.on_host_network:
            return dict(raw)
        spec = raw.get("spec") or {}
        cleaned_spec = spec
        for path in HOST_NETWORK_FIELDS:
            cleaned_spec = _without_path(cleaned_spec, path)
        network = {**(cleaned_spec.get("network") or {}), "provider": "host"}
        return {**raw, "spec": {**cleaned_spec, "network": network}}

    @property
    def non_default_fields(self) -> dict[str, Any]:
        """The non-default settings that are passed to the code that builds Kubernetes objects."""
        settings = {
            "hostnameLabel": self.hostname_label if self.hostname_label != HOSTNAME_LABEL else None,
            "revisionHistoryLimit": self.revisions,
            "hostNetwork": self.on_host_network or None,
            "privileged": self.privileged or None,
        }
        return {name: value for name, value in settings.items() if value is not None}


def read(environment: Mapping[str, str]) -> OperatorSettings:
    """Read the settings from environment variables. Use defaults for missing or invalid ones."""
    command_seconds = _read_integer(environment, COMMAND_TIMEOUT, minimum=1)
    by_namespace = None
    if environment.get(PROVISIONER_BY_NAMESPACE):
        by_namespace = _is_true(environment, PROVISIONER_BY_NAMESPACE)
    return OperatorSettings(
        allow_loop_devices=_is_true(environment, ALLOW_LOOP_DEVICES),
        command_seconds=command_seconds or DEFAULT_COMMAND_SECONDS,
        on_host_network=_is_true(environment, HOST_NETWORK),
        revisions=_read_integer(environment, REVISIONS, minimum=0),
        hostname_label=environment.get(CUSTOM_HOSTNAME_LABEL, "") or HOSTNAME_LABEL,
        privileged=_is_true(environment, PRIVILEGED),
        serves_claims=not _is_true(environment, NO_CLAIMS),
        claim_config=_read_list(environment, CLAIM_CONFIG, DEFAULT_CLAIM_CONFIG),
        provisioner_prefix=environment.get(PROVISIONER_PREFIX, ""),
        provisioner_by_namespace=by_namespace,
    )


def invalid_value_warnings(environment: Mapping[str, str]) -> Iterator[str]:
    """Yield a warning for each operator setting that has an invalid value."""
    for name, minimum in ((COMMAND_TIMEOUT, 1), (REVISIONS, 0)):
        text = environment.get(name, "")
        if text and _read_integer(environment, name, minimum=minimum) is None:
            yield f"{name} is {text!r}, and must be a whole number of at least {minimum}: not used"
    for name in (ALLOW_LOOP_DEVICES, HOST_NETWORK, PRIVILEGED, NO_CLAIMS, PROVISIONER_BY_NAMESPACE):
        text = environment.get(name, "")
        if text and text.lower() not in {"true", "false"}:
            yield f"{name} is {text!r}, and must be true or false: taken for false"


def _without_path(section: Raw, path: tuple[str, ...]) -> dict[str, Any]:
    """Return a copy of a nested mapping without the value at the given path."""
    name, rest = path[0], path[1:]
    inner = section.get(name)
    if not rest:
        return {key: value for key, value in section.items() if key != name}
    if not isinstance(inner, Mapping):
        return dict(section)
    return {**section, name: _without_path(inner, rest)}


def _is_true(environment: Mapping[str, str], name: str) -> bool:
    return environment.get(name, "").lower() == "true"


def _read_list(
    environment: Mapping[str, str], name: str, default: tuple[str, ...]
) -> tuple[str, ...]:
    return tuple(environment[name].replace(",", " ").split()) if name in environment else default


def _read_integer(environment: Mapping[str, str], name: str, *, minimum: int) -> int | None:
    text = environment.get(name, "")
    if not (text.isascii() and text.isdigit()):
        return None
    number = int(text)
    return number if number >= minimum else None
