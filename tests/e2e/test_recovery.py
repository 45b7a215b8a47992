"""The worst days, one after the other. After each, applications compare all that they had stored.

With LAB_KEEP=1, the lab stays for the next run.

The mons are lost in several ways. Before that, it starts and kills the command once for each pair
in `killed_at`: the text of a step, and the seconds after its start.
"""

import json
import os
import re
from contextlib import nullcontext
from dataclasses import replace
from functools import partial

import boto3
import pytest
from botocore.config import Config

from lab.keys import known_hosts
from lab.settings import Lab
from tests.applications.belongings import StoredData
from tests.e2e import bad_days, mons
from tests.e2e.bad_days import (
    EMPTY_MON_STORE,
    HOSTS,
    REMOVE_MON_DATA,
    STOP_MONS,
    recover_until_done,
)
from tests.e2e.site import EXIT_BLOCKED, ROOT, assert_succeeded, site_of_lab, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

KEYRING = "  name: app\n  annotations: {ceph-orchestrator/keyring-hosts: ceph-2}\n"


@pytest.fixture(scope="module", params=("20", "16"), ids=lambda major: f"release{major}")
def cluster(request):
    """Yield the cluster of examples/demo.yaml, with the keyring of client.app on ceph-2."""
    kept = nullcontext(site_of_lab("recovery", ceph=request.param))
    with (
        kept if os.environ.get("LAB_KEEP") else temporary_lab("recovery", ceph=request.param) as lab
    ):
        lab.lab("up", "--ceph", request.param)
        site = replace(lab, manifest=lab.folder / "demo.yaml")
        demo = (ROOT / "examples" / "demo.yaml").read_text()
        site.manifest.write_text(demo.replace("  name: app\n", KEYRING))
        assert_succeeded(site.orchestrator("run"))
        yield site


@pytest.fixture(scope="module")
def verify_stored_data(cluster):
    """Store data in RADOS, RBD, CephFS and S3, and return a function that checks it.

    The function also checks the mons and the plan. It returns the global id of its client.
    """

    def credentials():
        asked = cluster.orchestrator("credentials", "CephObjectStoreUser/alice", "-o", "json")
        return json.loads(assert_succeeded(asked))

    def s3(endpoint):
        keys = {"aws_access_key_id": old["access_key"], "aws_secret_access_key": old["secret_key"]}
        plain = Config(proxies={}, request_checksum_calculation="when_required")
        return boto3.client("s3", endpoint_url=endpoint, config=plain, **keys)

    def compare_all():
        kept = s3(credentials()["endpoint"]).get_object(Bucket="kept", Key="picture")
        assert kept["Body"].read() == picture
        assert len(mons.mon_addresses(cluster)) == 3
        assert_succeeded(cluster.plan_when_unblocked())
        return belongings.compare()

    old, picture = credentials(), os.urandom(5 << 20)
    key = cluster.ssh("ceph-1", "ceph auth print-key client.app")
    belongings = StoredData(partial(cluster.ssh, "ceph-2"), "app", key)
    belongings.write()
    s3(old["endpoint"]).create_bucket(Bucket="kept")
    s3(old["endpoint"]).put_object(Bucket="kept", Key="picture", Body=picture)
    return compare_all


def run_on_all_hosts(cluster, command):
    """Run a command on each host, and return the outputs."""
    return [cluster.ssh(host, command) for host in HOSTS]


def until_plan_says(cluster, words):
    eventually(lambda: cluster.orchestrator("plan").text, 120, until=lambda text: words in text)


def test_without_a_backup_the_keys_come_from_the_hosts(cluster, verify_stored_data):
    """This test must come first, while the OSDs' logs still have the writes of the first MDS."""
    global_id, filesystem = verify_stored_data(), cluster.ceph("fs", "get", "files")
    run_on_all_hosts(cluster, REMOVE_MON_DATA)
    until_plan_says(cluster, "`orchestrator recover`")
    output = recover_until_done(cluster, killed_at=(("read the maps", 4), ("start the other", 0)))
    assert "keys are found for client.admin, client.app" in output
    assert verify_stored_data() > global_id + 10**9
    recovered = cluster.ceph("fs", "get", "files")
    assert recovered["id"] == filesystem["id"]
    (active,) = (mds for mds in recovered["mdsmap"]["info"].values() if mds["state"] == "up:active")
    assert active["incarnation"] > filesystem["mdsmap"]["epoch"]
    assert cluster.ceph("config", "get", "mon", "auth_allow_insecure_global_id_reclaim") is False


def test_a_killed_recovery_of_the_quorum_goes_on(cluster, verify_stored_data):
    cluster.ssh("ceph-1", EMPTY_MON_STORE)
    cluster.ssh("ceph-2", REMOVE_MON_DATA)
    until_plan_says(cluster, "QuorumLost")
    recover_until_done(cluster, killed_at=(("stop mon", 1), ("copy the", 3), ("mons: create", 5)))
    verify_stored_data()
    assert cluster.orchestrator("recover", "--yes").code == EXIT_BLOCKED


