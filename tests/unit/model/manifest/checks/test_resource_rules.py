"""Limits with which a daemon cannot work are refused, with a suggestion.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from orchestrator.model.manifest import Platform
from tests.fakes.manifests import UP_TO_SPEC, error_messages, parse_text

STORAGE_LINE = "  storage: {useAllNodes: true, useAllDevices: true}\n"


def manifest_with_limits(kind, limits, requests="{}"):
    """Return a manifest with these limits and requests for one kind of daemon."""
    resources = f"  resources: {{{kind}: {{limits: {limits}, requests: {requests}}}}}\n"
    return UP_TO_SPEC + resources + STORAGE_LINE


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize(
    ("kind", "memory", "name", "enough"),
    [
        ("osd", "1Gi", "an OSD", "1120Mi"),
        ("osd-ssd", "1119Mi", "an OSD", "1120Mi"),
        ("mon", "32Mi", "a mon", "1024Mi"),
        ("mgr", "64Mi", "a mgr", "512Mi"),
    ],
)
def test_a_limit_that_would_stop_the_daemon_is_refused(kind, memory, name, enough, platform):
    assert error_messages(
        manifest_with_limits(kind, f"{{memory: {memory}}}"), platform=platform
    ) == [
        (
            f'f.yaml:5: spec.resources.{kind}.limits.memory: "{memory}": is less than {name} '
            f"needs; remedy: use {enough} or more, or remove the limit"
        )
    ]


@pytest.mark.parametrize(
    ("kind", "memory"),
    [("osd", "1120Mi"), ("mon", "64Mi"), ("mgr", "128Mi"), ("mgr-sidecar", "40Mi"), ("osd", "0")],
)
def test_a_limit_that_may_be_enough_is_accepted(kind, memory):
    parse_text(manifest_with_limits(kind, f"{{memory: {memory}}}"))


def test_the_minimum_also_applies_to_the_resources_of_a_node():
    node = "{name: a, resources: {limits: {memory: 1Gi}}}"

    assert error_messages(f"{UP_TO_SPEC}  storage: {{nodes: [{node}]}}\n") == [
        (
            'f.yaml:5: spec.storage.nodes[0].resources.limits.memory: "1Gi": is less than an OSD '
            "needs; remedy: use 1120Mi or more, or remove the limit"
        )
    ]


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize(
    ("limits", "requests", "name", "limit", "asked"),
    [
        ("{memory: 2Gi}", "{memory: 2049Mi}", "memory", "2Gi", "2049Mi"),
        ("{cpu: 500m}", "{cpu: 1}", "cpu", "500m", "1"),
    ],
)
def test_a_limit_below_the_request_is_refused(limits, requests, name, limit, asked, platform):  # noqa: PLR0917
    assert error_messages(manifest_with_limits("osd", limits, requests), platform=platform) == [
        (
            f'f.yaml:5: spec.resources.osd.limits.{name}: "{limit}": is below the request, which '
            f"is {asked}; remedy: raise the limit, or lower the request"
        )
    ]


def test_a_node_inherits_missing_resources_from_all_osds():
    every = "  resources: {osd: {limits: {memory: 4Gi}, requests: {memory: 4096Mi}}}\n"
    node = "{name: a, resources: {limits: {memory: 3Gi}}}"

    assert error_messages(f"{UP_TO_SPEC}{every}  storage: {{nodes: [{node}]}}\n") == [
        (
            'f.yaml:6: spec.storage.nodes[0].resources.limits.memory: "3Gi": is below the request, '
            "which is 4096Mi; remedy: raise the limit, or lower the request"
        )
    ]


def test_the_unit_of_docker_is_explained():
    (text,) = error_messages(manifest_with_limits("mgr", "{memory: 1024m}"))
    assert "because m means a thousandth of a byte" in text
