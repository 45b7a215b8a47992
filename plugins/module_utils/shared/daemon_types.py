"""Defines the names (on hosts and in Kubernetes) and the ports of each type of Ceph daemon."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable

MON_PORTS = ("3300/tcp", "6789/tcp")
OTHER_PORTS = ("6800-7568/tcp",)
"""The port range of all Ceph daemons except mons."""

ANY = "*"
"""The placeholder for a daemon's id in name patterns, such as `ceph-mds@*.service`."""


@dataclass(frozen=True)
class DaemonType:
    """The names and ports of one type of Ceph daemon.

    Several fields are patterns, such as `ceph-mds@*.service`. The `*` is the daemon's id.

    - `name`: Ceph's name for the type, such as `mds`
    - `folders`: the pattern for data folders below /var/lib/ceph
    - `entities`: the pattern for sections in ceph.conf. Except for mons, it is also the
      pattern for cephx users.
    - `deployments`: the pattern for Kubernetes Deployments
    - `has_own_secret`: whether each daemon's keyring is in a separate Secret
    - `has_alias`: whether the systemd unit file has an alias that is valid for only one daemon.
      `systemctl enable` refuses such units.
    - `has_own_target`: whether Ceph's packages have a systemd target for this type
    - `needs_record`: if true, the host's facts list a daemon only if we have set it up.
      The administrator manages the other daemons of this type.
    """

    name: str
    program: str
    units: str
    folders: str
    entities: str
    deployments: str
    ports: tuple[str, ...] = OTHER_PORTS
    has_own_secret: bool = True
    has_alias: bool = False
    has_own_target: bool = True
    needs_record: bool = False

    @property
    def folder(self) -> str:
        """The folder below /var/lib/ceph with the data of all daemons of this type."""
        return self.folders.partition("/")[0]

    @property
    def template(self) -> str:
        """Return the name of this type's unit file, such as `ceph-mds@.service`."""
        return f"{self.units.partition('@')[0]}@.service"

    @property
    def target(self) -> str:
        return f"{self.units.partition('@')[0]}.target" if self.has_own_target else "ceph.target"

    def unit(self, daemon_id: str) -> str:
        return self.units.replace(ANY, daemon_id)

    def data(self, daemon_id: str) -> str:
        """Return the name of one daemon's data folder, such as `ceph-a`."""
        return self.folders.partition("/")[2].replace(ANY, daemon_id)

    def entity(self, daemon_id: str) -> str:
        return self.entities.replace(ANY, daemon_id)

    def deployment(self, daemon_id: str) -> str:
        """Return the name of a daemon's Deployment. Dots in the id become dashes, as in Rook."""
        return self.deployments.replace(ANY, daemon_id.replace(".", "-"))

    def secret(self, daemon_id: str) -> str:
        """Return the name of the Secret that holds only this daemon's keyring.

        Return "" if the daemons of this type have no separate Secrets.
        """
        return f"{self.deployment(daemon_id)}-keyring" if self.has_own_secret else ""


def with_standard_names(name: str) -> DaemonType:
    """Return a `DaemonType` with Ceph's standard naming scheme, such as `ceph-mds@ID.service`."""
    return DaemonType(
        name=name,
        program=f"ceph-{name}",
        units=f"ceph-{name}@{ANY}.service",
        folders=f"{name}/ceph-{ANY}",
        entities=f"{name}.{ANY}",
        deployments=f"rook-ceph-{name}-{ANY}",
    )


TYPES = {
    "mon": replace(with_standard_names("mon"), ports=MON_PORTS, has_own_secret=False),
    "mgr": with_standard_names("mgr"),
    "osd": replace(with_standard_names("osd"), has_own_secret=False),
    "mds": with_standard_names("mds"),
    "rgw": replace(
        with_standard_names("rgw"),
        program="radosgw",
        units=f"ceph-radosgw@rgw.{ANY}.service",
        folders=f"radosgw/ceph-rgw.{ANY}",
        entities=f"client.rgw.{ANY}",
        has_alias=True,
    ),
    "rbd-mirror": replace(
        with_standard_names("rbd-mirror"),
        program="rbd-mirror",
        units=f"ceph-rbd-mirror@rbd-mirror.{ANY}.service",
        entities=f"client.rbd-mirror.{ANY}",
        ports=(),
        needs_record=True,
    ),
    # Rook has a single daemon of this type. Its id is `fs-mirror` too.
    "fs-mirror": replace(
        with_standard_names("fs-mirror"),
        program="cephfs-mirror",
        units=f"cephfs-mirror@{ANY}.service",
        entities=f"client.{ANY}",
        deployments=f"rook-ceph-{ANY}",
        ports=(),
        needs_record=True,
    ),
    "nfs": replace(
        with_standard_names("nfs"),
        program="ganesha.nfsd",
        entities=f"client.nfs-ganesha.{ANY}",
        ports=(),
        has_own_target=False,
    ),
}


def by_name(name: str) -> DaemonType:
    """Look up a daemon type by name. An unknown type gets Ceph's standard naming scheme."""
    return TYPES.get(name) or with_standard_names(name)


def parse_unit_name(unit: str) -> tuple[str, str] | None:
    """Return the type and id of a systemd unit's Ceph daemon, or None for a non-Ceph unit."""
    for kind in TYPES.values():
        if daemon_id := extract_id(unit, kind.unit(ANY)):
            return kind.name, daemon_id
    return None


def parse_entity(entity: str) -> tuple[DaemonType, str]:
    """Return the type and id of a daemon with a name such as `mgr.a` or `client.rgw.store.a`.

    For `client.fs-mirror`, both the type and the id are `fs-mirror`.
    """
    name, __, daemon_id = entity.removeprefix("client.").partition(".")
    return by_name("nfs" if name == "nfs-ganesha" else name), daemon_id or name


def ports(types: Iterable[str]) -> list[str]:
    """Return the ports on which daemons of the given `types` listen."""
    return sorted({port for name in types for port in by_name(name).ports})


def extract_id(name: str, pattern: str) -> str:
    """Extract a daemon's id from a name. For `ceph-a` and the pattern `ceph-*`, the id is `a`.

    Return "" if the name does not match the pattern.
    """
    before, _any, after = pattern.partition(ANY)
    daemon_id = name[len(before) : len(name) - len(after)]
    return daemon_id if name == f"{before}{daemon_id}{after}" else ""
