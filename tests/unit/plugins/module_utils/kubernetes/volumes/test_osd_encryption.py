"""Test the pods of encrypted OSDs.

The tests check which containers get a token, and that all parts use the same names.

`program` and `stores` are modules of the Python program that runs in the encryption containers.
`stores.ACCOUNT` is the folder of the ServiceAccount's token. `OUR_FSID` is the cluster's fsid, and
"text" stands in for a program's source.
"""

import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.lookup import encryption_program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.volumes import (
    claim_job,
    key_rotation,
    osd_encryption,
    osd_on_claims,
)

from orchestrator.model.disks import key_stores
from tests.fakes import deployments
from tests.fakes.facts import OUR_FSID, osd_uuid
from tests.unit.roles.encryption import program, stores

STORE = {"provider": "vault", "details": {"VAULT_BACKEND_PATH": "$(POD_NAME)"}, "secret": "token"}
VOLUMES = {"data": "set1-data-0a", "metadata": "set1-metadata-0b", "wal": "set1-wal-0c"}
CLAIM = {"metadata": {"name": VOLUMES["data"], "uid": osd_uuid(3)}}
OSD = {"device_set": "set1", "volumes": VOLUMES, "key_store": STORE, "scheduling": {}}


def osd_pod():
    """Return the pod spec of the encrypted osd.3, which runs on three PVCs."""
    place = {"node": "node-1", "portable": False, "location": "host=node-1", "affinity": ""}
    claim = {**OSD, **place, "size": "1", "restart_on": "", "settings": {}}
    daemon = {
        "id": 3,
        "osd_uuid": osd_uuid(3),
        "claim": claim,
        "before_start": [{"argv": ["true"]}],
    }
    built = osd_on_claims.deployment(
        deployments.parsed_cluster(), daemon, OUR_FSID, {"encryption": "text"}
    )
    return built["spec"]["template"]["spec"]


def job_pod():
    """Return the pod spec of the Job that prepares the OSD."""
    order = {**OSD, "record": "r", "device_class": "", "resources": {}}
    return claim_job.job(deployments.parsed_cluster(), order, CLAIM, OUR_FSID, "text")["spec"][
        "template"
    ]["spec"]


def cron_job():
    """Return the CronJob that rotates the OSD's key."""
    order = {**OSD, "id": 3, "record": "r", "schedule": "@daily", "tolerations": []}
    return key_rotation.cron_job(deployments.parsed_cluster(), order, CLAIM, "batch/v1", "text")


def containers_with_token(pod):
    """Return the names of the containers that mount the ServiceAccount's token."""
    names = []
    for container in (*pod.get("initContainers", ()), *pod["containers"]):
        mount_paths = [mount["mountPath"] for mount in container["volumeMounts"]]
        if str(stores.ACCOUNT) in mount_paths:
            names.append(container["name"])
    return names


def test_only_the_containers_that_fetch_the_key_get_a_token():
    rotation = cron_job()["spec"]["jobTemplate"]["spec"]["template"]["spec"]

    assert containers_with_token(osd_pod()) == ["encryption-open"]
    assert containers_with_token(job_pod()) == ["provision"]
    assert containers_with_token(rotation) == ["encryption-rotate"]


def test_the_volumes_are_open_before_bluestore_looks_at_their_size():
    names = [container["name"] for container in osd_pod()["initContainers"]]
    assert names[:4] == ["blkdevmapper", "encryption-open", "activate", "expand-bluefs"]


def test_the_containers_and_the_program_use_the_same_names():
    pod = osd_pod()
    folder = Path("/var/lib/ceph/osd/ceph-3")
    volumes = [program.Volume(role, claim, folder) for role, claim in VOLUMES.items()]

    assert pod["initContainers"][0]["args"][1::2] == [volume.encrypted for volume in volumes]
    assert pod["containers"][-1]["args"] == [str(folder), *(volume.mapping for volume in volumes)]
    assert osd_encryption.secret_name("claim") == stores.NAME.format(claim="claim")


def test_kubernetes_puts_no_variable_into_the_program_or_a_users_text():
    """The kubelet expands `$(NAME)`. So a user's text is escaped, and the program has none."""
    (store,) = [
        argument
        for argument in job_pod()["containers"][0]["args"]
        if argument.startswith("--key-store=")
    ]

    assert json.loads(store.partition("=")[2])["details"] == {"VAULT_BACKEND_PATH": "$$(POD_NAME)"}
    assert not any(mark in encryption_program.program() for mark in ("$(", "$$"))


@pytest.mark.parametrize(
    ("job_conditions", "failed"),
    [([], ""), (["Failed", "Complete"], ""), (["Complete", "Failed", "Suspended"], "job-1")],
)
def test_the_last_job_that_has_ended_says_whether_the_rotation_fails(job_conditions, failed):
    live = cron_job()
    live["metadata"]["uid"] = "cron"
    owned = {**live["metadata"], "ownerReferences": [{"uid": "cron"}]}
    jobs = [
        {
            "metadata": {**owned, "name": f"job-{day}", "creationTimestamp": f"0{day}"},
            "status": {"conditions": [{"type": condition, "status": "True"}]},
        }
        for day, condition in enumerate(job_conditions)
    ]
    assert key_rotation.report(live, jobs)["failed_job"] == failed
    live["metadata"]["uid"] = "created again"
    assert key_rotation.report(live, jobs)["failed_job"] == ""


def test_only_stores_that_use_a_secret_get_one():
    def needs(provider):
        return osd_encryption.needs_secret({"key_store": {"provider": provider}})

    assert list(filter(needs, key_stores.OPTIONS)) == ["secrets", "kmip", "ibmkeyprotect"]
    assert not osd_encryption.needs_secret({"key_store": {}})
