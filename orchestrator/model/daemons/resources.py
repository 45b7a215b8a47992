"""Translates the Kubernetes resource limits and requests of a daemon for use on a host."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonResources:
    """The memory and CPU settings of a daemon, from `resources` in the manifest.

    Memory is in bytes. CPU time is in thousandths of a CPU. 0 means no limit.

    On a host, `memory_request` reserves no memory. It only tells an OSD how much memory to
    aim for.
    """

    memory_limit: int = 0
    memory_request: int = 0
    cpu_limit: int = 0

    @property
    def limits(self) -> dict[str, int]:
        """The memory and CPU limits for systemd.

        Resource requests are left out, because systemd can't enforce them.
        """
        amounts = {"memory_limit": self.memory_limit, "cpu_limit": self.cpu_limit}
        return {name: amount for name, amount in amounts.items() if amount}


UNLIMITED = DaemonResources()
