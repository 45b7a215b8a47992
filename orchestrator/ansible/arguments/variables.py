"""Turns a step of the plan into a playbook, its hosts and its variables.

The argument_specs of the roles must name every variable used here. A test in
tests/contract checks that.

This module does no I/O.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, assert_never

from orchestrator.ansible.arguments import adoption, host_variables, packages, settings, upgrades
from orchestrator.ansible.arguments.stop_variables import AbsentVariables, OkToStopVariables
from orchestrator.model.applications import losses
from orchestrator.model.daemons.packages import PackageRequest
from orchestrator.model.facts import DaemonType, Facts, FactsQuery
from orchestrator.model.mons import endpoints
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    AddonStep,
    AdoptionStep,
    CephadmStep,
    CleanupStep,
    ConfigStep,
    CreationStep,
    DecommissionStep,
    HostStep,
    ImageStep,
    KeyStep,
    Layout,
    MgrStep,
    MonStep,
    MoveStep,
    ObjectStep,
    OsdStep,
    PackageStep,
    PlacedMon,
    PlainStep,
    PvcStep,
    RestartStep,
    Step,
    WantedService,
    WipeStep,
)
from orchestrator.shared.removal_arguments import SanitizeOptions

TARGETS_OF: Mapping[type[Step], str] = {
    MonStep: "mon_targets",
    MgrStep: "mgr_targets",
    OsdStep: "osd_targets",
}
"""Maps each type of step to the variable of `site.yml` that lists the step's hosts."""


