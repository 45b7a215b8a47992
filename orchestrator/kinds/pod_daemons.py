"""Plans the daemons of a resource in Kubernetes, such as the MDS of a CephFilesystem.

These daemons have no fixed node, because Kubernetes schedules them. But Ansible needs a host for
each role. `ansible_host` therefore picks one node as the Ansible host for all of them.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.derived import derived
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change
from orchestrator.model.spec.base import Section
from orchestrator.model.subjects import Subject
from orchestrator.model.view import View
from orchestrator.planning.daemons.daemon_repair import needed_repair
from orchestrator.planning.mons import mon_members
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.upgrades import directives
from orchestrator.planning.users import caps

_POD_SETTINGS = frozenset(
    {
        "annotations",
        "labels",
        "livenessProbe",
        "placement",
        "priorityClassName",
        "readinessProbe",
        "resources",
        "startupProbe",
    }
)
"""The pod settings that a section of a manifest can have. The field names are Rook's."""


def ansible_host(facts: Facts) -> HostName:
    """Return the node that serves as the Ansible host when MDS and RGW pods are created.

    Kubernetes schedules these pods, so they can run on other nodes.
    """
    return next(name for name, host in facts.hosts.items() if host.reachable)


def describe_owner(child: Child[Any], section: Section, min_available: int) -> dict[str, Any]:
    """Return a dict about a daemon's owner, such as the CephFilesystem of an MDS.

    The dict is input for the Ansible module `ceph_kubernetes_daemon` (key `object`).

    - `section`: the part of the owner's spec with the pod settings
    - `min_available`: how many daemons must keep running while nodes are drained
    """
    section_values = section.model_dump(mode="json", by_alias=True, exclude_unset=True)
    return {
        "kind": child.key.kind,
        "name": child.key.name,
        "uid": child.uid,
        "settings": {
            name: value for name, value in section_values.items() if name in _POD_SETTINGS and value
        },
        "staying": min_available,
    }


def describe_daemon(kind: DaemonType, daemon_id: str, **settings: Any) -> dict[str, Any]:  # noqa: ANN401 - any JSON
    """Describe a daemon as input for its Ansible role.

    The key `record` in the result identifies the daemon's settings, so that a later plan can detect
    changes.
    """
    return {
        "id": daemon_id,
        "record": hash_with_settings(type=str(kind), id=daemon_id, **settings),
        **settings,
    }


@derived
def existing_daemons(kind: DaemonType, facts: Facts) -> Mapping[str, tuple[Host, Daemon]]:
    """Return all daemons of this type, by id."""
    return {daemon.id: (host, daemon) for host, daemon in facts.daemons(kind)}


def directive(view: View, host: Host, daemon: Daemon) -> Directive:
    """Return what an upgrade, a conversion or a maintenance requires of the daemon.

    While any mon, mgr or OSD runs another Ceph version than the image has, the daemon is pinned to
    its version, because it must not be upgraded before them. One that is upgraded already is free.
    """
    from_view = view.directive(host, daemon)
    return (
        replace(from_view, is_pinned=True)
        if directives.core_daemons_differ_from_image(view)
        and not directives.has_version_of_image(daemon, view)
        else from_view
    )


def plan_change(
    kind: DaemonType, wanted: Mapping[str, Any], view: View, reason: str
) -> Iterator[Change]:
    """Yield a change if the daemon is missing or differs from its desired configuration.

    `wanted` is a result of `describe_daemon`. `reason` is the text that the plan shows for a new
    daemon.
    """
    host_and_daemon = existing_daemons(kind, view).get(wanted["id"])
    if host_and_daemon is None:
        yield Change(action=Action.CREATE, subject=Subject(kind, wanted["id"]), reason=reason)
        return
    host, daemon = host_and_daemon
    repair = needed_repair(
        host,
        # If the daemon's Ceph user was removed, this marks the daemon as needing a repair.
        caps.with_lost_user(daemon, view.cluster),
        directive(view, host, daemon),
        record=wanted["record"],
        fsid=view.cluster.fsid if view.cluster else None,
        mons=mon_members.members(view),
    )
    # `conf_only` means that only the host's ceph.conf is outdated. The change names no host,
    # because Kubernetes chooses the node.
    if repair and not repair.conf_only:
        yield replace(repair.change, host=None)
