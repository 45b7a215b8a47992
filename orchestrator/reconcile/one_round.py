"""One round: gather facts, plan, run the first step, and write the status.

A round needs nothing from earlier rounds except cached facts. If the cache is empty, the round
gathers the facts again. The caller decides when the next round starts.

`cluster` is the CephCluster resource. `facts.cluster` is what the mons report, or None if they did
not answer. `plan.first` is the plan's first step, or None.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Protocol

from orchestrator import planning, status
from orchestrator.ansible import locking
from orchestrator.ansible.arguments import variables
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.results import facts as answers
from orchestrator.ansible.results.facts import Member
from orchestrator.kinds import replicated
from orchestrator.model import certificates
from orchestrator.model.daemons import overview
from orchestrator.model.descriptions import Applied
from orchestrator.model.disks import pace, refused_restarts
from orchestrator.model.facts import Cluster, Facts, FactsQuery, Lock, Restarts, StoredIdentity
from orchestrator.model.formats.times import timestamp
from orchestrator.model.mons import mon_outages
from orchestrator.model.names import ClusterKey, Fsid, HostName
from orchestrator.model.objects import Children, Objects
from orchestrator.model.outcome import Outcome
from orchestrator.model.owner import Owner
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    WAITS_ON_TERMS,
    CleanupStep,
    CreationStep,
    MonStep,
    OsdStep,
    Plan,
    Reason,
    Step,
)
from orchestrator.model.spec import CephCluster
from orchestrator.model.view import View
from orchestrator.planning import operations
from orchestrator.planning.decommissioning import rebuilds
from orchestrator.planning.moves import consequences, survived
from orchestrator.reconcile import fresh_facts, planner, records, start_checks, views
from orchestrator.reconcile.forecast_answers import with_forecast
from orchestrator.reconcile.planner import Memory, Release
from orchestrator.status.condition_times import Condition
from orchestrator.stores import IdentityStore, SpecSource, StatusSink


class Ansible(Protocol):
    """The Ansible operations that a round uses.

    `members` lists the inventory's hosts, `observe` gathers facts, `apply` runs a step, and
    `release` releases the cluster lock.
    """

    def members(self) -> tuple[Member, ...]: ...

    def observe(self, query: FactsQuery = ...) -> Outcome: ...

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome: ...

    def release(self, variables: Variables) -> Outcome: ...


@dataclass(slots=True, kw_only=True)
class Cache:
    """What one round keeps for the next. Losing it only costs time.

    - `gathered_at`: when facts were last gathered
    - `ages`: when each host was last asked for its facts
    - `expired`: facts that may be used again once Ceph and the given hosts have been asked anew
    - `pending_restarts`: the OSDs that must restart; the next fact gathering checks ok-to-stop for
      them
    - `restarts_refused_since`: when Ceph began to refuse all OSD restarts
    - `held_locks`: the Ansible variables for releasing the cluster lock, while we hold that lock
    - `has_run_step`: whether a step got past the cluster lock, and so may have changed something
    """

    facts: dict[ClusterKey, Facts] = field(default_factory=dict)
    gathered_at: datetime | None = None
    ages: fresh_facts.Ages = field(default_factory=fresh_facts.Ages)
    expired: dict[ClusterKey, tuple[Facts, Collection[HostName]]] = field(default_factory=dict)
    pending_restarts: dict[ClusterKey, Restarts] = field(default_factory=dict)
    restarts_refused_since: dict[ClusterKey, datetime | None] = field(default_factory=dict)
    held_locks: dict[ClusterKey, Variables] = field(default_factory=dict)
    has_run_step: bool = False


@dataclass(slots=True, kw_only=True)
class Dependencies:
    """The dependencies of a round, such as the stores, Ansible and the clock.

    Unit tests replace them. All that a round changes is in `memory` and `cache`.

    - `children`: returns the other resources of a cluster, such as its pools
    - `identities`: stores the fsid of each cluster
    - `owner`: who we are as the holder of the cluster lock, and for how many seconds it is valid
    - `at_work`: returns a context manager. While it is open, rounds reuse what
      Ansible has prepared, such as pods.
    - `ask_start_blockers`: asks Kubernetes whether the next pods of daemons will start
    - `review`: may hold back steps of each plan, for example until the user has confirmed them
    - `keeps_records`: whether the mons get the entries of `records.py`
    - `remember_seen`: stores `memory.seen_descriptions` for the next run
    - `thorough`: each fact gathering also reads the facts that are normally read only occasionally
    """

    specs: SpecSource
    children: Callable[[CephCluster], Children] = lambda _cluster: ()
    has_all_children: bool = False  # False in the operator: another thread reconciles resources
    statuses: StatusSink
    identities: IdentityStore
    ansible: Ansible
    now: Callable[[], datetime]
    owner: Owner
    on_step: Callable[[Plan, Step], None] = lambda _plan, _step: None
    on_result: Callable[["Result"], None] = lambda _result: None
    on_wait: Callable[[Reason], None] = lambda _reason: None
    pause: Callable[[float], None] = lambda _seconds: None
    at_work: Callable[[], AbstractContextManager[None]] = nullcontext
    ask_start_blockers: start_checks.Ask = lambda _question: {}
    review: Callable[[Plan], Plan] = lambda plan: plan
    keeps_records: bool = False
    remember_seen: Callable[[Mapping[str, Applied]], None] = lambda _seen: None
    thorough: bool = False
    memory: Memory = field(default_factory=Memory)
    cache: Cache = field(default_factory=Cache)


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """The result of a round. Its `plan` has the work that still remains.

    The flag `is_planned_again` means that the step succeeded, but the same work is needed again.
    """

    plan: Plan
    facts: Facts | None = None
    step: Step | None = None
    outcome: Outcome | None = None
    is_planned_again: bool = False

    @property
    def failed(self) -> bool:
        return self.outcome is not None and not self.outcome.ok

    @property
    def only_waits_on_terms(self) -> bool:
        """Whether all is done, except what waits for the admin's approval, hours or limit."""
        codes = {reason.code for reason in self.plan.causes}
        return bool(codes) and codes <= WAITS_ON_TERMS and not (self.failed or self.plan.steps)


