"""Test how a node's daemons are found in objects made by us, by Rook or by hand.

`list_on_node` returns a report for each daemon of a node. With `first=True` it adds the daemons
that have no node. The fields of a report:

- `record`: the hash of the applied settings (here "r1"). It ends in ".stale" if the daemon needs a
  new pod.
- `drifted`: messages about objects that are missing or were edited
- `left_alone`: the daemon has the label do-not-reconcile
- `data`, `keyring`: the daemon counts as having its data, and its keyring Secret exists
- `running_seconds`, `made_seconds`: the age of the container and of the Deployment, or -1

A `MonMap` is Rook's ConfigMap of mon endpoints. Its `highest` is maxMonId, the highest mon that was
ever in quorum: 0 is mon.a, and -1 is none. A snapshot's `members` are the mons in Ceph's own
monmap, and are empty if Ceph did not answer. Its `maps` are the names of the existing ConfigMaps.
`released` has the objects of an earlier release of the operator.
"""

import copy
from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    daemons as kubernetes_daemons,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    osd as kubernetes_osd,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    pod as kubernetes_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared.well_known import (
    DO_NOT_RECONCILE,
)

from tests.fakes import released

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
RAW = {
    "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
    "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}},
}
CLUSTER = kubernetes_cluster.parse(RAW)
MON_MAP = kubernetes_identity.MonMap(
    mons={
        name: kubernetes_identity.Mon(name=name, address=f"10.96.0.{number}", node=f"node-{number}")
        for number, name in enumerate("abc", start=1)
    },
    highest=3,
)
KEYRINGS = frozenset(
    {
        kubernetes_mon.KEYRING,
        kubernetes_identity.ADMIN_KEYRING,
        kubernetes_mgr.keyring_secret_name("a"),
    }
)


def applied_mon(name, node):
    """Return a mon's Deployment as it is after we have applied it."""
    daemon = {"type": "mon", "id": name, "record": "r1"}
    built = kubernetes_mon.deployment(CLUSTER, daemon, FSID, "10.96.0.1", node)
    return kubernetes_drift.with_last_applied(built)


def osd_deployment(number, node, made=""):
    """Return an OSD's Deployment. `made` is its creationTimestamp."""
    daemon = {
        "type": "osd",
        "id": str(number),
        "record": "r1",
        "path": "/dev/sdb",
        "osd_uuid": "u-1",
    }
    daemon["before_start"] = []
    built = kubernetes_osd.deployment(CLUSTER, daemon, FSID, node, {})
    return {**built, "metadata": {**built["metadata"], "creationTimestamp": made}}


def applied_service(name):
    """Return a mon's Service as it is after we have applied it."""
    return kubernetes_drift.with_last_applied(kubernetes_mon.service(CLUSTER, name, "10.96.0.1"))


def make_snapshot(**snapshot_fields):
    """Return a snapshot with these fields. By default, of mons a to c only a has a Deployment."""
    return kubernetes_daemons.Snapshot(
        **{
            "cluster": CLUSTER,
            "identity": kubernetes_identity.Identity(fsid=FSID),
            "mons": MON_MAP,
            "deployments": [applied_mon("a", "node-1")],
            "services": {f"rook-ceph-mon-{name}": applied_service(name) for name in "abc"},
            "keyrings": KEYRINGS,
            **snapshot_fields,
        }
    )


def only_item(items):
    """Return the item of a list that must have exactly one."""
    (item,) = items
    return item


def test_a_mon_as_we_made_it_needs_nothing():
    report = only_item(kubernetes_daemons.list_on_node(make_snapshot(), "node-1", first=False))
    assert (report["type"], report["id"], report["active"], report["enabled"]) == (
        "mon",
        "a",
        "active",
        True,
    )
    assert (report["record"], report["drifted"], report["keyring"]) == ("r1", [], True)
    assert (report["fsid"], report["monmap_epoch"]) == (FSID, 1)
    assert [member["name"] for member in report["monmap"]] == ["a", "b", "c"]


def test_a_mon_without_its_deployment_is_still_listed():
    report = only_item(kubernetes_daemons.list_on_node(make_snapshot(), "node-2", first=False))
    assert (report["id"], report["data"], report["active"], report["record"]) == (
        "b",
        True,
        "inactive",
        "",
    )


