"""The orchestrator's lines in ceph.conf are removed. Other lines stay or are restored.

The record is a JSON file that lists the lines that we wrote and those that they replaced. The
fixture `record` is its path. FROM_NOTHING is a ceph.conf that we generated, SOMEBODYS is one
written by hand, and OUR_SETTINGS has the settings that we write.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import conf_record

from tests.privileges import needs_root

FROM_NOTHING = """\
[global]
fsid = x
mon_host = [v2:192.0.2.1:3300,v1:192.0.2.1:6789]
public_network = z

[mon.a]
public_addrv = 1

[osd]
crush_location = root=default host=a
"""
SOMEBODYS = """\
# by hand
[global]
fsid = x
mon host = 192.0.2.1   # the first of three
public network = 192.0.2.0/24

[osd]
osd max scrubs = 1
"""
OUR_SETTINGS = {
    "global": {"fsid": "x", "mon_host": "[v2:192.0.2.1:3300]", "public_network": "192.0.2.0/24"},
    "osd": {"crush_location": "root=default host=a"},
    "mon.a": {"public_addrv": "[v2:192.0.2.1:3300]"},
}


def write_settings(path: Path, settings: dict[str, dict[str, str]]) -> str:
    """Write the settings into this ceph.conf and into the record. Return the new text."""
    managed_file.write(managed_file.conf_file(str(path), settings))
    return path.read_text()


@needs_root
def test_a_file_that_existed_before_is_restored(tmp_path: Path) -> None:
    path = tmp_path / "ceph.conf"
    path.write_text(SOMEBODYS)
    for mon_host in ("[v2:192.0.2.1:3300]", "[v2:192.0.2.1:3300],[v2:192.0.2.2:3300]"):
        text = write_settings(
            path, {**OUR_SETTINGS, "global": {**OUR_SETTINGS["global"], "mon_host": mon_host}}
        )
        assert f"mon_host = {mon_host}\n" in text
    assert conf_record.revert_our_lines(text) == SOMEBODYS


@needs_root
def test_a_file_that_we_made_keeps_only_lines_of_others(tmp_path: Path) -> None:
    text = write_settings(tmp_path / "ceph.conf", OUR_SETTINGS)
    assert conf_record.revert_our_lines(text) == ""
    assert conf_record.revert_our_lines(f"{text}note = 1\n") == "[mon.a]\nnote = 1\n"


@needs_root
def test_a_line_that_somebody_changed_stays(tmp_path: Path) -> None:
    text = write_settings(tmp_path / "ceph.conf", OUR_SETTINGS).replace("host=a", "host=b")
    assert conf_record.revert_our_lines(text) == "[osd]\ncrush_location = root=default host=b\n"


@pytest.mark.parametrize(
    ("text", "left"),
    [
        (FROM_NOTHING, ""),
        ("", ""),
        (f"{FROM_NOTHING}debug_osd = 5\n", "[osd]\ndebug_osd = 5\n"),
        ("[global]\nfsid = x\n", ""),
        (f"# by hand\n{FROM_NOTHING}", None),
        (SOMEBODYS, None),
        ("[global]\nfsid = x\nmon_initial_members = a\nmon_host = 192.0.2.1\n", None),
        ("[client]\nfsid = no option of theirs is ours\n", None),
    ],
)
def test_without_a_record_only_a_file_with_our_heading_is_ours(text: str, left: str | None) -> None:
    """The heading is the way in which our generated files begin. None means that all text stays."""
    assert conf_record.revert_our_lines(text) == (text if left is None else left)


@needs_root
def test_a_mon_address_that_others_wrote_stays(tmp_path: Path, record: Path) -> None:
    text = write_settings(tmp_path / "ceph.conf", OUR_SETTINGS)
    theirs = text.replace("mon.a", "mon.b")
    gone = {"mon.a": ["public_addrv"], "mon.b": ["public_addrv"]}
    assert "mon.a" not in conf_record.remove_daemon_options(text, gone)
    assert conf_record.remove_daemon_options(theirs, gone) == theirs
    record.unlink()
    assert "mon.b" not in conf_record.remove_daemon_options(theirs, gone)


@pytest.mark.parametrize("damaged", ["no JSON", "[]", '{"global": {"fsid": 7}}'])
def test_nothing_is_ours_with_a_damaged_record(record: Path, damaged: str) -> None:
    record.write_text(damaged)
    assert conf_record.revert_our_lines(FROM_NOTHING) == FROM_NOTHING
