"""The manifests of docs/nfs.md on a host, with the NFS 4 client of libnfs.

`east` is a cluster on one host. Its `run(documents)` applies manifests and must succeed.
`hosts.vanish` cuts a host's power, and `in_filesystem` returns a command that runs Python with
CephFS mounted as `fs`. `plan` exits with 0 if there is nothing to do. The tests run in order.
"""

import copy
import re
from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest

from lab import hosts
from lab.settings import Lab
from tests import guides
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster
from tests.laws.rows.files import in_filesystem
from tests.waiting import eventually

pytestmark = pytest.mark.long

FILESYSTEM = guides.manifests_in_page("filesystems.md")[0]
SMALLEST, TWO_EXPORTS, KERBEROS = guides.manifests_in_page("nfs.md")
UNIT = "ceph-nfs@shares.a"
# Prints the configuration and the state of the NFS server that comes with the packages.
PACKAGED = "cat /etc/ganesha/ganesha.conf; systemctl show -p ActiveState,UnitFileState nfs-ganesha"


class Client:
    """Runs the programs of libnfs on the cluster's host."""

    def __init__(self, cluster: SmallCluster, port: int = 2049) -> None:
        self._cluster, self._port = cluster, port

    def _url(self, path: str) -> str:
        return f"'nfs://{self._cluster.address}{path}?version=4&nfsport={self._port}'"

    def write(self, path: str, text: str) -> str:
        """Write a file, and return what `nfs-cp` has printed, errors included."""
        copying = f"timeout 20 nfs-cp /tmp/nfs-test {self._url(path)}"
        return self._cluster.ssh(f"printf {text} >/tmp/nfs-test; {copying} 2>&1 || true")

    def read(self, path: str) -> str:
        """Return the content of a file, or the error of `nfs-cat`."""
        return self._cluster.ssh(f"timeout 20 nfs-cat {self._url(path)} 2>&1 || true")

    def wait_for(self, path: str, text: str) -> str:
        """Read the file until it contains the text.

        The wait is needed because an NFS server loads changed exports in the background.
        """
        once = f"nfs-cat {self._url(path)} 2>&1 | grep -q {text}"
        self._cluster.ssh(f'timeout 60 sh -c "until {once}; do sleep 0.5; done" || true')
        return self.read(path)


def exported_paths(cluster: SmallCluster, name: str = "shares") -> list[str]:
    """Return the pseudo paths that the NFS cluster `name` exports."""
    return sorted(cluster.ceph("nfs", "export", "ls", name))


def nfs_server_pid(cluster: SmallCluster) -> str:
    """Return the process id of the NFS server. A restart changes it."""
    return cluster.ssh(f"systemctl show --value -p MainPID {UNIT}")


def with_spec_fields(manifest: dict[str, Any], **spec: Any) -> dict[str, Any]:
    """Return a copy of the manifest with these fields of its spec replaced."""
    return copy.deepcopy(manifest) | {"spec": manifest["spec"] | spec}


@pytest.fixture(scope="module")
def nfs_cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """Yield a cluster that exports a filesystem as /files, with the file `greeting` in it."""
    before = east.ssh(PACKAGED)
    east.run([FILESYSTEM, SMALLEST])
    assert east.ssh(PACKAGED) == before
    assert "copied 5 bytes" in Client(east).write("/files/greeting", "hello")
    yield east
    for name in ("CephNFS/shares", "CephFilesystem/files"):  # a test may have deleted the first
        east.orchestrator("delete", name, "--yes")
    east.ssh("ceph osd pool rm .nfs .nfs --yes-i-really-really-mean-it")


def test_exports_change_without_a_restart_and_those_of_ceph_nfs_stay(
    nfs_cluster: SmallCluster,
) -> None:
    client, before = Client(nfs_cluster), nfs_server_pid(nfs_cluster)
    nfs_cluster.ssh("ceph nfs export create cephfs shares /by-hand files")

    done = nfs_cluster.orchestrator("run", documents=[FILESYSTEM, TWO_EXPORTS])

    assert_succeeded(done)
    assert "still empty: directory /teams/reports" in " ".join(done.text.split())
    assert exported_paths(nfs_cluster) == ["/by-hand", "/files", "/reports"]
    assert "copied" in client.write("/by-hand/teams/reports/may", "good")
    assert "NFS4ERR_ACCESS" in client.wait_for("/reports/may", "ACCESS")  # root is squashed
    assert "NFS4ERR_ROFS" in client.write("/reports/june", "bad")
    assert nfs_server_pid(nfs_cluster) == before
    assert nfs_cluster.orchestrator("plan", documents=[FILESYSTEM, TWO_EXPORTS]).code == 0


