"""Describes the gateways of an object store on hosts, as a set of daemons.

A gateway's `record` is the hash of its configuration, by which later plans detect changes.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds.daemon_sets import on_hosts
from orchestrator.kinds.daemon_sets.on_hosts import HostSet
from orchestrator.kinds.daemon_sets.wanted import DaemonSet, SetPlan, by_resource
from orchestrator.kinds.object_stores.rgw import frontends, gateway_secrets, options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.sites import Site
from orchestrator.model.daemons.resources import DaemonResources
from orchestrator.model.deltas import Description
from orchestrator.model.facts import Daemon, DaemonType, Facts, HeldPort, Host
from orchestrator.model.formats.raw import text_at
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.options import option_values, resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.placement import host_choice
from orchestrator.shared.wording import pluralize

RGW = DaemonType.RGW


@dataclass(frozen=True, kw_only=True)
class Gateways:
    """The gateways that an object store wants. A host runs at most one of each store."""

    store: str
    spec: ObjectStoreSpec
    cluster: CephClusterSpec
    view: View
    ids: tuple[str, ...] = ()
    """The ids of adopted gateways."""
    site: Site | None = None
    """The realm, zone group and zone of a multisite store."""
    settings: tuple[tuple[str, str, str], ...] = ()
    """The gateways' options for the mon config database.

    This is always empty, because gateways on hosts read their options from ceph.conf.
    """

    @property
    def count(self) -> int:
        return max(1, self.spec.gateway.instances)

    @cached_property
    def existing(self) -> tuple[tuple[Host, Daemon], ...]:
        """The store's existing gateways, each with its host."""
        return tuple(existing_gateways(self.store, self.view))

    @property
    def _conf_options(self) -> dict[str, str]:
        return self._sync_override | options.ceph_conf_options(self.store, self.spec, self.site)

    @cached_property
    def _sync_override(self) -> dict[str, str]:
        """The option that overrides `rgw_run_sync_thread=false`, if Rook left that in the mons."""
        config = self.view.cluster.config if self.site and self.view.cluster else ()
        # `RGW.traits.entity(id)` is a gateway's Ceph user and config section: `client.rgw.<id>`.
        return {
            setting.name: "true"
            for setting in config
            if (setting.name, setting.value) == ("rgw_run_sync_thread", "false")
            and belongs_to_store(self.store, setting.section.removeprefix(RGW.traits.entity("")))
        }

    @property
    def _may_add_gateways(self) -> bool:
        """Always true here. The subclass `AdoptedGateways` may forbid new gateways."""
        return True

    @property
    def _ports(self) -> list[HeldPort]:
        return wanted_ports(self.store, self.spec)

    def _port_field(self, port: int) -> str:
        """Return the option or the field of the manifest that sets this port."""
        if options.custom_frontends(self.spec):
            return options.FRONTENDS
        return "spec.gateway.port" if port == self.spec.gateway.port else "spec.gateway.securePort"

    @cached_property
    def on_hosts(self) -> HostSet:
        """The input for the generic planner that places, updates and removes daemons on hosts."""
        wanted = DaemonSet(
            type=RGW,
            owner=f"object store {self.store}",
            count=self.count,
            existing=self.existing,
            role_input=self.role_input,
            creation_reason=(
                f"{self.count} wanted, {pluralize(len(self.existing), 'exists', 'exist')}"
            ),
        )
        return HostSet(
            wanted=wanted,
            view=self.view,
            cluster=self.cluster,
            placement=self.spec.gateway.placement,
            ids_with_cephx_keys=self._ids_with_keys,
            new_ids=self._new_ids,
            adopted_ids=self.ids,
            may_add_daemons=self._may_add_gateways,
            ports=self._ports,
            port_field=self._port_field,
            changed_options=self._changed_options,
        )

    @cached_property
    def plan(self) -> SetPlan:
        """The plan for the daemons. Each removal lists the options to delete from ceph.conf."""
        plan = self.on_hosts.plan
        settings = self._conf_options
        # `plan.to_remove` lists the gateways to remove. `role_input` is the input for the Ansible
        # role.
        surplus = (
            replace(removal, role_input={"id": removal.id, "settings": settings})
            for removal in plan.to_remove
        )
        return replace(plan, to_remove=tuple(surplus))

    @property
    def missing_count(self) -> int:
        """The number of gateways for which no host was found."""
        return self.plan.unplaced_count

    @property
    def all_ids(self) -> set[str]:
        """The ids of all gateways that have a cephx key, exist, or are planned."""
        return {
            *self._ids_with_keys,
            *(daemon.id for _, daemon in self.existing),
            *self.plan.new_daemon_hosts,
        }

    @property
    def _ids_with_keys(self) -> list[str]:
        ids = on_hosts.ids_with_keys(RGW, f"{self.store}.", self.view)
        return [name for name in ids if belongs_to_store(self.store, name)]

    def _new_ids(self, used: Collection[str]) -> list[str]:
        ids = (*used, *self._ids_with_keys)
        used_letters = [
            name.rpartition(".")[2] for name in ids if belongs_to_store(self.store, name)
        ]
        letters = host_choice.next_daemon_ids(len(self.view.hosts), used_letters)
        return [f"{self.store}.{letter}" for letter in letters]

    def _changed_options(self, host: Host, daemon: Daemon) -> list[str]:
        """Return the options in the gateway's section of ceph.conf that must change."""
        old = host.conf.sections.get(RGW.traits.entity(daemon.id), {})
        new = self._conf_options
        names = sorted({*old, *new}) if old else []
        return [
            name
            for name in names
            if not option_values.are_equivalent(old.get(name, ""), new.get(name, "").rstrip("\n"))
        ]

    @cached_property
    def _limits(self) -> DaemonResources:
        wanted_resources = self.spec.gateway.resources
        return resources.read(wanted_resources.limits, wanted_resources.requests)

    def _optional_fields(self, name: str) -> dict[str, Any]:
        """Return the optional parts of a gateway's description: environment, files and mounts."""
        secrets = gateway_secrets.GatewaySecrets(self.store, self.spec, self.view)
        environment = secrets.environment
        if self.spec.gateway.ca_bundle_ref:
            files = options.FILES_ON_HOSTS.replace("$id", f"rgw.{name}")
            environment["CURL_CA_BUNDLE"] = f"{files}{gateway_secrets.AUTHORITIES}"
        mounts = {}
        for mount in self.spec.gateway.additional_volume_mounts:
            if host_path := text_at(mount.volume_source, "hostPath", "path"):
                mounts[gateway_secrets.mount_path(mount)] = host_path
        parts = {"environment": environment, "given_files": secrets.files, "mounts": mounts}
        return {part: value for part, value in parts.items() if value}

    def config_hash(self, name: str) -> str:
        """Return a gateway's config hash, with the settings that a plan shows when it changes."""
        limits = resources.config_hash_fields(self._limits)
        # `hash_with_settings` returns a `Description`: a hash string that also carries the hashed
        # `settings`.
        record = hash_with_settings(
            type=str(RGW),
            id=name,
            settings=self._conf_options,
            **limits,
            **self._optional_fields(name),
        )
        shown_settings = {"port": str(options.http_port(self.spec)), **record.settings}
        if options.has_https_on_hosts(self.spec):
            shown_settings["securePort"] = str(self.spec.gateway.secure_port)
            shown_settings["tls"] = options.tls_settings(self.spec) or "default"
        if not options.custom_frontends(self.spec):  # our default only repeats the above
            shown_settings.pop(options.FRONTENDS, None)
        return Description(record, shown_settings)

    def role_input(self, name: str) -> dict[str, Any]:
        """Return one gateway as input for the Ansible role `rgw`."""
        limits = self._limits.limits
        settings = self._conf_options
        fields: dict[str, Any] = {
            "id": name,
            "record": self.config_hash(name),
            "settings": settings,
        }
        fields |= self._optional_fields(name)
        if ports := [listener.port for listener in self._ports]:
            fields["port"] = ports[0]
            if len(ports) > 1:
                fields["more_ports"] = ports[1:]
        return {**fields, "resources": limits} if limits else fields

    def missing_gateway_reasons(self) -> Iterator[Reason]:
        """Report why gateways are missing or unreachable: too few hosts, or a closed port."""
        yield from self.plan.rejected_host_reasons
        yield from self.plan.notices
        if not self.missing_count:
            return
        text = (
            f"object store {self.store}: {pluralize(self.count, 'RGW is', 'RGWs are')} "
            f"wanted and {pluralize(self.count - self.missing_count, 'has', 'have')} a place, "
            "at most one on a host; add hosts or lower spec.gateway.instances"
        )
        yield Reason(code="GatewayPlacement", message=text)


def wanted_ports(store: str, spec: ObjectStoreSpec) -> list[HeldPort]:
    """Return the ports on which the manifest wants each gateway to listen."""
    endpoints = frontends.endpoints(options.ceph_conf_options(store, spec)[options.FRONTENDS])
    return [HeldPort(port=port, address=address) for port, address, _ in endpoints if port]


def belongs_to_store(store: str, gateway_id: str) -> bool:
    """Return whether the gateway with this id belongs to the object store.

    The id of a gateway is the name of its store, a dot, and one or two letters.
    """
    prefix, _, letters = gateway_id.rpartition(".")
    return prefix == store and 0 < len(letters) <= host_choice.LONGEST_ID and letters.isalpha()


def existing_gateways(store: str, facts: Facts) -> Iterator[tuple[Host, Daemon]]:
    """Yield the store's gateways that have a data directory, run, or have a stored config hash."""
    for host, daemon in by_resource(RGW, ".", facts).get(store, ()):
        exists = daemon.data or daemon.running or daemon.config_hash
        if exists and belongs_to_store(store, daemon.id):
            yield host, daemon
