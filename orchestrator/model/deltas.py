"""Says which values of a daemon, a pool or another subject differ from the manifest."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Self

_SHOWN = 6
_LABELS = {"environment.GIVEN_SECRETS": "new certificate or credentials"}
"""Words for people. The names themselves are in JSON and in the hashes of daemons."""


@dataclass(frozen=True, slots=True)
class Delta:
    """A value that a change replaces. "" means that it is not set, and None that it is unknown."""

    name: str
    wanted: str
    was: str | None

    @property
    def label(self) -> str:
        return _LABELS.get(self.name, self.name)

    def __str__(self) -> str:
        before = "" if self.was is None else f", was {self.was or 'unset'}"
        return f"{self.label} {self.wanted or 'unset'}{before}"


def text(deltas: Sequence[Delta]) -> str:
    more = f"; and {len(deltas) - _SHOWN} more" if len(deltas) > _SHOWN else ""
    return "; ".join(map(str, deltas[:_SHOWN])) + more


class Description(str):  # noqa: SLOT000 - it has an attribute
    """The hash of a daemon's settings, which also knows them as texts by name.

    Only the hash decides about a restart. The settings are stored beside it for the next plan.
    """

    settings: Mapping[str, str]

    def __new__(cls, config_hash: str, settings: Mapping[str, str] | None = None) -> Self:
        description = super().__new__(cls, config_hash)
        description.settings = settings or {}
        return description


def descriptions(variables: object) -> dict[str, Mapping[str, str]]:
    """Return the settings behind each hash in the variables of a run."""
    if isinstance(variables, Description):
        return {str(variables): variables.settings}
    items = list(variables.values()) if isinstance(variables, Mapping) else variables
    nested = map(descriptions, items) if isinstance(items, list | tuple) else ()
    return {config_hash: settings for inner in nested for config_hash, settings in inner.items()}
