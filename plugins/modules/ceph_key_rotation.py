"""Begins and finishes the rotation of cephx keys.

Between these two steps, other modules write the new keys to keyring files or Secrets. A new key is
first pending: Ceph accepts it beside the old key. Committing it invalidates the old key.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_key_rotation
short_description: Begin or finish the rotation of cephx keys
version_added: 0.2.0
description:
  - V(begun) gives each user a pending key, which Ceph accepts beside the old one.
  - V(finished) invalidates the old keys. Store the new keys before that.
  - V(told) rotates nothing. It only sends the daemons in O(live) their current keys from the mons.
  - Each step can be repeated after an interruption. All steps need Ceph 18 or later.
  - The result of V(begun) contains keys. Use it with C(no_log).
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.keys]
options:
  state:
    description: The step of the rotation to run.
    type: str
    choices: [begun, told, finished]
    required: true
  generation:
    description: The generation of the new keys. Only V(told) does not need it.
    type: int
  group:
    description: The group of users whose rotation is tracked together, such as C(osd).
    type: str
    default: ""
  users:
    description: The users that get new keys, such as C(osd.3).
    type: list
    elements: str
    default: []
  live:
    description: The OSDs and MDS daemons in O(users) that receive their new key at runtime, without
      a restart.
    type: list
    elements: str
    default: []
  cipher:
    description: The type of the new keys. It becomes the cluster's default for all new keys.
    type: str
    choices: [aes, aes256k, ""]
    default: ""
  commit_first:
    description: Whether V(begun) already invalidates the old keys, for daemons that fetch their key
      from Ceph.
    type: bool
    default: false
  restarted:
    description:
      - The mon, mgr, OSD or gateway that restarts between V(begun) and V(finished).
      - V(begun) waits until it may stop, and V(finished) until it is back.
    type: str
    default: ""
  other_osds:
    description: If O(restarted) is an OSD, the names of further OSDs that restart together with it.
    type: list
    elements: str
    default: []
    version_added: 0.4.0
  osds_need_consent:
    description: Whether an OSD restarts only if C(ceph osd ok-to-stop) allows it.
    type: bool
    default: true
  instances:
    description: For V(finished), the result RV(instances) of V(begun).
    type: list
    elements: str
    default: []
  only_hosts:
    description: The hosts that got the key, if other hosts still lack it. The rotation then remains
      unfinished.
    type: list
    elements: str
    default: []
  groups:
    description: All users of each group. A group reaches the new generation when all its users have
      reached it.
    type: dict
    default: {}
  wait:
    description: Seconds to wait for O(restarted).
    type: float
    default: 300.0
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a second key for an OSD
  ceph_orchestrator.ceph.ceph_key_rotation:
    state: begun
    generation: 2
    group: osd
    users: [osd.3]
  register: begun
  no_log: true
"""

RETURN = r"""
new_keys:
  description: The new key of each user. It is empty in check mode.
  returned: if O(state) is V(begun)
  type: dict
  sample: {osd.3: "********"}
instances:
  description: Identifiers of the current processes of O(restarted), by which V(finished) detects
    the restart.
  returned: if O(state) is V(begun)
  type: list
  elements: str
  sample: ["14102"]
"""


import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, key_rotation, restart_checks

if TYPE_CHECKING:
    from collections.abc import Mapping

_MON_USER = "mon."


def begin(params: Mapping[str, Any]) -> dict[str, Any]:
    """Create pending keys and return them.

    If daemons will restart, first wait until they may stop. For OSDs, ask Ceph only if
    `osds_need_consent` is set. `instances` in the result identifies their current processes, so
    that `finish` can wait for new ones.
    """
    daemons = restart_checks.batch_of(params["restarted"], params["other_osds"])
    if daemons and (params["osds_need_consent"] or not daemons[0].startswith("osd.")):
        restart_checks.wait_until_stoppable(params, daemons)
    with cluster.connect(params) as client:
        if params["cipher"]:
            key_rotation.prefer_type(client, params["cipher"])
        instances = restart_checks.all_process_ids(client, daemons)
        keys = key_rotation.begin(client, params["group"], params["users"], params["generation"])
        if _must_keep_mon_key(params):
            keys = {_MON_USER: key_rotation.active_key(client, _MON_USER)}
        if params["commit_first"]:  # for daemons that fetch their key from Ceph
            _commit(client, params)
    return {"new_keys": keys, "instances": instances}


