"""A ceph-ansible cluster is adopted, changed and handed back while clients use it.

The tests run in order on the same lab.

`clusters` builds the cluster without the orchestrator, and reads what an adoption must keep: its
`files`, `processes` and `settings`. `guide.adopt` runs the commands of docs/from-ceph-ansible.md.
`witness.verified_writes` lets a client write during its block, and fails if an acknowledged write
is lost. `assert_succeeded` asserts that a command has succeeded, and returns its stdout. Exit code
3 means that the command is blocked.
"""

import json
import shutil
import uuid
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.applications import witness
from tests.applications.use import S3Client
from tests.e2e.foreign import ceph_ansible, clusters, guide
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually

CONF = "cat /etc/ceph/ceph.conf"


@dataclass(frozen=True)
class Found:
    """The state of the cluster before its adoption."""

    files: list[str]
    processes: list[str]
    settings: dict[str, Any]


@pytest.fixture(scope="module", params=["20", pytest.param("16", marks=pytest.mark.long)])
def hosts(request: pytest.FixtureRequest) -> Iterator[Site]:
    """Yield a lab of two empty hosts. Its manifest is the file that `run_adopt` will write."""
    with temporary_lab(f"adoption-{request.param}", "--hosts", "2", ceph=request.param) as lab:
        yield replace(lab, manifest=lab.folder / "adopted" / "cluster.yaml")


@pytest.fixture(scope="module")
def found(hosts: Site) -> Found:
    """Build a cluster as ceph-ansible would, and return its state before the adoption."""
    clusters.build_second_host(hosts, clusters.build_first_host(hosts, "conf", "raw_osd"))
    ceph_ansible.write_inventory(hosts)
    return Found(
        clusters.list_ceph_files(hosts),
        clusters.list_ceph_processes(hosts),
        clusters.protected_settings(hosts),
    )


@pytest.fixture
def writing(hosts: Site, found: Found) -> Iterator[None]:
    """Let a client write during the test."""
    assert found.processes
    with witness.verified_writes(partial(hosts.ssh, "ceph-2"), clusters.POOL):
        yield


def documents(path: Path) -> list[dict[str, Any]]:
    return list(yaml.safe_load_all(path.read_text()))


def with_options(hosts: Site) -> Path:
    """Return the path of the manifest that `adopt --take-options` writes."""
    return hosts.folder / "options" / "cluster.yaml"


def scrubs(hosts: Site) -> str:
    """Return the value of `osd_max_scrubs` that the running osd.1 uses."""
    answer = hosts.ssh("ceph-2", "ceph daemon osd.1 config get osd_max_scrubs")
    return str(json.loads(answer)["osd_max_scrubs"])


def test_a_mon_that_only_looks_like_cephadms_is_refused(hosts: Site) -> None:
    fsid = str(uuid.uuid4())
    clusters.run_build_step(
        hosts, "ceph-2", "cephadm_mon", fsid, clusters.host_addresses(hosts)["ceph-2"]
    )
    try:
        eventually(
            lambda: ":3300" in hosts.ssh("ceph-2", "ss --tcp --listening --numeric"), pause=1
        )
        done = clusters.run_adopt(hosts, hosts.manifest.parent)
    finally:
        clusters.run_build_step(hosts, "ceph-2", "remove_cephadm_mon", fsid)
    assert done.code == 3, done.text
    assert f"ceph-2: cephadm has the cluster {fsid} (/var/lib/ceph/{fsid}: mon.ceph-2)" in done.err
    assert not hosts.manifest.parent.exists()


def test_adopt_describes_the_cluster_and_writes_nothing_there(hosts: Site, found: Found) -> None:
    assert_succeeded(clusters.run_adopt(hosts, hosts.manifest.parent))
    assert [
        (document["kind"], document["metadata"]["name"]) for document in documents(hosts.manifest)
    ] == [
        ("CephCluster", "ceph"),
        ("CephBlockPool", clusters.POOL),
        ("CephFilesystem", "cephfs"),
        ("CephObjectStore", "default"),
        ("CephClient", "cinder-1"),
    ]
    notes = hosts.manifest.with_name("NOTES.md").read_text()
    for name in ("crush_location_hook", "osd_crush_location", "osd_max_scrubs", "rack=r1"):
        assert name in notes
    assert ceph_ansible.PASSWORD not in notes
    assert clusters.list_ceph_files(hosts) == found.files
    assert hosts.ceph("config-key", "dump", "ceph-orchestrator/") == {}


