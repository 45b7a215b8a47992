"""Mons grow to five and shrink to three, and their messenger changes with the encryption."""

import json
from collections.abc import Iterator

import pytest
import yaml

from tests.e2e.mons import (
    host_by_mon,
    mon_addresses,
    run_until_converged,
    wait_for_quorum,
    write_manifest,
)
from tests.e2e.site import Site, assert_succeeded, temporary_lab

pytestmark = pytest.mark.long

HOSTS = 5
BOTH_MESSENGERS = {"v1", "v2"}
SECURE = {"requireMsgr2": True, "encryption": {"enabled": True}}
OPTIONS = ("ms_client_mode", "ms_cluster_mode", "ms_service_mode", "rbd_default_map_options")


@pytest.fixture(scope="module")
def five_host_site() -> Iterator[Site]:
    """Yield a lab of five hosts with IPv4 and IPv6, running one mon, one mgr and one OSD."""
    with temporary_lab("messengers", "--hosts", str(HOSTS), "--disks", "1", "--ipv6") as site:
        assert_succeeded(site.orchestrator("run", manifest=write_manifest(site, 1)))
        yield site


def test_mons_grow_one_at_a_time_with_a_quorum_after_each(five_host_site: Site) -> None:
    path, before = write_manifest(five_host_site, HOSTS), five_host_site.runs()
    done = five_host_site.orchestrator("run", "--output", "json", manifest=path)
    assert_succeeded(done)
    events = [json.loads(line) for line in done.out.splitlines()]
    created = [event["subject"] for event in events if event.get("action") == "create"]
    assert [name for name in created if "mon." in name] == ["mon.b", "mon.c", "mon.d", "mon.e"]
    assert (
        sum(name.endswith("-mon") for name in set(five_host_site.runs()) - set(before)) >= HOSTS - 1
    )
    assert host_by_mon(five_host_site) == dict(
        zip("abcde", [f"ceph-{n}" for n in range(1, 6)], strict=True)
    )
    assert five_host_site.orchestrator("plan", manifest=path).code == 0


def test_surplus_mons_leave_the_map_and_their_stores_are_put_aside(five_host_site: Site) -> None:
    path = write_manifest(five_host_site, 3)
    run_until_converged(five_host_site, path)
    assert sorted(mon_addresses(five_host_site)) == ["a", "b", "c"]
    for host, name in (("ceph-4", "d"), ("ceph-5", "e")):
        left = five_host_site.ssh(
            host, "ls -d /var/lib/ceph/mon/removed-*; systemctl is-active ceph-mon@* || true"
        )
        assert f"removed-ceph-{name}-" in left
        assert "\nactive" not in left


def test_encryption_removes_the_old_messenger(five_host_site: Site) -> None:
    run_until_converged(five_host_site, write_manifest(five_host_site, 3, connections=SECURE))
    assert {kind for addrs in mon_addresses(five_host_site).values() for kind in addrs} == {"v2"}
    assert five_host_site.ssh("ceph-1", "ss -Hltn sport = :6789").strip() == ""
    assert [global_option(five_host_site, name) for name in OPTIONS] == ["secure"] * 3 + [
        "ms_mode=secure"
    ]


