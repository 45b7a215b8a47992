"""One address for the gateways of an object store.

`admin("ARGS")` runs `orchestrator ARGS`, which must succeed. With `admin.try_command` it may fail.
`admin.free_address(100)` is the virtual address. `admin.holder` returns the host that has it.
"""

import json
import re
import shlex
import ssl
from itertools import pairwise

import pytest

from tests import pem
from tests.applications.s3_writer import background_writes
from tests.e2e.production.admin import EDGE_HOSTS
from tests.e2e.site import EXIT_BLOCKED


@pytest.fixture(scope="module")
def s3_login(admin, store):
    """Give the store its virtual address. Return the endpoint and keys of the user alice."""
    admin.annotate("store", virtual_address=admin.free_address(100))
    admin("run")
    return json.loads(admin("credentials CephObjectStoreUser/alice -o json"))


def test_no_request_fails_while_gateways_take_a_renewed_certificate(admin, s3_login):
    assert s3_login["endpoint"] == f"http://{admin.free_address(100)}:80"
    admin.provide_secret("s3", renewed := pem.make_tls_secret(60))
    with background_writes(s3_login) as (_, errors):
        admin("run")
    assert errors == []
    for place in (
        (admin.free_address(100), 443),
        *((admin.address(host), 8443) for host in EDGE_HOSTS),
    ):
        assert ssl.get_server_certificate(place) == renewed["tls.crt"]
    ask = "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | openssl s_client -quiet"
    assert "ListAllMyBuckets" in admin.site.ssh(
        "ceph-1", f"{ask} {admin.free_address(100)}:443 || true"
    )


@pytest.mark.long
def test_a_bad_certificate_restarts_nothing(admin, s3_login):
    good = {key: (admin.folder / f"s3.{key}").read_text() for key in ("tls.crt", "tls.key")}
    unfit = {**good, "tls.crt": pem.make_tls_secret(9)["tls.crt"]}
    for secret, words in ((pem.make_tls_secret(-1), "expired at"), (unfit, "does not fit")):
        admin.provide_secret("s3", secret)
        done = admin.try_command("run")
        assert (done.code, words in done.err) == (EXIT_BLOCKED, True), done.text
    status = admin("status")  # it has the date of the certificate that is still served
    assert re.search(r"s3: (59|60) days left", status), status
    assert "does not fit" in status
    (admin.folder / "s3.tls.crt").unlink()
    assert "its key tls.crt has a lookup that fails" in admin.try_command("plan").text
    assert "rgw.objects.a" in admin.daemons()
    admin.provide_secret("s3", good)
    assert "rgw." not in admin("run")


@pytest.mark.long
def test_no_request_fails_while_another_program_has_the_new_port(admin, s3_login):
    admin.edit_spec("store", gateway={"port": 22})  # sshd has it
    with background_writes(s3_login) as (_, errors):
        refused = admin.try_command("run --timeout 0")
    admin.edit_spec("store", gateway={"port": 8080})
    assert (refused.code, "PortInUse" in refused.text, errors) == (EXIT_BLOCKED, True, [])
    assert "haproxy" not in admin("run")


@pytest.mark.long
def test_no_request_fails_while_the_gateways_change_their_port(admin, s3_login):
    for port in (8081, 8080):
        admin.edit_spec("store", gateway={"port": port})
        with background_writes(s3_login) as (_, errors):
            output = admin("run")
        assert (errors, "not confirmed" in output) == ([], False), output


@pytest.mark.long
def test_no_request_fails_in_a_restart(admin, s3_login):
    with background_writes(s3_login) as (_, errors):
        admin("restart rgw.objects")
    assert errors == []


@pytest.mark.long
def test_the_address_of_another_machine_is_refused(admin, s3_login):
    admin.annotate("store", virtual_address=admin.free_address(1))  # the lab's bridge
    with background_writes(s3_login) as (_, errors):
        assert "another machine has" in admin.try_command("run").text
    admin.annotate("store", virtual_address=admin.free_address(100))
    admin("run")
    assert errors == []


# It advertises a higher priority than ours for three seconds, as another VRRP router would.
OTHER_ROUTER = """
import socket, struct, sys, time
own, holder, address = map(socket.inet_aton, sys.argv[1:])
def advert(checksum):
    return struct.pack("!BBBBHH4s", 0x31, address[3], 200, 1, 50, checksum, address)
total = sum(struct.unpack("!12H", own + holder + struct.pack("!HH", 112, 12) + advert(0)))
link = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)
link.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, 255)
link.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 255)
link.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, own)
for _ in range(15):
    link.sendto(advert(0xFFFF - total % 0xFFFF), (sys.argv[2], 0))
    time.sleep(0.2)
"""


