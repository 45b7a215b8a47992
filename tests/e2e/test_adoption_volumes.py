"""A cluster made by hand, with an OSD on LVM, is adopted and given back as the guide says.

`clusters` builds the cluster without the orchestrator, and lists its configuration files and
processes. `guide` runs the commands of docs/from-ceph-ansible.md.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

import pytest
import yaml

from tests.applications import witness
from tests.e2e.foreign import clusters, guide
from tests.e2e.site import Site, temporary_lab

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def vm_site() -> Iterator[Site]:
    """Yield a lab with a cluster on one VM. Its manifest is the file that `adopt` will write."""
    with temporary_lab("adoption-lvm", "--own-kernel", "--hosts", "1", ceph="18") as lab:
        clusters.build_first_host(lab, "conf_by_hand", "lvm_osd")
        yield replace(lab, manifest=lab.folder / "adopted" / "cluster.yaml")


@pytest.mark.timeout(1800)
def test_an_osd_on_lvm_starts_after_the_adoption_and_after_the_release(vm_site: Site) -> None:
    files, processes = clusters.list_ceph_files(vm_site), clusters.list_ceph_processes(vm_site)
    crush = vm_site.ceph("osd", "crush", "dump")
    with witness.verified_writes(partial(vm_site.ssh, "ceph-1"), clusters.POOL):
        guide.adopt(vm_site)
    (node,) = next(yaml.safe_load_all(vm_site.manifest.read_text()))["spec"]["storage"]["nodes"]
    assert [device["name"] for device in node["devices"]] == ["/dev/disk/by-id/lab-disk-a"]
    assert clusters.list_ceph_processes(vm_site) == processes

    with clusters.expecting_osd_restarts(vm_site):
        clusters.reboot(vm_site, "ceph-1")
    with witness.verified_writes(partial(vm_site.ssh, "ceph-1"), clusters.POOL):
        guide.release(vm_site)
    with clusters.expecting_osd_restarts(vm_site):
        clusters.reboot(vm_site, "ceph-1")
    assert clusters.list_ceph_files(vm_site) == files
    assert vm_site.ceph("osd", "crush", "dump") == crush
