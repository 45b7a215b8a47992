"""Options in Rook's override ConfigMap apply in Kubernetes, and cause a warning on hosts.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from orchestrator.model.manifest import Platform
from tests.fakes.manifests import UP_TO_SPEC, parse_text, warning_messages

CONFIG_MAP = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: %s, namespace: %s}
data:
  config: |
    # only one OSD
    [global]
    osd_pool_default_size = 1
    mon warn on pool no redundancy = false  ; a comment
    [client.rgw.a]
      debug_rgw = 5
---
"""
CLUSTER = f"{UP_TO_SPEC}  storage: {{useAllNodes: true}}\n"
NAME = "rook-config-override"


def override_warnings(name=NAME, namespace="default", cluster=CLUSTER):
    """Return the warnings for a file with the ConfigMap of this name, followed by `cluster`."""
    return warning_messages(CONFIG_MAP % (name, namespace) + cluster)


def test_each_option_is_named_with_its_place_in_the_manifest():
    assert override_warnings() == [
        (
            f"f.yaml:5: {NAME} has osd_pool_default_size, mon_warn_on_pool_no_redundancy: not used "
            "on hosts; remedy: write them under spec.cephConfig.global"
        ),
        (
            f"f.yaml:5: {NAME} has debug_rgw: not used on hosts; "
            'remedy: write it under spec.cephConfig["client.rgw.a"]'
        ),
    ]


def test_an_option_that_the_manifest_has_too_needs_no_warning():
    options = (
        '  cephConfig: {global: {osd_pool_default_size: "1"}, client.rgw.a: {debug_rgw: "4"}}\n'
    )

    assert [
        line.partition(" has ")[2].partition(":")[0]
        for line in override_warnings(cluster=CLUSTER + options)
    ] == [
        "mon_warn_on_pool_no_redundancy",
        "debug_rgw",
    ]


def test_options_for_one_node_apply_to_its_osds():
    assert override_warnings(f"{NAME}-store-1")[0].endswith('spec.cephConfig["osd/host:store-1"]')


@pytest.mark.parametrize(("name", "namespace"), [(NAME, "other"), ("something", "default")])
def test_other_config_maps_are_ignored(name, namespace):
    assert override_warnings(name, namespace) == [
        "f.yaml:1: objects of other kinds are ignored: ConfigMap (line 1)"
    ]


def test_in_kubernetes_the_options_apply():
    text = CONFIG_MAP % (NAME, "default") + CLUSTER

    assert parse_text(text, platform=Platform.KUBERNETES).warnings == ()
