"""Pools, a filesystem and an object store on hosts: created, used by applications, and deleted.

The tests follow each other, and the last one deletes all resources.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `use` has the clients and the manifests of the resources. The orchestrator
exits with 1 if it has failed, 2 for invalid or unconfirmed input, and 3 if it is blocked.
"""

import json
from functools import partial
from pathlib import Path
from shlex import quote

import pytest

from tests.applications import use
from tests.e2e import mds_ranks
from tests.e2e.gateways import PEM, TwoGateways
from tests.e2e.site import Site, assert_succeeded
from tests.waiting import eventually

pytestmark = pytest.mark.usefixtures("initial_run", "manifest")

PAIRS = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: pairs, namespace: rook-ceph}
spec:
  replicated: {size: 4, replicasPerFailureDomain: 2, subFailureDomain: osd}
  parameters: {pg_num: "1", pg_autoscale_mode: "off"}
"""
GROUP = "CephFilesystemSubVolumeGroup/files/team-a"
NAMES = (
    "CephBlockPool/images",
    "CephBlockPool/pairs",
    "CephBlockPoolRadosNamespace/images/blue",
    "CephClient/app",
    "CephFilesystem/files",
    GROUP,
    "CephObjectStore/objects",
    "CephObjectStoreUser/objects/alice",
)
GATEWAY = "rgw.objects.a"
KEYRING = "/etc/ceph/ceph.client.app.keyring"
# The folders of a host in which a test searches for leaked keys.
PLACES = "/var/log /var/lib/ceph-orchestrator /root /tmp"


@pytest.fixture(scope="module")
def manifest(site: Site) -> Path:
    """Write a manifest with the cluster and all resources, apply it, and return its path."""
    path = site.folder / "applications.yaml"
    path.write_text(site.manifest.read_text() + use.RESOURCES_FILE.read_text() + PAIRS)
    done = site.orchestrator("run", "--output", "plain", "--timeout", "300", manifest=path)
    assert_succeeded(done)
    path.with_suffix(".out").write_text(done.text)
    return path


@pytest.fixture(scope="module")
def s3(site: Site, manifest: Path) -> use.S3Client:
    """Return an S3 client with the keys of the user alice."""
    user = json.loads(credentials(site, manifest, "CephObjectStoreUser/alice", "json"))
    keys = {"AWS_ACCESS_KEY_ID": user["access_key"], "AWS_SECRET_ACCESS_KEY": user["secret_key"]}
    return use.S3Client(user["endpoint"], keys)


def credentials(site: Site, manifest: Path, name: str, form: str) -> str:
    """Return what `orchestrator credentials` prints for a resource, in this output format."""
    return assert_succeeded(site.orchestrator("credentials", name, "-o", form, manifest=manifest))


def test_ceph_has_the_settings_and_a_second_run_has_nothing_to_do(
    site: Site, manifest: Path
) -> None:
    assert "choose_firstn" in site.ssh("ceph-1", "ceph osd crush rule dump pairs")
    assert site.ssh("ceph-1", "ceph config get mgr mgr/prometheus/rbd_stats_pools") == "images\n"
    assert site.ceph("fs", "subvolumegroup", "info", "files", "team-a")["bytes_quota"] == 1024**3
    again = site.orchestrator("plan", manifest=manifest)
    assert (again.code, again.out.strip()) == (0, "rook-ceph/demo: nothing to do")


def test_adopt_describes_what_was_made_here(site: Site, tmp_path: Path) -> None:
    assert_succeeded(site.cli("adopt", "-i", str(site.inventory), "-o", str(tmp_path)))
    written, notes = ((tmp_path / name).read_text() for name in ("cluster.yaml", "NOTES.md"))
    assert {"kind: CephFilesystem", "kind: CephObjectStore"} < set(written.splitlines()), notes
    assert "adopted-daemons" not in written
    assert GATEWAY not in notes


def test_a_client_stores_an_image_and_is_refused_elsewhere(site: Site) -> None:
    assert site.ssh("ceph-2", f"stat --format %a:%U {KEYRING}").strip() == "600:root"
    use.write_and_read_an_image(partial(site.ssh, "ceph-2"), "rbd --id app")


def test_credentials_work_and_keys_are_left_nowhere_else(
    site: Site, manifest: Path, s3: use.S3Client
) -> None:
    fsid = site.ssh("ceph-1", "ceph fsid")
    text, variables = (
        credentials(site, manifest, "CephClient/app", form) for form in ("text", "env")
    )
    conf = "/dev/shm/app.conf"  # noqa: S108 - on a host of the lab
    ask = f"cat > {conf}; ceph --conf {conf} --id app fsid; rm {conf}"
    assert site.ssh("ceph-3", f"printf %s {quote(text)} | {{ {ask}; }}") == fsid
    assert site.ssh("ceph-3", f"{variables}\nexport CEPH_ARGS; ceph fsid") == fsid

    stored = [path for path in site.state.rglob("*") if path.is_file()]
    assert stored
    of_client = site.ssh("ceph-1", "ceph auth get-key client.app").strip()
    for key in (of_client, s3.keys["AWS_SECRET_ACCESS_KEY"]):
        assert key not in manifest.with_suffix(".out").read_text()
        assert not [path for path in stored if key.encode() in path.read_bytes()]
        for host in ("ceph-1", "ceph-2"):
            search = f"grep -rlF -- {quote(key)} {PLACES}; journalctl | grep -cF -- {quote(key)}"
            assert site.ssh(host, f"{search}; true").split() == ["0"]


def test_the_active_count_changes_beside_a_warning_of_an_mds(site: Site, manifest: Path) -> None:
    if site.ceph_major == "16":
        pytest.skip("Ceph 16 changes max_mds whatever its MDS report")
    mds_ranks.change_beside_a_warning(site, manifest)


def test_a_client_stores_objects(s3: use.S3Client) -> None:
    with s3.writing():
        s3.read_again()


@pytest.fixture(scope="module")
def gateways(site: Site, manifest: Path) -> TwoGateways:
    """Give the store two gateways. Keywords of their `call` change fields of `spec.gateway`."""
    gateways = TwoGateways(site, manifest, port=8000)
    assert_succeeded(gateways.call("run"))
    return gateways


def test_no_gateway_restarts_for_a_port_that_is_in_use(gateways: TwoGateways) -> None:
    before = gateways.processes()
    refused = gateways.call("run", port=22)
    assert refused.code == 3, refused.text
    assert "PortInUse: ceph-1: rgw.objects.a stays as it is" in refused.text
    assert gateways.processes() == before


def test_a_broken_certificate_stops_one_gateway_until_the_edit_is_undone(
    gateways: TwoGateways,
) -> None:
    gateways.on_both(f"echo no certificate > {PEM}")
    failed = gateways.call("run", **gateways.with_tls)
    assert failed.code == 1, failed.text
    assert "rgw.objects.a: does not serve" in failed.text
    assert gateways.serving() == ["ceph-2"]
    status = gateways.call("status", "-o", "json", **gateways.with_tls)
    assert "rgw.objects.a runs and does not serve" in status.out

    untouched = gateways.processes()[1]
    assert_succeeded(gateways.call("run"))
    assert (gateways.serving(), gateways.processes()[1]) == (["ceph-1", "ceph-2"], untouched)
    gateways.on_both(f"rm {PEM}")


@pytest.mark.long
def test_a_renamed_store_keeps_off_the_ports_of_the_old_one(gateways: TwoGateways) -> None:
    plan = json.loads(gateways.call("plan", "-o", "json", name="s3", instances=1).out)
    hosts = {change["subject"]: change["host"] for change in plan["steps"][-1]["changes"]}
    assert hosts["rgw.s3.a"] == "ceph-3"


@pytest.mark.long
def test_gateways_wait_for_their_certificate_and_are_repaired_together(
    gateways: TwoGateways,
) -> None:
    before = gateways.processes()
    refused = gateways.call("run", **gateways.with_tls)
    assert (refused.code, gateways.processes()) == (1, before), refused.text
    assert f"names {PEM}, which this host lacks" in refused.text

    request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=s3 -keyout - 2>/dev/null"
    gateways.on_both(f"{request} > {PEM}")
    planned = gateways.call("plan", **gateways.with_tls).out
    restarts = [line.split()[1] for line in planned.splitlines() if line.startswith("  restart")]
    assert restarts == ["rgw.objects.a", "rgw.objects.b"]
    assert_succeeded(
        gateways.call("run", **gateways.with_tls, rgwConfig={"rgw_max_put_size": "4096"})
    )
    assert gateways.serving(tls=True) == ["ceph-1", "ceph-2"]

    gateways.on_both(f"rm {PEM}; systemctl restart ceph-radosgw.target")
    assert gateways.call("plan").out.count("runs and does not serve") == 2
    assert_succeeded(gateways.call("run"))
    assert gateways.serving() == ["ceph-1", "ceph-2"]
    assert "rgw_max_put_size" not in gateways.site.ssh("ceph-1", "cat /etc/ceph/ceph.conf")


# Manifests for a pool and two users that a test first creates by hand, with other settings.
FOREIGN_MANIFESTS = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: theirs, namespace: rook-ceph, annotations: {}}
spec:
  replicated: {size: 2}
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata: {name: theirs, namespace: rook-ceph, annotations: {}}
spec:
  caps: {mon: allow r}
---
apiVersion: ceph.rook.io/v1
kind: CephObjectStoreUser
metadata: {name: theirs, namespace: rook-ceph, annotations: {}}
spec: {store: objects, displayName: New}
"""
ADMIN = "radosgw-admin --rgw-realm=objects --rgw-zonegroup=objects --rgw-zone=objects --uid=theirs"