def test_an_edit_reaches_a_server_that_has_lost_its_watch(nfs_cluster: SmallCluster) -> None:
    nfs_cluster.ssh("ceph osd pause; sleep 60; ceph osd unpause")
    assert nfs_cluster.ssh("rados -p .nfs -N shares listwatchers conf-nfs.shares").strip() == ""
    client = Client(nfs_cluster)
    assert "NFS4ERR_ACCESS" in client.read("/reports/may")
    before = nfs_server_pid(nfs_cluster)

    done = nfs_cluster.orchestrator("run", documents=[FILESYSTEM, TWO_EXPORTS])

    assert_succeeded(done)
    assert "orchestrator restart nfs.shares" in " ".join(done.text.split())
    assert nfs_server_pid(nfs_cluster) == before
    check = ("restart", "nfs.shares", "--check")
    assert "nfs.shares.a" in nfs_cluster.orchestrator(*check).text

    nfs_cluster.run([FILESYSTEM, SMALLEST])

    assert "NFS4ERR_NOENT" in client.wait_for("/reports/may", "NOENT")
    wait_for_greeting(nfs_cluster)
    nfs_cluster.run([FILESYSTEM, TWO_EXPORTS])


def test_an_export_moves_and_another_one_leaves(nfs_cluster: SmallCluster) -> None:
    moved = {"pseudoPath": "/files", "filesystemName": "files", "path": "/teams"}

    nfs_cluster.run([FILESYSTEM, with_spec_fields(SMALLEST, exports=[moved])])

    assert exported_paths(nfs_cluster) == ["/by-hand", "/files"]
    assert Client(nfs_cluster).wait_for("/files/reports/may", "good") == "good"

    nfs_cluster.run(
        [FILESYSTEM, with_spec_fields(SMALLEST, exports=[moved | {"clients": ["192.0.2.7"]}])]
    )

    assert "NFS4ERR_NOENT" in Client(nfs_cluster).wait_for("/files/reports/may", "NFS4ERR")


def test_an_export_of_somebody_else_is_not_changed_or_removed(nfs_cluster: SmallCluster) -> None:
    same = {"pseudoPath": "/by-hand", "filesystemName": "files"}
    other = with_spec_fields(SMALLEST, exports=[same | {"readOnly": True}])

    refused = nfs_cluster.orchestrator("run", documents=[FILESYSTEM, other])
    nfs_cluster.run([FILESYSTEM, with_spec_fields(SMALLEST, exports=[same])])
    nfs_cluster.run([FILESYSTEM, SMALLEST])

    assert "it exists already and was not created here" in " ".join(refused.text.split())
    assert nfs_cluster.ceph("nfs", "export", "info", "shares", "/by-hand")["access_type"] == "RW"


def test_a_second_cephnfs_needs_a_free_port_and_can_have_kerberos(
    nfs_cluster: SmallCluster,
) -> None:
    def run(port: int) -> str:
        """Apply a second CephNFS on this port, and return the output as one line."""
        server = {"active": 1, "port": port, "resources": {"limits": {"memory": "1Gi"}}}
        second = with_spec_fields(KERBEROS, server=server, exports=SMALLEST["spec"]["exports"])
        done = nfs_cluster.orchestrator("run", documents=[FILESYSTEM, SMALLEST, second])
        return " ".join(done.text.split())

    assert "A host can have one server on port 2049" in run(2049)
    assert "another program uses port 22" in run(22)
    assert "security.kerberos.keytabFile" in run(2050)

    assert Client(nfs_cluster, 2050).read("/files/greeting") == "hello"
    assert "NFS_KRB5" in nfs_cluster.ssh("rados -p .nfs -N secure get kerberos -")
    assert "1073741824" in nfs_cluster.ssh("systemctl show -p MemoryMax ceph-nfs@secure.a")
    assert "converged" in run(2051)
    assert ":2051" in nfs_cluster.ssh("ss -Htln")
    assert_succeeded(nfs_cluster.orchestrator("delete", "CephNFS/secure", "--yes"))


