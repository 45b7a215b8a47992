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

    def query(self, *arguments: str) -> Any:  # noqa: ANN401 - JSON
        return object_stores.parse_json(self.run(*arguments))

    def query_or_none(self, *arguments: str) -> Any:  # noqa: ANN401 - JSON
        """Run a query like `query`, but return None if Ceph says that the object does not exist."""
        try:
            return self.query(*arguments)
        except HostError as error:
            if ": rc 2: " in str(error):  # the exit code 2 is ENOENT
                return None
            raise

    def names(self, noun: str) -> list[str]:
        """List all realms, zone groups or zones of the cluster."""
        answer = self.query_or_none(noun, "list") or {}
        return [str(name) for name in answer.get(f"{noun}s") or ()]

    def change(self, *arguments: str, document: Mapping[str, Any] | None = None) -> None:
        """Run a command that changes something, and log it. `document` is its JSON input."""
        if not self.check:
            if document:
                self._run_with_input(document, arguments)
            else:
                self.run(*arguments)
        self.log_change(*arguments)

    def log_change(self, *arguments: str) -> None:
        """Add a command to `log`, without running it."""
        self.log.append(f"{self.zone or self.zonegroup or self.realm}: {' '.join(arguments)}")

    def run(self, *arguments: str) -> str:
        return object_stores.run_admin(
            self.zone, arguments, self.realm, self.zonegroup, self.seconds
        )

    def _run_with_input(self, document: Mapping[str, Any], arguments: tuple[str, ...]) -> str:
        with os.fdopen(os.memfd_create("document"), "w") as file:
            json.dump(document, file)
            file.flush()
            return self.run(*arguments, f"--infile=/proc/{os.getpid()}/fd/{file.fileno()}")
