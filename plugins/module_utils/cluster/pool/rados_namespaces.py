"""Lists the RADOS namespaces of each pool in which we manage at least one namespace."""

from __future__ import annotations

import errno
from functools import partial
from typing import TYPE_CHECKING, Any

from ...ceph import ceph_client
from .. import managed_resources

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

_RECORD_PREFIX = f"{managed_resources.PREFIX}CephBlockPoolRadosNamespace/"
_OBJECT = "rbd_namespace"
_KEY_PREFIX = "name_"
"""The RADOS object and omap key prefix under which librbd lists a pool's namespaces.

We read the object directly, because `rbd namespace ls` would start a process for each pool.
"""
_KEYS_PER_READ = 1000
_OSD_TIMEOUT_SECONDS = "3"


def query(client: ceph_client.CephClient, records: object) -> dict[str, list[str] | None]:
    """Map each pool to its namespaces, or to None if the pool could not be read.

    `records` is the dump of the config-key entries for the resources that we manage. The key of a
    namespace ends with `CephBlockPoolRadosNamespace/POOL/NAMESPACE`.
    """
    keys = records if isinstance(records, dict) else ()
    pools = sorted(
        {key[len(_RECORD_PREFIX) :].split("/")[0] for key in keys if key.startswith(_RECORD_PREFIX)}
    )
    try:
        listed = client.call(partial(_list_all, pools)) if pools else {}
    except ceph_client.CephError:
        listed = {}
    return {pool: listed.get(pool) for pool in pools}


def _list_all(pools: Sequence[str], cluster: Any) -> dict[str, list[str]]:  # noqa: ANN401 - rados.Rados
    """List the namespaces of the pools. `client.call` runs this in a child process."""
    import rados  # noqa: PLC0415 - only the child process loads librados

    cluster.conf_set("rados_osd_op_timeout", _OSD_TIMEOUT_SECONDS)
    listed = {}
    for pool in pools:
        try:
            listed[pool] = list(_names(cluster.open_ioctx(pool), rados.ReadOpCtx))
        except rados.Error as error:  # noqa: PERF203 - a pool or its list may not exist
            if abs(getattr(error, "errno", 0) or 0) != errno.ENOENT:
                break  # OSDs are down; more timeouts would only delay their repair
            listed[pool] = []
    return listed


def _names(ioctx: Any, new_read: Any) -> Iterator[str]:  # noqa: ANN401 - types of rados
    """Yield a pool's namespaces. Each read continues after the last key of the read before."""
    last_key = ""
    while True:
        with new_read() as read:
            entries, __ = ioctx.get_omap_vals(read, last_key, _KEY_PREFIX, _KEYS_PER_READ)
            ioctx.operate_read_op(read, _OBJECT)
            keys = [key for key, __ in entries]
        if not keys:
            return
        yield from (key[len(_KEY_PREFIX) :] for key in keys)
        last_key = keys[-1]
