"""Test the plan for a CephNFS on hosts, in Kubernetes, and after its deletion."""

from dataclasses import replace

import pytest

from orchestrator.kinds.nfs import planning, removal
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.facts import (
    AuthEntity,
    DaemonType,
    Filesystem,
    FoundAddon,
    MgrModules,
    Pool,
)
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import cluster
from tests.unit.kinds.object_stores.test_object_store_planning import room

FILES = {"pseudoPath": "/files", "filesystemName": "files"}
POOL = Pool(id=7, name=".nfs", applications=("nfs",))


def nfs(name="shares", exports=(FILES,), **server):
    spec = NfsSpec.model_validate({"server": {"active": 1, **server}, "exports": tuple(exports)})
    return Child(key=ObjectKey("CephNFS", "rook-ceph", name), spec=spec, uid="u-1")


def with_view(found, **values):
    return replace(found, cluster=replace(found.cluster, **values))


def with_host(found, name, **values):
    return facts.changed(found, replace(found.hosts[name], **values))


def fresh(*, pods=False, programs=("ganesha.nfsd",)):
    found = with_view(room(programs=programs), made={}, filesystems=(Filesystem(name="files"),))
    return facts.changed(found, *(replace(one, pods=pods) for one in found.hosts.values()))


def planned(found, *children, **spec):
    return planning.plan(Objects(cluster=cluster(**spec), children=children or (nfs(),)), found)


def served(child=None, *, pods=False, **values):
    """Return the facts as they are after a run has set up a new CephNFS."""
    found = fresh(pods=pods)
    plan = planned(found, child or nfs())
    given = plan.roles["nfs"]
    made = {f"CephNFS/{one['name']}": f"{one['record']}-7" for one in given["nfs_clusters"]}
    made |= {
        f"NfsExport/shares{e['pseudo_path']}": f"{e['record']}-7" for e in given["nfs_exports"]
    }
    made |= {
        f"NfsServer/{name}": "shares" for one in given["nfs_clusters"] for name in one["servers"]
    }
    users = []
    for name, own in plan.hosts.items():
        state = {"running_seconds": 9.0, **values}
        new = [
            facts.daemon(DaemonType.NFS, one["id"], record=one["record"], **state)
            for one in own["nfs_servers"]
        ]
        users += [AuthEntity(entity=f"client.nfs-ganesha.{one.id}", caps={}) for one in new]
        found = with_host(found, name, daemons=(*found.hosts[name].daemons, *new))
    return with_view(found, made=made, auth=tuple(users), pools=(POOL,))


def lines(plan):
    return [f"{one.action} {one.subject} {one.host or ''}".strip() for one in plan.changes]


def codes(reasons):
    return [one.code for one in reasons]


def test_a_new_cephnfs_gets_the_pool_its_exports_and_then_servers():
    plan = planned(fresh(), nfs(active=2))

    assert lines(plan) == [
        "create pool .nfs",
        "create NFS cluster shares",
        "create export /files of shares",
        "create nfs.shares.a store-a",
        "create nfs.shares.b store-b",
    ]
    assert plan.roles["nfs"]["nfs_clusters"][0]["servers"] == ["shares.a", "shares.b"]


@pytest.mark.parametrize("pods", [False, True])
def test_a_second_run_does_nothing(pods):
    plan = planned(served(pods=pods))

    assert (plan.changes, plan.roles, plan.hosts, plan.blocked) == ((), {}, {}, ())


@pytest.mark.parametrize("unknown", [{"made": None}, {"pools": None}, {"unanswered": ("auth",)}])
def test_nothing_happens_while_ceph_does_not_answer(unknown):
    found = with_view(served(), **unknown)

    for plan in (planned(found, nfs(active=2)), removal.plan(nfs(), found)):
        assert (plan.changes, codes(plan.blocked)) == ((), ["NfsUnknown"])


