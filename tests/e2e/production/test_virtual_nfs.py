"""One address for NFS. The kernel's client holds a lock, and writes through every failover."""

import json
import shlex
import time

import pytest

from tests.e2e.production.admin import EDGE
from tests.e2e.site import thrown_away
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


@pytest.fixture(scope="module")
def address(admin, shares):
    admin.ask("nfs", virtual_address=admin.free_address(101))
    admin("run")
    assert json.loads(admin("credentials CephNFS/files -o json"))["server"].endswith(".101")
    return admin.free_address(101)


@pytest.fixture(scope="module")
def goes_on(address):
    with thrown_away("nfs-client", "--own-kernel", "--hosts", "1", "--disks", "0") as client:

        def count():
            said = "systemctl -q is-active writer && cat /run/count || journalctl -o cat -u writer"
            return int(client.ssh("ceph-1", said))

        def check():
            began, before = time.monotonic(), count()
            eventually(lambda: count() > before + 2, 280, pause=2)
            print(f"writes go on after {time.monotonic() - began:.0f} s")  # noqa: T201
            read = "dd if=/mnt/lines iflag=direct bs=1M status=none && mktemp -p /mnt"
            assert client.ssh("ceph-1", read).split()[:before] == [
                str(n + 1) for n in range(before)
            ]

        client.ssh(
            "ceph-1", f"mount -t nfs -o nfsvers=4.1 {address}:/files /mnt && echo 0 >/run/count"
        )
        client.ssh("ceph-1", f"systemd-run -u writer python3 -c {shlex.quote(WRITER)}")
        check()
        yield check


def test_a_client_goes_on_after_a_power_cut(admin, address, goes_on):
    admin.site.lab("kill", lost := admin.holder(address))
    try:
        goes_on()
    finally:
        admin.site.lab("start", lost)
    admin("run")
    assert admin.holder(address) != lost


def test_a_client_goes_on_after_a_restart(admin, goes_on):
    admin("restart nfs.files")
    goes_on()


def test_a_client_goes_on_after_both_hosts_had_the_address(admin, address, goes_on):
    for host, other in (EDGE, EDGE[::-1]):
        admin.site.ssh(
            host, f"ip neighbour replace {admin.address(other)} dev eth0 lladdr 2:0:0:0:0:1"
        )
    try:
        for host in EDGE:
            eventually(lambda h=host: admin.site.ssh(h, "pgrep -f '[a]ctive.conf' || true"), 60)
        time.sleep(10)
    finally:
        for host in EDGE:
            admin.site.ssh(host, "ip neighbour flush dev eth0 nud permanent")
    time.sleep(3)
    goes_on()
    assert admin.holder(address)


def test_all_servers_serve_again_without_the_annotation(admin, address):
    admin.ask("nfs", virtual_address=None)
    admin("run")
    for host in EDGE:
        assert address not in admin.site.ssh(host, "ip address")
        ask = f"timeout 30 nfs-ls 'nfs://{admin.address(host)}/files?version=4' || true"
        eventually(lambda ask=ask: "lines" in admin.site.ssh("ceph-1", ask), 200, pause=2)
