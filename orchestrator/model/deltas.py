"""Describes which values of a daemon, a pool or another object differ from the manifest."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Self

_MAX_LISTED = 6
GIVEN_SECRETS = "environment.GIVEN_SECRETS"
"""The setting with the hash of the Secrets that a pod reads at its start."""
_ANY_EDIT = " added, renewed or removed"
"""One hash covers all Secrets of a daemon, so a new hash does not tell which of these it was."""
_LABELS = {
    GIVEN_SECRETS: f"certificate or credentials{_ANY_EDIT}",
    "minAvailable": "minAvailable (used with managePodBudgets)",
    "given_files.certificate.name": "Secret of the certificate",
    "given_files.certificate.key": "Secret's entry for the certificate",
    "given_files.key.name": "Secret of the private key",
    "given_files.key.key": "Secret's entry for the private key",
    "gateway_port": "RGW port",
    "gateway_secure_port": "RGW HTTPS port",
    "secure_port": "HTTPS port",
}
"""Display names. The original names must not change: they are in JSON output and config hashes."""


@dataclass(frozen=True, slots=True)
class Delta:
    """A value that a change replaces. "" means that it is not set, and None that it is unknown."""

    name: str
    wanted: str
    was: str | None

    @property
    def label(self) -> str:
        setting, of, host = self.name.partition(" of ")  # such as `gateway_port of store-b`
        label = f"{_LABELS.get(setting, setting)}{of}{host}"
        return label if self.wanted else label.removesuffix(_ANY_EDIT)

    def __str__(self) -> str:
        before = "" if self.was is None else f", was {self.was or 'unset'}"
        return f"{self.label} {self.wanted or 'unset'}{before}"


def text(deltas: Sequence[Delta]) -> str:
    omitted = len(deltas) - _MAX_LISTED
    more = f"; and {omitted} more" if omitted > 0 else ""
    return "; ".join(map(str, deltas[:_MAX_LISTED])) + more


class Description(str):  # noqa: SLOT000 - it has an attribute
    """A daemon's config hash: a string that also carries the hashed `settings`.

    Only the hash decides whether the daemon restarts. The settings are stored with it, so that the
    next plan can show what has changed.
    """

    settings: Mapping[str, str]

    def __new__(cls, config_hash: str, settings: Mapping[str, str] | None = None) -> Self:
        description = super().__new__(cls, config_hash)
        description.settings = settings or {}
        return description


def descriptions(variables: object) -> dict[str, Mapping[str, str]]:
    """Search a playbook's variables for config hashes, and return the settings of each hash."""
    if isinstance(variables, Description):
        return {str(variables): variables.settings}
    if isinstance(variables, Mapping):
        return descriptions(list(variables.values()))
    settings_by_hash: dict[str, Mapping[str, str]] = {}
    if isinstance(variables, list | tuple):
        for item in variables:
            settings_by_hash |= descriptions(item)
    return settings_by_hash
