"""Plans the PodDisruptionBudgets of OSDs and mons, and `noout` for a drained failure domain.

The budgets protect against evictions such as `kubectl drain`, so they must not wait for other
work. The operator runs this step in a separate loop; any other run has it as its first step.
In the facts, the budgets appear as a service of one node, whose `notes` record the current drain.
For example, `{"draining": "node-a", "noout": "true"}` says that the failure domain node-a is being
drained, and that we have set `noout` on it.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Facts, Host, Service
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import HostServices, HostStep, Reason, WantedService
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.planning.daemons import drained_nodes
from orchestrator.planning.decommissioning import in_service
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.planning.osds import drains
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.services.host_services import BUDGETS, change_of
from orchestrator.shared.wording import join_limited


def plan(spec: CephClusterSpec, facts: Facts) -> Proposal:
    """Plan the step that updates the budgets. While Ceph's state is unknown, they stay as is."""
    host, service = next(_reported_budgets(facts), (None, None))
    if host is None or service is None or facts.cluster is None:
        return NOTHING
    wanted = WantedService(name=BUDGETS, present=False)
    recheck_seconds = None
    if spec.disruption_management.manage_pod_budgets:
        rules = drains.eviction_rules(spec, in_service.without_decommissioned(facts), service.notes)
        if rules is None:  # the facts do not suffice to decide, so ask again soon
            return Proposal(replan_seconds=drains.UNKNOWN_SECONDS)
        wanted = _wanted_budgets(rules)
        if rules.noout and _has_lost_noout(service, rules.draining, facts.cluster):
            # `drifted` lists changes made by others. It makes `change_of` apply the budgets again.
            service = replace(service, drifted=(f"noout of {rules.draining} was unset",))
        recheck_seconds = drains.recheck_seconds(spec) if rules.is_temporary else None
    elif service.notes.get("noout") == "true":
        # The budgets were turned off during a drain: unset the `noout` that we have set.
        wanted = replace(wanted, settings={"released": [service.notes["draining"]]})
    if (change := change_of(host, service, wanted)) is None:
        return Proposal(replan_seconds=recheck_seconds)
    step = HostStep(
        phase=Phase.BUDGETS,
        changes=(change,),
        fsid=facts.cluster.fsid,
        mons=(),
        admin_host=host.name,
        services=(HostServices(host=host.name, services=(wanted,)),),
    )
    return Proposal(steps=(step,), replan_seconds=recheck_seconds)


def missing_guard(spec: CephClusterSpec, facts: Facts, host: HostName) -> str:
    """Return which protection is missing for a host in maintenance, or "" if none is.

    The protections are `noout` on its CRUSH bucket, and the budgets that guard the other nodes.
    """
    cluster, request = facts.cluster, decommissioning.host_request(facts, host)
    if cluster is None or not facts.requests.are_known or "osd_flags" in cluster.failed_queries:
        return "Ceph does not say whether its maintenance is in force"
    if request is None or request.goal is not HostGoal.MAINTENANCE:
        return "its maintenance has ended"
    if request.bucket and "noout" not in cluster.osd_flags.get(request.bucket, ()):
        return f"the CRUSH bucket {request.bucket} lacks noout, so Ceph would move its data"
    if not _are_budgets_current(spec, facts):
        return "the PodDisruptionBudgets do not protect the other nodes yet"
    return ""


def _are_budgets_current(spec: CephClusterSpec, facts: Facts) -> bool:
    """Return whether the budgets match the state of the cluster. True if it is to have none."""
    service = next((service for _, service in _reported_budgets(facts)), None)
    if service is None or not spec.disruption_management.manage_pod_budgets:
        return True
    rules = drains.eviction_rules(spec, in_service.without_decommissioned(facts), service.notes)
    return rules is not None and not plan(spec, facts).steps


def _has_lost_noout(service: Service, domain: str, cluster: Cluster) -> bool:
    """Return whether we set `noout` on the drained failure domain, and Ceph no longer has it."""
    was_set = service.notes.get("draining") == domain and service.notes.get("noout") == "true"
    is_known = "osd_flags" not in cluster.failed_queries
    return was_set and is_known and "noout" not in cluster.osd_flags.get(domain, ())


def propose(inputs: Inputs) -> Proposal:
    """Propose the step for the budgets, unless no host can run Ceph's commands (`admin_host`)."""
    return plan(inputs.spec, inputs.views.all_hosts) if inputs.layout.admin_host else NOTHING


def _reported_budgets(facts: Facts) -> Iterator[tuple[Host, Service]]:
    """Yield the node that reports the namespace's budgets, and the budgets. Kubernetes only."""
    return (
        (host, service)
        for host in facts.hosts.values()
        for service in host.services
        if service.name == BUDGETS
    )


def _wanted_budgets(rules: drains.EvictionRules) -> WantedService:
    """Return the desired state of the budgets.

    By the hash of the settings, a later run detects changes. It omits `released`, the failure
    domains on which `noout` is to be unset, because that is a one-time action.
    """
    hashed_settings = {name: value for name, value in rules.settings.items() if name != "released"}
    return WantedService(
        name=BUDGETS,
        present=True,
        config_hash=config_hash(service=BUDGETS, **hashed_settings),
        settings=rules.settings,
        reason=rules.reason,
    )


def drained_node_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Yield a message for each node whose evicted daemons wait for `kubectl uncordon`."""
    for host in facts.hosts.values():
        waiting = [
            daemon.name for daemon in host.daemons if drained_nodes.awaits_uncordon(host, daemon)
        ]
        if waiting:
            verb = "wait" if len(waiting) > 1 else "waits"
            text = (
                f"{host.name} is drained: {join_limited(waiting)} {verb} for "
                f"`kubectl uncordon {host.name}`. {_describe_budgets(spec, facts)}"
            )
            yield Reason(code="NodeDrained", message=text, transient=True)


def _describe_budgets(spec: CephClusterSpec, facts: Facts) -> str:
    if not spec.disruption_management.manage_pod_budgets:
        return "Nothing stops a second drain, because managePodBudgets is off"
    notes = next((service.notes for _, service in _reported_budgets(facts)), {})
    rules = drains.eviction_rules(spec, facts, notes)
    return f"Budgets: {rules.reason}" if rules else "The budgets stay until Ceph answers"
