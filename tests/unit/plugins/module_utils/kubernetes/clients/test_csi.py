"""Test the objects from which Ceph's CSI drivers learn about a cluster.

The objects have the same names as in Rook.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    csi as kubernetes_csi,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

MONS = ["10.0.0.1:6789", "[fd00::2]:3300"]


def parse_cluster(**spec):
    """Return a parsed CephCluster with this spec."""
    raw = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": spec}
    return kubernetes_cluster.parse(raw)


def csi_config_entry(**spec):
    """Return the cluster's entry in the CSI config."""
    (cluster_entry,) = json.loads(kubernetes_csi.cluster_config_json(parse_cluster(**spec), MONS))
    return cluster_entry


def test_drivers_get_the_mons_of_the_namespace():
    assert csi_config_entry() == {
        "clusterID": "rook-ceph",
        "monitors": MONS,
        "namespace": "rook-ceph",
        "cephFS": {},
    }
    built = kubernetes_csi.config_map(parse_cluster(), MONS, "r1")
    assert built["metadata"]["name"] == "rook-ceph-csi-config"
    assert list(built["data"]) == ["csi-cluster-config-json"]


@pytest.mark.parametrize(
    ("connections", "mount_options", "expected"),
    [
        ({}, "", {}),
        ({"requireMsgr2": True}, "", {"kernelMountOptions": "ms_mode=prefer-crc"}),
        ({"compression": {"enabled": True}}, "", {"kernelMountOptions": "ms_mode=prefer-crc"}),
        ({"encryption": {"enabled": True}}, "", {"kernelMountOptions": "ms_mode=secure"}),
        ({"encryption": {"enabled": True}}, "noatime", {"kernelMountOptions": "noatime"}),
    ],
)
def test_a_kernel_gets_the_protocol_that_the_mons_have(connections, mount_options, expected):
    csi = {"cephfs": {"kernelMountOptions": mount_options}}
    assert csi_config_entry(network={"connections": connections}, csi=csi)["cephFS"] == expected


def test_mount_options_and_read_affinity_come_from_the_manifest():
    csi = {
        "cephfs": {"fuseMountOptions": "debug"},
        "readAffinity": {"enabled": True, "crushLocationLabels": ["rack"]},
    }
    cluster_entry = csi_config_entry(csi=csi)
    assert cluster_entry["cephFS"] == {"fuseMountOptions": "debug"}
    assert cluster_entry["readAffinity"] == {"enabled": True, "crushLocationLabels": ["rack"]}
    default_labels = csi_config_entry(csi={"readAffinity": {"enabled": True}})["readAffinity"][
        "crushLocationLabels"
    ]
    assert default_labels[0] == "kubernetes.io/hostname"
    assert "readAffinity" not in csi_config_entry(
        csi={"readAffinity": {"crushLocationLabels": ["rack"]}}
    )


def test_users_have_rooks_names_and_secrets():
    names = [f"client.csi-{role}" for role in ("rbd-provisioner", "rbd-node", "cephfs-provisioner")]
    names.append("client.csi-cephfs-node")
    assert tuple(kubernetes_identity.keyring_name(name) for name in names) == kubernetes_csi.SECRETS
    assert kubernetes_csi.secret_name("client.crash") == ""
    assert kubernetes_csi.user_secret_data("client.csi-rbd-node", "K") == {
        "userID": "csi-rbd-node",
        "userKey": "K",
    }


@pytest.mark.parametrize(
    ("secret_data", "has_user"),
    [
        ({"userID": "csi-rbd-node", "userKey": "K"}, True),
        ({"userID": "csi-rbd-node.2", "userKey": "L"}, True),
        ({"userID": "csi-rbd-node", "userKey": "L"}, False),
        ({"userID": "csi-rbd-node", "userKey": "K", "adminID": "admin"}, False),
        ({}, False),
    ],
)
def test_a_newer_user_of_rook_stays_in_its_secret(secret_data, has_user):
    """Rook rotates a key by making a numbered user, such as `.2`."""
    assert kubernetes_csi.secret_has_user(secret_data, "client.csi-rbd-node", "K") is has_user


def reported_state(existing_map, secrets=kubernetes_csi.SECRETS, **spec):
    """Return the facts for the existing ConfigMap and the names of the existing Secrets.

    `record` is the configuration hash, `drifted` lists the differences, and `keyring` says whether
    all Secrets exist.
    """
    return kubernetes_csi.report_state(parse_cluster(**spec), MONS, existing_map, secrets)


def test_the_state_of_the_objects_is_reported():
    existing_map = kubernetes_drift.with_last_applied(
        kubernetes_csi.config_map(parse_cluster(), MONS, "r1")
    )
    state = reported_state(existing_map)
    assert (state["record"], state["drifted"], state["keyring"]) == ("r1", [], True)
    assert (state["active"], state["enabled"]) == ("active", True)
    assert reported_state(existing_map, kubernetes_csi.SECRETS[1:])["keyring"] is False
    gone = reported_state(None)
    assert (gone["record"], gone["active"], gone["enabled"]) == ("", "", False)


def test_other_mons_are_a_difference():
    existing_map = kubernetes_drift.with_last_applied(
        kubernetes_csi.config_map(parse_cluster(), MONS[:1], "r1")
    )
    assert reported_state(existing_map)["drifted"] == [
        "ConfigMap rook-ceph-csi-config differs: .data.csi-cluster-config-json"
    ]
    rook_map = kubernetes_csi.config_map(parse_cluster(), MONS[:1])
    assert reported_state(rook_map)["drifted"] == []


def test_entries_that_rook_made_for_parts_of_pools_stay_and_get_the_new_mons():
    namespace_entry = {
        "clusterID": "80fc4f4b",
        "namespace": "rook-ceph",
        "rbd": {"radosNamespace": "a"},
    }
    other = {"clusterID": "west", "namespace": "west", "monitors": ["192.0.2.9:6789"]}
    entries = [
        {"clusterID": "rook-ceph", "monitors": []},
        {**namespace_entry, "monitors": ["old"]},
        other,
    ]
    existing_map = {"metadata": {}, "data": {kubernetes_csi.KEY: json.dumps(entries)}}

    built = kubernetes_csi.config_map(parse_cluster(), MONS, "r1", existing_map)
    our_entry, *others = json.loads(built["data"][kubernetes_csi.KEY])
    assert (our_entry["clusterID"], our_entry["monitors"]) == ("rook-ceph", MONS)
    assert others == [{**namespace_entry, "monitors": MONS}, other]
    assert reported_state(kubernetes_drift.with_last_applied(built))["drifted"] == []


@pytest.mark.parametrize("text", ["", "no JSON", "{}", "[1]"])
def test_a_broken_list_is_written_anew(text):
    existing_map = {"metadata": {}, "data": {kubernetes_csi.KEY: text}}
    assert kubernetes_csi.config_map(
        parse_cluster(), MONS, "", existing_map
    ) == kubernetes_csi.config_map(parse_cluster(), MONS)
