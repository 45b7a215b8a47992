"""Test when an NFS server may start on a host that has the packaged NFS server.

The packaged server is the distribution's own nfs-ganesha unit. `check_port` raises an error if our
server cannot have the port. Its `running` says whether our server already runs.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.nfs import host_server
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl


def fake_host(monkeypatch, *, used, **state):
    """Fake a host whose ports `used` are taken, and whose packaged server has this state."""
    unit = systemctl.Unit(name=host_server.PACKAGED_UNIT, **state)
    monkeypatch.setattr(systemctl, "show", lambda _names: {unit.name: unit})
    monkeypatch.setattr(host_server, "_is_in_use", lambda port: port in used)


def test_a_running_packaged_server_keeps_its_port(monkeypatch, tmp_path):
    fake_host(monkeypatch, used=[2049], enabled=True, active="active", sub="running")

    host_server.check_port("shares.a", str(tmp_path), 2050, running=False)
    with pytest.raises(HostError, match=r"uses port 2049.*disable --now nfs-ganesha"):
        host_server.check_port("shares.a", str(tmp_path), 2049, running=False)


def test_a_packaged_server_that_starts_at_boot_is_noticed(monkeypatch, tmp_path):
    fake_host(monkeypatch, used=[], enabled=True)

    with pytest.raises(HostError, match="may take port 2049 at boot"):
        host_server.check_port("shares.a", str(tmp_path), 2049, running=False)


def test_a_running_server_keeps_its_port_but_does_not_move_to_a_used_one(monkeypatch, tmp_path):
    fake_host(monkeypatch, used=[2049, 2050])
    conf, _unit = host_server.files(layout.Place("nfs", "shares.a"), str(tmp_path), {"port": 2049})
    (tmp_path / "ganesha.conf").write_text(conf.content)

    host_server.check_port("shares.a", str(tmp_path), 2049, running=True)
    with pytest.raises(HostError, match="another program uses port 2050"):
        host_server.check_port("shares.a", str(tmp_path), 2050, running=True)


def test_ganesha_counts_only_with_its_plugin_for_ceph(monkeypatch, tmp_path):
    (tmp_path / "usr").symlink_to(tmp_path)
    assert not host_server.can_serve_ceph(tmp_path)

    (tmp_path / "lib64/ganesha").mkdir(parents=True)
    (tmp_path / "lib64/ganesha/libfsalceph.so").touch()
    assert host_server.can_serve_ceph(tmp_path)
