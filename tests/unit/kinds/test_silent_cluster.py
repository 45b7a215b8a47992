from dataclasses import replace

from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.kinds.nfs.test_nfs_planning import make_nfs


def test_resources_get_no_advice_while_no_host_answers():
    cluster_facts = facts.healthy_cluster()
    cluster_facts = replace(
        facts.with_changes(cluster_facts, *map(facts.unreachable_host, cluster_facts.hosts)),
        cluster=None,
    )

    plan = plan_for(facts.make_spec(), cluster_facts, children=(make_nfs(),))

    assert {reason.code for reason in (*plan.blocked, *plan.notices)} == {"ClusterStateUnknown"}
