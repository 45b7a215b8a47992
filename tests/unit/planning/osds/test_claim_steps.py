"""Test the plan for device sets: PVCs, Jobs, Deployments and restarts.

The tests also cover what the plan must never do.

A claim is a PVC. `BLANK_CLAIM` has no OSD yet, `USED_CLAIM` holds osd.3, and `FINISHED_JOB` is the
finished Job that prepared that OSD. `record` is the hash of the settings that were applied.
"""

from dataclasses import replace

import pytest

from orchestrator.model.disks.volume_claims import ClaimedOsd, JobState, PrepareJob, VolumeClaim
from orchestrator.model.facts import DaemonType, Osd, StopAnswer
from orchestrator.model.plan import PvcStep
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import osd_requests
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.fakes.plans import plan_for

CLAIM_NAME = "set1-data-0abcde"
OSD_UUID = facts.osd_uuid(3)
ZONE = "topology.kubernetes.io/zone"
BLANK_CLAIM = VolumeClaim(
    name=CLAIM_NAME,
    uid=OSD_UUID,
    device_set="set1",
    requested=10 * facts.GIB,
    capacity=10 * facts.GIB,
)
CLAIMED_OSD = ClaimedOsd(
    id=3,
    uuid=OSD_UUID,
    node="store-b",
    location="root=default host=store-b",
    volumes={"data": CLAIM_NAME},
)
USED_CLAIM = replace(BLANK_CLAIM, fsid=facts.OUR_FSID, osd=CLAIMED_OSD)
FINISHED_JOB = PrepareJob(
    name="job",
    state=JobState.DONE,
    node="store-b",
    volumes=CLAIMED_OSD.volumes,
    osd_id=3,
    osd_uuid=OSD_UUID,
)


def device_set_storage(size="10Gi", **overrides):
    """Return a `spec.storage` with one device set, `set1`. `overrides` sets fields of the set."""
    spec = {"volumeMode": "Block", "resources": {"requests": {"storage": size}}}
    device_set = {"name": "set1", "count": 1, "volumeClaimTemplates": [{"spec": spec}], **overrides}
    return {"storageClassDeviceSets": [device_set]}


def facts_with_claims(*claims, known=True, **ceph_fields):
    """Return the facts of three nodes with osd.0 to osd.2 on disks, and with these PVCs.

    If `known` is true, Ceph also lists osd.3.
    """
    cluster_facts = facts.healthy_cluster()
    hosts = [replace(node, pods=True, labels={ZONE: "z1"}) for node in cluster_facts.hosts.values()]
    ceph_fields.setdefault(
        "crush_hosts", {node.name: {"root": "default", "zone": "z1"} for node in hosts}
    )
    hosts[0] = replace(hosts[0], claims=claims)
    extra_osds = (Osd(id=3, uuid=OSD_UUID, up=True, in_=True),) if known else ()
    return facts.with_changes(
        cluster_facts,
        *hosts,
        cluster=facts.ceph_state(osds=facts.ceph_state().osds + extra_osds, **ceph_fields),
    )


def plan_claims(cluster_facts, storage):
    """Return the OSD part of the plan for these facts and this `spec.storage`.

    Its `pvc_steps` are the steps for PVCs and Jobs, and its `steps` are those for the OSDs.
    `restarts.waiting` has the IDs of the OSDs that must restart.
    """
    return osds.plan_osds(facts.planner_context(cluster_facts, storage=storage))


def change_lines(cluster_facts, storage):
    """Return "ACTION SUBJECT" for each planned change, those of PVCs and Jobs first."""
    osd_plan = plan_claims(cluster_facts, storage)
    return [
        f"{change.action} {change.subject}"
        for step in (*osd_plan.pvc_steps, *osd_plan.steps)
        for change in step.changes
    ]


def claim_notice_codes(osd_plan):
    """Return the codes of the notices about PVCs."""
    return [notice.code for notice in osd_plan.notices if notice.code.startswith("Claim")]


