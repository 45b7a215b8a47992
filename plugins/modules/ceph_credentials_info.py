"""Reads the keys of Ceph users and object store users, for use by applications."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_credentials_info
short_description: Read the keys of users for applications
version_added: 0.2.0
description:
  - Reads the keys of existing users. It changes nothing.
  - The result contains keys. Use it with C(no_log), or with O(pipe), which removes the keys from
    the result.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
options:
  users:
    description: The users with their types, such as C(client.app).
    type: list
    elements: str
    default: []
  object_users:
    description: Users of object stores.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The user's id.
        type: str
        required: true
      store:
        description: The object store.
        type: str
        required: true
      realm:
        description: The realm, if it is not named after the store. Empty for Ceph's default.
        type: str
      zonegroup:
        description: The zone group, if it is not named after the store. Empty for Ceph's default.
        type: str
      external:
        description: Whether the store is one of I(external) of the module C(ceph_object_store).
        type: bool
        default: false
      zone:
        description: The zone, if the store serves a zone of a realm with several sites.
        type: str
  realms:
    description: Realms of object stores. Other clusters need their keys to join them.
    type: list
    elements: str
    default: []
  peer_tokens:
    description: Tokens for mirroring peers. A token is left out if its user does not exist.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The name of the token in the result.
        type: str
        required: true
      filesystem:
        description: The filesystem. Without it, the token is the one for all pools.
        type: str
        default: ""
      namespace:
        description: The namespace of the CephCluster, which Rook expects in the token for pools.
        type: str
        default: ""
  by_store:
    description: Whether the result also lists each of O(object_users) under the name C(STORE/NAME).
    type: bool
    default: false
  lenient:
    description: If true, an object store user without a key is skipped instead of causing an error.
    type: bool
    default: false
  pipe:
    description:
      - A named pipe on the machine that runs Ansible. What was read is written to it as JSON, and
        the result of the task has none of it.
    type: str
    default: ""
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read the key of an application
  ceph_orchestrator.ceph.ceph_credentials_info:
    users: [client.app]
  register: found
  no_log: true
"""

RETURN = r"""
credentials:
  description: What each user needs to identify itself, by the user's name.
  returned: without O(pipe)
  type: dict
  sample: {client.app: {key: "********"}}
"""


import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster
from ..module_utils.cluster.mirroring import mirror_tokens
from ..module_utils.cluster.rgw import object_users
from ..module_utils.common.managed_file import HostError
from ..module_utils.s3 import arguments
from ..module_utils.sites import external, realm_keys, user_commands

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.ceph.ceph_client import CephClient


def read_cephx_keys(client: CephClient, users: Sequence[str]) -> dict[str, dict[str, str]]:
    return {user: {"key": str(client.command("auth get", entity=user)[0]["key"])} for user in users}


def read_s3_keys(user: Mapping[str, str]) -> dict[str, str]:
    """Return the first active S3 access key and secret key of an object store user."""
    try:
        s3_keys = user_commands.read_user(user)["keys"]
    except HostError as error:
        message = str(error)
        if object_users.UNKNOWN in message:
            message = (
                f"user {user['name']} does not exist in object store {user['store']}; "
                "`orchestrator run` creates it, or says why it cannot"
            )
        raise CephError(errno.ENOENT, message) from error
    s3_keys = [key for key in s3_keys if key.get("active", True)]
    if not s3_keys:
        message = (
            f"user {user['name']} of {user['store']} has no key; "
            "`orchestrator run` creates one, unless the user was taken over"
        )
        raise CephError(errno.ENOENT, message)
    return {name: str(s3_keys[0][name]) for name in ("access_key", "secret_key")}


def _s3_keys_by_user(user: Mapping[str, str], *, lenient: bool) -> dict[str, dict[str, str]]:
    try:
        return {user["name"]: read_s3_keys(user)}
    except CephError:
        if lenient:
            return {}
        raise


def _read(module: AnsibleModule) -> dict[str, Any]:
    with external.connect(module.params) as client:
        credentials = read_cephx_keys(client, module.params["users"])
        credentials.update(realm_keys.by_realm(client, module.params["realms"]))
        for peer in module.params["peer_tokens"]:
            if token := mirror_tokens.read_local_token(
                client, peer["filesystem"], peer["namespace"]
            ):
                credentials[peer["name"]] = {"token": token}
    for user in module.params["object_users"]:
        keys = _s3_keys_by_user(user, lenient=module.params["lenient"])
        credentials.update(keys)
        if module.params["by_store"]:
            credentials.update({f"{user['store']}/{name}": pair for name, pair in keys.items()})
    return {"changed": False, "credentials": credentials}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "users": {"type": "list", "elements": "str", "default": []},
            "object_users": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    **arguments.ANY_STORE,
                },
            },
            "realms": {"type": "list", "elements": "str", "default": []},
            "peer_tokens": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "no_log": False,
                "options": {
                    "name": {"type": "str", "required": True},
                    "filesystem": {"type": "str", "default": ""},
                    "namespace": {"type": "str", "default": ""},
                },
            },
            "by_store": {"type": "bool", "default": False},
            "lenient": {"type": "bool", "default": False},
            "pipe": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _read)


if __name__ == "__main__":
    main()
