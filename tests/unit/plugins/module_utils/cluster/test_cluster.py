import errno
from pathlib import Path
from typing import Any, Self

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"


class Client:
    """A fake connection to the cluster whose fsid is OUR_FSID."""

    def __init__(self, timeout: float) -> None:
        self.timeout = timeout

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None: ...

    def command(self, _prefix: str) -> Any:
        return {"fsid": OUR_FSID}


@pytest.fixture(autouse=True)
def client(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster, "CephClient", Client)


@pytest.mark.parametrize("fsid", [OUR_FSID, ""])
def test_the_expected_cluster_is_connected(fsid: str) -> None:
    with cluster.connect({"fsid": fsid, "timeout": 3.0}) as connected:
        assert connected.timeout == 3.0


def test_a_host_with_an_old_admin_key_connects_as_its_mon(monkeypatch: pytest.MonkeyPatch) -> None:
    def only_mons(timeout: float, name: str = "client.admin") -> Client:
        if name != "mon.":
            raise CephError(errno.EACCES, "refused")
        return Client(timeout)

    monkeypatch.setattr(cluster, "CephClient", only_mons)
    monkeypatch.setattr(cluster.local_mon, "mon_user_arguments", lambda: {"name": "mon."})
    with cluster.connect({"fsid": OUR_FSID, "timeout": 3.0}) as connected:
        assert connected.timeout == 3.0


def test_another_cluster_is_refused_with_both_fsids() -> None:
    with (
        pytest.raises(CephError, match=f"{OUR_FSID}, not to other"),
        cluster.connect({"fsid": "other", "timeout": 3.0}),
    ):
        pass


def test_a_cluster_is_unknown_without_conf_or_key(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "conf"))
    monkeypatch.setattr(cluster, "ADMIN_KEYRING", str(tmp_path / "keyring"))
    assert cluster.lacks_connection_files()
    (tmp_path / "conf").touch()
    assert cluster.lacks_connection_files()
    (tmp_path / "keyring").touch()
    assert not cluster.lacks_connection_files()


def test_the_environment_sets_the_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    fallback, names = cluster.ARGUMENTS["timeout"]["fallback"]
    monkeypatch.setenv("CEPH_ORCHESTRATOR_COMMAND_SECONDS", "40")
    assert fallback(*names) == "40"
