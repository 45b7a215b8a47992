"""A ceph-ansible cluster is adopted, changed and handed back while clients use it.

The tests run in order on the same lab.

`clusters` builds the cluster without the orchestrator, and reads what an adoption must keep: its
`files`, `processes` and `settings`. `guide.adopt` runs the commands of docs/from-ceph-ansible.md.
Exit code 3 means that the command is blocked.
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
def two_host_lab(request: pytest.FixtureRequest) -> Iterator[Site]:
    """Yield a lab of two empty hosts. Its manifest is the file that `adopt` will write."""
    with temporary_lab(f"adoption-{request.param}", "--hosts", "2", ceph=request.param) as lab:
        yield replace(lab, manifest=lab.folder / "adopted" / "cluster.yaml")


@pytest.fixture(scope="module")
def state_before_adoption(two_host_lab: Site) -> Found:
    """Build a cluster as ceph-ansible would, and return its state before the adoption."""
    clusters.build_second_host(
        two_host_lab, clusters.build_first_host(two_host_lab, "conf", "raw_osd")
    )
    ceph_ansible.write_inventory(two_host_lab)
    return Found(
        clusters.list_ceph_files(two_host_lab),
        clusters.list_ceph_processes(two_host_lab),
        clusters.protected_settings(two_host_lab),
    )


@pytest.fixture
def writing_client(two_host_lab: Site, state_before_adoption: Found) -> Iterator[None]:
    """Let a client write during the test."""
    assert state_before_adoption.processes
    with witness.verified_writes(partial(two_host_lab.ssh, "ceph-2"), clusters.POOL):
        yield


def read_documents(path: Path) -> list[dict[str, Any]]:
    return list(yaml.safe_load_all(path.read_text()))


def with_options(two_host_lab: Site) -> Path:
    """Return the path of the manifest that `adopt --take-options` writes."""
    return two_host_lab.folder / "options" / "cluster.yaml"


def running_max_scrubs(two_host_lab: Site) -> str:
    """Return the value of `osd_max_scrubs` that the running osd.1 uses."""
    answer = two_host_lab.ssh("ceph-2", "ceph daemon osd.1 config get osd_max_scrubs")
    return str(json.loads(answer)["osd_max_scrubs"])


def test_a_mon_that_only_looks_like_cephadms_is_refused(two_host_lab: Site) -> None:
    fsid = str(uuid.uuid4())
    clusters.run_build_step(
        two_host_lab, "ceph-2", "cephadm_mon", fsid, clusters.host_addresses(two_host_lab)["ceph-2"]
    )
    try:
        eventually(
            lambda: ":3300" in two_host_lab.ssh("ceph-2", "ss --tcp --listening --numeric"), pause=1
        )
        done = clusters.run_adopt(two_host_lab, two_host_lab.manifest.parent)
    finally:
        clusters.run_build_step(two_host_lab, "ceph-2", "remove_cephadm_mon", fsid)
    assert done.code == 3, done.text
    assert f"ceph-2: cephadm has the cluster {fsid} (/var/lib/ceph/{fsid}: mon.ceph-2)" in done.err
    assert not two_host_lab.manifest.parent.exists()


def test_adopt_describes_the_cluster_and_writes_nothing_there(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    assert_succeeded(clusters.run_adopt(two_host_lab, two_host_lab.manifest.parent))
    assert [
        (document["kind"], document["metadata"]["name"])
        for document in read_documents(two_host_lab.manifest)
    ] == [
        ("CephCluster", "ceph"),
        ("CephBlockPool", clusters.POOL),
        ("CephFilesystem", "cephfs"),
        ("CephObjectStore", "default"),
        ("CephClient", "cinder-1"),
    ]
    notes = two_host_lab.manifest.with_name("NOTES.md").read_text()
    for name in ("crush_location_hook", "osd_crush_location", "osd_max_scrubs", "rack=r1"):
        assert name in notes
    assert ceph_ansible.PASSWORD not in notes
    assert clusters.list_ceph_files(two_host_lab) == state_before_adoption.files
    assert two_host_lab.ceph("config-key", "dump", "ceph-orchestrator/") == {}


@pytest.mark.usefixtures("writing_client")
def test_the_first_run_changes_nothing_that_runs(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    options, conf = clusters.config_dump(two_host_lab), two_host_lab.ssh("ceph-2", CONF)
    assert two_host_lab.orchestrator("plan").out.count("note: TakenOver") == 2
    assert_succeeded(two_host_lab.orchestrator("run"))
    assert clusters.list_ceph_processes(two_host_lab) == state_before_adoption.processes
    assert clusters.protected_settings(two_host_lab) == state_before_adoption.settings
    assert dict(clusters.config_dump(two_host_lab).items() ^ options.items()).keys() == {
        "global/public_network"
    }
    assert two_host_lab.ssh("ceph-2", "cat /var/lib/ceph-orchestrator/as-found/ceph.conf") == conf


@pytest.mark.long
@pytest.mark.usefixtures("writing_client")
def test_take_options_moves_them_to_the_mons(two_host_lab: Site) -> None:
    assert_succeeded(
        clusters.run_adopt(two_host_lab, with_options(two_host_lab).parent, "--take-options")
    )
    assert_succeeded(two_host_lab.orchestrator("run", manifest=with_options(two_host_lab)))
    conf = two_host_lab.ssh("ceph-2", CONF)
    assert "scrubs" not in conf
    assert "crush location hook" in conf
    assert (
        clusters.config_dump(two_host_lab)["osd/osd_max_scrubs"]
        == running_max_scrubs(two_host_lab)
        == "2"
    )


@pytest.mark.long
@pytest.mark.usefixtures("writing_client")
def test_release_leaves_everything_as_it_was_found(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    assert_succeeded(two_host_lab.orchestrator("release"))
    assert clusters.list_ceph_files(two_host_lab) == state_before_adoption.files
    assert clusters.list_ceph_processes(two_host_lab) == state_before_adoption.processes
    assert clusters.protected_settings(two_host_lab) == state_before_adoption.settings
    left = two_host_lab.ssh(
        "ceph-1", "ceph config-key ls; ceph osd dump -f json; ceph auth ls | grep ^cl"
    )
    assert "ceph-orchestrator" not in left
    assert "client.crash" not in left


@pytest.mark.long
@pytest.mark.usefixtures("writing_client")
def test_a_second_adoption_holds_after_every_daemon_has_restarted(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    shutil.rmtree(two_host_lab.manifest.parent)
    guide.adopt(two_host_lab)
    main, *others = read_documents(two_host_lab.manifest)
    main["spec"]["cephConfig"]["osd"]["osd_max_scrubs"] = "4"
    two_host_lab.manifest.write_text(yaml.safe_dump_all([main, *others]))
    assert_succeeded(two_host_lab.orchestrator("run"))
    assert (running_max_scrubs(two_host_lab), clusters.list_ceph_processes(two_host_lab)) == (
        "4",
        state_before_adoption.processes,
    )
    with clusters.expecting_osd_restarts(two_host_lab):
        for host in ("ceph-1", "ceph-2"):
            two_host_lab.ssh(host, "systemctl restart 'ceph-*@*.service'")
    wait_for_all(two_host_lab)
    assert not {*clusters.list_ceph_processes(two_host_lab)} & {*state_before_adoption.processes}
    assert (running_max_scrubs(two_host_lab), clusters.protected_settings(two_host_lab)) == (
        "4",
        state_before_adoption.settings,
    )


def wait_for_all(two_host_lab: Site) -> None:
    """Wait until the gateway answers, and an MDS and a mgr are active."""
    clusters.wait_for_gateway(two_host_lab)
    eventually(lambda: "up:active" in two_host_lab.ssh("ceph-2", "ceph mds stat"), 300, pause=3)
    eventually(lambda: two_host_lab.ceph("mgr", "stat")["available"], 300, pause=3)


@pytest.mark.long
def test_it_holds_after_a_reboot_of_every_host(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    with clusters.expecting_osd_restarts(two_host_lab):
        for host, other in (("ceph-1", "ceph-2"), ("ceph-2", "ceph-1")):
            with witness.verified_writes(partial(two_host_lab.ssh, other), clusters.POOL):
                clusters.reboot(two_host_lab, host)
    wait_for_all(two_host_lab)
    assert clusters.protected_settings(two_host_lab) == state_before_adoption.settings
    assert_succeeded(two_host_lab.orchestrator("plan"))


@pytest.mark.long
@pytest.mark.usefixtures("writing_client")
def test_the_manifest_adds_a_disk_and_moves_the_mon(
    two_host_lab: Site, state_before_adoption: Found
) -> None:
    main, *others = read_documents(two_host_lab.manifest)
    main["spec"]["storage"]["nodes"][1]["devices"].append({"name": "/dev/disk/by-id/lab-disk-b"})
    main["spec"]["mon"] = {"count": 2, "allowMultiplePerNode": True}  # a single mon never moves
    two_host_lab.manifest.write_text(yaml.safe_dump_all([main, *others]))
    ceph_ansible.write_inventory(two_host_lab, mons=[ceph_ansible.SECOND])
    assert_succeeded(two_host_lab.orchestrator("run", "--timeout", "300"))
    places = {mon["addr"].partition(":")[0] for mon in two_host_lab.ceph("mon", "dump")["mons"]}
    assert places == {clusters.host_addresses(two_host_lab)["ceph-2"]}
    assert two_host_lab.ceph("osd", "find", "2")["crush_location"]["host"] == "shelf-7"
    users = clusters.protected_settings(two_host_lab)["users"]
    assert [user for user in state_before_adoption.settings["users"] if user not in users] == []


@pytest.mark.long
def test_the_manifest_adds_a_gateway_and_a_user_to_the_adopted_zone(two_host_lab: Site) -> None:
    processes, resources = (
        clusters.list_ceph_processes(two_host_lab),
        read_documents(two_host_lab.manifest),
    )
    (store,) = (document for document in resources if document["kind"] == "CephObjectStore")
    store["spec"]["gateway"]["instances"] = 2
    user = store | {
        "kind": "CephObjectStoreUser",
        "metadata": {"name": "alice", "namespace": "rook-ceph"},
        "spec": {"store": "default"},
    }
    two_host_lab.manifest.write_text(yaml.safe_dump_all([*resources, user]))
    both = [ceph_ansible.FIRST, ceph_ansible.SECOND]
    ceph_ansible.write_inventory(two_host_lab, mons=[ceph_ansible.SECOND], rgws=both)
    assert_succeeded(two_host_lab.orchestrator("run"))
    assert {*processes} < {*clusters.list_ceph_processes(two_host_lab)}
    key = json.loads(
        assert_succeeded(
            two_host_lab.orchestrator("credentials", "CephObjectStoreUser/alice", "-o", "json")
        )
    )
    assert key["endpoint"] == f"http://{clusters.host_addresses(two_host_lab)['ceph-2']}:8080"
    before = clusters.list_ceph_processes(two_host_lab)
    assert_succeeded(two_host_lab.orchestrator("restart", "rgw.default"))
    ended = sorted({*before} - {*clusters.list_ceph_processes(two_host_lab)})
    # Each line is "host: pid program".
    assert [line.split()[::2] for line in ended] == [["ceph-1:", "radosgw"], ["ceph-2:", "radosgw"]]
    write_through_both_gateways(two_host_lab, key)


def write_through_both_gateways(two_host_lab: Site, key: dict[str, str]) -> None:
    keys = {"AWS_ACCESS_KEY_ID": key["access_key"], "AWS_SECRET_ACCESS_KEY": key["secret_key"]}
    for host, address in clusters.host_addresses(two_host_lab).items():
        clusters.wait_for_gateway(two_host_lab, host)
        with S3Client(f"http://{address}:8080", keys).writing():
            assert json.loads(two_host_lab.ssh("ceph-2", "radosgw-admin zone list"))["zones"] == [
                "default"
            ]


@pytest.mark.long
def test_a_changed_cluster_survives_its_release_and_a_reboot(two_host_lab: Site) -> None:
    done = two_host_lab.orchestrator("release")
    assert_succeeded(done)
    assert f"DropInStays: {ceph_ansible.SECOND}: osd.2:" in done.err
    with clusters.expecting_osd_restarts(two_host_lab):
        clusters.reboot(two_host_lab, "ceph-1", "ceph-2")
    wait_for_all(two_host_lab)
    assert running_max_scrubs(two_host_lab) == "4"
    (key,) = json.loads(two_host_lab.ssh("ceph-2", "radosgw-admin user info --uid alice"))["keys"]
    write_through_both_gateways(two_host_lab, key)
