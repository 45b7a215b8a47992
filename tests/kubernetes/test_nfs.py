"""The manifests of docs/nfs.md in Kubernetes, with the NFS 4 client of libnfs in the toolbox."""

import json
from collections.abc import Iterator

import pytest

from tests import guides
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site, wait_until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

FILESYSTEM = guides.manifests_in_page("filesystems.md")[0]
SMALLEST, _, KERBEROS = guides.manifests_in_page("nfs.md")
KINDS = ("deployments", "services", "configmaps", "secrets")


def until_ready(site: Site, name: str) -> None:
    def is_ready(found: dict) -> bool:
        status, generation = found.get("status", {}), found["metadata"]["generation"]
        return (status.get("phase"), status.get("observedGeneration")) == ("Ready", generation)

    eventually(lambda: site.get("cephnfs", name), 300, until=is_ready, pause=2)


def existing_kinds(site: Site, server: str) -> list[str]:
    """Return those of KINDS of which the NFS server has an object."""
    return [kind for kind in KINDS if any(f"nfs-{server}" in name for name in site.names(kind))]


def nfs_url(site: Site, server: str, path: str) -> str:
    """Return the libnfs URL of a path, at the server's Service."""
    address = site.get("service", f"rook-ceph-nfs-{server}")["spec"]["clusterIP"]
    return f"nfs://{address}{path}?version=4&uid=0&gid=0"  # the toolbox does not run as root


def scale(site: Site, active: int) -> None:
    patch = json.dumps({"spec": {"server": {"active": active}}})
    site.kubectl("patch", "cephnfs", "shares", "--type=merge", "--patch", patch)
    until_ready(site, "shares")


def grace_members(site: Site) -> list[str]:
    """Return the servers in Ganesha's grace database."""
    return site.toolbox("rados", "-p", ".nfs", "-N", "shares", "listomapkeys", "grace").split()


def nfs_session_ids(site: Site) -> set[int]:
    """Return the ids of the MDS sessions that belong to NFS servers."""
    listed = site.ceph("tell", "mds.files:0", "session", "ls")
    return {
        session["id"]
        for session in listed
        if session["client_metadata"]["entity_id"].startswith("nfs.")
    }


def is_in_grace(site: Site) -> bool:
    """Return whether a grace period is running: then the second epoch in `grace` is not 0."""
    epochs = site.toolbox("sh", "-c", "rados -p .nfs -N shares get grace - | od -A n -t u8")
    return epochs.split()[1] != "0"


@pytest.fixture(scope="module")
def nfs_site(ceph_site: Site) -> Iterator[Site]:
    """Yield the cluster with a filesystem and the CephNFS `shares`."""
    kubectl_apply(ceph_site, FILESYSTEM, SMALLEST)
    try:
        until_ready(ceph_site, "shares")
        yield ceph_site
    finally:
        ceph_site.kubectl("delete", "cephnfs", "--all", timeout=300)
        ceph_site.kubectl("delete", "cephfilesystem", "files", timeout=300)
        ceph_site.toolbox(
            "ceph", "osd", "pool", "rm", ".nfs", ".nfs", "--yes-i-really-really-mean-it"
        )
    ceph_site.wait_until_healthy()


def test_a_client_writes_and_reads_a_file_through_the_service(nfs_site: Site) -> None:
    file = nfs_url(nfs_site, "shares-a", "/files/greeting")
    writing = f"printf hello >/tmp/greeting; until nfs-cp /tmp/greeting '{file}'; do sleep 1; done"

    nfs_site.toolbox("timeout", "110", "sh", "-c", writing)  # a new server has a short grace period

    assert nfs_site.toolbox("nfs-cat", file) == "hello"
    assert existing_kinds(nfs_site, "shares-a") == list(KINDS)
    (pod,) = nfs_site.get("pods", "--selector", "ceph_nfs=shares")["items"]
    log = nfs_site.kubectl("logs", pod["metadata"]["name"], "--container=nfs-ganesha")
    assert "Reread exports complete" in log
    nfs_site.toolbox("ceph", "nfs", "export", "create", "cephfs", "shares", "/by-hand", "files")
    assert sorted(nfs_site.ceph("nfs", "export", "ls", "shares")) == ["/by-hand", "/files"]


def test_a_second_server_comes_and_goes(nfs_site: Site) -> None:
    first_sessions = nfs_session_ids(nfs_site)
    scale(nfs_site, 2)

    wait_until(lambda: not is_in_grace(nfs_site), 120, "the grace period has ended")
    assert (
        nfs_site.toolbox("nfs-cat", nfs_url(nfs_site, "shares-b", "/by-hand/greeting")) == "hello"
    )
    assert set() < first_sessions < nfs_session_ids(nfs_site)

    scale(nfs_site, 1)

    assert existing_kinds(nfs_site, "shares-b") == []
    assert grace_members(nfs_site) == ["shares.a"]
    assert not is_in_grace(nfs_site)
    assert nfs_session_ids(nfs_site) == first_sessions


def test_a_server_gets_the_files_for_kerberos(nfs_site: Site) -> None:
    def named(kind: str, name: str, **content: dict[str, str]) -> dict:
        metadata = {"name": name, "namespace": "rook-ceph"}
        return {"apiVersion": "v1", "kind": kind, "metadata": metadata, **content}

    realm = named("ConfigMap", "krb5-conf", data={"realm": "[libdefaults]\n"})
    kubectl_apply(
        nfs_site, realm, named("Secret", "keytab", stringData={"krb5.keytab": "empty"}), KERBEROS
    )
    try:
        until_ready(nfs_site, "secure")
        files = ("krb5.conf", "krb5.conf.rook/realm", "idmapd.conf", "krb5.keytab", "hostname")
        inside = ("exec", "deployment/rook-ceph-nfs-secure-a", "--container=nfs-ganesha", "--")
        text = nfs_site.kubectl(*inside, "cat", *(f"/etc/{file}" for file in files))
    finally:
        nfs_site.kubectl("delete", "configmap/krb5-conf", "secret/keytab")

    assert text.endswith("[libdefaults]\n[General]\nDomain = example.com\nemptyrook-ceph-secure\n")
    assert "kerberos" in nfs_site.toolbox("rados", "-p", ".nfs", "-N", "secure", "ls")


def test_a_deletion_leaves_the_exports_of_ceph_nfs(nfs_site: Site) -> None:
    (pod,) = nfs_site.get("pods", "--selector", "ceph_nfs=shares")["items"]
    assert [container["restartCount"] for container in pod["status"]["containerStatuses"]] == [0, 0]

    nfs_site.kubectl("delete", "cephnfs", "shares", timeout=300)

    assert existing_kinds(nfs_site, "shares-a") == []
    assert nfs_site.ceph("nfs", "export", "ls", "shares") == ["/by-hand"]
    nfs_site.toolbox("ceph", "nfs", "export", "rm", "shares", "/by-hand")
