"""The daemons of docs/mirroring.md in Kubernetes."""

import pytest

from tests import guides
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

RESOURCES = ("cephrbdmirror/images", "cephfilesystemmirror/files")
DEPLOYMENTS = ["rook-ceph-fs-mirror", "rook-ceph-rbd-mirror-a"]
PODS = "app in (rook-ceph-fs-mirror,rook-ceph-rbd-mirror)"


def test_the_daemons_join_ceph_with_rooks_names_and_leave_with_their_resources(
    ceph_site: Site,
) -> None:
    def phases() -> set[str]:
        return {
            resource.get("status", {}).get("phase")
            for resource in ceph_site.get(*RESOURCES)["items"]
        }

    def services() -> set[str]:
        return set(ceph_site.ceph("service", "dump")["services"])

    kubectl_apply(ceph_site, *guides.manifests_in_page("mirroring.md")[:2])
    try:
        wait_until(lambda: phases() == {"Ready"}, 90, "both resources are Ready")
        wait_until(
            lambda: {"rbd-mirror", "cephfs-mirror"} <= services(), 60, "Ceph lists the daemons"
        )
        assert ceph_site.names("deployments", PODS) == DEPLOYMENTS
        assert {f"{name}-keyring" for name in DEPLOYMENTS} <= set(ceph_site.names("secrets"))
    finally:
        ceph_site.kubectl("delete", *RESOURCES, timeout=300)
    wait_until(lambda: not ceph_site.names("deployments", PODS), 60, "the Deployments are gone")