def test_planned_mons_are_not_listed():
    fresh = kubernetes_identity.MonMap(mons=MON_MAP.mons)
    snapshot = make_snapshot(mons=fresh, deployments=[])
    assert kubernetes_daemons.list_on_node(snapshot, "node-2", first=False) == []


def test_a_mon_that_never_joined_has_epoch_0():
    snapshot = make_snapshot(
        deployments=[applied_mon("a", "node-1"), applied_mon("b", "node-2")],
        mons=replace(MON_MAP, highest=0),
        members=(monmap_entry("a"),),
    )
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-2", first=False))
    assert (report["id"], report["monmap_epoch"]) == ("b", 0)


def monmap_entry(name):
    """Return a mon's entry in Ceph's monmap."""
    return {"name": name, "addrs": ["v2:10.96.0.1:3300/0"]}


@pytest.mark.parametrize(
    ("highest", "members", "listed_ids"),
    [
        (1, "ab", []),  # it is in the map but was not made yet, so its id is still free
        (-1, "ab", []),
        (1, "abc", ["c"]),
        (2, "ab", ["c"]),
        (1, "", []),
        (-1, "", ["c"]),  # nobody can tell
    ],
)
def test_a_mon_without_a_deployment_is_listed_if_it_may_have_joined(highest, members, listed_ids):
    mgr = kubernetes_mgr.deployment(CLUSTER, {"type": "mgr", "id": "a"}, FSID, "node-1")
    snapshot = make_snapshot(
        deployments=[applied_mon("a", "node-1"), applied_mon("b", "node-2"), mgr],
        mons=replace(MON_MAP, highest=highest),
        members=tuple(map(monmap_entry, members)),
    )
    assert [
        report["id"] for report in kubernetes_daemons.list_on_node(snapshot, "node-3", first=False)
    ] == listed_ids


@pytest.mark.parametrize(
    ("highest", "members", "drifted"),
    [
        (-1, "a", ["ConfigMap rook-ceph-mon-endpoints: mon.a is above maxMonId"]),
        (0, "a", []),
        (-1, "", []),
    ],
)
def test_an_unrecorded_quorum_is_reported(highest, members, drifted):
    snapshot = make_snapshot(
        mons=replace(MON_MAP, highest=highest), members=tuple(map(monmap_entry, members))
    )
    assert (
        only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))["drifted"]
        == drifted
    )


def test_planned_mons_of_a_deleted_cluster_are_listed():
    fresh = kubernetes_identity.MonMap(mons=MON_MAP.mons)
    deleted = {**RAW, "metadata": {**RAW["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"}}
    snapshot = make_snapshot(mons=fresh, deployments=[], cluster=kubernetes_cluster.parse(deleted))
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-2", first=False))
    assert (report["id"], report["data"], report["active"]) == ("b", True, "inactive")
    assert (report["fsid"], report["monmap_epoch"]) == (FSID, 0)


def test_an_edit_by_hand_and_a_missing_service_are_reported():
    edited = applied_mon("a", "node-1")
    edited["spec"]["replicas"] = 0
    report = only_item(
        kubernetes_daemons.list_on_node(
            make_snapshot(deployments=[edited], services={}), "node-1", first=False
        )
    )
    assert report["drifted"] == [
        "Deployment rook-ceph-mon-a was edited: spec.replicas",
        "Service rook-ceph-mon-a: missing",
    ]


def test_another_image_in_the_manifest_is_a_change_of_the_description():
    """With another image, the daemon's applied settings are stale, so it needs a new pod."""
    newer = {**RAW, "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v21"}}}
    report = only_item(
        kubernetes_daemons.list_on_node(
            make_snapshot(cluster=kubernetes_cluster.parse(newer)), "node-1", first=False
        )
    )
    assert report["record"] == "r1.stale"


def test_rooks_own_deployments_are_recognised():
    labels = {"app": "rook-ceph-osd", "ceph-osd-id": "7", "rook_cluster": "rook-ceph"}
    rook_deployment = {
        "metadata": {"name": "rook-ceph-osd-7", "labels": labels, "annotations": {}},
        "spec": {
            "selector": {"matchLabels": labels},
            "template": {
                "spec": {
                    "nodeSelector": {"kubernetes.io/hostname": "node-3"},
                    "containers": [
                        {"name": "osd", "env": [{"name": "ROOK_OSD_UUID", "value": "u-7"}]}
                    ],
                }
            },
        },
    }
    snapshot = make_snapshot(deployments=[rook_deployment])
    report = next(
        daemon
        for daemon in kubernetes_daemons.list_on_node(snapshot, "node-3", first=False)
        if daemon["type"] == "osd"
    )
    assert (report["id"], report["osd_uuid"], report["fsid"]) == ("7", "u-7", FSID)
    assert (report["active"], report["record"], report["drifted"]) == ("active", "", [])


