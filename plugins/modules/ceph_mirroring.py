"""Mirrors pools, RADOS namespaces and filesystems to other clusters.

Each is named `pool/NAME`, `pool/NAME/NAMESPACE` or `filesystem/NAME`. Its "record" is a config-key
entry with the mirroring settings that we applied.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_mirroring
short_description: Mirror pools, their namespaces and filesystems to other clusters
version_added: 0.2.0
description:
  - Turns mirroring on and off, imports the tokens of peers, and manages snapshot schedules.
  - The applied settings are saved in the config-key store. The module removes only schedules,
    directories and peers that an earlier call has set up.
  - It never turns mirroring off while images are mirrored. The peer would delete its copies.
  - Filesystems need the mgr module C(mirroring), and their schedules need C(snap_schedule).
  - If one entry fails, the others are still processed. The module then fails and names each failed
    entry.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  mirrored:
    description: The pools, namespaces and filesystems.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: C(pool/POOL), C(pool/POOL/NAMESPACE) or C(filesystem/FILESYSTEM).
        type: str
        required: true
      state:
        description:
          - V(absent) turns mirroring off, if an earlier call has managed it.
          - V(released) stops managing the mirroring. It only deletes the saved settings.
          - V(deleting) is V(absent) for a filesystem that is deleted next. It is refused if the
            filesystem has subvolumes.
          - V(deleted) deletes the saved settings and the peers' keys if the pool or namespace no
            longer exists.
        type: str
        choices: [present, absent, released, deleting, deleted]
        default: present
      mode:
        description: Which images are mirrored.
        type: str
        choices: [image, pool, init-only]
        default: image
      remote_namespace:
        description: The namespace at the peer. By default it has the same name.
        type: str
      cluster_namespace:
        description: The namespace of the CephCluster, for the token of a pool.
        type: str
        default: ""
      take_over:
        description: Whether to change a mode or a retention that somebody else has set.
        type: bool
        default: false
      directories:
        description: The directories of a filesystem whose snapshots are mirrored.
        type: list
        elements: str
        default: []
      schedules:
        description: When snapshots are created. Each has C(interval), C(start) and C(path).
        type: list
        elements: dict
        default: []
      retention:
        description: How many snapshots are retained. Each has C(path), C(period) and C(count).
        type: list
        elements: dict
        default: []
      peers:
        description: The peers.
        type: list
        elements: dict
        default: []
        suboptions:
          secret:
            description: Its entry in O(tokens). Without that entry the peer is not changed.
            type: str
            required: true
          digest:
            description: A hash of the token. If it changes, the token is imported again.
            type: str
            default: ""
          kept:
            description: Whether to leave the peer in place when a later call no longer lists it.
            type: bool
            default: false
  tokens:
    description: The tokens of the peers.
    type: list
    elements: dict
    default: []
    suboptions:
      secret:
        description: The name of the Secret that has the token.
        type: str
        required: true
      token:
        description: The token.
        type: str
        required: true
      direction:
        description: C(rx-tx) or C(rx-only), for a pool. Empty means C(rx-tx).
        type: str
        default: ""
  peer_key_generation:
    description: The generation of the key in the pools' peer token. Raising it rotates the key.
    type: int
    default: 0
  peer_key_type:
    description: The type of that key. Empty means Ceph's default.
    type: str
    default: ""
attributes:
  diff_mode:
    description: It shows the commands, without tokens.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Mirror the images of a pool to another cluster
  ceph_orchestrator.ceph.ceph_mirroring:
    mirrored:
      - name: pool/images
        schedules: [{interval: 1h, start: "", path: ""}]
        peers: [{secret: west}]
    tokens:
      - {secret: west, token: "{{ token_of_west }}"}
  no_log: true
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: mirroring of pool vms, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [rbd mirror pool enable images image]
"""


from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands, key_rotation, stored_requests
from ..module_utils.cluster.cephfs import filesystem_removal
from ..module_utils.cluster.mirroring import (
    mirror_filesystems,
    mirror_pools,
    mirror_records,
    mirror_steps,
    mirror_tokens,
)
from ..module_utils.cluster.pool import pool_removal
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError
from ..module_utils.common.managed_file import HostError
from ..module_utils.shared.stored import RBD_PEER_USER

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    Entry = Mapping[str, Any]


