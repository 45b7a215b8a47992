"""Parses the results of the Ansible module `ceph_host_info` into objects such as Host.

If the result of a host can't be parsed, the host counts as unreachable, not as empty.
If one section of the Ceph cluster's state can't be parsed, only that section is left
out. The field `errors` then names the section.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, fields, replace
from types import MappingProxyType
from typing import Any

from pydantic import TypeAdapter, ValidationError

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.daemons.packages import Offers, Policy
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import Cluster, Facts, Host, Taint
from orchestrator.model.mons import endpoints
from orchestrator.model.names import HostName, is_localhost
from orchestrator.model.outcome import Outcome
from orchestrator.shared.gate_facts import QuorumFacts

PLANNER_SECTIONS = ("osds", "mgr", "mgr_modules", "config", "mutes", "status", "failure_domains")
"""The sections of Ceph's state that the planner needs.

If a section is missing, some steps cannot be planned.
"""

INVENTORY_FIELDS = (
    "groups",
    "address",
    "allow_loop_devices",
    "firewall_managed",
    "firewall_unmanaged",
    "package_policy",
    "runtime",
    "labels",
    "taints",
    "pods",
)
"""These fields of a host come from the inventory. The host itself doesn't report them."""

ESSENTIAL_SECTIONS = QuorumFacts.__required_keys__
"""`fsid`, `quorum_names` and `mons`. Without one of them, the whole cluster state is ignored."""

_MAX_LENGTH = 300

_HOST_PARSER = TypeAdapter(Host)
_CLUSTER_PARSER = TypeAdapter(Cluster)


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A host as the Ansible inventory describes it."""

    name: HostName
    groups: tuple[str, ...] = ()
    address: str = ""
    allow_loop_devices: bool = False
    firewall_managed: bool = False
    firewall_unmanaged: bool = False
    package_policy: Policy = Policy.UNSET
    runtime: Runtime = Runtime.UNSET
    pods: bool = False
    labels: Mapping[str, str] = field(default_factory=dict)
    taints: tuple[Taint, ...] = ()


def build_facts(members: Iterable[Member], outcome: Outcome) -> Facts:
    """Build the Facts for all inventory hosts from the outcome of the facts playbook.

    A host that didn't answer is marked as unreachable.
    """
    hosts = {member.name: _host_from_outcome(member, outcome) for member in members}
    return Facts(hosts=MappingProxyType(hosts), cluster=reported_cluster_state(outcome))


def update_facts(facts: Facts, outcome: Outcome) -> Facts:
    """Return `facts`, updated with what the hosts reported at the end of a run.

    In Kubernetes all ready nodes report after each run, so a node without a report has died.
    """
    names = [*outcome.reports, *(failure.host for failure in outcome.unreachable)]
    if outcome.reports and not facts.platform.runs_tasks_on_hosts:
        names += [host.name for host in facts.hosts.values() if host.reachable]
    updated = {
        name: _updated_host(facts.hosts[name], outcome, facts.hosts[name].packages.offers)
        for name in dict.fromkeys(names)
        if name in facts.hosts
    }
    return facts.merged(updated, reported_cluster_state(outcome)) if updated else facts


def with_members(facts: Facts, members: Iterable[Member]) -> Facts:
    """Return `facts` with the present labels, taints and addresses of the hosts that it knows."""
    changed = {
        member.name: replace(host, **_inventory_fields(member))
        for member in members
        if (host := facts.hosts.get(member.name))
        and _inventory_fields(host) != _inventory_fields(member)
    }
    return facts.merged(changed, facts.cluster) if changed else facts


def with_answers_of(facts: Facts, queried_hosts: Iterable[HostName], outcome: Outcome) -> Facts:
    """Return `facts`, updated with a fact gathering that has asked only some hosts.

    A host in `queried_hosts` that sent no facts is marked as unreachable.
    """
    hosts = (facts.hosts[name] for name in queried_hosts)
    updated = {host.name: _updated_host(host, outcome, host.packages.offers) for host in hosts}
    return facts.merged(updated, reported_cluster_state(outcome))


def with_offers(facts: Facts, queried_hosts: Iterable[HostName], outcome: Outcome) -> Facts:
    """Return a copy of `facts` that includes the packages available in the hosts' repositories.

    Only the `queried_hosts` are updated. A host that sent no result gets the error "no answer".
    """
    no_answer = Offers(error="no answer")
    return facts.merged(
        {name: _updated_host(facts.hosts[name], outcome, no_answer) for name in queried_hosts},
        facts.cluster,
    )


def _updated_host(old: Host, outcome: Outcome, fallback_offers: Offers | None) -> Host:
    """Return the host's new facts from the outcome of a playbook run.

    The facts include the packages that are available in the host's repositories. If the outcome
    lacks this information, `fallback_offers` is used instead.
    """
    host = _host_from_outcome(Member(name=old.name, **_inventory_fields(old)), outcome)
    return replace(
        host, packages=replace(host.packages, offers=host.packages.offers or fallback_offers)
    )


def _host_from_outcome(member: Member, outcome: Outcome) -> Host:
    report = outcome.reports.get(member.name)
    host = (
        _parse_and_verify_host(member.name, report["host"])
        if report
        else _unreachable_host(member, outcome)
    )
    return replace(host, **_inventory_fields(member))


def _inventory_fields(source: Member | Host) -> dict[str, Any]:
    """Return the fields of a host that come from the inventory.

    The host itself doesn't report these fields, so they are added to each of its answers.
    """
    return {name: getattr(source, name) for name in INVENTORY_FIELDS}


def _unreachable_host(member: Member, outcome: Outcome) -> Host:
    failures = [failure for failure in outcome.failures if failure.host == member.name]
    if not failures:
        return Host(name=member.name, reachable=False, error="unreachable")
    last = failures[-1]
    return Host(
        name=member.name, reachable=False, error=last.message, error_has_remedy=last.has_remedy
    )


def _parse_and_verify_host(name: HostName, raw: Mapping[str, Any]) -> Host:
    """Parse the answer of a host, and check that the machine has the expected name.

    If the name differs, it may be the wrong machine. The host then counts as unreachable, so that
    nothing is changed there.
    """
    host = parse_host(name, raw)
    names = [reported for reported in (host.hostname, host.fqdn) if reported]
    if not host.reachable or not names or any(names_match(name, reported) for reported in names):
        return host
    hostname = host.hostname[:_MAX_LENGTH]
    text = (
        f"the machine calls itself {hostname} and the inventory calls it {name}; "
        "if they are the same, give it one name in both places"
    )
    return Host(name=name, reachable=False, error=text, refusal="HostnameMismatch")


def names_match(inventory_name: HostName, hostname: str) -> bool:
    """Return whether an inventory name and a machine's hostname may mean the same host.

    Upper and lower case don't matter, and a short name matches its full name. An IP address
    or localhost in the inventory matches any name.
    """
    in_inventory, on_machine = inventory_name.lower(), hostname.lower()
    if not on_machine or endpoints.is_address(in_inventory) or is_localhost(in_inventory):
        return True
    return in_inventory == on_machine or in_inventory.split(".")[0] == on_machine.split(".")[0]


def parse_host(name: HostName, raw: Mapping[str, Any]) -> Host:
    """Make a Host from the `host` result of the module `ceph_host_info`.

    If the result can't be parsed, the host is marked as unreachable.
    """
    field_names = {host_field.name for host_field in fields(Host)}
    values = {key: value for key, value in raw.items() if key in field_names}
    try:
        return _HOST_PARSER.validate_python({**values, "name": name})
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(str(part) for part in first["loc"])
        message = first["msg"][:_MAX_LENGTH]
        text = f"its facts are not understood: {where[:_MAX_LENGTH]}: {message}"
        return Host(name=name, reachable=False, error=text)


def reporting_host(outcome: Outcome) -> HostName | None:
    """Return the first host that sent a readable cluster state. Malformed reports are skipped."""
    hosts = (
        name
        for name, report in outcome.reports.items()
        if _has_readable_mons(report.get("cluster"))
    )
    return next(hosts, None)


def _has_readable_mons(cluster: object) -> bool:
    if not isinstance(cluster, Mapping):
        return False
    return parse_cluster({key: cluster.get(key) for key in ESSENTIAL_SECTIONS}) is not None


def fallback_reporting_host(outcome: Outcome) -> HostName | None:
    """Choose another host to report Ceph's state, if no host has reported it yet.

    Usually the host of the leader mon reports the state. But that host may be unreachable, may
    fail to gather facts, or may be missing from the inventory. In that case, choose the host of
    another mon in the quorum.

    Return None if the state is already known, or if no host is suitable.
    """
    has_failed_tasks = not outcome.ok and not outcome.unreachable
    if has_failed_tasks and outcome.playbook != "facts.yml":
        return None  # the facts after a failed step are not used
    if reporting_host(outcome):
        return None
    candidates = (
        name for name, report in outcome.reports.items() if _has_peon_mon(report.get("host"))
    )
    return next(candidates, None)


def _has_peon_mon(host: object) -> bool:
    """Return whether a host's raw facts list a mon that is in quorum but not its leader."""
    daemons = host.get("daemons") if isinstance(host, Mapping) else ()
    listed = daemons if isinstance(daemons, list | tuple) else ()
    return any(
        isinstance(daemon, Mapping) and daemon.get("mon_state") == "peon" for daemon in listed
    )


