"""The one entry to the plan: from objects, facts and a run's memory to the ordered steps.

`planning` plans the CephCluster, and `kinds` its pools, filesystems and other resources. This
module says in which order they and the rest take their turns. It changes none of its arguments.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from types import MappingProxyType
from typing import Any

from orchestrator import planning
from orchestrator.addons import planning as addons
from orchestrator.kinds import all_resources as resources
from orchestrator.kinds import leaving, upgrading
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import consent, defects, unreadable_secrets
from orchestrator.model.facts import Facts, StoredIdentity
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Children, Objects
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import (
    CephadmStep,
    ImageStep,
    ObjectPlan,
    PackageStep,
    Plan,
    Reason,
    Step,
)
from orchestrator.planning import (
    budgets,
    gate,
    operations,
    requested_restarts,
    skipped_steps,
    stretch,
)
from orchestrator.planning.handover import from_cephadm, release
from orchestrator.planning.hosts import shared_conf
from orchestrator.planning.moves import consequences, gentle
from orchestrator.planning.packages import conversions, images
from orchestrator.planning.packages.package_plan import PackagePlan, plan_packages
from orchestrator.planning.recovery import census
from orchestrator.planning.retirement import in_service
from orchestrator.planning.skipped_steps import ChangeKey
from orchestrator.planning.upgrades import upgrade_reasons


@dataclass(frozen=True, slots=True)
class Adoption:
    """Try the manifests of `orchestrator adopt`: the resources if there are any, else the cluster.

    Another tool is still in charge, and this plan is never carried out.
    """


@dataclass(frozen=True, slots=True)
class ObjectDeletion:
    """Do nothing but delete `objects`, for `orchestrator delete KIND/NAME`."""

    objects: Children


@dataclass(frozen=True, slots=True)
class Release:
    """Undo the cluster's adoption, for `orchestrator release`."""


@dataclass(frozen=True, slots=True)
class Restarts:
    """Do only the requested restarts. Edits of the manifest wait for `orchestrator run`."""


@dataclass(frozen=True, slots=True)
class Resources:
    """Plan only the resources and the removal of `deleted`, for the operator's lane of them."""

    deleted: Children = ()


@dataclass(slots=True, kw_only=True)
class Memory:
    """What a run knows, and neither the manifests nor the hosts can tell.

    - `mode`: a special task that replaces the normal plan. No status is written for it.
    - `failed_hosts`: hosts that are skipped because a task failed there
    - `given_up`: changes that are not tried again, and why
    - `wiped`: the cluster that this run has begun to wipe. Afterwards the hosts no longer name it.
    - `unusable_image`: why the manifest's image was refused, and the one that runs is used instead
    - `has_budget_loop`: the operator keeps the disruption budgets in a loop of its own
    """

    mode: Adoption | ObjectDeletion | Release | Resources | Restarts | None = None
    failed_hosts: dict[HostName, Failure] = field(default_factory=dict)
    given_up: dict[ChangeKey, str] = field(default_factory=dict)
    wiped: StoredIdentity | None = None
    unusable_image: Reason | None = None
    has_budget_loop: bool = False


def plan(objects: Objects, facts: Facts, memory: Memory) -> Plan:
    """Plan all work. A resource that makes a planner raise is left out, and gets a reason.

    A special task such as a deletion must see all resources, so there the exception stays one.
    """
    try:
        return _plan_all(objects, facts, memory)
    except Exception:
        if memory.mode and not isinstance(memory.mode, Resources):
            raise
        if partial_plan := _plan_without_culprits(objects, facts, memory):
            return partial_plan
        raise


