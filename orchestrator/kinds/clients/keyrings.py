"""Plans the keyring files for applications. An annotation of the CephClient lists the hosts."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import PurePosixPath

from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.derived import derived
from orchestrator.model.facts import AuthEntity, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject

HOSTS = "ceph-orchestrator/keyring-hosts"
PATH = "ceph-orchestrator/keyring-path"


@dataclass(frozen=True, slots=True, kw_only=True)
class Files:
    """The planned changes to the keyring files of one Ceph user.

    `changes` has one entry for each host on which the file must be written. `blocked` says why the
    file cannot be written on some hosts.
    """

    path: str = ""
    changes: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()

    @property
    def hosts(self) -> tuple[HostName, ...]:
        return tuple(change.host for change in self.changes if change.host)


def plan_files(
    client: Child[ClientSpec], entity: str, existing_user: AuthEntity | None, facts: Facts
) -> Files:
    """Plan the keyring files of one Ceph user.

    `entity` is the user's name. `existing_user` is None if the user is not in Ceph yet.
    """
    path, names = _path_and_hosts(client, entity)
    if names and not _is_absolute_file_path(path):
        text = f"CephClient {client.key.name}: {PATH} must be the absolute path of a file: {path}"
        return Files(blocked=(Reason(code="KeyringNotWritten", message=text),))
    reachable_hosts = {name: facts.hosts[name] for name in names if _is_reachable(name, facts)}
    return Files(
        path=path,
        changes=tuple(
            change
            for host in reachable_hosts.values()
            for change in _changes(host, path, entity, existing_user, facts)
        ),
        blocked=tuple(
            _not_written_reason(name, path, facts) for name in names if name not in reachable_hosts
        ),
    )


def left_file_notices(client: Child[ClientSpec], entity: str, facts: Facts) -> tuple[Reason, ...]:
    """Name the listed hosts from which the keyring of a deleted client cannot be removed."""
    if facts.platform.has_secrets:
        return ()
    path, names = _path_and_hosts(client, entity)
    text = f"it is unreachable; if it has {path}, remove the key of {entity} there yourself"
    return tuple(
        Reason(code="KeyringNotWritten", host=name, message=text)
        for name in names
        if name in facts.hosts and not facts.hosts[name].reachable
    )


def _path_and_hosts(client: Child[ClientSpec], entity: str) -> tuple[str, list[HostName]]:
    path = client.annotations.get(PATH) or f"/etc/ceph/ceph.{entity}.keyring"
    listed_hosts = re.split(r"[,\s]+", client.annotations.get(HOSTS, ""))
    return path, [HostName(name) for name in dict.fromkeys(listed_hosts) if name]


def _is_absolute_file_path(path: str) -> bool:
    parts = PurePosixPath(path).parts
    return path.startswith("/") and not path.endswith("/") and ".." not in parts


def _is_reachable(name: HostName, facts: Facts) -> bool:
    return name in facts.hosts and facts.hosts[name].reachable


def _not_written_reason(name: HostName, path: str, facts: Facts) -> Reason:
    why = "it is unreachable" if name in facts.hosts else "the inventory has no such host"
    return Reason(code="KeyringNotWritten", host=name, message=f"{path} is not written: {why}")


@derived
def _keys_by_path(host: HostName, facts: Facts) -> Mapping[str, Mapping[str, str]]:
    return {keyring.path: keyring.keys for keyring in facts.hosts[host].keyrings}


def _changes(
    host: Host, path: str, entity: str, existing_user: AuthEntity | None, facts: Facts
) -> Iterator[Change]:
    """Yield the change that writes the keyring on a host.

    There is no change if the file already has the same key as Ceph.
    """
    digest_in_file = _keys_by_path(host.name, facts).get(path, {}).get(entity)
    if not digest_in_file:
        reason = f"applications there are {entity}"
        subject = Subject(Noun.FILE, path)
        yield Change(action=Action.CREATE, subject=subject, host=host.name, reason=reason)
    elif existing_user is None or (
        existing_user.key_digest and existing_user.key_digest != digest_in_file
    ):
        reason = f"{entity} has another key in Ceph"
        subject = Subject(Noun.FILE, path)
        yield Change(action=Action.UPDATE, subject=subject, host=host.name, reason=reason)
