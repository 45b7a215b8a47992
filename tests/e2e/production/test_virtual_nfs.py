"""One address for NFS. The kernel's client holds a lock, and writes through every failover.

`admin("ARGS")` runs `orchestrator ARGS`. `admin.holder` returns the one that has the address.
"""

import json
import shlex
import time
from functools import partial

import pytest

from tests.e2e.production.admin import EDGE_HOSTS
from tests.e2e.site import temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long
# After a lost lock, the kernel refuses each write.
WRITER = """
import fcntl, itertools, os, pathlib, time
file = os.open("/mnt/lines", os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_SYNC)
fcntl.lockf(file, fcntl.LOCK_EX)
for count in itertools.count(1):
    os.write(file, f"{count}\\n".encode())
    pathlib.Path("/run/next").write_text(str(count))
    os.replace("/run/next", "/run/count")
    time.sleep(0.3)
"""


def hosts_with_sessions(admin):
    """Return the hosts whose NFS server has a session with the MDS."""
    sessions = json.loads(admin.site.ssh("ceph-1", "ceph tell mds.files:0 session ls 2>/dev/null"))
    clients = (session["client_metadata"] for session in sessions)
    return sorted(
        metadata["hostname"] for metadata in clients if metadata["entity_id"].startswith("nfs.")
    )


@pytest.fixture(scope="module")
def address(admin, shares):
    """Give the NFS servers a virtual address, and return it."""
    admin.annotate("nfs", virtual_address=admin.free_address(101))
    admin("run")
    assert hosts_with_sessions(admin) == [admin.holder(admin.free_address(101))]
    assert json.loads(admin("credentials CephNFS/files -o json"))["server"].endswith(".101")
    return admin.free_address(101)


@pytest.fixture(scope="module")
def client(address):
    """Mount the export in a second lab and start `WRITER`. Yield a shell of that host."""
    with temporary_lab("nfs-client", "--own-kernel", "--hosts", "1", "--disks", "0") as lab:
        shell = partial(lab.ssh, "ceph-1")
        shell(f"mount -t nfs -o nfsvers=4.1 {address}:/files /mnt && echo 0 >/run/count")
        shell(f"systemd-run -u writer python3 -c {shlex.quote(WRITER)}")
        assert_writes_go_on(shell)
        yield shell


def assert_writes_go_on(client):
    def count():
        return int(client("systemctl status writer >&2 && cat /run/count"))

    began, before = time.monotonic(), count()
    eventually(lambda: count() > before + 2, 280, pause=2)
    print(f"writes go on after {time.monotonic() - began:.0f} s")  # noqa: T201
    assert_nothing_is_lost(client)


def assert_nothing_is_lost(client):
    count = int(client("cat /run/count"))
    lines = client("dd if=/mnt/lines iflag=direct bs=1M status=none && mktemp -p /mnt").split()
    assert lines[:count] == [str(number + 1) for number in range(count)]


def test_a_client_goes_on_after_a_power_cut(admin, address, client):
    admin.site.lab("kill", lost := admin.holder(address))
    try:
        assert_writes_go_on(client)
    finally:
        admin.site.lab("start", lost)
    admin("run")
    assert admin.holder(address) != lost


def test_a_client_goes_on_after_a_restart(admin, client):
    admin("restart nfs.files")
    assert_writes_go_on(client)


def test_the_mount_works_after_both_hosts_had_the_address(admin, address, client):
    # Wrong MAC addresses cut the two hosts off from each other, so both take the address.
    for host, other in (EDGE_HOSTS, EDGE_HOSTS[::-1]):
        admin.site.ssh(
            host, f"ip neighbour replace {admin.address(other)} dev eth0 lladdr 2:0:0:0:0:1"
        )
    try:
        for host in EDGE_HOSTS:
            eventually(lambda h=host: admin.site.ssh(h, "pgrep -f '[a]ctive.conf' || true"), 60)
        time.sleep(10)
    finally:
        for host in EDGE_HOSTS:
            admin.site.ssh(host, "ip neighbour flush dev eth0 nud permanent")
    time.sleep(3)
    assert_nothing_is_lost(client)  # a request to the server that was shut out may have failed
    assert admin.holder(address)


def test_all_servers_serve_again_without_the_annotation(admin, address):
    admin.annotate("nfs", virtual_address=None)
    admin("run")
    assert hosts_with_sessions(admin) == list(EDGE_HOSTS)
    for host in EDGE_HOSTS:
        assert address not in admin.site.ssh(host, "ip address")
        ask = f"timeout 30 nfs-ls 'nfs://{admin.address(host)}/files?version=4' || true"
        eventually(lambda ask=ask: "lines" in admin.site.ssh("ceph-1", ask), 200, pause=2)


def test_a_file_of_a_removed_server_is_read_at_once(admin, address):
    stays, goes = (f"'nfs://{admin.address(host)}/files/last?version=4'" for host in EDGE_HOSTS)
    write = f"echo hello >/tmp/last; nfs-cp /tmp/last {goes} && echo written || true"
    eventually(lambda: "written" in admin.site.ssh("ceph-1", write), pause=2)  # the grace period
    admin.edit_spec("nfs", server={"active": 1})
    try:
        admin("run")
        assert hosts_with_sessions(admin) == [EDGE_HOSTS[0]]
        read = f"timeout 30 nfs-cat {stays} || true"
        eventually(lambda: "hello" in admin.site.ssh("ceph-1", read), 60, pause=2)
    finally:  # the tests of the alerts share the lab, and count on two servers
        admin.edit_spec("nfs", server={"active": 2})
        admin("run")