GONE = Result(plan=Plan())
"""The result of a round whose CephCluster no longer exists."""

MAX_FACTS_AGE = timedelta(seconds=10)
ELECTION_ATTEMPTS = 5
ELECTION_PAUSE_SECONDS = 1.0


def reconcile(key: ClusterKey, dependencies: Dependencies) -> Result:
    """Gather facts if none are cached, plan, run the first step, and write the status."""
    cluster = dependencies.specs.get(key)
    if cluster is None:
        return GONE
    facts, gathering = get_or_gather_facts(key, dependencies, cluster)
    if gathering and (gathering.canceled or failed_before_any_result(gathering)):
        return _end_failed_round(cluster, dependencies, gathering)
    facts, plan = compute_plan(cluster, dependencies, facts)
    asked_again = set[HostName]()
    while old_hosts := _too_old_for_first_step(dependencies, plan, facts) - asked_again:
        asked_again |= old_hosts
        expire_facts(key, dependencies, old_hosts)
        facts, gathering = get_or_gather_facts(key, dependencies, cluster)
        if gathering and (gathering.canceled or failed_before_any_result(gathering)):
            return _end_failed_round(cluster, dependencies, gathering)
        facts, plan = compute_plan(cluster, dependencies, facts)
    recorded = _store_records(cluster, dependencies, plan, facts)
    if plan.approvals and recorded is not facts:
        recorded, plan = compute_plan(cluster, dependencies, recorded)
    facts, plan = recorded, planning.locks.block_if_locked(plan, recorded)
    if plan.first is None:
        if not any(reason.transient for reason in plan.blocked):
            dependencies.memory.is_new_cluster = False  # its creation has ended
        # A run that died may have left our lock behind. Remember it, so that `release_lock`
        # releases it although no step runs.
        if (
            gathering
            and plan.converged
            and (leftover_lock := locking.leftover_lock_variables(plan, facts, dependencies.owner))
        ):
            dependencies.cache.held_locks[key] = locking.merge_locked_hosts(
                leftover_lock, dependencies.cache.held_locks.get(key)
            )
        return _finish_round(cluster, dependencies, Result(plan=plan, facts=facts))
    return _run_first_step(cluster, dependencies, plan, facts)


