"""Test the facts about the daemons on a host.

`record` is the configuration hash in a daemon's state file. `data` says whether it has data. A
mon's `store` names the kind of trouble with its store, or is "". OUR_FSID and FOREIGN_FSID are
fsids.
"""

import errno
import json
import time
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
    records,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import found_daemons
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import monmap
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import unit_states

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
LEADER = monmap.MonView(
    fsid=OUR_FSID,
    epoch=2,
    state="leader",
    quorum=(0,),
    members=(monmap.Member(name="a", rank=0, addrs=("v2:10.1.2.3:3300/0",)),),
)


class Host:
    """A fake host with systemd units and mons. Its folders are in a temporary folder."""

    def __init__(self, root: Path) -> None:
        self.data, self.records, self.etc = root / "data", root / "records", root / "etc"
        self.records.mkdir()
        self.units: dict[str, unit_states.Unit] | unit_states.UnitsError = {}
        self.running: dict[str, monmap.MonView | CephError] = {}
        self.stopped: dict[str, monmap.MonView | CephError] = {}

    def put(self, path: str, text: str = "x") -> None:
        """Write a file below the folder that stands for /var/lib/ceph."""
        target = self.data / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(text)

    def show(self, _names: Any) -> dict[str, unit_states.Unit]:
        """Return the states of the units, or raise the error that the test has set."""
        if isinstance(self.units, unit_states.UnitsError):
            raise self.units
        return self.units

    @staticmethod
    def view(known: dict[str, monmap.MonView | CephError], mon_id: str) -> monmap.MonView:
        """Return or raise what is set for this mon in `running` (socket) or `stopped` (store)."""
        answer = known.get(mon_id, CephError(errno.ENOENT, f"{mon_id}: nobody there"))
        if isinstance(answer, CephError):
            raise answer
        return answer

    def collect(self) -> tuple[dict[str, dict[str, Any]], dict[str, monmap.MonView], list[str]]:
        """Return the daemons' facts by name, the running mons' views by id, and the errors."""
        errors: list[str] = []
        daemons, views = found_daemons.collect(errors)
        return {f"{daemon.type}.{daemon.id}": daemon.result() for daemon in daemons}, views, errors


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    fake_host = Host(tmp_path)
    monkeypatch.setattr(layout, "DATA", fake_host.data)
    monkeypatch.setattr(records, "FOLDER", fake_host.records)
    monkeypatch.setattr(unit_states, "ETC", fake_host.etc)
    monkeypatch.setattr(unit_states, "show", fake_host.show)
    monkeypatch.setattr(
        monmap, "read_from_socket", lambda mon: fake_host.view(fake_host.running, mon)
    )
    monkeypatch.setattr(
        monmap, "read_from_store", lambda mon: fake_host.view(fake_host.stopped, mon)
    )
    return fake_host


def test_an_empty_host_has_none(host: Host) -> None:
    (host.data / "mon" / "ceph-a").mkdir(parents=True)
    (host.data / "mon" / "other-a").mkdir()
    host.put("mon/notes")
    assert host.collect() == ({}, {}, [])


def test_data_records_and_units_are_combined(host: Host) -> None:
    host.put("mgr/ceph-a/keyring")
    (host.records / "osd.3.json").write_text(json.dumps({"record": "77aa", "files": {}}))
    host.units = {
        "ceph-mgr@a.service": unit_states.Unit(active="active", enabled=True),
        "ceph-osd@5.service": unit_states.Unit(active="failed", enabled=False),
        "ceph-osd@6.service": unit_states.Unit(active="inactive", enabled=False),
    }
    daemons, _views, errors = host.collect()
    assert sorted(daemons) == ["mgr.a", "osd.3", "osd.5"]
    assert daemons["mgr.a"] == {
        **dict.fromkeys(("unit", "image", "outdated", "cannot_start"), ""),
        "type": "mgr",
        "id": "a",
        "fsid": "",
        "keyring": True,
        "data": True,
        "active": "active",
        "enabled": True,
        "record": "",
        "described": {},
        "drifted": [],
        "osd_uuid": "",
        "uptime": -1.0,
        "memory_bytes": 0,
        "version": "",
    }
    assert (daemons["osd.3"]["record"], daemons["osd.3"]["data"]) == ("77aa", False)
    assert daemons["osd.5"]["active"] == "failed"
    assert errors == []


