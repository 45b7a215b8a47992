"""Test where the key of an encrypted OSD on a PVC is stored, and when it is rotated."""

from dataclasses import replace

from orchestrator.model.disks.volume_claims import Rotation
from orchestrator.model.facts import DaemonType
from orchestrator.planning.deletion import pvcs
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.unit.planning.osds.test_claim_steps import (
    BLANK,
    DONE,
    NAME,
    OSD,
    USED,
    UUID,
    cluster,
    storage,
)

DETAILS = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://vault", "OTHER": "precious"}
VAULT = {"kms": {"connectionDetails": DETAILS, "tokenSecretName": "token"}}
ROTATED = {**VAULT, "keyRotation": {"enabled": True}}
IN_VAULT = {"provider": "vault", "details": {"VAULT_ADDR": "https://vault"}, "secret": "token"}
ENCRYPTED = replace(USED, osd=replace(OSD, key_store=IN_VAULT))


def planned(found, security, *, encrypted=True):
    wanted = {"storage": storage(encrypted=encrypted), "security": security}
    return osds.plan_osds(facts.context(found, **wanted))


def orders(steps):
    return [x for step in steps for x in step.roles["volume_claims"]["volume_claims_orders"]]


def running(rotation=None):
    (made,) = planned(cluster(ENCRYPTED), VAULT).steps[0].hosts[0].claimed
    found = cluster(replace(ENCRYPTED, rotation=rotation))
    daemon = facts.daemon(DaemonType.OSD, "3", osd_uuid=UUID, record=made["record"], claim=NAME)
    host = found.hosts["store-b"]
    return facts.changed(found, replace(host, daemons=(*host.daemons, daemon)))


def messages(part):
    return [
        one.message for one in part.notices if one.code in {"ClaimDiffers", "DiskKeyNotRotated"}
    ]


def test_a_job_gets_only_the_known_settings_of_the_store():
    (step,) = planned(cluster(known=False), VAULT).claims

    assert orders([step])[0]["job"]["key_store"] == IN_VAULT
    assert step.changes[-1].reason.endswith("; encrypted, with the key in Vault")


def test_an_osd_keeps_the_store_into_which_its_job_has_put_the_key():
    part = planned(cluster(replace(BLANK, job=replace(DONE, key_store=IN_VAULT))), {})

    assert orders(part.claims)[0]["osd"]["key_store"] == IN_VAULT
    assert part.steps[0].hosts[0].claimed[0]["claim"]["key_store"] == IN_VAULT


def test_another_provider_or_no_encryption_restarts_nothing():
    part = planned(running(), {}, encrypted=False)

    assert (part.claims, part.steps, part.restarts.waiting) == ((), (), ())
    assert messages(part) == [
        "osd.3 stays encrypted: only new OSDs follow `encrypted`",
        "the key of osd.3 stays in Vault: only new OSDs follow security.kms",
    ]


def test_a_new_address_of_the_store_needs_a_restart():
    moved = {**VAULT["kms"], "connectionDetails": {**DETAILS, "VAULT_ADDR": "https://new"}}
    assert planned(running(), {"kms": moved}).restarts.waiting == (3,)


def test_a_cron_job_is_written_once_and_removed_when_rotation_is_off():
    (order,) = orders(planned(running(), ROTATED).claims)
    found = running(Rotation(name="cron", record=order["record"]))

    assert (order["action"], order["schedule"], order["id"]) == ("rotate", "@weekly", 3)
    assert planned(found, ROTATED).claims == ()
    assert orders(planned(found, VAULT).claims) == [{"action": "remove_rotation", "name": "cron"}]


def test_the_deletion_of_the_cluster_ends_the_rotation():
    steps = pvcs.steps(running(Rotation(name="cron")), facts.OURS, destroy=False)
    assert orders(steps) == [{"action": "remove_rotation", "name": "cron"}]


def test_a_failed_rotation_is_named():
    (message,) = messages(planned(running(Rotation(name="cron", failed_job="cron-1")), ROTATED))
    assert message.endswith("key still works; see `kubectl -n rook-ceph logs job/cron-1`")
