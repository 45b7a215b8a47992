from unittest.mock import Mock

from orchestrator.controller.guard import Beside
from orchestrator.model.outcome import Outcome


def test_resources_are_planned_for_the_namespace_of_their_cluster():
    ansible = Mock(members=tuple, glance=lambda *_: Outcome(ok=True, run="", playbook=""))
    beside = Beside(inner=ansible, namespace="second", sure=Mock(), told=Mock())
    assert beside.facts().namespace == "second"
