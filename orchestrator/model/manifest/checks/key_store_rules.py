"""Refuses settings in `spec.security` that would leave an encrypted OSD without its key."""

import re
from collections.abc import Iterator, Mapping

from orchestrator.model.disks import key_stores
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec

_KMS_PATH: Path = ("security", "kms")
_DETAILS_PATH: Path = (*_KMS_PATH, "connectionDetails")
_HOST = r"(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9_-]{1,63}(\.[A-Za-z0-9_-]{1,63})*\.?)"
_PORT = r":([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])"
_HTTPS = rf"https://{_HOST}({_PORT})?"
_ID_FORMAT = (
    r"[\w.-]+",
    "the id that the provider shows, such as 3f2b8c1e-5a47-4d09-9e6b-7c1d2a4f8b30",
)
_FORMS = {
    "VAULT_ADDR": (rf"https?://{_HOST}({_PORT})?(/[\w./-]*)?", "https://vault.example.com:8200"),
    "VAULT_AUTH_METHOD": ("token|kubernetes", "token or kubernetes"),
    "VAULT_BACKEND": ("v1|v2|kv|kv-v2", "v1 or v2, or leave it out"),
    "VAULT_SECRET_ENGINE": ("kv", "kv"),
    "VAULT_SKIP_VERIFY": ("(?i)true|false|0|1", '"true" or "false"'),
    "KMIP_ENDPOINT": (_HOST + _PORT, "kmip.example.com:5696"),
    "AZURE_VAULT_URL": (f"{_HTTPS}/?", "https://example.vault.azure.net"),
    "AZURE_TENANT_ID": _ID_FORMAT,
    "AZURE_CLIENT_ID": _ID_FORMAT,
    "AZURE_CERT_SECRET_NAME": ("[a-z0-9.-]+", "the name of a Secret with the key CLIENT_CERT"),
    "AZURE_ENVIRONMENT": (
        "(?i)AzurePublicCloud|AzureUSGovernment|AzureChinaCloud",
        "AzurePublicCloud, AzureUSGovernment or AzureChinaCloud",
    ),
    "IBM_KP_SERVICE_INSTANCE_ID": _ID_FORMAT,
    "IBM_KP_BASE_URL": (f"{_HTTPS}/?", "https://eu-de.kms.cloud.ibm.com"),
    "IBM_KP_TOKEN_URL": (rf"{_HTTPS}(/[\w.-]+)+", "https://iam.cloud.ibm.com/oidc/token"),
}
"""Maps each KMS option with a fixed format to a regular expression and an example value."""

_REQUIRED = {
    key_stores.VAULT: ("VAULT_ADDR",),
    key_stores.KMIP: ("KMIP_ENDPOINT",),
    key_stores.AZURE: (
        "AZURE_VAULT_URL",
        "AZURE_TENANT_ID",
        "AZURE_CLIENT_ID",
        "AZURE_CERT_SECRET_NAME",
    ),
    key_stores.IBM: ("IBM_KP_SERVICE_INSTANCE_ID",),
}
_TOKEN_SECRET_KEYS = {
    key_stores.VAULT: "token",
    key_stores.KMIP: "CA_CERT, CLIENT_CERT and CLIENT_KEY",
    key_stores.IBM: "IBM_KP_SERVICE_API_KEY",
}
_SECRET_REMEDY = "put it into a Secret, and name that in tokenSecretName"  # noqa: S105 - a remedy
_FORBIDDEN_CREDENTIALS = {
    "VAULT_TOKEN": _SECRET_REMEDY,
    "IBM_KP_SERVICE_API_KEY": _SECRET_REMEDY,
    "AZURE_CLIENT_SECRET": "use a certificate, and name its Secret in AZURE_CERT_SECRET_NAME",
}
_ALWAYS_KNOWN_OPTIONS = (key_stores.PROVIDER, "VAULT_BACKEND", "VAULT_SECRET_ENGINE")
_MACROS = "@(yearly|annually|monthly|weekly|daily|midnight|hourly|every +[0-9hms.]+)"
_SCHEDULE = re.compile(rf"{_MACROS}|[\w*?/,-]+(\s+[\w*?/,-]+){{4}}")


