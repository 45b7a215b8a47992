"""Encryption of objects with keys from Vault: `security.kms` (SSE-KMS) and `security.s3`."""

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.kinds.object_stores.spec import ObjectStoreSpec, SecretValue
from orchestrator.model.manifest.checks import key_store_rules
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec.security import KeyManagement

_ENGINE, _METHOD, _PATH = "VAULT_SECRET_ENGINE", "VAULT_AUTH_METHOD", "VAULT_BACKEND_PATH"
_CERTIFICATES = {
    "VAULT_CACERT": ("ssl_cacert", "cert"),
    "VAULT_CLIENT_CERT": ("ssl_clientcert", "cert"),
    "VAULT_CLIENT_KEY": ("ssl_clientkey", "key"),
}
"""Maps each setting that names a Secret to Ceph's option suffix and the key in the Secret."""


@dataclass(frozen=True, slots=True)
class Vault:
    """One use of Vault by an object store. `field` is `kms` or `s3`."""

    field: str
    spec: KeyManagement

    @property
    def _details(self) -> dict[str, str]:
        raw_details = self.spec.connection_details.items()
        return {name: value.strip() for name, value in raw_details if value.strip()}

    @property
    def _prefix(self) -> str:
        return "rgw_crypt_vault_" if self.field == "kms" else "rgw_crypt_sse_s3_vault_"

    @property
    def files(self) -> dict[str, SecretValue]:
        """What the gateways read from files, by the option that names the file."""
        secret_sources = [
            (self._details.get(name), *option_and_key)
            for name, option_and_key in _CERTIFICATES.items()
        ]
        secret_sources.append((self.spec.token_secret_name, "token_file", "token"))
        return {
            f"{self._prefix}{option}": SecretValue(name=secret, key=key)
            for secret, option, key in secret_sources
            if secret
        }

    @property
    def options(self) -> dict[str, str]:
        """The Ceph options for this use of Vault.

        Like Rook, we pass no namespace, and no path for transit. Otherwise the gateways would no
        longer find the keys that they used under Rook.
        """
        details = self._details
        engine = details.get(_ENGINE, "")
        path = f"{details.get(_PATH, '')}/data" if engine == "kv" else engine
        values = {
            "addr": details.get("VAULT_ADDR", ""),
            "auth": details.get(_METHOD, "token"),
            "prefix": posixpath.normpath(f"/v1/{path}"),
            "secret_engine": engine,
        }
        backend = "rgw_crypt_s3_kms_backend" if self.field == "kms" else "rgw_crypt_sse_s3_backend"
        return {backend: "vault"} | {f"{self._prefix}{name}": values[name] for name in values}

    def mistakes(self) -> Iterator[Finding]:
        """Yield the errors in these settings. `allowed_values` has (name, default, choices)."""
        details = self._details
        path = ("security", self.field, "connectionDetails")
        allowed_values = [
            ("KMS_PROVIDER", "", ["vault"]),
            (_ENGINE, "", ["transit", "kv"] if self.field == "kms" else ["transit"]),
            (_METHOD, "token", ["token", "agent"]),
        ]
        if details.get(_ENGINE) == "kv":
            allowed_values.append(("VAULT_BACKEND", "v2", ["v2"]))
        for name, default, allowed in allowed_values:
            if (value := details.get(name, default)) not in allowed:
                problem = "is not possible for RGWs" if value else "is required"
                yield Finding((*path, name), problem, f"write {' or '.join(allowed)}", value)
        general_details = {name: details[name] for name in details.keys() - {_ENGINE, _METHOD}}
        yield from key_store_rules.check_details("vault", general_details, path)
        uses_agent = details.get(_METHOD) == "agent"
        has_token = bool(self.spec.token_secret_name)
        if uses_agent == has_token:  # exactly one of the two is needed
            remedy = f"either name a Secret with the key token, or set {_METHOD}: agent"
            yield Finding((*path[:2], "tokenSecretName"), f"does not fit {_METHOD}", remedy)

    def warnings(self) -> Iterator[Finding]:
        """Warn about settings that RGWs do not get, and name the Ceph option to set instead."""
        suffixes = {"VAULT_NAMESPACE": "namespace", "VAULT_SKIP_VERIFY": "verify_ssl"}
        if self._details.get(_ENGINE) == "transit" and self._details.get(_PATH) != "transit":
            suffixes[_PATH] = "prefix"
        for name, suffix in suffixes.items():
            if name not in self._details:
                continue
            path = ("security", self.field, "connectionDetails", name)
            remedy = f"remove it, or set {self._prefix}{suffix} in gateway.rgwCommandFlags"
            yield Finding(path, "has no effect on RGWs, as in Rook", remedy)


def configured_vaults(spec: ObjectStoreSpec) -> list[Vault]:
    uses = {"kms": spec.security.kms, "s3": spec.security.s3} if spec.security else {}
    return [
        Vault(field, settings) for field, settings in uses.items() if settings.connection_details
    ]