LEADER = "leader"
"""The `mon_state` of the quorum leader."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Variables:
    """What Ansible needs to run one step of the plan.

    - `playbook`: the file name of the playbook
    - `targets`: the hosts that the step works on
    - `hosts`: all hosts of the playbook run, each with its host variables
    - `extra`: Ansible's extra variables
    - `changes_mons`: whether the step works on mons, regardless of its playbook
    - `optional_hosts`: additional hosts, which are used only if they are in the user's inventory
    """

    playbook: str
    targets: tuple[HostName, ...]
    hosts: Mapping[HostName, Mapping[str, Any]]
    extra: Mapping[str, Any]
    changes_mons: bool = False
    optional_hosts: tuple[HostName, ...] = ()


def for_step(step: Step, facts: Facts, fsid: Fsid) -> Variables:
    """Return the playbook, the hosts and the variables that are needed to run a step.

    CephX keys are not included, because they are generated and stored on the hosts.
    """
    if isinstance(step, CreationStep):
        return _creation_variables(step, facts, fsid)
    targets = _targets(step)
    service_variables = {host.host: _service_variables(host.services) for host in step.services}
    reporting_host_variables = _ceph_reporting_host(step, facts)
    fact_hosts = tuple(reporting_host_variables) or _mon_hosts(step, facts)
    all_hosts = dict.fromkeys((*targets, *service_variables, *fact_hosts))
    by_host = host_variables.variables_by_host(step, facts)
    by_host = _merge_host_variables(by_host, service_variables)
    by_host = _merge_host_variables(by_host, reporting_host_variables)
    extra = {
        **_common_variables(step, fsid),
        **_step_variables(step),
        **_mon_ok_to_stop_variables(step, facts),
        **upgrades.variables(step, facts),
    }
    if step.redeployed:
        # `ceph_renewed` lists the daemons to redeploy with their host's current runtime and image.
        extra["ceph_renewed"] = list(step.redeployed)
    if pinned := [str(change.subject) for change in step.changes if change.keeps_version]:
        # `ceph_pinned` lists the daemons whose repair must leave their pod template as it is.
        extra["ceph_pinned"] = pinned
    if service_variables:
        extra["service_hosts"] = [str(name) for name in service_variables]
    return Variables(
        playbook=playbook(step),
        targets=targets,
        hosts={name: by_host.get(name, {}) for name in all_hosts},
        extra=extra,
        changes_mons=isinstance(step, MonStep),
    )


def for_package_queries(requests: Mapping[HostName, PackageRequest]) -> Variables:
    """Return the Ansible variables to gather facts and query package repositories."""
    hosts = {name: packages.query(request) for name, request in requests.items()}
    return Variables(playbook="facts.yml", targets=tuple(hosts), hosts=hosts, extra={})


def for_admin_host(layout: Layout, playbook: str, **extra_variables: object) -> Variables:
    """Return the variables for a playbook that only sends commands to Ceph."""
    host = layout.admin_host or HostName("")
    extra = {"ceph_fsid": str(layout.fsid), "ceph_admin_host": str(host), **extra_variables}
    return Variables(playbook=playbook, targets=(host,), hosts={host: {}}, extra=extra)


def for_requests(layout: Layout, documents: Mapping[str, Any], days: int = 0) -> Variables:
    """Return the variables that write entries of the mons' store. A document None removes one.

    The entries expire after `days`, or never with 0.
    """
    return for_admin_host(
        layout,
        "request.yml",
        requests_stored={key: value for key, value in documents.items() if value is not None},
        requests_removed=[key for key, value in documents.items() if value is None],
        requests_days=days,
    )


def _creation_variables(step: CreationStep, facts: Facts, fsid: Fsid) -> Variables:
    """Merge the variables of the mon, mgr and OSD parts of a CreationStep.

    This is safe, because no two parts use the same variable.
    """
    parts = [(part, for_step(part, facts, fsid)) for part in step.parts]
    targets = {name: list[str]() for name in TARGETS_OF.values()}
    hosts: dict[HostName, dict[str, Any]] = {}
    extra: dict[str, Any] = {}
    for part, variables in parts:
        targets[TARGETS_OF[type(part)]] = [str(name) for name in variables.targets]
        hosts = _merge_host_variables(hosts, variables.hosts)
        extra |= variables.extra
    return Variables(
        playbook=playbook(step),
        targets=tuple(dict.fromkeys(name for _, variables in parts for name in variables.targets)),
        hosts=hosts,
        extra={**extra, **targets},
    )


def _service_variables(services: Sequence[WantedService]) -> dict[str, Any]:
    """Return the variables for one host's services, such as the exporter: `<service>_<setting>`.

    `<service>_record` is the config hash that the host stores, so that later runs detect changes.
    """
    variables: dict[str, Any] = {"host_services": [service.name for service in services]}
    for service in services:
        variables[f"{service.name}_state"] = "present" if service.present else "absent"
        if service.present:
            variables[f"{service.name}_record"] = service.config_hash
        variables |= {f"{service.name}_{key}": value for key, value in service.settings.items()}
    return variables


def _merge_host_variables(
    base: Mapping[HostName, Mapping[str, Any]], overrides: Mapping[HostName, Mapping[str, Any]]
) -> dict[HostName, dict[str, Any]]:
    names = dict.fromkeys((*base, *overrides))
    return {name: {**base.get(name, {}), **overrides.get(name, {})} for name in names}


PLAYBOOKS: Mapping[type[Step], str] = {
    AdoptionStep: "adoption.yml",
    PackageStep: "packages.yml",
    MonStep: "mon.yml",
    ConfigStep: "config.yml",
    MgrStep: "mgr.yml",
    MoveStep: "objects.yml",
    RestartStep: "objects.yml",
    ImageStep: "image.yml",
    CephadmStep: "cephadm.yml",
    AddonStep: "objects.yml",
    KeyStep: "keys.yml",
    OsdStep: "osd.yml",
    CreationStep: "site.yml",
    AbsentStep: "absent.yml",
    DecommissionStep: "retirement.yml",
    WipeStep: "wipe.yml",
    HostStep: "hosts.yml",
    CleanupStep: "cleanup.yml",
    ObjectStep: "objects.yml",
    PvcStep: "objects.yml",
}


def playbook(step: Step) -> str:
    """Return the file name of the playbook for a step."""
    return "upgrade.yml" if step.only_restarts else PLAYBOOKS[type(step)]


def _targets(step: PlainStep) -> tuple[HostName, ...]:
    """Return the hosts that a step works on. The admin host is the one that runs Ceph commands.

    The step types of `PLAYBOOKS` that have no case here, such as KeyStep and WipeStep, are
    subclasses of ObjectStep. The exception is CreationStep, whose parts come here one by one.
    """
    match step:
        case OsdStep() | CleanupStep():
            return tuple(host.host for host in step.hosts)
        case AdoptionStep():
            return tuple(host.host for host in step.hosts) or (step.admin_host,)
        case MonStep() | MgrStep():
            targets = tuple(dict.fromkeys(target.host for target in step.targets))
            return targets or (step.admin_host,)
        case ConfigStep() | HostStep():
            return (step.admin_host,)
        case ObjectStep() | PackageStep():
            return tuple(step.hosts) or (step.admin_host,)
        case AbsentStep():
            hosts = tuple(dict.fromkeys(daemon.host for daemon in step.daemons))
            return hosts or (step.admin_host,)
        case _:
            assert_never(step)


def _ceph_reporting_host(step: PlainStep, facts: Facts) -> dict[HostName, dict[str, Any]]:
    """Choose a single host to report Ceph's state after a step, if one host is enough.

    One host is enough when the mons stay unchanged: after an ObjectStep, or after a step that only
    restarts OSDs. We choose the host of the leader mon, and return it with its host variables.

    Return {} for other steps, in Kubernetes, or if the leader's host is unreachable.
    """
    only_restarts_osds = isinstance(step, OsdStep) and step.only_restarts
    if not (isinstance(step, ObjectStep) or only_restarts_osds):
        return {}
    # A RestartStep is an ObjectStep too. The restart of a mon may change the leader.
    if isinstance(step, RestartStep) and step.changes[0].subject.noun is DaemonType.MON:
        return {}
    leader_hosts = (host for host, mon in facts.daemons(DaemonType.MON) if mon.mon_state == LEADER)
    # `facts_speaks` makes the host query Ceph even if its mon is no longer the leader by then.
    return {
        host.name: {"facts_speaks": True}
        for host in leader_hosts
        if host.reachable and host.platform.runs_tasks_on_hosts
    }


def _mon_hosts(step: PlainStep, facts: Facts) -> tuple[HostName, ...]:
    """Return the reachable hosts that have a mon or will get one in this step.

    We gather facts from all of them, because any mon may be the leader. Only the leader's host
    reports Ceph's state.
    """
    planned_mon_hosts = {mon.host for mon in step.mons if mon.host}
    current_mon_hosts = {host.name for host, _ in facts.daemons(DaemonType.MON)}
    return tuple(
        name
        for name, host in facts.hosts.items()
        if host.reachable and name in planned_mon_hosts | current_mon_hosts
    )


def _common_variables(step: PlainStep, fsid: Fsid) -> dict[str, Any]:
    return {
        # The playbooks run on the group that this variable names. Our group has the same name.
        "ceph_targets": "ceph_targets",
        "ceph_fsid": str(fsid),
        "ceph_mons": [_mon(mon) for mon in step.mons],
        "ceph_admin_host": str(step.admin_host),
    }


def _mon(mon: PlacedMon) -> dict[str, str]:
    host = str(mon.host or "")
    entry = {"name": mon.name, "host": host, "address": mon.address, "addrs": mon.addrs}
    if mon.current_ports:  # set only if the mon's ports are about to change
        # `addrs` then has the future addresses, and `heard` those on which the mon still listens.
        entry["heard"] = endpoints.address_vector(mon.address, mon.current_ports)
    return entry


def _step_variables(step: PlainStep) -> dict[str, Any]:  # noqa: PLR0911 - one for each kind of step
    match step:
        case MonStep():
            return {
                "mon_new_cluster": step.new_cluster,
                **settings.new_cluster_variables(step),
                **({"mon_readdressed": list(step.readdressed)} if step.readdressed else {}),
                **({"mon_restarts": list(step.restarts)} if step.restarts else {}),
            }
        case AdoptionStep():
            return adoption.step_variables(step)
        case ConfigStep():
            return settings.config_variables(step)
        case MgrStep():
            return settings.mgr_variables(step)
        case OsdStep():
            # A repair needs a scan of the host's disks, to find the half-prepared OSD.
            scan_disks_first = any(change.action is Action.REPAIR for change in step.changes)
            return {
                "osd_look_first": scan_disks_first,
                **_osd_ok_to_stop_variables(step),
                **osd_query_variables(step.next_restarts.query),
            }
        case HostStep() | PackageStep():
            return {}
        case AbsentStep():
            return dict(
                AbsentVariables(
                    mon_unmapped=list(step.removed_from_monmap), mgr_removed_users=list(step.users)
                )
            )
        case CleanupStep():
            return _cleanup_variables(step)
        case ObjectStep():  # and its subclasses, such as KeyStep
            role_variables = {
                name: value
                for variables in step.roles.values()
                for name, value in variables.items()
            }
            return {
                "object_roles": list(step.roles),
                **role_variables,
                **_data_loss_variables(step),
            }
        case _:
            assert_never(step)


def _data_loss_variables(step: ObjectStep) -> dict[str, Any]:
    """Return the variable that logs the data losses of this step in Ceph, or {} if it has none."""
    records = losses.records(step.changes)
    return {"objects_lost": {"records": records, "days": losses.DAYS}} if records else {}


def _mon_ok_to_stop_variables(step: PlainStep, facts: Facts) -> OkToStopVariables:
    """Return the variable that lists the mons which need ok-to-stop.

    It is omitted without a quorum, because Ceph could not answer. In the roles' variables,
    "consent" means that Ceph's `ok-to-stop` check passes.
    """
    mons = step.needing_ok_to_stop if isinstance(step, MonStep) and facts.cluster else []
    return {"mon_need_consent": mons} if mons else {}


def _osd_ok_to_stop_variables(step: OsdStep) -> OkToStopVariables:
    restarts = any(host.restarts for host in step.hosts)
    return {"osd_restarts_need_consent": step.needs_ok_to_stop} if restarts else {}


def osd_query_variables(query: FactsQuery) -> dict[str, Any]:
    """Return the variables that enable extra OSD queries in the role `facts`.

    For example, if OSDs need a restart, the role asks Ceph which of them may stop now.
    """
    sizes = {"facts_grown_osds": True} if query.osd_sizes else {}
    if not query.osds_to_stop:
        return sizes
    return {
        **sizes,
        "facts_restarting_osds": list(query.osds_to_stop),
        "facts_restarting_at_once": query.stops_at_once,
    }


def _cleanup_variables(step: CleanupStep) -> dict[str, Any]:
    if step.destroy is None:
        return {"cleanup_data": False}
    options = SanitizeOptions(
        method=step.destroy.method,
        data_source=step.destroy.data_source,
        iteration=step.destroy.iteration,
    )
    return {"cleanup_data": True, **{f"cleanup_{name}": value for name, value in options.items()}}
