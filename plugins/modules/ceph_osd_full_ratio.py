"""Sets the ratios at which OSDs count as full."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_full_ratio
short_description: Set the ratios at which OSDs count as full
version_added: 0.1.0
description:
  - Sets the given ratios if they differ. Others are not changed.
  - Ceph reports an error if a ratio is above the next higher one. The ratios are therefore changed
    in an order that avoids this.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  nearfull:
    description: Ceph warns when an OSD has used this part of its capacity.
    type: float
  backfillfull:
    description: No data is moved to an OSD that has used this part of its capacity.
    type: float
  full:
    description: Clients can no longer write when an OSD has used this part of its capacity.
    type: float
  record:
    description: Whether to save the original values in the config-key store, so that the
      orchestrator can undo a change.
    type: bool
    default: false
  released:
    description: Ratios to stop managing afterwards. Their saved original values are deleted.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: Shows the ratios.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Warn early
  ceph_orchestrator.ceph.ceph_osd_full_ratio:
    nearfull: 0.7
"""

RETURN = r"""
ratios:
  description: The cluster's ratios now.
  returned: always
  type: dict
  sample: {nearfull: 0.7, backfillfull: 0.9, full: 0.95}
set:
  description: The ratios that were set, in this order.
  returned: always
  type: list
  elements: str
  sample: [nearfull]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import full_ratios
from ..module_utils.cluster import cluster, earlier_values

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..module_utils.ceph.ceph_client import CephClient

_DEFAULTS = {"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}
"""Ceph's default ratios. They are used if the cluster does not exist yet."""


def observe(client: CephClient) -> dict[str, float]:
    return full_ratios.ratios(client.command("osd dump"))


def difference(current: Mapping[str, float], wanted: Mapping[str, float]) -> list[str]:
    """List the ratios to set, in the order in which Ceph accepts them.

    The ratios to raise come first, starting with the highest. The ratios to lower follow.
    """
    differing = [
        kind for kind in full_ratios.KINDS if kind in wanted and wanted[kind] != current[kind]
    ]
    rising = [kind for kind in reversed(differing) if wanted[kind] > current[kind]]
    return [*rising, *(kind for kind in differing if kind not in rising)]


def apply(client: CephClient, kinds: list[str], wanted: Mapping[str, float]) -> None:
    for kind in kinds:
        client.command(f"osd set-{kind}-ratio", ratio=wanted[kind])


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    requested = {kind: module.params[kind] for kind in full_ratios.KINDS}
    wanted = {
        kind: full_ratios.round_ratio(value)
        for kind, value in requested.items()
        if value is not None
    }
    if module.check_mode and cluster.lacks_connection_files():
        return result(_DEFAULTS, difference(_DEFAULTS, wanted), wanted)
    with cluster.connect(module.params) as client:
        current = observe(client)
        kinds = difference(current, wanted)
        if not module.check_mode:
            # With `record`, store the original ratios first. Those of `released` ratios, which we
            # no longer manage, are deleted.
            managed = wanted if module.params["record"] else {}
            released = module.params["released"]
            with earlier_values.saving_original_values(
                client, "full-ratios", current, managed, released
            ):
                apply(client, kinds, wanted)
    return result(current, kinds, wanted)


def result(
    current: Mapping[str, float], kinds: list[str], wanted: Mapping[str, float]
) -> dict[str, Any]:
    after = {**current, **{kind: wanted[kind] for kind in kinds}}
    return {
        "changed": bool(kinds),
        "ratios": after,
        "set": kinds,
        "diff": {"before": dict(current), "after": after},
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "record": {"type": "bool", "default": False},
            "released": {"type": "list", "elements": "str", "default": []},
            **{kind: {"type": "float"} for kind in full_ratios.KINDS},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