def test_without_encryption_the_old_messenger_comes_back_though_a_peer_keeps_a_mon_out(
    five_host_site: Site,
) -> None:
    """The mons must get msgr1 back, even if a peer keeps one mon out of the quorum.

    Routing rules simulate such a peer. The rules are removed when the peer restarts.
    """
    address = cut_off_from_its_peers(five_host_site)
    wait_for_quorum(five_host_site, ["a", "c"])
    five_host_site.ssh("ceph-1", f"ceph mon set-addrs b [v2:[{address}]:3300,v1:[{address}]:6789]")
    started = mon_start_time(five_host_site, "ceph-3", "c")
    path = write_manifest(five_host_site, 3)

    done = five_host_site.orchestrator("run", "--output", "json", manifest=path)

    assert_succeeded(done)
    events = [json.loads(line) for line in done.out.splitlines()]
    restarts = [event for event in events if event.get("action") == "restart"]
    # Other mons may also be kept out of the quorum when they get their old addresses back.
    for_b = {event["subject"] for event in restarts if "mon.b is kept out" in event["reason"]}
    assert for_b == {"mon.c"}, f"the leader comes last, and was not needed: {restarts}"
    assert mon_start_time(five_host_site, "ceph-3", "c") > started
    assert all(set(addrs) == BOTH_MESSENGERS for addrs in mon_addresses(five_host_site).values())
    assert [global_option(five_host_site, name) for name in OPTIONS] == [""] * 4
    assert five_host_site.orchestrator("plan", manifest=path).code == 0


def cut_off_from_its_peers(site: Site) -> str:
    """Block the answers of mon.b until mon.c restarts. Return the address of mon.b."""
    addresses = {
        name: addrs["v2"].rpartition(":")[0].strip("[]")
        for name, addrs in mon_addresses(site).items()
    }
    plain = yaml.safe_load(site.inventory.read_text())["all"]["hosts"]["ceph-2"]["ansible_host"]
    site.ssh("ceph-2", DEAF.format(**addresses))
    site.ssh("ceph-3", CALL.format(address=plain))
    return addresses["b"]


# Only processes of the user ceph are cut off. The host itself can still connect, as it can when a
# real peer stops answering.
DEAF = """\
cat > /run/deaf.py <<'END'
import socket, subprocess, sys
called = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
called.bind(("", 9999))
called.recv(1)
for peer in ("{a}", "{c}"):
    rule = "ip -6 rule del uidrange " + sys.argv[1] + " blackhole to "
    subprocess.run(rule + peer + "/128", shell=True)
END
user=$(ps -o uid= -C ceph-mon | tr -d ' ')  # in a container, it is not the host's user ceph
systemd-run --quiet python3 /run/deaf.py $user-$user
for peer in {a} {c}; do ip -6 rule add uidrange $user-$user to $peer/128 blackhole; done
"""
# When mon.c starts again, it sends a datagram, on which the script of DEAF removes the rules.
CALL = """\
cat > /run/call.py <<'END'
import socket
socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b"x", ("{address}", 9999))
END
mkdir -p /run/systemd/system/ceph-mon@c.service.d
printf '[Service]\\nExecStartPre=+/usr/bin/python3 /run/call.py\\n' \
  > /run/systemd/system/ceph-mon@c.service.d/call.conf
systemctl daemon-reload
"""


def mon_start_time(site: Site, host: str, name: str) -> int:
    """Return the start time of a mon's process, by the kernel's clock."""
    query = f"systemctl show -P ExecMainStartTimestampMonotonic ceph-mon@{name}"
    return int(site.ssh(host, query))


def global_option(site: Site, name: str) -> str:
    """Return the value of a global option in the mons' store. Empty if it isn't set."""
    options = {entry["name"]: entry["value"] for entry in site.ceph("config", "dump")}
    return str(options.get(name, ""))


def test_a_mon_moves_off_a_host_that_leaves_the_group_and_gets_a_new_id(
    five_host_site: Site,
) -> None:
    inventory = yaml.safe_load(five_host_site.inventory.read_text())
    del inventory["all"]["children"]["mons"]["hosts"]["ceph-2"]
    five_host_site.inventory.write_text(yaml.safe_dump(inventory))
    path = write_manifest(five_host_site, 3)
    planned = five_host_site.orchestrator("plan", "-o", "json", manifest=path)
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    moves = [
        (change["action"], change["subject"]) for change in changes if "mon." in change["subject"]
    ]
    assert moves[:2] == [("create", "mon.f"), ("remove", "mon.b")]
    run_until_converged(five_host_site, path)
    assert host_by_mon(five_host_site) == {"a": "ceph-1", "c": "ceph-3", "f": "ceph-4"}
