"""Reads, describes and compares NFS exports, in the JSON format of `ceph nfs export apply`."""

from __future__ import annotations

import re
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    # Exports by their pseudo path, or users by their name.
    ByName = Mapping[str, Mapping[str, Any]]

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
_TOKEN = re.compile(r'"[^"]*"|[{};]|[^\s{};=,"]+')
_NFS_VERSION = 4
_DIRECTORY_SETTINGS = ("filesystem", "path")


def to_apply_format(export: Mapping[str, Any]) -> dict[str, Any]:
    """Return an NFS export in the JSON format of `ceph nfs export apply`.

    The command `ceph nfs export create cephfs` would create the same export.
    """
    rights = {"access_type": "RO" if export["read_only"] else "RW", "squash": export["squash"]}
    clients = [{"addresses": list(export["clients"]), **rights}] if export["clients"] else []
    # If only some clients get the rights, all others get no access.
    default_rights = {"access_type": "none", "squash": "none"} if clients else rights
    return {
        "pseudo": export["pseudo_path"],
        "path": export["path"],
        "fsal": {"name": "CEPH", "fs_name": export["filesystem"]},
        "protocols": [_NFS_VERSION],
        **default_rights,
        "clients": clients,
        **({"sectype": list(export["security_types"])} if export["security_types"] else {}),
    }


def listing_to_apply_format(listed: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return an entry of `nfs export ls` in a form that `nfs export apply` accepts.

    Older mgrs list a single security type as a string, but accept only a list as input.
    """
    types = listed.get("sectype")
    return {**listed, "sectype": [types]} if isinstance(types, str) else listed


def differences(existing: Mapping[str, Any], wanted: Mapping[str, Any]) -> list[str]:
    before = _settings(existing)
    after = _settings(wanted)
    return [
        f"{name}: {value or 'none'} instead of {before[name] or 'none'}"
        for name, value in after.items()
        if value != before[name]
    ]


def changes_directory(existing: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Return whether the export must point to a different directory.

    A running NFS server cannot apply such a change.
    """
    return any(_settings(existing)[name] != _settings(wanted)[name] for name in _DIRECTORY_SETTINGS)


def _settings(export: Mapping[str, Any]) -> dict[str, str]:
    clients = (
        f"{' '.join(map(str, client['addresses']))} {_rights(client)}"
        for client in export["clients"]
    )
    return {
        "filesystem": str(export["fsal"].get("fs_name", "")),
        "path": str(export["path"]),
        "access": _rights(export),
        "clients": " and ".join(clients),
        "security types": " ".join(export.get("sectype") or ()),
        "NFS 4": "on" if _NFS_VERSION in export.get("protocols", [_NFS_VERSION]) else "off",
    }


def _rights(export_or_client: Mapping[str, Any]) -> str:
    return "{access} with squash {squash}".format(**_rule(export_or_client))


def _rule(export_or_client: Mapping[str, Any]) -> dict[str, Any]:
    squash = str(export_or_client["squash"]).lower()
    return {
        "access": str(export_or_client["access_type"]).lower(),
        "squash": _SQUASH.get(squash, squash),
        "clients": list(export_or_client.get("addresses", ())),
    }


def mount_point(pseudo_path: str, listed: ByName) -> tuple[str, str]:
    """Return the parent of a nested export, and the directory in it that is the mount point.

    Ganesha does not create that directory, and does not start without it.
    """
    path = PurePosixPath(pseudo_path)
    for parent in map(str, path.parents):
        if parent in listed:
            return parent, str(listed[parent]["path"] / path.relative_to(parent))
    return "", ""


def describe(listed: ByName) -> dict[str, Any]:
    """Turn the result of `parse` into facts. `rules` has the client rules, then the default."""
    facts = {}
    for pseudo_path, export in listed.items():
        parent, directory = mount_point(pseudo_path, listed)
        facts[pseudo_path] = {
            "filesystem": export["fsal"]["fs_name"],
            "path": export["path"],
            "rules": [*map(_rule, export["clients"]), _rule(export)],
            "security_types": export["sectype"],
            "has_nfs4": _NFS_VERSION in export["protocols"],
            "user": export["user"],
            "has_key": export["has_key"],
            "has_caps": export["has_caps"],
            "parent": parent,
            "mount_point": directory,
        }
    return facts


def parse(blocks: Iterable[str], auth_list: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Read the blocks `EXPORT` that the mgr has written. Return the exports by pseudo path.

    An export's key is left out. `has_key` says whether its user has that key in `auth ls`.
    """
    users = {user["entity"]: user for user in auth_list["auth_dump"]}
    listed = (
        _export(block, users) for text in blocks for block in _parse_blocks(text).get("export", ())
    )
    return {export["pseudo"]: export for export in listed}


def _export(block: Mapping[str, Any], users: ByName) -> dict[str, Any]:
    fsal = block.get("fsal", [{}])[0]
    user = f"client.{_value_of(fsal, 'user_id')}"
    key = _value_of(fsal, "secret_access_key")
    return {
        "pseudo": _value_of(block, "pseudo"),
        "path": _value_of(block, "path"),
        "fsal": {"fs_name": _value_of(fsal, "filesystem")},
        "protocols": [int(word) for word in block.get("protocols", ["4"]) if word.isdigit()],
        "sectype": block.get("sectype", []),
        **_rights_in_block(block),
        "clients": [
            {"addresses": client.get("clients", []), **_rights_in_block(client)}
            for client in block.get("client", ())
        ],
        "user": user,
        # An export without a key, or a user that Ceph lacks, passes the respective check.
        "has_key": key in ("", users.get(user, {}).get("key")),
        "has_caps": user not in users or _caps_suffice(users[user]["caps"], block),
    }


def _caps_suffice(caps: Mapping[str, str], block: Mapping[str, Any]) -> bool:
    """Return whether a user's caps allow the export's access.

    The caps that the mgr gives differ between releases, so only the access is compared.
    """
    rules = (block, *block.get("client", ()))
    writes = any(_value_of(rule, "access_type").lower() == "rw" for rule in rules)
    service_caps = (caps.get(service, "") for service in ("mds", "osd"))
    needed = "allow rw" if writes else "allow r"
    return "mon" in caps and all(needed in cap or "allow *" in cap for cap in service_caps)


def _rights_in_block(block: Mapping[str, Any]) -> dict[str, str]:
    return {name: _value_of(block, name) or "none" for name in ("access_type", "squash")}


def _value_of(block: Mapping[str, Any], name: str) -> str:
    return " ".join(block.get(name, ()))


def _parse_blocks(text: str) -> dict[str, Any]:
    """Parse Ganesha's syntax. Each name, in lower case, gets a list of its words or its blocks."""
    open_blocks: list[dict[str, Any]] = [{}]
    tokens: list[str] = []
    for part in _TOKEN.findall(text):
        if part not in ("{", "}", ";"):
            tokens.append(part.strip('"'))
            continue
        if part == "{" and tokens:
            open_blocks.append({})
            open_blocks[-2].setdefault(tokens[-1].lower(), []).append(open_blocks[-1])
        elif part == "}" and len(open_blocks) > 1:
            open_blocks.pop()
        elif tokens:
            open_blocks[-1][tokens[0].lower()] = tokens[1:]
        tokens = []
    return open_blocks[0]