def facts_with_running_osd(claim=USED_CLAIM, **ceph_fields):
    """Return the facts after the Deployment of osd.3 was created for `device_set_storage()`."""
    (claimed_osd,) = (
        plan_claims(facts_with_claims(USED_CLAIM), device_set_storage()).steps[0].hosts[0].pvc_osds
    )
    osd = replace(CLAIMED_OSD, settings=claimed_osd["claim"]["settings"])
    cluster_facts = facts_with_claims(replace(claim, osd=osd), **ceph_fields)
    daemon = facts.daemon(
        DaemonType.OSD, "3", osd_uuid=OSD_UUID, record=claimed_osd["record"], claim=CLAIM_NAME
    )
    host = cluster_facts.hosts["store-b"]
    return facts.with_changes(cluster_facts, replace(host, daemons=(*host.daemons, daemon)))


def test_missing_osds_get_the_indexes_after_the_highest():
    assert change_lines(
        facts_with_running_osd(replace(USED_CLAIM, index=4)), device_set_storage(count=2)
    ) == [
        "create data claim of set1/5",
        "prepare osd on set1/5",
    ]


def test_unknown_claims_are_not_missing_claims():
    """`claims=None` means that the PVCs could not be listed, so none is created."""
    cluster_facts = facts_with_claims()
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], claims=None)
    )
    assert change_lines(cluster_facts, device_set_storage()) == []


def test_a_finished_job_gives_a_note_and_a_deployment_on_its_node():
    """The new OSD is recorded on its PVC, and is activated on the node where the Job ran."""
    cluster_facts = facts_with_claims(replace(BLANK_CLAIM, job=FINISHED_JOB))

    assert change_lines(cluster_facts, device_set_storage()) == [
        f"update claim {CLAIM_NAME}",
        "remove Job job",
        "activate osd.3",
    ]
    (host,) = plan_claims(cluster_facts, device_set_storage()).steps[0].hosts
    assert host.host == "store-b"
    assert host.pvc_osds[0]["claim"]["location"] == "root=default host=store-b zone=z1"


def test_a_portable_osd_has_its_own_bucket_and_stays_in_its_zone():
    (step,) = plan_claims(
        facts_with_claims(replace(BLANK_CLAIM, job=FINISHED_JOB)), device_set_storage(portable=True)
    ).steps

    claim = step.hosts[0].pvc_osds[0]["claim"]
    assert claim["location"] == f"root=default host={CLAIM_NAME} zone=z1"
    (required,) = claim["scheduling"]["affinity"]["nodeAffinity"].values()
    term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["z1"]}]}
    assert required == {"nodeSelectorTerms": [term]}


def test_a_running_osd_needs_nothing():
    osd_plan = plan_claims(facts_with_running_osd(), device_set_storage())
    assert (osd_plan.pvc_steps, osd_plan.steps, osd_plan.blocked, claim_notice_codes(osd_plan)) == (
        (),
        (),
        (),
        [],
    )


def test_a_set_that_leaves_the_manifest_changes_nothing():
    osd_plan = plan_claims(facts_with_running_osd(), {})
    assert (osd_plan.pvc_steps, osd_plan.steps, osd_plan.restarts.waiting) == ((), (), ())
    assert claim_notice_codes(osd_plan) == ["ClaimDiffers"]


def test_a_changed_set_restarts_its_osd_only_if_ceph_allows_it():
    tuned = device_set_storage(tuneDeviceClass=True)
    assert change_lines(facts_with_running_osd(), tuned) == []

    (step,) = plan_claims(
        facts_with_running_osd(ok_to_stop=(StopAnswer(osd=3, ok=True),)), tuned
    ).steps
    assert (step.needs_ok_to_stop, step.hosts[0].restarts) == (True, (3,))
    assert "--osd-delete-sleep=2" in step.hosts[0].pvc_osds[0]["claim"]["settings"]["arguments"]


def test_an_osd_whose_claim_is_deleted_does_not_restart():
    osd_plan = plan_claims(
        facts_with_running_osd(replace(USED_CLAIM, deleting=True)),
        device_set_storage(tuneDeviceClass=True),
    )
    assert osd_plan.restarts.waiting == ()