def test_a_full_cluster_is_named_and_no_command_hangs(site: Site, manifest: Path) -> None:
    def set_ratios(*ratios: float, full: bool) -> None:
        """Set the three ratios, and wait until all OSDs are full, or none is."""
        for name, ratio in zip(("nearfull", "backfillfull", "full"), ratios, strict=True):
            site.ssh("ceph-1", f"ceph osd set-{name}-ratio {ratio}")
        expected = {full}
        eventually(
            lambda: {"full" in o["state"] for o in site.ceph("osd dump")["osds"]} == expected, 120
        )

    try:
        set_ratios(0.0001, 0.0002, 0.0003, full=True)
        refused = site.orchestrator("credentials", "CephObjectStoreUser/alice", manifest=manifest)
        plan = site.orchestrator("plan", manifest=manifest)
    finally:
        set_ratios(0.85, 0.9, 0.95, full=False)
    assert refused.code == 1
    assert "the cluster is full (OSD_FULL)" in refused.err
    assert "ClusterFull: no capacity is left in osd.0 on ceph-" in plan.out
    assert "restart" not in plan.out


@pytest.mark.long
def test_what_others_made_is_changed_only_with_consent(site: Site, manifest: Path) -> None:
    def settings() -> tuple[int, str, str]:
        """Return the pool's size, the client's mon caps and the S3 user's display name."""
        return (
            site.ceph("osd", "pool", "get", "theirs", "size")["size"],
            site.ceph("auth", "get", "client.theirs")[0]["caps"]["mon"],
            json.loads(site.ssh("ceph-1", f"{ADMIN} user info"))["display_name"],
        )

    site.ssh(
        "ceph-1",
        f"""set -e; ceph osd pool create theirs 1 --autoscale-mode=off; rbd pool init theirs
        ceph auth add client.theirs mon 'allow rw'; {ADMIN} user create --display-name=Old""",
    )
    path = site.folder / "theirs.yaml"
    path.write_text(manifest.read_text() + FOREIGN_MANIFESTS)
    refused = site.orchestrator("run", "--output", "plain", manifest=path)
    assert refused.code != 0
    assert "TakeoverRefused: pool theirs" in refused.text
    assert settings() == (3, "allow rw", "Old")

    consent = "{ceph-orchestrator/take-over: yes-change-its-settings}"
    path.write_text(manifest.read_text() + FOREIGN_MANIFESTS.replace("{}", consent))
    assert_succeeded(site.orchestrator("run", manifest=path))
    assert settings() == (2, "allow r", "New")
    site.ssh(
        "ceph-1",
        f"""set -e; ceph osd pool rm theirs theirs --yes-i-really-really-mean-it
        ceph auth rm client.theirs; {ADMIN} user rm""",
    )


