"""Enables Ceph's stretch mode. Also sets the required mon locations and CRUSH rule."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_stretch_mode
short_description: Turn on the stretch mode of a Ceph cluster
version_added: 0.1.0
description:
  - Ceph then gives B(every) pool the rule O(rule) and four copies, so the data of all pools moves.
  - If stretch mode is on already, nothing is changed. The module never turns it off.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  locations:
    description: The bucket of each mon by the mon's name, such as C(zone=a).
    type: dict
    required: true
  tiebreaker:
    description: The name of the mon in the third site.
    type: str
    required: true
  rule:
    description: The name of the CRUSH rule for all pools. It is created if it is missing.
    type: str
    default: default_stretch_cluster_rule
  root:
    description: The root of a new rule.
    type: str
    default: default
  sub_failure_domain:
    description: A new rule puts the two copies of a site into different buckets of this type.
    type: str
    default: host
attributes:
  diff_mode:
    description: Shows whether stretch mode is on.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Stretch the cluster over two sites
  ceph_orchestrator.ceph.ceph_stretch_mode:
    locations: {a: zone=arbiter, b: zone=east, c: zone=west, d: zone=east, e: zone=west}
    tiebreaker: a
"""

RETURN = r"""
tiebreaker:
  description: The name of the tiebreaker mon.
  returned: success
  type: str
  sample: a
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster
from ..module_utils.cluster.pool import crush_text
from ..module_utils.mon.monmap import location_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..module_utils.ceph.ceph_client import CephClient

_CONNECTIVITY_STRATEGY = 3
_ELECTION_SECONDS = 60.0
"""The time to allow for a mon election.

Each change of the monmap starts an election, and the next command waits until it ends.
"""


def turn_on(client: CephClient, monmap: Mapping[str, Any], params: Mapping[str, Any]) -> None:
    bucket_type = str(params["locations"][params["tiebreaker"]]).partition("=")[0]
    if params["rule"] not in client.command("osd crush rule ls"):
        steps = (
            f"take {params['root']}",
            f"choose firstn 0 type {bucket_type}",
            f"chooseleaf firstn 2 type {params['sub_failure_domain']}",
            "emit",
        )
        crush_text.add_rule(client, params["rule"], steps)
    _ensure_a_pool(client, params["rule"])
    for mon in monmap["mons"]:
        location = params["locations"][mon["name"]]
        if location_of(mon) != location:
            client.command("mon set_location", name=mon["name"], args=[location])
    if monmap["election_strategy"] != _CONNECTIVITY_STRATEGY:
        client.command("mon set election_strategy", strategy="connectivity")
    client.command(
        "mon enable_stretch_mode",
        tiebreaker_mon=params["tiebreaker"],
        new_crush_rule=params["rule"],
        dividing_bucket=bucket_type,
    )


def _ensure_a_pool(client: CephClient, rule: str) -> None:
    """Create the pool `.mgr` if the cluster has no pool yet.

    Normally the mgr creates this pool, without specifying a CRUSH rule. In stretch mode,
    Ceph copies the missing rule from an existing pool. So the mgr would fail to create the
    very first pool.
    """
    if not client.command("osd pool ls"):
        client.command(
            "osd pool create",
            pool=".mgr",
            pg_num=1,
            pg_num_min=1,
            rule=rule,
            yes_i_really_mean_it=True,
        )
    if ".mgr" in client.command("osd pool ls"):
        client.command("osd pool application enable", pool=".mgr", app="mgr")


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    with cluster.connect(
        {**params, "timeout": max(params["timeout"], _ELECTION_SECONDS)}
    ) as client:
        monmap = client.command("mon dump")
        if monmap["stretch_mode"]:
            return {"changed": False, "tiebreaker": monmap["tiebreaker_mon"]}
        names = {params["tiebreaker"], *(mon["name"] for mon in monmap["mons"])}
        if missing := sorted(names - set(params["locations"])):
            module.fail_json(msg=f"`locations` has no entry for mon.{', mon.'.join(missing)}")
        if not module.check_mode:
            turn_on(client, monmap, params)
    diff = {"before": {"stretch_mode": False}, "after": {"stretch_mode": True}}
    return {"changed": True, "tiebreaker": params["tiebreaker"], "diff": diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "locations": {"type": "dict", "required": True},
            "tiebreaker": {"type": "str", "required": True},
            "rule": {"type": "str", "default": "default_stretch_cluster_rule"},
            "root": {"type": "str", "default": "default"},
            "sub_failure_domain": {"type": "str", "default": "host"},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
