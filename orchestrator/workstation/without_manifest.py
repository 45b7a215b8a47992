"""Gathers the facts of an inventory's hosts without a manifest. It saves no state."""

import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from orchestrator.adoption import inventory
from orchestrator.ansible.passwords import Passwords
from orchestrator.ansible.results import facts as answers
from orchestrator.ansible.run import Runner
from orchestrator.console.progress import ProgressView
from orchestrator.model.facts import USUAL_QUERY, Facts, FactsQuery
from orchestrator.model.outcome import Outcome
from orchestrator.reconcile import one_round
from orchestrator.workstation import on_hosts
from orchestrator.workstation.init import INVENTORY
from orchestrator.workstation.procedures import FailedError

# Each round may reveal more: that there are containers, then cephadm's list of hosts, and then the
# container engines of those hosts.
_DISCOVERY_ROUNDS = 3


class Discovery(NamedTuple):
    facts: Facts
    variable_names: set[str]  # of all variables that the user's inventories set
    generated_inventory: str  # its text, or "" if the user's inventories are enough


class Hosts:
    """Gathers facts from the hosts of an inventory. `scratch` is a folder for Ansible's files."""

    def __init__(
        self, inventories: tuple[Path, ...], view: ProgressView, passwords: Passwords, scratch: Path
    ) -> None:
        self._interruption = on_hosts.Interruption()
        self.runner = Runner(
            inventories=inventories,
            artifacts=scratch / "runs",
            on_progress=view.on_progress,
            canceled=self._interruption.event.is_set,
            passwords=passwords,
        )

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        with self._interruption.catch_signals():
            outcome = self.runner.observe(query)
        if outcome.canceled:
            raise FailedError(outcome, self._interruption.signal_number)
        return outcome

    def facts(self) -> Facts:
        outcome = self.observe()
        members = self.runner.members()
        if one_round.failed_before_any_result(outcome):
            raise FailedError(outcome, self._interruption.signal_number)
        return answers.build_facts(members, outcome)


def find_all_hosts(
    inventories: tuple[Path, ...], view: ProgressView, passwords: Passwords
) -> Discovery:
    """Gather the facts of a cluster's hosts, even of those that the user's inventories lack."""
    facts, variables = _gather_facts(inventories, view, passwords)
    variable_names = {name for host_variables in variables.values() for name in host_variables}
    first = inventories[0].absolute()
    inventory_dir = str(first if first.is_dir() else first.parent)
    if not inventory.is_needed(facts):
        return Discovery(facts, variable_names, generated_inventory="")
    text = ""
    for _round in range(_DISCOVERY_ROUNDS):
        previous_text = text
        text = inventory.text(facts, variables, inventory_dir)
        if text != previous_text:
            with tempfile.TemporaryDirectory() as scratch:
                Path(scratch, INVENTORY).write_text(text, encoding="utf-8")
                facts, _ = _gather_facts((*inventories, Path(scratch, INVENTORY)), view, passwords)
    return Discovery(facts, variable_names, generated_inventory=text)


def _gather_facts(
    inventories: tuple[Path, ...], view: ProgressView, passwords: Passwords
) -> tuple[Facts, dict[str, dict[str, Any]]]:
    """Return the facts, and the inventory's variables."""
    with tempfile.TemporaryDirectory() as scratch:
        hosts = Hosts(inventories, view, passwords, Path(scratch))
        return hosts.facts(), hosts.runner.variables
