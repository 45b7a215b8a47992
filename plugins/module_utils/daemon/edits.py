"""Finds what was changed by hand of the things that an RGW or NFS server reads only at its start.

Its process may have read the change, so the repair must restart it.
"""

from __future__ import annotations

import ast
import json
import re

from ..cluster import cluster
from ..common import managed_file, records
from ..conf import ceph_conf
from ..shared import daemon_types

_PLAIN_VALUE = re.compile(r"""[^\s#;\\"'](?:[^\n#;\\"']*[^\s#;\\"'])?""")
"""Earlier releases have written other values differently, which must not look like an edit."""


def recorded_options(state_file: str) -> dict[str, str]:
    """Return the options that we have last set for an RGW in ceph.conf.

    The role `rgw` passes all options as `restart_on`, in Python's syntax, and the state file stores
    that text.
    """
    try:
        options = dict(ast.literal_eval(json.loads(managed_file.read(state_file))["restart_on"]))
    except (KeyError, OSError, SyntaxError, TypeError, ValueError):
        return {}
    return {str(name): str(value) if value else "" for name, value in options.items()}


def in_ceph_conf(kind: str, daemon_id: str) -> list[str]:
    """Describe each of our options for an RGW that ceph.conf lacks, or has with another value."""
    state_file = str(records.state_file_path(kind, daemon_id))
    recorded = recorded_options(state_file) if kind == "rgw" else {}
    if not recorded:
        return []
    try:
        sections = ceph_conf.parse(managed_file.read(cluster.CONF))
    except OSError:
        return []
    present = sections.get(daemon_types.by_name(kind).entity(daemon_id), {})
    return [
        f"{cluster.CONF}: {name} is {'changed' if option in present else 'missing'}"
        for name, value in sorted(recorded.items())
        if _PLAIN_VALUE.fullmatch(value)
        and present.get(option := ceph_conf.option_name(name)) != value
    ]


def may_be_in_effect(kind: str, daemon_id: str) -> bool:
    """Return whether the running server may use other options or files than we have given it."""
    if kind not in ("rgw", "nfs"):
        return False
    changed = records.read(kind, daemon_id).changed_files()
    return any("/systemd/" not in path for path in changed) or bool(in_ceph_conf(kind, daemon_id))
