"""Plans `orchestrator release`, which undoes an adoption. No daemon stops.

An adoption is the takeover of a cluster that another tool built. It saves the original state, in
the cluster and on each host, and the release restores that state. A cluster that runs in containers
is handed to cephadm instead.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.adoption import Sections
from orchestrator.model.facts import Cluster, Facts, Host
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, AdoptedHost, AdoptionStep, Change, Layout, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.handover import as_found, to_cephadm, whole_cluster
from orchestrator.planning.options import option_values
from orchestrator.planning.proposals import NOTHING, Proposal

NOT_ADOPTED = Reason(
    code="NotAdopted",
    message="the cluster has no record of an adoption, so there is no earlier state to restore; "
    "its daemons keep running if you stop calling `orchestrator run`. To give it to cephadm, first "
    "move it into containers with ceph_runtime: podman",
)
NO_ANSWER = Reason(
    code="CephUnanswered",
    message="a release needs the mons' records, and they could not be read",
    transient=True,
)
REMOVE_RECORDS = Change(
    action=Action.REMOVE,
    subject=Subject(Noun.PART, "records in the cluster"),
    reason="config-keys and pool tags; pools, options and data stay",
)
REMOVE_CRASH_USER = Change(
    action=Action.REMOVE,
    subject=Subject(Noun.USER, as_found.CRASH),
    reason="the adoption has added it",
)


def plan(layout: Layout, facts: Facts, operations: Sequence[str]) -> Proposal:
    """Propose the step that undoes the adoption. Any unfinished `operations` block it.

    `layout` has the fsid, the mons, and the host that runs `ceph` commands (`admin_host`).
    """
    cluster = facts.cluster
    if layout.admin_host is None:
        return NOTHING  # location.py has already reported why there is no admin host
    if cluster is None:
        return Proposal(blocked=(NO_ANSWER,))
    if blockers := tuple(_blockers(facts, cluster, operations)):
        return Proposal(blocked=blockers)
    # Only a daemon in a container has `unit` set.
    has_containers = any(daemon.unit for host in facts.hosts.values() for daemon in host.daemons)
    if has_containers:
        return to_cephadm.plan(layout, facts, cluster, layout.admin_host)
    hosts = [host for host in facts.hosts.values() if _has_our_state(host)]
    # Both say which mons the cluster has, and whether it has the Ceph user for crash reports.
    # `at_adoption` was stored by the adoption, and is None if there was none.
    at_adoption = cluster.requests.adoption
    now = as_found.build_record(cluster)
    notices = tuple(_dependent_osd_notices(facts))
    if not at_adoption:
        return Proposal(blocked=(NOT_ADOPTED,)) if hosts else Proposal(notices=notices)
    mons_changed = at_adoption.mons != now.mons
    added_crash_user = now.had_crash_user and not at_adoption.had_crash_user
    step = AdoptionStep(
        phase=Phase.REMOVAL,
        changes=(
            *(_change(host, mons_changed=mons_changed) for host in hosts),
            *([REMOVE_CRASH_USER] if added_crash_user else []),
            REMOVE_RECORDS,
        ),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        hosts=tuple(
            AdoptedHost(host=host.name, options=_options_back_to_ceph_conf(host, cluster))
            for host in hosts
        ),
        is_release=True,
        mons_changed=mons_changed,
        removed_users=(as_found.CRASH,) if added_crash_user else (),
    )
    return Proposal(steps=(step,), notices=notices)


def _blockers(facts: Facts, cluster: Cluster, operations: Sequence[str]) -> Iterator[Reason]:
    if not cluster.requests.are_known or cluster.failed_queries or not cluster.auth:
        yield NO_ANSWER
    yield from whole_cluster.missing_daemons(facts, cluster)
    for host in facts.hosts.values():
        if not host.reachable:
            text = f"a release needs all hosts: {host.error or 'unreachable'}"
            yield Reason(code=host.unreachable_code, host=host.name, message=text)
    if unfinished := ", ".join((*_unfinished_work(facts, cluster), *operations)):
        text = f"work is unfinished: {unfinished}; `orchestrator status` says how to end it"
        yield Reason(code="ReleaseWaits", message=text)


def _unfinished_work(facts: Facts, cluster: Cluster) -> Iterator[str]:
    # `host.unfinished` lists the devices whose preparation for an OSD was interrupted.
    yield from (f"an OSD on {host.name}" for host in facts.hosts.values() if host.unfinished)
    # `owned.users` has the Ceph users whose caps we have changed temporarily.
    yield from (f"temporary caps of {user}" for user in cluster.owned.users)


def _has_our_state(host: Host) -> bool:
    """Return whether we have saved the host's ceph.conf, or set up a daemon or service there."""
    has_our_daemon = any(daemon.config_hash for daemon in host.daemons)
    has_our_service = any(service.config_hash for service in host.services)
    return host.adoption.recorded or has_our_daemon or has_our_service


def _options_back_to_ceph_conf(host: Host, cluster: Cluster) -> Sections:
    """Return the options that must move from the config database back to ceph.conf.

    These are the options that the orchestrator moved to the database earlier. An option is
    left out if its value in the database has changed since then.
    """
    stored = {(entry.who, entry.name): entry.value for entry in cluster.config}
    changed = set()
    for section, options in host.adoption.moved.items():
        for name, value in options.items():
            if not option_values.are_equivalent(stored.get((section, name), ""), value):
                changed.add(name)
    return {
        section: {name: value for name, value in options.items() if name not in changed}
        for section, options in host.adoption.moved.items()
    }


def _change(host: Host, *, mons_changed: bool) -> Change:
    if not host.adoption.recorded:
        conf = "stays"
    elif mons_changed:
        conf = "is restored, with today's mons"
    else:
        conf = "is restored"
    reason = f"drop-ins and records are removed; ceph.conf {conf}; nothing restarts"
    subject = Subject(Noun.PART, "host")
    return Change(action=Action.RELEASE, subject=subject, host=host.name, reason=reason)


def _dependent_osd_notices(facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each host with OSDs that need our files to start, even after a release."""
    for host in facts.hosts.values():
        if osds := ", ".join(host.adoption.dependent_osds):
            text = (
                f"{osds}: made or given a new key after the adoption; the drop-in and "
                "/usr/local/libexec/ceph-orchestrator stay, because each start needs them"
            )
            yield Reason(code="DropInStays", host=host.name, message=text)
