"""Test the plan for the mirroring of a filesystem."""

from dataclasses import replace

import pytest
from pydantic import ValidationError

from orchestrator.kinds.filesystems import mirroring, removal
from orchestrator.model.facts import MgrModules, UserSecret
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_IN_CEPH,
    FILESYSTEM_POOLS,
    FILESYSTEM_SPEC,
    mds_host_facts,
    parse_filesystem_spec,
)
from tests.unit.kinds.mirroring.test_pool_mirroring import (
    HEALTHY_MIRRORING,
    blocker_codes,
    change_lines,
    role_entries,
)

MODULES = MgrModules(enabled=("mirroring", "snap_schedule"))


def make_filesystem(directories="", **section):
    """Return a mirrored CephFilesystem. `directories` is a comma-separated list of paths."""
    return Child(
        key=ObjectKey("CephFilesystem", "rook-ceph", "files"),
        spec=parse_filesystem_spec({**FILESYSTEM_SPEC, "mirroring": {"enabled": True, **section}}),
        annotations={mirroring.DIRECTORIES: directories},
        uid="uid",
    )


def mirroring_facts(record=None, modules=MODULES):
    """Return facts. `record` is what we stored about the mirroring; None if it is not set up."""
    intents = (
        {}
        if record is None
        else {"mirroring/filesystem/files": {"id": FILESYSTEM_IN_CEPH.id, **record}}
    )
    ceph_state = {
        "intents": intents,
        "mirroring": {"filesystem/files": HEALTHY_MIRRORING},
        "mgr_modules": modules,
    }
    return mds_host_facts(pools=FILESYSTEM_POOLS, filesystems=(FILESYSTEM_IN_CEPH,), **ceph_state)


def plan_mirroring(child, cluster_facts, **spec):
    """Plan the mirroring of `child` against these facts. `spec` is the CephCluster's."""
    return mirroring.plan(
        child, Objects(cluster=make_ceph_cluster(**spec), children=(child,)), cluster_facts
    )


def test_paths_times_and_retention_get_cephs_form():
    child = make_filesystem(
        "/a/, //b",
        snapshotSchedules=[{"interval": "1w", "startTime": "14:00:00-05:00"}],
        snapshotRetention=[{"duration": "h 24"}, {"path": "/", "duration": "4w6M"}],
    )
    (entry,) = role_entries(plan_mirroring(child, mirroring_facts()))

    assert entry["directories"] == ["/a", "/b"]
    assert entry["schedules"] == [{"path": "/", "interval": "1w", "start": "2024-01-01T19:00:00"}]
    assert [f"{rule['count']}{rule['period']}" for rule in entry["retention"]] == [
        "24h",
        "4w",
        "6M",
    ]


def test_only_the_needed_mgr_modules_are_turned_on():
    assert change_lines(plan_mirroring(make_filesystem(), mirroring_facts({}, MgrModules()))) == [
        "enable mgr module mirroring"
    ]


def test_a_module_that_the_cluster_turns_off_is_not_turned_on():
    off = {"modules": [{"name": "mirroring", "enabled": False}]}
    plan = plan_mirroring(make_filesystem(), mirroring_facts({}, MgrModules()), mgr=off)
    assert (plan.changes, blocker_codes(plan)) == ((), ["MirroringImpossible"])


@pytest.mark.parametrize("directories", ["work", "/a,/a/b", "/,/a"])
def test_impossible_directories_change_nothing(directories):
    """A path must be absolute, and must not be inside another one."""
    plan = plan_mirroring(make_filesystem(directories), mirroring_facts({"directories": ["/a"]}))
    assert (plan.changes, blocker_codes(plan)) == ((), ["MirroringImpossible"])


def test_a_directory_that_leaves_is_removed():
    plan = plan_mirroring(make_filesystem("/b"), mirroring_facts({"directories": ["/a", "/b"]}))
    assert change_lines(plan) == ["remove directory /a in the mirroring of filesystem files"]


@pytest.mark.parametrize("enabled", [True, False])
def test_the_keyrings_of_its_mds_are_not_removed_with_other_secrets(enabled):
    names = ("rook-ceph-mds-files-a-keyring", "fs-peer-token-files")
    secrets = tuple(UserSecret(name=secret_name, owner="uid") for secret_name in names)
    cluster_facts = mirroring_facts({})
    hosts = {
        name: replace(host, pods=True, user_secrets=secrets)
        for name, host in cluster_facts.hosts.items()
    }
    plan = plan_mirroring(make_filesystem(enabled=enabled), replace(cluster_facts, hosts=hosts))
    assert {secret["name"] for secret in plan.roles["mirroring"]["mirroring_secrets"]} == {names[1]}


def test_its_mirroring_ends_before_a_filesystem_is_deleted():
    (entry,) = removal.plan(make_filesystem(), mirroring_facts({})).roles["filesystems"][
        "filesystems_removed"
    ]
    assert entry["mirrored"]


@pytest.mark.parametrize(
    "section",
    [
        {"snapshotSchedules": [{"interval": "24"}]},
        {"snapshotRetention": [{"duration": "24 hours"}]},
    ],
)
def test_bad_values_are_refused(section):
    with pytest.raises(ValidationError):
        make_filesystem(**section)
