"""Plans the gateways of a CephNVMeOFGateway. Each gateway has its own Deployment."""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import known, workloads
from orchestrator.kinds.nvmeof import config
from orchestrator.kinds.nvmeof.spec import NvmeofGatewaySpec
from orchestrator.kinds.pools import planning as pools
from orchestrator.model.derived import derived
from orchestrator.model.facts import Facts
from orchestrator.model.names import daemon_letter
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.planning.upgrades import directives
from orchestrator.shared.stored import NVMEOF_IMAGE_OPTION

KIND = "CephNVMeOFGateway"
_MAX_SERVICE_NAME_LENGTH = 63


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephNVMeOFGateways. Outside Kubernetes, each gets only a notice."""
    advice_on_hosts = "the gateway exists only as a container. Clients can map RBD images directly"
    return workloads.plan_each(
        wanted.of(KIND), facts, lambda child: _plan_gateways(child, wanted, facts), advice_on_hosts
    )


def _plan_gateways(child: Child[NvmeofGatewaySpec], wanted: Objects, facts: Facts) -> ObjectPlan:
    if blocked := tuple(_blocking_reasons(child, wanted, facts)):
        return ObjectPlan(blocked=blocked)
    cluster_settings = _cluster_settings(child.spec, wanted, facts)
    entries = [
        workloads.describe(child, _name(child, index), _settings(child, index), cluster_settings)
        for index in range(child.spec.instances)
    ]
    # In an upgrade, no gateway restarts until all mons, mgrs and OSDs run the image's version.
    return workloads.plan(
        child, entries, facts, may_restart=not directives.core_daemons_differ_from_image(facts)
    )


def _name(child: Child[NvmeofGatewaySpec], index: int) -> str:
    return f"rook-ceph-nvmeof-{child.key.name}-{daemon_letter(index)}"


def _blocking_reasons(
    child: Child[NvmeofGatewaySpec], wanted: Objects, facts: Facts
) -> Iterator[Reason]:
    """Yield a reason if the last gateway's name is invalid for a Service, or the pool is missing.

    The reason for the pool is `dangling` if no CephBlockPool describes that pool.
    """
    label = workloads.label(child)
    service = _name(child, child.spec.instances - 1)
    if "." in service or len(service) > _MAX_SERVICE_NAME_LENGTH:
        text = f"{label}: {service} cannot be a Service; choose a short name without dots"
        yield Reason(code="WorkloadImpossible", message=text)
    if child.spec.pool not in known.pools(facts.cluster):
        text = f"{label} waits for the pool {child.spec.pool}; a CephBlockPool makes it"
        dangling = child.spec.pool not in _described_pools(wanted)
        missing = ((pools.KIND, child.spec.pool),)
        yield Reason(
            code="WorkloadWaits", message=text, transient=True, dangling=dangling, missing=missing
        )


@derived
def _described_pools(wanted: Objects) -> frozenset[str]:
    return frozenset(map(pools.pool_name, wanted.of(pools.KIND)))


def _cluster_settings(spec: NvmeofGatewaySpec, wanted: Objects, facts: Facts) -> object:
    """Return the cluster's settings that affect the gateways' pods, for their config hash."""
    cluster = wanted.cluster.spec
    options = facts.cluster.config if facts.cluster else ()
    return (
        cluster.ceph_version.image,
        cluster.ceph_version.image_pull_policy,
        cluster.network.is_of_hosts,
        [
            option.value
            for option in options
            if option.name == NVMEOF_IMAGE_OPTION and not spec.image
        ],
    )


def _settings(child: Child[NvmeofGatewaySpec], index: int) -> dict[str, Any]:
    spec = child.spec
    return {
        "id": str(daemon_letter(index)),
        "image": spec.image,
        "pool": spec.pool,
        "group": spec.group,
        "ports": {name.removesuffix("_port"): port for name, port in spec.ports},
        "host_network": spec.host_network,
        "liveness_probe": _liveness_probe(spec),
        "config": "" if spec.config_map_ref else config.text(_name(child, index), spec),
        "config_map": spec.config_map_ref,
    }


def _liveness_probe(spec: NvmeofGatewaySpec) -> dict[str, Any] | None:
    """Return the fields of the liveness probe that differ from the default probe.

    Return None if there is no probe.
    """
    probe_spec = spec.liveness_probe
    if probe_spec is None or probe_spec.disabled:
        return None
    probe = probe_spec.probe
    return probe.model_dump(mode="json", by_alias=True, exclude_unset=True) if probe else {}
