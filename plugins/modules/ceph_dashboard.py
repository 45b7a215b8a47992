"""Creates the admin user of the Ceph dashboard, and a certificate if the dashboard has none."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_dashboard
short_description: Set up the dashboard of a Ceph cluster
version_added: 0.1.0
description:
  - Creates a self-signed certificate if there is none. An existing one is never replaced.
  - Creates the user with the role administrator. Without O(password) the module creates a random
    password on the host. An existing user keeps the password unless another one is given.
  - The password is stored in the cluster's key-value store under the key
    C(ceph-orchestrator/dashboard). Results and messages never show it. Still use C(no_log), because
    the password is an argument.
  - A mgr that has just started, or has just turned the dashboard on, does not know the commands
    yet. The module then repeats them up to O(attempts) times.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  certificate:
    description: Whether the dashboard needs a certificate.
    type: bool
    default: true
  chain:
    description:
      - A certificate in PEM format, to use instead of a self-signed certificate.
      - If it replaces another certificate, a restart request is stored for each mgr. The
        orchestrator's next run restarts them.
    type: str
    default: ""
  private_key:
    description: The private key of the certificate in O(chain).
    type: str
    default: ""
  username:
    description: The user.
    type: str
    default: admin
  password:
    description:
      - The user's password. If it is empty, an existing user keeps the password and a new one gets
        a random one.
    type: str
    default: ""
  attempts:
    description: How often a command is sent to a mgr that is not ready.
    type: int
    default: 6
  pause:
    description: Seconds between two attempts.
    type: float
    default: 4.0
attributes:
  diff_mode:
    description: Shows nothing, because the differences are secret.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Set the dashboard up
  ceph_orchestrator.ceph.ceph_dashboard:
    password: "{{ vault_dashboard_password }}"
  no_log: true
"""

RETURN = r"""
changes:
  description: What was created or changed.
  returned: always
  type: list
  elements: str
  sample: [certificate, user]
"""


import errno
import secrets
import string
import time
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import config_keys, config_view, owned
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, stored_requests
from ..module_utils.shared import redact

if TYPE_CHECKING:
    from collections.abc import Callable


_KEY_PREFIX = "mgr/dashboard/"
_PASSWORD_LENGTH = 20
_ALPHABET = string.ascii_letters + string.digits
# These errors mean that the mgr does not know the command yet, has not loaded the module, or does
# not answer.
_NOT_READY = (
    errno.EINVAL,
    errno.EOPNOTSUPP,
    errno.EAGAIN,
    errno.ETIMEDOUT,
    errno.ENOTCONN,
    errno.EPIPE,
)


class DashboardState(NamedTuple):
    """The dashboard's current state, read from the mons' config-key store.

    The mgr is not asked, because it may not answer yet.
    """

    certificate: bool
    users: frozenset[str]
    password: str


class Wanted(NamedTuple):
    """The task's options. `certificate` asks for a self-signed one if the dashboard has none."""

    certificate: bool
    username: str
    password: str


def observe(client: CephClient, username: str) -> DashboardState:
    active = client.command("mgr dump").get("active_name", "")
    keys = (f"{_KEY_PREFIX}crt", f"{_KEY_PREFIX}{active}/crt")
    accounts = config_keys.get(client, f"{_KEY_PREFIX}accessdb_v2") or {}
    login = config_keys.get(client, owned.DASHBOARD) or {}
    return DashboardState(
        certificate=any(config_keys.exists(client, key) for key in keys),
        users=frozenset(map(str, accounts.get("users") or ())),
        password=config_view.password_as_in_secret(login)
        if login.get("username") == username
        else "",
    )


def difference(current: DashboardState, wanted: Wanted) -> list[str]:
    """List what must change: the certificate, the user or the password.

    An existing certificate always stays. An existing user's password changes only if the task gives
    a new one.
    """
    changes = []
    if wanted.certificate and not current.certificate:
        changes.append("certificate")
    if wanted.username not in current.users:
        changes.append("user")
    elif wanted.password and wanted.password != current.password:
        changes.append("password")
    return changes


def random_password() -> str:
    """Generate a random password of 20 characters, the same length as in Rook.

    It has only letters and digits, so it needs no quotes in a shell or a file.
    """
    return "".join(secrets.choice(_ALPHABET) for __ in range(_PASSWORD_LENGTH))


