"""A script stands in for nvme-cli.

It prints the controller's Format NVM Attributes (`fna`). With `TOGETHER`, bit 0 is set, so a format
erases all namespaces. With `ALONE`, it erases only one. The file nvme.py stands for the part of
ceph-volume that formats drives.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import nvme_format

TOGETHER, ALONE = """echo '{"fna": 5}'""", """echo '{"fna": 4}'"""


@pytest.fixture
def refusal_for_drive(tmp_path, monkeypatch):
    """Return a function that gives the refusal for a device (or ""), given nvme-cli's script."""
    for name in ("nvme.py", "nvme1n1", "nvme1n1p1", "nvme1n2", "nvme11n1", "nvme11n1p1"):
        (tmp_path / name).touch()
    monkeypatch.setattr(nvme_format, "_SYS", tmp_path)
    monkeypatch.setattr(nvme_format, "_FORMATTER", str(tmp_path / "nvme.py"))
    monkeypatch.setattr(nvme_format.program, "_PATH", f"{tmp_path}:/usr/bin:/bin")

    def refusal(name, answer):
        (tmp_path / "nvme").write_text(f"#!/bin/sh\n{answer}\n")
        (tmp_path / "nvme").chmod(0o755)
        try:
            nvme_format.check(f"/dev/{name}")
        except nvme_format.HostError as error:
            return str(error)
        return ""

    return refusal


@pytest.mark.parametrize("answer", [TOGETHER, "exit 1", "echo nonsense"])
def test_a_namespace_is_refused_unless_its_neighbor_is_safe(refusal_for_drive, answer):
    assert "can erase nvme1n1 too" in refusal_for_drive("nvme1n2", answer)


@pytest.mark.parametrize(
    ("name", "answer"),
    [("nvme1n2", ALONE), ("nvme11n1", TOGETHER), ("nvme1n1p1", TOGETHER), ("sdb", TOGETHER)],
)
def test_other_devices_are_taken(refusal_for_drive, name, answer):
    assert refusal_for_drive(name, answer) == ""


def test_an_older_ceph_volume_formats_nothing(refusal_for_drive, tmp_path):
    (tmp_path / "nvme.py").unlink()
    assert refusal_for_drive("nvme1n2", TOGETHER) == ""