def _plan_without_culprits(objects: Objects, facts: Facts, memory: Memory) -> Plan | None:
    deleted = memory.mode.deleted if isinstance(memory.mode, Resources) else ()
    every = (*objects.children, *deleted)
    of_tenants = {kind.name for kind in CHILDREN if kind.cluster_namespace}

    def plan_only(chosen: Sequence[Child[Any]]) -> Plan:
        keys = {child.key for child in chosen}
        staying = tuple(child for child in objects.children if child.key in keys)
        mode = memory.mode and Resources(tuple(child for child in deleted if child.key in keys))
        return _plan_all(replace(objects, children=staying), facts, replace(memory, mode=mode))

    admins_first = sorted(every, key=lambda child: child.key.kind in of_tenants)
    reasons = {
        child.key: Reason(
            code="ObjectNotReady",
            message=f"{child.key}: {defects.describe(error)}",
            object=child.key,
        )
        for child, error in defects.find_culprits(admins_first, plan_only)
    }
    if not reasons:
        return None
    rest = plan_only([child for child in every if child.key not in reasons])
    failed = {key: ObjectPlan(blocked=(reason,)) for key, reason in reasons.items()}
    blocked = (*rest.blocked, *reasons.values())
    return replace(rest, blocked=blocked, resources={**rest.resources, **failed})


def _plan_all(objects: Objects, facts: Facts, memory: Memory) -> Plan:
    """Plan packages and images first, then the cluster, then its resources."""
    if isinstance(memory.mode, Resources):
        return _plan_resources(objects, with_turns(objects, facts), memory.mode)
    if isinstance(memory.mode, Adoption):
        return _plan_adoption(objects, facts)
    objects = images.with_default_image(objects, facts)
    cluster = objects.cluster
    facts = mark_failed_hosts(facts, memory.failed_hosts)
    if cluster.deleting and facts.identity is None:
        facts = replace(facts, identity=memory.wiped)
    if refused := tuple(_refusals(objects, facts, memory)):
        return Plan(blocked=refused)
    facts = upgrading.mark_daemons(objects, facts)
    packages = _packages(objects, facts, memory)
    facts = packages.predict_facts(facts)
    pulls = _images(objects, facts, memory, held=packages.stops_upgrade)
    facts = in_service.with_turns(conversions.with_turns(pulls.predict_facts(facts)))
    objects = addons.with_options(objects, facts)  # they depend on the version of Ceph
    cluster = objects.cluster

    despite = consent.tolerated_fsids(cluster.annotations)
    whole = planning.propose(
        cluster.spec,
        facts,
        deleting=cluster.deleting,
        despite=despite,
        names_to_lose=consent.names_to_lose(cluster.annotations),
    )
    whole = packages.prepend_to(pulls.prepend_to(whole))
    if not cluster.deleting:
        whole = _with_resources(whole, objects, facts, memory)
    if not (cluster.deleting or memory.mode or memory.has_budget_loop):
        whole = budgets.prepend_to(whole, cluster.spec, facts)
    whole = skipped_steps.drop_failed_steps(whole, memory.given_up)
    whole = gate.admit(whole, cluster.spec, facts)
    return whole if memory.mode else upgrade_reasons.block_if_upgrade_unfinished(whole, facts)


def with_turns(objects: Objects, facts: Facts) -> Facts:
    """Return the facts with what an upgrade or a maintenance asks of each daemon."""
    return in_service.with_turns(upgrading.mark_daemons(objects, facts))


def _plan_adoption(objects: Objects, facts: Facts) -> Plan:
    if objects.children:
        return resources.plan_alone(objects, (), facts, Plan())
    return planning.plan(objects.cluster.spec, facts)


def _plan_resources(objects: Objects, facts: Facts, mode: Resources) -> Plan:
    """The plan has no admin host while the resources must wait for the cluster.

    What holds up the CephCluster's own work does not hold them up.
    """
    spec = objects.cluster.spec
    is_lost = any(census.blank_quorum_reasons(facts))
    if (
        facts.cluster is None
        or is_lost
        or (objects.children and stretch.holds_resources(spec, facts))
    ):
        return Plan()
    cluster_plan = planning.propose(spec, facts, deleting=False, despite=())
    admin_host = cluster_plan.admin_host or next(iter(facts.hosts), None)
    place = Plan(fsid=facts.cluster.fsid, mons=cluster_plan.mons, admin_host=admin_host)
    facts = in_service.without_leavers(facts)
    return gate.admit(resources.plan_alone(objects, mode.deleted, facts, place), spec, facts)


