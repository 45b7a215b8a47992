"""The variables of a run are in temporary files, and override those of the inventory.

The overlay is an extra inventory with the hosts and variables of one step.
"""

import stat

import pytest
import yaml

from orchestrator.ansible import private
from orchestrator.ansible.arguments import variable_files


@pytest.mark.parametrize(
    ("limit", "check", "expected"),
    [
        (None, False, []),
        (None, True, ["--check", "--diff"]),
        (["a", "b"], False, ["--limit", "@{path}"]),
        (["a", "b"], True, ["--check", "--diff", "--limit", "@{path}"]),
    ],
)
def test_a_limit_of_any_length_goes_through_a_file(tmp_path, limit, check, expected):
    path = tmp_path / "limit"

    words = variable_files.playbook_options(limit, path, check=check)
    assert words == [word.format(path=path) for word in expected]
    assert limit is None or path.read_text() == "a\nb\n"


def test_variables_lie_in_a_private_directory_that_goes_away():
    with private.directory() as folder:
        sources = variable_files.write_variables(folder, {"all": {}}, {"ceph_fsid": "x"})

        assert stat.S_IMODE(folder.stat().st_mode) == 0o700
        assert stat.S_IMODE((folder / "env").stat().st_mode) == 0o700
        assert yaml.safe_load((folder / "env" / "extravars").read_text()) == {"ceph_fsid": "x"}
        assert sources == [str(folder / "overlay.yml")]
    assert not folder.exists()


def test_a_look_needs_no_inventory_of_its_own():
    """Fact gathering has no overlay, so no inventory file is written."""
    with private.directory() as folder:
        assert variable_files.write_variables(folder, None, {}) == []


def test_variables_of_a_host_lie_where_ansible_reads_them_last(tmp_path):
    overlay = {"all": {"hosts": {"a": {"osd_record": "x"}, "b": {}}}}

    variable_files.write_variables(tmp_path, overlay, {})

    assert [path.name for path in (tmp_path / "host_vars").iterdir()] == ["a"]
    assert yaml.safe_load((tmp_path / "host_vars" / "a").read_text()) == {"osd_record": "x"}
    assert yaml.safe_load((tmp_path / "overlay.yml").read_text()) == overlay


def test_missing_variables_get_the_defaults_of_the_role():
    overlay = {"all": {"hosts": {"a": {"osd_record": "x"}}, "children": {}}}
    defaults = {"a": {"osd_record": "", "osd_devices": []}, "b": {"osd_devices": []}}

    assert variable_files.add_host_defaults(defaults, overlay) == {
        "all": {"hosts": {"a": {"osd_record": "x", "osd_devices": []}}, "children": {}}
    }
    assert variable_files.add_host_defaults(defaults, None) is None
