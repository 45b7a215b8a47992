"""The simulated hosts as nodes of Kubernetes: cordons, and evictions that ask the budgets.

Pods use the host's network, and a mgr stays on its node. This file follows Kubernetes' rules.
"""

from dataclasses import dataclass, field, replace
from functools import partial

from orchestrator.model.facts import Taint
from tests.fakes.machines.living import Living, TaskError

_CORDON = (Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule"),)
_PENDING = "pending"


@dataclass(slots=True)
class Nodes(Living):
    """Simulated nodes that can be cordoned and drained.

    `budgets` has the variables of the role that wrote them last, without its prefix.

    The budgets are the PodDisruptionBudgets. Normally `most` OSDs may be away. While the failure
    domain `draining` is drained, the OSDs in `domains` may not be evicted. `mons_away` are mons
    that may be evicted in any case.

    `stages` has the stage of each OSD's replacement by its uuid.
    """

    cordoned: set[str] = field(default_factory=set)
    budgets: dict = field(default_factory=dict)
    stages: dict[str, str] = field(default_factory=dict)
    draining_since: float = 0.0
    _evicted: list = field(default_factory=list)

    def members(self):
        return tuple(
            replace(node, pods=True, taints=_CORDON if node.name in self.cordoned else ())
            for node in Living.members(self)
        )

    def _outcome(self, playbook, names, failures):
        # After each playbook the operator reads all ready nodes, not only those of the step.
        ready = (name for name, node in self.machines.items() if node.reachable)
        return Living._outcome(self, playbook, list(dict.fromkeys((*names, *ready))), failures)

    def report(self, machine):
        report = Living.report(self, machine)
        for daemon, unit in zip(report["daemons"], machine.units.values(), strict=True):
            daemon["running_seconds"] = self.clock - unit.started if unit.active == "active" else -1
            if unit.enabled:
                daemon["active"] = "active"
            stage = self.stages.get(unit.osd_uuid, "")
            daemon["replace_stage"] = stage.replace("stopped", "in-progress")
        is_first = machine is next(node for node in self.machines.values() if node.reachable)
        services = [self._budget_facts()] if is_first else []
        return {**report, "admin_keyring": True, "services": services}

    def _budget_facts(self):
        """Return the facts about the budgets, which the first reachable node reports."""
        notes = {
            "draining": self.budgets.get("draining", ""),
            "seconds": str(self.clock - self.draining_since),
            "noout": "true" if self.budgets.get("noout") else "",
        }
        installed = {"installed": True, "enabled": True, "active": "active", "keyring": True}
        return {
            "name": "budgets",
            **installed,
            "record": self.budgets.get("record", ""),
            "notes": notes,
        }

    def settle(self):
        """Keep evicted pods pending until their node is uncordoned."""
        for unit in self._evicted:
            if unit.active == "active":
                unit.active = _PENDING
        Living.settle(self)

    def is_away_on_purpose(self, host):
        # The budgets take a node for drained while it has OSDs that are down.
        is_down = any(osd.host == host and not osd.up for osd in self.data.osds.values())
        return is_down or Living.is_away_on_purpose(self, host)

    def stop_for_restart(self, unit):
        node = next(host.name for host, other in self.units(unit.type) if other is unit)
        assert unit.type == "mgr" or node not in self.cordoned, f"{unit.id} cannot start on {node}"
        Living.stop_for_restart(self, unit)

    def _play(self, variables):
        if variables.playbook == "hosts.yml":
            return self.write_budgets(variables)
        return Living._play(self, variables)

    def stop_osds(self, machine, host_vars):
        """Stop OSDs. A replaced OSD keeps its Deployment, which shows the replacement's stage."""
        Living.stop_osds(self, machine, host_vars)
        for deployment in host_vars.get("retirement_deployments", ()):
            key, stage = f"osd.{deployment['id']}", deployment["stage"]
            self.stages[machine.units[key].osd_uuid] = "" if stage == "none" else stage
            if stage in {"stopped", "ready-for-swap"}:
                self.act(f"the stop of {key}", partial(machine.stop, key))

    def write_budgets(self, variables):
        if not self.quorum():
            raise TaskError("the mons do not answer")
        with_budgets = [host for host in variables.hosts.values() if "budgets_state" in host]
        (host_vars,) = with_budgets
        budgets = {name.removeprefix("budgets_"): value for name, value in host_vars.items()}
        if budgets["noout"]:
            self.data.noout.add(budgets["draining"])
        self.data.noout -= set(budgets["released"])
        if budgets["draining"] != self.budgets.get("draining"):
            self.draining_since = self.clock
        self.budgets = budgets
        self.after_act()

    def evict_one(self, node):
        """Evict a mon or an OSD that the budgets let go. Return whether the node has one."""
        machine = self.machines[node]
        running = (unit for unit in machine.units.values() if unit.active == "active")
        unit = next(
            (pod for pod in running if machine.reachable and self._may_evict(node, pod)), None
        )
        if unit:
            self.act(f"the eviction of {unit.type}.{unit.id}", partial(self._evicted.append, unit))
        return unit is not None

    def _may_evict(self, node, unit):
        """Return whether the budgets allow the eviction of this pod."""
        pods = [(host, pod) for host, pod in self.units(unit.type) if pod.enabled]
        away = self.budgets.get("mons_away", ()) if unit.type == "mon" else ()
        missing = sum(
            not (host.reachable and pod.active == "active")
            for host, pod in pods
            if pod.id not in away
        )
        if unit.type == "mon":
            return unit.id in away or missing < (len(pods) - 1) // 2 - len(away)
        if unit.type == "osd" and self.budgets["draining"]:
            return node not in self.budgets["domains"]
        return unit.type == "osd" and missing < self.budgets["most"]

    def uncordon(self, node):
        self.cordoned.discard(node)
        node_pods = self.machines[node].units.values()
        self._evicted = [
            unit for unit in self._evicted if all(unit is not pod for pod in node_pods)
        ]
        for pod in node_pods:
            if pod.active == _PENDING:
                pod.active = "active"
