"""The launcher caches Ansible's packed modules, in one folder for each version of the sources.

It also caches the parsed `meta/runtime.yml`, the table of routes.
"""

import os

from orchestrator.ansible.launching import launcher

MODULE = "ansible_collections.ceph_orchestrator.ceph.plugins.modules.ceph_lock-ZIP_DEFLATED"


def create_packed_modules(folder, *names):
    """Create a folder with these files, which stand for packed modules, and return it."""
    folder.mkdir()
    for name in names:
        (folder / name).write_text("packed")
    return folder


def test_only_complete_modules_of_known_sources_reach_the_next_run(tmp_path):
    others = (f"{MODULE}.lock", f"{MODULE}-part", "ansible.legacy.theirs-ZIP_DEFLATED")
    launcher.save_modules(
        create_packed_modules(tmp_path / "first", MODULE, *others), tmp_path / "cache/a"
    )
    launcher.restore_modules(tmp_path / "cache/a", tmp_path / "second")
    restored = {path.name: path.read_text() for path in (tmp_path / "second").iterdir()}
    assert restored == {MODULE: "packed"}


def test_modules_of_the_oldest_sources_are_deleted(tmp_path):
    for age, name in enumerate("edcba"):
        launcher.save_modules(
            create_packed_modules(tmp_path / name, MODULE), tmp_path / "cache" / name
        )
        os.utime(tmp_path / "cache" / name, (age, age))
    assert sorted(path.name for path in (tmp_path / "cache").iterdir()) == list("abcd")


def test_a_cache_that_others_can_write_is_not_used(tmp_path):
    launcher.save_modules(create_packed_modules(tmp_path / "first", MODULE), tmp_path / "cache/a")
    (tmp_path / "cache").chmod(0o777)
    launcher.restore_modules(tmp_path / "cache/a", tmp_path / "second")
    assert not (tmp_path / "second").exists()


def test_an_edit_changes_the_fingerprint(tmp_path):
    source = tmp_path / "module.py"
    source.write_text("old")
    before = launcher.fingerprint([source])
    assert launcher.fingerprint([source]) == before
    source.write_text("newer")
    assert launcher.fingerprint([source]) != before


def test_a_table_of_routes_is_parsed_once_for_each_content(tmp_path):
    parsed = []

    def parse(text, _name):
        parsed.append(text)
        return {"text": text.decode()}

    read = launcher.with_json_cache(parse, tmp_path / "cache/a")
    assert [read(text, "")["text"] for text in (b"old", b"old", b"new")] == ["old", "old", "new"]
    (tmp_path / "cache").chmod(0o777)
    read(b"old", "")
    assert parsed == [b"old", b"new", b"old"]
