"""Finds the failure domain and the site of an OSD in the CRUSH map. This file does no I/O."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...common.crush_rules import named_steps

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence

    Node = Mapping[str, Any]


class Crush:
    """The CRUSH map, from the answers to `osd tree` and `osd crush rule dump`."""

    def __init__(self, tree: Mapping[str, Any], rules: Iterable[Mapping[str, Any]]) -> None:
        self._nodes = {node["id"]: node for node in tree["nodes"]}
        self._parents = {
            child: node["id"] for node in tree["nodes"] for child in node.get("children", ())
        }
        self._steps = {rule["rule_id"]: named_steps(rule) for rule in rules}
        self._sites: dict[tuple[int, int], dict[int, int]] = {}

    def domain(self, osd: int, rules: Iterable[int]) -> frozenset[int]:
        """Return all OSDs in the same failure domain as `osd`.

        If the CRUSH `rules` have different failure domains, use the smallest. Without rules, use
        the host. An OSD that is in no bucket of such a type is alone in its domain.
        """
        types = {name for rule in rules for name in _separated_types(self._steps[rule])}
        if not types:
            types = {"host"}
        node = self._nodes.get(osd)
        while node and node["type"] not in types:
            node = self._nodes.get(self._parents.get(node["id"]))
        return frozenset(self._osds_in(node) if node else (osd,))

    def sites(self, rule: int, type_id: int) -> Mapping[int, int]:
        """Map each OSD that the rule can choose to the id of its bucket of this type."""
        if (rule, type_id) not in self._sites:
            site_by_osd: dict[int, int] = {}
            for root in self._roots(rule):
                for node in self._subtree(root):
                    if node["type_id"] == type_id:
                        site_by_osd.update(dict.fromkeys(self._osds_in(node), int(node["id"])))
            self._sites[rule, type_id] = site_by_osd
        return self._sites[rule, type_id]

    def _roots(self, rule: int) -> list[Node]:
        take_targets = (step["item_name"] for step in self._steps[rule] if step["op"] == "take")
        # A target such as "default~ssd" is for one device class.
        names = {name.partition("~")[0] for name in take_targets}
        return [node for node in self._nodes.values() if node["name"] in names]

    def _osds_in(self, bucket: Node) -> list[int]:
        return [node["id"] for node in self._subtree(bucket) if node["id"] >= 0]

    def _subtree(self, top: Node) -> Iterator[Node]:
        yield top
        for child in top.get("children", ()):
            yield from self._subtree(self._nodes[child])


def _separated_types(steps: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the types of buckets that a rule spreads copies over.

    A step that picks one item inside each bucket of the previous step spreads nothing. A rule that
    picks several OSDs in each host has the failure domain `host`.
    """
    for previous_step, step in zip(steps, steps[1:]):
        only_descends = previous_step["op"].startswith("choose") and (
            step.get("num") == 1 or step.get("type") == "osd"
        )
        if step["op"].startswith("choose") and not only_descends:
            yield step["type"]
