"""Mutes health warnings, and stores in the cluster which warnings the orchestrator muted."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_health_mute
short_description: Mute warnings of a Ceph cluster's health
version_added: 0.1.0
description:
  - Mutes and unmutes health checks by their codes. Mutes that are not listed stay.
  - A mute is sticky. It stays after the warning has ended, and it can be set before a warning.
  - A config-key entry lists the mutes that this module set. Later runs can then distinguish them
    from other people's mutes.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  muted:
    description: Codes that must be muted.
    type: list
    elements: str
    default: []
  unmuted:
    description: Codes that must not be muted.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: Shows the muted codes.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Mute a warning
  ceph_orchestrator.ceph.ceph_health_mute:
    muted: [POOL_NO_REDUNDANCY]
    unmuted: [OSDMAP_FLAGS]
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: health OSD_DOWN, code: Failed, message: access denied}]
muted:
  description: Codes that were muted.
  returned: always
  type: list
  elements: str
  sample: [POOL_NO_REDUNDANCY]
unmuted:
  description: Codes that were unmuted.
  returned: always
  type: list
  elements: str
  sample: [OSDMAP_FLAGS]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import owned
from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster
from ..module_utils.common.failure import Failure, report

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping


def observe(client: CephClient) -> dict[str, bool]:
    """Return the codes that are muted, and whether each mute is sticky."""
    health = client.command("status").get("health") or {}
    return {str(mute["code"]): bool(mute.get("sticky")) for mute in health.get("mutes") or ()}


def difference(
    current: Mapping[str, bool], muted: Collection[str], unmuted: Collection[str]
) -> tuple[list[str], list[str]]:
    """Return the codes to mute, and the codes to unmute.

    A mute that is not sticky is set again as a sticky one. A code in both lists stays muted.
    """
    to_mute = [code for code in muted if not current.get(code)]
    return to_mute, [code for code in unmuted if code in current and code not in muted]


def apply(
    client: CephClient, to_mute: Collection[str], to_unmute: Collection[str]
) -> dict[str, CephError]:
    """Mute and unmute the codes, and return the error of each that has failed.

    All commands are sent together, because the mons store mutes only once a second.
    """
    mutes = [("health mute", {"code": code, "sticky": True}) for code in to_mute]
    unmutes = [("health unmute", {"code": code}) for code in to_unmute]
    answers = zip([*to_mute, *to_unmute], client.together([*mutes, *unmutes]))
    return {code: answer for code, answer in answers if isinstance(answer, CephError)}


def updated_record(
    old_record: owned.OwnedConfig, added_codes: Collection[str], removed_codes: Collection[str]
) -> owned.OwnedConfig:
    """Return a copy of our stored list of muted codes, with codes added and removed."""
    after = owned.OwnedConfig(old_record.document())
    after.mutes = (after.mutes | set(added_codes)) - set(removed_codes)
    return after


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    muted, unmuted = module.params["muted"], module.params["unmuted"]
    if module.check_mode and cluster.lacks_connection_files():
        return result(current={}, to_mute=muted, to_unmute=[], changed=bool(muted))
    with cluster.connect(module.params) as client:
        current = observe(client)
        # `record.mutes` is our list of the codes that we muted. It is stored in the cluster.
        record = owned.read(client)
        to_mute, to_unmute = difference(current, muted, unmuted)
        unwanted = set(unmuted) - set(muted)
        errors: dict[str, CephError] = {}
        if not module.check_mode:
            # Add the codes to our list before muting them, in case the run is interrupted.
            planned_record = updated_record(record, added_codes=to_mute, removed_codes=())
            owned.write(client, record, planned_record)
            errors = apply(client, to_mute, to_unmute)
            # Drop a new code from our list only if Ceph has refused the mute. After another error,
            # such as a lost answer, the mute may still take effect.
            refused = {code for code in to_mute if code in errors and errors[code].is_refusal}
            to_drop = (unwanted - errors.keys()) | (refused - record.mutes)
            final_record = updated_record(planned_record, added_codes=(), removed_codes=to_drop)
            owned.write(client, planned_record, final_record)
    now_muted = [code for code in to_mute if code not in errors]
    now_unmuted = [code for code in to_unmute if code not in errors]
    dropped_from_record = record.mutes & (unwanted - errors.keys())
    changed = bool(now_muted or now_unmuted or dropped_from_record)
    module_result = result(current, now_muted, now_unmuted, changed=changed)
    if errors:
        failures = [Failure(f"health {code}", error) for code, error in errors.items()]
        module.fail_json(**report(failures), **module_result)
    return module_result


def result(
    current: Mapping[str, bool],
    to_mute: Collection[str],
    to_unmute: Collection[str],
    *,
    changed: bool,
) -> dict[str, Any]:
    after = (set(current) | set(to_mute)) - set(to_unmute)
    return {
        "changed": changed,
        "muted": list(to_mute),
        "unmuted": list(to_unmute),
        "diff": {"before": {"muted": sorted(current)}, "after": {"muted": sorted(after)}},
    }


def main() -> None:
    codes = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "muted": {**codes}, "unmuted": {**codes}},
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