class MirroringSetup:
    """Applies the task's mirroring settings to one pool, namespace or filesystem at a time."""

    def __init__(self, session: mirror_steps.Session, parameters: Entry) -> None:
        self._session = session
        self._client = session.client
        self._parameters = parameters
        # The id of each existing pool and filesystem, by names such as `pool/images`.
        self._ids = mirror_records.pool_and_filesystem_ids(
            self._client.command("osd dump"), self._client.command("fs dump")
        )
        self._records = mirror_records.mirroring_entries(stored_requests.read_all(self._client))

    def ensure_peer_key(self) -> None:
        """Create the Ceph user for RBD mirror peers, or rotate its key.

        Peer clusters connect as this user. The key is rotated if the option `peer_key_generation`
        is higher than the key's current generation number.
        """
        client, user = self._client, RBD_PEER_USER
        generation = self._parameters["peer_key_generation"]
        key_type = self._parameters["peer_key_type"]
        needed = any(
            _is_pool(entry["name"]) and entry["state"] == "present"
            for entry in self._parameters["mirrored"]
        )
        if needed and mirror_tokens.lacks_pool_user(client):
            self._session.run_change(
                f"auth get-or-create {user}",
                partial(mirror_tokens.create_pool_user, client, key_type),
            )
        elif generation and key_rotation.client_needs_rotation(client, user, generation):
            self._session.run_change(
                f"auth rotate {user}", partial(key_rotation.rotate_client, client, user, key_type)
            )
        else:
            return
        if generation and not self._session.check:
            key_rotation.record_client(client, user, generation)

    def apply(self, entry: Entry) -> None:
        """Bring the mirroring of one entry into its `state`."""
        name, state = entry["name"], entry["state"]
        if state == "present":
            self._turn_on(entry)
            return
        if not self._records.get(name):  # we do not manage its mirroring
            return
        if state == "released" or not self._has_valid_record(name) or not self._exists(name):
            self._session.run_change(f"forget the mirroring of {name}", partial(self._forget, name))
        elif state == "absent":
            self._mirroring(name).turn_off()
        elif state == "deleting":
            self._refuse_unless_empty(name)
            self._mirroring(name).turn_off()
        # The state "deleted" changes nothing while the pool or namespace still exists.

    def _turn_on(self, entry: Entry) -> None:
        name = entry["name"]
        if self._exists(name):
            pool_or_filesystem_id = self._ids[mirror_records.without_namespace(name)]
            wanted = self._with_tokens_and_defaults(entry)
            self._mirroring(name).turn_on(wanted, pool_or_filesystem_id)
        elif self._session.check:  # in a real run, an earlier task may have created it
            self._session.change_log.append(f"turn on the mirroring of {name}")
        else:
            raise HostError("it does not exist yet")

    def _refuse_unless_empty(self, name: str) -> None:
        if contents := filesystem_removal.describe_contents(self._client, _without_kind(name)):
            raise NotEmptyError(contents, "the filesystem")

    def _mirroring(self, name: str) -> mirror_pools.Mirroring | mirror_filesystems.Mirroring:
        record = self._open_record(name)
        if _is_pool(name):
            return mirror_pools.Mirroring(self._session, _without_kind(name), record)
        return mirror_filesystems.Mirroring(self._session, _without_kind(name), record)

    def _has_valid_record(self, name: str) -> bool:
        """Return False if the record is missing, or is of an earlier pool or filesystem `name`."""
        return mirror_records.is_current(name, self._records.get(name, {}), self._ids)

    def _open_record(self, name: str) -> mirror_records.MirrorRecord:
        """Return the record for reading and writing. It starts empty unless it is valid."""
        settings = self._records.get(name, {}) if self._has_valid_record(name) else {}
        return mirror_records.MirrorRecord(self._client, name, settings, check=self._session.check)

    def _exists(self, name: str) -> bool:
        __, pool, *namespace = name.split("/")
        pool_or_filesystem = mirror_records.without_namespace(name)
        if pool_or_filesystem not in self._ids:
            return False
        return not namespace or namespace[0] in pool_removal.namespaces(pool)

    def _with_tokens_and_defaults(self, entry: Entry) -> Entry:
        """Add to each peer the bootstrap token from its Secret, and default `remote_namespace`."""
        tokens = {token["secret"]: token for token in self._parameters["tokens"]}
        peers = [{"token": "", **peer, **tokens.get(peer["secret"], {})} for peer in entry["peers"]]
        remote = entry["remote_namespace"]
        local_namespace = "".join(entry["name"].split("/")[2:])
        return {
            **entry,
            "peers": peers,
            "remote_namespace": local_namespace if remote is None else remote,
        }

    def _forget(self, name: str) -> None:
        """Delete the record of one pool, namespace or filesystem.

        If `name` is a deleted pool, also delete its peers from the config-key store. Ceph does not
        clean up these entries.
        """
        pool_id = self._records[name].get("id")
        existing_pool_ids = {
            existing_id for other, existing_id in self._ids.items() if _is_pool(other)
        }
        if _is_pool(name) and pool_id not in existing_pool_ids:
            for key in self._client.command("config-key dump", key=f"rbd/mirror/peer/{pool_id}/"):
                self._client.command("config-key rm", key=key)
        self._open_record(name).delete()


