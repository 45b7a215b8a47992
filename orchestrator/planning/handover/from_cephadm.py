"""Plans the takeover of a cluster from cephadm.

The takeover disables the mgr module `cephadm`. No other step runs while that module is enabled.

A daemon has a `unit` only if it runs in a container. In `host.containers`, `services` has the
cephadm service of each container, and `own_confs` says whether containers still have their own copy
of ceph.conf.
"""

from collections.abc import Collection, Iterator

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.containers import OtherContainer
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, CephadmStep, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.handover import whole_cluster
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.ips import bracket_ipv6
from orchestrator.shared.wording import join_limited

_DEFAULT_METRICS_PORT = 9283

MODULE = Subject(Noun.MGR_MODULE, "cephadm")
STILL_ON = Reason(
    code="CephadmIsOn",
    message="cephadm manages this cluster; use `ceph orch`, or take it over with `orchestrator "
    "adopt` and `orchestrator run`",
)
_DISABLE_MODULE = Change(
    action=Action.DISABLE,
    subject=MODULE,
    reason="cephadm's state is kept, so `orchestrator release` can give the cluster back to it",
)


def is_in_charge(facts: Facts) -> bool:
    """Return whether cephadm manages the cluster: its module is enabled and has deployed daemons.

    The module alone proves nothing: some package-based clusters have it enabled, with no hosts.
    """
    is_on = facts.cluster is not None and MODULE.name in facts.cluster.mgr_modules.enabled
    hosts = facts.hosts.values()
    return is_on and any(daemon.unit for host in hosts for daemon in host.daemons)


def find_host(name: str, facts: Facts) -> Host | None:
    """Return the inventory's host that has the same short hostname as cephadm's host `name`."""
    short = name.partition(".")[0].lower()
    hosts = facts.hosts.values()
    return next(
        (host for host in hosts if (host.hostname or host.name).partition(".")[0].lower() == short),
        None,
    )


def address_of(host: Host) -> str:
    """Return the IP at which Ansible reached the host, else its inventory address or hostname."""
    return host.reached_at or host.address or host.hostname


def blocking_reasons(facts: Facts) -> Iterator[Reason]:
    """Report why the cluster cannot be taken over from cephadm."""
    for host in facts.hosts.values():
        yield from (_blocker(text, host) for text in host.containers.obstacles)
    if not (facts.cluster and is_in_charge(facts)):
        return
    state = facts.cluster.cephadm
    if state is None:
        yield _blocker("cephadm's state could not be read; try again")
        return
    yield from (_blocker(f"cephadm keeps the cluster: {text}") for text in state.obstacles)
    managed_hosts = {name: find_host(name, facts) for name in state.hosts}
    unusable = [
        name for name, host in managed_hosts.items() if not host or not host.runtime.has_containers
    ]
    if unusable:
        yield _blocker(
            f"cephadm manages this cluster, and the inventory lacks {join_limited(unusable)} with "
            "ceph_runtime: podman or docker; `orchestrator adopt` writes one for a take-over"
        )
        return
    for managed in managed_hosts.values():
        if managed and not managed.reachable:
            text = f"a take-over needs all of cephadm's hosts: {managed.error}"
            yield Reason(code=managed.unreachable_code, host=managed.name, message=text)
    yield from whole_cluster.missing_daemons(facts, facts.cluster)


def _blocker(text: str, host: Host | None = None) -> Reason:
    return Reason(code="AdoptionRefused", host=host.name if host else None, message=text)


def propose(inputs: Inputs) -> Proposal:
    """Propose the step that disables cephadm's module, while its containers keep working."""
    facts = inputs.views.all_in_service
    layout = inputs.layout
    hosts = [host for host in facts.hosts.values() if host.reachable and host.containers.services]
    if not hosts or facts.cluster is None:
        return NOTHING
    mgrs = _mgr_targets(facts, facts.cluster)
    changes = [_DISABLE_MODULE] if is_in_charge(facts) else []
    changes += [change for host in hosts for change in _changes(host, mgrs)]
    notices = tuple(_unmanaged_service_notices(hosts))
    if not changes or layout.admin_host is None:
        return Proposal(notices=notices)
    variables = {
        "cephadm_daemons": {host.hostname: dict(host.containers.services) for host in hosts},
        "cephadm_mgrs": mgrs,
        "cephadm_active_mgr": facts.cluster.mgr.address,
    }
    step = CephadmStep(
        phase=Phase.LEAVE_CEPHADM,
        changes=tuple(changes),
        roles={"cephadm": variables},
        hosts={host.name: {} for host in hosts},
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
    )
    return Proposal(steps=(step,), notices=notices)


def _mgr_targets(facts: Facts, cluster: Cluster) -> list[str]:
    """Return the `address:port` at which Prometheus scrapes each mgr."""
    port = next(
        (entry.value for entry in cluster.config if entry.name == "mgr/prometheus/server_port"),
        _DEFAULT_METRICS_PORT,
    )
    addresses = {address_of(host) for host, _ in facts.daemons(DaemonType.MGR)}
    return sorted(f"{bracket_ipv6(address)}:{port}" for address in addresses)


def _changes(host: Host, mgrs: Collection[str]) -> Iterator[Change]:
    """Yield the changes for what cephadm has maintained: ceph.conf copies and scrape targets."""
    containers = host.containers
    if containers.own_confs:
        why = "each copy becomes a link to /etc/ceph/ceph.conf, and its options move into that file"
        subject = Subject(Noun.PART, "ceph.conf of the containers")
        yield Change(action=Action.UPDATE, subject=subject, host=host.name, reason=why)
    scrapes_all_mgrs = set(mgrs) <= set(containers.scraped_mgrs or ())
    if "prometheus" in containers.services.values() and not scrapes_all_mgrs:
        why = "Prometheus reads its targets from files that name all mgrs; it does not restart"
        subject = Subject(Noun.PART, "targets of Prometheus")
        yield Change(action=Action.UPDATE, subject=subject, host=host.name, reason=why)


def _unmanaged_service_notices(hosts: Collection[Host]) -> Iterator[Reason]:
    names = {
        host.containers.services[name] or name
        for host in hosts
        for name in host.containers.unmanaged_names
    }
    if names:
        text = (
            "cephadm has made these services; the orchestrator does not stop, move or upgrade them"
        )
        yield Reason(code="ServicesNotManaged", message=f"{', '.join(sorted(names))}: {text}")
    for host in hosts:
        yield from (
            _stopped_daemon_notice(host, container)
            for container in host.containers.unmanaged_containers
            if not container.running
        )
        yield from (
            _stopped_daemon_notice(host, daemon)
            for daemon in host.daemons
            if is_left_stopped(host, daemon)
        )


def is_left_stopped(host: Host, daemon: Daemon) -> bool:
    """Return whether this is an OSD of cephadm that was stopped before the take-over.

    We never start such an OSD, because its disk may be faulty. A daemon has no config hash if we
    never set it up.
    """
    is_started_by_cephadm = (
        bool(daemon.unit) and daemon.name not in host.containers.with_our_start_script
    )
    is_untouched = not (daemon.config_hash or daemon.running)
    return daemon.type is DaemonType.OSD and is_started_by_cephadm and is_untouched


def _stopped_daemon_notice(host: Host, daemon: Daemon | OtherContainer) -> Reason:
    text = (
        f"{daemon.name} of cephadm is {daemon.state_text()}, and no run starts it; "
        f"`{supervisor.restart_command(daemon.unit)}` does"
    )
    return Reason(code="UnmanagedDaemonDown", host=host.name, message=text)
