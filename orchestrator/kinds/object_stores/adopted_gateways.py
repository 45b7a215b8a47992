"""Plans the gateways of an object store that somebody else has built.

They keep their names, their zone and their options in ceph.conf. They are started, repaired and
upgraded like other gateways, but none is added or removed.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds.object_stores.gateways import RGW, Gateways
from orchestrator.model import adoption
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import Reason
from orchestrator.planning.options import resources
from orchestrator.planning.options.records import config_hash


@dataclass(frozen=True, kw_only=True)
class AdoptedGateways(Gateways):
    ids: tuple[str, ...]

    @property
    def count(self) -> int:
        return len(self.ids)

    @cached_property
    def present(self) -> tuple[tuple[Host, Daemon], ...]:
        return tuple((host, one) for host, one in self.facts.daemons(RGW) if one.id in self.ids)

    @cached_property
    def surplus(self) -> tuple[()]:
        return ()

    @cached_property
    def _new_gateway_hosts(self) -> tuple[Host, ...]:
        return ()

    @cached_property
    def _evicted_ids(self) -> frozenset[str]:
        return frozenset()

    @property
    def _port(self) -> None:
        """Unknown: each gateway has its own `rgw_frontends`."""

    def record(self, name: str) -> str:
        return config_hash(type=str(RGW), id=name, **resources.config_hash_fields(self._limits))

    def entry(self, name: str) -> dict[str, Any]:
        return {**super().entry(name), "settings": {}}

    def shortfall(self) -> Iterator[Reason]:
        for text in self._differences():
            yield Reason(code="AdoptedStore", message=f"object store {self.store}: {text}")

    def _differences(self) -> Iterator[str]:
        if missing := sorted({*self.ids} - {one.id for _, one in self.present}):
            yield f"no host that answers has {', '.join(missing)}; check {adoption.DAEMONS}"
        gateway = self.spec.gateway
        if gateway.instances > 0 and gateway.instances != len(self.present) and not missing:
            yield (
                "gateway.instances has no effect; add or remove a gateway by hand, and list the "
                f"ids in the annotation {adoption.DAEMONS}"
            )
        told = (host.running_options.get(one.name, {}) for host, one in self.present)
        frontends = " ".join(one["rgw_frontends"].value for one in told if "rgw_frontends" in one)
        if frontends and gateway.port not in ports(frontends):
            yield "gateway.port has no effect; change rgw_frontends in the gateways' ceph.conf"


def ports(frontends: str) -> list[int]:
    """The ports in a value of `rgw_frontends`, such as `beast endpoint=192.0.2.1:8080`."""
    found = re.findall(r"(?:port=|endpoint=\S*:)(\d+)(?:\s|$)", frontends)
    return [int(port) for port in found] or [80]
