"""Test the plan for a CephNFS on hosts, in Kubernetes, and after its deletion.

`room` returns the facts of three hosts with these programs, `facts.silent` an unreachable host, and
`pods=True` means Kubernetes. `made` has our markers in the mons of what we created. That of an NFS
cluster or export is `<hash of its settings>-<id of the pool .nfs>`, with `taken-` in front if
others created it. The hash is called `record`. `running_seconds=-1.0` is a server that does not
run. A `transient` reason ends by itself.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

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
    """Return a CephNFS with these exports and these fields of spec.server."""
    spec = NfsSpec.model_validate({"server": {"active": 1, **server}, "exports": tuple(exports)})
    return Child(key=ObjectKey("CephNFS", "rook-ceph", name), spec=spec, uid="u-1")


def with_view(found, **values):
    """Return the facts `found` with other values for what Ceph reports."""
    return replace(found, cluster=replace(found.cluster, **values))


def with_host(found, name, **values):
    """Return the facts `found` with other values for the host `name`."""
    return facts.changed(found, replace(found.hosts[name], **values))


def fresh(*, pods=False, programs=("ganesha.nfsd",)):
    """Return the facts of a cluster that has the filesystem `files` and no NFS yet."""
    cluster_facts = with_view(
        room(programs=programs), made={}, filesystems=(Filesystem(name="files"),)
    )
    return facts.changed(
        cluster_facts, *(replace(host, pods=pods) for host in cluster_facts.hosts.values())
    )


def planned(found, *children, **spec):
    """Plan these resources, or `nfs()`, against the facts `found`. `spec` is the CephCluster's."""
    return planning.plan(Objects(cluster=cluster(**spec), children=children or (nfs(),)), found)


def served(child=None, *, pods=False, **values):
    """Return the facts as they are after a run has set up a new CephNFS."""
    cluster_facts = fresh(pods=pods)
    plan = planned(cluster_facts, child or nfs())
    variables = plan.roles["nfs"]
    made = {
        f"CephNFS/{entry['name']}": f"{entry['record']}-7" for entry in variables["nfs_clusters"]
    }
    made |= {
        f"NfsExport/shares{export['pseudo_path']}": f"{export['record']}-7"
        for export in variables["nfs_exports"]
    }
    made |= {
        f"NfsServer/{name}": "shares"
        for entry in variables["nfs_clusters"]
        for name in entry["servers"]
    }
    users = []
    for name, host_variables in plan.hosts.items():
        state = {"running_seconds": 9.0, **values}
        servers = [
            facts.daemon(DaemonType.NFS, entry["id"], record=entry["record"], **state)
            for entry in host_variables["nfs_servers"]
        ]
        users += [
            AuthEntity(entity=f"client.nfs-ganesha.{server.id}", caps={}) for server in servers
        ]
        cluster_facts = with_host(
            cluster_facts, name, daemons=(*cluster_facts.hosts[name].daemons, *servers)
        )
    return with_view(cluster_facts, made=made, auth=tuple(users), pools=(POOL,))


def lines(plan):
    """Return the action, subject and host of each change."""
    return [
        f"{change.action} {change.subject} {change.host or ''}".strip() for change in plan.changes
    ]


def codes(reasons):
    """Return the code of each reason."""
    return [reason.code for reason in reasons]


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
    cluster_facts = with_view(served(), **unknown)

    for plan in (planned(cluster_facts, nfs(active=2)), removal.plan(nfs(), cluster_facts)):
        assert (plan.changes, codes(plan.blocked)) == ((), ["NfsUnknown"])


@pytest.mark.parametrize(("size", "blocked"), [(3, []), (9, ["NfsPoolWaits"])])
def test_a_block_pool_decides_about_the_pool(size, blocked):
    """A CephBlockPool for `.nfs` replaces the default pool. NFS waits if it is impossible."""
    spec = BlockPoolSpec.model_validate({"name": ".nfs", "replicated": {"size": size}})
    pool = Child(key=ObjectKey("CephBlockPool", "rook-ceph", "builtin-nfs"), spec=spec)

    plan = planned(fresh(), pool, nfs())

    assert "nfs_create_pool" not in plan.roles.get("nfs", {})
    assert codes(plan.blocked) == blocked


def test_a_new_pool_gets_all_objects_again():
    """The pool `.nfs` has another id, so it was recreated and its RADOS objects are gone."""
    cluster_facts = with_view(served(), pools=(replace(POOL, id=8),))

    assert lines(planned(cluster_facts)) == [
        "update NFS cluster shares",
        "update export /files of shares",
    ]


@pytest.mark.parametrize("pods", [False, True])
def test_the_last_servers_go_and_leave_the_grace_database(pods):
    plan = planned(served(nfs(active=3), pods=pods), nfs(active=2))

    assert lines(plan) == ["remove nfs.shares.c" + ("" if pods else " store-c")]
    assert plan.roles["nfs"]["nfs_former_servers"] == ["shares.c"]
    assert plan.roles["nfs"]["nfs_clusters"][0]["servers"] == ["shares.a", "shares.b"]


