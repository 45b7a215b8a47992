from unittest.mock import Mock

from orchestrator.controller.guard import ChildRunner
from orchestrator.model.outcome import Outcome


def test_resources_are_planned_for_the_namespace_of_their_cluster():
    ansible = Mock(
        members=tuple, gather_without_disks=lambda *_: Outcome(ok=True, run="", playbook="")
    )
    child_runner = ChildRunner(
        inner=ansible, namespace="second", confirm_lease=Mock(), on_outcome=Mock()
    )
    assert child_runner.facts().namespace == "second"
