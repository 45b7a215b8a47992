"""Sets the weights and the primary affinities of OSDs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_weight
short_description: Set weights and primary affinities of OSDs
version_added: 0.1.0
description:
  - Adds an OSD to the CRUSH map with its O(osds[].initial_weight) if it is not there yet.
  - An OSD in the CRUSH map keeps its weight, because somebody may have changed it on purpose. Only
    O(osds[].weight) replaces it.
  - Sets primary affinities that differ.
  - If the cluster refuses one OSD, the others are still processed. The module then fails, and
    names each refused OSD.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  osds:
    description: The OSDs. An empty value changes nothing.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description: The OSD's number.
        type: int
        required: true
      initial_weight:
        description: The CRUSH weight of a new OSD.
        type: str
        default: ""
      weight:
        description: The weight of an OSD in the CRUSH map. A change moves data.
        type: str
        default: ""
      primary_affinity:
        description: The primary affinity, from 0 to 1.
        type: str
        default: ""
  crush_location:
    description:
      - The place of new OSDs in the CRUSH map, such as C(root=default host=ceph-1).
      - Without it no OSD is added to the map.
    type: str
    default: ""
attributes:
  diff_mode:
    description: Shows the values that differ.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Let a new OSD fill slowly
  ceph_orchestrator.ceph.ceph_osd_weight:
    osds:
      - {id: 3, initial_weight: "0.1", primary_affinity: "0.5"}
    crush_location: root=default host=ceph-1

- name: Raise the weight of an OSD on a larger disk
  ceph_orchestrator.ceph.ceph_osd_weight:
    osds:
      - {id: 3, weight: "1.8"}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: osd.3, code: Failed, message: weight must be in the range 0 to 1}]
weights:
  description: The weights that were set, by the OSD's number.
  returned: always
  type: dict
  sample: {"3": 0.1}
affinities:
  description: The primary affinities that were set, by the OSD's number.
  returned: always
  type: dict
  sample: {"3": 0.5}
"""


from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster
from ..module_utils.common.failure import Failure, report

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence


_TOLERANCE = 1e-4  # Ceph stores weights and affinities in steps of 1/65536


@dataclass(frozen=True)
class Current:
    """The current CRUSH weights and primary affinities of the OSDs."""

    weights: Mapping[int, float]  # of the OSDs in the CRUSH map
    affinities: Mapping[int, float]  # of all OSDs

    def exists(self, osd_id: int) -> bool:
        return osd_id in self.affinities

    def is_in_crush_map(self, osd_id: int) -> bool:
        return osd_id in self.weights


@dataclass(frozen=True)
class Changes:
    """The CRUSH weights and primary affinities to set, by OSD id."""

    initial_weights: Mapping[int, float]  # of OSDs to add to the CRUSH map
    changed_weights: Mapping[int, float]  # of OSDs that are in the CRUSH map
    affinities: Mapping[int, float]

    @property
    def weights(self) -> dict[int, float]:
        return {**self.initial_weights, **self.changed_weights}


def observe(client: CephClient) -> Current:
    nodes = client.command("osd tree")["nodes"]
    osds = client.command("osd dump")["osds"]
    return Current(
        weights={
            int(node["id"]): float(node.get("crush_weight") or 0)
            for node in nodes
            if node["type"] == "osd"
        },
        affinities={int(osd["osd"]): float(osd["primary_affinity"]) for osd in osds},
    )


def difference(
    current: Current, osds: Sequence[Mapping[str, Any]], *, add_to_crush_map: bool = True
) -> Changes:
    """Choose the weights and affinities to set."""
    # Other OSDs are skipped, because setting a weight would create them.
    existing = [osd for osd in osds if current.exists(osd["id"])]
    affinities = {
        osd["id"]: float(osd["primary_affinity"]) for osd in existing if osd["primary_affinity"]
    }
    initial_weights = {
        osd["id"]: float(osd["initial_weight"])
        for osd in existing
        if add_to_crush_map and osd["initial_weight"] and not current.is_in_crush_map(osd["id"])
    }
    weights = [(osd["id"], float(osd["weight"])) for osd in existing if osd["weight"]]
    return Changes(
        initial_weights=initial_weights,
        changed_weights={
            osd_id: wanted
            for osd_id, wanted in weights
            if current.is_in_crush_map(osd_id) and _differs(wanted, current.weights[osd_id])
        },
        affinities={
            osd_id: wanted
            for osd_id, wanted in affinities.items()
            if _differs(wanted, current.affinities[osd_id])
        },
    )


