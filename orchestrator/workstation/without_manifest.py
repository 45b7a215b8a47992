"""Gathers the facts of an inventory's hosts without a manifest. It saves no state."""

import tempfile
from pathlib import Path
from typing import Any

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
) -> tuple[Facts, set[str], str]:
    """Return the facts, the names of the inventory's variables, and a new inventory if needed.

    Facts are gathered up to three more times, each time with a more complete inventory. At first we
    may see only that there are containers, then cephadm's list of hosts, and then the container
    engines of those hosts.
    """
    facts, variables = _gather_facts(inventories, view, passwords)
    first = inventories[0].absolute()
    inventory_dir = str(first if first.is_dir() else first.parent)
    text = ""
    attempts = 3 if inventory.is_needed(facts) else 0
    for _attempt in range(attempts):
        previous_text = text
        text = inventory.text(facts, variables, inventory_dir)
        if text != previous_text:
            with tempfile.TemporaryDirectory() as scratch:
                Path(scratch, INVENTORY).write_text(text, encoding="utf-8")
                facts, _ = _gather_facts((*inventories, Path(scratch, INVENTORY)), view, passwords)
    return facts, {name for host_variables in variables.values() for name in host_variables}, text


def _gather_facts(
    inventories: tuple[Path, ...], view: ProgressView, passwords: Passwords
) -> tuple[Facts, dict[str, dict[str, Any]]]:
    """Return the facts, and the inventory's variables."""
    with tempfile.TemporaryDirectory() as scratch:
        hosts = Hosts(inventories, view, passwords, Path(scratch))
        return hosts.facts(), hosts.runner.variables