class Mgr:
    """Sends commands to the active mgr. If the mgr is not ready, the command is sent again later.

    Each attempt uses a new connection.
    """

    def __init__(self, module: AnsibleModule) -> None:
        self._parameters = module.params

    def send(self, prefix: str, inbuf: bytes = b"", **arguments: Any) -> None:  # noqa: ANN401
        attempts = max(1, self._parameters["attempts"])
        error = self._try_command(prefix, inbuf, arguments)
        for __ in range(attempts - 1):
            if error is None or error.errno not in _NOT_READY:
                break
            time.sleep(self._parameters["pause"])
            error = self._try_command(prefix, inbuf, arguments)
        if error and error.errno in _NOT_READY:
            text = f"the dashboard is not ready: asked {attempts} times; {error.message}"
            raise CephError(error.errno, text)
        if error:
            raise error

    def _try_command(
        self, prefix: str, inbuf: bytes, arguments: dict[str, Any]
    ) -> CephError | None:
        try:
            with cluster.connect(self._parameters) as client:
                client.command(prefix, inbuf=inbuf, target="mgr", **arguments)
        except CephError as error:
            return error
        return None


def apply(
    changes: list[str],
    wanted: Wanted,
    current: DashboardState,
    send_to_mgr: Callable[..., None],
    save_password: Callable[..., None],
) -> None:
    """Create the dashboard's certificate and user, or set the password, as needed.

    `save_password` stores the password in the cluster. If we generate a password, we save it
    before the dashboard gets it, so that it cannot be lost. If the Ansible task gives a password,
    we save it after the dashboard has accepted it.
    """
    if "certificate" in changes:
        send_to_mgr("dashboard create-self-signed-cert")
    if "user" not in changes and "password" not in changes:
        return
    password = wanted.password or current.password or random_password()
    if not wanted.password:
        save_password(password)
    inbuf = password.encode()
    if "user" in changes:
        send_to_mgr(
            "dashboard ac-user-create",
            inbuf=inbuf,
            username=wanted.username,
            rolename="administrator",
            force_password=True,
        )
    else:
        send_to_mgr(
            "dashboard ac-user-set-password",
            inbuf=inbuf,
            username=wanted.username,
            force_password=True,
        )
    if wanted.password:
        save_password(password)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = Wanted(
        certificate=module.params["certificate"],
        username=module.params["username"],
        password=module.params["password"],
    )
    current = DashboardState(certificate=False, users=frozenset(), password="")
    # `chain` is the user's own certificate. It replaces a self-signed one.
    chain = module.params["chain"]
    stored_chain = ""
    if not (module.check_mode and cluster.lacks_connection_files()):
        with cluster.connect(module.params) as client:
            current = observe(client, wanted.username)
            if chain:
                stored_chain = config_view.dashboard_certificate(client)
    changes = difference(current, wanted._replace(certificate=False) if chain else wanted)
    if changes and not module.check_mode:
        apply(changes, wanted, current, Mgr(module).send, lambda text: _save_password(module, text))
    if chain != stored_chain:
        changes.append("certificate")
        if not module.check_mode:
            _set_certificate(module, restart_mgrs=current.certificate)
    return {"changed": bool(changes), "changes": changes}


def _set_certificate(module: AnsibleModule, *, restart_mgrs: bool) -> None:
    """Set the user's certificate. With `restart_mgrs`, store a request to restart each mgr.

    The private key is set first, because later runs take the certificate as proof of both.
    """
    with cluster.connect(module.params) as client:
        dump = client.command("mgr dump")
        names = [dump["active_name"], *(mgr["name"] for mgr in dump["standbys"])]
        if restart_mgrs:
            for name in filter(None, names):
                stored_requests.put(client, f"restart/mgr.{name}", {"certificate": True})
    Mgr(module).send("dashboard set-ssl-certificate-key", module.params["private_key"].encode())
    Mgr(module).send("dashboard set-ssl-certificate", module.params["chain"].encode())


def _save_password(module: AnsibleModule, password: str) -> None:
    login = config_view.login_entry(module.params["username"], password)
    with cluster.connect(module.params) as client:
        config_keys.put(client, owned.DASHBOARD, login)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "certificate": {"type": "bool", "default": True},
            "chain": {"type": "str", "default": "", "no_log": True},
            "private_key": {"type": "str", "default": "", "no_log": True},
            "username": {"type": "str", "default": "admin"},
            "password": {"type": "str", "default": "", "no_log": True},
            "attempts": {"type": "int", "default": 6},
            "pause": {"type": "float", "default": 4.0},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**_reconcile(module))
    except CephError as error:
        password = module.params["password"]
        text = error.message.replace(password, redact.HIDDEN) if password else error.message
        module.fail_json(msg=text, errno=error.errno)


if __name__ == "__main__":
    main()
