"""Converts NFS exports to the JSON format of `ceph nfs export apply`, and compares exports."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

_SQUASH = {
    "no_root_squash": "none",
    "noidsquash": "none",
    "root_squash": "root",
    "rootsquash": "root",
    "root_id_squash": "rootid",
    "rootidsquash": "rootid",
    "all_squash": "all",
    "allsquash": "all",
}
_PLACE = ("filesystem", "path")


def document(export: Mapping[str, Any]) -> dict[str, Any]:
    """Return an NFS export in the JSON format of `ceph nfs export apply`.

    The command `ceph nfs export create cephfs` would create the same export.
    """
    rights = {"access_type": "RO" if export["read_only"] else "RW", "squash": export["squash"]}
    clients = [{"addresses": list(export["clients"]), **rights}] if export["clients"] else []
    return {
        "pseudo": export["pseudo_path"],
        "path": export["path"],
        "fsal": {"name": "CEPH", "fs_name": export["filesystem"]},
        "protocols": [4],
        **({"access_type": "none", "squash": "none"} if clients else rights),
        "clients": clients,
        **({"sectype": list(export["security_types"])} if export["security_types"] else {}),
    }


def differences(found: Mapping[str, Any], wanted: Mapping[str, Any]) -> list[str]:
    before, after = _settings(found), _settings(wanted)
    return [
        f"{name}: {value or 'none'} instead of {before[name] or 'none'}"
        for name, value in after.items()
        if value != before[name]
    ]


def moves(found: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Return whether the export must point to a different directory.

    A running NFS server cannot apply such a change.
    """
    return any(_settings(found)[name] != _settings(wanted)[name] for name in _PLACE)


def _settings(export: Mapping[str, Any]) -> dict[str, str]:
    clients = (
        f"{' '.join(map(str, one['addresses']))} {_rights(one)}" for one in export["clients"]
    )
    return {
        "filesystem": str(export["fsal"].get("fs_name", "")),
        "path": str(export["path"]),
        "access": _rights(export),
        "clients": " and ".join(clients),
        "security types": " ".join(export.get("sectype") or ()),
    }


def _rights(holder: Mapping[str, Any]) -> str:
    squash = str(holder["squash"]).lower()
    return f"{str(holder['access_type']).lower()} with squash {_SQUASH.get(squash, squash)}"


def create_directory(connection: Any, filesystem: str, path: str) -> None:  # noqa: ANN401 - rados.Rados
    """Create the directory and its parents. Ceph refuses to export a missing directory."""
    import cephfs  # noqa: PLC0415 - only in the child process

    files = cephfs.LibCephFS(rados_inst=connection)
    files.mount(filesystem_name=filesystem.encode())
    try:
        files.stat(path.encode())
    except cephfs.ObjectNotFound:
        files.mkdirs(path.encode(), 0o755)
    finally:
        files.shutdown()  # otherwise the MDS would keep the session for minutes
