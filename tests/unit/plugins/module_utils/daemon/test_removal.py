"""Only the orchestrator's own daemons are removed.

The removal can be interrupted at any step.

A daemon's record is its state file. `data` says what happens to its data folder: `keep`, `aside`
(rename) or `delete`.
"""

import contextlib
import dataclasses
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_description,
    removal,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
Unit = removal.systemctl.Unit


def description_of(kind: str = "mon", **values: Any) -> daemon_description.Daemon:
    """Return the description of the daemon `a` of this type."""
    defaults = {
        "type": kind,
        "id": "a",
        "record": "",
        "program": "",
        "data_dir": f"/x/{kind}/ceph-a",
    }
    defaults |= {"owner": "ceph", "init": [], "before_start": [], "environment": {}, "settings": {}}
    return daemon_description.parse({**defaults, "data": "keep", **values})


def make_unit(active: str = "active", *, enabled: bool = True) -> Unit:
    """Return an installed unit in this state."""
    return Unit(name="", loaded=True, active=active, enabled=enabled)


def host_state(
    daemon: daemon_description.Daemon, unit: Unit | None = None, **values: Any
) -> removal.State:
    """Return a host that has all files of the daemon, and this unit."""
    everything = frozenset([daemon.drop_in().path, daemon.data_dir, daemon.state_file_path])
    defaults = {"units": {daemon.unit: unit or make_unit()}, "existing_paths": everything}
    return removal.State(**{**defaults, **values})


def test_a_running_daemon_is_stopped_first_and_its_record_removed_last() -> None:
    daemon = description_of()
    assert removal.difference(host_state(daemon), [daemon]).actions() == [
        "stop ceph-mon@a.service",
        "disable ceph-mon@a.service",
        "remove /etc/systemd/system/ceph-mon@a.service.d/orchestrator.conf",
        "remove /var/lib/ceph-orchestrator/mon.a.json",
    ]


@pytest.mark.parametrize(
    ("active", "enabled", "expected"),
    [
        ("activating", False, (["ceph-mon@a.service"], [], [])),
        ("failed", False, ([], ["ceph-mon@a.service"], [])),
        ("inactive", True, ([], [], ["ceph-mon@a.service"])),
        ("inactive", False, ([], [], [])),
    ],
)
def test_systemd_gets_only_the_commands_that_are_needed(
    active: str,
    enabled: bool,  # noqa: FBT001
    expected: tuple[list[str], list[str], list[str]],
) -> None:
    daemon = description_of()
    current_unit = make_unit(active, enabled=enabled)
    changes = removal.difference(host_state(daemon, current_unit), [daemon])
    assert (changes.stop, changes.reset_failed, changes.disable) == expected


def test_nothing_is_left_to_do_for_a_daemon_that_is_gone() -> None:
    daemon = description_of(data="delete")
    gone = host_state(daemon, make_unit("inactive", enabled=False), existing_paths=frozenset())
    assert removal.difference(gone, [daemon]).actions() == []


@pytest.mark.parametrize(
    ("data", "is_tmpfs", "expected"),
    [
        ("keep", False, []),
        ("aside", False, ["put aside /x/osd/ceph-a"]),
        ("delete", False, ["delete /x/osd/ceph-a"]),
        ("keep", True, ["unmount /x/osd/ceph-a"]),
        ("delete", True, ["unmount /x/osd/ceph-a"]),
    ],
)
def test_data_is_kept_put_aside_or_deleted(data: str, is_tmpfs: bool, expected: list[str]) -> None:  # noqa: FBT001
    daemon = description_of("osd", data=data)
    tmpfs_folders = frozenset([daemon.data_dir] if is_tmpfs else [])
    changes = removal.difference(
        host_state(
            daemon,
            make_unit("inactive", enabled=False),
            existing_paths=frozenset([daemon.data_dir]),
            tmpfs_folders=tmpfs_folders,
        ),
        [daemon],
    )
    assert changes.actions() == expected


