"""Plans the gateways of an adopted object store, which somebody else has built.

The existing gateways keep their names and options. We start, repair and upgrade them, but we
never remove them.

A user can add new gateways to the store's zone. The manifest must then repeat the realm and
the special options of the existing gateways.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds.object_stores.rgw import foreign_gateways, options
from orchestrator.kinds.object_stores.rgw.foreign_gateways import REALM_OPTIONS, ForeignGateway
from orchestrator.kinds.object_stores.rgw.gateways import RGW, Gateways, existing_gateways
from orchestrator.model import adoption
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import Reason
from orchestrator.planning.options import resources
from orchestrator.planning.options.config_hashes import hash_with_settings


@dataclass(frozen=True, kw_only=True)
class AdoptedGateways(Gateways):
    """Plans the gateways of an adopted object store.

    `ids` has the ids of the adopted gateways, and `store` is the name of the object store. The base
    class plans any gateways that the manifest adds.
    """

    @property
    def count(self) -> int:
        return max(len(self.ids), self.spec.gateway.instances)

    @cached_property
    def existing(self) -> tuple[tuple[Host, Daemon], ...]:
        adopted = (
            (host, daemon) for host, daemon in self.view.daemons(RGW) if daemon.id in self.ids
        )
        return (*adopted, *self._created_by_us)

    @property
    def _created_by_us(self) -> tuple[tuple[Host, Daemon], ...]:
        named_after_store = existing_gateways(self.store, self.view)
        return tuple(
            (host, daemon) for host, daemon in named_after_store if daemon.id not in self.ids
        )

    @cached_property
    def _adopted(self) -> list[ForeignGateway]:
        foreign = foreign_gateways.find_gateways(self.view)
        return [gateway for gateway in foreign if gateway.daemon.id in self.ids]

    @property
    def _may_add_gateways(self) -> bool:
        return not any(self._growth_blockers())

    @property
    def _conf_options(self) -> dict[str, str]:
        """The ceph.conf options for new gateways of an adopted store.

        Realm and zone group are included only if the manifest sets them. For other stores, they
        default to the store's name. That default would usually be wrong for an adopted store.
        """
        defaults = {
            name: value
            for name, value in super()._conf_options.items()
            if name not in REALM_OPTIONS
        }
        return defaults | options.given_options(self.spec)

    def config_hash(self, name: str) -> str:
        """Return a gateway's config hash. For an adopted one, it covers only its resources."""
        if name not in self.ids:
            return super().config_hash(name)
        return hash_with_settings(
            type=str(RGW), id=name, **resources.config_hash_fields(self._limits)
        )

    def role_input(self, name: str) -> dict[str, Any]:
        """Return a gateway as input for the role `rgw`. An adopted one gets no ports or options."""
        entry = super().role_input(name)
        if name in self.ids:
            entry.pop("port", None)
            entry.pop("more_ports", None)
            entry["settings"] = {}
        return entry

    def missing_gateway_reasons(self) -> Iterator[Reason]:
        """Yield why no gateway can be added, and which fields of the manifest have no effect."""
        blockers = list(self._growth_blockers()) if self.missing_count else []
        for text in (*blockers[:1], *self._fields_without_effect()):
            yield Reason(code="AdoptedStore", message=f"object store {self.store}: {text}")
        if not blockers:
            yield from super().missing_gateway_reasons()

    def _growth_blockers(self) -> Iterator[str]:
        """Yield the reasons why no gateway may be added to the adopted store."""
        if missing := sorted({*self.ids} - {daemon.id for _, daemon in self.existing}):
            yield (
                f"no reachable host has {', '.join(missing)}; check {adoption.DAEMONS} "
                "against `orchestrator daemons`"
            )
        for adopted in self._adopted:
            if adopted.zone != self.store:
                yield f"no RGW is added, because {adopted.daemon.name} has no rgw_zone {self.store}"
            if names := ", ".join(self._lacking_options(adopted)):
                yield (
                    f"no RGW is added, because it would differ from {adopted.daemon.name} in "
                    f"{names}; give the values in gateway.rgwConfig, but move secrets to the "
                    "section client.rgw of `ceph config`"
                )

    def _lacking_options(self, adopted: ForeignGateway) -> list[str]:
        """Return the options that the user must set or correct before we add a gateway.

        The new gateway must work like the existing gateway `adopted`:

        - The new gateway needs a value for each option in `adopted.own_options`. These are the
          options that it would not inherit from the mon config database.
        - If the manifest sets a realm or zone group, it must match `adopted`.
        - If `adopted` serves only TLS, the manifest must set `rgw_frontends`.
        """
        new_options = self._conf_options
        adopted_options = adopted.options
        needed = {*adopted.own_options} - {*new_options}
        if adopted.has_only_tls and not options.custom_frontends(self.spec):
            needed.add(options.FRONTENDS)
        differing = (
            name
            for name in REALM_OPTIONS
            if name in new_options and new_options[name] != adopted_options.get(name)
        )
        return sorted({*needed, *differing})

    def _fields_without_effect(self) -> Iterator[str]:
        gateway = self.spec.gateway
        if 0 < gateway.instances < len(self.ids):
            yield (
                "gateway.instances removes no adopted RGW; remove it by hand, and from the "
                f"annotation {adoption.DAEMONS}"
            )
        if self._adopted and not any(gateway.port in adopted.ports for adopted in self._adopted):
            yield "gateway.port has no effect on adopted RGWs; change their rgw_frontends"
        if self.count != len(self._adopted):  # the options may be meant for added gateways
            return
        # These are the options in `rgwConfig` and `rgwCommandFlags`.
        for name, value in options.given_options(self.spec).items():
            if all(adopted.options.get(name) != value for adopted in self._adopted):
                yield f"{name} has no effect on adopted RGWs; change it there by hand"
