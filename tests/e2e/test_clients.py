"""A user with a pool on a real cluster: made, reached with credentials, and deleted."""

from pathlib import Path
from shlex import quote

import pytest

from tests.e2e.site import Site, checked

pytestmark = pytest.mark.usefixtures("built")

OBJECTS = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: images, namespace: rook-ceph}
spec:
  enableRBDStats: true
  replicated: {size: 4, replicasPerFailureDomain: 2, subFailureDomain: osd}
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata:
  name: app
  namespace: rook-ceph
  annotations: {ceph-orchestrator/keyring-hosts: ceph-2}
spec:
  caps: {mon: profile rbd, osd: profile rbd pool=images}
"""
KEYRING = "/etc/ceph/ceph.client.app.keyring"
PLACES = "/var/log /var/lib/ceph-orchestrator /root /tmp"


@pytest.fixture(scope="module")
def manifest(site: Site) -> Path:
    path = site.folder / "clients.yaml"
    path.write_text(site.manifest.read_text() + OBJECTS)
    return path


def test_an_application_gets_a_user_and_its_key_is_left_nowhere_else(
    site: Site, manifest: Path
) -> None:
    checked(site.orchestrator("run", "--output", "plain", manifest=manifest))
    fsid = site.ssh("ceph-1", "ceph fsid")
    assert site.ssh("ceph-2", "ceph --id app fsid") == fsid
    assert site.ssh("ceph-2", f"stat --format %a:%U {KEYRING}").strip() == "600:root"

    def credentials(form: str) -> str:
        name = "CephClient/app"
        return checked(site.orchestrator("credentials", name, "-o", form, manifest=manifest))

    key = site.ssh("ceph-1", "ceph auth get-key client.app").strip()
    conf = "/dev/shm/app.conf"  # noqa: S108 - on a host of the lab
    use = f"cat > {conf}; ceph --conf {conf} --id app fsid; rm {conf}"
    assert site.ssh("ceph-3", f"printf %s {quote(credentials('text'))} | {{ {use}; }}") == fsid
    assert site.ssh("ceph-3", f"{credentials('env')}\nexport CEPH_ARGS; ceph fsid") == fsid

    left = [path for path in site.state.rglob("*") if path.is_file()]
    assert left
    assert not [path for path in left if key.encode() in path.read_bytes()]
    for host in ("ceph-1", "ceph-2"):
        search = f"grep -rlF -- {quote(key)} {PLACES}; journalctl | grep -cF -- {quote(key)}"
        assert site.ssh(host, f"{search}; true").split() == ["0"]


def test_what_left_the_manifest_is_deleted_when_nothing_is_inside(
    site: Site, manifest: Path
) -> None:
    assert "nothing to do" in checked(site.orchestrator("plan", manifest=manifest))
    names = ("CephBlockPool/images", "CephClient/app")
    planned = checked(site.orchestrator("plan"))
    assert all(f"`orchestrator delete {name}`" in planned for name in names)

    assert "choose_firstn" in site.ssh("ceph-1", "ceph osd crush rule dump images")
    listed = "ceph config get mgr mgr/prometheus/rbd_stats_pools"
    assert site.ssh("ceph-1", listed).strip() == "images"

    site.ssh("ceph-1", "rbd create images/disk --size 1M")
    blocked = site.orchestrator("delete", *names, "--yes")
    assert (blocked.code, "it is not empty: 1 images (disk)" in blocked.out) == (3, True)
    assert "images" in site.ceph("osd", "pool", "ls")
    site.ssh("ceph-1", "rbd rm --no-progress images/disk")

    checked(site.orchestrator("delete", *names, "--yes"))
    assert "images" not in site.ceph("osd", "pool", "ls")
    assert site.ssh("ceph-1", listed).strip() == ""
    assert "client.app" not in site.ssh("ceph-1", "ceph auth ls")
    assert site.ssh("ceph-2", f"ls {KEYRING} || echo gone") == "gone\n"
    assert "orchestrator delete" not in checked(site.orchestrator("plan"))
