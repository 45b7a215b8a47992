"""A backup from a laptop that has only a kubeconfig.

`ceph_site` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
`run_on_workstation(site, line, codes)` runs the command line on this machine, checks that its exit
code is in `codes`, and returns its output.
"""

import json
from pathlib import Path

import pytest

from lab.kubernetes import demo
from orchestrator.backups import age, contents
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.workstation import run_on_workstation

pytestmark = pytest.mark.kubernetes


@pytest.fixture(scope="module")
def backup_file(ceph_site: Site, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return an encrypted backup of the cluster. Its private key is beside it, in `key`."""
    file = tmp_path_factory.mktemp("backup") / "saved.age"
    private, public = age.new_key()
    file.with_name("key").write_bytes(private)
    run_on_workstation(ceph_site, f"backup -o {file} -r {public}")
    return file


def test_it_has_the_identity_and_the_status_tells_of_it(ceph_site: Site, backup_file: Path):
    """The backup has the mons' objects and the admin key, and the status has the backup's time."""
    backup = contents.read(age.decrypt(backup_file, backup_file.with_name("key")))
    items = json.loads(backup.files["kubernetes.json"])["items"]
    objects = {body["metadata"]["name"]: body for body in items}
    for kind, name, part in (
        ("secret", "rook-ceph-mon", "data"),
        ("configmap", "rook-ceph-mon-endpoints", "data"),
        ("service", ceph_site.names("services", "app=rook-ceph-mon")[0], "spec"),
    ):
        assert objects[name][part] == ceph_site.get(kind, name)[part]
    assert ceph_site.get(demo.NAME)["metadata"]["uid"] not in str(items)
    key = ceph_site.toolbox("ceph", "auth", "get-key", "client.admin")
    assert key.encode() in backup.files["keyring"]
    assert key not in ceph_site.kubectl("logs", demo.OPERATOR)
    wait_until(
        lambda: f"'lastBackup': '{backup.created_at}'" in str(ceph_site.status()),
        30,
        "the status has it",
    )


@pytest.mark.long
def test_verify_names_a_new_object(ceph_site: Site, backup_file: Path):
    verify = f"backup verify {backup_file} --identity {backup_file.with_name('key')}"
    assert "it is up to date" in run_on_workstation(ceph_site, verify)
    ceph_site.kubectl("create", "secret", "generic", "later", "--type=kubernetes.io/rook")
    try:
        assert "new      Secret later" in run_on_workstation(ceph_site, verify, (10,))
    finally:
        ceph_site.kubectl("delete", "secret", "later")


@pytest.mark.long
def test_a_failure_says_why_and_leaves_no_file(ceph_site: Site, tmp_path: Path):
    line = f"backup -o {tmp_path}/new -r age1{'q' * 58}"
    assert "malformed recipient" in run_on_workstation(ceph_site, line, (1,))
    assert "none runs" in run_on_workstation(
        ceph_site, f"{line} --operator-namespace default", (3,)
    )
    assert list(tmp_path.iterdir()) == []