def _differs(wanted: float, current: float) -> bool:
    return abs(wanted - current) > _TOLERANCE


def apply(
    client: CephClient, changes: Changes, crush_location: str
) -> tuple[Changes, list[tuple[int, CephError]]]:
    """Return the changes that were made, and each refusal with the id of its OSD."""
    location = crush_location.replace(",", " ").replace(";", " ").split()
    refusals: list[tuple[int, CephError]] = []

    def send(
        prefix: str, values: Mapping[int, float], arguments: Callable[[int], dict[str, Any]]
    ) -> dict[int, float]:
        accepted = {}
        for osd_id, value in values.items():
            try:
                client.command(prefix, weight=value, **arguments(osd_id))
                accepted[osd_id] = value
            except CephError as error:  # noqa: PERF203 - each OSD fails alone
                if not error.is_refusal:
                    raise  # each further OSD would wait for the same timeout
                refusals.append((osd_id, error))
        return accepted

    made = Changes(
        initial_weights=send(
            "osd crush create-or-move",
            changes.initial_weights,
            lambda osd_id: {"id": osd_id, "args": location},
        ),
        changed_weights=send(
            "osd crush reweight", changes.changed_weights, lambda osd_id: {"name": f"osd.{osd_id}"}
        ),
        affinities=send("osd primary-affinity", changes.affinities, lambda osd_id: {"id": osd_id}),
    )
    return made, refusals


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    if module.check_mode and cluster.lacks_connection_files():
        return {"changed": False, "weights": {}, "affinities": {}}
    refusals: list[tuple[int, CephError]] = []
    with cluster.connect(module.params) as client:
        current = observe(client)
        location = module.params["crush_location"]
        changes = difference(current, module.params["osds"], add_to_crush_map=bool(location))
        if not module.check_mode:
            changes, refusals = apply(client, changes, location)
    result = _result(current, changes)
    if refusals:
        failures = [Failure(f"osd.{osd_id}", error) for osd_id, error in refusals]
        module.fail_json(**report(failures), errno=refusals[0][1].errno, **result)
    return result


def _result(current: Current, changes: Changes) -> dict[str, Any]:
    old_affinities = {f"osd.{osd_id}": current.affinities[osd_id] for osd_id in changes.affinities}
    new_affinities = {f"osd.{osd_id}": affinity for osd_id, affinity in changes.affinities.items()}
    new_weights = {f"osd.{osd_id}": weight for osd_id, weight in changes.weights.items()}
    old_weights = {
        f"osd.{osd_id}": current.weights.get(osd_id, "none") for osd_id in changes.weights
    }
    return {
        "changed": bool(changes.weights or changes.affinities),
        "weights": {str(osd_id): weight for osd_id, weight in changes.weights.items()},
        "affinities": {str(osd_id): affinity for osd_id, affinity in changes.affinities.items()},
        "diff": {
            "before": {"primary_affinity": old_affinities, "weight": old_weights},
            "after": {"primary_affinity": new_affinities, "weight": new_weights},
        },
    }


def main() -> None:
    osd = {
        "id": {"type": "int", "required": True},
        "initial_weight": {"type": "str", "default": ""},
        "weight": {"type": "str", "default": ""},
        "primary_affinity": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "osds": {"type": "list", "elements": "dict", "required": True, "options": osd},
            "crush_location": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**_reconcile(module))
    except CephError as error:
        module.fail_json(msg=error.message, errno=error.errno)
    except ValueError as error:
        module.fail_json(msg=f"a weight or an affinity is not a number: {error}")


if __name__ == "__main__":
    main()
