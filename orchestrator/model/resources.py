"""The resources of a daemon: what Kubernetes' limits and requests mean on a host."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class DaemonResources:
    """Memory in bytes, and CPU time in thousandths of a CPU. 0 means no limit.

    A request reserves nothing on a host. For memory, it is the amount that an OSD tries to use.
    """

    memory_limit: int = 0
    memory_request: int = 0
    cpu_limit: int = 0

    @property
    def limits(self) -> dict[str, int]:
        """The memory and CPU limits for systemd.

        Resource requests are left out, because systemd can't enforce them.
        """
        given = {"memory_limit": self.memory_limit, "cpu_limit": self.cpu_limit}
        return {name: amount for name, amount in given.items() if amount}


UNLIMITED = DaemonResources()
