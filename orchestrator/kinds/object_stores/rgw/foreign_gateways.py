"""Reads zone, realm and options of the gateways that somebody else has set up on hosts."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds import known, sites
from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.rgw import frontends
from orchestrator.kinds.object_stores.rgw.gateways import RGW, belongs_to_store
from orchestrator.kinds.object_stores.rgw.options import FRONTENDS
from orchestrator.model import adoption
from orchestrator.model.facts import Cluster, Daemon, Facts, Host
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Reason
from orchestrator.planning.handover import file_options

REALM_OPTIONS = ("rgw_realm", "rgw_zonegroup")
_SHARED_SECTIONS = ("global", "client", "client.rgw")
_NOT_INHERITED = frozenset({FRONTENDS, "rgw_zone", "rgw_data"})
_META_POOL_SUFFIX = ".rgw.meta"  # a zone's metadata pool is named ZONE.rgw.meta


@dataclass(frozen=True, slots=True, kw_only=True)
class ForeignGateway:
    """A gateway that somebody else has set up, with its `rgw_*` options.

    `zone` is empty if the zone is unknown. `own_options` are the options that a new gateway
    would not inherit from the mon config database.
    """

    host: Host
    daemon: Daemon
    zone: str
    options: Mapping[str, str]
    own_options: Mapping[str, str]

    @property
    def frontends(self) -> str:
        return self.options.get(FRONTENDS, "beast port=7480")

    @property
    def ports(self) -> list[int]:
        """The ports in the gateway's `rgw_frontends` option. TLS ports come last."""
        return [endpoint.port for endpoint in frontends.endpoints(self.frontends)] or [80]

    @property
    def listens_elsewhere(self) -> bool:
        """Whether it has only other ports than its first one, as after an edit without a restart.

        Nothing tells whether those ports have TLS, so no URL is known then.
        """
        own_ports = (held for held in self.host.held_ports if held.daemon == self.daemon.name)
        listening = {held.port for held in own_ports if held.listens}
        return bool(listening) and self.ports[0] not in listening

    @property
    def bound_address(self) -> str:
        """The address in `endpoint=`. Empty if the gateway listens on all addresses."""
        return next((endpoint.address for endpoint in frontends.endpoints(self.frontends)), "")

    @property
    def has_only_tls(self) -> bool:
        return {endpoint.tls for endpoint in frontends.endpoints(self.frontends)} == {True}


def find_gateways(facts: Facts) -> list[ForeignGateway]:
    """Return the gateways that we did not create. In Kubernetes (`places_daemons`), return none."""
    if facts.cluster is None or facts.platform.places_daemons:
        return []
    return [
        read_gateway(host, daemon, facts.cluster)
        for host, daemon in facts.daemons(RGW)
        if not was_created_by_us(daemon)
    ]


def realm_input(store: str, facts: Facts, wanted: Objects | None = None) -> dict[str, str]:
    """Return the store's realm, zone group and zone, as input for Ansible modules.

    - For a store with `spec.zone` or on shared pools, it has `realm`, `zonegroup` and `zone`.
    - For an adopted store, the result has `realm` and `zonegroup`.
    - For a store with external gateways, it has `external`.
    - For any other store, the result is empty. The modules then use the store's name for all three.

    If the store might not exist yet, pass the manifests as `wanted`.
    """
    if site := sites.site_of_store(store, facts.cluster, wanted):
        return site.as_input
    store_resource = sites.find("CephObjectStore", store, wanted) if wanted else None
    if sites.is_external(store, facts.cluster) or (
        store_resource and store_resource.spec.gateway.external_rgw_endpoints
    ):
        return {"external": "true"}
    wants_shared_pools = store_resource is not None and shared_pools.metadata_pool(
        store_resource.spec.shared_pools
    )
    # The store is on shared pools already, or asks for them and has no pools of its own.
    if sites.shared_pool(store, facts.cluster) or (
        wants_shared_pools and f"{store}{_META_POOL_SUFFIX}" not in known.pools(facts.cluster)
    ):
        return sites.Site(realm=store, zonegroup=store, zone=store).as_input
    adopted = next((gateway for gateway in find_gateways(facts) if gateway.zone == store), None)
    if adopted is None:
        return {}
    return {name.removeprefix("rgw_"): adopted.options.get(name, "") for name in REALM_OPTIONS}


