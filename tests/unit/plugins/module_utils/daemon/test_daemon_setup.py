"""Test which actions set up the described daemons, for different states of a host.

A daemon's state file has two hashes: `record` of its configuration, and `process` of the settings
that need a restart. A "run by hand" is an admin's run of the role, which passes no `record`.
"""

import dataclasses
import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_description,
    daemon_setup,
)

from tests.fakes.descriptions import make_description

ENTRY = make_description("mgr", "a")


def mgr_description(record: str) -> daemon_description.Daemon:
    """Return the description of mgr.a with this configuration hash."""
    return daemon_description.parse({**ENTRY, "record": record})


@pytest.fixture
def daemon_with_limits(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> daemon_description.Daemon:
    """Return a daemon with resource limits, and store it as already set up on this host."""
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    limits = {"memory_limit": 3 << 30, "cpu_limit": 0}
    environment = {"POD_MEMORY_LIMIT": str(3 << 30)}
    daemon = daemon_description.parse(
        {**ENTRY, "record": "r", "resources": limits, "environment": environment}
    )
    (tmp_path / "mgr.a.json").write_text(daemon.state_file().content)
    return daemon


@pytest.mark.parametrize(
    ("passed_record", "state_file_content", "expected"),
    [
        ("", {"record": "5f1d0c2a"}, "5f1d0c2a"),
        ("77aa01b3", {"record": "5f1d0c2a"}, "77aa01b3"),
        ("", None, ""),
        ("", ["not", "an", "object"], ""),
    ],
    ids=["kept", "replaced", "none", "odd"],
)
def test_a_record_is_kept_if_none_is_given(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    passed_record: str,
    state_file_content: object,
    expected: str,
) -> None:
    """A content of None means that there is no state file."""
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    if state_file_content is not None:
        (tmp_path / "mgr.a.json").write_text(json.dumps(state_file_content))
    assert daemon_setup.fill_from_state_file(mgr_description(passed_record)).config_hash == expected


def test_a_run_by_hand_keeps_restart_on(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    daemon = dataclasses.replace(mgr_description("r.n"), restart_on="public=192.0.2.0/24")
    (tmp_path / "mgr.a.json").write_text(daemon.state_file().content)
    assert daemon_setup.fill_from_state_file(mgr_description("")) == daemon


@pytest.mark.parametrize(
    ("passed_limits", "record", "limit"),
    [({}, "r", "3221225472"), ({"memory_limit": 3221225472}, "r", "3221225472")],
    ids=["nothing", "the-same"],
)
def test_a_run_by_hand_keeps_limits_and_environment(
    daemon_with_limits: daemon_description.Daemon,
    passed_limits: dict[str, int],
    record: str,
    limit: str,
) -> None:
    by_hand = daemon_description.parse(
        {**ENTRY, "resources": {"memory_limit": 0, "cpu_limit": 0, **passed_limits}}
    )
    filled = daemon_setup.fill_from_state_file(by_hand)
    assert (filled.config_hash, dict(filled.resources)["memory_limit"]) == (record, limit)
    assert filled.restart_hash == daemon_with_limits.restart_hash
    assert filled.drop_in() == daemon_with_limits.drop_in()


def test_other_limits_drop_the_record(
    daemon_with_limits: daemon_description.Daemon,
) -> None:
    by_hand = daemon_description.parse(
        {**ENTRY, "resources": {"memory_limit": 1 << 30, "cpu_limit": 0}}
    )
    filled = daemon_setup.fill_from_state_file(by_hand)
    assert (filled.config_hash, dict(filled.resources)) == ("", {"memory_limit": str(1 << 30)})
    assert filled.environment == daemon_with_limits.environment


def test_settings_made_by_hand_can_be_removed_by_hand(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    limited = daemon_description.parse({**ENTRY, "resources": {"memory_limit": 1 << 30}})
    (tmp_path / "mgr.a.json").write_text(limited.state_file().content)
    assert daemon_setup.fill_from_state_file(mgr_description("")).resources == ()


def make_unit(active: str = "active") -> daemon_setup.systemctl.Unit:
    """Return an installed and enabled unit in this state."""
    return daemon_setup.systemctl.Unit(
        name="", loaded=True, active=active, sub="running", enabled=True
    )


def make_host_state(daemon: daemon_description.Daemon, **changes: object) -> daemon_setup.State:
    """Return a host on which the daemon runs as described, except for `changes`."""
    values: dict[str, object] = {
        "units": {daemon.unit: make_unit(), daemon.target: make_unit(), "ceph.target": make_unit()},
        "files_to_write": [],
        "state_files_to_write": [],
        "saved_restart_hashes": {daemon.name: daemon.restart_hash},
        "missing_paths": frozenset(),
    }
    return daemon_setup.State(**{**values, **changes})  # type: ignore[arg-type]


def test_nothing_is_done_for_a_daemon_that_runs_as_described() -> None:
    daemon = mgr_description("5f1d0c2a")
    assert daemon_setup.difference(make_host_state(daemon), [daemon]).actions() == []


def test_a_stopped_daemon_is_started_and_a_failed_one_also_reset() -> None:
    daemon = mgr_description("5f1d0c2a")
    units = {
        daemon.unit: make_unit(active="failed"),
        daemon.target: make_unit(),
        "ceph.target": make_unit(),
    }
    changes = daemon_setup.difference(make_host_state(daemon, units=units), [daemon])
    assert (changes.reset_failed, changes.start, changes.restart) == (
        [daemon.unit],
        [daemon.unit],
        [],
    )


@pytest.mark.parametrize(
    ("enabled", "wanted", "expected"),
    [
        (False, True, (["ceph-mgr@a.service"], [])),
        (True, False, ([], ["ceph-mgr@a.service"])),
        (False, False, ([], [])),
    ],
    ids=["begins to", "does not any more", "does not yet"],
)
def test_whether_a_daemon_starts_with_its_host(
    *, enabled: bool, wanted: bool, expected: tuple[list[str], list[str]]
) -> None:
    daemon = mgr_description("5f1d0c2a")
    current_unit = dataclasses.replace(make_unit(), enabled=enabled)
    host_state = make_host_state(
        daemon,
        units={daemon.unit: current_unit, daemon.target: make_unit(), "ceph.target": make_unit()},
    )
    changes = daemon_setup.difference(host_state, [daemon], enabled=wanted)
    assert (changes.enable, changes.disable) == expected


def test_a_written_file_alone_restarts_nothing() -> None:
    daemon = mgr_description("5f1d0c2a")
    changes = daemon_setup.difference(
        make_host_state(daemon, files_to_write=[daemon.drop_in()]), [daemon]
    )
    assert (changes.reload, changes.restart, changes.start) == (True, [], [])


def test_only_a_change_that_needs_a_restart_restarts() -> None:
    daemon = mgr_description("5f1d0c2a")
    changes = daemon_setup.difference(
        make_host_state(daemon, saved_restart_hashes={daemon.name: "another"}), [daemon]
    )
    assert changes.restart == [daemon.unit]


def with_init(folder: Path, script: str) -> daemon_description.Daemon:
    """Return a daemon whose init step runs `script`, which must create store.db in `.mkfs`."""
    step = daemon_description.SetupCommand(
        ("sh", "-c", script), str(folder / "store.db"), str(folder / ".mkfs")
    )
    return dataclasses.replace(mgr_description(""), data_dir=str(folder), init_commands=(step,))


@pytest.fixture
def any_owner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the tests' user own all files, and skip the changes to units."""
    status = tmp_path.stat()
    ids = (status.st_uid, status.st_gid)
    monkeypatch.setattr(daemon_setup.managed_file, "uid_and_gid", lambda *_: ids)
    monkeypatch.setattr(daemon_setup, "_apply_unit_changes", lambda _changes: None)


def set_up_new_daemon(daemon: daemon_description.Daemon) -> daemon_setup.Changes:
    """Set up the daemon as if it had no data yet, and return the changes."""
    missing = frozenset({step.creates for step in daemon.init_commands})
    changes = daemon_setup.difference(make_host_state(daemon, missing_paths=missing), [daemon])
    daemon_setup.begin(changes, [daemon])
    daemon_setup.finish(changes, [daemon], 0, 0)
    return changes


@pytest.mark.usefixtures("any_owner")
def test_staged_data_is_moved_into_its_place(tmp_path: Path) -> None:
    set_up_new_daemon(
        with_init(tmp_path, f"cd {tmp_path}/.mkfs && mkdir store.db && echo k > keyring")
    )
    assert sorted(path.name for path in tmp_path.iterdir()) == ["keyring", "store.db"]


@pytest.mark.usefixtures("any_owner")
def test_an_interrupted_step_runs_again(tmp_path: Path) -> None:
    (tmp_path / ".mkfs").mkdir()
    (tmp_path / ".mkfs" / "half").touch()
    with pytest.raises(daemon_setup.HostError, match="rc 1"):
        set_up_new_daemon(with_init(tmp_path, f"touch {tmp_path}/.mkfs/store.db; exit 1"))
    assert not (tmp_path / "store.db").exists()
    set_up_new_daemon(with_init(tmp_path, f"touch {tmp_path}/.mkfs/store.db"))
    assert [path.name for path in tmp_path.iterdir()] == ["store.db"]


def test_commands_before_a_start_run_at_once_for_a_running_daemon(tmp_path: Path) -> None:
    step = daemon_description.SetupCommand(("true",), str(tmp_path / "keyring"))
    daemon = dataclasses.replace(mgr_description(""), before_start_commands=(step,))
    missing = frozenset({step.creates})
    running = daemon_setup.difference(make_host_state(daemon, missing_paths=missing), [daemon])
    assert running.steps == [(daemon, step)]
    units = {
        daemon.unit: make_unit(active="inactive"),
        daemon.target: make_unit(),
        "ceph.target": make_unit(),
    }
    stopped = daemon_setup.difference(
        make_host_state(daemon, missing_paths=missing, units=units), [daemon]
    )
    assert stopped.steps == []


def test_a_unit_that_is_not_installed_is_refused(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(daemon_setup.program, "require", lambda _programs: None)
    daemon = mgr_description("")
    units = {daemon.unit: dataclasses.replace(make_unit(), loaded=False)}
    with pytest.raises(daemon_setup.HostError, match=r"ceph-mgr@a\.service"):
        daemon_setup.check(make_host_state(daemon, units=units), [daemon])


def store_outdated_settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, active: str) -> None:
    """Store outdated settings for mgr.a, and give its unit the state `active`."""
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    (tmp_path / "mgr.a.json").write_text('{"record": "old", "process": "old"}')
    shown = {mgr_description("").unit: make_unit(active)}
    monkeypatch.setattr(daemon_setup.systemctl, "show", lambda names: shown if names else {})


@pytest.mark.parametrize(
    ("active", "restart", "waits"),
    [("active", False, True), ("active", True, False), ("inactive", False, False)],
)
def test_a_running_daemon_that_must_not_be_restarted_waits(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    active: str,
    restart: bool,  # noqa: FBT001
    waits: bool,  # noqa: FBT001
) -> None:
    store_outdated_settings(tmp_path, monkeypatch, active)
    daemon = dataclasses.replace(mgr_description("new"), may_restart=restart)
    assert daemon_setup.daemons_with_postponed_restart([daemon]) == ([daemon] if waits else [])


def test_a_daemon_without_a_record_does_not_wait(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    assert (
        daemon_setup.daemons_with_postponed_restart(
            [dataclasses.replace(mgr_description("new"), may_restart=False)]
        )
        == []
    )


def test_a_unit_with_an_alias_starts_with_its_host_without_enable(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    systemctl_calls: list[tuple[object, ...]] = []
    monkeypatch.setattr(
        daemon_setup.systemctl, "run", lambda *arguments, **_: systemctl_calls.append(arguments)
    )
    gateway = "ceph-radosgw@rgw.objects.a.service"
    units = [gateway, "ceph-mgr@a.service", "ceph.target"]
    daemon_setup.begin(daemon_setup.Changes(enable=units), [])
    assert systemctl_calls[:2] == [
        ("add-wants", [gateway], "ceph-radosgw.target"),
        ("enable", ["ceph-mgr@a.service", "ceph.target"]),
    ]


def test_an_option_that_a_gateway_no_longer_gets_leaves_ceph_conf(tmp_path, monkeypatch):
    def gateway(**settings):
        return daemon_description.parse(
            {**make_description("rgw", "s.a"), "settings": settings, "restart_on": str(settings)}
        )

    conf = tmp_path / "ceph.conf"
    conf.write_text("[client.rgw.s.a]\nrgw_zone = s\nrgw_run_sync_thread = false\ndebug_rgw = 5\n")
    former = gateway(rgw_zone="s", rgw_run_sync_thread="false")
    (tmp_path / "rgw.s.a.json").write_text(former.state_file().content)
    monkeypatch.setattr(daemon_description, "RECORDS", str(tmp_path))
    monkeypatch.setattr(daemon_setup.cluster, "CONF", str(conf))

    written = daemon_setup._conf(daemon_setup.Conf({}), [gateway(rgw_zone="s")])

    assert written.content == "[client.rgw.s.a]\nrgw_zone = s\ndebug_rgw = 5\n"


@pytest.mark.parametrize("password", ["hunter2", "hunter'2", "'hunter\"2", "hunter=2", "\\hunter"])
@pytest.mark.parametrize("other_options", [{}, {"rgw_ldap_binddn": "cn=a"}])
def test_the_diff_of_a_record_shows_no_password(
    other_options: dict[str, str], password: str
) -> None:
    options = str({**other_options, "rgw_keystone_admin_password": password})
    secret_fields = {"restart_on": options, "environment": {"A_TOKEN": password}}
    record = daemon_description.parse(
        {**make_description("rgw", "s3.a"), **secret_fields}
    ).state_file()

    (shown,) = daemon_setup.managed_file.diff([record])

    assert "rgw_keystone_admin_password" in shown["after"]
    assert "hunter" not in shown["after"]
