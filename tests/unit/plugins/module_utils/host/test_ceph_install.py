"""Test the facts about the installed Ceph and about ceph.conf.

The key "ours" says how much of ceph.conf the orchestrator wrote: `all`, some `lines`, or `nothing`.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import ceph_install
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import supervisor


@pytest.fixture
def programs_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return an empty folder that is the only place where programs are searched."""
    monkeypatch.setattr(supervisor, "_PATH", str(tmp_path))
    return tmp_path


def create_program(folder: Path, name: str, text: str) -> None:
    """Create an executable file."""
    (folder / name).write_text(text)
    (folder / name).chmod(0o755)


def test_the_ceph_script_has_the_release(programs_dir: Path) -> None:
    create_program(
        programs_dir,
        "ceph",
        '#!/usr/bin/python3\nCEPH_GIT_VER = "7f79"\nCEPH_GIT_NICE_VER = "20.2.4"\n',
    )
    assert supervisor.SUPERVISOR.version([]) == "20.2.4"
    assert ceph_install.programs(supervisor.Programs()) == ["ceph"]


def test_without_it_a_daemons_program_gives_the_release(
    programs_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    create_program(programs_dir, "ceph", 'CEPH_GIT_NICE_VER = "Development"\n')
    create_program(programs_dir, "ceph-mon", "")
    version_output = "ceph version 16.2.15 (618f) pacific (stable)\n"
    monkeypatch.setattr(
        child, "run_with_timeout", lambda _command, _seconds: (0, version_output, "")
    )
    assert supervisor.SUPERVISOR.version([]) == "16.2.15"


def test_nothing_installed(programs_dir: Path) -> None:
    assert supervisor.SUPERVISOR.version([]) == ""
    assert ceph_install.programs(supervisor.Programs()) == []


def test_the_conf_names_the_cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    conf = tmp_path / "ceph.conf"
    errors: list[str] = []
    monkeypatch.setattr(ceph_install, "CONF", conf)
    without_conf = {
        "fsid": "",
        "mon_host": "",
        "crush_location": "",
        "present": False,
        "ours": "nothing",
        "sections": {},
    }
    assert ceph_install.conf_facts(errors) == without_conf
    conf.write_bytes(b"[global]\nfsid = x\nmon host = 10.0.0.1\nnote = \xff\n")
    named = {"fsid": "x", "mon_host": "10.0.0.1", "present": True}
    listed = {"fsid": "x", "mon_host": "10.0.0.1", "note": "\\xff"}
    assert ceph_install.conf_facts(errors) == {
        **without_conf,
        **named,
        "sections": {"global": listed},
    }
    conf.write_text("[osd]\ncrush location = root=default host=a\n")
    location = {"crush_location": "root=default host=a"}
    assert ceph_install.conf_facts(errors) == {
        **without_conf,
        **location,
        "present": True,
        "sections": {"osd": location},
    }
    assert errors == []


def test_the_result_says_how_much_of_the_conf_is_ours(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    conf = tmp_path / "ceph.conf"
    monkeypatch.setattr(ceph_install, "CONF", conf)
    our_text = "[global]\nfsid = x\nmon_host = v2:192.0.2.1:3300\n"
    for text, written_by_us in (
        (our_text, "all"),
        (f"{our_text}note = 1\n", "lines"),
        (f"# x\n{our_text}", "nothing"),
    ):
        conf.write_text(text)
        assert ceph_install.conf_facts([])["ours"] == written_by_us


def test_secrets_in_the_conf_are_shown_as_digests(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    conf = tmp_path / "ceph.conf"
    monkeypatch.setattr(ceph_install, "CONF", conf)
    key = "AQ" + "a" * 38
    conf.write_text(f"[client.rgw]\nrgw keystone admin password = marker\nnote = {key}\nport = 1\n")
    options = ceph_install.conf_facts([])["sections"]["client.rgw"]
    assert options["rgw_keystone_admin_password"] == owned.digest("marker")
    assert (options["note"], options["port"]) == (owned.digest(key), "1")


def test_an_unreadable_conf_is_not_a_missing_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    errors: list[str] = []
    monkeypatch.setattr(ceph_install, "CONF", tmp_path)
    conf_facts = ceph_install.conf_facts(errors)
    assert (conf_facts["present"], conf_facts["crush_location"]) == (True, None)
    assert errors == [f"{tmp_path}: Is a directory"]


def test_a_program_that_hangs_is_named(programs_dir: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        raise TimeoutError("no answer within 5 s")

    errors: list[str] = []
    create_program(programs_dir, "ceph-osd", "")
    monkeypatch.setattr(child, "run_with_timeout", output)
    assert supervisor.SUPERVISOR.version(errors) == ""
    assert errors == ["version of Ceph: no answer within 5 s"]


def test_a_link_in_an_image_is_not_followed_on_the_host(tmp_path: Path) -> None:
    (tmp_path / "usr/bin").mkdir(parents=True)
    (tmp_path / "usr/bin/ceph-osd").symlink_to("/etc/alternatives/no-such-ceph-osd")
    assert ceph_install.programs(supervisor.Programs(tmp_path)) == ["ceph-osd"]