def is_realm_unknown(store: Child[Any], facts: Facts) -> bool:
    """Return whether this is an adopted object store with an unknown realm.

    We read the realm from the options of a gateway. So the realm is unknown if we find no gateway.
    """
    is_adopted = facts.cluster is not None and bool(adoption.daemon_ids(store.annotations))
    return is_adopted and not realm_input(store.key.name, facts)


def new_realm_blockers(subject: str, facts: Facts) -> Iterator[Reason]:
    """Refuse to create a realm while an existing gateway has no `rgw_realm` option.

    Such a gateway uses the default realm, and Ceph makes the first realm the default. So the
    gateway would switch to the new realm at its next restart. A new object store is refused
    too, because it needs a new realm.
    """
    active_gateways = (
        gateway
        for gateway in find_gateways(facts)
        if gateway.daemon.running or gateway.daemon.enabled
    )
    if names := [
        gateway.daemon.name for gateway in active_gateways if not gateway.options.get("rgw_realm")
    ]:
        text = (
            f"{subject} needs a new realm, which {', '.join(names)} could serve instead "
            "of the present buckets after a restart; first put the present zone into a realm, and "
            "set rgw_realm for its RGWs"
        )
        yield Reason(code="GatewaysWithoutRealm", message=text)


def was_created_by_us(daemon: Daemon) -> bool:
    """Return whether a gateway has an id like ours, and has our config hash or is stopped.

    Our ids begin with the store's name and a dot.
    """
    store = daemon.id.rpartition(".")[0]
    # An interrupted creation leaves no config hash.
    looks_like_ours = daemon.config_hash or not daemon.running
    return bool(store and looks_like_ours and belongs_to_store(store, daemon.id))


def read_gateway(host: Host, daemon: Daemon, cluster: Cluster) -> ForeignGateway:
    """Collect a gateway's options: from the mons, then ceph.conf, then the running process.

    A later source overrides an earlier one. Temporary overrides in the process are left out.
    """
    # Both lists of sections come with the highest priority first, so they are applied in reverse.
    conf_file_sections = file_options.sections_of(daemon)
    shared_options = _stored_options(cluster, *_SHARED_SECTIONS)
    own_sections = [
        section
        for section in reversed(file_options.stored_sections_of(daemon))
        if section not in _SHARED_SECTIONS
    ]
    own_options = _stored_options(cluster, *own_sections)
    for section in reversed(conf_file_sections):
        own_options |= host.conf.sections.get(section, {})
    running_options = host.running_options.get(daemon.name, {})
    own_options |= {
        name: option.value
        for name, option in running_options.items()
        if option.source != "override"
    }
    options = {
        name: value
        for name, value in (shared_options | own_options).items()
        if name.startswith("rgw_")
    }
    own_names = (options.keys() & own_options.keys()) - _NOT_INHERITED
    return ForeignGateway(
        host=host,
        daemon=daemon,
        zone=options.get("rgw_zone") or _only_zone(cluster),
        options=options,
        own_options={name: own_options[name] for name in sorted(own_names)},
    )


def _stored_options(cluster: Cluster, *sections: str) -> dict[str, str]:
    """Return the options in these sections of the mon config database.

    A later section overrides an earlier one.
    """
    options: dict[str, str] = {}
    for section in sections:
        options |= {option.name: option.value for option in cluster.config if option.who == section}
    return options


def zones_with_pools(cluster: Cluster | None) -> list[str]:
    return [
        name.removesuffix(_META_POOL_SUFFIX)
        for name in known.pools(cluster)
        if name.endswith(_META_POOL_SUFFIX)
    ]


def _only_zone(cluster: Cluster) -> str:
    zones = zones_with_pools(cluster)
    return zones[0] if len(zones) == 1 else ""
