"""Pauses the PG autoscaler during an upgrade (`held`), and resumes it afterwards (`released`).

A note in the config-key store says that we set the flag. A flag that an admin set is never unset.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_autoscaler
short_description: Pause the PG autoscaler of a Ceph cluster during an upgrade
version_added: 0.3.0
description:
  - Sets the flag C(noautoscale), so that no pool splits or merges placement groups while daemons
    restart. The modes of the pools, and the mode of new pools, are not changed.
  - A note in the config-key store says that this module has set the flag. If somebody else set the
    flag, there is no note, and the module never unsets it.
  - The mons need Ceph 17.2.7, 18.2.1 or later.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  state:
    description: V(held) sets the flag. V(released) unsets it, if this module has set it.
    type: str
    choices: [held, released]
    required: true
attributes:
  diff_mode:
    description: Shows the flag and the note.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Keep the number of placement groups during the upgrade
  ceph_orchestrator.ceph.ceph_autoscaler:
    state: held
"""

RETURN = r"""
noautoscale:
  description: Whether the flag is set now.
  returned: always
  type: bool
  sample: true
"""


from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, stored_requests
from ..module_utils.shared.stored import AUTOSCALER_KEY

if TYPE_CHECKING:
    from ..module_utils.ceph.ceph_client import CephClient

FLAG = "noautoscale"


class PauseState(NamedTuple):
    """Whether the flag is set, and whether our note says that we set it (`ours`)."""

    noautoscale: bool
    ours: bool


def observe(client: CephClient) -> PauseState:
    return PauseState(
        FLAG in client.command("osd dump")["flags_set"],
        AUTOSCALER_KEY in stored_requests.read_all(client),
    )


def wanted(current: PauseState, state: str) -> PauseState:
    if current.noautoscale and not current.ours:
        return current
    return PauseState(noautoscale=state == "held", ours=state == "held")


def apply(client: CephClient, state_to_set: PauseState) -> None:
    """Pause or resume the autoscaler, and store or remove our note about that.

    The note is written before the flag is set and removed after it is unset. So the next run can
    finish the work of an interrupted run.

    `osd pool set noautoscale` is not used. It overwrites `osd_pool_default_pg_autoscale_mode`.
    """
    if state_to_set.ours:
        stored_requests.put(client, AUTOSCALER_KEY, {"flag": FLAG})
        client.command("osd set", key=FLAG)
    else:
        client.command("osd unset", key=FLAG)
        stored_requests.remove(client, AUTOSCALER_KEY)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    with cluster.connect(module.params) as client:
        current = observe(client)
        after = wanted(current, module.params["state"])
        if after != current and not module.check_mode:
            apply(client, after)
    diff = {"before": current._asdict(), "after": after._asdict()}
    return {"changed": after != current, FLAG: after.noautoscale, "diff": diff}


def main() -> None:
    state = {"type": "str", "choices": ["held", "released"], "required": True}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "state": state}, supports_check_mode=True
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