def test_an_osd_restarts_when_its_volume_has_grown_and_not_before():
    larger = device_set_storage("20Gi")
    assert change_lines(facts_with_running_osd(), larger) == [f"set size of claim {CLAIM_NAME}"]

    resize_requested = replace(USED_CLAIM, requested=20 * facts.GIB)
    assert plan_claims(facts_with_running_osd(resize_requested), larger).restarts.waiting == ()
    grown = replace(resize_requested, capacity=20 * facts.GIB)
    assert plan_claims(facts_with_running_osd(grown), larger).restarts.waiting == (3,)


def test_the_claim_of_a_purged_osd_stays_unused():
    cluster_facts = facts_with_claims(USED_CLAIM, known=False)
    assert change_lines(cluster_facts, device_set_storage()) == []
    assert claim_notice_codes(plan_claims(cluster_facts, device_set_storage())) == ["ClaimUnused"]


@pytest.mark.parametrize(
    ("claim", "code"),
    [
        (replace(USED_CLAIM, fsid=facts.FOREIGN_FSID), "ClaimNotBlank"),
        (replace(USED_CLAIM, osd=replace(CLAIMED_OSD, plain=False)), "NotBuiltYet"),
    ],
)
def test_claims_of_others_and_encrypted_osds_are_not_touched(claim, code):
    assert change_lines(facts_with_claims(claim), device_set_storage()) == []
    assert [
        reason.code
        for reason in plan_claims(facts_with_claims(claim), device_set_storage()).blocked
    ] == [code]


def test_a_node_that_sees_the_volume_does_not_take_the_osd_as_its_own():
    cluster_facts = facts_with_running_osd()
    host = cluster_facts.hosts["store-c"]
    cluster_facts = facts.with_changes(
        cluster_facts, replace(host, devices=(*host.devices, facts.osd_disk("sdc", osd_id=3)))
    )

    osd_plan = plan_claims(
        cluster_facts, {**device_set_storage(), "useAllNodes": True, "useAllDevices": True}
    )
    assert (osd_plan.steps, osd_plan.blocked) == ((), ())


@pytest.mark.parametrize(
    ("policy", "deleted"), [({}, []), ({"confirmation": "yes-really-destroy-data"}, [CLAIM_NAME])]
)
def test_a_deletion_takes_only_our_claims_and_only_if_confirmed(policy, deleted):
    others = (
        replace(BLANK_CLAIM, name="blank", index=1),
        replace(USED_CLAIM, name="old", fsid=facts.FOREIGN_FSID),
    )
    plan = plan_for(
        facts.make_spec(cleanupPolicy=policy), facts_with_claims(USED_CLAIM, *others), deleting=True
    )

    steps = [step for step in plan.steps if isinstance(step, PvcStep)]
    orders = [
        order for step in steps for order in step.roles["volume_claims"]["volume_claims_orders"]
    ]
    assert orders == [{"action": "delete", "name": name} for name in deleted]


def test_a_deletion_clears_no_disk_behind_a_claim():
    cluster_facts = facts_with_claims(USED_CLAIM)
    node = cluster_facts.hosts["store-b"]
    cluster_facts = facts.with_changes(
        cluster_facts, replace(node, devices=(*node.devices, facts.osd_disk("sdc", osd_id=3)))
    )
    spec = facts.make_spec(cleanupPolicy={"confirmation": "yes-really-destroy-data"})

    changes = plan_for(spec, cluster_facts, deleting=True).changes

    cleared = [
        f"{change.subject} {change.reason}" for change in changes if change.host == "store-b"
    ]
    assert any("sdb" in line for line in cleared)
    assert not any("sdc" in line for line in cleared)


def test_the_pvc_of_a_removed_osd_is_not_wiped():
    with pytest.raises(RefusedError, match=f"osd.3 is on the PVC {CLAIM_NAME}"):
        osd_requests.decommission(facts_with_running_osd(intents={}), [3], OsdGoal.REMOVE, zap=True)


def test_the_replacement_of_an_osd_remembers_its_pvc():
    change = osd_requests.decommission(facts_with_running_osd(intents={}), [3], OsdGoal.REPLACE)

    assert [(request.claim, request.needs_wipe) for request in change.to_store] == [
        (CLAIM_NAME, False)
    ]


