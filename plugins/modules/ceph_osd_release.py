"""Raises `require-osd-release`, so that OSDs of older Ceph releases cannot join the cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_release
short_description: Keep OSDs of older releases out of a Ceph cluster
version_added: 0.1.0
description:
  - Completes an upgrade after all OSDs run the new release. The cluster may then use its new
    features, and OSDs of older releases can no longer join.
  - The required release is only ever raised, because this cannot be undone. Ceph refuses it while a
    mon or a running OSD has an older release.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  release:
    description: The name of the release, such as C(tentacle).
    type: str
    required: true
attributes:
  diff_mode:
    description: Shows the release.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Complete the upgrade
  ceph_orchestrator.ceph.ceph_osd_release:
    release: tentacle
"""

RETURN = r"""
release:
  description: The oldest release that OSDs may have now.
  returned: always
  type: str
  sample: tentacle
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster

if TYPE_CHECKING:
    from ..module_utils.ceph.ceph_client import CephClient


def observe(client: CephClient) -> str:
    return str(client.command("osd dump")["require_osd_release"])


def difference(current: str, wanted: str) -> bool:
    """Return whether the required release must be raised.

    The names of Ceph's releases are in alphabetical order, so they can be compared as text.
    """
    return wanted > current


def apply(client: CephClient, release: str) -> None:
    client.command("osd require-osd-release", release=release)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = str(module.params["release"])
    with cluster.connect(module.params) as client:
        current = observe(client)
        rises = difference(current, wanted)
        if rises and not module.check_mode:
            apply(client, wanted)
    after = wanted if rises else current
    return {"changed": rises, "release": after, "diff": {"before": current, "after": after}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "release": {"type": "str", "required": True}},
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
