"""The pass over the resources counts their daemons for the CephCluster's status."""

from datetime import UTC, datetime
from types import SimpleNamespace

from orchestrator.controller.resources.object_reports import Reporter
from orchestrator.controller.resources.object_work import make_plan
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import USUAL_QUERY
from orchestrator.model.manifest import parse_manifest
from orchestrator.model.objects import Objects
from orchestrator.reconcile.memory import Memory
from tests.fakes import facts
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST

RESOURCES = {
    "CephObjectStore": "{metadataPool: &p {replicated: {size: 3}}, dataPool: *p, "
    "gateway: {port: 80, instances: 2}}",
    "CephRBDMirror": "{count: 3}",
    "CephNFS": "{server: {active: 1}}",
}


def test_only_new_numbers_change_the_status_and_the_command_line_gets_the_plan():
    text = CLUSTER_MANIFEST + "".join(
        f"---\napiVersion: ceph.rook.io/v1\nkind: {kind}\n"
        f"metadata: {{name: mine, namespace: rook-ceph}}\nspec: {spec}\n"
        for kind, spec in RESOURCES.items()
    )
    manifest = parse_manifest(text, source="test", kinds=CHILDREN)
    wanted = Objects(cluster=manifest.cluster, children=manifest.children)
    status_history, results = [{"overview": {}}], []
    managed = SimpleNamespace(
        key=CLUSTER_KEY,
        note_resource_facts=lambda _facts: None,
        dependencies=SimpleNamespace(
            now=lambda: datetime(2030, 1, len(status_history), tzinfo=UTC),
            ask_start_blockers=lambda _question: {},
            memory=Memory(),
        ),
        statuses=SimpleNamespace(
            change=lambda _key, change: status_history.append(change(status_history[-1]))
        ),
    )
    reporter = Reporter(
        writer=None, managed=managed, progress_view=SimpleNamespace(on_result=results.append)
    )

    # The same plan is reported twice. Each report appends a status, at a later time.
    plan = make_plan(managed, wanted, (), facts.healthy_cluster(), USUAL_QUERY)
    for _ in range(2):
        reporter.report_plan(wanted, facts.healthy_cluster(), plan)

    rows = status_history[1]["overview"]["daemons"]
    counts = {row["type"]: (row["running"], row["wanted"]) for row in rows if "wanted" in row}
    assert counts == {"rgw": (0, 2), "rbd-mirror": (0, 3), "nfs": (0, 1)}
    assert status_history[2] == status_history[1]
    assert not results[0].plan.converged
