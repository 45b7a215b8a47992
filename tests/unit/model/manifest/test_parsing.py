"""Test the values that are parsed from a valid manifest.

`UP_TO_SPEC` is the CephCluster my-cluster up to the line `spec:`, and `DATA_DIR_LINE` is the line
with `dataDirHostPath`.
"""

import cProfile
import textwrap

import pytest

from orchestrator.model import manifest
from orchestrator.model.names import ClusterKey
from tests.fakes.manifests import DATA_DIR_LINE, UP_TO_SPEC, cluster_document, parse_text


def spec_of(text):
    """Return the parsed spec of a CephCluster whose `spec:` section is this text."""
    return parse_text(UP_TO_SPEC + textwrap.indent(textwrap.dedent(text), "  ")).cluster.spec


def test_a_small_manifest_is_read_completely():
    spec = spec_of(
        """
        dataDirHostPath: /var/lib/rook
        mon: {count: 5, allowMultiplePerNode: true}
        mgr:
          count: 2
          modules: [{name: rook, enabled: false}]
        cephConfig: {global: {mon_data_avail_warn: "5"}}
        network: {addressRanges: {public: [192.0.2.0/24]}}
        storage:
          useAllDevices: false
          nodes:
          - name: store-a
            useAllDevices: true
            deviceFilter: "^sd[b-d]$"
            devices: [{name: sdb, config: {deviceClass: ssd}}]
        """
    )

    assert (spec.mon.count, spec.mon.allow_multiple_per_node) == (5, True)
    assert [(module.name, module.enabled) for module in spec.mgr.modules] == [("rook", False)]
    assert spec.ceph_config == {"global": {"mon_data_avail_warn": "5"}}
    assert spec.network.address_ranges.public == ("192.0.2.0/24",)
    assert spec.storage.use_all_devices is False
    (node,) = spec.storage.nodes
    assert (node.name, node.use_all_devices, node.device_filter) == ("store-a", True, "^sd[b-d]$")
    assert node.devices[0].config == {"deviceClass": "ssd"}


def test_the_metadata_has_what_a_pass_needs():
    cluster = parse_text(
        """
        {apiVersion: ceph.rook.io/v1, kind: CephCluster, status: {phase: Ready}, spec: {},
        metadata: {name: c, namespace: ns, generation: 4, uid: u1,
        deletionTimestamp: 2030-01-01T00:00:00Z,
        creationTimestamp: 2030-01-01T00:00:00Z, managedFields: [{manager: kubectl}],
        labels: {a: b}, annotations: {c: d, e: null}}}
        """
    ).cluster

    assert cluster.key == ClusterKey("ns", "c")
    assert (cluster.generation, cluster.uid, cluster.deleting) == (4, "u1", True)
    assert (cluster.labels, cluster.annotations) == ({"a": "b"}, {"c": "d"})


def test_the_default_namespace_is_that_of_kubectl():
    cluster = parse_text(UP_TO_SPEC + "  mon: {}\n").cluster

    assert str(cluster.key) == "default/my-cluster"
    assert (cluster.generation, cluster.deleting) == (1, False)


def test_null_means_the_same_as_a_missing_field():
    spec = spec_of(
        """
        mon: {count: null}
        mgr:
        dashboard: null
        cephConfig: {global: null}
        network: {provider: null, selectors: null}
        storage:
          useAllNodes: true
          useAllDevices: null
          deviceFilter: "^sd[b-d]$"
          config: null
          storageClassDeviceSets: null
        """
    )

    assert (spec.mon.count, spec.mgr.count) == (3, 1)
    assert spec.ceph_config == {}
    assert spec.storage.use_all_devices is None
    assert spec.storage.config == {}


def test_an_object_from_kubernetes_follows_the_same_rules_without_lines():
    spec = {"mon": {"count": 5}, "mgr": None, "storage": {"nodes": [], "useAllNodes": True}}
    assert manifest.parse_object(cluster_document(spec), source="ns/c").cluster.spec.mon.count == 5

    with pytest.raises(manifest.SpecError) as caught:
        manifest.parse_object(cluster_document({"mon": {"count": "x"}}), source="ns/c")
    assert str(caught.value).startswith('ns/c: spec.mon.count: "x": must be an integer')


def test_reading_takes_the_same_work_for_each_host():
    few, many = (_calls_to_read(manifest_of(hosts)) for hosts in (20, 200))

    # Ten times as many hosts may take about ten times as many calls.
    assert many < 11 * few


def manifest_of(hosts: int) -> str:
    """Return a manifest that lists this many hosts, each with ten devices."""
    devices = ", ".join(f"{{name: sd{letter}}}" for letter in "bcdefghijk")
    nodes = "".join(
        f"    - name: host-{host}\n      devices: [{devices}]\n" for host in range(hosts)
    )
    return UP_TO_SPEC + DATA_DIR_LINE + "  storage:\n    nodes:\n" + nodes


def _calls_to_read(text: str) -> int:
    """Return the number of function calls that are needed to parse the text.

    Unlike a duration, this number does not depend on the load of the machine.
    """
    profile = cProfile.Profile()
    with profile:
        parse_text(text)
    return sum(entry.callcount for entry in profile.getstats())