def mark_failed_hosts(facts: Facts, failed: Mapping[HostName, Failure]) -> Facts:
    """Return the facts with the failed hosts as unreachable, so that nothing is done there."""
    hosts = dict(facts.hosts)
    for name in failed.keys() & hosts.keys():
        text = f"it failed in this run: {failed[name].message}"
        hosts[name] = replace(
            hosts[name], reachable=False, error=text, refusal="HostFailed", devices=()
        )
    return replace(facts, hosts=MappingProxyType(hosts)) if failed else facts


def _failures(memory: Memory, *kinds: type[Step]) -> tuple[Reason, ...]:
    texts = dict.fromkeys(why for (kind, _, _), why in memory.given_up.items() if kind in kinds)
    return tuple(Reason(code="StepFailed", message=text) for text in texts)


def _refusals(objects: Objects, facts: Facts, memory: Memory) -> Iterator[Reason]:
    cluster = objects.cluster
    # Without these steps, the rest would fight with cephadm or lack its programs.
    needed = (CephadmStep, ImageStep) if images.must_come_first(facts) else (CephadmStep,)
    yield from _failures(memory, *needed)
    if isinstance(memory.mode, Release):
        if facts.cluster and facts.cluster.move:
            yield gentle.UNFINISHED
        return
    yield from shared_conf.refusals(facts)
    avoided = facts.cluster and facts.cluster.fsid in consent.tolerated_fsids(cluster.annotations)
    if (memory.mode or cluster.deleting or avoided) and from_cephadm.is_in_charge(facts):
        yield from_cephadm.STILL_ON
    elif not (memory.mode or cluster.deleting):
        yield from from_cephadm.refusals(facts)
        yield from images.refusals(cluster.spec, facts)


def _images(objects: Objects, facts: Facts, memory: Memory, *, held: bool) -> images.ImagePlan:
    if objects.cluster.deleting or memory.mode:
        return images.ImagePlan()
    if memory.unusable_image:
        return images.ImagePlan(blocked=(memory.unusable_image,))
    if failed := _failures(memory, ImageStep):
        return replace(images.without_packages(facts), blocked=failed)
    return images.plan_images(objects, facts, held=held)


def _packages(objects: Objects, facts: Facts, memory: Memory) -> PackagePlan:
    failed = _failures(memory, PackageStep)
    if objects.cluster.deleting or memory.mode or facts.platform.has_one_image or failed:
        return PackagePlan()
    if _failures(memory, ImageStep):
        return PackagePlan(stops_upgrade=True)
    return plan_packages(objects, facts)


def _with_resources(cluster_plan: Plan, objects: Objects, facts: Facts, memory: Memory) -> Plan:
    if isinstance(memory.mode, Release):
        return release.plan(cluster_plan, facts, operations.unfinished(objects.cluster.spec, facts))
    facts = in_service.without_leavers(facts)
    if isinstance(memory.mode, ObjectDeletion):
        return leaving.plan_deletion(memory.mode.objects, objects, facts, cluster_plan)
    if isinstance(memory.mode, Restarts):
        blocked = () if facts.cluster and cluster_plan.admin_host else cluster_plan.blocked
        bare = replace(cluster_plan, steps=(), later=(), notices=(), asks=False, blocked=blocked)
        return requested_restarts.add_to_plan(objects.cluster.spec, bare, facts)
    whole = resources.plan(objects, facts, cluster_plan)
    whole = gentle.add_to_plan(objects.cluster, consequences.add_to_plan(whole, facts), facts)
    whole = addons.add_to_plan(whole, objects, facts)
    whole = requested_restarts.add_to_plan(objects.cluster.spec, whole, facts)
    whole = from_cephadm.prepend_to(conversions.add_to_plan(whole, facts), facts)
    unused = unreadable_secrets.notices(whole.blocked, facts)
    whole = replace(whole, notices=(*whole.notices, *unused))
    return leaving.add_not_in_manifest_notices(whole, objects, facts)