def gives_way(admin, holder, sender, target):
    """Return whether the holder gives the address up for the sender's advertisements."""
    log = "journalctl -u 'ceph-orchestrator-keepalived.*' | grep -c 'Entering BACKUP' || true"
    before = admin.site.ssh(holder, log)
    words = ["python3", "-c", OTHER_ROUTER, admin.address(sender), target, admin.free_address(100)]
    admin.site.ssh(sender, shlex.join(words))
    return admin.site.ssh(holder, log) != before


@pytest.mark.long
def test_only_a_peer_can_take_the_address_away(admin, s3_login):
    holder = admin.holder(admin.free_address(100))
    (peer,) = set(EDGE_HOSTS) - {holder}
    assert not gives_way(admin, holder, "ceph-1", admin.address(holder))
    assert gives_way(admin, holder, peer, admin.address(holder))

    admin.annotate("store", virtual_hosts=holder)
    admin("run")
    with background_writes(s3_login) as (_, errors):
        for target in (admin.address(holder), "224.0.0.18"):
            assert not gives_way(admin, holder, "ceph-1", target)
    admin.annotate("store", virtual_hosts="")
    admin("run")
    assert errors == []


@pytest.mark.long
def test_s3_goes_on_after_a_power_cut(admin, s3_login):
    lost = admin.holder(admin.free_address(100))
    with background_writes(s3_login, timeout_seconds=1.5) as (times, _):
        admin.site.lab("kill", lost)
    print(f"longest pause: {max(b - a for a, b in pairwise(times)):.1f} s")  # noqa: T201
    assert admin.try_command("run --timeout 0").code == EXIT_BLOCKED
    admin.site.lab("start", lost)
    admin("run")
    assert admin.holder(admin.free_address(100)) != lost


@pytest.mark.long
def test_the_address_follows_gateways_that_go_and_come(admin, s3_login):
    for count in (1, 2):
        admin.edit_spec("store", gateway={"instances": count})
        admin("run")
        proxies = [admin.site.ssh(host, "pgrep haproxy || true") for host in EDGE_HOSTS]
        with background_writes(s3_login) as (_, errors):
            assert sum(map(bool, proxies)) == count
        assert errors == []


@pytest.mark.long
def test_a_host_without_a_gateway_has_the_address(admin, s3_login):
    admin.annotate("store", virtual_hosts="ceph-1")
    admin("run")
    assert f"{admin.free_address(100)}/" in admin.site.ssh("ceph-1", "ip -brief address")
    with background_writes(s3_login) as (_, errors):
        admin("restart rgw.objects")
    admin.annotate("store", virtual_hosts="")
    admin("run")
    assert (errors, admin.holder(admin.free_address(100)) in EDGE_HOSTS) == ([], True)


@pytest.mark.long
def test_the_programs_of_the_address_are_listed_with_their_logs(admin, s3_login):
    admin.annotate("cluster", orch_backend="true")
    admin("run")
    name = f"keepalived.rgw.objects.{admin.holder(admin.free_address(100))}"
    row = admin.daemons()[name]
    assert (row["detail"], row["memory_bytes"] > 0) == (f"has {admin.free_address(100)}", True)
    assert "MASTER" in admin(f"logs {name}")
    assert "systemctl restart" in admin.try_command(f"restart {name}").err
    assert name in admin.site.ssh("ceph-1", "ceph orch ps")
    assert "ingress.rgw.objects" in admin.site.ssh("ceph-1", "ceph orch ls")
    assert admin.site.ceph("orch ls ingress")[0]["status"]["running"] == 4


@pytest.mark.long
def test_adopt_keeps_https_and_the_address(admin, s3_login, tmp_path):
    admin(f"adopt -i inventory.yml -o {tmp_path}")
    assert admin.free_address(100) in (tmp_path / "cluster.yaml").read_text()
    plan = json.loads(
        admin.try_command(f"plan -i inventory.yml -f {tmp_path}/cluster.yaml -o json").out
    )
    changes = [change for step in plan["steps"] for change in step["changes"]]
    assert [change for change in changes if change["action"] in {"remove", "restart"}] == []
