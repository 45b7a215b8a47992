"""Test the plan for a CephNFS on hosts, in Kubernetes, and after its deletion.

`store_facts` returns the facts of three hosts with these programs, `facts.unreachable_host` an
unreachable host, and `pods=True` means Kubernetes. `made` has our markers in the mons of what we
created. That of an NFS cluster or export is `<hash of its settings>-<id of the pool
.nfs>`, with `taken-` in front if others created it. The hash is called `record`.
`running_seconds=-1.0` is a server that does not run. A `transient` reason ends by itself.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.nfs import planning, removal
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.daemons.upgrade import Upgrade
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
from orchestrator.model.view import View
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import store_facts

FILES = {"pseudoPath": "/files", "filesystemName": "files"}
POOL = Pool(id=7, name=".nfs", applications=("nfs",))


def make_nfs(name="shares", exports=(FILES,), **server):
    """Return a CephNFS with these exports and these fields of spec.server."""
    spec = NfsSpec.model_validate({"server": {"active": 1, **server}, "exports": tuple(exports)})
    return Child(key=ObjectKey("CephNFS", "rook-ceph", name), spec=spec, uid="u-1")


def with_ceph_state(cluster_facts, **values):
    """Return the facts with other values for what Ceph reports."""
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, **values))


def with_host_fields(cluster_facts, name, **values):
    """Return the facts with other values for the host `name`."""
    return facts.with_changes(cluster_facts, replace(cluster_facts.hosts[name], **values))


def facts_without_nfs(*, pods=False, programs=("ganesha.nfsd",)):
    """Return the facts of a cluster that has the filesystem `files` and no NFS yet."""
    cluster_facts = with_ceph_state(
        store_facts(programs=programs), made={}, filesystems=(Filesystem(name="files"),)
    )
    return facts.with_changes(
        cluster_facts, *(replace(host, pods=pods) for host in cluster_facts.hosts.values())
    )


def plan_nfs(cluster_facts, *children, **spec):
    """Plan these resources, or `make_nfs()`, against these facts.

    `spec` is the CephCluster's.
    """
    return planning.plan(
        Objects(cluster=make_ceph_cluster(**spec), children=children or (make_nfs(),)),
        cluster_facts,
    )


def facts_with_nfs(child=None, *, pods=False, **values):
    """Return the facts as they are after a run has set up a new CephNFS."""
    cluster_facts = facts_without_nfs(pods=pods)
    plan = plan_nfs(cluster_facts, child or make_nfs())
    variables = plan.roles["nfs"]
    markers = {
        f"CephNFS/{entry['name']}": f"{entry['record']}-7" for entry in variables["nfs_clusters"]
    }
    markers |= {
        f"NfsExport/shares{export['pseudo_path']}": f"{export['record']}-7"
        for export in variables["nfs_exports"]
    }
    markers |= {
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
        cluster_facts = with_host_fields(
            cluster_facts, name, daemons=(*cluster_facts.hosts[name].daemons, *servers)
        )
    return with_ceph_state(cluster_facts, made=markers, auth=tuple(users), pools=(POOL,))


def change_lines(plan):
    """Return the action, subject and host of each change."""
    return [
        f"{change.action} {change.subject} {change.host or ''}".strip() for change in plan.changes
    ]


def reason_codes(reasons):
    """Return the code of each reason."""
    return [reason.code for reason in reasons]


def test_a_new_cephnfs_gets_the_pool_its_exports_and_then_servers():
    plan = plan_nfs(facts_without_nfs(), make_nfs(active=2))

    assert change_lines(plan) == [
        "create pool .nfs",
        "create NFS cluster shares",
        "create export /files of shares",
        "create nfs.shares.a store-a",
        "create nfs.shares.b store-b",
    ]
    assert plan.roles["nfs"]["nfs_clusters"][0]["servers"] == ["shares.a", "shares.b"]


@pytest.mark.parametrize("pods", [False, True])
def test_a_second_run_does_nothing(pods):
    plan = plan_nfs(facts_with_nfs(pods=pods))

    assert (plan.changes, plan.roles, plan.hosts, plan.blocked) == ((), {}, {}, ())


@pytest.mark.parametrize("unknown", [{"made": None}, {"pools": None}, {"unanswered": ("auth",)}])
def test_nothing_happens_while_ceph_does_not_answer(unknown):
    cluster_facts = with_ceph_state(facts_with_nfs(), **unknown)

    for plan in (
        plan_nfs(cluster_facts, make_nfs(active=2)),
        removal.plan(make_nfs(), cluster_facts),
    ):
        assert (plan.changes, reason_codes(plan.blocked)) == ((), ["NfsUnknown"])


@pytest.mark.parametrize(("size", "blocked"), [(3, []), (9, ["NfsPoolWaits"])])
def test_a_block_pool_decides_about_the_pool(size, blocked):
    """A CephBlockPool for `.nfs` replaces the default pool. NFS waits if it is impossible."""
    spec = BlockPoolSpec.model_validate({"name": ".nfs", "replicated": {"size": size}})
    pool = Child(key=ObjectKey("CephBlockPool", "rook-ceph", "builtin-nfs"), spec=spec)

    plan = plan_nfs(facts_without_nfs(), pool, make_nfs())

    assert "nfs_create_pool" not in plan.roles.get("nfs", {})
    assert reason_codes(plan.blocked) == blocked


def test_a_new_pool_gets_all_objects_again():
    """The pool `.nfs` has another id, so it was recreated and its RADOS objects are gone."""
    cluster_facts = with_ceph_state(facts_with_nfs(), pools=(replace(POOL, id=8),))

    assert change_lines(plan_nfs(cluster_facts)) == [
        "update NFS cluster shares",
        "update export /files of shares",
    ]


@pytest.mark.parametrize("pods", [False, True])
def test_the_last_servers_go_and_leave_the_grace_database(pods):
    plan = plan_nfs(facts_with_nfs(make_nfs(active=3), pods=pods), make_nfs(active=2))

    assert change_lines(plan) == ["remove nfs.shares.c" + ("" if pods else " store-c")]
    assert plan.roles["nfs"]["nfs_former_servers"] == ["shares.c"]
    assert plan.roles["nfs"]["nfs_clusters"][0]["servers"] == ["shares.a", "shares.b"]


def test_an_interrupted_removal_is_completed():
    cluster_facts = facts_with_nfs(make_nfs(active=2))
    cluster_facts = with_host_fields(
        cluster_facts, "store-b", daemons=cluster_facts.hosts["store-b"].daemons[:-1]
    )

    assert change_lines(plan_nfs(cluster_facts)) == ["remove client.nfs-ganesha.shares.b"]
    assert change_lines(plan_nfs(cluster_facts, make_nfs(active=2))) == [
        "create nfs.shares.b store-b"
    ]


def test_a_server_on_a_silent_host_is_neither_replaced_nor_forgotten():
    cluster_facts = facts.with_changes(facts_with_nfs(), facts.unreachable_host("store-a"))

    assert change_lines(plan_nfs(cluster_facts)) == []
    assert change_lines(plan_nfs(cluster_facts, make_nfs(exports=()))) == [
        "remove export /files of shares"
    ]
    assert reason_codes(removal.plan(make_nfs(), cluster_facts).blocked) == ["NfsUnknown"]


def test_a_server_leaves_a_forbidden_host_after_its_successor_runs():
    """Only store-c is in the inventory group `nfss`, so the server on store-a must move."""
    cluster_facts = with_host_fields(facts_with_nfs(), "store-c", groups=("nfss",))
    assert change_lines(plan_nfs(cluster_facts)) == ["create nfs.shares.b store-c"]

    record = plan_nfs(cluster_facts).hosts["store-c"]["nfs_servers"][0]["record"]
    successor = facts.daemon(DaemonType.NFS, "shares.b", record=record)
    cluster_facts = with_host_fields(
        cluster_facts, "store-c", daemons=(*cluster_facts.hosts["store-c"].daemons, successor)
    )
    user = AuthEntity(entity="client.nfs-ganesha.shares.b", caps={})
    cluster_facts = with_ceph_state(cluster_facts, auth=(*cluster_facts.cluster.auth, user))
    assert change_lines(plan_nfs(cluster_facts)) == ["remove nfs.shares.a store-a"]


def test_servers_on_hosts_restart_one_at_a_time():
    plan = plan_nfs(facts_with_nfs(make_nfs(active=2)), make_nfs(active=2, port=2050))

    assert change_lines(plan) == ["update nfs.shares.a store-a"]


def test_two_cephnfses_share_a_host_only_with_different_ports():
    plan = plan_nfs(
        facts_without_nfs(), make_nfs(active=3), make_nfs("same"), make_nfs("other", port=2050)
    )

    assert change_lines(plan)[-1] == "create nfs.other.a store-a"
    assert not any("same" in line for line in change_lines(plan))
    assert reason_codes(plan.blocked) == ["NfsPlacement", *["PortInUse"] * 3]


def test_without_ganesha_nothing_is_made():
    plan = plan_nfs(facts_without_nfs(programs=()))

    assert (plan.changes, set(reason_codes(plan.blocked))) == (
        (),
        {"NfsPlacement", "MissingPackage"},
    )


@pytest.mark.parametrize("name", ["with.dot", "n" * 47])
def test_a_name_that_no_service_can_have_is_refused(name):
    plan = plan_nfs(facts_without_nfs(), make_nfs(name))

    assert (plan.changes, reason_codes(plan.blocked)) == ((), ["NfsName"])


@pytest.mark.parametrize(("pods", "codes"), [(True, ["NfsPortReserved"]), (False, [])])
@pytest.mark.parametrize("cluster_facts", [facts_without_nfs, facts_with_nfs])
def test_the_metrics_port_of_the_service_is_refused_in_kubernetes(cluster_facts, pods, codes):
    plan = plan_nfs(cluster_facts(pods=pods), make_nfs(port=9587))

    assert (reason_codes(plan.blocked), bool(plan.changes)) == (codes, not pods)


def test_an_export_without_its_filesystem_stops_nothing_else():
    plan = plan_nfs(
        facts_without_nfs(), make_nfs(exports=[FILES, {"pseudoPath": "/x", "filesystemName": "x"}])
    )

    assert [export["pseudo_path"] for export in plan.roles["nfs"]["nfs_exports"]] == ["/files"]
    assert reason_codes(plan.blocked) == ["NfsExportWaits"]


def test_an_export_of_somebody_else_is_only_released():
    """An export that we took over stays in Ceph when the manifest no longer has it."""
    cluster_facts = facts_with_nfs()
    cluster_facts = with_ceph_state(
        cluster_facts, made={**cluster_facts.cluster.made, "NfsExport/shares/theirs": "taken-1-7"}
    )

    assert change_lines(plan_nfs(cluster_facts)) == ["release export /theirs of shares"]


def test_the_mgr_module_is_turned_on_unless_the_manifest_has_it_off():
    cluster_facts = with_ceph_state(facts_without_nfs(), mgr_modules=MgrModules(available=("nfs",)))
    forbidden = plan_nfs(cluster_facts, mgr={"modules": ({"name": "nfs", "enabled": False},)})

    assert "enable mgr module nfs" in change_lines(plan_nfs(cluster_facts))
    assert not {"nfs_enable_module", "nfs_exports"} & set(forbidden.roles["nfs"])
    assert reason_codes(forbidden.blocked) == ["NfsExportWaits"]


def test_a_pod_that_does_not_serve_is_awaited():
    plan = plan_nfs(facts_with_nfs(pods=True, running_seconds=-1.0))

    assert [(reason.code, reason.transient) for reason in plan.blocked] == [
        ("NfsServersStart", True)
    ]


def test_no_pod_restarts_while_another_one_has_not_come_back():
    cluster_facts = facts_with_nfs(make_nfs(active=2), pods=True)
    *others, _, second = cluster_facts.hosts["store-a"].daemons
    wanted = make_nfs(active=2, image="broken")
    record = plan_nfs(cluster_facts, wanted).hosts["store-a"]["nfs_servers"][0]["record"]
    first = facts.daemon(DaemonType.NFS, "shares.a", record=record)

    assert (
        change_lines(
            plan_nfs(
                with_host_fields(cluster_facts, "store-a", daemons=(*others, first, second)), wanted
            )
        )
        == []
    )


def test_a_deletion_removes_servers_and_exports_of_the_manifest():
    cluster_facts = facts_with_nfs()
    (resource,) = removal.created_clusters(cluster_facts)

    assert change_lines(removal.plan(resource, cluster_facts)) == [
        "remove export /files of shares",
        "remove nfs.shares.a store-a",
        "remove NFS cluster shares",
    ]
    assert removal.plan(resource, facts_without_nfs()).changes == ()


@pytest.mark.parametrize(("markers", "expected"), [({}, 0), ({"NfsServer/shares.b": "shares"}, 1)])
def test_a_user_without_a_server_is_removed_only_if_we_made_it(markers, expected):
    cluster_facts = facts_with_nfs()
    auth = (*cluster_facts.cluster.auth, AuthEntity(entity="client.nfs-ganesha.shares.b", caps={}))
    cluster_facts = with_ceph_state(
        cluster_facts, auth=auth, made={**cluster_facts.cluster.made, **markers}
    )

    assert len(plan_nfs(cluster_facts).changes) == expected


def test_only_the_exports_wait_for_a_mgr_module_that_cannot_load():
    modules = replace(
        facts_without_nfs().cluster.mgr_modules, available=("nfs",), failed={"nfs": "no yaml"}
    )
    plan = plan_nfs(with_ceph_state(facts_without_nfs(), mgr_modules=modules))

    assert reason_codes(plan.blocked) == ["MgrModuleFailed"]
    assert set(plan.roles["nfs"]) == {"nfs_create_pool", "nfs_clusters"}


def test_servers_stand_by_only_while_their_address_is_asked_for_and_set_up():
    """Failover mode needs both the annotation for a virtual address and keepalived."""
    with_address = replace(
        make_nfs(), annotations={"ceph-orchestrator/virtual-address": "192.0.2.100"}
    )
    set_up = with_host_fields(
        facts_with_nfs(), "store-a", addons=(FoundAddon(name="keepalived.nfs.shares"),)
    )

    assert (
        plan_nfs(facts_with_nfs(), with_address).changes
        == plan_nfs(set_up, make_nfs()).changes
        == ()
    )
    assert plan_nfs(set_up, with_address).hosts["store-a"]["nfs_servers"][0]["mode"] == "failover"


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
    plan = plan_nfs(facts_with_nfs(make_nfs(active=2), **state), make_nfs(**server))

    assert plan.roles["nfs"].get("nfs_evict_dead_sessions") == expected


@pytest.mark.parametrize(
    ("has_export", "place", "waits"),
    [
        (False, {}, True),
        (True, {}, False),
        (False, {"image": "quay.io/ceph/ceph:v18.2.7"}, False),
    ],
)
def test_a_first_export_waits_for_a_server_that_is_older_than_its_packages(
    has_export, place, waits
):
    seen = facts_with_nfs(**place)
    if not has_export:
        markers = {key: text for key, text in seen.cluster.made.items() if "Export" not in key}
        seen = with_ceph_state(seen, made=markers)
    view = View.of(seen).with_directives({("store-a", "nfs.shares.a"): Directive(is_pinned=True)})

    plan = plan_nfs(view, make_nfs(exports=(FILES, {**FILES, "pseudoPath": "/more"})))

    assert ("create export /more of shares" in change_lines(plan)) != waits
    assert ("NfsExportWaits" in reason_codes(plan.blocked)) == waits


@pytest.mark.parametrize(
    ("turn", "waits"), [(DaemonType.OSD, True), (DaemonType.NFS, False), (None, False)]
)
def test_a_first_export_waits_for_a_silent_server_that_may_be_old(turn, waits):
    seen = facts.with_changes(facts_with_nfs(), facts.unreachable_host("store-a"))
    markers = {key: text for key, text in seen.cluster.made.items() if "Export" not in key}
    upgrade = turn and Upgrade(sources=("18.2.7",), target="20.2.4", parts=(), current=turn)

    plan = plan_nfs(replace(View.of(with_ceph_state(seen, made=markers)), upgrade=upgrade))

    assert ("create export /files of shares" in change_lines(plan)) != waits
    messages = [reason.message for reason in plan.blocked if reason.code == "NfsExportWaits"]
    assert ["on an unreachable host" in message for message in messages] == [True] * waits
