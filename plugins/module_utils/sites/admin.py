"""Runs `radosgw-admin` for a realm, a zone group or a zone.

Documents that contain keys are passed to `radosgw-admin` in an in-memory file.
Arguments would not be safe, because all users of a host can read the arguments of a
process.
"""

from __future__ import annotations

import json
import os
import time
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores
from ..common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Mapping


@dataclass(frozen=True)
class Admin:
    """Runs `radosgw-admin` commands for one realm, zone group and zone.

    Each command gets these three names as options, unless a name is empty. `log` collects
    the commands that change something. In check mode, these commands are not run. No command
    runs beyond `deadline`, a time of the monotonic clock.
    """

    realm: str
    zonegroup: str = ""
    zone: str = ""
    check: bool = False
    log: list[str] = field(default_factory=list)
    deadline: float = float("inf")

    @property
    def seconds(self) -> float:
        return max(0.0, min(object_stores.SECONDS, self.deadline - time.monotonic()))

    def for_zonegroup(self, zonegroup: str, zone: str = "") -> Admin:
        """Return a copy that addresses another zone group and zone of the same realm."""
        return replace(self, zonegroup=zonegroup, zone=zone)

    def query(self, *words: str) -> Any:  # noqa: ANN401 - JSON
        return object_stores.parse_json(self.run(*words))

    def query_or_none(self, *words: str) -> Any:  # noqa: ANN401 - JSON
        """Run a query like `query`, but return None if Ceph says that the object does not exist."""
        try:
            return self.query(*words)
        except HostError as error:
            if ": rc 2: " in str(error):
                return None
            raise

    def names(self, noun: str) -> list[str]:
        """List all realms, zone groups or zones of the cluster."""
        return [
            str(name) for name in (self.query_or_none(noun, "list") or {}).get(f"{noun}s") or ()
        ]

    def change(self, *words: str, document: Mapping[str, Any] | None = None) -> None:
        """Run a command that changes something, and log it. `document` is its JSON input."""
        if not self.check:
            if document:
                self._run_with(document, words)
            else:
                self.run(*words)
        self.log_change(*words)

    def log_change(self, *words: str) -> None:
        """Add a command to `log`, without running it."""
        self.log.append(f"{self.zone or self.zonegroup or self.realm}: {' '.join(words)}")

    def run(self, *words: str) -> str:
        return object_stores.run_admin(self.zone, words, self.realm, self.zonegroup, self.seconds)

    def _run_with(self, document: Mapping[str, Any], words: tuple[str, ...]) -> str:
        with os.fdopen(os.memfd_create("document"), "w") as file:
            json.dump(document, file)
            file.flush()
            return self.run(*words, f"--infile=/proc/{os.getpid()}/fd/{file.fileno()}")
