"""Reads the configured listen addresses and ports of an RGW or an NFS server."""

from __future__ import annotations

import re
from pathlib import Path

from ..cluster import cluster
from ..common import managed_file
from ..conf import ceph_conf
from ..shared import daemon_types, rgw_frontends
from ..shared.rgw_frontends import Endpoint

TYPES = ("rgw", "nfs")


def configured_endpoints(kind: str, daemon_id: str, data_dir: str) -> list[Endpoint]:
    """Return the endpoints in the daemon's config files, which apply from its next start."""
    if kind == "nfs":
        text = managed_file.read(f"{data_dir}/ganesha.conf")
        return [Endpoint(int(port)) for port in re.findall(r"NFS_Port = (\d{1,5});", text)]
    if kind != "rgw":
        return []
    sections = ceph_conf.parse(managed_file.read(cluster.CONF))
    options = sections.get(daemon_types.by_name(kind).entity(daemon_id), {})
    return rgw_frontends.parse(options.get(rgw_frontends.OPTION, ""))


def missing_files(frontends: str) -> list[str]:
    """Return the certificates and keys that `rgw_frontends` names, and that this host lacks."""
    missing = []
    for name, value in rgw_frontends.settings(frontends):
        if name not in ("ssl_certificate", "ssl_private_key"):
            continue
        # A value may also refer to the config-key store, or have variables that only the gateway
        # can expand.
        is_plain_path = value.startswith("/") and "$" not in value
        if is_plain_path and not Path(value).exists():
            missing.append(value)
    return missing
