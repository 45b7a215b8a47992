"""Clusters of the real cephadm are taken over, changed, and given back.

`cluster.follow` runs a block of commands of docs/from-cephadm.md. `cluster("run")` calls the
orchestrator, `cluster.cephadm.ask` returns the answer to a Ceph command, and `cluster.processes()`
returns each daemon's container id, which a restart changes.
"""

import json
from dataclasses import replace

import pytest

from lab import cephadm
from tests.applications import witness
from tests.e2e.foreign.cephadm import GO_BACK_BLOCK, INSPECT_BLOCK, TAKE_OVER_BLOCK, CephadmCluster
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.waiting import eventually

# This host is a VM, because it gets encrypted OSDs.
GUEST = "ceph-2"
FILES = (
    "find /etc/systemd/system /etc/ceph /usr/local /var/lib/ceph-* /var/lib/ceph/*/*/unit.* "
    "-type f "
    "2>/dev/null | sort | xargs md5sum"
)
PROMETHEUS = """FROM {image}
RUN apt-get update && SYSTEMD_OFFLINE=1 apt-get install --yes prometheus
LABEL ceph=False
ENTRYPOINT ["/usr/bin/prometheus"]
"""


def test_a_small_cluster_is_taken_over_gets_a_disk_and_goes_back():
    with temporary_lab("cephadm-small", "--cephadm", "--hosts", "1") as site:
        cluster = CephadmCluster(site)
        cluster.cephadm.pull()
        cluster.cephadm.build()
        before = cluster.processes()
        audit = json.loads(site.cli_through_host("ceph-1", "audit", "-o", "json").out)
        assert "OneLossEndsQuorum" in {finding["code"] for finding in audit["findings"]}, audit
        cluster.follow(INSPECT_BLOCK)
        with cluster.edited() as (main, *_):
            main["spec"]["storage"]["nodes"][0]["devices"].append(
                {"name": "/dev/disk/by-id/lab-disk-b"}
            )
        cluster.follow(TAKE_OVER_BLOCK)
        assert site.ceph("osd", "stat")["num_up_osds"] == 2
        after_take_over = cluster.processes()
        assert before.items() < after_take_over.items()
        cluster.follow(GO_BACK_BLOCK)
        cluster.check_cephadm_has_it(after_take_over)


@pytest.fixture(scope="module")
def cluster():
    """Yield a cluster of cephadm on four hosts. The tests use it in order."""
    with temporary_lab(
        "cephadm", "--cephadm", "--hosts", "4", "--disks", "3", "--guest", GUEST
    ) as site:
        cluster = CephadmCluster(replace(site, longest_command=1800))
        if not site.ssh("ceph-1", "podman ps --quiet"):
            build_with_cephadm(cluster.cephadm)
        yield cluster


def build_with_cephadm(builder):
    """Let cephadm create a cluster with five OSDs, applications and Prometheus."""
    builder.pull()
    builder.build()
    builder.apply(cephadm.osds("b", GUEST, encrypted=True))
    limits = "--ulimit nofile=16384:16384 --ulimit nproc=16384:16384"
    recipe = PROMETHEUS.format(image=builder.image)
    builder.ssh(
        "ceph-1", f"podman build --network host {limits} --tag localhost/prometheus -", recipe
    )
    builder.client(
        "ceph config set mgr mgr/cephadm/container_image_prometheus localhost/prometheus"
    )
    builder.wait(lambda status: status["osdmap"]["num_up_osds"] == 5)
    builder.add_applications()
    builder.apply(cephadm.service("prometheus", {"hosts": ["ceph-1"]}))
    eventually(lambda: scraped_osds(builder) == 5, 900, pause=5)


def scraped_osds(builder):
    """Return for how many OSDs Prometheus has a sample from the last 15 seconds."""
    query = "query=count(ceph_osd_up and time() - timestamp(ceph_osd_up) < 15)"
    answer = builder.ssh(
        "ceph-1", f"curl -sf localhost:9095/api/v1/query --data-urlencode '{query}' || true"
    )
    return (
        sum(int(sample["value"][1]) for sample in json.loads(answer)["data"]["result"])
        if answer
        else 0
    )


