"""Running MDS daemons restart one at a time. None restarts while a restarted MDS is down.

`mds_on_host(host letter, name)` is an MDS daemon. With `record="old"` its configuration is
outdated, and `active` is the state of its unit. `facts_with_filesystem(*daemons)` returns the facts
of the filesystem `files`, whose active MDS is files-a. `plan.postponed` has the postponed changes,
and `plan.roles` the Ansible roles in their order.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.view import View
from tests.fakes import facts
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_IN_CEPH,
    change_lines,
    facts_with_filesystem,
    mds_on_host,
    metadata_server_fields,
    plan_filesystem,
)

ACTIVE = mds_on_host("a", "files-a", record="old")


def test_the_standby_restarts_first_and_alone():
    plan = plan_filesystem(facts_with_filesystem(ACTIVE, mds_on_host("b", "files-b", record="old")))
    assert change_lines(plan) == ["update mds.files-b store-b"]
    assert [change.subject for change in plan.postponed] == ["mds.files-a"]


def test_the_active_mds_restarts_when_the_standby_is_back():
    assert change_lines(
        plan_filesystem(facts_with_filesystem(ACTIVE, mds_on_host("b", "files-b")))
    ) == ["update mds.files-a store-a"]


def test_a_restart_ends_when_the_filesystem_is_served_again():
    """The role `filesystems` follows the restart, to wait until the filesystem is served."""
    assert list(
        plan_filesystem(facts_with_filesystem(ACTIVE, mds_on_host("b", "files-b"))).roles
    ) == ["mds", "filesystems"]


def test_a_new_mds_starts_before_any_restart():
    assert change_lines(plan_filesystem(facts_with_filesystem(ACTIVE))) == [
        "create mds.files-b store-b"
    ]


def test_nothing_restarts_while_a_restarted_mds_is_down():
    plan = plan_filesystem(
        facts_with_filesystem(ACTIVE, mds_on_host("b", "files-b", active="failed"))
    )
    assert change_lines(plan) == ["start mds.files-b store-b"]
    assert [(notice.code, notice.host) for notice in plan.notices] == [("MdsNotBack", "store-b")]


def test_skipping_the_host_of_the_failed_mds_does_not_allow_the_next_restart():
    cluster_facts = facts_with_filesystem(ACTIVE, mds_on_host("b", "files-b", active="failed"))
    failed = replace(cluster_facts.hosts["store-b"], reachable=False, refusal="HostFailed")
    hosts = (cluster_facts.hosts["store-a"], failed, cluster_facts.hosts["store-c"])
    assert (
        change_lines(plan_filesystem(replace(cluster_facts, hosts=facts.hosts_by_name(*hosts))))
        == []
    )


@pytest.mark.parametrize(
    ("standbys", "resized"),
    [
        pytest.param([mds_on_host("b", "files-b")], [], id="its restart may be refused"),
        pytest.param([mds_on_host("b", "files-b", active="failed")], ["mds.files-b"], id="failed"),
        pytest.param([], ["mds.files-b"], id="is new"),
    ],
)
def test_the_cache_of_an_mds_grows_only_together_with_its_memory_limit(standbys, resized):
    plan = plan_filesystem(
        facts_with_filesystem(mds_on_host("a", "files-a"), *standbys),
        **metadata_server_fields(resources={"limits": {"memory": "64Gi"}}),
    )
    assert [setting["section"] for setting in plan.roles["mds"].get("mds_settings", ())] == resized


def test_an_mds_gets_its_cache_size_after_its_restart():
    fields = metadata_server_fields(resources={"limits": {"memory": "64Gi"}})
    active = mds_on_host("a", "files-a")
    first = plan_filesystem(facts_with_filesystem(active, mds_on_host("b", "files-b")), **fields)
    (entry,) = first.hosts["store-b"]["mds_daemons"]
    restarted = mds_on_host("b", "files-b", record=entry["record"])

    plan = plan_filesystem(facts_with_filesystem(active, restarted), **fields)

    assert [setting["section"] for setting in plan.roles["mds"]["mds_settings"]] == ["mds.files-b"]


@pytest.mark.parametrize(
    ("is_pinned", "active_count", "standbys_before", "standbys_wanted"),
    [
        pytest.param(False, 1, 0, 1, id="the standby is made in this step"),
        pytest.param(True, 1, 0, 0, id="the standby waits for the upgrade"),
        pytest.param(True, 2, 0, 0, id="a rank and both standbys wait"),
        pytest.param(True, 1, 1, 1, id="a standby was lost"),
    ],
)
def test_ceph_expects_no_further_standby_while_its_creation_waits(
    is_pinned, active_count, standbys_before, standbys_wanted
):
    existing = replace(FILESYSTEM_IN_CEPH, standby_replay=False, standbys_wanted=standbys_before)
    view = View.of(facts_with_filesystem(mds_on_host("a", "files-a"), filesystems=(existing,)))
    view = view.with_directives({("store-a", "mds.files-a"): Directive(is_pinned=is_pinned)})

    plan = plan_filesystem(view, **metadata_server_fields(activeCount=active_count))

    (filesystem,) = plan.roles["filesystems"]["filesystems_wanted"]
    assert filesystem["standbys_wanted"] == standbys_wanted
