"""The daemons of docs/mirroring.md in Kubernetes."""

import pytest

from tests import guides
from tests.kubernetes.deletion import apply
from tests.kubernetes.site import Site, until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

RESOURCES = ("cephrbdmirror/images", "cephfilesystemmirror/files")
DEPLOYMENTS = ["rook-ceph-fs-mirror", "rook-ceph-rbd-mirror-a"]
PODS = "app in (rook-ceph-fs-mirror,rook-ceph-rbd-mirror)"


def test_the_daemons_join_ceph_with_rooks_names_and_leave_with_their_resources(built: Site) -> None:
    def phases() -> set[str]:
        return {
            resource.get("status", {}).get("phase") for resource in built.get(*RESOURCES)["items"]
        }

    def services() -> set[str]:
        return set(built.ceph("service", "dump")["services"])

    apply(built, *guides.manifests("mirroring.md")[:2])
    try:
        until(lambda: phases() == {"Ready"}, 90, "both resources are Ready")
        until(lambda: {"rbd-mirror", "cephfs-mirror"} <= services(), 60, "Ceph lists the daemons")
        assert built.names("deployments", PODS) == DEPLOYMENTS
        assert {f"{name}-keyring" for name in DEPLOYMENTS} <= set(built.names("secrets"))
    finally:
        built.kubectl("delete", *RESOURCES, timeout=300)
    until(lambda: not built.names("deployments", PODS), 60, "the Deployments are gone")
