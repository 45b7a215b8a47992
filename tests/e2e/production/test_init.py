"""The fixture has run `init` and `run`. These tests look at the result, and at mistakes.

The fixture is `admin`. `admin("ARGS")` runs `orchestrator ARGS`, and returns its output.
"""

import pytest

from tests.e2e.site import EXIT_BLOCKED


def test_two_commands_lead_to_stored_data(admin):
    init_output = (admin.folder / "init.log").read_text()
    assert "3 empty disks on 3 hosts" in init_output
    assert "ahead of" not in init_output
    admin.site.ssh(
        "ceph-5", f"cat > /root/app.conf <<'END'\n{admin('credentials CephClient/app')}END"
    )
    rados = "rados --conf /root/app.conf --id app --pool images"
    admin.site.ssh("ceph-5", f"{rados} put sh /bin/sh && {rados} get sh - | cmp - /bin/sh")


@pytest.mark.long
def test_no_file_is_written_for_wrong_hosts(admin, tmp_path):
    address = admin.address("ceph-1")
    done = admin.init(
        address, f"{address}:22", f"{address}:23", "--name=other", f"--output={tmp_path}"
    )
    assert (done.code, list(tmp_path.iterdir())) == (EXIT_BLOCKED, []), done.text
    for words in ("has Ceph daemons", "Connection refused", "ceph-1 is the host name of"):
        assert words in done.out