@pytest.mark.usefixtures("writing")
def test_the_first_run_changes_nothing_that_runs(hosts: Site, found: Found) -> None:
    options, conf = clusters.config_dump(hosts), hosts.ssh("ceph-2", CONF)
    assert hosts.orchestrator("plan").out.count("note: TakenOver") == 2
    assert_succeeded(hosts.orchestrator("run"))
    assert clusters.list_ceph_processes(hosts) == found.processes
    assert clusters.protected_settings(hosts) == found.settings
    assert dict(clusters.config_dump(hosts).items() ^ options.items()).keys() == {
        "global/public_network"
    }
    assert hosts.ssh("ceph-2", "cat /var/lib/ceph-orchestrator/as-found/ceph.conf") == conf


@pytest.mark.long
@pytest.mark.usefixtures("writing")
def test_take_options_moves_them_to_the_mons(hosts: Site) -> None:
    assert_succeeded(clusters.run_adopt(hosts, with_options(hosts).parent, "--take-options"))
    assert_succeeded(hosts.orchestrator("run", manifest=with_options(hosts)))
    conf = hosts.ssh("ceph-2", CONF)
    assert "scrubs" not in conf
    assert "crush location hook" in conf
    assert clusters.config_dump(hosts)["osd/osd_max_scrubs"] == scrubs(hosts) == "2"


@pytest.mark.long
@pytest.mark.usefixtures("writing")
def test_release_leaves_everything_as_it_was_found(hosts: Site, found: Found) -> None:
    assert_succeeded(hosts.orchestrator("release"))
    assert clusters.list_ceph_files(hosts) == found.files
    assert clusters.list_ceph_processes(hosts) == found.processes
    assert clusters.protected_settings(hosts) == found.settings
    left = hosts.ssh("ceph-1", "ceph config-key ls; ceph osd dump -f json; ceph auth ls | grep ^cl")
    assert "ceph-orchestrator" not in left
    assert "client.crash" not in left


@pytest.mark.long
@pytest.mark.usefixtures("writing")
def test_a_second_adoption_holds_after_every_daemon_has_restarted(
    hosts: Site, found: Found
) -> None:
    shutil.rmtree(hosts.manifest.parent)
    guide.adopt(hosts)
    main, *others = documents(hosts.manifest)
    main["spec"]["cephConfig"]["osd"]["osd_max_scrubs"] = "4"
    hosts.manifest.write_text(yaml.safe_dump_all([main, *others]))
    assert_succeeded(hosts.orchestrator("run"))
    assert (scrubs(hosts), clusters.list_ceph_processes(hosts)) == ("4", found.processes)
    with clusters.expecting_osd_restarts(hosts):
        for host in ("ceph-1", "ceph-2"):
            hosts.ssh(host, "systemctl restart 'ceph-*@*.service'")
    wait_for_all(hosts)
    assert not {*clusters.list_ceph_processes(hosts)} & {*found.processes}
    assert (scrubs(hosts), clusters.protected_settings(hosts)) == ("4", found.settings)


def wait_for_all(hosts: Site) -> None:
    """Wait until the gateway answers, and an MDS and a mgr are active."""
    clusters.wait_for_gateway(hosts)
    eventually(lambda: "up:active" in hosts.ssh("ceph-2", "ceph mds stat"), 300, pause=3)
    eventually(lambda: hosts.ceph("mgr", "stat")["available"], 300, pause=3)


@pytest.mark.long
def test_it_holds_after_a_reboot_of_every_host(hosts: Site, found: Found) -> None:
    with clusters.expecting_osd_restarts(hosts):
        for host, other in (("ceph-1", "ceph-2"), ("ceph-2", "ceph-1")):
            with witness.verified_writes(partial(hosts.ssh, other), clusters.POOL):
                clusters.reboot(hosts, host)
    wait_for_all(hosts)
    assert clusters.protected_settings(hosts) == found.settings
    assert_succeeded(hosts.orchestrator("plan"))


