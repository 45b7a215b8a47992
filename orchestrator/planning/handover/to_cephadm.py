"""Plans `orchestrator release` for a cluster in containers, which is handed over to cephadm.

No daemon stops. A "service" here is a cephadm service, such as `mon` or `mds.myfs`.
"""

import re
from collections.abc import Iterator, Mapping
from shlex import quote
from typing import Any

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.facts import Cluster, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, CephadmStep, Change, Layout, Reason
from orchestrator.model.stored_requests.records import AdoptionRecord
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.handover import as_found, from_cephadm
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.wording import join_limited

_CEPH_SERVICE_TYPES = ("mon", "mgr", "mds", "rgw", "crash")
_OSD_SERVICE = "osd.orchestrator"
_ZONE_OPTIONS = ("rgw_realm", "rgw_zonegroup", "rgw_zone")
_PLAIN_HTTP_PORT = re.compile(r"(?<!_)(?:port=|endpoint=\S{1,60}:)(\d{1,5})")  # not `ssl_port=`

Daemons = Mapping[str, Mapping[str, str]]
"""For each host, the service of each container."""


def plan(layout: Layout, facts: Facts, cluster: Cluster, admin_host: HostName) -> Proposal:
    """Propose the step that hands the cluster to cephadm, or report why that must wait.

    If we took the cluster from cephadm, `requests.cephadm` has its daemons of that time.
    `requests.adoption` describes the cluster as it was when we adopted it; `as_found.build_record`
    describes it in the same way now, and `as_found.CRASH` is the crash collector's Ceph user.

    In `host.containers`, `services` maps each container to its service, and `in_use` says that new
    daemons run in containers.
    """
    taken_over = cluster.requests.cephadm
    if from_cephadm.is_in_charge(facts) and taken_over is None:
        return NOTHING
    blockers = [Reason(code="ReleaseWaits", message=text) for text in _blockers(facts, cluster)]
    if blockers:
        return Proposal(blocked=tuple(blockers))
    hosts = [
        host for host in facts.hosts.values() if host.containers.services or host.containers.in_use
    ]
    daemons = {host.hostname: dict(_services(host, cluster)) for host in hosts}
    changed = _changed_services(taken_over.daemons if taken_over else {}, daemons)
    adoption = cluster.requests.adoption or AdoptionRecord()
    runs_our_crash_collector = any(
        name.startswith("crash.")
        for host in hosts
        for name in host.containers.with_our_start_script
    )
    keeps_crash_user = runs_our_crash_collector or adoption.had_crash_user
    variables = {
        "cephadm_task": "hand_back",
        "cephadm_hosts": {host.hostname: _cephadm_host(host) for host in hosts},
        "cephadm_daemons": daemons,
        "cephadm_changed_services": {
            name: _rgw_spec_settings(name, hosts, cluster) for name in changed
        },
        "adoption_state": "released",
        "adoption_mons_changed": adoption.mons != as_found.build_record(cluster).mons,
        "adoption_removed_users": [] if keeps_crash_user else [as_found.CRASH],
    }
    step = CephadmStep(
        phase=Phase.REMOVAL,
        changes=tuple(_changes(hosts, changed, daemons)),
        roles={"cephadm": variables},
        hosts={host.name: {"cephadm_services": daemons[host.hostname]} for host in hosts},
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=admin_host,
    )
    return Proposal(steps=(step,))


def _blockers(facts: Facts, cluster: Cluster) -> Iterator[str]:
    hosts = facts.hosts.values()
    running = [daemon for host in hosts for daemon in host.daemons if daemon.running]
    names = [daemon.name for daemon in running if not daemon.unit]  # only a container has `unit`
    if names:
        yield (
            "cephadm manages only containers, but these daemons run from packages: "
            f"{join_limited(names)}; set ceph_runtime: podman for all hosts, and let "
            "`orchestrator run` finish"
        )
    with_podman = [
        host.name for host in hosts if host.runtime is Runtime.DOCKER and host.containers.has_podman
    ]
    if with_podman:
        yield (
            f"cephadm would use podman on {join_limited(with_podman)}, and so would not find the "
            "containers that Docker runs; remove podman there"
        )
    if from_cephadm.MODULE.name not in cluster.mgr_modules.available:
        yield "the mgrs cannot load the module cephadm; name an image that has it"
    if "ceph_orchestrator" in cluster.mgr_modules.enabled:
        yield (
            "`ceph orch` still uses this orchestrator as its back end; remove the annotation "
            "ceph-orchestrator/orch-backend, and let `orchestrator run` finish"
        )


