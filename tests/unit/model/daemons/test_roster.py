"""Test the role that `orchestrator daemons` shows for a mgr."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons import roster
from orchestrator.model.facts import DaemonType
from tests.fakes import facts


@pytest.mark.parametrize(("standbys", "role"), [(("b",), "standby"), ((), "")])
def test_a_mgr_that_ceph_has_dropped_is_no_standby(standbys, role):
    healthy = facts.healthy_cluster()
    mgr = replace(healthy.cluster.mgr, active="a", standbys=standbys)
    rows = roster.rows(replace(healthy, cluster=replace(healthy.cluster, mgr=mgr)))

    details = {row.id: row.detail for row in rows if row.type is DaemonType.MGR}
    assert details == {"a": "active", "b": role}
