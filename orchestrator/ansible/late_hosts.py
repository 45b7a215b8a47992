"""Remembers hosts whose look has hung, so that the next looks do not wait as long again."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome

TOO_LATE = "the host gave no facts within"
"""The action plugin of `ceph_host_info` says this."""

REMEMBERED_SECONDS = 600.0
"""After this time a host gets its whole time again. It may be only slow by then."""


@dataclass(slots=True)
class LateHosts:
    clock: Callable[[], float] = time.monotonic
    _until: dict[HostName, float] = field(default_factory=dict)

    def note(self, outcome: Outcome) -> None:
        now = self.clock()
        late = (one.host for one in outcome.unreachable if TOO_LATE in one.message)
        known = {host: until for host, until in self._until.items() if until > now}
        found = dict.fromkeys(late, now + REMEMBERED_SECONDS) | known
        self._until = {host: until for host, until in found.items() if host not in outcome.reports}

    def variables(self) -> dict[str, Any]:
        """Return the variables for the role `facts`."""
        late = [str(host) for host, until in self._until.items() if until > self.clock()]
        return {"facts_late_hosts": late} if late else {}
