"""A life in Kubernetes, where others cordon and drain nodes, and only the budgets hold them up.

The budgets are PodDisruptionBudgets. The operator updates them in a loop of their own, beside its
passes. Each public method is an event of `Simulation`, whose `number` picks the node.
"""

from types import MappingProxyType

from orchestrator.ansible.arguments import variables
from orchestrator.ansible.results.facts import build_facts
from orchestrator.planning import budgets
from tests.fakes.machines.nodes import Nodes
from tests.simulation.life import Simulation, pick


class SimulationOnNodes(Simulation):
    MODEL = Nodes
    SPEC = MappingProxyType(
        {"disruptionManagement": {"managePodBudgets": True}, "network": {"provider": "host"}}
    )
    is_refused = False

    def run(self, number=0):
        """No pass runs while the manifest is refused. The budgets' loop goes on."""
        self._follow()
        return None if self.is_refused else super().run(number)

    def _follow(self):
        """Run the budgets' loop once: plan the budgets from fresh facts, and write them."""
        facts = build_facts(self.ceph.members(), self.ceph.observe())
        for step in budgets.plan(self.dependencies().specs.cluster.spec, facts).steps:
            self.ceph.write_budgets(variables.for_step(step, facts, step.fsid))

    def refuse_manifest(self, _number):
        """Make the manifest invalid, or valid again."""
        self.is_refused = not self.is_refused

    def cordon(self, number):
        self.ceph.cordoned.add(pick(self.ceph.machines, number))

    def drain_node(self, number):
        self.cordon(number)
        self._follow()
        while self.ceph.evict_one(pick(self.ceph.machines, number)):
            self._follow()

    def uncordon(self, number):
        if node := pick(self.ceph.cordoned, number):
            self.ceph.uncordon(node)

    def hours_pass(self, number):
        """Let hours pass. The budgets' loop runs first, as it unsets `noout` after half an hour."""
        for _ in range(2):
            self._follow()
            self.ceph.wait(1800)
        super().hours_pass(number)

    def end(self):
        self.is_refused = False
        self.play([("uncordon", 0)] * len(self.ceph.cordoned))
        super().end()