def test_data_put_aside_is_listed_once_with_its_cluster(host: Host) -> None:
    stores = (f"d-{OUR_FSID}-1", f"d-{OUR_FSID}-2", "d-2", f"store-1-{OUR_FSID}-1")
    for name in stores:
        host.put(f"mon/removed-ceph-{name}/store.db")
    host.put(f"osd/removed-ceph-3-{OUR_FSID}-1/fsid")
    assert found_daemons.removed_with_kept_data() == [
        {"type": "mon", "id": "d", "fsid": ""},
        {"type": "mon", "id": "d", "fsid": OUR_FSID},
        {"type": "mon", "id": "store-1", "fsid": OUR_FSID},
        {"type": "osd", "id": "3", "fsid": OUR_FSID},
    ]


def test_a_running_mon_is_asked(host: Host) -> None:
    host.put("mon/ceph-a/keyring")
    host.units = {"ceph-mon@a.service": unit_states.Unit(active="active", enabled=True)}
    host.running["a"] = LEADER
    daemons, views, _errors = host.collect()
    mon = daemons["mon.a"]
    assert (mon["fsid"], mon["mon_state"], mon["monmap_epoch"]) == (OUR_FSID, "leader", 2)
    assert mon["monmap"] == ({"name": "a", "addr": "10.1.2.3", "addrs": ["v2:10.1.2.3:3300/0"]},)
    assert views == {"a": LEADER}


def test_a_stopped_mons_store_names_its_cluster(host: Host) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    host.stopped["a"] = monmap.MonView(fsid=FOREIGN_FSID, epoch=0)
    daemons, views, errors = host.collect()
    mon = daemons["mon.a"]
    assert (mon["fsid"], mon["monmap_epoch"], mon["mon_state"]) == (FOREIGN_FSID, 0, "")
    assert (views, errors) == ({}, [])


def test_an_unreadable_store_is_reported(host: Host) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    host.stopped["a"] = CephError(errno.EIO, "ceph-mon failed (1): corrupt")
    daemons, _views, errors = host.collect()
    assert (daemons["mon.a"]["fsid"], daemons["mon.a"]["monmap_epoch"]) == ("", -1)
    assert daemons["mon.a"]["data"]
    assert errors == ["mon.a: ceph-mon failed (1): corrupt"]
    assert ("mon.a: " + daemons["mon.a"]["problem"], daemons["mon.a"]["store"]) == (errors[0], "")


@pytest.mark.parametrize(
    ("number", "state"), [(errno.EUCLEAN, "broken"), (errno.ENOSPC, "refused"), (errno.EBUSY, "")]
)
def test_a_stores_problem_is_refused_or_broken(host: Host, number: int, state: str) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    host.stopped["a"] = CephError(number, "mon.a: why")
    assert host.collect()[0]["mon.a"]["store"] == state


def test_the_store_of_a_mon_between_two_starts_is_read(host: Host) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    pausing = unit_states.Unit(active="activating", enabled=True, awaits_restart=True)
    host.units = {"ceph-mon@a.service": pausing}
    host.running["a"] = CephError(errno.ECONNREFUSED, "nobody listens")
    host.stopped["a"] = monmap.MonView(fsid=OUR_FSID, epoch=2)
    daemons, _views, errors = host.collect()
    assert (daemons["mon.a"]["fsid"], errors) == (OUR_FSID, [])