def test_a_mgr_is_on_the_node_of_its_pod_or_else_on_the_planned_one():
    daemon = {"type": "mgr", "id": "a", "record": "r2"}
    built = kubernetes_drift.with_last_applied(
        kubernetes_mgr.deployment(CLUSTER, daemon, FSID, "node-1")
    )
    services = {
        mgr_service["metadata"]["name"]: kubernetes_drift.with_last_applied(mgr_service)
        for mgr_service in kubernetes_mgr.services(CLUSTER)
    }
    pod = {
        "metadata": {"labels": built["spec"]["template"]["metadata"]["labels"]},
        "spec": {"nodeName": "node-2"},
    }
    moved = make_snapshot(deployments=[built], pods=[pod], services=services)
    kinds = [
        report["type"] for report in kubernetes_daemons.list_on_node(moved, "node-2", first=False)
    ]
    assert kinds == ["mgr", "mon"]
    terminating_pod = {
        "metadata": {**pod["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"},
        "spec": {"nodeName": "node-3"},
    }
    stuck = make_snapshot(deployments=[built], pods=[terminating_pod, pod], services=services)
    assert [
        report["type"] for report in kubernetes_daemons.list_on_node(stuck, "node-3", first=False)
    ] == ["mon"]
    waiting = make_snapshot(deployments=[built], services=services)
    kinds = [
        report["type"] for report in kubernetes_daemons.list_on_node(waiting, "node-1", first=False)
    ]
    assert kinds == ["mgr", "mon"]


def test_an_osd_that_needs_new_pods_waits_for_cephs_consent():
    """An OSD that needs a new pod must wait until Ceph allows the restart.

    So the OSD is reported with "stale" after the dot in its `record` field. If it were
    reported in `drifted`, the restart would not wait.
    """
    labels = {"app": "rook-ceph-osd", "ceph-osd-id": "0", "rook_cluster": "rook-ceph"}
    wanted = {
        "kind": "Deployment",
        "metadata": {
            "name": "rook-ceph-osd-0",
            "labels": labels,
            "annotations": {"orchestrator.ceph.io/record": "abc.def"},
        },
        "spec": {
            "selector": {"matchLabels": labels},
            "template": {"spec": {"containers": [{"name": "osd", "image": "ceph:20"}]}},
        },
    }
    live = kubernetes_drift.with_last_applied(wanted)
    live["spec"] = {
        **live["spec"],
        "template": {"spec": {"containers": [{"name": "osd", "image": "mine"}]}},
    }
    snapshot = make_snapshot(deployments=[live])
    report = next(
        daemon
        for daemon in kubernetes_daemons.list_on_node(snapshot, "", first=False)
        if daemon["type"] == "osd"
    )
    assert (report["record"], report["drifted"]) == ("abc.stale", [])


def test_ids_of_former_mons_are_not_used_again():
    assert kubernetes_daemons.former_mons(make_snapshot()) == [{"type": "mon", "id": "d"}]


MANAGED = kubernetes_cluster.parse(
    {**RAW, "spec": {**RAW["spec"], "disruptionManagement": {"managePodBudgets": True}}}
)


def applied_budget(kind):
    """Return the PodDisruptionBudget of a daemon type as it is after we have applied it."""
    return kubernetes_drift.with_last_applied(
        kubernetes_mon.disruption_budget(MANAGED, "policy/v1", kind, 1)
    )


def drift_messages(**snapshot_fields):
    """Return the drift messages of mon.a and mon.b together, for a snapshot with these fields."""
    deployments = [applied_mon("a", "node-1"), applied_mon("b", "node-2")]
    snapshot = make_snapshot(deployments=deployments, **snapshot_fields)
    messages = []
    for node in ("node-1", "node-2"):
        for report in kubernetes_daemons.list_on_node(snapshot, node, first=False):
            messages += report["drifted"]
    return messages


def test_a_missing_or_edited_budget_is_reported_once():
    budgets = {"rook-ceph-mon-pdb": applied_budget("mon")}
    assert drift_messages(cluster=MANAGED, budgets=budgets) == []
    assert drift_messages(cluster=MANAGED) == ["PodDisruptionBudget rook-ceph-mon-pdb: missing"]
    budgets["rook-ceph-mon-pdb"]["spec"]["maxUnavailable"] = 3
    assert drift_messages(cluster=MANAGED, budgets=budgets) == [
        "PodDisruptionBudget rook-ceph-mon-pdb was edited: spec.maxUnavailable"
    ]
    assert drift_messages() == []


def test_a_missing_configmap_is_reported_once():
    assert drift_messages(maps=frozenset({"rook-ceph-mon-endpoints"})) == [
        "ConfigMap rook-config-override: missing"
    ]


def test_shared_objects_are_not_reported_with_a_daemon_that_is_left_alone():
    left_alone = applied_mon("a", "node-1")
    left_alone["metadata"]["labels"][DO_NOT_RECONCILE] = ""
    snapshot = make_snapshot(deployments=[left_alone, applied_mon("b", "node-2")], maps=frozenset())
    first = only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))
    second = only_item(kubernetes_daemons.list_on_node(snapshot, "node-2", first=False))
    assert (first["left_alone"], first["drifted"]) == (True, [])
    assert second["left_alone"] is False
    assert len(second["drifted"]) == 2


