"""Test the Kubernetes daemons that belong to an object, such as a filesystem.

They are described once, and repaired when they differ from that description.

A daemon's `record` is the hash of its applied description, and `drifted` lists what was changed by
hand. `staying` is how many daemons must keep running while nodes are drained.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.filesystems.spec import MetadataServer
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from tests.fakes.facts import daemon, healthy_cluster, host, with_changes

BUDGET = "minAvailable (used with managePodBudgets)"

KEY = ObjectKey("CephFilesystem", "rook-ceph", "files")


def filesystem_owner(**fields):
    """Return the description of a CephFilesystem with these fields of metadataServer."""
    server = MetadataServer.model_validate({"activeCount": 1, **fields})
    return pod_daemons.describe_owner(Child(key=KEY, spec=None, uid="u-7"), server, 1)


def mds_description(**fields):
    """Return the description of the daemon mds.files-a, which that filesystem owns."""
    return pod_daemons.describe_daemon(DaemonType.MDS, "files-a", object=filesystem_owner(**fields))


def test_an_owner_is_told_with_the_settings_of_its_pods_alone():
    """Only pod settings that are not empty reach the description: here `resources`."""
    resources = {"limits": {"memory": "4Gi"}}
    assert filesystem_owner(resources=resources, labels={}, activeStandby=True) == {
        "kind": "CephFilesystem",
        "name": "files",
        "uid": "u-7",
        "settings": {"resources": resources},
        "staying": 1,
    }


@pytest.mark.parametrize(
    ("daemon_fields", "change"),
    [
        (None, "create mds.files-a: one is wanted"),
        ({"record": mds_description()["record"]}, None),
        ({"record": "old"}, f"update mds.files-a: {BUDGET} 1 (earlier settings unknown)"),
        (
            {"record": "old", "drifted": ("x was edited",)},
            (
                f"repair mds.files-a: x was edited; it restarts with new settings: {BUDGET} 1 "
                "(earlier settings unknown)"
            ),
        ),
    ],
)
def test_a_daemon_is_made_and_repaired(daemon_fields, change):
    """`daemon_fields` has the facts of the existing daemon, or is None if there is none."""
    existing_daemons = (
        () if daemon_fields is None else (daemon(DaemonType.MDS, "files-a", **daemon_fields),)
    )
    facts = with_changes(
        healthy_cluster(), replace(host("node-9"), pods=True, daemons=existing_daemons)
    )
    changes = pod_daemons.plan_change(DaemonType.MDS, mds_description(), facts, "one is wanted")
    change_texts = [
        f"{planned_change.action} {planned_change.subject}: {planned_change.reason}"
        for planned_change in changes
    ]
    assert change_texts == ([change] if change else [])
