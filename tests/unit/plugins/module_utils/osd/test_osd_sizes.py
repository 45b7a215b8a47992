"""Test whether a device has grown since its OSD started.

The file osd.3.sizes has the bytes of each device at the OSD's last start, and the error of its last
attempt to grow. `compare` returns whether a device has grown, and that error. The file `size`
counts sectors of 512 bytes, as in sysfs.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import osd_sizes


@pytest.fixture(autouse=True)
def _folder(tmp_path, monkeypatch):
    monkeypatch.setattr(osd_sizes, "FOLDER", tmp_path)


@pytest.mark.parametrize(("megabytes", "grown"), [(1024, False), (1151, False), (1152, True)])
def test_a_device_has_grown_from_128_mib_on(tmp_path, megabytes, grown):
    (tmp_path / "size").write_text(f"{megabytes * 2048}\n")
    saved = {"sizes": {str(tmp_path): 1 << 30}, "error": "lvextend: rc 5"}
    (tmp_path / "osd.3.sizes").write_text(json.dumps(saved))
    assert osd_sizes.check_growth("3") == (grown, "lvextend: rc 5")


@pytest.mark.parametrize("text", [None, "", "{}", '{"sizes": {"/does/not/exist": 1}}'])
def test_without_sizes_to_compare_nothing_has_grown(tmp_path, text):
    if text is not None:
        (tmp_path / "osd.3.sizes").write_text(text)
    assert osd_sizes.check_growth("3") == (False, "")
