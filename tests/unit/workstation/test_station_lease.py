from unittest.mock import Mock

from orchestrator.controller.tokens import Token
from orchestrator.workstation import on_nodes
from tests.waiting import eventually


def test_a_long_run_renews_the_lease():
    lease = Mock(times=Mock(retry=0.01))
    with on_nodes._hold_lease(lease, Token()):
        eventually(lambda: lease.confirm.call_count > 3)
    lease.release.assert_called_once()
