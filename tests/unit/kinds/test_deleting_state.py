"""A deleted resource is not called safe to delete before anybody has looked for data in it."""

import pytest

from orchestrator.kinds import states
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child


@pytest.mark.parametrize("kind", CHILDREN, ids=lambda kind: kind.name)
def test_only_a_kind_without_a_check_for_data_is_safe_to_delete_at_once(kind):
    child = Child(key=ObjectKey(kind=kind.name, namespace="rook-ceph", name="old"), spec=None)
    ((_, is_blocked, reason, text),) = states.deleting_state(kind, child).deletion_conditions
    assert (is_blocked, reason) == (False, "ObjectHasNoDependents")
    checks_for_data = kind.name in {"CephBlockPool", "CephBlockPoolRadosNamespace"}
    assert ("can be deleted safely" in text) is not checks_for_data