def invariants(cluster):
    """Return what no take-over may change."""
    ask = cluster.cephadm.ask
    return {
        "mons": ask("mon dump")["mons"],
        "users": [user for user in ask("auth ls")["auth_dump"] if user["entity"] != "client.crash"],
        "crush": ask("osd crush dump"),
        "options": [option for option in ask("config dump") if option["value"] != "cephadm"],
        "modules": set(ask("mgr module ls")["enabled_modules"]) - {"cephadm"},
    }


@pytest.mark.long
def test_it_is_refused_while_cephadm_removes_an_osd(cluster):
    cluster.cephadm.client("sh -c 'ceph orch pause; ceph orch osd rm 0'")
    done = cluster.site.cli(
        "adopt", "-i", str(cluster.site.inventory), "-o", str(cluster.manifest.parent)
    )
    cluster.cephadm.client("sh -c 'ceph orch osd rm stop 0; ceph orch resume'")
    assert done.code == EXIT_BLOCKED
    assert "osd.0 is being removed" in done.err


@pytest.mark.long
def test_adopt_only_reads(cluster):
    before = cluster.cephadm.everywhere(FILES)
    cluster.follow(INSPECT_BLOCK)
    assert cluster.cephadm.everywhere(FILES) == before
    assert "prometheus: keeps running" in cluster.manifest.with_name("NOTES.md").read_text()
    for word in ("encryptedDevice", "CephFilesystem", "CephObjectStore", "key: s3"):
        assert word in cluster.manifest.read_text()


@pytest.mark.long
def test_the_take_over_changes_nothing_that_runs(cluster):
    with cluster.client() as shell:
        witness.create_pool(shell)
        with witness.verified_writes(shell):
            before = cluster.processes(), invariants(cluster)
            cluster.follow(TAKE_OVER_BLOCK)
            assert (cluster.processes(), invariants(cluster)) == before
    assert "ServicesNotManaged: prometheus" in assert_succeeded(cluster("plan"))
    assert "not managed" in assert_succeeded(cluster("daemons"))


@pytest.mark.long
def test_it_gets_a_disk_a_moved_mon_and_a_pool(cluster):
    with cluster.edited() as documents:
        spec = documents[0]["spec"]
        disk = {"name": "/dev/disk/by-id/lab-disk-c", "config": {"encryptedDevice": "true"}}
        spec["storage"]["nodes"][1]["devices"][2:] = [disk]
        spec["placement"]["mon"] = json.loads(
            json.dumps(spec["placement"]["mon"]).replace(GUEST, "ceph-4")
        )
        name = {"name": "added", "namespace": "rook-ceph"}
        pool = {
            **documents[0],
            "kind": "CephBlockPool",
            "metadata": name,
            "spec": {"replicated": {"size": 3}},
        }
        documents.extend([pool] * (pool not in documents))
    with cluster.client() as shell, witness.verified_writes(shell):
        assert_succeeded(cluster("run"))
        shell("rbd create --size 4M added/image")
    assert cluster.site.ceph("osd", "stat")["num_up_osds"] == 6
    hosts = {mon["hostname"] for mon in cluster.site.ceph("mon", "metadata")}
    assert hosts == {"ceph-1", "ceph-3", "ceph-4"}


@pytest.mark.long
def test_all_comes_back_after_a_power_cut(cluster):
    before, names = invariants(cluster), cluster.processes().keys()
    epoch = cluster.site.ceph("osd", "stat")["epoch"]
    for host in cluster.cephadm.addresses:
        cluster.site.lab("kill", host)
    cluster.site.lab("up")
    eventually(
        lambda: all(osd["up_from"] > epoch for osd in cluster.site.ceph("osd", "dump")["osds"]),
        900,
        pause=5,
    )
    cluster.cephadm.wait_for_gateway("ceph-4")
    eventually(
        lambda: cluster("plan"),
        300,
        until=lambda done: done.code == 0,
        describe=lambda done: done.text,
    )
    assert (invariants(cluster), cluster.processes().keys()) == (before, names)
    eventually(lambda: scraped_osds(cluster.cephadm) == 6, 180, pause=5)


@pytest.mark.long
def test_cephadm_gets_it_back(cluster):
    before = cluster.processes()
    with cluster.client() as shell, witness.verified_writes(shell):
        cluster.follow(GO_BACK_BLOCK)
        cluster.check_cephadm_has_it(before)
    unmanaged = {
        service["service_name"]
        for service in cluster.cephadm.ask("orch ls")
        if service.get("unmanaged")
    }
    assert unmanaged == {"mon", "osd.a", "osd.b", "osd.orchestrator"}