def _store_records(
    cluster: CephCluster, dependencies: Dependencies, plan: Plan, facts: Facts
) -> Facts:
    """Write what the mons must remember about the manifests, and return the facts with that.

    After a failure, the next round tries again.
    """
    is_locked_out = any(planning.locks.foreign_lock_reasons(facts))
    if is_locked_out or not (
        dependencies.keeps_records and plan.admin_host and facts.requests.are_known
    ):
        return facts
    memory = dependencies.memory
    own_records = records.Records(_objects(cluster, dependencies), facts, memory)
    entries = own_records.missing(plan, writer(dependencies, plan))
    if entries and dependencies.ansible.apply(variables.for_requests(plan.layout, entries)).ok:
        facts = dependencies.cache.facts[cluster.key] = records.with_entries(facts, entries)
    if memory.seen_descriptions is not None:
        seen = {**memory.seen_descriptions, **own_records.matching(facts.requests.applied)}
        if seen != memory.seen_descriptions:
            memory.seen_descriptions = seen
            dependencies.remember_seen(seen)
    return facts


def writer(dependencies: Dependencies, plan: Plan) -> Applied:
    """Return who writes to which cluster now."""
    return Applied(
        fsid=str(plan.fsid), by=dependencies.owner.name, at=timestamp(dependencies.now())
    )


def _too_old_for_first_step(dependencies: Dependencies, plan: Plan, facts: Facts) -> set[HostName]:
    if plan.first is None or not fresh_facts.is_large(facts):
        return set()
    return fresh_facts.too_old_for_first_step(
        plan, facts, dependencies.cache.ages, dependencies.now()
    )


def refresh_status(key: ClusterKey, dependencies: Dependencies) -> Outcome | None:
    """Gather facts and update the status. Nothing is changed on the hosts.

    Returns the outcome of the Ansible run, or None if the facts were cached.
    """
    cluster = dependencies.specs.get(key)
    facts, gathering = get_or_gather_facts(key, dependencies, cluster)
    if cluster and not (gathering and (gathering.canceled or failed_before_any_result(gathering))):
        facts, plan = compute_plan(cluster, dependencies, facts)
        plan = planning.locks.block_if_locked(plan, facts)
        previous = dependencies.statuses.get(key)
        condition = status.refresh_condition(plan, previous, deleting=cluster.deleting)
        _write_status(cluster, dependencies, facts, condition, plan)
    return gathering


def compute_plan(
    cluster: CephCluster, dependencies: Dependencies, facts: Facts, *, all_steps: bool = False
) -> tuple[Facts, Plan]:
    """Compute the plan, and return `(facts, plan)`. The facts may have been refreshed.

    If OSDs must restart, we ask Ceph which of them may stop. By default we ask only when the
    restarts are the next step. With `all_steps=True` we always ask, so that the plan shows all
    steps.

    Planning does no I/O, so a plan may name what it still needs to know: the available packages
    (`package_queries`), an answer of ok-to-stop (`needs_ok_to_stop`), or a forecast of the data
    movement that its changes (`map_edits`) cause. We fetch each of these, and plan again. Last,
    `start_checks` asks Kubernetes whether the next pods of daemons will start.
    """
    plan = _plan(cluster, dependencies, facts)
    if plan.package_queries:
        facts = dependencies.cache.facts[cluster.key] = _with_offers(dependencies, facts, plan)
        plan = _plan(cluster, dependencies, facts)
    if plan.needs_ok_to_stop and (all_steps or _are_restarts_next(plan)):
        facts, plan = _replan_after_ok_to_stop(cluster, dependencies, facts, plan)
    if consequences.needs_forecast(plan, facts, all_steps=all_steps):
        cluster_with_forecast = ask(dependencies, consequences.forecast_request(plan))
        facts = dependencies.cache.facts[cluster.key] = with_forecast(
            facts, plan.map_edits, cluster_with_forecast
        )
        plan = _plan(cluster, dependencies, facts)
        if plan.needs_ok_to_stop and _are_restarts_next(plan):  # the earlier steps are blocked
            fresh, _ = _replan_after_ok_to_stop(cluster, dependencies, facts, plan)
            # The fresh facts lack the forecast, so add it again for the same edits.
            asked_edits = plan.forecast.asked if plan.forecast else ()
            facts = with_forecast(fresh, asked_edits, cluster_with_forecast)
            plan = _plan(cluster, dependencies, facts)
    plan_again = partial(_plan, cluster, dependencies)
    return start_checks.plan_with_answers(
        facts, plan, plan_again, dependencies.ask_start_blockers, all_steps=all_steps
    )


def _with_offers(dependencies: Dependencies, facts: Facts, plan: Plan) -> Facts:
    """Return the facts with the hosts' answers to the plan's questions about packages."""
    queries = plan.package_queries
    outcome = dependencies.ansible.apply(variables.for_package_queries(queries), check=True)
    return answers.with_offers(facts, queries, outcome)


