"""Test which programs of a distribution are found.

`limits_haproxy` means that SELinux lets haproxy use only the standard HTTP ports. `ignored_groups`
maps each volume group that LVM's devices file hides to the uuids of its OSDs.
"""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import addon_setup
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import lsblk
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import system


def test_selinux_and_needrestart_are_found(monkeypatch, tmp_path):
    monkeypatch.setattr(system, "_SELINUX", tmp_path)
    monkeypatch.setattr(system, "_NEEDRESTART", tmp_path / "needrestart")
    assert system.collect([], []) == {
        "needrestart": False,
        "selinux": False,
        "limits_haproxy": False,
        "ignored_groups": {},
    }

    (tmp_path / "booleans").mkdir()
    (tmp_path / "booleans/haproxy_connect_any").write_text("0 0")
    (tmp_path / "enforce").write_text("1")
    (tmp_path / "needrestart").touch()
    assert system.collect([], []) == {
        "needrestart": True,
        "selinux": True,
        "limits_haproxy": True,
        "ignored_groups": {},
    }


def test_a_script_of_an_addon_can_be_run():
    entry = {"files": {"/a": "#!/usr/bin/bash\n", "/b": "# text\n"}, "unit": "", "given_files": {}}
    files = addon_setup.Addon(entry, {"secrets": {}}).files()
    assert [file.mode for file in files] == [0o755, 0o644]


def test_the_osds_that_the_devices_file_hides_are_found(monkeypatch, tmp_path):
    visible_uuid, hidden_uuid = (
        f"11111111-0000-4000-8000-00000000000{number}" for number in (1, 2)
    )

    def lvs(command, _seconds):
        hidden = f"  ceph-b ceph.osd_fsid={hidden_uuid},ceph.osd_id=2\n  data\n"
        return (
            0,
            f"  ceph-a ceph.osd_fsid={visible_uuid}\n{hidden * ('--devicesfile' in command)}",
            "",
        )

    monkeypatch.setattr(system.child, "run_with_timeout", lvs)
    monkeypatch.setattr(system, "_LVM_DEVICES", tmp_path / "system.devices")
    disks = [lsblk.Device("sdb", "/dev/sdb", "disk", 1 << 34, filesystem="LVM2_member")]
    assert system.collect(disks, [])["ignored_groups"] == {}

    (tmp_path / "system.devices").touch()
    assert system.collect(disks, [])["ignored_groups"] == {"ceph-b": [hidden_uuid]}