def wait_for_greeting(cluster: SmallCluster, path: str = "/files/greeting") -> None:
    """Wait until a client can read the file that the fixture `nfs_cluster` has written."""
    eventually(lambda: Client(cluster).read(path), 200, until=lambda text: text == "hello", pause=2)


def test_a_server_that_dies_at_each_start_is_reported_and_repaired(
    nfs_cluster: SmallCluster,
) -> None:
    nested = {"pseudoPath": "/files/sub", "filesystemName": "files"}
    documents = [
        FILESYSTEM,
        with_spec_fields(SMALLEST, exports=[*SMALLEST["spec"]["exports"], nested]),
    ]
    nfs_cluster.run(documents)
    nfs_cluster.ssh(in_filesystem("fs.rmdir('/sub')", "files"))

    warning = nfs_cluster.orchestrator("plan", documents=documents).text
    nfs_cluster.ssh(
        f"systemctl restart {UNIT} || true"
    )  # it may die before systemd calls it started
    status = nfs_cluster.orchestrator("status", documents=documents).text
    nfs_cluster.run(documents)

    assert "no server could start without the directory /sub" in " ".join(warning.split())
    assert "0 of 1 serving" in status
    wait_for_greeting(nfs_cluster, "/files/sub/greeting")


def test_an_export_that_failed_to_load_is_not_served(nfs_cluster: SmallCluster) -> None:
    nfs_cluster.run([FILESYSTEM, SMALLEST])
    user = nfs_cluster.ceph("nfs", "export", "info", "shares", "/files")["fsal"]["user_id"]
    nfs_cluster.ssh(f"""
        set -e; systemctl stop {UNIT}; key=$(ceph auth get client.{user})
        ceph tell mds.files:0 client evict auth_name={user}  # as its timeout of 5 minutes would
        ceph auth rm client.{user}; systemctl start {UNIT}
        timeout 90 sh -c 'until nfs-ls "nfs://{nfs_cluster.address}/?version=4"; do sleep 1; done'
        echo "$key" | ceph auth import -i -""")
    assert "NFS4ERR_NOENT" in Client(nfs_cluster).read("/files/greeting")

    plan = nfs_cluster.orchestrator("plan", documents=[FILESYSTEM, SMALLEST]).text
    nfs_cluster.run([FILESYSTEM, SMALLEST])

    assert "0 of 1 running servers have loaded it" in " ".join(plan.split())
    wait_for_greeting(nfs_cluster)


def test_a_blocklisted_server_is_not_serving_and_one_run_repairs_it(
    nfs_cluster: SmallCluster,
) -> None:
    documents, client = [FILESYSTEM, SMALLEST], Client(nfs_cluster)
    assert "1 of 1 serving" in nfs_cluster.orchestrator("status", documents=documents).text
    user = nfs_cluster.ceph("nfs", "export", "info", "shares", "/files")["fsal"]["user_id"]
    nfs_cluster.ssh(f"ceph tell mds.files:0 client evict auth_name={user}")
    eventually(lambda: client.read("/files/greeting"), 60, until=lambda text: "NFS4ERR" in text)

    status = nfs_cluster.orchestrator("status", documents=documents).text
    nfs_cluster.run(documents)

    assert "0 of 1 serving" in status
    wait_for_greeting(nfs_cluster)


def test_the_exports_come_back_after_a_power_cut(nfs_cluster: SmallCluster) -> None:
    hosts.vanish(Lab.at(nfs_cluster.site.folder), nfs_cluster.host)
    nfs_cluster.site.lab("start", nfs_cluster.host)

    wait_for_greeting(nfs_cluster)

    assert nfs_cluster.orchestrator("plan", documents=[FILESYSTEM, SMALLEST]).code == 0