def _services(host: Host, cluster: Cluster) -> Iterator[tuple[str, str]]:
    """Yield the name of each container on the host, with the service that it will belong to.

    OSDs without a service of their own get a common one. An MDS that we created joins the service
    of its filesystem, or of the first filesystem if it serves none.
    """
    filesystems = {
        f"mds.{mds}": filesystem.name
        for filesystem in cluster.filesystems or ()
        for mds in filesystem.mds_states or filesystem.active
    }
    mds_services = [f"mds.{filesystem.name}" for filesystem in cluster.filesystems or ()]
    for name, service in host.containers.services.items():
        is_our_mds = name.startswith("mds.") and name in host.containers.with_our_start_script
        if name.startswith("osd.") and service in {"", "osd"}:
            yield name, _OSD_SERVICE
        elif is_our_mds and mds_services and service not in mds_services:
            yield name, f"mds.{filesystems[name]}" if name in filesystems else mds_services[0]
        else:
            yield name, service


def _cephadm_host(host: Host) -> dict[str, Any]:
    labels = [name for name, value in host.labels.items() if value == "true"]
    if host.admin_keyring:
        labels.append("_admin")
    return {"address": from_cephadm.address_of(host), "labels": labels}


def _changed_services(before: Daemons, now: Daemons) -> list[str]:
    """Return the services whose cephadm spec no longer fits their daemons. OSDs are left out.

    If the set of hosts has changed, all of Ceph's services count: even an unchanged placement
    could then move daemons.
    """
    old, new = _placements(before), _placements(now)
    changed = {service for _, _, service in old ^ new}
    if before.keys() != {host for host in now if now[host]}:
        changed |= {service for _, _, service in new if service.startswith(_CEPH_SERVICE_TYPES)}
    return sorted(name for name in changed if name and not name.startswith("osd"))


def _placements(daemons: Daemons) -> set[tuple[str, str, str]]:
    """Return (host, container, service) for each container."""
    return {
        (host, name, service)
        for host, services in daemons.items()
        for name, service in services.items()
    }


def _rgw_spec_settings(service: str, hosts: list[Host], cluster: Cluster) -> dict[str, Any]:
    """Return the port and zone of the service's first RGW that has a port, or else {}."""
    for host in hosts:
        for name, its_service in host.containers.services.items():
            if its_service != service:
                continue
            options = {
                entry.name: entry.value for entry in cluster.config if entry.who == f"client.{name}"
            }
            options |= host.conf.sections.get(f"client.{name}", {})
            port = _PLAIN_HTTP_PORT.search(options.get("rgw_frontends", ""))
            has_zone = all(key in options for key in _ZONE_OPTIONS)
            zone = {key: options[key] for key in _ZONE_OPTIONS} if has_zone else {}
            if port:
                return {**zone, "rgw_frontend_port": int(port[1])}
    return {}


def _changes(hosts: list[Host], changed: list[str], daemons: Daemons) -> Iterator[Change]:
    why = (
        "cephadm starts to act once it sees every daemon; if it was paused earlier, "
        "run `ceph orch resume`"
    )
    yield Change(action=Action.ENABLE, subject=from_cephadm.MODULE, reason=why)
    services_with_daemons = {
        service for services in daemons.values() for service in services.values()
    }
    osd_services = {service for service in services_with_daemons if service.startswith("osd")}
    for name in sorted({*changed, *osd_services}):
        if name in services_with_daemons:
            action = Action.SET
            why = (
                f"the service is unmanaged until you run `ceph orch set-managed {quote(name)}`, "
                "so that its daemons stay as they are"
            )
        else:
            action, why = Action.REMOVE, "the service has no daemon"
        yield Change(action=action, subject=Subject(Noun.PART, f"spec {name}"), reason=why)
    for host in hosts:
        why = (
            "cephadm's SSH key is authorized, and the orchestrator's systemd drop-ins and state "
            "files are removed; nothing restarts"
        )
        yield Change(
            action=Action.RELEASE, subject=Subject(Noun.PART, "host"), host=host.name, reason=why
        )
