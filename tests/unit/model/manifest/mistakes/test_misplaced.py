"""If a field is in the wrong place, the message names the right place.

The manifest is refused if the mistake puts disks at risk.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from tests.fakes.manifests import CLUSTER_HEADER, UP_TO_SPEC, error_messages, warning_messages

EVERY_DISK = "  storage: {useAllNodes: true, useAllDevices: true}\n"
AFFINITY = (
    "{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}"
)
UNKNOWN = "is not a field of CephCluster"
STORAGE = "belongs under spec.storage: correct the indentation"


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("nodes", '[{"name": "store-1"}]'),
        ("devices", '[{"name": "sdb"}]'),
        ("deviceFilter", '"^sdb$"'),
        ("devicePathFilter", '"^/dev/sdb$"'),
        ("useAllDevices", "false"),
        ("useAllNodes", "false"),
        ("config", '{"limit": "1"}'),
    ],
)
@pytest.mark.parametrize(("indent", "path"), [("  ", "spec."), ("", "")])
def test_a_selection_of_disks_outside_of_storage_is_refused(name, value, indent, path):
    problems = error_messages(f"{UP_TO_SPEC}{EVERY_DISK}{indent}{name}: {value}\n")

    assert problems == [f"f.yaml:6: {path}{name}: {value}: {UNKNOWN}; remedy: {name} {STORAGE}"]


def test_a_misspelt_selection_of_disks_is_refused_too():
    (problem,) = error_messages(f"{UP_TO_SPEC}{EVERY_DISK}  devicefilter: ^sdb$\n")

    assert problem.startswith(f'f.yaml:6: spec.devicefilter: "^sdb$": {UNKNOWN}; remedy: ')


def test_storage_beside_spec_is_refused():
    text = f"{CLUSTER_HEADER}storage: {{useAllNodes: false}}\nspec:\n{EVERY_DISK}"

    assert error_messages(text) == [
        (
            f'f.yaml:4: storage: {{"useAllNodes": false}}: {UNKNOWN}; '
            "remedy: storage belongs under spec: correct the indentation"
        )
    ]


@pytest.mark.parametrize(
    ("slip", "path", "remedy"),
    [
        ("  osd: %s\n", "spec.osd", "osd belongs under spec.placement: correct the indentation"),
        ("  all: %s\n", "spec.all", "all belongs under spec.placement: correct the indentation"),
        ("  placment: {osd: %s}\n", "spec.placment", "did you mean placement?"),
        (
            "placement: {osd: %s}\n",
            "placement",
            "placement belongs under spec: correct the indentation",
        ),
        (
            "  placement: {osd: {nodeAfinity: %s}}\n",
            "spec.placement.osd.nodeAfinity",
            "did you mean nodeAffinity?",
        ),
    ],
)
def test_a_selection_of_hosts_for_osds_is_never_ignored(slip, path, remedy):
    (problem,) = error_messages(UP_TO_SPEC + EVERY_DISK + slip % AFFINITY)

    assert problem.startswith(f"f.yaml:6: {path}: ")
    assert problem.endswith(f"{UNKNOWN}; remedy: {remedy}")


@pytest.mark.parametrize(
    ("slip", "value", "remedy"),
    [
        ("connections", '{"requireMsgr2": true}', "spec.network"),
        ("provider", '"host"', "spec.network"),
        ("all", '{"tolerations": []}', "spec.placement"),
        ("osd", '{"limits": {"cpu": 1}}', "spec.resources"),
        ("allowMultiplePerNode", "true", "spec.mgr or spec.mon"),
    ],
)
def test_for_other_fields_the_message_names_the_right_place(slip, value, remedy):
    assert warning_messages(f"{UP_TO_SPEC}{EVERY_DISK}  {slip}: {value}\n") == [
        (
            f"f.yaml:6: spec.{slip}: {value}: {UNKNOWN}: ignored; "
            f"remedy: {slip} belongs under {remedy}: correct the indentation"
        )
    ]