@pytest.mark.parametrize(("size", "blocked"), [(3, []), (9, ["NfsPoolWaits"])])
def test_a_block_pool_decides_about_the_pool(size, blocked):
    spec = BlockPoolSpec.model_validate({"name": ".nfs", "replicated": {"size": size}})
    pool = Child(key=ObjectKey("CephBlockPool", "rook-ceph", "builtin-nfs"), spec=spec)

    plan = planned(fresh(), pool, nfs())

    assert "nfs_create_pool" not in plan.roles.get("nfs", {})
    assert codes(plan.blocked) == blocked


def test_a_new_pool_gets_all_objects_again():
    found = with_view(served(), pools=(replace(POOL, id=8),))

    assert lines(planned(found)) == ["update NFS cluster shares", "update export /files of shares"]


@pytest.mark.parametrize("pods", [False, True])
def test_the_last_servers_go_and_leave_the_grace_database(pods):
    plan = planned(served(nfs(active=3), pods=pods), nfs(active=2))

    assert lines(plan) == ["remove nfs.shares.c" + ("" if pods else " store-c")]
    assert plan.roles["nfs"]["nfs_former_servers"] == ["shares.c"]
    assert plan.roles["nfs"]["nfs_clusters"][0]["servers"] == ["shares.a", "shares.b"]


def test_an_interrupted_removal_is_completed():
    found = served(nfs(active=2))
    found = with_host(found, "store-b", daemons=found.hosts["store-b"].daemons[:-1])

    assert lines(planned(found)) == ["remove client.nfs-ganesha.shares.b"]
    assert lines(planned(found, nfs(active=2))) == ["create nfs.shares.b store-b"]


def test_a_server_on_a_silent_host_is_neither_replaced_nor_forgotten():
    found = facts.changed(served(), facts.silent("store-a"))

    assert lines(planned(found)) == []
    assert lines(planned(found, nfs(exports=()))) == ["remove export /files of shares"]
    assert codes(removal.plan(nfs(), found).blocked) == ["NfsUnknown"]


def test_a_server_leaves_a_forbidden_host_after_its_successor_runs():
    found = with_host(served(), "store-c", groups=("nfss",))
    assert lines(planned(found)) == ["create nfs.shares.b store-c"]

    record = planned(found).hosts["store-c"]["nfs_servers"][0]["record"]
    successor = facts.daemon(DaemonType.NFS, "shares.b", record=record)
    found = with_host(found, "store-c", daemons=(*found.hosts["store-c"].daemons, successor))
    user = AuthEntity(entity="client.nfs-ganesha.shares.b", caps={})
    found = with_view(found, auth=(*found.cluster.auth, user))
    assert lines(planned(found)) == ["remove nfs.shares.a store-a"]


def test_servers_on_hosts_restart_one_at_a_time():
    plan = planned(served(nfs(active=2)), nfs(active=2, port=2050))

    assert lines(plan) == ["update nfs.shares.a store-a"]


def test_two_cephnfses_share_a_host_only_with_different_ports():
    plan = planned(fresh(), nfs(active=3), nfs("same"), nfs("other", port=2050))

    assert lines(plan)[-1] == "create nfs.other.a store-a"
    assert not any("same" in line for line in lines(plan))
    assert codes(plan.blocked) == ["NfsPlacement", *["PortInUse"] * 3]


def test_without_ganesha_nothing_is_made():
    plan = planned(fresh(programs=()))

    assert (plan.changes, set(codes(plan.blocked))) == ((), {"NfsPlacement", "MissingPackage"})


@pytest.mark.parametrize("name", ["with.dot", "n" * 47])
def test_a_name_that_no_service_can_have_is_refused(name):
    plan = planned(fresh(), nfs(name))

    assert (plan.changes, codes(plan.blocked)) == ((), ["NfsName"])


def test_an_export_without_its_filesystem_stops_nothing_else():
    plan = planned(fresh(), nfs(exports=[FILES, {"pseudoPath": "/x", "filesystemName": "x"}]))

    assert [one["pseudo_path"] for one in plan.roles["nfs"]["nfs_exports"]] == ["/files"]
    assert codes(plan.blocked) == ["NfsExportWaits"]


