"""Test the facts that the module gathers about a host and its cluster.

The two numbers for `observe` are the timeouts for devices and for the cluster. `speaks` asks a host
to describe the cluster even if its mon does not lead. `asks` is whether the host queries Ceph.
"""

import json
from pathlib import Path
from typing import Any, Self

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import ceph_client
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    child,
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import found_daemons
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import devices
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import ceph_install
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import monmap
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import cluster_view
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_host_info

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
MEMBER = monmap.Member(name="a", rank=0, addrs=("v2:10.1.2.3:3300/0",))
PROBING_MON = monmap.MonView(fsid="f", epoch=1, state="probing", members=())
LEADER = monmap.MonView(fsid="f", epoch=1, state="leader", quorum=(0,), members=(MEMBER,))
PEON = monmap.MonView(fsid="f", epoch=1, state="peon", quorum=(0,), members=(MEMBER,))
MON = found_daemons.Mon(
    type="mon",
    id="a",
    data=True,
    keyring=True,
    active="active",
    enabled=True,
    record="",
    drifted=[],
)
DISK = devices.Device(
    name="sda",
    path="/dev/sda",
    type="disk",
    size=1,
    osd={"id": 0, "uuid": "u", "fsid": "f", "description": "main"},
)


@pytest.fixture
def mon_states(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, monmap.MonView]:
    """Set up a fake host with one mon and one disk. Return the mons' states by id, to be filled.

    Every file that could contain a key does contain one.
    """
    views: dict[str, monmap.MonView] = {}
    conf, admin = tmp_path / "ceph.conf", tmp_path / "admin.keyring"
    conf.write_text(f"[global]\nfsid = f\nmon_host = 10.1.2.3\nkey = {KEY}\n")
    admin.write_text(f"[client.admin]\nkey = {KEY}\n")
    monkeypatch.setattr(ceph_install, "CONF", conf)
    monkeypatch.setattr(ceph_install, "ADMIN_KEYRING", admin)
    monkeypatch.setattr(layout, "DATA", tmp_path)
    monkeypatch.setattr(found_daemons, "collect", lambda _errors: ([MON], views))
    monkeypatch.setattr(devices, "collect", lambda _seconds, _errors: [DISK])
    return views


class Client:
    """A cluster with a key in every answer and in every error."""

    def __init__(self, name: str, keyring: str, timeout: float) -> None:
        self.settings = (name, keyring, timeout)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_args: object) -> None: ...

    def command(self, prefix: str, **_arguments: Any) -> Any:
        if prefix == "auth ls":
            return {"auth_dump": [{"entity": "osd.0", "key": KEY, "caps": {"osd": "allow *"}}]}
        raise ceph_client.CephError(22, f"{prefix}: refused for key {KEY}")


def test_the_result_has_every_documented_field(mon_states: dict[str, monmap.MonView]) -> None:
    documented = yaml.safe_load(ceph_host_info.RETURN)
    facts = ceph_host_info.observe(1.0, 1.0)
    assert set(facts) == set(documented)
    assert set(facts["host"]) == set(documented["host"]["contains"])
    sample = documented["host"]["contains"]
    assert set(facts["host"]["daemons"][0]) == set(sample["daemons"]["sample"][0])
    assert set(facts["host"]["devices"][0]) == set(sample["devices"]["sample"][0])
    assert set(facts["host"]["devices"][0]["osd"]) == set(sample["devices"]["sample"][0]["osd"])
    assert set(facts["host"]["conf"]) == set(sample["conf"]["sample"])


def test_the_sample_of_the_cluster_has_every_section() -> None:
    sample = yaml.safe_load(ceph_host_info.RETURN)["cluster"]["sample"]
    sections = {*cluster_view._SECTIONS, *cluster_view.quorum_facts(LEADER), "ok_to_stop", "errors"}
    assert set(sample) == sections | {"forecast", "move"}


@pytest.mark.parametrize(("view", "asks"), [(LEADER, True), (PEON, False), (None, False)])
def test_only_the_leaders_host_describes_the_cluster(
    mon_states: dict[str, monmap.MonView],
    monkeypatch: pytest.MonkeyPatch,
    view: monmap.MonView | None,
    asks: bool,  # noqa: FBT001
) -> None:
    if view:
        mon_states["a"] = view
    monkeypatch.setattr(ceph_client, "CephClient", Client)
    facts = ceph_host_info.observe(1.0, 1.0)
    assert (facts["cluster"] is not None) is asks


@pytest.mark.parametrize(("view", "asks"), [(LEADER, True), (PEON, True), (PROBING_MON, False)])
def test_a_follower_describes_the_cluster_on_request(
    mon_states: dict[str, monmap.MonView],
    monkeypatch: pytest.MonkeyPatch,
    view: monmap.MonView,
    asks: bool,  # noqa: FBT001
) -> None:
    mon_states["a"] = view
    monkeypatch.setattr(ceph_client, "CephClient", Client)
    assert (ceph_host_info.observe(1.0, 1.0, speaks=True)["cluster"] is not None) is asks


def test_the_result_has_no_keys(
    mon_states: dict[str, monmap.MonView], monkeypatch: pytest.MonkeyPatch
) -> None:
    mon_states["a"] = LEADER
    monkeypatch.setattr(ceph_client, "CephClient", Client)
    text = json.dumps(ceph_host_info.observe(1.0, 1.0))
    assert KEY not in text
    assert "refused for key" in text
    assert '"osd.0"' in text


def test_the_mons_own_keyring_replaces_a_lost_one(
    mon_states: dict[str, monmap.MonView], tmp_path: Path
) -> None:
    (tmp_path / "mon" / "ceph-a").mkdir(parents=True)
    (tmp_path / "mon" / "ceph-a" / "keyring").touch()
    assert [name for name, _file in ceph_host_info._keyrings("a")] == ["client.admin", "mon."]
    ceph_install.ADMIN_KEYRING.unlink()
    assert [name for name, _file in ceph_host_info._keyrings("a")] == ["mon."]


def test_options_and_their_documentation_agree() -> None:
    options = yaml.safe_load(ceph_host_info.DOCUMENTATION)["options"]
    assert {name: option.get("default") for name, option in options.items()} == {
        "timeout": 120,
        "runtime": None,
        "device_timeout": 5.0,
        "cluster_timeout": 10.0,
        "digests": {},
        "secret_facts": {},
        "certificates": {},
        "restarting_osds": [],
        "restarting_at_once": 20,
        "grown_osds": False,
        "thorough": False,
        "question": {},
        "package_query": {},
        "package_repository": None,
        "speaks": False,
    }
    assert yaml.safe_load(ceph_host_info.EXAMPLES)


@pytest.mark.parametrize(
    ("programs", "error"), [(["ceph-volume"], "ceph-volume lvm list: it gave no answer"), ([], "")]
)
def test_volumes_that_ceph_volume_could_not_list_are_unknown(
    mon_states: dict[str, monmap.MonView],
    monkeypatch: pytest.MonkeyPatch,
    programs: list[str],
    error: str,
) -> None:
    inactive_lvm_disk = devices.Device("sdb", "/dev/sdb", "disk", 1, filesystem="LVM2_member")
    monkeypatch.setattr(devices, "collect", lambda _seconds, _errors: [inactive_lvm_disk])
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: (0, "", ""))
    monkeypatch.setattr(ceph_install, "programs", lambda _source: programs)
    host = ceph_host_info.observe(1.0, 1.0)["host"]
    assert (host["osds_lvm"], host["volumes_error"]) == ([], error)
    assert "ceph-volume lvm list: it gave no answer" in host["errors"]
