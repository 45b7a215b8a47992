"""Test which pods ROOK_HOSTPATH_REQUIRES_PRIVILEGED changes.

`PRIVILEGED_SETTINGS` has the operator's settings with that variable on, and `SELINUX` is a cluster
with these settings. The imported `parsed_cluster()` lacks them. The second argument of
`with_privileges_if_needed` is the live Deployment, or None.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift,
    privileges,
    renewal,
)

from orchestrator.ansible.kubernetes import jobs
from orchestrator.model import operator_settings
from tests.fakes.deployments import mon_deployment, parsed_cluster, pod_spec
from tests.unit.ansible.kubernetes.test_nodes import CLUSTER

PRIVILEGED_SETTINGS = operator_settings.read(
    {"ROOK_HOSTPATH_REQUIRES_PRIVILEGED": "true"}
).non_default_fields
SELINUX = replace(parsed_cluster(), operator=PRIVILEGED_SETTINGS)


def privileged_flags(deployment):
    """Return whether each init container and container of the Deployment is privileged."""
    containers = (*pod_spec(deployment)["initContainers"], *pod_spec(deployment)["containers"])
    return [container["securityContext"]["privileged"] for container in containers]


def test_a_new_pod_is_privileged_only_with_the_setting():
    assert privileged_flags(
        privileges.with_privileges_if_needed(SELINUX, None, mon_deployment())
    ) == [
        True,
        True,
        True,
    ]
    assert privileged_flags(
        privileges.with_privileges_if_needed(parsed_cluster(), None, mon_deployment())
    ) == [
        False,
        False,
        False,
    ]


@pytest.mark.parametrize(
    ("written_by", "ready", "restarts"),
    [
        (parsed_cluster(), 0, True),
        (parsed_cluster(), 1, False),
        (SELINUX, 0, False),
        (SELINUX, 1, False),
    ],
)
def test_only_a_pod_that_fails_without_privileges_is_replaced(written_by, ready, restarts):
    live = drift.with_last_applied(
        privileges.with_privileges_if_needed(written_by, None, mon_deployment())
    )
    live["status"] = {"readyReplicas": ready}

    assert privileges.are_missing(SELINUX, live) is restarts
    assert (
        renewal.needs_new_pod(
            live, privileges.with_privileges_if_needed(SELINUX, live, mon_deployment())
        )
        is restarts
    )
    assert not privileges.are_missing(parsed_cluster(), live)


def test_the_search_for_the_data_of_mons_may_read_the_node():
    def context(operator):
        job = jobs.job({**CLUSTER, "operator": operator}, "node-1", jobs.MON_SEARCH)
        (search,) = pod_spec(job)["initContainers"]
        return search["securityContext"]

    assert context(PRIVILEGED_SETTINGS) == {"runAsUser": 0, "privileged": True}
    assert context({}) == {"runAsUser": 0}