def test_an_export_of_somebody_else_is_only_released():
    found = served()
    found = with_view(found, made={**found.cluster.made, "NfsExport/shares/theirs": "taken-1-7"})

    assert lines(planned(found)) == ["release export /theirs of shares"]


def test_the_mgr_module_is_turned_on_unless_the_manifest_has_it_off():
    found = with_view(fresh(), mgr_modules=MgrModules(available=("nfs",)))
    forbidden = planned(found, mgr={"modules": ({"name": "nfs", "enabled": False},)})

    assert "enable mgr module nfs" in lines(planned(found))
    assert not {"nfs_enable_module", "nfs_exports"} & set(forbidden.roles["nfs"])
    assert codes(forbidden.blocked) == ["NfsExportWaits"]


def test_a_pod_that_does_not_serve_is_awaited():
    plan = planned(served(pods=True, running_seconds=-1.0))

    assert [(one.code, one.transient) for one in plan.blocked] == [("NfsServersStart", True)]


def test_no_pod_restarts_while_another_one_has_not_come_back():
    found = served(nfs(active=2), pods=True)
    *others, _, second = found.hosts["store-a"].daemons
    wanted = nfs(active=2, image="broken")
    record = planned(found, wanted).hosts["store-a"]["nfs_servers"][0]["record"]
    first = facts.daemon(DaemonType.NFS, "shares.a", record=record)

    assert (
        lines(planned(with_host(found, "store-a", daemons=(*others, first, second)), wanted)) == []
    )


def test_a_deletion_removes_servers_and_exports_of_the_manifest():
    found = served()
    (known,) = removal.created(found)

    assert lines(removal.plan(known, found)) == [
        "remove export /files of shares",
        "remove nfs.shares.a store-a",
        "remove NFS cluster shares",
    ]
    assert removal.plan(known, fresh()).changes == ()


@pytest.mark.parametrize(("made", "expected"), [({}, 0), ({"NfsServer/shares.b": "shares"}, 1)])
def test_a_user_without_a_server_is_removed_only_if_we_made_it(made, expected):
    found = served()
    auth = (*found.cluster.auth, AuthEntity(entity="client.nfs-ganesha.shares.b", caps={}))
    found = with_view(found, auth=auth, made={**found.cluster.made, **made})

    assert len(planned(found).changes) == expected


def test_only_the_exports_wait_for_a_mgr_module_that_cannot_load():
    modules = replace(fresh().cluster.mgr_modules, available=("nfs",), failed={"nfs": "no yaml"})
    plan = planned(with_view(fresh(), mgr_modules=modules))

    assert codes(plan.blocked) == ["MgrModuleFailed"]
    assert set(plan.roles["nfs"]) == {"nfs_create_pool", "nfs_clusters"}


def test_servers_stand_by_only_while_their_address_is_asked_for_and_set_up():
    asked = replace(nfs(), annotations={"ceph-orchestrator/virtual-address": "192.0.2.100"})
    set_up = with_host(served(), "store-a", addons=(FoundAddon(name="keepalived.nfs.shares"),))

    assert planned(served(), asked).changes == planned(set_up, nfs()).changes == ()
    assert planned(set_up, asked).hosts["store-a"]["nfs_servers"][0]["mode"] == "failover"


@pytest.mark.parametrize(
    ("state", "server", "expected"),
    [
        ({}, {"active": 1}, ["shares"]),
        ({}, {"active": 2, "logLevel": "NIV_WARN"}, ["shares"]),
        ({}, {"active": 3}, None),
        ({"running_seconds": -1.0}, {"active": 1, "logLevel": "NIV_WARN"}, None),
        ({"pods": True}, {"active": 1}, ["shares"]),
        ({"pods": True}, {"active": 2, "logLevel": "NIV_WARN"}, None),
    ],
)
def test_sessions_are_evicted_only_if_no_server_comes_back_for_them(state, server, expected):
    plan = planned(served(nfs(active=2), **state), nfs(**server))

    assert plan.roles["nfs"].get("nfs_evict_dead_sessions") == expected