def test_the_removal_of_an_osd_names_its_claim_and_no_disk():
    lines = osd_requests.decommission(facts_with_running_osd(intents={}), [3], OsdGoal.REMOVE).lines

    assert lines[0].endswith(f"(PVC {CLAIM_NAME}):")
    assert lines[-1] == "  6. keep its PVCs until you delete them"


def test_new_mons_prefer_nodes_with_a_free_volume():
    nodes = [facts.host(f"node-{letter}", pods=True, mon_services=True) for letter in "abc"]
    cluster_facts = facts.with_changes(
        facts.empty_hosts(), *nodes, replace(nodes[2], free_volumes=("local",))
    )
    mon = {"count": 1, "volumeClaimTemplate": {"spec": {"storageClassName": "local"}}}

    change = plan_for(facts.make_spec(mon=mon), cluster_facts).changes[0]
    assert (change.subject, change.host) == ("mon.a", "node-c")
    assert change.reason.endswith("on a PVC for a volume from the storage class local")


def pending_claim_and_job(index, **overrides):
    """Return a claim of `device_set_storage()` without a volume, with its Job."""
    (step,) = plan_claims(facts_with_claims(), device_set_storage()).pvc_steps
    (order,) = step.roles["volume_claims"]["volume_claims_orders"]
    job = PrepareJob(
        name=f"job-{index}",
        state=JobState.WAITING,
        record=order["job"]["record"],
        message="no node fits",
    )
    fields = {
        "job": job,
        "template": order["templates"]["data"]["spec"],
        "capacity": 0,
        **overrides,
    }
    return replace(
        BLANK_CLAIM, name=f"claim-{index}", index=index, storage_class="nosuch", **fields
    )


def test_a_lower_count_ends_the_job_of_the_claim_without_a_volume_for_good():
    bound = pending_claim_and_job(1, volume="pv")
    assert change_lines(
        facts_with_claims(pending_claim_and_job(0), bound), device_set_storage()
    ) == ["remove Job job-0"]

    after = plan_claims(
        facts_with_claims(pending_claim_and_job(0, job=None), bound), device_set_storage()
    )
    assert (after.pvc_steps, claim_notice_codes(after)) == ((), ["ClaimUnused"])
    assert [reason.message for reason in after.blocked] == ["the Job job-1 waits: no node fits"]


def test_a_lower_count_does_not_end_a_job_that_writes():
    writing = pending_claim_and_job(
        1, volume="pv", job=replace(FINISHED_JOB, state=JobState.RUNNING)
    )
    assert change_lines(
        facts_with_claims(pending_claim_and_job(0, volume="pv0"), writing), device_set_storage()
    ) == ["remove Job job-0"]


def test_claims_without_a_volume_are_named_once_with_class_and_size():
    (reason,) = plan_claims(
        facts_with_claims(pending_claim_and_job(0), pending_claim_and_job(1, template=None)),
        device_set_storage(count=2),
    ).blocked
    assert reason.message == (
        "no volume is bound to the PVC claim-0, claim-1 (10.0 GiB from the storage class "
        "nosuch). Check that the class exists and has such a volume; one that is Released stays "
        "reserved until you remove its spec.claimRef. Or correct the count or the template and run "
        "`kubectl -n rook-ceph delete pvc claim-1`. The Job job-0 waits: no node fits"
    )


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, ["remove Job job-0", "remove claim claim-0"]),
        ({"volume": "pv"}, []),
        ({"template": None}, []),
    ],
)
def test_a_corrected_template_replaces_only_our_claim_without_a_volume(fields, expected):
    assert (
        change_lines(
            facts_with_claims(pending_claim_and_job(0, **fields)), device_set_storage("5Gi")
        )
        == expected
    )


def test_the_database_of_a_lost_osd_is_not_given_to_a_new_one():
    osd_plan = plan_claims(
        facts_with_claims(replace(USED_CLAIM, role="metadata", osd=None)), device_set_storage()
    )
    assert (osd_plan.pvc_steps, claim_notice_codes(osd_plan)) == ((), ["ClaimUnused"])