def test_daemons_of_an_earlier_release_need_nothing():
    cluster = kubernetes_cluster.parse(released.CLUSTER)
    services = {
        desired_service["metadata"]["name"]: kubernetes_drift.with_last_applied(desired_service)
        for desired_service in (
            kubernetes_mon.service(cluster, "a"),
            *kubernetes_mgr.services(cluster),
        )
    }
    snapshot = make_snapshot(cluster=cluster, deployments=released.deployments(), services=services)
    reports = kubernetes_daemons.list_on_node(snapshot, "node-1", first=True)
    assert [(report["type"], report["record"], report["drifted"]) for report in reports] == [
        ("mgr", "r1", []),
        ("mon", "r1", []),
        ("osd", "r1", []),
    ]


def maintenance_deployments(deployment):
    """Return the two Deployments of a daemon under maintenance.

    The first is the daemon's own stopped Deployment. The second is the copy that Rook's
    tool creates.
    """
    maintenance_copy = copy.deepcopy(deployment)
    maintenance_copy["metadata"] |= {
        "name": f"{deployment['metadata']['name']}-maintenance",
        "annotations": {},
    }
    maintenance_copy["metadata"]["labels"][DO_NOT_RECONCILE] = "true"
    stopped = copy.deepcopy(deployment)
    stopped["spec"]["replicas"] = 0
    return [stopped, maintenance_copy]


@pytest.mark.parametrize("is_reversed", [False, True])
@pytest.mark.parametrize("deployment", [applied_mon("a", "node-1"), osd_deployment(7, "node-4")])
def test_a_daemon_under_maintenance_is_left_alone(deployment, is_reversed):
    deployments = maintenance_deployments(deployment)
    node = kubernetes_cluster.pinned_node(deployment["spec"]["template"]["spec"])
    snapshot = make_snapshot(deployments=deployments[::-1] if is_reversed else deployments)
    report = only_item(kubernetes_daemons.list_on_node(snapshot, node, first=False))
    assert (report["left_alone"], report["record"]) == (True, "r1")
    assert report["running_seconds"] == -1.0


def test_the_second_deployment_counts_if_the_first_is_missing():
    maintenance_copy = maintenance_deployments(applied_mon("a", "node-1"))[1]
    report = only_item(
        kubernetes_daemons.list_on_node(
            make_snapshot(deployments=[maintenance_copy]), "node-1", first=False
        )
    )
    assert (report["id"], report["left_alone"]) == ("a", True)


def test_a_canary_of_rook_is_no_mon():
    canary = applied_mon("d", "node-1")
    canary["metadata"] |= {"name": "rook-ceph-mon-d-canary"}
    canary["metadata"]["labels"]["mon_canary"] = "true"
    snapshot = make_snapshot(deployments=[applied_mon("a", "node-1"), canary])
    assert only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))["id"] == "a"


def mon_pod(started_at, container="mon", **metadata):
    """Return a pod of mon.a whose container started at that time, or still waits if it is ""."""
    labels = applied_mon("a", "node-1")["spec"]["template"]["metadata"]["labels"]
    state = {"running": {"startedAt": started_at}} if started_at else {"waiting": {}}
    return {
        "metadata": {"labels": labels, **metadata},
        "spec": {"nodeName": "node-1"},
        "status": {"containerStatuses": [{"name": container, "state": state}]},
    }


