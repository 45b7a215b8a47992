"""What the facts say about the settings with which we last set up a daemon or a service."""

from collections.abc import Mapping
from typing import Any


class Configured:
    """Something that we set up. `record` and `described` are the names in the modules' results."""

    __slots__ = ()
    record: str
    described: Mapping[str, Any]

    @property
    def config_hash(self) -> str:
        """The hash of the settings that we applied last; empty if we never set it up."""
        return self.record

    @property
    def hashed_settings(self) -> Mapping[str, Any]:
        """The settings from which `config_hash` was computed; empty if they were not stored."""
        return self.described
