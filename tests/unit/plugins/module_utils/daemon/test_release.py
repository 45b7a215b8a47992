"""Undoing an adoption restores a host's files, even if it is interrupted at any step.

ORIGINAL_FILES has the host's files before the adoption, and ADDED_FILES those that the orchestrator
added. OPTIONS are taken out of ceph.conf by the adoption, and put back by the release.
"""

import json
from itertools import count
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    as_found,
    managed_file,
    records,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import conf_record
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    adoption,
    found_daemons,
    release,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import file_paths
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import (
    systemctl,
    unit_states,
)

OPTIONS = {"osd": {"osd_max_scrubs": "2"}}
ORIGINAL_FILES = {
    "etc/ceph.conf": "[global]\nmon host = a\n[osd]\nosd max scrubs = 2 ; why\n",
    "data/osd/ceph-0/fsid": "first",
    "units/ceph-osd@0.service.d/own.conf": "[Service]\n",
}
ADDED_FILES = {
    "units/ceph-osd@0.service.d/orchestrator.conf": "",
    "units/ceph-osd.target.wants/ceph-osd@0.service": "",
    "tools/activate": "",
    "etc/mon.keyring": "",
    "records/service.crash.json": json.dumps({"was_on": False}),
}


def write(files):
    """Write these texts, given by path."""
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def file_contents():
    """Return the text of each file of the fake host, by path."""
    return {str(path): path.read_text() for path in Path().rglob("*") if path.is_file()}


def give_back():
    """Undo the adoption of the host."""
    release.apply(release.changes(OPTIONS, mons_changed=False))


@pytest.fixture(autouse=True)
def systemctl_calls(tmp_path, monkeypatch):
    """Set up an adopted host in a temporary folder, and return the list of systemctl calls."""
    calls, owner = [], tmp_path.stat()
    monkeypatch.chdir(tmp_path)
    for place in (
        (cluster, "CONF", "etc/ceph.conf"),
        (cluster, "MON_KEYRING", "etc/mon.keyring"),
        (cluster, "ADMIN_KEYRING", "etc/admin.keyring"),
        (release, "CRASH_KEYRING", "etc/crash.keyring"),
        (records, "FOLDER", Path("records")),
        (as_found, "FOLDER", Path("records/as-found")),
        (conf_record, "PATH", "records/ceph.conf.json"),
        (found_daemons.layout, "DATA", Path("data")),
        (unit_states, "ETC", Path("units")),
        (file_paths, "TOOLS", ("tools",)),
        (managed_file, "uid_and_gid", lambda *_: (owner.st_uid, owner.st_gid)),
        (systemctl, "run", lambda *words: calls.append(words)),
    ):
        monkeypatch.setattr(*place)
    write(ORIGINAL_FILES)
    for step in (adoption.original_state_files, lambda: adoption.files_after_option_move(OPTIONS)):
        for file in step():
            managed_file.write(file)
    managed_file.write(managed_file.conf_file(cluster.CONF, {"global": {"mon_host": "[v2:a]"}}))
    write(ADDED_FILES)
    return calls


def test_everything_is_as_it_was_found(systemctl_calls):
    give_back()
    assert file_contents() == ORIGINAL_FILES
    assert ("disable", ["ceph-crash.service"], "--now") in systemctl_calls


@pytest.mark.parametrize("removals", range(8))
def test_an_interrupted_release_continues(removals, monkeypatch):
    unlink, calls = Path.unlink, count()

    def interrupted(path, **options):
        if next(calls) == removals:
            raise InterruptedError
        unlink(path, **options)

    monkeypatch.setattr(Path, "unlink", interrupted)
    with pytest.raises(InterruptedError):
        give_back()
    assert adoption.facts([])["recorded"], "or else the next release would skip this host"
    give_back()
    assert file_contents() == ORIGINAL_FILES


@pytest.mark.parametrize("name", ["fsid", "keyring.first"])
def test_an_osd_that_was_replaced_or_got_a_new_key_can_still_start(name):
    write({f"data/osd/ceph-0/{name}": "second"})
    give_back()
    for file in adoption.original_state_files():  # a second adoption must not count it as found
        managed_file.write(file)
    give_back()
    assert file_contents().keys() >= {
        path for path in ADDED_FILES if path.startswith(("units", "tools"))
    }


def test_a_damaged_record_stops_the_release():
    as_found.record_path().write_text("{")
    with pytest.raises(managed_file.HostError, match="restore it from a backup"):
        give_back()


def test_without_the_copy_our_lines_are_still_taken_back():
    as_found.conf_copy_path().unlink()
    give_back()
    assert (
        file_contents()["etc/ceph.conf"] == "[global]\nmon host = a\n\n[osd]\nosd_max_scrubs = 2\n"
    )
