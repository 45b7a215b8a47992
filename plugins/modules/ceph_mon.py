"""Removes mons from the monmap and changes their addresses without losing the quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_mon
short_description: Manage the members of a Ceph cluster's monmap
version_added: 0.1.0
description:
  - Removes mons from the monmap. Remove a mon here before you stop its daemon. A stopped mon that
    is still in the map counts against the majority.
  - Changes the addresses of mons. A mon with new addresses restarts by itself.
  - Refuses a removal if fewer than two mons would stay, or if the remaining ones would have no
    majority in quorum.
  - Waits until the other mons are in quorum again. For a mon with new addresses it waits a shorter
    time, because the other mons may keep their connections to its old address. Such a mon rejoins
    only after the others are restarted, and no further address is changed until then.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster]
options:
  mons:
    description: The mons.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The mon's id.
        type: str
        required: true
      state:
        description:
          - Whether the mon may be in the map. A missing mon is not added, because mons add
            themselves when they start.
        type: str
        choices: [absent, present]
        default: absent
      addrs:
        description: All addresses of the mon, in Ceph's own form. If it is empty, they are not
          changed.
        type: str
        default: ""
  wait:
    description: Seconds to wait for the quorum after a change.
    type: float
    default: 60.0
attributes:
  check_mode:
    description: Shows what would change. Fails if the change would be refused.
    support: full
  diff_mode:
    description: Shows the members of the map.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Remove a mon from the monmap
  ceph_orchestrator.ceph.ceph_mon:
    mons:
      - name: d

- name: Turn off the old protocol of a mon
  ceph_orchestrator.ceph.ceph_mon:
    mons:
      - name: a
        state: present
        addrs: "[v2:192.0.2.1:3300]"
"""

RETURN = r"""
removed:
  description: The mons that were removed.
  returned: always
  type: list
  elements: str
  sample: [d]
readdressed:
  description: The mons that got other addresses.
  returned: always
  type: list
  elements: str
  sample: [a]
outside:
  description: The mon with new addresses that is not in quorum again yet.
  returned: always
  type: list
  elements: str
  sample: []
"""


import errno
import re
import time
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError, read_until
from ..module_utils.cluster import cluster
from ..module_utils.daemon import readiness

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


_MIN_REMAINING_MONS = 2
_REJOIN_SECONDS = 30.0
_ADDRESS = re.compile(r"(v[12]|any):(\[[^\[\]]+\]|[^:,\[\]]+):(\d+)")


class Members(NamedTuple):
    """The names of all mons in the monmap, the names of the mons in quorum, and all addresses."""

    all: list[str]
    quorum: list[str]
    addrs: dict[str, frozenset[str]]


class Changes(NamedTuple):
    removals: list[str]
    addresses: dict[str, str]  # name → all addresses, in Ceph's own form


def observe(client: CephClient) -> Members:
    dump = client.command("mon dump")
    names = {int(mon["rank"]): str(mon["name"]) for mon in dump["mons"]}
    return Members(
        sorted(names.values()),
        [names[rank] for rank in dump["quorum"]],
        {str(mon["name"]): _addresses(mon) for mon in dump["mons"]},
    )


def _addresses(mon: Mapping[str, Any]) -> frozenset[str]:
    vector = (mon.get("public_addrs") or {}).get("addrvec") or ()
    return frozenset(f"{address['type']}:{address['addr']}" for address in vector)


def parse_addresses(addrs: str) -> frozenset[str]:
    """Read addresses in a form like `[v2:[fd00::1]:3300,v1:[fd00::1]:6789]`.

    The order of the addresses does not matter.
    """
    return frozenset(":".join(parts) for parts in _ADDRESS.findall(addrs))


def difference(current: Members, mons: Sequence[Mapping[str, Any]]) -> Changes:
    unwanted = {mon["name"] for mon in mons if mon["state"] == "absent"}
    wanted = {mon["name"]: mon["addrs"] for mon in mons if mon["state"] == "present"}
    return Changes(
        [name for name in current.all if name in unwanted],
        {
            name: addrs
            for name, addrs in wanted.items()
            if addrs and name in current.addrs and parse_addresses(addrs) != current.addrs[name]
        },
    )


def refusal_reason(current: Members, changes: Changes) -> str:
    """Return why the changes are not allowed, or "" if they are."""
    return _removal_blocker(current, changes.removals) or _address_change_blocker(current, changes)


def _removal_blocker(current: Members, removals: Sequence[str]) -> str:
    if not removals:
        return ""
    staying = [name for name in current.all if name not in removals]
    voting = [name for name in current.quorum if name not in removals]
    names = ", ".join(removals)
    if len(staying) < _MIN_REMAINING_MONS:
        return f"refused to remove mon {names}: {len(staying)} of {len(current.all)} would stay"
    if 2 * len(voting) <= len(staying):
        return (
            f"refused to remove mon {names}: of those that stay ({', '.join(staying)}) only "
            f"{', '.join(voting) or 'none'} would be in quorum, which is no majority"
        )
    return ""


