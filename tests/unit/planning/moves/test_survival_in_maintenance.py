"""The line `survives` says so if it counts on a host that may be switched off."""

from dataclasses import replace

import pytest

from orchestrator.model.disks import decommissioning
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.planning.moves import survived
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts
from tests.unit.console.test_statuses import STATUS, table_rows


@pytest.mark.parametrize(
    ("in_maintenance", "is_off", "expected"),
    [
        ((), False, None),
        (("store-c",), False, ["store-c"]),
        (("store-c",), True, None),
        (("spare",), False, None),
        (("store-b", "store-c"), False, ["store-b", "store-c"]),
    ],
)
def test_only_a_host_that_is_on_and_needed_is_named(in_maintenance, is_off, expected):
    state = three_host_facts(3)
    state = replace(state, hosts={**state.hosts, "spare": facts.host("spare")})
    if is_off:
        state = facts.with_changes(state, facts.unreachable_host("store-c"))
    requests = [HostRequest(host=name, goal=HostGoal.MAINTENANCE) for name in in_maintenance]
    state = decommissioning.with_requests(state, requests)

    summary = survived.summary(state, state.cluster)

    assert summary["level"] == ("" if is_off else "host")
    assert summary.get("countsOn") == expected


@pytest.mark.parametrize(
    ("hosts", "addition"),
    [
        ([], ""),
        (["ceph-1"], ", but only while ceph-1 (in maintenance) is still on"),
        (["a", "b"], ", but only while a, b (in maintenance) are still on"),
    ],
)
def test_the_line_names_the_hosts(hosts, addition):
    rows = table_rows({**STATUS, "overview": {"survives": {"level": "host", "countsOn": hosts}}})

    assert f"survives the loss of any one host{addition}".split() in rows
