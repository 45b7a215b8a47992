"""Compares one CephObjectStore with the cluster: its pools, its zone and its gateways."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import known, sites, takeover
from orchestrator.kinds.object_stores import (
    contents,
    shared_pools,
    unbuilt,
    zone_blockers,
    zone_pools,
)
from orchestrator.kinds.object_stores.layouts import StoreLayout
from orchestrator.kinds.object_stores.reported import is_external
from orchestrator.kinds.object_stores.rgw import addresses, apis, foreign_gateways, served, vault
from orchestrator.kinds.object_stores.rgw.adopted_gateways import AdoptedGateways
from orchestrator.kinds.object_stores.rgw.gateway_secrets import GatewaySecrets
from orchestrator.kinds.object_stores.rgw.gateways import Gateways
from orchestrator.kinds.object_stores.rgw.pod_gateways import PodGateways, port_clash_blockers
from orchestrator.kinds.object_stores.s3_users import secrets
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.zone_pools import DATA
from orchestrator.kinds.pools import crush_roots, owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model import adoption, confirmations
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.upgrades import version_checks
from orchestrator.shared.stored import RGW_ROOT_POOL


class ComparedStore:
    """Compares a CephObjectStore with its current state in the cluster.

    `child` is the CephObjectStore, and `wanted` has all resources of the cluster. `view` has the
    facts. If `root` is true, the plan for this store includes the shared pool `.rgw.root`.

    - `adopted_ids`: the ids of gateways that another tool created
    - `site`: the store's realm, zone group and zone, if it uses a CephObjectZone

    `platform.places_daemons` is true in Kubernetes, where the scheduler chooses the nodes.
    """

    def __init__(
        self,
        child: Child[ObjectStoreSpec],
        wanted: Objects,
        view: View,
        *,
        root: bool,
    ) -> None:
        self.name = child.key.name
        self.spec = child.spec
        self._view = view
        self.adopted_ids = (
            () if view.platform.places_daemons else adoption.daemon_ids(child.annotations)
        )
        self._child = child
        self._wanted = wanted
        self.key = child.key
        self.subject = Subject(Noun.OBJECT_STORE, self.name)
        zone = self.spec.zone.name
        self.site = sites.site_of_zone(zone, view.cluster, wanted) if zone else None
        own_pools: Iterator[WantedPool] = iter(()) if zone else self._own_pools(root=root)
        self._has_own_zone = not (zone or self.adopted_ids)
        self._layout = StoreLayout(self.name, self.spec.shared_pools, view.cluster)
        if self.adopted_ids:
            own_pools = _adopted_pools(own_pools, self.spec, view)
        self.wanted_pools = [
            replace(pool, take_over=takeover.is_allowed(child)) for pool in own_pools
        ]
        self.pools_plan = pools.plan_pools(
            self.wanted_pools, view.cluster, crush_roots.root_for_cluster(wanted)
        )
        self._platform = view.platform
        self.gateways = self._gateways(self.spec)
        self.refused_pools: tuple[Reason, ...] = ()
        self._has_pools = all(pool.name in known.pools(view.cluster) for pool in self.wanted_pools)
        if self.pools_plan.blocked and self.gateways.existing and self._has_pools:
            # A refused pool change must not block a store that works.
            self.refused_pools = self.pools_plan.blocked
            self.pools_plan = ObjectPlan()
        self._ignored_fields = self._ignore_newer_fields()
        self.secrets = GatewaySecrets(self.name, self.gateways.spec, view)

    def _gateways(self, spec: ObjectStoreSpec) -> Gateways | PodGateways:
        facts = self._view
        cluster = self._wanted.cluster.spec
        if self._platform.places_daemons:
            return PodGateways(child=replace(self._child, spec=spec), view=facts, site=self.site)
        if self.adopted_ids:
            return AdoptedGateways(
                store=self.name, spec=spec, cluster=cluster, view=facts, ids=self.adopted_ids
            )
        return Gateways(store=self.name, spec=spec, cluster=cluster, view=facts, site=self.site)

    def _ignore_newer_fields(self) -> list[str]:
        """Ignore spec fields that older releases ignored, if applying them would restart gateways.

        So an upgrade of the orchestrator alone restarts nothing. Adopted gateways never get these
        fields. Returns the paths of the ignored fields.

        We recognize a gateway of an older release because no settings are stored with its config
        hash. Those releases refused stores with Vault, so such a store is not affected.
        """
        daemons = [daemon for _, daemon in self.gateways.existing]
        is_from_older_release = bool(daemons) and all(
            daemon.config_hash and not daemon.hashed_settings for daemon in daemons
        )
        # With the take-over annotation, the user allows the restart.
        restart_is_allowed = takeover.is_allowed(self._child) or vault.configured_vaults(self.spec)
        if not self.adopted_ids and (restart_is_allowed or not is_from_older_release):
            return []
        without_newer_fields = self._gateways(
            unbuilt.without_newer_fields(self.spec, self._platform)
        )
        # Apply the newer fields if the gateways change anyway, or if these fields change nothing.
        if not self.adopted_ids and (
            without_newer_fields.plan.changes or not self.gateways.plan.changes
        ):
            return []
        self.gateways = without_newer_fields
        return unbuilt.newer_fields(self.spec, self._platform)

    def _own_pools(self, *, root: bool) -> Iterator[WantedPool]:
        yield from zone_pools.wanted_pools(self.key.kind, self.name, self.spec, root=root)
        if root and shared_pools.metadata_pool(self.spec.shared_pools):
            settings = zone_pools.root_settings(self._wanted, self._view)
            yield zone_pools.metadata_pool(
                RGW_ROOT_POOL, settings, owners.build_tag(self.key.kind, self.name)
            )

    @cached_property
    def blocked(self) -> tuple[Reason, ...]:
        return tuple(self._blocking_reasons())

    def _blocking_reasons(self) -> Iterator[Reason]:
        if is_external(self.spec) or sites.is_external(self.name, self._view.cluster):
            text = f"object store {self.name}: its clients would lose their buckets. Undo the "
            text += "change of spec.gateway.externalRgwEndpoints, or use another name"
            yield Reason(code="ObjectStoreImpossible", message=text)
            return
        # `unbuilt` knows the fields of Rook that we have not implemented.
        if unsupported := list(unbuilt.blocking_reasons(self.name, self.spec, self._platform)):
            yield from unsupported  # the other remedies would lead away from this one
            return
        if self._platform.has_services:
            yield from port_clash_blockers(self._child, self._wanted.cluster.spec)
            if not self.gateways.existing and (why := version_checks.image_refusal(self._view)):
                yield why
        yield from self.pools_plan.blocked
        yield from zone_blockers.find_store_blockers(self._child, self._wanted, self._view)
        # The layout's `as_input` is empty unless the store uses shared pools.
        if self.adopted_ids and (self.spec.zone.name or self._layout.as_input):
            text = f"object store {self.name}: adopted RGWs keep their zone; remove spec."
            text += "zone" if self.spec.zone.name else "sharedPools"
            yield Reason(code="ObjectStoreImpossible", message=text)
        if self._has_own_zone:
            yield from self._own_zone_blockers()
        yield from self.secrets.missing_secret_blockers()
        # A new certificate must have all host names that are served now, except those that the
        # user has given up in an annotation.
        yield from self.secrets.lost_host_name_blockers(
            confirmations.droppable_certificate_names(self._child.annotations)
        )
        if self.gateways.plan.to_set_up:  # an expired certificate must not block new users
            yield from self.secrets.certificate_errors()
        # This blocks only if all gateways are missing. Otherwise `notices` reports it.
        if self.gateways.missing_count >= self.gateways.count:
            yield from self.gateways.missing_gateway_reasons()

    def _own_zone_blockers(self) -> Iterator[Reason]:
        if not self.gateways.existing:
            yield from foreign_gateways.new_realm_blockers(f"object store {self.name}", self._view)
        yield from list(self._layout.refusals()) or zone_blockers.pool_blockers(
            self.subject, "ObjectStoreImpossible", self._child, self._wanted, self._view
        )

    @property
    def changes(self) -> tuple[Change, ...]:
        gateways = map(self.secrets.with_new_certificate, self.gateways.plan.changes)
        return (*self.pools_plan.changes, *self._store_changes(), *gateways)

    @property
    def plain_starts(self) -> tuple[Change, ...]:
        """The starts of stopped gateways with the files that they have, if the edit is refused."""
        plan = self.gateways.plan
        is_refused = self.blocked or plan.has_port_conflict
        # A gateway would create missing pools with its own settings, and fails without its zone.
        is_whole = self._has_pools and not self._missing_zone_parts()
        return plan.plain_starts if is_refused and is_whole else ()

    def _store_changes(self) -> Iterator[Change]:
        # `all_ids` also has the gateways of which only the cephx key is known.
        on_unreachable_hosts = bool(self.gateways.all_ids) and not self.gateways.plan.changes
        if not (self.gateways.existing or on_unreachable_hosts):
            gateway = self.spec.gateway
            reason = f"served on port {gateway.port or gateway.secure_port}"
            yield Change(action=Action.CREATE, subject=self.subject, reason=reason)
        elif self.site and not sites.site_of_store(self.name, self._view.cluster):
            reason = f"it serves the zone {self.site.zone}, and the mons have no record of that"
            yield Change(action=Action.UPDATE, subject=self.subject, reason=reason)
        elif missing_parts := self._missing_zone_parts():
            reason = (
                f"Ceph lacks its {' and its '.join(missing_parts)}, so no RGW could start again"
            )
            yield Change(action=Action.REPAIR, subject=self.subject, reason=reason)
        elif self._has_own_zone and (reason := self._layout.difference()):
            yield Change(action=Action.UPDATE, subject=self.subject, reason=reason)
        elif names := self.secrets.differences(self.gateways.all_ids):
            reason = f"options from Secrets: {', '.join(names)}"
            yield Change(action=Action.UPDATE, subject=self.subject, reason=reason)

    def _missing_zone_parts(self) -> list[str]:
        names = self._view.cluster.object_stores.names if self._view.cluster else None
        if names is None or not self._has_own_zone:
            return []
        return [
            part for part in ("realm", "zone group", "zone") if f"{part} {self.name}" not in names
        ]

    @property
    def awaits_service(self) -> bool:
        """Whether the store is in Kubernetes, and no port of its Service answers.

        Without a cluster the plan is only a preview, which must show the mistakes of users too.
        """
        if not self._platform.has_services or self._view.cluster is None:
            return False
        return served.store_in_pods(self._child, self._view) is None

    @property
    def is_rolled_out(self) -> bool:
        """Whether all gateways serve, with the configuration of the manifest."""
        plan = self.gateways.plan
        all_serve = all(gateway.serves for _, gateway in self.gateways.existing)
        return all_serve and not (plan.to_set_up or plan.later_changes or plan.blocked)

    @property
    def endpoints(self) -> list[str] | None:
        """The URLs at which other zones reach the gateways. None if they are not certain yet."""
        if isinstance(self.gateways, PodGateways):
            if served.awaits_https(self._child, self._view):
                return None
            return [secrets.endpoint(served.store_for_clients(self._child, self._view))]
        if advertised := addresses.advertised_url(self.spec):
            return [advertised]
        urls = [
            served.listener(host, gateway, self.spec).url
            for host, gateway in self.gateways.existing
        ]
        urls += [
            addresses.gateway_url(host, self.spec)
            for host in self.gateways.plan.new_daemon_hosts.values()
        ]
        # The list is uncertain if a gateway may be on an unreachable host, or cannot get
        # the ports of the manifest.
        return (
            None
            if self.gateways.plan.unreachable_ids or self.gateways.plan.has_port_conflict
            else urls
        )

    @property
    def notices(self) -> Iterator[Reason]:
        yield from apis.store_notices(self._child, self._view)
        if self.is_rolled_out and not any(self.secrets.certificate_errors()):
            gateways = (gateway for _, gateway in self.gateways.existing)
            yield from self.secrets.former_certificate_notices(gateways)
        if https_ports := served.ending_https_ports(self._child, self.gateways.existing):
            missing = "sslCertificateRef" if self.spec.gateway.secure_port else "securePort"
            text = f"object store {self.name} has no `gateway.{missing}`, so its RGWs stop "
            text += f"serving HTTPS on port {min(https_ports)} when they get this edit"
            yield Reason(code="HttpsEnds", message=text)
        yield from self.pools_plan.notices
        if self._ignored_fields:
            text = f"object store {self.name}: its RGWs keep their settings for "
            text += f"{', '.join(self._ignored_fields)}"
            text += (
                ", because they are adopted; change them there by hand"
                if self.adopted_ids
                else " until their next change or upgrade. To restart them now, add the annotation "
                f"`{takeover.ANNOTATION}: {takeover.CONFIRMATION}`"
            )
            yield Reason(code="ObjectStoreIncomplete", message=text)
        yield from contents.unread_notices(self.name, self._view)
        yield from unbuilt.ignored_field_notices(self.name, self.spec, self._platform)
        if self.gateways.missing_count < self.gateways.count:
            yield from self.gateways.missing_gateway_reasons()

    @property
    def secret_settings(self) -> dict[str, dict[str, Any]]:
        return self.secrets.settings(self.gateways.all_ids)

    @property
    def entry(self) -> dict[str, Any]:
        """The store as input for the Ansible module `ceph_object_store`."""
        entry: dict[str, Any] = {"name": self.name}
        if isinstance(self.gateways, PodGateways):
            entry["gateway_options"] = self.gateways.own_options
        if self.secrets.differences(self.gateways.all_ids):
            entry["hidden_options"] = list(self.secret_settings)
        if self.site:
            return entry | self.site.as_input
        entry |= {
            "pools": [RGW_ROOT_POOL, *zone_blockers.needed_pools(self._child)],
            **self._layout.as_input,
        }
        return {**entry, "default": True} if self.spec.default_realm else entry


def _adopted_pools(
    own_pools: Iterator[WantedPool], spec: ObjectStoreSpec, facts: Facts
) -> Iterator[WantedPool]:
    """Yield the existing pools of an adopted object store.

    These pools get only the settings in the manifest, without our default for `pg_num_min`.
    """
    existing = known.pools(facts.cluster)
    for pool in own_pools:
        if pool.name in existing:
            yield pool if pool.name.endswith(DATA) else replace(pool, spec=spec.metadata_pool)