def check_key_store(spec: CephClusterSpec) -> Iterator[Finding]:
    """Check `spec.security.kms`, if a device set is encrypted (`is_needed`).

    Without `connectionDetails`, the provider is `SECRETS`: the keys are in Kubernetes Secrets.
    With them, the provider must be a KMS.
    """
    if not key_stores.is_needed(spec):
        return
    provider, details = key_stores.provider(spec), key_stores.details(spec)
    if provider not in key_stores.OPTIONS or (details and provider == key_stores.SECRETS):
        remedy = f"write one of {', '.join(_REQUIRED)}"
        yield Finding((*_DETAILS_PATH, key_stores.PROVIDER), "names no KMS", remedy)
    elif details:
        yield from check_details(provider, details, _DETAILS_PATH)
        uses_service_account = (
            provider == key_stores.VAULT and details.get("VAULT_AUTH_METHOD") == "kubernetes"
        )
        secret_keys = _TOKEN_SECRET_KEYS.get(provider)
        if secret_keys and not uses_service_account and not spec.security.kms.token_secret_name:
            yield Finding(
                (*_KMS_PATH, "tokenSecretName"), "is required", f"name a Secret with {secret_keys}"
            )


def check_details(provider: str, details: Mapping[str, str], path: Path) -> Iterator[Finding]:
    for name, remedy in _required(provider, details):
        if name not in details:
            yield Finding((*path, name), "is required", remedy)
    for name, (pattern, example) in _FORMS.items():
        if name in details and not re.fullmatch(pattern, details[name], re.ASCII):
            yield Finding((*path, name), "is not valid", f"write {example}")
    for name, remedy in _FORBIDDEN_CREDENTIALS.items():
        if name in details:
            yield Finding((*path, name), "must not be in the manifest", remedy)


def _required(provider: str, details: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield each option that this KMS needs, with the remedy for when it is missing."""
    for name in _REQUIRED[provider]:
        _, example = _FORMS[name]
        yield name, f"write {example}"
    if details.get("VAULT_AUTH_METHOD") == "kubernetes":
        yield "VAULT_AUTH_KUBERNETES_ROLE", "name Vault's role for the account rook-ceph-osd"
    pair = ("VAULT_CLIENT_CERT", "VAULT_CLIENT_KEY")
    if any(option in details for option in pair):
        for option in pair:
            yield option, "name the Secrets of both the certificate and its key"


def check_schedule(spec: CephClusterSpec) -> Iterator[Finding]:
    rotation = spec.security.key_rotation
    is_used = key_stores.is_needed(spec) and rotation.enabled and rotation.schedule
    if is_used and not _SCHEDULE.fullmatch(rotation.schedule.strip()):
        path = ("security", "keyRotation", "schedule")
        remedy = 'write "0 3 * * 0" or "@weekly"'
        yield Finding(path, "is no schedule in cron's format", remedy, rotation.schedule)


def warn_unused_settings(spec: CephClusterSpec) -> Iterator[Finding]:
    """Warn about settings in `spec.security` that have no effect.

    - With encrypted device sets: warn about unknown options in `connectionDetails`.
    - Without them: warn if `kms` or `keyRotation` is set. Users may expect these two settings
      to work for `encryptedDevice`, but they work only for device sets.
    """
    if key_stores.is_needed(spec):
        yield from _unknown_options(spec)
        return
    settings = {"kms": key_stores.details(spec), "keyRotation": spec.security.key_rotation.enabled}
    set_names = [name for name, value in settings.items() if value]
    for name in set_names:
        yield Finding(
            ("security", name),
            "is only for device sets with encrypted: true, and the manifest has none",
            "remove it; the keys of encryptedDevice are always in the mons' store",
        )


def warn_untested_store(spec: CephClusterSpec) -> Iterator[Finding]:
    if key_stores.is_needed(spec) and key_stores.provider(spec) in key_stores.IN_CLOUDS:
        store = key_stores.describe(key_stores.from_spec(spec))
        yield Finding(
            (*_DETAILS_PATH, key_stores.PROVIDER),
            f"selects {store}, which has not been tested with the real service",
            "try it on a cluster without data first",
        )


def _unknown_options(spec: CephClusterSpec) -> Iterator[Finding]:
    known = (*_ALWAYS_KNOWN_OPTIONS, *key_stores.OPTIONS.get(key_stores.provider(spec), ()))
    details = key_stores.details(spec)
    for name in details:
        if name not in known:
            remedy = fields.suggest_name(name, known, details) or "remove it"
            yield Finding((*_DETAILS_PATH, name), "has no effect", remedy)