def _are_restarts_next(plan: Plan) -> bool:
    """Return whether the plan has no step that comes before a rolling restart of OSDs."""
    return plan.first is None or plan.first.phase > Phase.OSD_RESTARTS


def _replan_after_ok_to_stop(
    cluster: CephCluster, dependencies: Dependencies, facts: Facts, plan: Plan
) -> tuple[Facts, Plan]:
    """Gather facts again, now with `ceph osd ok-to-stop` for the pending restarts, and plan."""
    query = _facts_query(cluster.key, dependencies, cluster)
    if fresh_facts.is_large(facts):
        fresh, outcome = _gather_from_some(
            dependencies, query, facts, fresh_facts.awaited(plan, facts)
        )
        if outcome.canceled:
            return facts, plan
        if fresh.cluster:
            fresh = _complete_and_cache_facts(cluster.key, dependencies, fresh)
            return fresh, _plan(cluster, dependencies, fresh)
    members, outcome = _gather_facts(dependencies, query)
    if outcome.canceled or failed_before_any_result(outcome):
        return facts, plan
    facts = answers.update_facts(answers.with_members(facts, members), outcome)
    facts = _complete_and_cache_facts(cluster.key, dependencies, facts)
    return facts, _plan(cluster, dependencies, facts)


def ask(dependencies: Dependencies, question: Mapping[str, Any]) -> Cluster | None:
    """Ask Ceph where data would be placed, and return the cluster's facts with the answer."""
    query = FactsQuery(placement_question=question)
    return answers.reported_cluster_state(dependencies.ansible.observe(query))


def _plan(cluster: CephCluster, dependencies: Dependencies, facts: Facts) -> Plan:
    """Run the planner, cache the pending OSD restarts, and have the plan reviewed."""
    dependencies.memory.now = dependencies.now()
    plan = planner.plan(_objects(cluster, dependencies), facts, dependencies.memory)
    if plan.restarts is not None:
        dependencies.cache.pending_restarts[cluster.key] = plan.restarts
        if not plan.needs_ok_to_stop:
            _record_restart_refusal(cluster.key, dependencies, plan.restarts)
    return dependencies.review(plan)


def plan_for_predicted_facts(
    cluster: CephCluster, dependencies: Dependencies, facts: Facts
) -> Plan:
    """Compute the plan for facts that are expected after a change, as a preview."""
    plan = planner.plan(_objects(cluster, dependencies), facts, dependencies.memory)
    if plan.package_queries:  # such as for a host whose maintenance ends
        facts = _with_offers(dependencies, facts, plan)
        plan = planner.plan(_objects(cluster, dependencies), facts, dependencies.memory)
    if consequences.needs_forecast(plan, facts, all_steps=True):
        facts = with_forecast(
            facts, plan.map_edits, ask(dependencies, consequences.forecast_request(plan))
        )
        plan = planner.plan(_objects(cluster, dependencies), facts, dependencies.memory)
    return dependencies.review(plan)


def _objects(cluster: CephCluster, dependencies: Dependencies) -> Objects:
    return Objects(
        cluster=cluster, children=() if cluster.deleting else dependencies.children(cluster)
    )


def _record_restart_refusal(
    key: ClusterKey, dependencies: Dependencies, restarts: Restarts
) -> None:
    """Record when Ceph began to refuse all OSD restarts.

    The time is cleared when Ceph allows a restart, or when no OSD needs a restart.
    """
    if not restarts.refused:
        dependencies.cache.restarts_refused_since[key] = None
    elif not dependencies.cache.restarts_refused_since.get(key):
        dependencies.cache.restarts_refused_since[key] = dependencies.now()


def _pending_restarts(key: ClusterKey, dependencies: Dependencies) -> Restarts:
    """Return the OSDs that must restart, and how long Ceph has been refusing all restarts."""
    if key not in dependencies.cache.restarts_refused_since:
        dependencies.cache.restarts_refused_since[key] = refused_restarts.read_refused_since(
            dependencies.statuses.get(key)
        )
    since = dependencies.cache.restarts_refused_since[key]
    seconds = (dependencies.now() - since).total_seconds() if since else 0.0
    return replace(
        dependencies.cache.pending_restarts.get(key, Restarts()), refused_seconds=seconds
    )