@pytest.mark.long
@pytest.mark.usefixtures("writing")
def test_the_manifest_adds_a_disk_and_moves_the_mon(hosts: Site, found: Found) -> None:
    main, *others = documents(hosts.manifest)
    main["spec"]["storage"]["nodes"][1]["devices"].append({"name": "/dev/disk/by-id/lab-disk-b"})
    main["spec"]["mon"] = {"count": 2, "allowMultiplePerNode": True}  # a single mon never moves
    hosts.manifest.write_text(yaml.safe_dump_all([main, *others]))
    ceph_ansible.write_inventory(hosts, mons=[ceph_ansible.SECOND])
    assert_succeeded(hosts.orchestrator("run", "--timeout", "300"))
    places = {mon["addr"].partition(":")[0] for mon in hosts.ceph("mon", "dump")["mons"]}
    assert places == {clusters.host_addresses(hosts)["ceph-2"]}
    assert hosts.ceph("osd", "find", "2")["crush_location"]["host"] == "shelf-7"
    users = clusters.protected_settings(hosts)["users"]
    assert [user for user in found.settings["users"] if user not in users] == []


@pytest.mark.long
def test_the_manifest_adds_a_gateway_and_a_user_to_the_adopted_zone(hosts: Site) -> None:
    processes, resources = clusters.list_ceph_processes(hosts), documents(hosts.manifest)
    (store,) = (document for document in resources if document["kind"] == "CephObjectStore")
    store["spec"]["gateway"]["instances"] = 2
    user = store | {
        "kind": "CephObjectStoreUser",
        "metadata": {"name": "alice", "namespace": "rook-ceph"},
        "spec": {"store": "default"},
    }
    hosts.manifest.write_text(yaml.safe_dump_all([*resources, user]))
    both = [ceph_ansible.FIRST, ceph_ansible.SECOND]
    ceph_ansible.write_inventory(hosts, mons=[ceph_ansible.SECOND], rgws=both)
    assert_succeeded(hosts.orchestrator("run"))
    assert {*processes} < {*clusters.list_ceph_processes(hosts)}
    key = json.loads(
        assert_succeeded(
            hosts.orchestrator("credentials", "CephObjectStoreUser/alice", "-o", "json")
        )
    )
    assert key["endpoint"] == f"http://{clusters.host_addresses(hosts)['ceph-2']}:8080"
    before = clusters.list_ceph_processes(hosts)
    assert_succeeded(hosts.orchestrator("restart", "rgw.default"))
    ended = sorted({*before} - {*clusters.list_ceph_processes(hosts)})
    # Each line is "host: pid program".
    assert [line.split()[::2] for line in ended] == [["ceph-1:", "radosgw"], ["ceph-2:", "radosgw"]]
    write_through_both_gateways(hosts, key)


def write_through_both_gateways(hosts: Site, key: dict[str, str]) -> None:
    keys = {"AWS_ACCESS_KEY_ID": key["access_key"], "AWS_SECRET_ACCESS_KEY": key["secret_key"]}
    for host, address in clusters.host_addresses(hosts).items():
        clusters.wait_for_gateway(hosts, host)
        with S3Client(f"http://{address}:8080", keys).writing():
            assert json.loads(hosts.ssh("ceph-2", "radosgw-admin zone list"))["zones"] == [
                "default"
            ]


@pytest.mark.long
def test_a_changed_cluster_survives_its_release_and_a_reboot(hosts: Site) -> None:
    done = hosts.orchestrator("release")
    assert_succeeded(done)
    assert f"DropInStays: {ceph_ansible.SECOND}: osd.2:" in done.err
    with clusters.expecting_osd_restarts(hosts):
        clusters.reboot(hosts, "ceph-1", "ceph-2")
    wait_for_all(hosts)
    assert scrubs(hosts) == "4"
    (key,) = json.loads(hosts.ssh("ceph-2", "radosgw-admin user info --uid alice"))["keys"]
    write_through_both_gateways(hosts, key)
