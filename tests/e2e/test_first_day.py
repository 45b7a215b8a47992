"""`init` and `run` on hosts as people have them, and a client that is older than the cluster.

ceph-1 has firewalld, ceph-2 has ufw, and ceph-3 has needrestart and only Ceph's client.

`Admin` works in the folder that `orchestrator init` writes: `admin("run")` runs a command that must
succeed, and `edit_spec` and `edit` alter the files there.
"""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from lab import guests, images, podman
from lab.settings import SUITES, Lab
from tests.e2e import runtime
from tests.e2e.production.admin import CORE_HOSTS, DEMO_MANIFESTS, Admin
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(1800),
    pytest.mark.skipif(runtime.PODMAN, reason="it is about hosts with packages"),
]

APT = "DEBIAN_FRONTEND=noninteractive apt-get --yes --option=Acquire::Languages=none"
INSTALL = f"{APT} update && {APT} install --no-install-recommends"
SERVERS = (
    "ceph-base ceph-volume ceph-mon ceph-mgr ceph-osd ceph-mds radosgw rbd-mirror cephfs-mirror "
    "nfs-ganesha"
)
PREPARE = {
    "ceph-1": f"{INSTALL} firewalld && systemctl start firewalld",
    "ceph-2": f"{INSTALL} ufw && ufw allow 22/tcp && ufw --force enable",
    # Debian's radosgw stops a unit that it lacks. The purge takes away a folder of ceph-common.
    "ceph-3": "rm /var/lib/dpkg/info/radosgw.prerm && "
    f"{APT} purge {SERVERS} && install -d -o ceph -g ceph -m 3770 /var/log/ceph && "
    f"{INSTALL} needrestart",
}
NEW_CLIENT = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephClient",
    "metadata": {"name": "new", "namespace": "rook-ceph"},
    "spec": {"caps": {"mon": "profile rbd", "osd": "profile rbd pool=images"}},
}


@pytest.fixture(scope="module")
def admin() -> Iterator[Admin]:
    """Yield the admin of a lab whose hosts are set up as PREPARE says, with no cluster yet."""
    with temporary_lab("first-day", "--hosts", "3", "--disks", "1", "--cluster-network") as site:
        with ThreadPoolExecutor(len(PREPARE)) as pool:
            list(pool.map(site.ssh, PREPARE, PREPARE.values()))
        eventually(
            lambda: site.ssh("ceph-1", "firewall-cmd --state 2>&1 || true").strip(),
            120,
            until=lambda state: state == "running",
            pause=1,
        )
        assert site.ssh("ceph-3", "command -v ceph; command -v ceph-mon; true") == "/usr/bin/ceph\n"
        yield Admin(site)


@pytest.fixture(scope="module")
def init_output(admin: Admin) -> str:
    """Build the cluster, and return what `init` has said."""
    hosts = map(admin.address, CORE_HOSTS)
    text = assert_succeeded(admin.init(*hosts, "--firewall=managed", f"--output={admin.folder}"))
    for_labs = DEMO_MANIFESTS["CephCluster"]["spec"]
    admin.edit_spec("cluster", **{key: for_labs[key] for key in ("cephConfig", "healthCheck")})
    admin.edit("manifests/new.yaml", NEW_CLIENT)
    admin("run")
    return text


def on_debian_12(admin: Admin, user: str, folder: Path, script: str) -> CompletedProcess[str]:
    """Run a script on another machine of the lab's network, with the user's credentials."""
    admin(f"credentials CephClient/{user} --file {folder}/ceph.conf")
    return podman.attempt(
        *("run", "--rm", "--pull", "never", "--network", Lab.at(admin.site.folder).id),
        *podman.limits(),
        *("--cap-add=NET_ADMIN,SYS_PTRACE", "--device=/dev/net/tun"),  # for a kernel of its own
        *("--mac-address=02:00:00:00:00:12", "--volume", f"{guests.SETUP.parent}:/lab:ro"),
        *("--volume", f"{folder}/ceph.conf:/etc/ceph/ceph.conf:ro"),
        *("--env", f"CEPH_ARGS=--id={user}", images.ensure(SUITES[16])),
        *("timeout", "600", "sh", "-ec", script),
    )


