import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd.systemctl import Unit
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_systemd_daemon_info

UNITS = {
    "ceph-mgr@a.service": Unit("ceph-mgr@a.service", active="active", sub="running"),
    "ceph-osd@1.service": Unit("ceph-osd@1.service", active="activating", restarts=3),
}


def test_the_text_has_state_and_journal_of_each_daemon(
    run_module, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(systemctl, "show", lambda units: {name: UNITS[name] for name in units})
    monkeypatch.setattr(systemctl, "journal_tail", lambda unit: f"{unit} says no")
    daemons = [{"type": "mgr", "id": "a"}, {"type": "osd", "id": 1}]
    result = run_module(ceph_systemd_daemon_info, daemons=daemons)
    assert [daemon["unit"] for daemon in result["daemons"]] == list(UNITS)
    assert result["text"] == (
        "ceph-mgr@a.service (active, started again 0 times): ceph-mgr@a.service says no; "
        "ceph-osd@1.service (activating, started again 3 times): ceph-osd@1.service says no"
    )