LATER = 1893553450.0  # 2030-01-02T03:04:10Z


@pytest.mark.parametrize(
    ("pods", "seconds"),
    [
        ([mon_pod("2030-01-02T03:04:05Z")], 5.0),
        ([mon_pod("2030-01-02T03:05:05Z")], 0.0),
        ([mon_pod("")], -1.0),
        ([mon_pod("2030-01-02T03:04:05Z", container="log-collector")], -1.0),
        ([mon_pod("2030-01-02T03:04:05Z", deletionTimestamp="2030-01-02T03:04:06Z")], -1.0),
        ([], -1.0),
    ],
)
def test_the_running_time_comes_from_the_container(pods, seconds):
    snapshot = make_snapshot(pods=pods, now=LATER, monmap_age=7.0)
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))
    assert (report["running_seconds"], report["monmap_age"]) == (seconds, 7.0)


@pytest.mark.parametrize(
    ("quorum", "started_at", "state"),
    [
        (("a", "b"), "2030-01-02T03:04:05Z", "leader"),
        (("b", "a"), "2030-01-02T03:04:05Z", "peon"),
        (("b", "c"), "2030-01-02T03:04:05Z", "probing"),
        (("b", "c"), "", ""),
        ((), "2030-01-02T03:04:05Z", ""),
    ],
)
def test_a_running_mon_outside_the_quorum_is_probing(quorum, started_at, state):
    snapshot = make_snapshot(pods=[mon_pod(started_at)], now=LATER, quorum=quorum)
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))
    assert report["mon_state"] == state


def test_the_age_of_a_deployment_is_reported():
    when = kubernetes_cluster.parse_timestamp("2030-01-02T03:04:05Z")
    snapshot = make_snapshot(
        deployments=[osd_deployment(7, "node-4", "2030-01-02T03:04:05Z")], now=when + 90
    )
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-4", first=False))
    assert (report["id"], report["osd_uuid"], report["made_seconds"]) == ("7", "u-1", 90)
    without_timestamp = make_snapshot(deployments=[osd_deployment(7, "node-4")], now=when)
    assert (
        only_item(kubernetes_daemons.list_on_node(without_timestamp, "node-4", first=False))[
            "made_seconds"
        ]
        == -1
    )


def test_osds_on_unreported_nodes_are_listed_separately():
    snapshot = make_snapshot(
        deployments=[
            applied_mon("a", "node-9"),
            osd_deployment(7, "node-1"),
            osd_deployment(8, "node-9"),
        ]
    )
    assert [
        report["id"] for report in kubernetes_daemons.osds_outside_nodes(snapshot, {"node-1"})
    ] == ["8"]
    assert kubernetes_daemons.osds_outside_nodes(snapshot, {"node-1", "node-9"}) == []


def test_the_mons_folders_are_listed():
    rook_deployment = applied_mon("b", "node-2")
    volumes = rook_deployment["spec"]["template"]["spec"]["volumes"]
    for volume in volumes:
        path = (volume.get("hostPath") or {}).get("path", "")
        if path.endswith("/mon-b/data"):
            volume["hostPath"]["path"] = "/data/rook/mon-b/data"
    snapshot = make_snapshot(
        deployments=[applied_mon("a", "node-1"), rook_deployment, osd_deployment(7, "node-4")]
    )
    assert kubernetes_daemons.data_dirs(snapshot) == ["/data/rook", "/var/lib/rook"]
    assert (
        kubernetes_daemons.data_dirs(make_snapshot(deployments=[osd_deployment(7, "node-4")])) == []
    )


@pytest.mark.parametrize(
    ("override", "record"),
    [
        ("", "r1"),
        ("rook-config-override-node-2", "r1"),
        ("rook-config-override-node-4", "r1.stale"),
    ],
)
def test_an_osd_needs_a_restart_when_its_node_gets_its_own_conf(override, record):
    snapshot = make_snapshot(
        deployments=[osd_deployment(7, "node-4")], overrides=frozenset({override})
    )
    assert (
        only_item(kubernetes_daemons.list_on_node(snapshot, "node-4", first=False))["record"]
        == record
    )


