"""Test the EndpointSlices of the mons."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    slices as kubernetes_slices,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

VERSION = "discovery.k8s.io/v1"


def parse_cluster(**spec):
    """Return a parsed CephCluster with this spec."""
    raw = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": spec}
    return kubernetes_cluster.parse(raw)


def mons_at(*addresses, out=()):
    """Return the mons a, b and c at these addresses. `out` names those that are out of quorum."""
    by_name = {
        name: kubernetes_identity.Mon(name=name, address=address)
        for name, address in zip("abc", addresses, strict=False)
    }
    return kubernetes_identity.MonMap(mons=by_name, out=out)


def endpoint_slices(mon_map, **spec):
    """Return the EndpointSlices for this mon map."""
    return kubernetes_slices.slices(parse_cluster(**spec), mon_map, VERSION)


def test_ipv4_and_ipv6_have_their_own_slices():
    slices = endpoint_slices(mons_at("10.0.0.1", "fd00::2", "10.0.0.3", out=("c",)))
    assert [
        endpoint_slice["metadata"]["name"] for endpoint_slice in slices
    ] == kubernetes_slices.names()
    assert [endpoint_slice["addressType"] for endpoint_slice in slices] == ["IPv4", "IPv6"]
    assert [endpoint_slice["endpoints"][0]["addresses"] for endpoint_slice in slices] == [
        ["10.0.0.1"],
        ["fd00::2"],
    ]
    assert [len(endpoint_slice["endpoints"]) for endpoint_slice in slices] == [1, 1]
    labels = slices[0]["metadata"]["labels"]
    assert labels["kubernetes.io/service-name"] == "rook-ceph-active-mons"
    assert [port["port"] for port in slices[0]["ports"]] == [6789, 3300]


def test_a_mon_with_a_host_name_is_left_out():
    assert endpoint_slices(mons_at("mon.example")) == []


def test_mons_without_the_old_protocol_have_one_port():
    (endpoint_slice,) = endpoint_slices(
        mons_at("10.0.0.1"), network={"connections": {"requireMsgr2": True}}
    )
    assert [port["port"] for port in endpoint_slice["ports"]] == [3300]


def test_other_mons_and_a_missing_slice_are_reported():
    (old,) = endpoint_slices(mons_at("10.0.0.1"))
    existing_slices = {old["metadata"]["name"]: kubernetes_drift.with_last_applied(old)}
    assert (
        kubernetes_slices.drift_messages(parse_cluster(), mons_at("10.0.0.1"), existing_slices)
        == []
    )
    assert kubernetes_slices.drift_messages(
        parse_cluster(), mons_at("10.0.0.1", "fd00::2", "10.0.0.9"), existing_slices
    ) == [
        "EndpointSlice rook-ceph-active-mons-ipv4 differs: endpoints",
        "EndpointSlice rook-ceph-active-mons-ipv6: missing",
    ]
