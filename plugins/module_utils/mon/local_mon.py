"""Gets connection settings from a local mon if `mon_host` or the admin keyring is missing.

We must connect to Ceph before we can repair ceph.conf or the keyring. There are two reasons.
The keys are stored in Ceph. Also, every change needs a lock, which is stored in Ceph too.
"""

from __future__ import annotations

import os
from pathlib import Path

from ..ceph.ceph_client import CephError
from ..common import layout, managed_file
from ..conf import ceph_conf
from . import mon_store, monmap

CONF = "/etc/ceph/ceph.conf"
ADMIN_KEYRING = "/etc/ceph/ceph.client.admin.keyring"


def fallback_client_arguments() -> dict[str, str]:
    """Return fallback arguments for `CephClient` if `mon_host` or the admin keyring is missing.

    The addresses and the key come from a mon on this host. Return {} if nothing is missing.
    """
    has_own_key = _has_ceph_conf_variable() or Path(ADMIN_KEYRING).exists()
    mon_keyring = "" if has_own_key else _local_mon_keyring()
    arguments = fallback_mon_host()
    if mon_keyring:
        arguments.update(name="mon.", keyring=mon_keyring)
    return arguments


def mon_user_arguments() -> dict[str, str]:
    """Return the `CephClient` arguments to connect as `mon.`, with a local mon's keyring.

    Return {} if this host has no such keyring, or if CEPH_CONF is set, as in a pod.
    """
    mon_keyring = "" if _has_ceph_conf_variable() else _local_mon_keyring()
    return {**fallback_mon_host(), "name": "mon.", "keyring": mon_keyring} if mon_keyring else {}


def fallback_mon_host() -> dict[str, str]:
    """Ask a mon on this host for the mons' addresses, if ceph.conf lacks them.

    Return {} if ceph.conf has the addresses, or if no mon on this host is in a quorum.
    """
    addresses = "" if _has_ceph_conf_variable() or _has_mon_host() else _mon_host_from_local_mon()
    return {"mon_host": addresses} if addresses else {}


def _has_ceph_conf_variable() -> bool:
    """Return whether the environment variable CEPH_CONF is set, as it is in a pod."""
    return bool(os.environ.get("CEPH_CONF"))


def _has_mon_host() -> bool:
    options = ceph_conf.parse(managed_file.read(CONF))
    return bool(options.get("global", {}).get("mon_host"))


def _mon_host_from_local_mon() -> str:
    for mon_id in mon_store.local_ids():
        try:
            view = monmap.read_from_socket(mon_id)
        except CephError:
            continue
        if view.quorum:
            return ",".join(member.vector for member in view.members)
    return ""


def _local_mon_keyring() -> str:
    """Return the path of a local mon's keyring, or "" if there is none."""
    paths = (
        layout.find_daemon("mon", mon_id).folder / "keyring" for mon_id in mon_store.local_ids()
    )
    return next((str(path) for path in paths if path.exists()), "")
