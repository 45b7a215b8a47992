"""Repairs the capabilities (caps) of the Ceph users of our daemons and services.

Wrong caps can stop us from setting up a daemon, because `ceph auth get-or-create` fails
if the user exists with other caps. A repair changes only the caps. The key stays, and no
daemon restarts.

The `config_hash` of a daemon or service is empty unless we have set it up. `DaemonType.traits` has
the constants of a daemon type, such as its `caps`, and `about.entity(id)` is the name of a daemon's
Ceph user.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.derived import derived
from orchestrator.model.facts import AuthEntity, Cluster, Daemon, DaemonType, Facts
from orchestrator.model.plan import Action, Change, User
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.handover import as_found
from orchestrator.planning.users import csi_users

ADMIN = "client.admin"
CRASH = "client.crash"
EXPORTER = "client.ceph-exporter"
COLLECTORS = {
    "crash": (CRASH,),
    "exporter": (EXPORTER,),
    "csi": csi_users.ENTITIES,
}
"""The Ceph users of services that run beside the daemons, by the name of the service."""

CRASH_REPORTING_CAPS = ("profile crash", "allow *")
"""The caps that allow a Ceph user to report crashes. One of them is enough."""

_BLOCKLIST = "allow command 'osd blocklist'"

CAPS: Mapping[str, Mapping[str, str]] = {
    ADMIN: dict.fromkeys(("mds", "mgr", "mon", "osd"), "allow *"),
    CRASH: {"mgr": "allow rw", "mon": "allow profile crash"},
    EXPORTER: {
        "mds": "allow r",
        "mgr": "allow r",
        "mon": "allow profile ceph-exporter",
        "osd": "allow r",
    },
    "client.csi-rbd-provisioner": {
        "mgr": "allow rw",
        "mon": f"profile rbd, {_BLOCKLIST}",
        "osd": "profile rbd",
    },
    "client.csi-rbd-node": {"mgr": "allow rw", "mon": "profile rbd", "osd": "profile rbd"},
    "client.csi-cephfs-provisioner": {
        "mds": "allow *",
        "mgr": "allow rw",
        "mon": f"allow r, {_BLOCKLIST}",
        "osd": "allow rw tag cephfs metadata=*",
    },
    "client.csi-cephfs-node": {
        "mds": "allow rw",
        "mgr": "allow rw",
        "mon": "allow r",
        "osd": "allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*",
    },
    **{str(kind): kind.traits.caps for kind in DaemonType if kind.traits.caps},
}
"""The wanted caps, by user name or by daemon type. Rook sets the same caps."""


def plan_repairs(view: View, *, crashes: bool = False) -> Iterator[tuple[Change, User]]:
    """Yield a repair for each Ceph user that we manage and that has wrong caps.

    Pass `crashes=True` if the crash collector will be installed. Then we also check
    `client.crash`. In an adopted cluster, caps that date from before the adoption are not repaired
    (`as_found.keeps_caps`).
    """
    if view.cluster is None:
        return
    caps_by_user = _wanted_caps_by_user(view)
    if crashes:
        caps_by_user[CRASH] = CAPS[CRASH]
    for user in view.cluster.auth:
        wanted = caps_by_user.get(user.entity)
        if (
            wanted
            and not _has_acceptable_caps(user, wanted)
            and not as_found.keeps_caps(view, user)
        ):
            yield (
                _change(user.entity, user.caps, wanted),
                User(entity=user.entity, caps=dict(wanted)),
            )
    yield from _lost_osd_users(view, view.cluster)


def is_lost(entity: str, cluster: Cluster | None) -> bool:
    """Return whether Ceph lacks this user. A list without `client.admin` counts as incomplete."""
    return ADMIN in _entities(cluster) and entity not in _entities(cluster)


def with_lost_user(daemon: Daemon, cluster: Cluster | None) -> Daemon:
    """Return the daemon, marked for repair if we manage it and its Ceph user was removed.

    Such a daemon works only until its cephx tickets expire. The mark is a message in `drifted`.
    """
    user = daemon.type.traits.entity(daemon.id)
    if not daemon.config_hash or not is_lost(user, cluster):
        return daemon
    lost = f"Ceph no longer has its user {user}, so it restarts with a new key"
    return replace(daemon, drifted=(*daemon.drifted, lost))


@derived
def lost_users_of(service: str, cluster: Cluster | None) -> tuple[str, ...]:
    """Return the Ceph users of a service, such as `crash`, that Ceph no longer has."""
    users = (
        csi_users.latest_generation(_entities(cluster), base)
        for base in COLLECTORS.get(service, ())
    )
    return tuple(user for user in users if is_lost(user, cluster))


@derived
def _entities(cluster: Cluster | None) -> frozenset[str]:
    return frozenset(user.entity for user in cluster.auth) if cluster else frozenset()


def _lost_osd_users(view: View, cluster: Cluster) -> Iterator[tuple[Change, User]]:
    """Yield a repair for each OSD whose Ceph user was removed. The next plan delivers the key.

    An OSD that is down and out is left alone: an admin may be removing it by hand. So is an OSD
    that is suspended, for example during the maintenance of its host.
    """
    needed = {(str(osd.id), osd.uuid) for osd in cluster.osds if osd.up or osd.in_}
    names = dict.fromkeys(
        osd.name
        for host, osd in view.daemons(DaemonType.OSD)
        if (osd.id, osd.osd_uuid) in needed
        and osd.key_digest
        and not view.directive(host, osd).suspension
    )
    for name in names:
        if not is_lost(name, cluster):
            continue
        reason = "it is gone from Ceph, so the OSD could not log in again; it gets a new key"
        change = Change(action=Action.CREATE, subject=Subject(Noun.USER, name), reason=reason)
        yield change, User(entity=name, caps=dict(DaemonType.OSD.traits.caps))


def _has_acceptable_caps(user: AuthEntity, wanted: Mapping[str, str]) -> bool:
    """Return whether the Ceph user has acceptable caps.

    Most users must have exactly the desired caps. For `client.crash`, each cap may also be `profile
    crash` (as in Ceph's manual) or `allow *`.
    """
    actual = _normalize_caps(user.caps)
    required = _normalize_caps(wanted)
    if user.entity != CRASH:
        return actual == required
    return all(
        actual.get(service) in {cap, *CRASH_REPORTING_CAPS} for service, cap in required.items()
    )


def _wanted_caps_by_user(facts: Facts) -> dict[str, Mapping[str, str]]:
    """Return the wanted caps of each Ceph user that the orchestrator manages.

    The result covers `client.admin`, the daemons on the hosts, and the services that we set up.
    """
    caps_of_daemons: dict[str, Mapping[str, str]] = {}
    for kind in DaemonType:
        if not kind.traits.caps:
            continue
        for _, daemon in facts.daemons(kind):
            is_set_up_by_us = bool(daemon.config_hash)
            # The CephCluster takes over existing daemons of the types that it sets up itself.
            will_be_taken_over = kind.traits.belongs_to_cluster and (daemon.data or daemon.running)
            if is_set_up_by_us or will_be_taken_over:
                caps_of_daemons[kind.traits.entity(daemon.id)] = kind.traits.caps
    existing_users = {user.entity for user in facts.cluster.auth} if facts.cluster else set()
    caps_of_services = {}
    for host in facts.hosts.values():
        for service in host.services:
            if not service.config_hash:
                continue
            for user in COLLECTORS.get(service.name, ()):
                caps_of_services[csi_users.latest_generation(existing_users, user)] = CAPS[user]
    return {ADMIN: CAPS[ADMIN], **caps_of_services, **caps_of_daemons}


def _normalize_caps(caps: Mapping[str, str]) -> dict[str, str]:
    """Return the caps in a form that can be compared.

    For example, Ceph treats `profile osd` and `allow profile osd` as equal.
    """
    normalized = {}
    for service, text in caps.items():
        if cap := text.strip():
            is_single_profile = "," not in cap and " profile " in f" {cap}"
            normalized[service] = cap.removeprefix("allow ") if is_single_profile else cap
    return normalized


def _change(entity: str, caps: Mapping[str, str], wanted: Mapping[str, str]) -> Change:
    services = sorted({*caps, *wanted})
    parts = [
        f"{service} has {caps.get(service) or 'nothing'} instead of "
        f"{wanted.get(service) or 'nothing'}"
        for service in services
        if _normalize_caps(caps).get(service) != _normalize_caps(wanted).get(service)
    ]
    reason = f"its caps differ: {', '.join(parts)}; its key stays"
    return Change(action=Action.REPAIR, subject=Subject(Noun.USER, entity), reason=reason)
