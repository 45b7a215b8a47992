"""Clients of an image, of files and of S3 go on through a change and through killed daemons.

This is the main job from end to end, on the cluster of examples/cluster.yaml.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `use` has the clients and the manifests of the resources.
"""

import json
import subprocess
from contextlib import contextmanager
from functools import partial

import pytest
import yaml

from tests.applications import use, witness
from tests.e2e.site import VENV_BIN, assert_succeeded
from tests.faults import hosts
from tests.waiting import eventually

pytestmark = pytest.mark.usefixtures("initial_run", "manifest")

UNITS = "systemctl show 'ceph-*@*' --property=Id,ActiveEnterTimestampMonotonic"
HOSTS = ("ceph-1", "ceph-2", "ceph-3")


@pytest.fixture(scope="module")
def manifest(site):
    """Write a manifest with the cluster and all resources, apply it, and return its path."""
    path = site.folder / "clients.yaml"
    path.write_text(site.manifest.read_text() + use.RESOURCES_FILE.read_text())
    assert_succeeded(site.orchestrator("run", "--timeout", "300", manifest=path))
    return path


@pytest.fixture(scope="module")
def s3(site, manifest):
    """Return an S3 client with the keys of the user alice."""
    asked = ("credentials", "CephObjectStoreUser/alice", "-o", "json")
    user = json.loads(assert_succeeded(site.orchestrator(*asked, manifest=manifest)))
    keys = {"AWS_ACCESS_KEY_ID": user["access_key"], "AWS_SECRET_ACCESS_KEY": user["secret_key"]}
    return use.S3Client(user["endpoint"], keys)


@pytest.fixture
def shell(site):
    """Return a function that runs commands on ceph-2, which has the keyring of client.app."""
    return partial(site.ssh, "ceph-2")


@contextmanager
def daemon_killed(site, kind, name):
    """Kill a daemon. After the block, systemd must have started it again."""
    host, unit = site.ceph(kind, "metadata", name)["hostname"], f"ceph-{kind}@{name}"
    ask = partial(site.ssh, host, f"systemctl show --property MainPID --value {unit}")
    before = ask()
    hosts.kill_daemon(site, host, unit)
    yield
    eventually(ask, until=lambda pid: pid not in {before, "0\n"}, pause=1)


def test_a_client_stores_an_image(shell):
    use.write_and_read_an_image(shell, "rbd --id app")


def test_a_change_is_made_while_clients_write(site, manifest, shell, s3):
    cluster, pool, *others = yaml.safe_load_all(manifest.read_text())
    pool["spec"]["quotas"] = {"maxSize": "5Gi"}
    (store,) = (document for document in others if document["kind"] == "CephObjectStore")
    store["spec"]["gateway"]["instances"] = 2
    manifest.write_text(yaml.safe_dump_all([cluster, pool, *others]))
    with s3.writing(), witness.verified_writes(shell, "images"):
        assert_succeeded(site.orchestrator("run", manifest=manifest))
    assert site.ceph("osd", "pool", "get-quota", "images")["quota_max_bytes"] == 5 << 30
    gateways = [host for host in HOSTS if "radosgw@" in site.ssh(host, UNITS)]
    assert gateways == ["ceph-1", "ceph-2"]


def test_nothing_is_lost_when_a_daemon_of_each_type_is_killed(site, shell, s3):
    leader = site.ceph("quorum_status")["quorum_leader_name"]
    mgr = site.ceph("mgr", "stat")["active_name"]

    def kill_the_mds(name):
        hosts.kill_daemon(site, site.ceph("mds", "metadata", name)["hostname"], f"ceph-mds@{name}")

    with s3.writing(), witness.verified_writes(shell, "images"):
        with (
            daemon_killed(site, "osd", "0"),
            daemon_killed(site, "mgr", mgr),
            daemon_killed(site, "mon", leader),
        ):
            hosts.kill_daemon(site, "ceph-1", "ceph-radosgw@rgw.objects.a")
        count = use.write_files_while_the_mds_dies(shell, kill_the_mds)
    use.run_files_client(partial(site.ssh, "ceph-1"), "read", count)
    # test_a_client_stores_an_image has filled the image with the output of `seq 200000`.
    image, written = shell(
        "rbd --id app export --no-progress images/blue/disk - | sha256sum; seq 200000 | sha256sum"
    ).splitlines()
    assert image == written


def test_a_second_run_changes_nothing(site, manifest):
    site.wait_until_healthy()
    assert_succeeded(site.plan_when_unblocked(manifest=manifest))
    before = [site.ssh(host, UNITS) for host in HOSTS]
    command = [VENV_BIN / "orchestrator", "run", "-f", manifest, "-i", site.inventory, "-o", "json"]
    output = subprocess.check_output(command, env=site.environment(), text=True)
    result = json.loads(output.splitlines()[-1])
    assert (result["event"], result["steps"], result["blocked"]) == ("result", [], [])
    assert '"changed": true' not in output
    assert [site.ssh(host, UNITS) for host in HOSTS] == before
