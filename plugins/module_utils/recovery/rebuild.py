"""Builds a complete mon store in a new folder, from OSD maps, keyrings and an optional backup.

The OSD maps are the most recent source. The backup adds only what they lack.
"""

from __future__ import annotations

import base64
import json
from dataclasses import dataclass, field
from shlex import quote
from typing import TYPE_CHECKING, Any

from ..ceph import cephx_keys
from ..ceph.ceph_client import CephError
from ..cluster import backup_archive, stored_requests
from ..common import program
from ..common.managed_file import HostError
from . import filesystems, private_mon, stores, users

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence
    from pathlib import Path

    from ..ceph.ceph_client import CephClient

# The config-key prefixes of the requests that `orchestrator osd` and `orchestrator host` store.
_REQUEST_PREFIXES = (f"{stored_requests.PREFIX}osd/", f"{stored_requests.PREFIX}host/")
_AUTH_FORMAT = "3"  # since Ceph 13
_INSECURE_RECLAIM_KEY = "config/global/auth_allow_insecure_global_id_reclaim"


@dataclass(frozen=True)
class Sources:
    """The inputs for a new mon store, apart from the OSD maps.

    - `epoch`: the newest OSD map epoch on any OSD
    - `backup`: the backup's files, or {} if there is no backup
    - `host_users`: the users in the hosts' keyrings. An OSD's user also has the OSD's `uuid`.
    - `caps`: the caps that the manifest gives each user
    - `several_ranks`: the filesystems with more than one active MDS in the manifest
    - `known_osds`: the OSDs that a host has reported, or that the admin has declared lost
    """

    fsid: str
    epoch: int
    backup: Mapping[str, bytes] = field(repr=False)
    host_users: Sequence[Mapping[str, Any]] = field(repr=False)
    caps: Mapping[str, Mapping[str, str]]
    several_ranks: Collection[str]
    known_osds: Collection[str] | None = None

    def saved(self, name: str) -> Any:  # noqa: ANN401 - JSON
        """Return the parsed file `NAME.json` of the backup, or {} if there is none."""
        return json.loads(self.backup.get(f"{name}.json", b"{}"))


def collect_sources(parameters: Mapping[str, Any], old_store: Path, scratch: Path) -> Sources:
    """Collect the sources from the options of the module `ceph_recovery`."""
    backup = backup_archive.unpack_base64(parameters["backup"]) if parameters["backup"] else {}
    if parameters["from_store"]:
        backup = _backup_of(old_store, parameters["mon"], scratch / "old")
    host_users = [user for text in parameters["keys"] for user in json.loads(text)]
    return Sources(
        fsid=parameters["fsid"],
        epoch=parameters["epoch"],
        backup=backup,
        host_users=host_users,
        caps=parameters["caps"],
        several_ranks=parameters["several_ranks"],
        known_osds=parameters.get("known_osds"),
    )


def _backup_of(folder: Path, name: str, scratch: Path) -> dict[str, bytes]:
    """Extract a backup from a mon store that is too outdated to be used directly."""
    stores.snapshot(folder, scratch)
    addrs = private_mon.free_address()
    # Make the copy a cluster of one mon, and run that mon at a private address to read its data.
    stores.reduce_to_one(scratch, name, addrs)
    with private_mon.run_temporary_mon(scratch, name, addrs) as client:
        return backup_archive.collect(client)[0]