def test_init_fails_behind_closed_firewalls_and_for_nothing_else(admin: Admin, tmp_path: Path):
    done = admin.init(*map(admin.address, CORE_HOSTS), f"--output={tmp_path}")

    failed = [line for line in done.out.splitlines() if line.startswith("FAILED")]
    assert (done.code, len(failed)) == (EXIT_BLOCKED, 2), done.text
    assert "PortsClosed: ceph-1: firewalld keeps 3300/tcp, 6789/tcp, 6800-7568/tcp" in failed[0]
    assert "PortsClosed: ceph-2: ufw keeps 3300/tcp, 6789/tcp, 6800-7568/tcp" in failed[1]
    assert all("set ceph_firewall: managed" in line for line in failed)


def test_if_init_says_ok_the_run_succeeds(admin: Admin, init_output: str):
    assert "the run opens the firewall of ceph-1, ceph-2" in init_output, init_output
    assert "the hosts also share" in init_output, init_output

    status = admin.site.wait_until_healthy(240)

    assert (len(status["quorum_names"]), status["osdmap"]["num_up_osds"]) == (3, 3)
    assert "PortsClosed" not in admin("plan")


@pytest.mark.usefixtures("init_output")
def test_the_ports_stay_open_after_a_reboot_and_others_stay_closed(admin: Admin):
    needed = {"3300/tcp", "6789/tcp", "6800-7568/tcp"}
    permanent = admin.site.ssh("ceph-1", "firewall-cmd --permanent --list-ports")
    added = admin.site.ssh("ceph-2", "ufw show added").replace(":", "-")

    for rules in (permanent, added):
        ports = {word for word in rules.split() if word.endswith("/tcp")}
        assert ports - {"22/tcp", "9283/tcp"} == needed, rules


@pytest.mark.usefixtures("init_output")
def test_debian_12_stores_data_with_the_first_key(admin: Admin, tmp_path: Path):
    """The key of `app`, the client that `init` writes, has the old type that Ceph 16 can use."""
    script = (
        "rbd --version; rbd import --no-progress /bin/bash images/bash; "
        "rbd export --no-progress images/bash /tmp/back; cmp /tmp/back /bin/bash"
    )

    done = on_debian_12(admin, "app", tmp_path, script)

    assert (done.returncode, "version 16.2." in done.stdout) == (0, True), done.stdout + done.stderr
    assert "# key_type: aes\n" in (tmp_path / "ceph.conf").read_text()


@pytest.mark.usefixtures("init_output")
def test_the_kernel_of_debian_12_maps_an_image_with_the_first_key(admin: Admin, tmp_path: Path):
    in_kernel = (
        "uname -r; rbd --id app map --options noudev images/disk; "
        "dd if=/bin/bash of=/dev/rbd0 bs=1M count=1 oflag=direct; rbd unmap -o noudev /dev/rbd0"
    )
    script = f"rbd create --size 1M images/disk; /lab/old-kernel.sh '{in_kernel}'"
    compare = "rbd export --no-progress images/disk /tmp/back; cmp --bytes 1M /tmp/back /bin/bash"

    done = on_debian_12(admin, "app", tmp_path, script)

    assert (done.returncode, done.stdout[:4]) == (0, "6.1."), done.stdout + done.stderr
    assert on_debian_12(admin, "app", tmp_path, compare).returncode == 0


@pytest.mark.usefixtures("init_output")
def test_credentials_say_why_debian_12_cannot_use_a_key_of_the_new_type(
    admin: Admin, tmp_path: Path
):
    done = on_debian_12(admin, "new", tmp_path, "rbd --version; rbd ls images")

    assert ("version 16.2." in done.stdout, done.returncode != 0) == (True, True)
    assert "# key_needs: Ceph 19.2.6, 20.2.4 or newer" in (tmp_path / "ceph.conf").read_text()


@pytest.mark.usefixtures("init_output")
def test_needrestart_only_lists_a_daemon_whose_program_was_replaced(admin: Admin):
    process = "pgrep -x ceph-mon"
    before = admin.site.ssh("ceph-3", process)

    output = admin.site.ssh(
        "ceph-3",
        "cd /usr/bin && cp -p ceph-mon ceph-mon.new && mv ceph-mon.new ceph-mon && "
        "needrestart -l -r a -u NeedRestart::UI::stdio 2>&1",
    )

    assert "ceph-mon@" in output.partition("being deferred")[2], output
    assert admin.site.ssh("ceph-3", process) == before
