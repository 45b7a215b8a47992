"""Connects an Ansible module to Ceph, with a timeout and a check of the cluster's fsid."""

from __future__ import annotations

import errno
import os
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephClient, CephError
from ..common import layout
from ..mon import local_mon
from ..shared.well_known import COMMAND_SECONDS

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from ansible.module_utils.basic import AnsibleModule

CONF = local_mon.CONF
ADMIN_KEYRING = local_mon.ADMIN_KEYRING
MON_KEYRING = "/etc/ceph/ceph.mon.keyring"


def _from_environment(name: str) -> str:
    from ansible.module_utils.basic import env_fallback  # noqa: PLC0415 - views run without Ansible

    return str(env_fallback(name))


# Options of every module that talks to the cluster; doc_fragments/cluster.py documents them.
ARGUMENTS: dict[str, dict[str, Any]] = {
    "fsid": {"type": "str", "default": ""},
    "timeout": {
        "type": "float",
        "default": 15.0,
        "fallback": (_from_environment, [COMMAND_SECONDS]),
    },
}


@contextmanager
def connect(parameters: Mapping[str, Any]) -> Iterator[CephClient]:
    """Connect as client.admin, and refuse a cluster whose fsid is not the expected one."""
    # If ceph.conf names no fsid, `layout` uses this one to find the cluster's folder on the host.
    layout.CALLER.fsid = parameters["fsid"]
    with ExitStack() as stack:
        client = _connect(stack, parameters["timeout"])
        wanted = parameters["fsid"]
        actual = fsid_of(client)
        if wanted and wanted != actual:
            raise CephError(
                errno.EPERM,
                f"this host's {CONF} leads to the cluster {actual}, not to {wanted}: refused",
            )
        yield client


def _connect(stack: ExitStack, timeout: float) -> CephClient:
    """Return a connected client. If Ceph refuses the admin key, use a local mon's key.

    The admin key is outdated on a host that missed a key rotation.
    """
    try:
        return stack.enter_context(
            CephClient(timeout=timeout, **local_mon.fallback_client_arguments())
        )
    except CephError as error:
        fallback = (
            local_mon.mon_user_arguments() if error.errno in (errno.EACCES, errno.EPERM) else {}
        )
        if not fallback:
            raise
        return stack.enter_context(CephClient(timeout=timeout, **fallback))


def fsid_of(client: CephClient) -> str:
    answer = client.command("fsid")
    return str(answer["fsid"] if isinstance(answer, dict) else answer).strip()


def lacks_connection_files() -> bool:
    """Return whether this host lacks the ceph.conf or admin keyring that a connection needs.

    This is normal before the first mon is created.
    """
    custom_conf = os.environ.get("CEPH_CONF")
    needed = [custom_conf] if custom_conf else [CONF, ADMIN_KEYRING]
    return not all(Path(path).exists() for path in needed)


def run_and_exit(
    module: AnsibleModule, reconcile: Callable[[AnsibleModule], dict[str, Any]]
) -> None:
    """Run the Ansible module's main function, and exit with its result.

    If the function raises CephError, the module fails with Ceph's error text and errno.
    """
    try:
        module.exit_json(**reconcile(module))
    except CephError as error:
        module.fail_json(msg=error.message, errno=error.errno)