def dry_run(key: ClusterKey, dependencies: Dependencies) -> Iterator[tuple[Plan, Step, Outcome]]:
    """Do a dry run: run each step in Ansible's check mode. Nothing is changed or stored.

    Earlier steps are not really applied, so a later step may report only a part of its changes.
    """
    cluster = dependencies.specs.get(key)
    if cluster is None:
        return
    facts, plan = compute_plan(
        cluster, dependencies, get_or_gather_facts(key, dependencies, cluster)[0], all_steps=True
    )
    for step in plan.steps:
        dependencies.on_step(plan, step)
        step_variables = variables.for_step(step, facts, step.fsid or Fsid(""))
        outcome = dependencies.ansible.apply(step_variables, check=True)
        yield plan, step, outcome
        if outcome.canceled:
            return


def failed_before_any_result(outcome: Outcome) -> bool:
    """Return whether Ansible itself failed before it got a result from any host.

    "Host unreachable" counts as a result.
    """
    return not outcome.ok and not outcome.reports and not outcome.unreachable


def get_or_gather_facts(
    key: ClusterKey, dependencies: Dependencies, cluster: CephCluster | None
) -> tuple[Facts, Outcome | None]:
    """Return the cluster's facts, and the outcome of the Ansible run that gathered them.

    The outcome is None if the facts were cached. After `expire_facts`, only some hosts are asked,
    unless none of them can report Ceph's state.

    During a mon election, Ceph cannot answer and the plan would be incomplete. The facts are then
    gathered again, up to a few times. OSD sizes are gathered only if the spec needs them.
    """
    cached, expired = dependencies.cache.facts.get(key), dependencies.cache.expired.pop(key, None)
    if cached is not None:
        return cached, None
    if expired:
        facts, outcome = _gather_from_some(
            dependencies, _facts_query(key, dependencies, cluster), *expired
        )
        if outcome.canceled:
            return facts, outcome
        if facts.cluster:
            return _complete_and_cache_facts(key, dependencies, facts), outcome
    for _ in range(ELECTION_ATTEMPTS):
        members, outcome = _gather_facts(dependencies, _facts_query(key, dependencies, cluster))
        facts = answers.build_facts(members, outcome)
        if outcome.canceled or not planning.electing(facts):
            break
        dependencies.pause(ELECTION_PAUSE_SECONDS)
    return _complete_and_cache_facts(key, dependencies, facts), outcome


def expire_facts(key: ClusterKey, dependencies: Dependencies, hosts: Collection[HostName]) -> None:
    """Drop the cached facts, because Ceph's state or that of these hosts may have changed.

    In a large cluster, the facts of most other hosts will be used again (see `fresh_facts`).
    """
    facts = dependencies.cache.facts.pop(key, None)
    if facts and fresh_facts.is_large(facts):
        dependencies.cache.expired[key] = (facts, hosts)
    elif facts is None and key in dependencies.cache.expired:
        facts, earlier_hosts = dependencies.cache.expired[key]
        dependencies.cache.expired[key] = (facts, {*earlier_hosts, *hosts})


def expire_old_facts(
    key: ClusterKey, dependencies: Dependencies, also: Collection[HostName] = ()
) -> bool:
    """Expire the facts that are too old for a command's result. Return whether there are any.

    If there are, the hosts in `also` are asked again too.
    """
    facts = dependencies.cache.facts.get(key)
    if facts is None or not fresh_facts.is_large(facts):
        return False
    if old_hosts := fresh_facts.too_old_for_result(
        facts, dependencies.cache.ages, dependencies.now()
    ):
        expire_facts(key, dependencies, {*old_hosts, *also})
    return bool(old_hosts)


def cache_facts_after(
    key: ClusterKey, dependencies: Dependencies, facts: Facts, outcome: Outcome
) -> Facts:
    """Update `facts` with what the hosts reported at the end of a step, and cache them."""
    dependencies.cache.ages.note(outcome.reports, outcome, dependencies.now())
    if not facts.platform.has_inventory:  # a node may have been cordoned or tainted meanwhile
        facts = answers.with_members(facts, dependencies.ansible.members())
    return _complete_and_cache_facts(key, dependencies, answers.update_facts(facts, outcome))


