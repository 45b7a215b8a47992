"""Test where the key of an encrypted OSD on a PVC is stored, and when it is rotated.

The imported values describe the PVC `CLAIM_NAME`: `BLANK_CLAIM` has no OSD yet, `USED_CLAIM` holds
osd.3 (`CLAIMED_OSD`), and `FINISHED_JOB` is its finished prepare Job. `facts_with_claims(*claims)`
returns facts with these PVCs; with `known=False`, Ceph does not list osd.3.
"""

from dataclasses import replace

from orchestrator.model.disks.volume_claims import Rotation
from orchestrator.model.facts import DaemonType
from orchestrator.planning.deletion import pvcs
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.unit.planning.osds.test_claim_steps import (
    BLANK_CLAIM,
    CLAIM_NAME,
    CLAIMED_OSD,
    FINISHED_JOB,
    OSD_UUID,
    USED_CLAIM,
    device_set_storage,
    facts_with_claims,
)

DETAILS = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://vault", "OTHER": "precious"}
VAULT = {"kms": {"connectionDetails": DETAILS, "tokenSecretName": "token"}}
ROTATED = {**VAULT, "keyRotation": {"enabled": True}}
IN_VAULT = {"provider": "vault", "details": {"VAULT_ADDR": "https://vault"}, "secret": "token"}
ENCRYPTED = replace(USED_CLAIM, osd=replace(CLAIMED_OSD, key_store=IN_VAULT))


def plan_with_security(cluster_facts, security, *, encrypted=True):
    """Return the OSD part of the plan for these facts and this `spec.security`.

    Its `pvc_steps` are the steps for PVCs and Jobs, and its `steps` are those for the OSDs.
    `restarts.waiting` has the IDs of the OSDs that must restart.
    """
    wanted = {"storage": device_set_storage(encrypted=encrypted), "security": security}
    return osds.plan_osds(facts.planner_context(cluster_facts, **wanted))


def claim_tasks(steps):
    """Return the tasks that these steps give to the Ansible role `volume_claims`."""
    return [
        order for step in steps for order in step.roles["volume_claims"]["volume_claims_orders"]
    ]


def facts_with_vault_osd(rotation=None):
    """Return facts in which osd.3 runs with its key in Vault. `rotation` is its CronJob."""
    (claimed_osd,) = (
        plan_with_security(facts_with_claims(ENCRYPTED), VAULT).steps[0].hosts[0].pvc_osds
    )
    cluster_facts = facts_with_claims(replace(ENCRYPTED, rotation=rotation))
    daemon = facts.daemon(
        DaemonType.OSD, "3", osd_uuid=OSD_UUID, record=claimed_osd["record"], claim=CLAIM_NAME
    )
    host = cluster_facts.hosts["store-b"]
    return facts.with_changes(cluster_facts, replace(host, daemons=(*host.daemons, daemon)))


def notice_messages(part):
    """Return the notices about settings that an OSD does not follow, and about key rotation."""
    return [
        notice.message
        for notice in part.notices
        if notice.code in {"ClaimDiffers", "DiskKeyNotRotated"}
    ]


def test_a_job_gets_only_the_known_settings_of_the_store():
    (step,) = plan_with_security(facts_with_claims(known=False), VAULT).pvc_steps

    assert claim_tasks([step])[0]["job"]["key_store"] == IN_VAULT
    assert step.changes[-1].reason.endswith("; encrypted, with the key in Vault")


def test_an_osd_keeps_the_store_into_which_its_job_has_put_the_key():
    part = plan_with_security(
        facts_with_claims(replace(BLANK_CLAIM, job=replace(FINISHED_JOB, key_store=IN_VAULT))), {}
    )

    assert claim_tasks(part.pvc_steps)[0]["osd"]["key_store"] == IN_VAULT
    assert part.steps[0].hosts[0].pvc_osds[0]["claim"]["key_store"] == IN_VAULT


def test_another_provider_or_no_encryption_restarts_nothing():
    part = plan_with_security(facts_with_vault_osd(), {}, encrypted=False)

    assert (part.pvc_steps, part.steps, part.restarts.waiting) == ((), (), ())
    assert notice_messages(part) == [
        "osd.3 stays encrypted until it is rebuilt, as by spec.storage.migration",
        "the key of osd.3 stays in Vault: only new OSDs follow security.kms",
    ]


def test_a_new_address_of_the_store_needs_a_restart():
    moved = {**VAULT["kms"], "connectionDetails": {**DETAILS, "VAULT_ADDR": "https://new"}}
    assert plan_with_security(facts_with_vault_osd(), {"kms": moved}).restarts.waiting == (3,)


def test_a_cron_job_is_written_once_and_removed_when_rotation_is_off():
    (order,) = claim_tasks(plan_with_security(facts_with_vault_osd(), ROTATED).pvc_steps)
    cluster_facts = facts_with_vault_osd(Rotation(name="cron", record=order["record"]))

    assert (order["action"], order["schedule"], order["id"]) == ("rotate", "@weekly", 3)
    assert plan_with_security(cluster_facts, ROTATED).pvc_steps == ()
    assert claim_tasks(plan_with_security(cluster_facts, VAULT).pvc_steps) == [
        {"action": "remove_rotation", "name": "cron"}
    ]


def test_the_deletion_of_the_cluster_ends_the_rotation():
    steps = pvcs.steps(facts_with_vault_osd(Rotation(name="cron")), facts.OUR_FSID, destroy=False)
    assert claim_tasks(steps) == [{"action": "remove_rotation", "name": "cron"}]


def test_a_failed_rotation_is_named():
    (message,) = notice_messages(
        plan_with_security(
            facts_with_vault_osd(Rotation(name="cron", failed_job="cron-1")), ROTATED
        )
    )
    assert message.endswith("key still works; see `kubectl -n rook-ceph logs job/cron-1`")