def _is_pool(name: str) -> bool:
    return name.startswith(f"{mirror_records.POOL}/")


def _without_kind(name: str) -> str:
    """Return the name as Ceph knows it: `images` for `pool/images`."""
    return name.partition("/")[2]


def _sort_key(entry: Entry) -> tuple[bool, int]:
    """Return the sort key that decides the order in which the entries are applied.

    Mirroring is enabled for a pool first, and then for its namespaces. It is disabled in
    the opposite order.
    """
    present = entry["state"] == "present"
    depth = entry["name"].count("/")
    return present, depth if present else -depth


def _subject(name: str) -> str:
    kind, pool_or_fs, *namespace = name.split("/")
    prefix = "".join(f"namespace {part} of " for part in namespace)
    return f"mirroring of {prefix}{kind} {pool_or_fs}"


def _attempt(subject: str, action: Callable[[], None]) -> Iterator[Failure]:
    try:
        action()
    except ANY_ERROR as error:
        yield Failure(subject, error)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    entries = sorted(module.params["mirrored"], key=_sort_key)
    for name in (entry["name"] for entry in entries):
        if not name.startswith((f"{mirror_records.POOL}/", f"{mirror_records.FILESYSTEM}/")):
            module.fail_json(msg=f"the name {name} must begin with pool/ or filesystem/")
    if module.check_mode and cluster.lacks_connection_files():
        return commands.result([f"turn on the mirroring of {entry['name']}" for entry in entries])
    with cluster.connect(module.params) as client:
        session = mirror_steps.Session(client, check=module.check_mode)
        setup = MirroringSetup(session, module.params)
        failures = list(_attempt(f"key of {RBD_PEER_USER}", setup.ensure_peer_key))
        for entry in entries:
            failures += _attempt(_subject(entry["name"]), partial(setup.apply, entry))
    return commands.result_or_fail(module, session.change_log, failures)


def main() -> None:
    entries = {"type": "list", "elements": "dict", "default": []}
    text = {"type": "str", "default": ""}
    secret = {"type": "str", "required": True, "no_log": False}
    peer = {"secret": secret, "digest": text, "kept": {"type": "bool", "default": False}}
    token = {"secret": secret, "token": {**secret, "no_log": True}, "direction": text}
    states = ["present", "absent", "released", "deleting", "deleted"]
    mirrored = {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": states, "default": "present"},
        "mode": {"type": "str", "choices": ["image", "pool", "init-only"], "default": "image"},
        "remote_namespace": {"type": "str"},
        "cluster_namespace": text,
        "take_over": {"type": "bool", "default": False},
        "directories": {**entries, "elements": "str"},
        "schedules": entries,
        "retention": entries,
        "peers": {**entries, "options": peer},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "mirrored": {**entries, "options": mirrored},
            "tokens": {**entries, "options": token, "no_log": False},
            "peer_key_generation": {"type": "int", "default": 0, "no_log": False},
            "peer_key_type": {**text, "no_log": False},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
