from dataclasses import replace

from orchestrator import planning
from orchestrator.kinds import all_resources as every_kind
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.clusters import cluster
from tests.unit.kinds.nfs.test_nfs_planning import nfs


def test_resources_get_no_advice_while_no_host_answers():
    seen = facts.healthy()
    seen = replace(facts.changed(seen, *map(facts.silent, seen.hosts)), cluster=None)
    wanted = Objects(cluster=cluster(), children=(nfs(),))

    plan = every_kind.plan(wanted, seen, planning.plan(wanted.cluster.spec, seen))

    assert {reason.code for reason in (*plan.blocked, *plan.notices)} == {"ClusterStateUnknown"}