def reported_cluster_state(outcome: Outcome) -> Cluster | None:
    """Return the state of the Ceph cluster from the host that reported it, or None."""
    host = reporting_host(outcome)
    return parse_cluster(outcome.reports[host]["cluster"]) if host else None


def parse_cluster(raw: Mapping[str, Any]) -> Cluster | None:
    """Parse the `cluster` result of `ceph_host_info`. Invalid sections are left out.

    Returns None if the list of mons is unreadable or incomplete. It is incomplete if a member of
    the quorum is missing from it. A wrong list would make the plan create or remove mons by
    mistake.
    """
    field_names = {cluster_field.name for cluster_field in fields(Cluster)}
    values = {key: value for key, value in raw.items() if key in field_names and value is not None}
    reported_errors = values.pop("errors", None)
    errors = tuple(map(str, reported_errors)) if isinstance(reported_errors, list | tuple) else ()
    invalid_sections = _invalid_sections(values)
    if (
        not all(values.get(name) for name in ESSENTIAL_SECTIONS)
        or invalid_sections & ESSENTIAL_SECTIONS
    ):
        return None
    valid_sections = {key: value for key, value in values.items() if key not in invalid_sections}
    all_errors = (*errors, *(f"{name}: not understood" for name in sorted(invalid_sections)))
    unanswered = tuple(name for name in PLANNER_SECTIONS if name not in valid_sections)
    cluster = _CLUSTER_PARSER.validate_python(
        {**valid_sections, "errors": all_errors, "unanswered": unanswered}
    )
    return cluster if {mon.name for mon in cluster.mons} >= set(cluster.quorum_names) else None


def parse_forecast(raw: Mapping[str, Any]) -> Forecast:
    return TypeAdapter(Forecast).validate_python(raw)


def _invalid_sections(values: Mapping[str, Any]) -> set[str]:
    try:
        _CLUSTER_PARSER.validate_python(values)
    except ValidationError as error:
        return {str(entry["loc"][0]) for entry in error.errors()}
    return set()