def test_an_interrupted_removal_is_completed():
    cluster_facts = served(nfs(active=2))
    cluster_facts = with_host(
        cluster_facts, "store-b", daemons=cluster_facts.hosts["store-b"].daemons[:-1]
    )

    assert lines(planned(cluster_facts)) == ["remove client.nfs-ganesha.shares.b"]
    assert lines(planned(cluster_facts, nfs(active=2))) == ["create nfs.shares.b store-b"]


def test_a_server_on_a_silent_host_is_neither_replaced_nor_forgotten():
    cluster_facts = facts.changed(served(), facts.silent("store-a"))

    assert lines(planned(cluster_facts)) == []
    assert lines(planned(cluster_facts, nfs(exports=()))) == ["remove export /files of shares"]
    assert codes(removal.plan(nfs(), cluster_facts).blocked) == ["NfsUnknown"]


def test_a_server_leaves_a_forbidden_host_after_its_successor_runs():
    """Only store-c is in the inventory group `nfss`, so the server on store-a must move."""
    cluster_facts = with_host(served(), "store-c", groups=("nfss",))
    assert lines(planned(cluster_facts)) == ["create nfs.shares.b store-c"]

    record = planned(cluster_facts).hosts["store-c"]["nfs_servers"][0]["record"]
    successor = facts.daemon(DaemonType.NFS, "shares.b", record=record)
    cluster_facts = with_host(
        cluster_facts, "store-c", daemons=(*cluster_facts.hosts["store-c"].daemons, successor)
    )
    user = AuthEntity(entity="client.nfs-ganesha.shares.b", caps={})
    cluster_facts = with_view(cluster_facts, auth=(*cluster_facts.cluster.auth, user))
    assert lines(planned(cluster_facts)) == ["remove nfs.shares.a store-a"]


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

    assert [export["pseudo_path"] for export in plan.roles["nfs"]["nfs_exports"]] == ["/files"]
    assert codes(plan.blocked) == ["NfsExportWaits"]


def test_an_export_of_somebody_else_is_only_released():
    """An export that we took over stays in Ceph when the manifest no longer has it."""
    cluster_facts = served()
    cluster_facts = with_view(
        cluster_facts, made={**cluster_facts.cluster.made, "NfsExport/shares/theirs": "taken-1-7"}
    )

    assert lines(planned(cluster_facts)) == ["release export /theirs of shares"]


def test_the_mgr_module_is_turned_on_unless_the_manifest_has_it_off():
    cluster_facts = with_view(fresh(), mgr_modules=MgrModules(available=("nfs",)))
    forbidden = planned(cluster_facts, mgr={"modules": ({"name": "nfs", "enabled": False},)})

    assert "enable mgr module nfs" in lines(planned(cluster_facts))
    assert not {"nfs_enable_module", "nfs_exports"} & set(forbidden.roles["nfs"])
    assert codes(forbidden.blocked) == ["NfsExportWaits"]


def test_a_pod_that_does_not_serve_is_awaited():
    plan = planned(served(pods=True, running_seconds=-1.0))

    assert [(reason.code, reason.transient) for reason in plan.blocked] == [
        ("NfsServersStart", True)
    ]


def test_no_pod_restarts_while_another_one_has_not_come_back():
    cluster_facts = served(nfs(active=2), pods=True)
    *others, _, second = cluster_facts.hosts["store-a"].daemons
    wanted = nfs(active=2, image="broken")
    record = planned(cluster_facts, wanted).hosts["store-a"]["nfs_servers"][0]["record"]
    first = facts.daemon(DaemonType.NFS, "shares.a", record=record)

    assert (
        lines(
            planned(with_host(cluster_facts, "store-a", daemons=(*others, first, second)), wanted)
        )
        == []
    )


def test_a_deletion_removes_servers_and_exports_of_the_manifest():
    cluster_facts = served()
    (resource,) = removal.created(cluster_facts)

    assert lines(removal.plan(resource, cluster_facts)) == [
        "remove export /files of shares",
        "remove nfs.shares.a store-a",
        "remove NFS cluster shares",
    ]
    assert removal.plan(resource, fresh()).changes == ()


@pytest.mark.parametrize(("made", "expected"), [({}, 0), ({"NfsServer/shares.b": "shares"}, 1)])
def test_a_user_without_a_server_is_removed_only_if_we_made_it(made, expected):
    cluster_facts = served()
    auth = (*cluster_facts.cluster.auth, AuthEntity(entity="client.nfs-ganesha.shares.b", caps={}))
    cluster_facts = with_view(cluster_facts, auth=auth, made={**cluster_facts.cluster.made, **made})

    assert len(planned(cluster_facts).changes) == expected


def test_only_the_exports_wait_for_a_mgr_module_that_cannot_load():
    modules = replace(fresh().cluster.mgr_modules, available=("nfs",), failed={"nfs": "no yaml"})
    plan = planned(with_view(fresh(), mgr_modules=modules))

    assert codes(plan.blocked) == ["MgrModuleFailed"]
    assert set(plan.roles["nfs"]) == {"nfs_create_pool", "nfs_clusters"}


def test_servers_stand_by_only_while_their_address_is_asked_for_and_set_up():
    """Failover mode needs both the annotation for a virtual address and keepalived."""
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
    """A stopped server's CephFS session protects the locks of its clients, so it must stay."""
    plan = planned(served(nfs(active=2), **state), nfs(**server))

    assert plan.roles["nfs"].get("nfs_evict_dead_sessions") == expected