def build_store(
    maps: Path, folder: Path, name: str, addrs: str, sources: Sources
) -> tuple[Mapping[str, Mapping[str, Any]], list[str]]:
    """Build the store of a single mon in a new folder.

    `maps` is a tar archive of a store that has only the OSD maps. `name` and `addrs` are the mon's
    id and final addresses. While the store is built, a temporary mon runs at a private address.

    Return the store's users, and notes for the admin.
    """
    folder.mkdir(mode=0o750)
    program.run(["tar", "-xf", str(maps), "-C", str(folder)], stores.SECONDS)
    osdmap = _newest_osdmap(folder, sources)
    users_by_name = _users(osdmap, sources)
    private_address = private_mon.free_address()
    _make_startable(folder, ["--addv", name, private_address], users_by_name, sources)
    notes = list(_notes_on_differences(osdmap, users_by_name, sources))
    with private_mon.run_temporary_mon(folder, name, private_address) as client:
        for module in sources.saved("modules"):
            _enable_module(client, module)
        for entity in cephx_keys.read_all_keys(client).keys() - users_by_name.keys():
            client.command("auth rm", entity=entity)  # a new mon makes client.bootstrap-*
        client.command("fs dump")  # it answers when the first FS map is written
    # Advance the FS map's epoch beyond any that the lost mons used. The OSDs would drop the writes
    # of an MDS that reused an old epoch.
    stores.skip_fsmap_epochs(folder)
    with private_mon.run_temporary_mon(folder, name, private_address) as client:
        saved = sources.saved("filesystems").get("filesystems", [])
        notes += filesystems.restore(client, osdmap["pools"], saved, sources.several_ranks)
        notes += _restore_config_keys(client, sources)
    stores.reduce_to_one(folder, name, addrs)  # gives the mon its final addresses
    return users_by_name, [
        *notes,
        "when the cluster is back, restart its clients and make a new backup",
    ]


def _newest_osdmap(folder: Path, sources: Sources) -> Mapping[str, Any]:
    """Return the store's newest OSD map. Raise HostError if a newer one may exist on some OSD."""
    file = str(folder.with_suffix(".osdmap"))
    stores.edit(folder, "get", "osdmap", f"full_{stores.version(folder, 'osdmap')}", "out", file)
    dumped = program.run(["osdmaptool", file, "--dump", "json"], stores.SECONDS)
    osdmap: Mapping[str, Any] = json.loads(dumped)
    if osdmap["fsid"] != sources.fsid or osdmap["epoch"] < sources.epoch:
        actual = f"epoch {osdmap['epoch']} of cluster {osdmap['fsid']}"
        raise HostError(f"the OSD maps end with {actual}, not {sources.epoch} of {sources.fsid}")
    up = [f"osd.{osd['osd']}" for osd in osdmap["osds"] if osd["up"]]
    unread = [name for name in up if name not in sources.known_osds] if sources.known_osds else []
    if unread:
        raise HostError(
            f"{', '.join(unread)} ran until the end and may have newer maps, but no host has shown "
            f"it. Add its host to the inventory, or say --lost {' --lost '.join(unread)}"
        )
    return osdmap


def _uuids(osdmap: Mapping[str, Any]) -> dict[str, str]:
    return {f"osd.{osd['osd']}": osd["uuid"] for osd in osdmap.get("osds", ())}


def _users(osdmap: Mapping[str, Any], sources: Sources) -> Mapping[str, Mapping[str, Any]]:
    """Choose the cephx users of the new store.

    OSD ids are reused, so an OSD's key is accepted only if its uuid matches the current OSD map.
    Other users have no uuid on either side, so they always pass. `users.choose` takes each user's
    newest key, and creates a key for each OSD in its last argument that has none.
    """
    current_uuids = _uuids(osdmap)
    backup_uuids = _uuids(sources.saved("osds"))
    saved = (
        *sources.saved("users").get("auth_dump", ()),
        *users.parse(sources.backup.get("mon.keyring", b"").decode()),
    )

    def has_current_uuid(user: Mapping[str, Any], uuid: str | None) -> bool:
        return uuid == current_uuids.get(user["entity"])

    return users.choose(
        (user for user in saved if has_current_uuid(user, backup_uuids.get(user["entity"]))),
        (user for user in sources.host_users if has_current_uuid(user, user.get("uuid"))),
        sources.caps,
        (f"osd.{osd['osd']}" for osd in osdmap["osds"] if "destroyed" not in osd.get("state", ())),
    )


