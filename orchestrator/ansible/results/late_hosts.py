"""Remembers the hosts that timed out while facts were gathered.

These hosts get a shorter timeout the next time, so that they don't delay every run.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome

REMEMBERED_SECONDS = 600.0
"""How long a host keeps the shorter timeout after it has timed out.

Afterwards the host gets the full timeout again, because it may now be slow but working.
"""


@dataclass(slots=True)
class LateHosts:
    clock: Callable[[], float] = time.monotonic
    _until: dict[HostName, float] = field(default_factory=dict)

    def note(self, outcome: Outcome) -> None:
        """Add the hosts that timed out in this run, and drop those that answered or have expired.

        A host that is already listed keeps its expiry time.
        """
        now = self.clock()
        unexpired = {host: until for host, until in self._until.items() if until > now}
        expiries = dict.fromkeys(outcome.timed_out, now + REMEMBERED_SECONDS) | unexpired
        self._until = {
            host: until for host, until in expiries.items() if host not in outcome.reports
        }

    def variables(self) -> dict[str, Any]:
        """Return the variable that tells the role `facts` which hosts timed out recently."""
        late = [str(host) for host, until in self._until.items() if until > self.clock()]
        return {"facts_late_hosts": late} if late else {}