def _gather_from_some(
    dependencies: Dependencies, query: FactsQuery, facts: Facts, hosts: Collection[HostName]
) -> tuple[Facts, Outcome]:
    """Gather facts from `hosts` and the hosts of the mons, and return the updated `facts`.

    If Ceph's answer contradicts the facts of other hosts, these are asked too. The result's
    `cluster` is None if no host has reported Ceph's state.
    """
    wanted = {*hosts, *fresh_facts.always_asked(facts)}
    while True:
        asked = tuple(name for name in facts.hosts if name in wanted)
        outcome = dependencies.ansible.observe(replace(query, only_hosts=asked))
        dependencies.cache.ages.note(asked, outcome, dependencies.now())
        facts = answers.with_answers_of(facts, asked, outcome)
        contradicted = fresh_facts.contradicted(facts)
        if outcome.canceled or contradicted <= wanted:
            return facts, outcome
        wanted |= contradicted


def _facts_query(
    key: ClusterKey, dependencies: Dependencies, cluster: CephCluster | None
) -> FactsQuery:
    sizes = cluster is not None and cluster.spec.storage.allow_osd_crush_weight_update
    restarts = dependencies.cache.pending_restarts.get(key, Restarts())
    return replace(restarts.query, osd_sizes=sizes, thorough=dependencies.thorough)


def _gather_facts(
    dependencies: Dependencies, query: FactsQuery
) -> tuple[tuple[Member, ...], Outcome]:
    """Return the inventory's hosts, and the outcome of gathering their facts.

    Facts are gathered first, because that Ansible run also lists the hosts.
    """
    outcome = dependencies.ansible.observe(query)
    members = dependencies.ansible.members()
    dependencies.cache.ages.note((member.name for member in members), outcome, dependencies.now())
    return members, outcome


def _complete_and_cache_facts(key: ClusterKey, dependencies: Dependencies, facts: Facts) -> Facts:
    """Complete the facts with stored state, such as the cluster's identity, and cache them.

    If the mons have a quorum, this also records that the cluster with this fsid now exists.
    """
    if facts.cluster and facts.cluster.quorum_names:
        stored = dependencies.identities.remembered(key)
        if stored is None or stored.fsid == facts.cluster.fsid:
            dependencies.identities.establish(key, facts.cluster.fsid)
    previous = dependencies.statuses.get(key)
    facts = replace(
        facts,
        identity=dependencies.identities.remembered(key),
        owner=dependencies.owner.id,
        start_blockers={},
        namespace=key.namespace,
        cephx_status=previous.get("cephx") or {},
        pace=pace.average_recovery_rate(facts.cluster, previous),
        restarts=_pending_restarts(key, dependencies),
        outages=mon_outages.measure_outages(
            facts.cluster, previous.get("mon") or {}, dependencies.now()
        ),
    )
    dependencies.cache.facts[key] = facts
    dependencies.cache.gathered_at = dependencies.now()
    return facts


def _run_first_step(
    cluster: CephCluster, dependencies: Dependencies, plan: Plan, facts: Facts
) -> Result:
    """Run the plan's first step under the cluster lock, then plan again and write the status."""
    step = plan.steps[0]
    dependencies.on_step(plan, step)
    condition = status.running_step_condition(step, deleting=cluster.deleting)
    _write_status(cluster, dependencies, facts, condition, plan)
    # The step erases the cluster's identity from the hosts, so remember it for the rest of the run.
    if isinstance(step, CleanupStep) and step.destroy and step.fsid:
        dependencies.memory.wiped_identity = StoredIdentity(fsid=step.fsid, established=True)
    step_variables = _first_step_variables(cluster.key, dependencies, plan, facts)
    outcome = dependencies.ansible.apply(step_variables)
    _record_lock_state(cluster.key, dependencies, step_variables, outcome)
    dependencies.cache.has_run_step |= not outcome.foreign_lock
    if outcome.foreign_lock:  # another orchestrator holds the cluster lock
        if facts.identity is None and not outcome.canceled:
            dependencies.identities.forget(cluster.key)  # this cluster was not created
        return _end_round_locked_out(
            cluster, dependencies, plan, step_variables, outcome.foreign_lock
        )
    if outcome.ok_to_stop_refusal and not outcome.canceled:
        return _end_round_refused(cluster, dependencies, plan, outcome.ok_to_stop_refusal)
    if not outcome.ok:
        failed = _end_failed_round(cluster, dependencies, outcome, step)
        # No new plan may follow. What only needed time may have passed, but a refusal stands.
        lasting = tuple(why for why in plan.blocked if not why.transient)
        return replace(failed, plan=replace(failed.plan, blocked=lasting))
    if isinstance(step, OsdStep) and any(host.restarts for host in step.hosts):
        dependencies.cache.restarts_refused_since[cluster.key] = (
            None  # the waiting time starts again for each OSD
        )
    facts = cache_facts_after(cluster.key, dependencies, facts, outcome)
    after = planning.locks.block_if_locked(_plan(cluster, dependencies, facts), facts)
    facts = _store_records(cluster, dependencies, after, facts)  # a new cluster had no mons before
    dependencies.memory.is_new_cluster &= not after.converged
    result = Result(plan=after, facts=facts, step=step, outcome=outcome)
    return _finish_round(cluster, dependencies, result)


