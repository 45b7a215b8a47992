"""Hosts whose ceph.conf is a link to one file, as on Proxmox, are refused and left alone.

A finished command has `code`, `out`, `err`, and both outputs as `text`. `lab.runs()` lists the
playbook runs so far; each name ends with that of its playbook.
"""

import pytest

from lab import hosts
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab

pytestmark = pytest.mark.long

HOSTS = ("ceph-1", "ceph-2", "ceph-3")


@pytest.fixture(scope="module")
def lab():
    with temporary_lab("shared-conf", "--disks", "0") as site:
        yield site


@pytest.mark.parametrize(
    ("target", "words"),
    [(f"{hosts.INSIDE}/containers.conf", "of them"), ("/etc/pve/ceph.conf", "nodes of Proxmox")],
)
def test_run_and_adopt_refuse_and_what_they_name_works(lab, tmp_path, target, words):
    """`run` and `adopt` refuse, `status` and `devices` still work, and only facts are gathered."""
    for host in HOSTS:
        lab.ssh(host, "mkdir -p /etc/pve; touch /etc/pve/ceph.conf")
        lab.ssh(host, f"ln -sf {target} /etc/ceph/ceph.conf")
    refusal = f"SharedConf: {', '.join(HOSTS)}: /etc/ceph/ceph.conf is one file for all {words}"
    adopt = ("adopt", "-i", str(lab.inventory), "-o", str(tmp_path / "adopted"))
    for done in (lab.orchestrator("run"), lab.cli(*adopt)):
        assert (done.code, refusal in " ".join(done.text.split())) == (EXIT_BLOCKED, True), (
            done.text
        )
    assert_succeeded(lab.orchestrator("status"))
    assert_succeeded(lab.orchestrator("devices"))
    assert {name.rpartition("-")[2] for name in lab.runs()} == {"facts"}
    assert list(tmp_path.iterdir()) == []