def with_memory(memory):
    """Return a cluster whose mons have this memory limit."""
    resources = {"mon": {"limits": {"memory": memory, "cpu": "1000m"}}}
    return kubernetes_cluster.parse({**RAW, "spec": {**RAW["spec"], "resources": resources}})


@pytest.mark.parametrize("memory", ["4Gi", "4096Mi", 4294967296, "4294967296"])
def test_an_equal_amount_in_another_form_changes_nothing(memory):
    daemon = {"type": "mon", "id": "a", "record": "r1"}
    live = kubernetes_mon.deployment(with_memory("4Gi"), daemon, FSID, "10.96.0.1", "node-1")

    reports = kubernetes_daemons.list_on_node(
        make_snapshot(
            cluster=with_memory(memory), deployments=[kubernetes_drift.with_last_applied(live)]
        ),
        "node-1",
        first=True,
    )

    assert reports[0]["record"] == "r1"


@pytest.mark.parametrize(
    ("memory", "earlier_hash"),
    [("4Gi", "6210e086b39f81fc"), ("4096Mi", "820527b56f591ade"), (4294967296, "46d315647a9e7e5d")],
)
def test_the_hash_of_an_earlier_release_stays_valid(memory, earlier_hash):
    assert (
        kubernetes_pod.settings_hash(with_memory(memory), "mon", existing=earlier_hash)
        == earlier_hash
    )


KEY = f"sha256:{'ab' * 32}"


def osd_pod_after_init(message, growth=f"sha256:{'cd' * 32}", **metadata):
    """Return a pod of osd.3 whose init containers ended with the given messages."""
    labels = osd_deployment(3, "node-1")["spec"]["template"]["metadata"]["labels"]
    steps = {"activate": message, "expand-bluefs": growth}
    ended = [
        {"name": name, "state": {"terminated": {"exitCode": 0, "message": text}}}
        for name, text in steps.items()
    ]
    return {
        "metadata": {"labels": labels, **metadata},
        "spec": {"nodeName": "node-1"},
        "status": {"initContainerStatuses": ended},
    }


@pytest.mark.parametrize(
    ("pods", "digest"),
    [
        ([osd_pod_after_init(KEY)], KEY),
        ([osd_pod_after_init(KEY), osd_pod_after_init("sha256:old", deletionTimestamp="x")], KEY),
        ([osd_pod_after_init("")], ""),
        ([osd_pod_after_init("no device holds the OSD")], ""),
        ([mon_pod("2030-01-02T03:04:05Z")], ""),
        ([], ""),
    ],
)
def test_an_osd_tells_by_a_digest_which_key_it_started_with(pods, digest):
    snapshot = make_snapshot(deployments=[osd_deployment(3, "node-1")], pods=pods)
    *_, report = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    assert report["key_digest"] == digest


@pytest.mark.parametrize("termination_message", ["", "it has data in the new room already"])
def test_an_osd_tells_why_it_did_not_grow(termination_message):
    """The reason is the termination message of the init container expand-bluefs."""
    snapshot = make_snapshot(
        deployments=[osd_deployment(3, "node-1")],
        pods=[osd_pod_after_init(KEY, termination_message)],
    )
    *_, report = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    assert report["growth_error"] == termination_message


def test_the_daemons_of_an_object_are_reported_once_with_what_they_share():
    """An MDS is reported with its budget, and with the first node if its own is not ready."""
    raw = {**RAW, "spec": {**RAW["spec"], "disruptionManagement": {"managePodBudgets": True}}}
    cluster = kubernetes_cluster.parse(raw)
    owner = {"kind": "CephFilesystem", "name": "files", "uid": "u-7", "staying": 1}
    daemon = {"type": "mds", "id": "files-a", "record": "r1", "object": owner}
    desired = kubernetes_desired.Daemons(cluster=cluster, fsid=FSID, node="node-1")
    mds = kubernetes_drift.with_last_applied(desired.deployment(daemon))
    pod = {"metadata": {"labels": mds["metadata"]["labels"]}, "spec": {"nodeName": "lost"}}
    (budget,) = desired.supporting_objects(daemon)
    snapshot_fields = {
        "cluster": cluster,
        "deployments": [mds],
        "pods": [pod],
        "mons": kubernetes_identity.MonMap(),
    }
    without_budget = make_snapshot(**snapshot_fields)
    with_budget = make_snapshot(**snapshot_fields, budgets={"rook-ceph-mds-files": budget})

    assert kubernetes_daemons.list_on_node(without_budget, "node-2", first=False) == []
    with_ready_node = make_snapshot(**snapshot_fields, nodes=["lost"])
    assert (
        only_item(kubernetes_daemons.list_on_node(with_ready_node, "lost", first=False))["id"]
        == "files-a"
    )
    report = only_item(kubernetes_daemons.list_on_node(without_budget, "node-1", first=True))
    assert (report["type"], report["id"], report["record"]) == ("mds", "files-a", "r1")
    assert report["drifted"] == ["PodDisruptionBudget rook-ceph-mds-files: missing"]
    assert (
        only_item(kubernetes_daemons.list_on_node(with_budget, "node-1", first=True))["drifted"]
        == []
    )