def _first_step_variables(
    key: ClusterKey, dependencies: Dependencies, plan: Plan, facts: Facts
) -> Variables:
    """Return the first step's Ansible variables. For a new cluster, also store its fsid."""
    step = plan.steps[0]
    creates_cluster = isinstance(step, CreationStep) or (
        isinstance(step, MonStep) and step.new_cluster
    )
    dependencies.memory.is_new_cluster |= creates_cluster
    fsid = dependencies.identities.begin(key, step.fsid) if creates_cluster else step.fsid
    step_variables = variables.for_step(step, facts, fsid or Fsid(""))
    if dependencies.thorough:  # the playbook ends by gathering facts
        step_variables = replace(
            step_variables, extra={**step_variables.extra, "facts_thorough": True}
        )
    return locking.add_lock_variables(
        step_variables,
        facts,
        dependencies.owner,
        # The last step releases the lock. But after an upgrade's restarts, more steps will follow.
        last=len(plan.steps) == 1 and not step.only_restarts,
        kept=_is_lock_still_held(dependencies, locking.hosts_to_lock(step_variables, facts), facts),
    )


def _is_lock_still_held(
    dependencies: Dependencies, hosts: Sequence[HostName], facts: Facts
) -> bool:
    """Return whether we still hold the cluster lock on `hosts` and need not take it again.

    The result is False if the facts are older than `MAX_FACTS_AGE`, or if less than half of the
    lock's lifetime remains.
    """
    fresh = (
        dependencies.cache.gathered_at is not None
        and dependencies.now() - dependencies.cache.gathered_at < MAX_FACTS_AGE
    )
    return fresh and planning.locks.is_own_lock_valid(facts, hosts, dependencies.owner.seconds / 2)


def _record_lock_state(
    key: ClusterKey, dependencies: Dependencies, run_variables: Variables, outcome: Outcome
) -> None:
    """Remember whether we still hold the cluster lock after a playbook run.

    Normally the playbook of a plan's last step releases the lock. If we still hold the lock,
    `release_lock` releases it later.
    """
    before = dependencies.cache.held_locks.pop(key, None)
    is_released = outcome.ok and run_variables.extra["lock_release_hosts"]
    if not is_released and not outcome.foreign_lock:
        dependencies.cache.held_locks[key] = locking.merge_locked_hosts(run_variables, before)


def release_lock(key: ClusterKey, dependencies: Dependencies) -> None:
    """Release the cluster lock if we still hold it, so that other users can take it at once.

    If the release fails, the lock expires by itself.
    """
    lock_variables = dependencies.cache.held_locks.pop(key, None)
    if lock_variables is not None:
        dependencies.ansible.release(locking.unlock_variables(lock_variables))


def _end_round_locked_out(
    cluster: CephCluster,
    dependencies: Dependencies,
    plan: Plan,
    run_variables: Variables,
    holder: Lock,
) -> Result:
    """End the round as blocked, because somebody else holds the cluster lock.

    Locking the cluster means locking several hosts. We may have locked some hosts already. These
    hosts are unlocked again, to avoid a deadlock with the other holder. The next round gathers
    facts again.
    """
    if len(run_variables.extra["lock_renewal_hosts"]) > 1:
        dependencies.ansible.release(locking.unlock_variables(run_variables))
    dependencies.cache.facts.pop(cluster.key, None)
    blocked = (planning.locks.locked_reason(holder), *plan.blocked)
    blocked_plan = replace(plan, steps=(), postponed=(), blocked=blocked)
    return _finish_round(cluster, dependencies, Result(plan=blocked_plan))


