"""Running MDS daemons restart one at a time. None restarts while a restarted MDS is down."""

from dataclasses import replace

from tests.fakes import facts
from tests.unit.kinds.filesystems.test_filesystem_planning import lines, mds, planned, served

ACTIVE = mds("a", "files-a", record="old")


def test_the_standby_restarts_first_and_alone():
    plan = planned(served(ACTIVE, mds("b", "files-b", record="old")))
    assert lines(plan) == ["update mds.files-b store-b"]
    assert [change.subject for change in plan.later] == ["mds.files-a"]


def test_the_active_mds_restarts_when_the_standby_is_back():
    assert lines(planned(served(ACTIVE, mds("b", "files-b")))) == ["update mds.files-a store-a"]


def test_a_restart_ends_when_the_filesystem_is_served_again():
    assert list(planned(served(ACTIVE, mds("b", "files-b"))).roles) == ["mds", "filesystems"]


def test_a_new_mds_starts_before_any_restart():
    assert lines(planned(served(ACTIVE))) == ["create mds.files-b store-b"]


def test_nothing_restarts_while_a_restarted_mds_is_down():
    plan = planned(served(ACTIVE, mds("b", "files-b", active="failed")))
    assert lines(plan) == ["start mds.files-b store-b"]
    assert [(one.code, one.host) for one in plan.notices] == [("MdsNotBack", "store-b")]


def test_skipping_the_host_of_the_failed_mds_does_not_allow_the_next_restart():
    found = served(ACTIVE, mds("b", "files-b", active="failed"))
    failed = replace(found.hosts["store-b"], reachable=False, refusal="HostFailed")
    hosts = (found.hosts["store-a"], failed, found.hosts["store-c"])
    assert lines(planned(replace(found, hosts=facts.hosts(*hosts)))) == []