def send_keys(params: Mapping[str, Any]) -> dict[str, Any]:
    """Send each running daemon its active cephx key. `params["live"]` lists the daemons.

    If one daemon fails, continue with the others, and raise CephError at the end.
    """
    errors = []
    with cluster.connect(params) as client:
        for user in params["live"]:
            try:
                key_rotation.send_active_key(client, user)
            except CephError as error:  # noqa: PERF203 - continue with the other daemons
                errors.append(error.message)
    if errors:
        raise CephError(errno.EIO, "; ".join(errors))
    return {}


def finish(params: Mapping[str, Any]) -> dict[str, Any]:
    """Commit the new keys, wait until the restarted daemons are back, and store the progress."""
    if params["users"] and not params["commit_first"] and not _must_keep_mon_key(params):
        with cluster.connect(params) as client:
            _commit(client, params)
    for daemon in restart_checks.batch_of(params["restarted"], params["other_osds"]):
        restart_checks.wait_for_new_process(params, daemon, params["instances"])
    with cluster.connect(params) as client:
        _record_progress(client, params)
    return {}


def _must_keep_mon_key(params: Mapping[str, Any]) -> bool:
    """Return whether the rotation of the `mon.` key must wait for unreachable hosts.

    If a mon is offline when the new key becomes active, that mon cannot rejoin the cluster. So the
    new key stays pending until all hosts are reachable.

    The keyring files also keep the old key during this time, because new mons read their key from
    these files.

    `only_hosts` lists the hosts that get the key, and is empty unless other hosts must go without.
    """
    return params["users"] == [_MON_USER] and bool(params["only_hosts"])


def _commit(client: CephClient, params: Mapping[str, Any]) -> None:
    for user in params["users"]:
        key_rotation.commit(client, user, live=user in params["live"])


def _record_progress(client: CephClient, params: Mapping[str, Any]) -> None:
    """Store which users are done or, with `only_hosts`, which hosts have the new key so far."""
    names = params["users"] or [params["restarted"]]  # a daemon may restart without a new key
    for name in names:
        if not name:
            continue
        if params["only_hosts"]:
            key_rotation.record_hosts(client, params["group"], name, params["only_hosts"])
        else:
            key_rotation.record_done(client, params["group"], name, params["generation"])
    # Mark the rotation as complete for each group whose users all have their new keys.
    key_rotation.finish_groups(client, params["groups"], params["generation"])


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    if module.check_mode:
        return {"changed": True, "new_keys": {}, "instances": []}
    step = {"begun": begin, "told": send_keys, "finished": finish}[module.params["state"]]
    return {"changed": True, **step(module.params)}


def main() -> None:
    names = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "state": {"type": "str", "choices": ["begun", "told", "finished"], "required": True},
            "generation": {"type": "int"},
            "group": {"type": "str", "default": ""},
            "users": names,
            "live": names,
            "cipher": {"type": "str", "choices": ["aes", "aes256k", ""], "default": ""},
            "commit_first": {"type": "bool", "default": False},
            "restarted": {"type": "str", "default": ""},
            "other_osds": names,
            "osds_need_consent": {"type": "bool", "default": True},
            "instances": names,
            "only_hosts": names,
            "groups": {"type": "dict", "default": {}},
            "wait": {"type": "float", "default": 300.0},
        },
        required_if=[("state", state, ["generation"]) for state in ("begun", "finished")],
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
