"""A backup from a laptop that has only a kubeconfig.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
`orchestrator(site, line, codes)` runs the command line on this machine, checks that its exit code
is in `codes`, and returns its output.
"""

import json
from pathlib import Path

import pytest

from lab.kubernetes import demo
from orchestrator.backups import age, contents
from tests.kubernetes.site import Site, until
from tests.kubernetes.workstation import orchestrator

pytestmark = pytest.mark.kubernetes


@pytest.fixture(scope="module")
def file(built: Site, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return an encrypted backup of the cluster. Its private key is beside it, in `key`."""
    file = tmp_path_factory.mktemp("backup") / "saved.age"
    private, public = age.new_key()
    file.with_name("key").write_bytes(private)
    orchestrator(built, f"backup -o {file} -r {public}")
    return file


def test_it_has_the_identity_and_the_status_tells_of_it(built: Site, file: Path):
    """The backup has the mons' objects and the admin key, and the status has the backup's time."""
    backup = contents.read(age.decrypt(file, file.with_name("key")))
    items = json.loads(backup.files["kubernetes.json"])["items"]
    objects = {body["metadata"]["name"]: body for body in items}
    for kind, name, part in (
        ("secret", "rook-ceph-mon", "data"),
        ("configmap", "rook-ceph-mon-endpoints", "data"),
        ("service", built.names("services", "app=rook-ceph-mon")[0], "spec"),
    ):
        assert objects[name][part] == built.get(kind, name)[part]
    assert built.get(demo.NAME)["metadata"]["uid"] not in str(items)
    key = built.toolbox("ceph", "auth", "get-key", "client.admin")
    assert key.encode() in backup.files["keyring"]
    assert key not in built.kubectl("logs", demo.OPERATOR)
    until(lambda: f"'lastBackup': '{backup.made}'" in str(built.status()), 30, "the status has it")


@pytest.mark.long
def test_verify_names_a_new_object(built: Site, file: Path):
    verify = f"backup verify {file} --identity {file.with_name('key')}"
    assert "it is up to date" in orchestrator(built, verify)
    built.kubectl("create", "secret", "generic", "later", "--type=kubernetes.io/rook")
    try:
        assert "new      Secret later" in orchestrator(built, verify, (10,))
    finally:
        built.kubectl("delete", "secret", "later")


@pytest.mark.long
def test_a_failure_says_why_and_leaves_no_file(built: Site, tmp_path: Path):
    line = f"backup -o {tmp_path}/new -r age1{'q' * 58}"
    assert "malformed recipient" in orchestrator(built, line, (1,))
    assert "none runs" in orchestrator(built, f"{line} --operator-namespace default", (3,))
    assert list(tmp_path.iterdir()) == []
