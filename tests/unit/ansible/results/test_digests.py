"""With the digest of a password, a reader could test guesses. So no file and no diff has one."""

import hashlib
import json

import pytest

from orchestrator.ansible.results.artifacts import Artifacts
from orchestrator.ansible.results.differences import task_differences
from orchestrator.shared import redact

DIGEST = hashlib.sha256(b"hunter2").hexdigest()
FORMS = (
    f"sha256:{DIGEST}",
    f'"/etc/given-password": "{DIGEST}"',
    f"{DIGEST[:16]}/12/user",
    f"0123456789abcdef.{DIGEST[:16]}",
    f'Environment="GIVEN_SECRETS={DIGEST[:6]}"',
    f'"rgw_keystone_admin_password": "{DIGEST[:6]}"',
    f'"environment.GIVEN_SECRETS": "{DIGEST[:6]}"',
)


def test_the_files_of_a_run_have_no_digest(tmp_path):
    result = {"host": {"forms": list(FORMS), "described": {"its Secret": DIGEST[:6]}}}
    files = Artifacts(tmp_path)
    files.begin([])
    files.keep({"stdout": "\n".join(FORMS), "event_data": {"res": result}})
    written = [path.read_text() for path in tmp_path.rglob("*") if path.is_file()]
    assert len(written) == 3
    assert DIGEST[:6] not in "".join(written)


@pytest.mark.parametrize("text", FORMS)
def test_a_diff_has_no_digest(text):
    (difference,) = task_differences({"res": {"diff": {"before": "", "after": text}}})
    assert "(secret)" in difference.after
    assert DIGEST[:6] not in json.dumps([difference.after, redact.redact_file(text)])


@pytest.mark.parametrize(
    "text",
    [
        f"example.com/ceph@sha256:{DIGEST}",
        "0a1b2c3d-1111-4222-8333-444455556666",
        "/dev/disk/by-id/wwn-0x5000c500a1b2c3d4",
        "/dev/disk/by-id/scsi-35000c500a1b2c3d4",
        "/dev/disk/by-id/nvme-eui.0025388b91b2c3d4",
    ],
)
def test_names_of_images_clusters_and_disks_stay(text):
    assert redact.without_digests(text) == text