def test_mons_that_were_called_lost_make_no_second_quorum(cluster, verify_stored_data):
    for host in HOSTS[1:]:
        cluster.lab("kill", host)
    until_plan_says(cluster, "gone for good, run `orchestrator recover`")
    refused = cluster.orchestrator("recover", "--yes")
    assert (refused.code, "NotKnownLost" in refused.out) == (EXIT_BLOCKED, True), refused.text
    done = cluster.orchestrator("recover", "-y", "--lost=ceph-2", "--lost=ceph-3", "--timeout=20")
    assert len(first := mons.mon_addresses(cluster)) == 1, done.text
    for host in HOSTS[1:]:
        cluster.lab("start", host)
    for host in HOSTS[1:]:
        log = partial(cluster.ssh, host, "tail --lines 20 /var/log/ceph/ceph-mon.*.log")
        eventually(log, 120, until=lambda text: "removed from monmap, suicide" in text, pause=2)
    assert mons.mon_addresses(cluster) == first
    assert_succeeded(cluster.orchestrator("run"))
    verify_stored_data()


def test_a_mon_that_has_missed_maps_gives_only_its_keys(cluster, verify_stored_data):
    cluster.ssh("ceph-1", "ceph config-key set test/early yes")
    cluster.ssh("ceph-3", STOP_MONS)
    cluster.ssh("ceph-1", "ceph osd pool create late 1 && rbd pool init late")
    for host in HOSTS[:2]:
        cluster.ssh(host, REMOVE_MON_DATA)
    output = recover_until_done(cluster)
    assert "the OSDs have newer maps" in output
    assert cluster.ssh("ceph-1", "ceph config-key get test/early") == "yes"
    assert "late" in cluster.ceph("osd", "pool", "ls")
    verify_stored_data()


def test_an_older_backup_brings_all_back_and_takes_nothing(cluster, verify_stored_data, tmp_path):
    """The backup restores users, options and modules. A pool that is newer than it stays."""

    def known():
        """Return the users, the options and the mgr modules."""
        options = {(o["section"], o["name"], o["value"]) for o in cluster.ceph("config", "dump")}
        return cluster.ceph("auth", "ls"), options, cluster.ceph("mgr", "dump")["modules"]

    cluster.ssh(
        "ceph-1",
        """set -e; ceph auth get-or-create client.far mon 'allow command "osd tree"'
        ceph config set client.far rbd_cache false; ceph mgr module enable stats
        printf '\\377\\0a' | ceph config-key set test/binary -i -""",
    )
    backup_options, before = bad_days.back_up(cluster, tmp_path), known()
    cluster.ssh("ceph-1", "ceph osd pool create newer 1 && rbd pool init newer")
    # The first mon's host lacks the newest map, so the maps must travel.
    cluster.ssh("ceph-1", "systemctl stop 'ceph-osd@*'; rbd pool init newer")
    run_on_all_hosts(cluster, EMPTY_MON_STORE)
    until_plan_says(cluster, "QuorumLost")
    output = recover_until_done(
        cluster, *backup_options, killed_at=(("stop all", 3), ("make a new store", 8))
    )
    assert re.search(r"read the maps of osd\.\d on ceph-[23]", output)
    assert "pool newer is newer than the backup" in output
    assert known() == before
    assert "ff 00 61" in cluster.ssh("ceph-1", "ceph config-key get test/binary | od -tx1")
    verify_stored_data()
    kept = [path.read_text("latin-1") for path in cluster.state.rglob("*") if path.is_file()]
    logs = "".join(
        (output, *kept, *run_on_all_hosts(cluster, "journalctl --grep ansible- || true"))
    )
    assert [user["entity"] for user in before[0]["auth_dump"] if user["key"] in logs] == []
    assert "H4sI" not in logs  # how an archive begins in base64


def test_all_mons_get_new_addresses(cluster, verify_stored_data):
    network = re.search(r"ansible_host: (\S+)\.11", cluster.inventory.read_text())[1]
    cluster.ssh("ceph-1", f"ceph config set global public_network {network}.0/25")
    for number, host in enumerate(HOSTS, 11):
        old, new = f"{network}.{number}", f"{network}.2{number}"
        move = f"ip addr del {old}/24 dev eth0; ip addr add {new}/24 dev eth0"
        cluster.ssh(host, f"systemd-run sh -c 'sleep 2; {move}'")
        for file in (cluster.inventory, known_hosts(Lab.at(cluster.folder))):
            file.write_text(file.read_text().replace(old, new))
    until_plan_says(cluster, "its host has another address")
    recover_until_done(
        cluster, killed_at=(("stop all", 3), ("copy the", 3), ("start the other", 1))
    )
    assert all(f"{network}.21" in mon["v2"] for mon in mons.mon_addresses(cluster).values())
    verify_stored_data()
