"""Selects the pools for which the mgr exports per-image RBD statistics to Prometheus."""

from __future__ import annotations

import errno
import re
from typing import TYPE_CHECKING

from ...ceph.ceph_client import CephError
from ...shared.stored import RBD_STATS_OPTION
from ..commands import Command

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ...ceph.ceph_client import CephClient


def read_option(client: CephClient) -> str:
    try:
        return str(client.command("config get", who="mgr", key=RBD_STATS_OPTION))
    except CephError as error:
        if error.errno == errno.ENOENT:  # no mgr has registered its options yet
            return ""
        raise


def commands(current_value: str, wanted: Mapping[str, bool]) -> Iterator[Command]:
    """Yield the command that updates the mgr option `rbd_stats_pools`, if it must change.

    `wanted` maps pool names to True (add) or False (remove). Other pools stay in the option,
    because somebody has added them by hand.
    """
    enabled = {pool for pool in re.split(r"[\s,;]+", current_value.strip('"')) if pool}
    unwanted = {name for name, on in wanted.items() if not on}
    after = (enabled | wanted.keys()) - unwanted
    if after == enabled:
        return
    option = {"who": "mgr", "name": RBD_STATS_OPTION}
    # Set the option even if the list is empty, because a running mgr does not notice when an option
    # is removed.
    yield Command("config set", {**option, "value": ",".join(sorted(after))})
    if not after:
        yield Command("config rm", option)
