"""Plans the gateways of an object store in Kubernetes.

All gateways of a store are replicas of one Deployment, as in Rook. For the plan they are one
daemon, and Kubernetes decides on which nodes they run.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import pod_daemons, takeover
from orchestrator.kinds.daemon_sets import in_pods
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, HostAndDaemon, SetPlan
from orchestrator.kinds.object_stores.rgw import gateway_secrets, options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.sites import Site
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.options import option_values
from orchestrator.shared.well_known import RGW_POD_PORT

RGW = DaemonType.RGW


@dataclass(frozen=True, kw_only=True)
class PodGateways:
    """Plans the gateways of one store in Kubernetes. `Gateways` is the equivalent for hosts.

    - `child`: the CephObjectStore
    - `view`: the facts, together with what an upgrade or a maintenance requires of each daemon
    - `site`: the store's realm, zone group and zone in a multisite setup
    """

    child: Child[ObjectStoreSpec]
    view: View
    site: Site | None = None

    @property
    def spec(self) -> ObjectStoreSpec:
        return self.child.spec

    @property
    def count(self) -> int:
        return max(1, self.spec.gateway.instances)

    @property
    def missing_count(self) -> int:
        """The number of missing gateways.

        All gateways count as missing while the Deployment waits for its first running pod.
        Otherwise the result is 0.
        """
        return self.count if any(self.missing_gateway_reasons()) else 0

    @property
    def _id(self) -> str:
        return pod_gateway_id(self.child.key.name)

    @property
    def all_ids(self) -> set[str]:
        return {self._id}

    @cached_property
    def existing(self) -> tuple[HostAndDaemon, ...]:
        """The existing Deployment as one (host, daemon) pair, or () if there is none."""
        host_and_daemon = pod_daemons.existing_daemons(RGW, self.view).get(self._id)
        return (host_and_daemon,) if host_and_daemon else ()

    @cached_property
    def plan(self) -> SetPlan:
        """The changes to the Deployment, or else an update for changed options in the mons."""
        owner = f"object store {self.child.key.name}"
        wanted = DaemonSet(
            type=RGW,
            owner=owner,
            count=1,
            ids=(self._id,),
            existing=self.existing,
            role_input=self.role_input,
            creation_reason=f"{self.count} wanted for {owner}",
        )
        plan = in_pods.plan(wanted, self.view, self._no_pod_yet_reason)
        plan = replace(plan, blocked=(*plan.blocked, *self._postponed_service_repair()))
        changed_options = [*(name for _, name, _ in self.settings), *self._dropped_options()]
        # New options come with the Deployment, so they wait as long as its change does.
        if plan.to_set_up or plan.later_changes or not changed_options:
            return plan
        return self._with_option_update(plan, changed_options)

    def _postponed_service_repair(self) -> Iterator[Reason]:
        """Yield a reason if suspended gateways are ready, but no Service leads clients to them."""
        for host, gateway in self.existing:  # there is at most one
            suspension = self.view.directive(host, gateway).suspension
            # With `rgw_frontends`, clients may use a Service that the user created.
            is_reachable = gateway.served_ports or options.custom_frontends(self.spec)
            if suspension and gateway.ready_pods and not is_reachable:
                subject = f"{gateway.name} (no port of its Service answers)"
                yield postponed_edits.reason(subject, suspension)

    def _with_option_update(self, plan: SetPlan, changed_options: list[str]) -> SetPlan:
        reason = f"options {', '.join(changed_options)}"
        # Changing options also rewrites the Deployment. So wait while the gateways are suspended,
        # or pinned to their version: only an upgrade may give them a new image.
        for host, gateway in self.existing:  # there is at most one
            if cause := postponed_edits.cause_of(pod_daemons.directive(self.view, host, gateway)):
                postponed = postponed_edits.reason(f"{RGW}.{self._id} ({reason})", cause)
                return replace(plan, blocked=(*plan.blocked, postponed))
        role_input = self.role_input(self._id)
        # An RGW reads some options only at its start. If a former value keeps it from serving, the
        # correction reaches it only in a new pod.
        if not all(gateway.serves for _, gateway in self.existing):
            role_input["object"]["gateway"]["replace_unready_pods"] = True
            reason += "; pods that are not ready start again"
        change = Change(action=Action.UPDATE, subject=Subject(RGW, self._id), reason=reason)
        ansible_host = pod_daemons.ansible_host(self.view)
        update = DaemonChange(change=change, host=ansible_host, role_input=role_input)
        return replace(plan, to_set_up=(update,))

    @cached_property
    def settings(self) -> tuple[tuple[str, str, str], ...]:
        """The options to set in the mon config database, each as (section, name, value)."""
        section = RGW.traits.entity(self._id)  # the gateways' Ceph user, `client.rgw.ID`
        config = self.view.cluster.config if self.view.cluster else ()
        stored = {
            option.name: option.value
            for option in config
            if option.section == section and not option.mask
        }
        return tuple(
            (section, name, value)
            for name, value in options.mon_config_options(self.spec).items()
            if not option_values.are_equivalent(stored.get(name, ""), value)
        )

    @property
    def own_options(self) -> list[str]:
        """The options that the manifest puts into the mons, each as `SECTION/NAME`."""
        section = RGW.traits.entity(self._id)
        return [f"{section}/{name}" for name in options.mon_config_options(self.spec)]

    def _dropped_options(self) -> list[str]:
        """Return the options that we set earlier, and that the manifest no longer has.

        Our config-key entry `GatewayOptions/STORE` lists the former, each as `SECTION/NAME`.
        """
        record = takeover.stored_record(f"GatewayOptions/{self.child.key.name}", self.view.cluster)
        dropped = sorted(set(record.split()) - set(self.own_options))
        return [f"{option.partition('/')[2]} (unset)" for option in dropped]

    def role_input(self, name: str) -> dict[str, Any]:
        """Describe the gateway daemon `name` in the format that the Ansible role `rgw` expects."""
        # All gateways but one must keep running while nodes are drained.
        owner = pod_daemons.describe_owner(self.child, self.spec.gateway, self.count - 1)
        probes = self.spec.health_check.model_dump(mode="json", by_alias=True, exclude_unset=True)
        pods = {
            **owner,
            "settings": {**owner["settings"], **probes},
            "gateway": self._gateway_settings(),
        }
        settings = options.command_line_options(self.child.key, self.spec, self.site)
        return pod_daemons.describe_daemon(RGW, name, settings=settings, object=pods)

    def _gateway_settings(self) -> dict[str, Any]:
        """Return the settings for the Deployment and the Service of the gateways."""
        gateway = self.spec.gateway
        service = gateway.service.model_dump(mode="json", by_alias=True, exclude_unset=True)
        return {
            "instances": self.count,
            "port": gateway.port,
            "secure_port": gateway.secure_port,
            "certificate": options.certificate_secret_name(self.spec),
            "host_network": gateway.host_network,
            "service": service,
            "path": options.health_probe_path(self.spec),
            **{name: value for name, value in self._optional_settings().items() if value},
        }

    def _optional_settings(self) -> dict[str, Any]:
        """Return the settings that only some stores have. The caller drops the empty ones."""
        gateway = self.spec.gateway
        ops_log = None
        if sidecar := gateway.ops_log_sidecar:
            resources = sidecar.resources.model_dump(mode="json", by_alias=True, exclude_unset=True)
            ops_log = {"resources": resources}
        secrets = gateway_secrets.GatewaySecrets(self.child.key.name, self.spec, self.view)
        return {
            "environment": secrets.environment,
            "given_files": secrets.files,
            "mounts": {
                gateway_secrets.mount_path(mount): mount.model_dump(mode="json")["volume_source"]
                for mount in gateway.additional_volume_mounts
            },
            "ops_log": ops_log,
            "tls": options.tls_settings(self.spec) if gateway.secure_port else "",
        }

    @property
    def _no_pod_yet_reason(self) -> Reason:
        text = f"object store {self.child.key.name} has no RGW that serves: "
        text += supervisor.pods_command(self.view.namespace, f"rgw={self.child.key.name}")
        return Reason(code="GatewaysStart", message=text, transient=True)

    def missing_gateway_reasons(self) -> Iterator[Reason]:
        """Yield a reason to wait if the gateways' Deployment exists but no pod runs yet."""
        if not self.plan.to_set_up:
            yield from (
                why for why in self.plan.blocked if why.code == self._no_pod_yet_reason.code
            )


def port_clash_blockers(
    store: Child[ObjectStoreSpec], cluster: CephClusterSpec
) -> Iterator[Reason]:
    """Refuse HTTPS on the port that HTTP has inside of a pod, whatever `gateway.port` says."""
    gateway = store.spec.gateway
    on_host = cluster.network.is_of_hosts if gateway.host_network is None else gateway.host_network
    if gateway.port and gateway.secure_port == RGW_POD_PORT and not on_host:
        text = f"object store {store.key.name}: spec.gateway.securePort is {RGW_POD_PORT}, which "
        text += "HTTP has inside of the pod; choose another port, such as 443"
        yield Reason(code="ObjectStoreImpossible", message=text)