def test_one_run_repairs_a_server_that_does_not_try_again(nfs_cluster: SmallCluster) -> None:
    """A server whose export failed to load at boot is repaired by one run.

    The drop-in removes ExecStartPost, to imitate an earlier release's unit, which does not retry.
    """
    nfs_cluster.ssh("ceph nfs export rm shares /by-hand")  # only the first mount is refused
    drop_in = f"/etc/systemd/system/{UNIT.removesuffix('.service')}.service.d/earlier.conf"
    nfs_cluster.ssh(f"printf '[Service]\\nExecStartPost=\\n' > {drop_in}; sync")
    hosts.vanish(Lab.at(nfs_cluster.site.folder), nfs_cluster.host)
    nfs_cluster.site.lab("start", nfs_cluster.host)
    read = partial(Client(nfs_cluster).read, "/files/greeting")
    eventually(read, 200, until=lambda text: "NFS4ERR_NOENT" in text, pause=2)
    nfs_cluster.ssh(f"rm {drop_in}; systemctl daemon-reload")

    nfs_cluster.run([FILESYSTEM, SMALLEST])

    wait_for_greeting(nfs_cluster)
    nfs_cluster.ssh("ceph nfs export create cephfs shares /by-hand files")


def test_the_advice_for_a_removed_filesystem_brings_its_files_back(
    nfs_cluster: SmallCluster,
) -> None:
    nfs_cluster.ssh("for verb in fail rm; do ceph fs $verb files --yes-i-really-mean-it; done")

    plan = nfs_cluster.orchestrator("plan", documents=[FILESYSTEM, SMALLEST]).text
    nfs_cluster.ssh(" && ".join(re.findall(r"`(ceph fs [^`]+)`", " ".join(plan.split()))))
    assert "restart its NFS servers" in " ".join(plan.split())
    nfs_cluster.ssh(f"systemctl restart {UNIT}")
    nfs_cluster.run([FILESYSTEM, SMALLEST])

    wait_for_greeting(nfs_cluster)


def test_the_deletion_of_a_filesystem_names_its_exports(nfs_cluster: SmallCluster) -> None:
    printed = nfs_cluster.orchestrator("delete", "CephFilesystem/files", "--check", "-v").text

    assert "export /by-hand of shares" in " ".join(printed.split())
    assert "would change" in printed
    assert ": changed" not in printed


def test_a_deletion_leaves_only_files_and_exports_of_ceph_nfs(nfs_cluster: SmallCluster) -> None:
    assert_succeeded(nfs_cluster.orchestrator("delete", "CephNFS/shares", "--yes"))

    assert exported_paths(nfs_cluster) == ["/by-hand"]
    assert nfs_cluster.ssh("find /etc/systemd /var/lib/ceph* /etc/ceph -name '*shares*'") == ""
    assert "shares" not in nfs_cluster.ssh("cat /etc/ceph/ceph.conf")
    assert "nfs-ganesha" not in nfs_cluster.ssh("ceph auth ls | grep ^client")
    assert nfs_cluster.ssh("rados -p .nfs -N shares listomapkeys grace") == ""
    # The object `grace` begins with the current epoch and the recovery epoch.
    epochs = nfs_cluster.ssh("rados -p .nfs -N shares get grace - | od -A n -t u8").split()
    assert epochs[1] == "0", "the grace period that the server asked for has ended"
    assert nfs_cluster.ssh("rados -p files-data ls")
    nfs_cluster.ssh("ceph nfs export rm shares /by-hand")


def test_missing_packages_are_installed_and_their_own_server_stays_off(
    nfs_cluster: SmallCluster,
) -> None:
    nfs_cluster.ssh("DEBIAN_FRONTEND=noninteractive apt-get purge --yes 'nfs-ganesha*' rpcbind")
    nfs_cluster.write_inventory(ceph_packages="managed")
    try:
        nfs_cluster.run([FILESYSTEM, SMALLEST])
    finally:
        nfs_cluster.write_inventory()

    states = "systemctl show --value -p ActiveState,UnitFileState nfs-ganesha rpcbind.socket"
    assert set(nfs_cluster.ssh(states).split()) == {"inactive", "disabled"}
    wait_for_greeting(nfs_cluster)