@pytest.fixture
def fake_host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Set up a fake host in a temporary folder. Its systemd accepts every command."""
    systemctl_calls: list[tuple[str, ...]] = []
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path / "records"))
    monkeypatch.setattr(daemon_description, "_UNITS", str(tmp_path / "units"))
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "ceph.conf"))
    states = {"ceph-mon@a.service": make_unit("active")}

    def run_systemctl(verb: str, units: Any = (), *_options: str, seconds: float = 0) -> None:
        del seconds
        systemctl_calls.append((verb, *units))
        if verb == "stop" and units:
            states.update(dict.fromkeys(units, make_unit("inactive")))

    monkeypatch.setattr(
        removal.systemctl, "show", lambda names: {name: states[name] for name in names}
    )
    monkeypatch.setattr(removal.systemctl, "run", run_systemctl)
    return tmp_path


def create_mon_files(fake_host: Path, **values: Any) -> daemon_description.Daemon:
    """Create the files of mon.a on the fake host, and return its description."""
    daemon = description_of(
        data_dir=str(fake_host / "mon" / "ceph-a"), settings={"public_addr": ""}, **values
    )
    for path in (daemon.drop_in().path, daemon.state_file_path, f"{daemon.data_dir}/store.db/x"):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text("x")
    (fake_host / "ceph.conf").write_text("[global]\nfsid = x\n[mon.a]\npublic_addr = y\n")
    return daemon


def remove_daemon(daemon: daemon_description.Daemon, fsid: str = "") -> None:
    """Remove the daemon from the fake host."""
    removal.apply(removal.difference(removal.observe([daemon]), [daemon]), 1, fsid)


def test_only_the_store_of_a_removed_mon_is_left(fake_host: Path) -> None:
    daemon = create_mon_files(fake_host)
    remove_daemon(daemon)
    left = sorted(
        str(path.relative_to(fake_host)) for path in fake_host.rglob("*") if path.is_file()
    )
    assert left == ["ceph.conf", "mon/ceph-a/store.db/x"]
    assert not Path(daemon.drop_in().path).parent.exists()
    assert (fake_host / "ceph.conf").read_text() == "[global]\nfsid = x\n"


def test_data_put_aside_is_complete_and_overwrites_nothing(fake_host: Path) -> None:
    for number in (1, 2):
        remove_daemon(create_mon_files(fake_host, data="aside"), OUR_FSID)
        aside = fake_host / "mon" / f"removed-ceph-a-{OUR_FSID}-{number}"
        assert (aside / "store.db" / "x").read_text() == "x"
    assert not (fake_host / "mon" / "ceph-a").exists()


def test_deleted_data_includes_the_target_of_a_link(fake_host: Path) -> None:
    remove_daemon(create_mon_files(fake_host, data="delete"))
    assert not (fake_host / "mon" / "ceph-a").exists()
    (fake_host / "big").mkdir()
    (fake_host / "mon" / "ceph-a").symlink_to(fake_host / "big")
    remove_daemon(create_mon_files(fake_host, data="delete"))
    assert not (fake_host / "big").exists()
    assert not (fake_host / "mon" / "ceph-a").is_symlink()


def test_data_with_a_mount_inside_is_left_alone(
    fake_host: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    daemon = create_mon_files(fake_host, data="delete")
    monkeypatch.setattr(removal.mounts, "mount_points_in", lambda folder: [f"{folder}/store.db"])
    with pytest.raises(removal.HostError, match=r"store.db is mounted there"):
        remove_daemon(daemon)
    assert Path(daemon.data_dir, "store.db", "x").exists()
    assert Path(daemon.state_file_path).exists()


def test_nothing_is_removed_if_the_daemon_does_not_stop(
    fake_host: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    daemon = create_mon_files(fake_host, data="delete")
    monkeypatch.setattr(
        removal.systemctl, "show", lambda names: dict.fromkeys(names, make_unit("active"))
    )
    with pytest.raises(removal.HostError, match=r"ceph-mon@a.service: still there"):
        remove_daemon(daemon)
    assert Path(daemon.state_file_path).exists()
    assert Path(daemon.data_dir).exists()


def report_mon_store(monkeypatch: pytest.MonkeyPatch, **values: Any) -> None:
    """Make the host report one mon store with these fields."""
    store = mon_store.MonStore("a", "/x/mon/ceph-a", **values)
    monkeypatch.setattr(mon_store, "observe", lambda: [store])


def test_a_mon_of_another_cluster_is_refused_with_both_fsids(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    report_mon_store(monkeypatch, fsid=FOREIGN_FSID)
    with pytest.raises(
        removal.HostError, match=f"mon.a belongs to the cluster {FOREIGN_FSID}, not to {OUR_FSID}"
    ):
        removal.check([description_of()], OUR_FSID)


def test_a_mon_with_unreadable_data_is_stopped_only_if_its_data_is_kept(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    report_mon_store(monkeypatch, problem="no answer")
    removal.check([description_of()], OUR_FSID)
    for data in ("aside", "delete"):
        with pytest.raises(removal.HostError, match=r"its fsid cannot be read \(no answer\)"):
            removal.check([description_of(data=data)], OUR_FSID)


@pytest.mark.parametrize(
    ("conf_fsid", "host_key", "is_ours"),
    [
        (OUR_FSID, "ours", True),
        (OUR_FSID, "", True),
        ("", "ours", True),
        (FOREIGN_FSID, "ours", False),
        (OUR_FSID, "theirs", False),
        ("", "", False),
    ],
    ids=["ours", "no key here", "conf emptied", "another conf", "another key", "no word"],
)
def test_a_damaged_store_is_put_aside_if_other_files_prove_that_it_is_ours(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    conf_fsid: str,
    host_key: str,
    is_ours: bool,  # noqa: FBT001
) -> None:
    files = {
        "ceph.conf": f"[global]\nfsid = {conf_fsid}\n",
        "ceph.mon.keyring": f"[mon.]\nkey = {host_key}\n" if host_key else "",
        "store/keyring": "[mon.]\nkey = ours\n",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "ceph.conf"))
    monkeypatch.setattr(cluster, "MON_KEYRING", str(tmp_path / "ceph.mon.keyring"))
    report_mon_store(monkeypatch, problem="Corruption")
    with contextlib.nullcontext() if is_ours else pytest.raises(removal.HostError):
        removal.check([description_of(data="aside", data_dir=str(tmp_path / "store"))], OUR_FSID)
    with pytest.raises(removal.HostError):
        removal.check([description_of(data="delete", data_dir=str(tmp_path / "store"))], OUR_FSID)


def test_an_osd_of_another_cluster_is_refused(tmp_path: Path) -> None:
    (tmp_path / "ceph_fsid").write_text(f"{FOREIGN_FSID}\n")
    daemon = dataclasses.replace(description_of("osd"), data_dir=str(tmp_path))
    with pytest.raises(removal.HostError, match=r"osd\.a belongs to the cluster"):
        removal.check([daemon], OUR_FSID)
    removal.check([daemon], FOREIGN_FSID)
    removal.check([daemon], "")


def test_a_file_and_a_link_to_nothing_are_deleted_too(tmp_path):
    file, link = tmp_path / "file", tmp_path / "link"
    file.touch()
    link.symlink_to(tmp_path / "gone")
    removal.delete_tree(file)
    removal.delete_tree(link)
    assert {file, link}.isdisjoint(tmp_path.iterdir())


@pytest.mark.parametrize("uuid_in_folder", [OUR_FSID, ""])
def test_ceph_volume_no_longer_starts_a_removed_osd(tmp_path, monkeypatch, uuid_in_folder):
    boot_unit = f"ceph-volume@lvm-1-{OUR_FSID}.service"
    for name in (boot_unit, f"ceph-volume@lvm-11-{FOREIGN_FSID}.service"):
        (tmp_path / name).touch()
    (tmp_path / "fsid").write_text(uuid_in_folder)
    osd = description_of("osd", id="1", data_dir=str(tmp_path))
    monkeypatch.setattr(removal, "BOOT_UNITS", tmp_path)
    monkeypatch.setattr(removal.systemctl, "show", lambda _units: {osd.unit: make_unit()})
    assert removal.difference(removal.observe([osd]), [osd]).disable == [
        boot_unit,
        "ceph-osd@1.service",
    ]