def test_a_mon_that_has_just_started_is_looked_at_when_it_answers_or_has_ended(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    host.put("mon/ceph-a/store.db/MANIFEST")
    started = unit_states.Unit(active="active", enabled=True, started=time.monotonic())
    pausing = unit_states.Unit(active="activating", enabled=True, awaits_restart=True)
    states = iter([started, started, pausing])
    monkeypatch.setattr(unit_states, "show", lambda _names: {"ceph-mon@a.service": next(states)})
    monkeypatch.setattr(time, "sleep", lambda _seconds: None)
    host.stopped["a"] = CephError(errno.EUCLEAN, "mon.a: no CURRENT")
    assert host.collect()[0]["mon.a"]["store"] == "broken"


def test_a_mon_whose_store_is_gone_is_broken_and_not_just_stopped(host: Host) -> None:
    host.put("mon/ceph-a/keyring")
    assert host.collect()[0]["mon.a"]["store"] == ""
    host.put("mon/ceph-a/kv_backend")
    mon = host.collect()[0]["mon.a"]
    assert (mon["store"], mon["problem"].endswith("store.db is missing")) == ("broken", True)


def test_an_unfinished_mon_has_no_data(host: Host) -> None:
    host.put("mon/ceph-a/.mkfs/store.db/CURRENT")
    host.put("mon/ceph-a/keyring")
    assert not host.collect()[0]["mon.a"]["data"]
    host.put("mon/ceph-a/store.db/CURRENT")
    assert host.collect()[0]["mon.a"]["data"]


@pytest.mark.parametrize("active", ["active", "activating", "deactivating", "reloading"])
def test_the_store_of_a_mon_that_may_run_is_not_opened(host: Host, active: str) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    host.units = {"ceph-mon@a.service": unit_states.Unit(active=active, enabled=True)}
    host.stopped["a"] = monmap.MonView(fsid=FOREIGN_FSID)
    daemons, _views, errors = host.collect()
    assert daemons["mon.a"]["fsid"] == ""
    assert errors == ["mon.a: a: nobody there"]


def test_a_hanging_mon_does_not_count_as_stopped(host: Host) -> None:
    host.put("mon/ceph-a/store.db/CURRENT")
    host.running["a"] = CephError(errno.ETIMEDOUT, "no answer within 2 s")
    host.stopped["a"] = monmap.MonView(fsid=FOREIGN_FSID)
    daemons, _views, errors = host.collect()
    assert daemons["mon.a"]["fsid"] == ""
    assert errors == ["mon.a: no answer within 2 s"]


def test_without_systemd_states_are_unknown(host: Host) -> None:
    host.put("osd/ceph-3/fsid", "11111111-0000-4000-8000-000000000001\n")
    host.put("osd/ceph-3/ceph_fsid", f"{OUR_FSID}\n")
    host.units = unit_states.UnitsError("systemctl: not there")
    daemons, _views, errors = host.collect()
    osd = daemons["osd.3"]
    assert osd["active"] == "unknown"
    assert (osd["osd_uuid"], osd["fsid"]) == ("11111111-0000-4000-8000-000000000001", OUR_FSID)
    assert errors == ["systemctl: not there"]


def test_an_osds_key_is_shown_as_a_digest(host: Host) -> None:
    host.put("osd/ceph-3/keyring", "[osd.3]\n\tkey = AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA==\n")
    (osd,), _views = found_daemons.collect([])
    digest = "sha256:c6bc2266810ab741bcea66d4a01d15ad66323fb32dd6356ce6210fcacada70c9"
    assert osd.result()["key_digest"] == digest


def stopped_osd(osd_id: str) -> found_daemons.Daemon:
    """Return a stopped OSD whose uuid is not known yet."""
    return found_daemons.Daemon(
        type="osd",
        id=osd_id,
        data=False,
        keyring=False,
        active="inactive",
        enabled=True,
        record="",
        drifted=[],
    )


def osd_label(osd_id: int, uuid: str, fsid: str) -> dict[str, Any]:
    """Return what a disk's BlueStore label says about its OSD."""
    return {"id": osd_id, "uuid": uuid, "fsid": fsid}


@pytest.mark.parametrize("order", [1, -1])
def test_two_clusters_on_one_host(order: int) -> None:
    labels = [
        osd_label(0, "ours", OUR_FSID),
        osd_label(0, "theirs", FOREIGN_FSID),
        osd_label(-1, "db", OUR_FSID),
    ][::order]
    daemon = stopped_osd("0")
    found_daemons.fill_osd_uuids([daemon], labels, OUR_FSID)
    assert (daemon.osd_uuid, daemon.fsid) == ("ours", OUR_FSID)


@pytest.mark.parametrize(
    "labels",
    [
        [],
        [osd_label(0, "theirs", FOREIGN_FSID)],
        [osd_label(0, "one", OUR_FSID), osd_label(0, "two", OUR_FSID)],
    ],
)
def test_an_osd_needs_a_single_matching_label_for_its_uuid(labels: list[dict[str, Any]]) -> None:
    daemon = stopped_osd("0")
    found_daemons.fill_osd_uuids([daemon], labels, OUR_FSID)
    assert daemon.osd_uuid == ""


def test_a_mirroring_daemon_that_somebody_else_set_up_is_not_reported(host: Host) -> None:
    host.put("rbd-mirror/ceph-theirs/keyring")
    host.put("rbd-mirror/ceph-a/keyring")
    (host.records / "rbd-mirror.a.json").write_text('{"record": "set up"}')
    assert [daemon.id for daemon in found_daemons.collect([])[0]] == ["a"]