def _end_round_refused(
    cluster: CephCluster, dependencies: Dependencies, plan: Plan, refusal: str
) -> Result:
    """End the round with a wait, because PGs have changed since Ceph allowed these OSDs to stop.

    That is no fault of their host. The next round gathers facts again, and asks Ceph anew.
    """
    dependencies.cache.facts.pop(cluster.key, None)
    waits = Reason(code="NotOkToStop", message=refusal, transient=True)
    postponed = (*(change for step in plan.steps for change in step.changes), *plan.postponed)
    waiting_plan = replace(plan, steps=(), postponed=postponed, blocked=(waits, *plan.blocked))
    return _finish_round(cluster, dependencies, Result(plan=waiting_plan))


def _end_failed_round(
    cluster: CephCluster, dependencies: Dependencies, outcome: Outcome, step: Step | None = None
) -> Result:
    """End a round in which Ansible failed, and drop the cached facts.

    A failed run may have changed anything, so the next round gathers facts again.
    """
    dependencies.cache.facts.pop(cluster.key, None)
    plan = Plan(steps=(step,) if step else ())
    _write_status(
        cluster,
        dependencies,
        None,
        status.end_of_pass_condition(plan, outcome, deleting=cluster.deleting),
    )
    return Result(plan=plan, step=step, outcome=outcome)


def _finish_round(cluster: CephCluster, dependencies: Dependencies, result: Result) -> Result:
    # In the mode `Release`, we stop managing the cluster without deleting it.
    if (
        cluster.deleting or isinstance(dependencies.memory.mode, Release)
    ) and result.plan.converged:
        return _forget_cluster(cluster, dependencies, result)
    condition = status.end_of_pass_condition(result.plan, result.outcome, deleting=cluster.deleting)
    _write_status(cluster, dependencies, result.facts, condition, result.plan)
    return result


def _forget_cluster(cluster: CephCluster, dependencies: Dependencies, result: Result) -> Result:
    """Delete the stored identity and status after the cluster was deleted or released."""
    dependencies.identities.forget(cluster.key)
    dependencies.statuses.forget(cluster.key)
    dependencies.cache.facts.pop(cluster.key, None)
    return result


def with_adopted_daemons(cluster: CephCluster, dependencies: Dependencies, facts: Facts) -> View:
    """Return a view for a judgement outside a plan, in which adopted daemons have their resource.

    Kubernetes has no adopted daemons, so its resources are not read for this.
    """
    view = View.of(facts)
    if facts.platform.places_daemons:
        return view
    children = dependencies.children(cluster)
    return view.with_adopted_daemons(Objects(cluster=cluster, children=children))


def _write_status(
    cluster: CephCluster,
    dependencies: Dependencies,
    facts: Facts | None,
    condition: Condition,
    plan: Plan | None = None,
) -> None:
    """Write the CephCluster's status. `plan` has the decision for each disk, and what waits."""
    if dependencies.memory.mode:
        return  # the plan of a special task, such as an adoption, does not cover the whole cluster
    devices = plan.devices if plan else ()
    now, refused_since = (
        dependencies.now(),
        dependencies.cache.restarts_refused_since.get(cluster.key),
    )

    def updated(previous: dict[str, Any]) -> dict[str, Any]:
        new_status = status.build_status(cluster, facts, condition, previous, now)
        counts = overview.wanted_by_cluster(cluster.spec, facts, devices) if facts else {}
        if facts and dependencies.has_all_children:
            wanted = Objects(cluster=cluster, children=dependencies.children(cluster))
            new_status = replicated.into_status(new_status, replicated.collect(wanted, facts), now)
            counts |= overview.wanted_by_resources(wanted)
        if facts:
            dashboard = certificates.dashboard_secret_name(cluster.spec)
            new_status = overview.after_gathering_facts(
                new_status, facts, counts, timestamp(now), dashboard
            )
            view = with_adopted_daemons(cluster, dependencies, facts)
            new_status = survived.into_status(new_status, view)  # which failures clients survive
            by_operator = dependencies.memory.has_budget_loop
            view = views.with_confirmations(cluster, view, dependencies.memory)
            new_status = operations.into_status(
                new_status,
                cluster.spec,
                view,
                by_operator=by_operator,
                annotations=cluster.annotations,
                plan=plan,
                now=now,
            )
            new_status = rebuilds.into_status(new_status, cluster.spec, view)
            new_status = records.into_status(new_status, facts)
            new_status = records.with_waiting_plans(new_status, plan.approvals if plan else ())
        return refused_restarts.with_refused_since(
            status.with_devices(new_status, devices), refused_since
        )

    dependencies.statuses.change(cluster.key, updated)
