"""Looks at the hosts of an inventory without a manifest. Nothing is saved in the state folder."""

import sys
from pathlib import Path

from orchestrator.ansible.passwords import Passwords
from orchestrator.ansible.results import facts as answers
from orchestrator.ansible.run import Runner
from orchestrator.cli.common import ending, reading
from orchestrator.model.facts import NO_RESTARTS, Facts, Restarts
from orchestrator.model.outcome import Outcome
from orchestrator.reconcile import one_pass
from orchestrator.workstation import on_hosts


class Hosts:
    """`scratch` is a folder for Ansible's files."""

    def __init__(self, inventories: tuple[Path, ...], given: Passwords, scratch: Path) -> None:
        self._interruption = on_hosts.Interruption()
        self.runner = Runner(
            inventories=inventories,
            artifacts=scratch / "runs",
            on_progress=reading.quiet_progress_view().on_progress,
            canceled=self._interruption.event.is_set,
            passwords=given,
        )

    def observe(self, questions: Restarts = NO_RESTARTS) -> Outcome:
        with self._interruption.noticed():
            seen = self.runner.observe(questions)
        if seen.canceled:
            sys.exit(ending.INTERRUPTED + self._interruption.number)
        return seen

    def facts(self) -> Facts:
        seen = self.observe()
        members = self.runner.members()
        if one_pass.failed_before_any_result(seen):
            ending.stop(ending.FAILED, ending.failure_text(seen))
        return answers.build_facts(members, seen)
