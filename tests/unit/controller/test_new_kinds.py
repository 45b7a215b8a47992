from unittest.mock import Mock

import pytest

from orchestrator.controller import new_kinds
from orchestrator.stores import StoreError

BOTH = (new_kinds.CEPH_CONNECTION, new_kinds.CLIENT_PROFILE)


@pytest.mark.parametrize(
    ("answers", "calls"),
    [
        ([BOTH, StoreError("no answer"), BOTH], 0),
        ([(), BOTH[:1]], 0),
        ([(), StoreError("no answer"), BOTH, BOTH], 1),
        ([(), BOTH, (), BOTH], 2),
    ],
)
def test_each_installation_is_told_once(answers, calls):
    told, end = Mock(), Mock(is_set=Mock(side_effect=[False] * len(answers) + [True]))

    new_kinds.watch(Mock(served=Mock(side_effect=answers)), told, end)

    assert told.call_count == calls