def _address_change_blocker(current: Members, changes: Changes) -> str:
    """Return the reason to refuse a change of mon addresses now, or "" if the change is safe.

    A mon restarts when its addresses change, so all mons must be in quorum first.
    """
    outside = [name for name in current.all if name not in current.quorum]
    if not changes.addresses or not outside:
        return ""
    names = ", ".join(changes.addresses)
    return f"refused to change the addresses of mon {names}: {', '.join(outside)} is out of quorum"


def apply(
    client: CephClient, changes: Changes, current: Members, timeout: float
) -> tuple[list[str], list[str]]:
    """Remove mons and change mon addresses, one mon at a time.

    Stop if a mon with new addresses does not rejoin the quorum in time. Return two lists: the mons
    that got new addresses, and the mon that did not rejoin, if any.
    """
    staying = set(current.quorum)
    readdressed: list[str] = []
    for name in changes.removals:
        staying.discard(name)
        if successor := _next_tiebreaker(client.command("mon dump"), name, staying):
            _change_monmap(client, "mon set_new_tiebreaker", {"name": successor}, staying, timeout)
        _change_monmap(client, "mon rm", {"name": name}, staying, timeout)
    for name, addrs in changes.addresses.items():
        arguments = {"name": name, "addrs": addrs}
        epoch = _change_monmap(client, "mon set-addrs", arguments, staying - {name}, timeout)
        readdressed.append(name)
        missing = _wait_for_quorum(client, epoch, {name}, min(timeout, _REJOIN_SECONDS))
        if missing:
            return readdressed, [name]
    return readdressed, []


def _next_tiebreaker(monmap: Mapping[str, Any], leaving: str, in_quorum: set[str]) -> str:
    """Return the mon that should replace `leaving` as the tiebreaker of a stretch cluster.

    Ceph refuses to remove the tiebreaker. So another mon must take over first. That mon must
    be in quorum, and in the same site as `leaving`. Return "" if no replacement is needed or
    possible.
    """
    if not monmap.get("stretch_mode") or monmap.get("tiebreaker_mon") != leaving:
        return ""
    sites = {mon["name"]: mon["crush_location"] for mon in monmap["mons"]}
    return next((name for name in sorted(in_quorum) if sites[name] == sites[leaving]), "")


def _change_monmap(
    client: CephClient,
    command: str,
    arguments: dict[str, Any],
    required_mons: set[str],
    timeout: float,
) -> int:
    """Change the monmap, and wait until the given mons are in the new quorum.

    The change starts an election. Return the election epoch from before the change.
    """
    old_epoch = int(client.command("quorum_status")["election_epoch"])
    try:
        client.command(command, **arguments)
    except CephError as error:
        # The mon may join the election before it answers, so the command can time out. The new
        # quorum shows whether the command worked.
        if error.errno != errno.ETIMEDOUT:
            raise
    missing = _wait_for_quorum(client, old_epoch, required_mons, timeout)
    if missing:
        raise CephError(0, f"after {command} {arguments['name']} not in quorum: {missing}")
    return old_epoch


def _wait_for_quorum(
    client: CephClient, old_epoch: int, required_mons: set[str], timeout: float
) -> list[str]:
    """Wait until the mons have held a new election and `required_mons` are in quorum.

    `old_epoch` is the epoch of the previous election. Return [] on success. After a timeout,
    return what is still missing, such as `mon.a`.
    """
    deadline = time.monotonic() + timeout

    def probe() -> readiness.ProbeResult:
        try:
            status = read_until(deadline, client, lambda: client.command("quorum_status"))
        except CephError as error:
            return readiness.ProbeResult([f"an answer ({error.message})"], {})
        if int(status["election_epoch"]) == old_epoch:
            return readiness.ProbeResult(["a new election"], {})
        missing = sorted(required_mons - set(status["quorum_names"]))
        return readiness.ProbeResult([f"mon.{name}" for name in missing], {})

    return readiness.wait_until_ready(probe, timeout)[0].missing


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    with cluster.connect(module.params) as client:
        current = observe(client)
        changes = difference(current, module.params["mons"])
        problem = refusal_reason(current, changes)
        if problem:
            module.fail_json(msg=problem)
        removals, addresses = changes
        readdressed: list[str] = sorted(addresses)
        outside: list[str] = []
        if not module.check_mode:
            readdressed, outside = apply(client, changes, current, module.params["wait"])
    staying = [name for name in current.all if name not in removals]
    diff = {
        "before": {"mons": current.all, **_format_addresses(current, addresses)},
        "after": {"mons": staying, **addresses},
    }
    details = {"removed": removals, "readdressed": readdressed, "outside": outside}
    return {"changed": bool(removals or addresses), **details, "diff": diff}


def _format_addresses(current: Members, names: Mapping[str, str]) -> dict[str, str]:
    return {name: f"[{','.join(sorted(current.addrs[name], reverse=True))}]" for name in names}


def main() -> None:
    mon = {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["absent", "present"], "default": "absent"},
        "addrs": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "mons": {"type": "list", "elements": "dict", "required": True, "options": mon},
            "wait": {"type": "float", "default": 60.0},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