def _make_startable(
    folder: Path,
    add_mon_options: Sequence[str],
    users_by_name: Mapping[str, Mapping[str, Any]],
    sources: Sources,
) -> None:
    """Add a monmap and the cephx users to a store that has only OSD maps so far.

    `add_mon_options` are for monmaptool.
    """
    monmap, keyring = folder.with_suffix(".monmap"), folder.with_suffix(".keyring")
    create = [
        "monmaptool",
        str(monmap),
        "--create",
        f"--fsid={sources.fsid}",
        "--print",
        *add_mon_options,
    ]
    # Only newer releases have cipher settings. If this one prints them, write the monmap again.
    if "auth_allowed_ciphers" in program.run(create, stores.SECONDS):
        ciphers = _ciphers(sources.saved("mons"), users_by_name)
        program.run([*create, "--clobber", *ciphers], stores.SECONDS)
    others = [user for entity, user in users_by_name.items() if entity != "mon."]
    for file, file_users in ((keyring, others), (folder / "keyring", [users_by_name["mon."]])):
        file.touch(mode=0o600)
        file.write_text(users.render(file_users))
    files = ("--keyring", str(keyring), "--monmap", str(monmap))
    program.run(["ceph-monstore-tool", str(folder), "rebuild", "--", *files], stores.SECONDS)
    # The tool does not write the format version. Without it, a mon would "upgrade" the caps of
    # users that are added later, and could crash while doing so.
    stores.edit(folder, "set", "auth", "format_version", "ver", _AUTH_FORMAT)


def _ciphers(
    saved: Mapping[str, Any], users_by_name: Mapping[str, Mapping[str, Any]]
) -> Iterator[str]:
    """Yield monmaptool's options for the cephx ciphers. `saved` is the backup's monmap.

    An old key type that a client still uses, such as a CSI driver, is allowed, but does not
    determine the cipher of service tickets.
    """
    types = {entity: cephx_keys.type_of(user["key"]) for entity, user in users_by_name.items()}
    all_types = {*cephx_keys.accepted_types(saved), *types.values()}
    allowed = sorted(key_type for key_type in all_types if key_type != "")
    yield f"--auth-allowed-ciphers={','.join(allowed)}"
    for use in ("service", "preferred"):
        name = saved.get(f"auth_{use}_cipher", {}).get("name", types["mon."])
        yield f"--auth-{use}-cipher={name}"


def _notes_on_differences(
    osdmap: Mapping[str, Any], users_by_name: Mapping[str, Mapping[str, Any]], sources: Sources
) -> Iterator[str]:
    """Yield notes about omitted users, and about OSDs, pools and keys newer than the backup."""
    for entity in sorted({user["entity"] for user in sources.host_users} - users_by_name.keys()):
        remedy = f"`ceph auth add {quote(entity)} -i KEYRING mon CAPS osd CAPS` brings it back"
        yield f"user {entity} is left out, as nothing says what it may do. {remedy}"
    if not sources.backup:
        return
    saved_map = sources.saved("osds")
    pools = {pool["pool"] for pool in saved_map["pools"]}
    keys = {user["key"] for user in sources.saved("users")["auth_dump"]}
    keys.add(users_by_name["mon."]["key"])
    newer = [
        *(name for name, _uuid in sorted(_uuids(osdmap).items() - _uuids(saved_map).items())),
        *(f"pool {pool['pool_name']}" for pool in osdmap["pools"] if pool["pool"] not in pools),
        *(
            f"the key of {entity}"
            for entity, user in users_by_name.items()
            if user["key"] not in keys
        ),
    ]
    yield from (f"{thing} is newer than the backup, and is kept" for thing in newer)


def _restore_config_keys(client: CephClient, sources: Sources) -> Iterator[str]:
    """Restore the backup's config-keys except unfinished requests, and yield notes.

    Options are config-keys too. A mon reads them at its next start.
    """
    values = {key: text.encode() for key, text in sources.saved("config-keys").items()}
    values |= {
        key: base64.b64decode(text) for key, text in sources.saved("config-keys.base64").items()
    }
    if not sources.backup:  # the earlier value is unknown, so choose the secure one
        values[_INSECURE_RECLAIM_KEY] = b"false"
    for key in [key for key in values if key.startswith(_REQUEST_PREFIXES)]:
        # An unfinished request may have been canceled since the backup, and could wipe a disk.
        if not json.loads(values[key]).get("done"):
            del values[key]
            what = " ".join(key[len(stored_requests.PREFIX) :].split("/")[:2])
            yield f"the request for {what} is left out, as it may have been canceled since"
    commands = [("config-key set", {"key": key, "inbuf": value}) for key, value in values.items()]
    for answer in client.together(commands):
        if isinstance(answer, CephError):
            raise answer


def _enable_module(client: CephClient, module: str) -> None:
    try:
        client.command("mgr module enable", module=module, force=True)
    except CephError:  # until Ceph 16, `force` is a string and not a boolean
        client.command("mgr module enable", module=module, force="--force")