@pytest.mark.parametrize(
    ("listed", "stale_mons"),
    [
        ({"data": "a=10.96.0.1:6789"}, []),
        ({"data": "a=10.96.0.1:6789,e=10.96.0.5:6789"}, []),  # it is being added
        ({"data": "a=10.96.0.1:6789,b=10.96.0.2:6789"}, ["mon.b"]),
        ({"data": "a=10.96.0.9:6789"}, ["mon.a"]),
        ({"data": "a=10.96.0.1:6789", "outOfQuorum": "a"}, ["mon.a"]),
        ({"data": ""}, ["mon.a"]),
    ],
)
def test_stale_endpoints_are_reported(listed, stale_mons):
    snapshot = make_snapshot(
        deployments=[applied_mon("a", "node-1")],
        mons=kubernetes_identity.parse_mon_map({"maxMonId": "3", **listed}),
        members=({"name": "a", "addrs": ["v2:10.96.0.1:3300"]},),
        quorum=("a",),
    )
    (report,) = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    assert [text.split()[-1] for text in report["drifted"] if "endpoints" in text] == stale_mons


@pytest.mark.parametrize(
    ("loss", "secret"),
    [
        ({"keyrings": KEYRINGS - {kubernetes_mon.KEYRING}}, "rook-ceph-mons-keyring"),
        ({"identity": kubernetes_identity.Identity()}, "rook-ceph-mon"),
    ],
)
def test_a_lost_secret_is_named(loss, secret):
    snapshot = make_snapshot(deployments=[applied_mon("a", "node-1")], **loss)
    (report,) = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    assert report["lost_secrets"] == [secret]


@pytest.mark.parametrize(
    ("marked", "has_pod", "seconds"),
    [
        ("labels", True, 5.0),
        ("annotations", True, 5.0),
        ("labels", False, -1.0),
        ("copy", True, -1.0),
        ("only the copy", True, -1.0),
    ],
)
def test_a_marked_daemon_runs_unless_its_pod_is_a_stand_in(marked, has_pod, seconds):
    deployments = [applied_mon("a", "node-1")]
    if marked in {"labels", "annotations"}:
        deployments[0]["metadata"][marked][DO_NOT_RECONCILE] = "true"
    else:
        stopped, stand_in = maintenance_deployments(deployments[0])
        deployments = [stopped, stand_in] if marked == "copy" else [stand_in]
    pods = [mon_pod("2030-01-02T03:04:05Z")] if has_pod else []
    snapshot = make_snapshot(deployments=deployments, pods=pods, now=LATER)
    report = only_item(kubernetes_daemons.list_on_node(snapshot, "node-1", first=False))
    assert (report["left_alone"], report["running_seconds"]) == (True, seconds)


@pytest.mark.parametrize("replicas", [0, 1])
def test_a_deployment_without_replicas_is_reported(replicas):
    osd = osd_deployment(0, "node-1")
    osd["spec"]["replicas"] = replicas
    snapshot = make_snapshot(deployments=[applied_mon("a", "node-1"), osd])
    _, report = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    assert report.get("without_replicas", False) == (replicas == 0)


def test_a_daemon_without_a_node_is_told_from_those_of_the_first_node():
    mgr = kubernetes_mgr.deployment(CLUSTER, {"type": "mgr", "id": "a"}, FSID, "node-1")
    del mgr["metadata"]["annotations"][kubernetes_cluster.HOST]
    snapshot = make_snapshot(deployments=[applied_mon("a", "node-1"), mgr])
    reports = kubernetes_daemons.list_on_node(snapshot, "node-1", first=True)
    assert [report["type"] for report in reports if report.get("without_node")] == ["mgr"]
