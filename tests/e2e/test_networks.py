"""Tests a separate cluster network, both IP families, and hosts that have only IPv6.

On its hosts, eth1 is in the cluster network. Exit code 3 means that the command is blocked.
"""

import json
from collections.abc import Iterator
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Any

import pytest
import yaml

from lab import inventory, keys, labs, network
from lab.settings import Lab
from tests.e2e.mons import run_until_converged
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

HOSTS = ("ceph-1", "ceph-2")
DISK = {"name": "/dev/disk/by-id/lab-disk-a"}
# The size of the test object, in bytes.
WRITTEN_BYTES = 32 * 1024**2
FEW_GROUPS = {"pg_num": "1", "pg_autoscale_mode": "off"}
TWO_COPIES = {"replicated": {"size": 2}, "parameters": FEW_GROUPS}
ELSEWHERE = "198.51.100.0/24"  # no host has such an address


@pytest.fixture
def two_host_lab() -> Iterator[Site]:
    """Yield a lab of two empty hosts with one disk each, on two dual-stack networks."""
    options = ("--hosts", str(len(HOSTS)), "--disks", "1", "--ipv6", "--cluster-network")
    with temporary_lab("networks", *options) as site:
        yield site


def make_manifest(kind: str, name: str, **spec: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


def manifest(site: Site, *others: dict[str, Any], **spec: Any) -> Path:
    """Write a manifest with one mon, one mgr, and an OSD and a pool replica on each host."""
    cluster = yaml.safe_load(site.manifest.read_text())
    cluster["spec"]["cephConfig"]["global"]["osd_pool_default_size"] = "2"
    storage = {"useAllNodes": True, "devices": [DISK]}
    cluster["spec"] |= {"mon": {"count": 1}, "mgr": {"count": 1}, "storage": storage, **spec}
    path = site.folder / "networks.yaml"
    pool = make_manifest("CephBlockPool", "images", **TWO_COPIES)
    path.write_text(yaml.safe_dump_all([cluster, pool, *others]))
    return path


def network_ranges(site: Site, *versions: int) -> dict[str, list[str]]:
    """Return the lab's two networks in these IP versions."""
    lab = Lab.at(site.folder)
    return {
        name: [
            str(labs.subnet(lab_network)) if v == 4 else network.subnet6(lab_network)
            for v in versions
        ]
        for name, lab_network in (("public", lab), ("cluster", network.second(lab)))
    }


def networks_of_osds(site: Site, role: str) -> list[list[str]]:
    """Return the networks of the `public` or `cluster` addresses of each OSD that is up."""
    known = [
        ip_network(subnet) for listed in network_ranges(site, 4, 6).values() for subnet in listed
    ]
    networks = []
    for osd in site.ceph("osd", "dump")["osds"]:
        texts = (entry["addr"].rpartition(":")[0] for entry in osd[f"{role}_addrs"]["addrvec"])
        own = [ip_address(text.strip("[]")) for text in texts if osd["up"]]
        networks.append([str(net) for net in known if any(address in net for address in own)])
    return networks


def copied_bytes(site: Site) -> int:
    """Write an object and read it back. Return how much the cluster network carried meanwhile."""
    count = "cat /sys/class/net/eth1/statistics/rx_bytes"
    before = sum(int(site.ssh(host, count)) for host in HOSTS)
    site.ssh(
        "ceph-1",
        f"""set -e; head --bytes {WRITTEN_BYTES} /dev/urandom > /tmp/data
        timeout 200 rados --pool images put data /tmp/data
        timeout 200 rados --pool images get data - | cmp - /tmp/data""",
    )
    return sum(int(site.ssh(host, count)) for host in HOSTS) - before


def until_clean(site: Site) -> None:
    eventually(
        lambda: {pg["state"] for pg in site.ceph("pg", "ls")["pg_stats"]},
        300,
        until=lambda states: states == {"active+clean"},
        pause=2,
    )


def plan_blockers(site: Site, path: Path) -> list[tuple[str, str]]:
    """Return the code and the host of each reason that blocks the plan for a manifest."""
    planned = json.loads(site.orchestrator("plan", "-o", "json", manifest=path).out)
    return [(reason["code"], reason["host"]) for reason in planned["blocked"]]


def test_a_running_cluster_gets_a_cluster_network_and_copies_over_it(two_host_lab: Site) -> None:
    run_until_converged(two_host_lab, manifest(two_host_lab))
    until_clean(two_host_lab)
    assert copied_bytes(two_host_lab) < WRITTEN_BYTES / 100

    wrong = manifest(two_host_lab, network={"addressRanges": {"cluster": [ELSEWHERE]}})
    assert plan_blockers(two_host_lab, wrong) == [("NoOsdAddress", host) for host in HOSTS]
    assert two_host_lab.orchestrator("run", manifest=wrong).code == 3
    assert "cluster_network" not in {
        option["name"] for option in two_host_lab.ceph("config", "dump")
    }

    subnets = network_ranges(two_host_lab, 4)
    run_until_converged(
        two_host_lab,
        manifest(two_host_lab, network={"addressRanges": {"cluster": subnets["cluster"]}}),
    )
    until_clean(two_host_lab)
    assert networks_of_osds(two_host_lab, "public") == [subnets["public"]] * 2
    assert networks_of_osds(two_host_lab, "cluster") == [subnets["cluster"]] * 2
    assert copied_bytes(two_host_lab) >= WRITTEN_BYTES


def test_osds_use_both_families_and_a_host_that_lacks_one_gets_none(two_host_lab: Site) -> None:
    subnets = network_ranges(two_host_lab, 4, 6)
    path = manifest(two_host_lab, network={"dualStack": True, "addressRanges": subnets})
    address = network.address6(network.second(Lab.at(two_host_lab.folder)), "ceph-2")
    two_host_lab.ssh("ceph-2", f"ip address delete {address}/64 dev eth1")
    assert ("NoOsdAddress", "ceph-2") in plan_blockers(two_host_lab, path)

    two_host_lab.ssh("ceph-2", f"ip address add {address}/64 dev eth1 nodad")
    run_until_converged(two_host_lab, path)
    until_clean(two_host_lab)
    assert networks_of_osds(two_host_lab, "public") == [subnets["public"]] * 2
    assert networks_of_osds(two_host_lab, "cluster") == [subnets["cluster"]] * 2
    assert copied_bytes(two_host_lab) >= WRITTEN_BYTES


def remove_ipv4(site: Site) -> None:
    """Let ssh and the inventory use IPv6, and take the IPv4 addresses from the hosts."""
    lab = Lab.at(site.folder)
    addresses = {host: network.address6(lab, host) for host in HOSTS}
    keys.write_known_hosts(lab, addresses)
    site.inventory.write_text(inventory.text(addresses, "a"))
    names = "".join(f"{address} {host}\n" for host, address in addresses.items())
    (site.folder / "hosts.txt").write_text(f"::1 localhost\n{names}")
    for host in HOSTS:
        left = site.ssh(host, "ip -4 address flush scope global; ip -4 address show scope global")
        assert left == ""


def test_hosts_with_ipv6_alone_need_no_setting_and_serve_everything(two_host_lab: Site) -> None:
    remove_ipv4(two_host_lab)
    subnets = network_ranges(two_host_lab, 6)
    pools = {"metadataPool": TWO_COPIES, "dataPool": TWO_COPIES}
    path = manifest(
        two_host_lab,
        make_manifest("CephObjectStore", "objects", **pools, gateway={"port": 80, "instances": 1}),
        make_manifest("CephObjectStoreUser", "alice", store="objects"),
        make_manifest(
            "CephFilesystem",
            "files",
            metadataPool=TWO_COPIES,
            dataPools=[TWO_COPIES],
            metadataServer={"activeCount": 1},
        ),
        network={"addressRanges": {"cluster": subnets["cluster"]}},
        monitoring={"enabled": True},
        dashboard={"enabled": True, "ssl": False},
    )
    assert_succeeded(two_host_lab.orchestrator("run", "--timeout", "300", manifest=path))
    assert two_host_lab.orchestrator("plan", manifest=path).code == 0
    until_clean(two_host_lab)
    assert networks_of_osds(two_host_lab, "public") == [subnets["public"]] * 2
    assert networks_of_osds(two_host_lab, "cluster") == [subnets["cluster"]] * 2
    assert copied_bytes(two_host_lab) >= WRITTEN_BYTES

    (filesystem,) = two_host_lab.ceph("fs", "dump")["filesystems"]
    assert [mds["state"] for mds in filesystem["mdsmap"]["info"].values()] == ["up:active"]
    credentials = two_host_lab.orchestrator(
        "credentials", "CephObjectStoreUser/alice", "-o", "json", manifest=path
    )
    assert "ListAllMyBucketsResult" in wait_for_page(
        two_host_lab, json.loads(assert_succeeded(credentials))["endpoint"]
    )
    services = eventually(
        lambda: two_host_lab.ceph("mgr", "services"), until=lambda urls: len(urls) == 2, pause=2
    )
    assert "ceph_health_status" in wait_for_page(two_host_lab, f"{services['prometheus']}metrics")
    assert "<html" in wait_for_page(two_host_lab, services["dashboard"])


def wait_for_page(site: Site, url: str) -> str:
    """Wait until the second host gets an answer from an IPv6 address, and return it."""
    assert url.startswith("http://[fd"), url
    read = "import sys, urllib.request as web; print(web.urlopen(sys.argv[1], timeout=20).read())"
    return eventually(
        lambda: site.ssh("ceph-2", f"python3 -c '{read}' '{url}' || true"),
        until=lambda text: len(text) > len("b''\n"),
        pause=2,
    )
