"""Looks at the hosts of an inventory without a manifest. Nothing is saved in the state folder."""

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
    """`scratch` is a folder for Ansible's files."""

    def __init__(
        self, inventories: tuple[Path, ...], view: ProgressView, given: Passwords, scratch: Path
    ) -> None:
        self._interruption = on_hosts.Interruption()
        self.runner = Runner(
            inventories=inventories,
            artifacts=scratch / "runs",
            on_progress=view.on_progress,
            canceled=self._interruption.event.is_set,
            passwords=given,
        )

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        with self._interruption.noticed():
            seen = self.runner.observe(query)
        if seen.canceled:
            raise FailedError(seen, self._interruption.number)
        return seen

    def facts(self) -> Facts:
        seen = self.observe()
        members = self.runner.members()
        if one_round.failed_before_any_result(seen):
            raise FailedError(seen, self._interruption.number)
        return answers.build_facts(members, seen)


def find_all_hosts(
    inventories: tuple[Path, ...], view: ProgressView, given: Passwords
) -> tuple[Facts, set[str], str]:
    """Return the facts, the names of the inventory's variables, and a new inventory if needed.

    The first look may find only containers, the next one cephadm's list of hosts, and the third
    their engines.
    """
    facts, variables = _gather_facts(inventories, view, given)
    first, text = inventories[0].absolute(), ""
    home = str(first if first.is_dir() else first.parent)
    for _look in range(3 * inventory.is_needed(facts)):
        if text != (text := inventory.text(facts, variables, home)):
            with tempfile.TemporaryDirectory() as scratch:
                Path(scratch, INVENTORY).write_text(text, encoding="utf-8")
                facts, _ = _gather_facts((*inventories, Path(scratch, INVENTORY)), view, given)
    return facts, {name for own in variables.values() for name in own}, text


def _gather_facts(
    inventories: tuple[Path, ...], view: ProgressView, given: Passwords
) -> tuple[Facts, dict[str, dict[str, Any]]]:
    """Return the facts, and the inventory's variables."""
    with tempfile.TemporaryDirectory() as scratch:
        hosts = Hosts(inventories, view, given, Path(scratch))
        return hosts.facts(), hosts.runner.variables
