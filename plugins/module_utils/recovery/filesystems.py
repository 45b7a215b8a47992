"""Recreates the CephFS filesystems in a rebuilt mon store, based on their existing pools."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

_SETTINGS = ("max_file_size", "session_timeout", "session_autoclose")


def restore(
    client: CephClient,
    pools: Sequence[Mapping[str, Any]],
    saved: Sequence[Mapping[str, Any]],
    several_ranks: Collection[str],
) -> Iterator[str]:
    """Recreate each filesystem, and yield messages for the user.

    The pools' application metadata shows which filesystems existed. `saved` has their ids and
    settings, if there is a backup.

    `several_ranks` names the filesystems with more than one active MDS. They are not recreated.
    """
    saved_by_pool_id = {filesystem["mdsmap"]["metadata_pool"]: filesystem for filesystem in saved}
    metadata_pools = [pool for pool in pools if _filesystem_of(pool, "metadata")]
    # Restore filesystems with a known id first. Ceph gives the others the next free id, in the
    # order of their pools.
    for pool in sorted(
        metadata_pools, key=lambda pool: (pool["pool"] not in saved_by_pool_id, pool["pool"])
    ):
        name = _filesystem_of(pool, "metadata")
        saved_filesystem = saved_by_pool_id.get(pool["pool"], {})
        mdsmap = saved_filesystem.get("mdsmap", {})
        data_pools = _data_pool_names(name, pools, mdsmap)
        if name in several_ranks or len(mdsmap.get("in", ())) > 1:
            # --recover restores only rank 0. A new rank 1 would overwrite the journal of the old
            # rank 1.
            yield f"filesystem {name} had several active MDS, and is left to you; its pools stay"
        elif data_pools:
            _recreate(client, name, pool["pool_name"], data_pools, saved_filesystem)
            if not saved_filesystem:
                fscid = client.command("fs get", fs_name=name)["id"]
                yield f"filesystem {name} is in no backup; by its age, it has got the id {fscid}"


def _data_pool_names(
    filesystem: str, pools: Sequence[Mapping[str, Any]], mdsmap: Mapping[str, Any]
) -> list[str]:
    """List a filesystem's data pools by id, but with the backup's default data pool first."""
    default_ids = mdsmap.get("data_pools", [])[:1]
    ordered = sorted(pools, key=lambda pool: (pool["pool"] not in default_ids, pool["pool"]))
    return [pool["pool_name"] for pool in ordered if _filesystem_of(pool, "data") == filesystem]


def _filesystem_of(pool: Mapping[str, Any], use: str) -> str:
    """Return the filesystem for which the pool holds `data` or `metadata` (`use`), or ""."""
    return str(pool["application_metadata"].get("cephfs", {}).get(use, ""))


def _recreate(
    client: CephClient,
    name: str,
    metadata: str,
    data: Sequence[str],
    saved_filesystem: Mapping[str, Any],
) -> None:
    client.command(
        "fs new",
        fs_name=name,
        metadata=metadata,
        data=data[0],
        force=True,
        recover=True,  # without it, an MDS would write an empty filesystem over the old one
        **({"fscid": saved_filesystem["id"]} if saved_filesystem else {}),
    )
    for pool in data[1:]:
        client.command("osd pool application rm", pool=pool, app="cephfs", key="data")
        client.command("fs add_data_pool", fs_name=name, pool=pool)
    settings = {}
    if saved_filesystem:
        settings = {key: str(saved_filesystem["mdsmap"][key]) for key in _SETTINGS}
    for key, value in {**settings, "joinable": "true"}.items():
        client.command("fs set", fs_name=name, var=key, val=value)
