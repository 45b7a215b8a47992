"""Test how the identity of a cluster is stored in Rook's Secrets and ConfigMap.

In a map of mons, `highest` is Rook's maxMonId (0 is mon.a), and `formed` says that the cluster ever
had a quorum.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    client_conf as kubernetes_client_conf,
)

from tests.fakes.deployments import FSID, mon_deployment, parsed_cluster


def test_the_identity_is_rooks_secrets():
    mon_secret, mons, admin = kubernetes_identity.identity_secrets(
        parsed_cluster(), FSID, "MONKEY", "ADMINKEY"
    )
    assert [secret["metadata"]["name"] for secret in (mon_secret, mons, admin)] == [
        "rook-ceph-mon",
        "rook-ceph-mons-keyring",
        "rook-ceph-admin-keyring",
    ]
    assert {secret["type"] for secret in (mon_secret, mons, admin)} == {"kubernetes.io/rook"}
    assert mon_secret["metadata"]["finalizers"] == ["ceph.rook.io/disaster-protection"]
    assert set(mon_secret["data"]) == {"fsid", "mon-secret", "ceph-username", "ceph-secret"}
    assert mons["metadata"]["annotations"] == {"cephx-keyring": ""}
    assert "[mon.]" in kubernetes_identity.secret_values(mons)["keyring"]
    identity = kubernetes_identity.read_identity(mon_secret)
    assert (identity.fsid, identity.mon_key, identity.admin_key) == (FSID, "MONKEY", "ADMINKEY")
    assert "MONKEY" not in repr(identity)


def test_the_old_form_of_the_secret_is_read():
    old = kubernetes_identity.secret(
        parsed_cluster(), "rook-ceph-mon", {"fsid": FSID, "mon-secret": "M", "admin-secret": "A"}
    )
    assert kubernetes_identity.read_identity(old).admin_key == "A"


def test_a_restricted_user_is_not_the_admin():
    stored = kubernetes_identity.secret(
        parsed_cluster(),
        "rook-ceph-mon",
        {
            "fsid": FSID,
            "mon-secret": "mon-secret",
            "admin-secret": "admin-secret",
            "ceph-username": "client.healthchecker",
            "ceph-secret": "K",
        },
    )
    identity = kubernetes_identity.read_identity(stored)
    assert (identity.user, identity.user_key, identity.admin_key, identity.mon_key) == (
        "client.healthchecker",
        "K",
        "",
        "",
    )


ROOKS_MAP = {
    "data": "b=[fd00::2]:3300,a=10.0.0.1:6789",
    "mapping": '{"node":{"a":{"Name":"n1","Hostname":"node-1","Address":"192.168.1.5"},"b":null}}',
    "maxMonId": "3",
    "outOfQuorum": "b",
}


def imported_secret(**more):
    """Return the Secret rook-ceph-mon as an older import script wrote it.

    That script stored the Ceph user in a separate Secret.
    """
    first = {"fsid": FSID, "mon-secret": "mon-secret", "admin-secret": "admin-secret", **more}
    return kubernetes_identity.secret(parsed_cluster(), "rook-ceph-mon", first)


@pytest.mark.parametrize("user", ["client.healthchecker", "healthchecker"])
def test_an_older_import_has_the_user_in_another_secret(monkeypatch, tmp_path, user):
    monkeypatch.setenv("CEPH_CONF", str(tmp_path / "own" / "ceph.conf"))
    creds = kubernetes_identity.secret(
        parsed_cluster(), "rook-ceph-operator-creds", {"userID": user, "userKey": "K"}
    )
    stored = kubernetes_client_conf.Stored(
        {
            "Secret/rook-ceph-mon": imported_secret(),
            "Secret/rook-ceph-operator-creds": creds,
            "ConfigMap/rook-ceph-mon-endpoints": {"data": {"data": "a=10.9.0.1:3300"}},
        }
    )
    identity, _mons = kubernetes_client_conf.load_and_write_conf(stored)
    assert (identity.user, identity.user_key, identity.admin_key) == (
        "client.healthchecker",
        "K",
        "",
    )
    assert (tmp_path / "own" / "keyring").read_text().startswith("[client.healthchecker]")


@pytest.mark.parametrize("creds", [None, {"data": {"userID": "eA=="}}, {"data": None}])
def test_a_user_without_a_key_is_ignored(creds):
    identity = kubernetes_identity.read_identity(imported_secret())
    assert kubernetes_identity.add_operator_credentials(identity, creds) == identity


def test_the_key_in_the_first_secret_comes_first():
    """A key in the Secret rook-ceph-mon wins over credentials in a separate Secret."""
    identity = kubernetes_identity.read_identity(imported_secret(**{"ceph-secret": "K"}))
    other = kubernetes_identity.secret(
        parsed_cluster(), "x", {"userID": "client.x", "userKey": "L"}
    )
    assert kubernetes_identity.add_operator_credentials(identity, other) == identity


def test_rooks_map_of_mons_is_read_and_written():
    mon_map = kubernetes_identity.parse_mon_map(ROOKS_MAP)
    assert mon_map.formed
    assert mon_map.mons["a"].node == "node-1"
    assert mon_map.mons["a"].addrs == "[v2:10.0.0.1:3300,v1:10.0.0.1:6789]"
    assert mon_map.mons["b"].addrs == "[v2:[fd00::2]:3300]"
    assert kubernetes_identity.mon_host(mon_map) == "[v2:10.0.0.1:3300,v1:10.0.0.1:6789]"
    written = kubernetes_identity.endpoints_config_map(parsed_cluster(), mon_map)
    assert kubernetes_identity.parse_mon_map(written["data"]) == mon_map


def test_a_new_namespace_never_had_a_quorum():
    assert not kubernetes_identity.parse_mon_map(None).formed
    assert not kubernetes_identity.parse_mon_map({"maxMonId": "-1"}).formed


def test_the_order_of_rooks_lists_does_not_matter():
    original = {"mon_host": "[v2:1.1.1.1:3300,v1:1.1.1.1:6789],[v2:2.2.2.2:3300]"}
    reordered = {"mon_host": "[v2:2.2.2.2:3300],[v2:1.1.1.1:3300,v1:1.1.1.1:6789]"}
    assert kubernetes_identity.has_same_mons(original, reordered)
    assert not kubernetes_identity.has_same_mons(original, {"mon_host": "[v2:2.2.2.2:3300]"})


@pytest.mark.parametrize(
    ("entity", "name"),
    [
        ("mgr.a", "rook-ceph-mgr-a-keyring"),
        ("client.crash", "rook-ceph-crash-collector-keyring"),
        ("client.ceph-exporter", "rook-ceph-exporter-keyring"),
        ("client.admin", "rook-ceph-admin-keyring"),
        ("mon.", "rook-ceph-mons-keyring"),
    ],
)
def test_keyrings_have_rooks_names(entity, name):
    assert kubernetes_identity.keyring_name(entity) == name


def test_a_lost_map_is_rebuilt_from_the_mons_deployments():
    recovered = kubernetes_identity.recover_mon_map(
        [mon_deployment(), {**mon_deployment(), "metadata": {"labels": {}}}]
    )
    assert recovered.mons.keys() == {"a"}
    assert recovered.mons["a"] == kubernetes_identity.Mon(
        name="a", address="10.96.0.11", port=6789, node="node-1"
    )
    assert (recovered.highest, recovered.formed) == (0, True)
    msgr2_mon = mon_deployment(network={"connections": {"requireMsgr2": True}})
    assert kubernetes_identity.recover_mon_map([msgr2_mon]).mons["a"].port == 3300
    assert not kubernetes_identity.recover_mon_map([]).formed


def test_rooks_tools_find_the_configuration_at_rooks_path(monkeypatch, tmp_path):
    monkeypatch.setenv("CEPH_CONF", str(tmp_path / "own" / "ceph.conf"))
    monkeypatch.setenv("CEPH_ORCHESTRATOR_TOOLS_DIR", str(tmp_path / "rook"))

    kubernetes_client_conf.write("f-1", "[v2:10.0.0.1:3300]", "client.admin", "a2V5", "ns")

    conf, keys = (tmp_path / "rook" / "ns" / name for name in ("ns.config", "client.admin.keyring"))
    assert conf.read_text() == (
        f"[global]\nfsid = f-1\nmon_host = [v2:10.0.0.1:3300]\nkeyring = {keys}\n"
    )
    assert keys.read_text() == "[client.admin]\n\tkey = a2V5\n"
    assert (conf.parent.stat().st_mode & 0o777, keys.stat().st_mode & 0o777) == (0o700, 0o600)
