from dataclasses import replace

from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.kinds.nfs.test_nfs_planning import nfs


def test_resources_get_no_advice_while_no_host_answers():
    seen = facts.healthy()
    seen = replace(facts.changed(seen, *map(facts.silent, seen.hosts)), cluster=None)

    plan = plan_for(facts.spec(), seen, children=(nfs(),))

    assert {reason.code for reason in (*plan.blocked, *plan.notices)} == {"ClusterStateUnknown"}
