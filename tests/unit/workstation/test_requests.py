"""When `--wait` gives up on a stored request."""

import pytest

from orchestrator.model.plan import Plan, Reason
from orchestrator.workstation.procedures import requests


@pytest.mark.parametrize("code", sorted(requests.STUCK_CODES))
@pytest.mark.parametrize("passes_by_itself", [False, True])
def test_only_a_lasting_cause_ends_the_wait(code, passes_by_itself):
    reason = Reason(code=code, message="osd.3", transient=passes_by_itself)

    assert requests.is_stuck(Plan(blocked=(reason,))) is not passes_by_itself
