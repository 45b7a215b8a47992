"""Decides where to store the encryption keys for OSDs that use PersistentVolumeClaims.

The keys are stored in Kubernetes Secrets, unless `security.kms` selects a key management service.
"""

from collections.abc import Mapping
from typing import Any

from orchestrator.model.spec import CephClusterSpec

PROVIDER = "KMS_PROVIDER"
SECRETS, VAULT, KMIP, AZURE, IBM = "secrets", "vault", "kmip", "azure-kv", "ibmkeyprotect"
IN_CLOUDS = (AZURE, IBM)

OPTIONS: Mapping[str, tuple[str, ...]] = {
    SECRETS: (),
    VAULT: (
        "VAULT_ADDR",
        "VAULT_BACKEND_PATH",
        "VAULT_NAMESPACE",
        "VAULT_AUTH_METHOD",
        "VAULT_AUTH_KUBERNETES_ROLE",
        "VAULT_AUTH_MOUNT_PATH",
        "VAULT_CACERT",
        "VAULT_CLIENT_CERT",
        "VAULT_CLIENT_KEY",
        "VAULT_SKIP_VERIFY",
        "VAULT_TLS_SERVER_NAME",
    ),
    KMIP: ("KMIP_ENDPOINT", "TLS_SERVER_NAME"),
    AZURE: (
        "AZURE_VAULT_URL",
        "AZURE_TENANT_ID",
        "AZURE_CLIENT_ID",
        "AZURE_CERT_SECRET_NAME",
        "AZURE_ENVIRONMENT",
    ),
    IBM: ("IBM_KP_SERVICE_INSTANCE_ID", "IBM_KP_BASE_URL", "IBM_KP_TOKEN_URL"),
}
"""For each provider, the `connectionDetails` options that are passed to pods.

None of these options has a secret value.
"""

_DISPLAY_NAMES = {
    SECRETS: "a Secret",
    VAULT: "Vault",
    KMIP: "a KMIP server",
    AZURE: "Azure Key Vault",
    IBM: "IBM Key Protect",
}


def is_needed(spec: CephClusterSpec) -> bool:
    return any(device_set.encrypted for device_set in spec.storage.storage_class_device_sets)


def details(spec: CephClusterSpec) -> dict[str, str]:
    """Return the entries of `connectionDetails` that have a value."""
    entries = spec.security.kms.connection_details
    return {name: value.strip() for name, value in entries.items() if value.strip()}


def provider(spec: CephClusterSpec) -> str:
    return details(spec).get(PROVIDER, SECRETS)


def from_spec(spec: CephClusterSpec) -> dict[str, Any]:
    """Return the settings that a pod needs to reach the key store for new encryption keys."""
    name = provider(spec)
    options = {key: value for key, value in details(spec).items() if key in OPTIONS.get(name, ())}
    secret = spec.security.kms.token_secret_name if options else ""
    return {"provider": name, "details": options, "secret": secret}


def for_osd(spec: CephClusterSpec, current: Mapping[str, Any]) -> dict[str, Any]:
    """Return the key store settings for an existing encrypted OSD.

    `current` has the OSD's current settings. If the manifest still selects the same provider,
    return the manifest's settings. Otherwise return `current`, because we never move a key to
    another provider automatically.
    """
    return from_spec(spec) if current.get("provider") == provider(spec) else dict(current)


def describe(store: Mapping[str, Any]) -> str:
    return _DISPLAY_NAMES.get(store["provider"], str(store["provider"]))
