"""An adopted daemon belongs to the resource whose manifest lists it, whatever its name is.

`roster.rows` lists the daemons of a cluster, and `named` selects the rows that a name stands for.
"""

from dataclasses import replace

import pytest

from orchestrator.addons import orch_backend, probe_targets
from orchestrator.cli.daily.daemons import named
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import adoption
from orchestrator.model.daemons import roster
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Objects
from orchestrator.planning import requested_restarts
from orchestrator.reconcile import views
from orchestrator.reconcile.memory import Memory
from tests.fakes import facts, manifests

MANIFEST = """
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {{name: test}}
spec: {{}}
---
apiVersion: ceph.rook.io/v1
kind: {kind}
metadata: {{name: ours, annotations: {{{annotation}: "{ids}"}}}}
spec: {spec}
"""
POOL = "{replicated: {size: 3}}"
RESOURCES = {
    DaemonType.RGW: (
        "CephObjectStore",
        f"{{metadataPool: {POOL}, dataPool: {POOL}, gateway: {{port: 80, instances: 3}}}}",
    ),
    DaemonType.MDS: (
        "CephFilesystem",
        f"{{metadataPool: {POOL}, dataPools: [{POOL}], metadataServer: {{activeCount: 1}}}}",
    ),
}
# Each value: daemon type, pattern of the adopted ids, cephadm's service, id of the added daemon.
OTHER_TOOLS = {
    "RGWs of cephadm": (DaemonType.RGW, "s3.{host}.abcdef", "rgw.s3", "ours.a"),
    "RGWs of ceph-ansible": (DaemonType.RGW, "{host}.rgw0", "", "ours.a"),
    "RGWs made by hand": (DaemonType.RGW, "{host}", "", "ours.a"),
    "MDSs of cephadm": (DaemonType.MDS, "cephfs.{host}.abcdef", "mds.cephfs", "ours-a"),
    "MDSs of ceph-ansible": (DaemonType.MDS, "{host}", "", "ours-a"),
}


@pytest.fixture(params=OTHER_TOOLS)
def cluster(request):
    """Return a resource with two adopted daemons and one added daemon.

    The result has the parsed objects, the facts, the resource's name in commands, such as
    `rgw.ours`, and the names of its daemons.
    """
    daemon_type, pattern, cephadm_service, added_id = OTHER_TOOLS[request.param]
    adopted = {host: pattern.format(host=host) for host in ("store-a", "store-b")}
    gathered = facts.healthy_cluster()
    for host_name, daemon_id in {**adopted, "store-c": added_id}.items():
        host = gathered.hosts[host_name]
        daemon = facts.daemon(daemon_type, daemon_id, record="hash")
        services = {daemon.name: cephadm_service} if host_name in adopted else {}
        containers = replace(host.containers, services=services)
        host = replace(host, daemons=(*host.daemons, daemon), containers=containers)
        gathered = facts.with_changes(gathered, host)
    kind, spec = RESOURCES[daemon_type]
    ids = " ".join(adopted.values())
    parsed = manifests.parse_text(
        MANIFEST.format(kind=kind, spec=spec, annotation=adoption.DAEMONS, ids=ids), kinds=CHILDREN
    )
    names = {f"{daemon_type}.{daemon_id}" for daemon_id in (*adopted.values(), added_id)}
    objects = Objects(cluster=parsed.cluster, children=parsed.children)
    return objects, gathered, f"{daemon_type}.ours", names


def test_the_name_of_the_resource_stands_for_all_its_daemons(cluster):
    objects, gathered, service, names = cluster
    rows = roster.rows(gathered.with_adopted_daemons(objects))
    assert {row.name for row in named(rows, service)} == names


@pytest.mark.parametrize("cluster", ["RGWs of cephadm", "MDSs of cephadm"], indirect=True)
def test_the_name_of_cephadms_service_still_stands_for_its_daemons(cluster):
    objects, gathered, _, _ = cluster
    rows = roster.rows(gathered.with_adopted_daemons(objects))
    first, second = (row for row in rows if row.cephadm_service)
    assert named(rows, first.cephadm_service) == [first, second]


def test_adopted_and_added_daemons_can_stand_in_for_each_other(cluster):
    objects, gathered, _, names = cluster
    for view in (
        views.build_view(objects, gathered, Memory()),
        views.view_with_directives(objects, gathered),
    ):
        rows = roster.rows(view)
        for row in (row for row in rows if row.name in names):
            assert {peer.name for peer in requested_restarts.peers(row, rows)} == names - {row.name}


def test_ceph_orch_lists_them_as_one_service(cluster):
    objects, gathered, service, names = cluster
    entries = orch_backend.snapshot(objects, gathered, "2026-01-01T00:00:00Z")
    daemons = [daemon for entry in entries.values() for daemon in entry.get("daemons", ())]
    listed = {f"{row['type']}.{row['id']}" for row in daemons if row["service"] == service}
    assert listed == names


def test_the_probe_keeps_watching_them_after_they_have_vanished(cluster):
    objects, _, service, names = cluster
    view = facts.healthy_cluster().with_adopted_daemons(objects)
    earlier = " ".join(sorted(names))
    targets = probe_targets.find(objects, view, [earlier])
    assert {(target.service, target.daemon) for target in targets} == {
        (service, name) for name in names
    }
