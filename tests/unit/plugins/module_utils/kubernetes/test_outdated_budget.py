"""A budget that removed daemons have left behind is found."""

from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster,
    daemons,
)


def deployment(min_available):
    annotations = {cluster.SUPPORTING_OBJECTS: f"{cluster.BUDGET}/files", cluster.RECORD: "r"}
    body = {"metadata": {"annotations": annotations}}
    cluster.describe(body, None, own={"staying": min_available} if min_available else {}, pod={})
    return body


@pytest.mark.parametrize(
    ("of_daemons", "is_outdated"),
    [(["1", "1"], True), (["2", "2"], False), (["1", "2"], False), (["", ""], False)],
)
def test_a_budget_must_fit_one_of_its_daemons(of_daemons, is_outdated):
    deployments = [deployment(value) for value in of_daemons]
    budgets = {"files": {"spec": {"minAvailable": 2}}}
    snapshot = SimpleNamespace(deployments=deployments, budgets=budgets)
    message = "PodDisruptionBudget files has minAvailable 2 instead of 1"
    assert daemons._outdated_budget(snapshot, deployments[0]) == [message] * is_outdated