def test_what_left_the_manifest_stays_and_is_not_deleted_while_it_has_data(site: Site) -> None:
    planned = assert_succeeded(site.orchestrator("plan"))
    offered = planned.partition("`orchestrator delete ")[2].partition("`")[0].split()
    assert [name for name in NAMES if name not in offered] == []
    needed = site.orchestrator("delete", "CephFilesystem/files", "--yes")
    assert (needed.code, f"is needed by {GROUP}" in needed.out) == (3, True)

    site.ssh("ceph-1", "rbd create pairs/disk -s 1M && ceph fs subvolume create files home team-a")
    before = use.leftovers_in_ceph(partial(site.ssh, "ceph-1"))
    blocked = site.orchestrator("delete", *NAMES, "--yes")
    assert blocked.code == 3
    assert "it is not empty: 1 image (disk)" in blocked.out
    assert "1 image in namespace blue (disk)" in blocked.out
    assert "1 subvolume in group team-a (home)" in blocked.out
    assert "it is not empty: buckets: [photos]" in blocked.out
    assert use.leftovers_in_ceph(partial(site.ssh, "ceph-1")) == before != []


def test_everything_is_deleted_once_it_is_empty(site: Site, s3: use.S3Client) -> None:
    s3.delete_bucket()
    site.ssh("ceph-1", "rbd rm pairs/disk && rbd rm images/blue/disk")
    site.ssh("ceph-1", "ceph fs subvolume rm files home team-a")
    assert_succeeded(site.orchestrator("delete", *NAMES, "--yes"))

    assert use.leftovers_in_ceph(partial(site.ssh, "ceph-1")) == []
    files = "cat /etc/ceph/ceph.conf; ls /etc/ceph/* /var/lib/ceph/radosgw; systemctl list-units"
    for host in ("ceph-1", "ceph-2", "ceph-3"):
        listing = site.ssh(host, files)
        assert [name for name in (GATEWAY, KEYRING, "ceph-mds@files") if name in listing] == []
    assert "orchestrator delete" not in assert_succeeded(site.orchestrator("plan"))
