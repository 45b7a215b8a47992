"""Test which fields are reported because they have no effect.

`support.ACTED_ON` has the paths of the fields that have an effect. `support.SATISFIED` has those
with a value that holds anyway.
"""

import pytest

from orchestrator.model.manifest import support
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import path_text
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephClusterSpec


def unsupported_paths(raw):
    """Return the paths of the fields in this spec that have no effect on hosts."""
    spec = CephClusterSpec.model_validate(raw)
    return [path_text(path) for path in support.unsupported_fields(spec)]


def test_rooks_defaults_cause_no_warning():
    assert unsupported_paths({}) == []
    assert (
        unsupported_paths(
            {
                "dashboard": {"enabled": False, "port": 0, "urlPrefix": ""},
                "healthCheck": {
                    "daemonHealth": {"mon": {"interval": "45s", "disabled": False}},
                    "livenessProbe": {"mon": {"disabled": False}},
                },
                "cleanupPolicy": {"sanitizeDisks": {"method": "quick", "iteration": 1}},
                "labels": {},
                "waitTimeoutForHealthyOSDInMinutes": 10,
            }
        )
        == []
    )


@pytest.mark.parametrize(
    ("raw", "paths"),
    [
        ({"placement": {"mon": {"tolerations": ({"key": "a"},)}}}, []),
        ({"placement": {"mds": {"tolerations": ({"key": "a"},)}}}, ["placement.mds"]),
        (
            {
                "placement": {
                    kind: {"tolerations": ({"key": "a"},)} for kind in ("arbiter", "cleanup")
                }
            },
            ["placement.cleanup"],
        ),
        (
            {"resources": {"prepareosd": {"limits": {"memory": "1Gi"}}}},
            ["resources.prepareosd"],
        ),
        ({"monitoring": {"enabled": True, "port": 9999}}, ["monitoring.enabled"]),
        (
            {"mon": {"volumeClaimTemplate": {"metadata": {"name": "a"}}}},
            ["mon.volumeClaimTemplate"],
        ),
        (
            {"storage": {"config": {"deviceClass": "ssd", "storeType": "bluestore"}}},
            ["storage.config.storeType"],
        ),
        (
            {"storage": {"devices": ({"name": "x", "config": {"size": "1G", "walSizeMB": "1"}},)}},
            ["storage.devices[0].config.size"],
        ),
        (
            {
                "storage": {
                    "nodes": ({"name": "a", "devices": ({"name": "x", "config": {"w": "1"}},)},)
                }
            },
            ["storage.nodes[0].devices[0].config.w"],
        ),
        ({"external": {"enable": True}}, ["external.enable"]),
        ({"network": {"provider": "multus"}}, ["network.provider"]),
        ({"dataDirHostPath": "/data/rook"}, ["dataDirHostPath"]),
    ],
)
def test_a_field_without_an_effect_is_named(raw, paths):
    assert unsupported_paths(raw) == paths


def test_values_that_are_always_true_on_bare_hosts_cause_no_warning():
    assert (
        unsupported_paths({"network": {"provider": "host"}, "dataDirHostPath": "/var/lib/rook"})
        == []
    )


def test_fields_in_list_entries_are_named_once():
    paths = (("storage", "nodes", 0, "resources"), ("storage", "nodes", 1, "resources"))

    assert (
        support.no_effect_message(paths)
        == "this release does not act on: spec.storage.nodes[].resources"
    )


@pytest.mark.parametrize("pattern", sorted(support.ACTED_ON | set(support.SATISFIED)))
def test_the_table_only_has_fields_that_exist(pattern):
    *parents, name = pattern.replace("[]", ".0").split(".")
    path = tuple(0 if part == "0" else part for part in parents)

    if not {"*", "config", "labels", "placement", "resources"} & set(parents):
        assert name in fields.names_at(CephClusterSpec, path)


@pytest.mark.parametrize(
    ("raw", "hosts", "kubernetes"),
    [
        ({"cephVersion": {"image": "x"}}, [], []),
        ({"labels": {"mon": {"a": "b"}, "exporter": {"a": "b"}}}, ["labels.exporter"], []),
        ({"labels": {"rgw": {"a": "b"}}}, ["labels.rgw"], ["labels.rgw"]),
        ({"logCollector": {"enabled": True}}, [], []),
        ({"crashCollector": {"disable": True}}, [], []),
        (
            {"healthCheck": {"daemonHealth": {"osd": {"interval": "5s", "disabled": True}}}},
            ["healthCheck.daemonHealth.osd.disabled", "healthCheck.daemonHealth.osd.interval"],
            [],
        ),
        ({"monitoring": {"exporter": {"port": 9}}}, ["monitoring.exporter.port"], []),
        ({"resources": {"exporter": {"limits": {"cpu": 1}}}}, ["resources.exporter"], []),
        ({"network": {"provider": "host"}}, [], []),
        ({"dataDirHostPath": "/data"}, ["dataDirHostPath"], []),
        ({"priorityClassNames": {"mon": "x"}}, ["priorityClassNames"], []),
        (
            {"priorityClassNames": {"mon": "x", "rgw": "y"}},
            ["priorityClassNames"],
            ["priorityClassNames.rgw"],
        ),
        ({"csi": {"skipUserCreation": True}}, ["csi.skipUserCreation"], []),
        (
            {"csi": {"readAffinity": {"enabled": True}, "cephfs": {"kernelMountOptions": "a"}}},
            ["csi.cephfs.kernelMountOptions", "csi.readAffinity.enabled"],
            [],
        ),
    ],
)
def test_other_fields_have_an_effect_on_hosts_than_in_kubernetes(raw, hosts, kubernetes):
    spec = CephClusterSpec.model_validate(raw)
    on_hosts = support.unsupported_fields(spec)
    in_pods = support.unsupported_fields(spec, Platform.KUBERNETES)

    assert [path_text(path) for path in on_hosts] == hosts
    assert [path_text(path) for path in in_pods] == kubernetes
