"""Test which manifests are accepted with a warning.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`. `UP_TO_STORAGE` is
`UP_TO_SPEC` plus the line `storage:`.
"""

import pytest

from tests.fakes.manifests import UP_TO_SPEC, UP_TO_STORAGE, parse_text, warning_messages


def test_nodes_are_ignored_with_a_warning_if_use_all_nodes_is_set():
    text = UP_TO_STORAGE + "    useAllNodes: true\n    nodes:\n    - {name: a, config: null}\n"

    assert warning_messages(text) == [
        (
            "f.yaml:7: spec.storage.nodes: is ignored because storage.useAllNodes is true; "
            "remedy: name the disks in storage.devices, or set useAllNodes to false and list "
            "every node"
        )
    ]


def test_other_unknown_fields_are_ignored_with_a_warning():
    text = UP_TO_SPEC + (
        "  notAField: 1\n"
        "  mon: {cuont: 5}\n"
        "  mgr: {modules: [{name: a, enabld: true}]}\n"
        "  dashboard: {storage: {}}\n"
        "  storage: {useAllNodes: true}\n"
        "spce: {}\n"
    )

    assert warning_messages(text) == [
        (
            "f.yaml:5: spec.notAField: 1: is not a field of CephCluster: ignored; "
            "remedy: remove it, or correct its name"
        ),
        (
            "f.yaml:6: spec.mon.cuont: 5: is not a field of CephCluster: ignored; "
            "remedy: did you mean count?"
        ),
        (
            "f.yaml:7: spec.mgr.modules[0].enabld: true: is not a field of CephCluster: ignored; "
            "remedy: did you mean enabled?"
        ),
        (
            "f.yaml:8: spec.dashboard.storage: {}: is not a field of CephCluster: ignored; "
            "remedy: storage belongs under spec: correct the indentation"
        ),
        "f.yaml:10: spce: {}: is not a field of CephCluster: ignored; remedy: remove it",
    ]
    assert parse_text(text).cluster.spec.mgr.modules[0].enabled is False


def test_an_unknown_key_of_osd_settings_is_reported_once():
    text = UP_TO_STORAGE + "    useAllNodes: true\n    config: {sizes: 1T, storeType: x}\n"

    assert warning_messages(text) == [
        (
            'f.yaml:7: spec.storage.config.sizes: "1T": is not a setting of OSDs: ignored; '
            "remedy: did you mean size?"
        ),
        (
            'f.yaml:7: spec.storage.config.storeType: "x": is not a setting of OSDs: ignored; '
            "remedy: remove it"
        ),
    ]


def test_a_misspelt_kind_of_daemon_is_reported_once():
    text = UP_TO_SPEC + (
        "  placement: {mons: {tolerations: [{operator: Exists}]}, zebra: {}}\n"
        "  resources: {osds: {limits: {cpu: 1}}}\n"
        "  storage: {useAllNodes: true}\n"
    )

    assert warning_messages(text) == [
        ("f.yaml:5: spec.placement.mons: is no kind of daemon: ignored; remedy: did you mean mon?"),
        (
            "f.yaml:5: spec.placement.zebra: is no kind of daemon: ignored; remedy: use one of "
            "all, arbiter, cleanup, clusterMetadata, cmdreporter, crashcollector, dashboard, "
            "exporter, keyrotation, mds, mgr, mon, monitoring, osd, prepareosd, rgw"
        ),
        ("f.yaml:6: spec.resources.osds: is no kind of daemon: ignored; remedy: did you mean osd?"),
    ]


def test_labels_that_placements_use_have_an_effect_on_hosts():
    text = UP_TO_SPEC + (
        "  labels: {all: {a: b}, mgr: {c: d}, exporter: {e: f}}\n  storage: {useAllNodes: true}\n"
    )

    assert warning_messages(text) == [
        "f.yaml:5: this release does not act on: spec.labels.exporter"
    ]


def test_a_selection_of_disks_that_another_one_overrides_is_named():
    text = UP_TO_STORAGE + (
        "    devices: [{name: sdb}]\n"
        "    devicePathFilter: ^/dev/disk\n"
        "    nodes:\n"
        "    - {name: a, deviceFilter: ^sdc$}\n"
        "    - {name: b, devices: [{name: sdd}], deviceFilter: ^sdc$}\n"
        "    - {name: c}\n"
    )

    ignored = "is ignored: %s wins; remedy: keep one of them"
    above = ignored % "spec.storage.devices"
    assert warning_messages(text) == [
        f'f.yaml:7: spec.storage.devicePathFilter: "^/dev/disk": {ignored % "devices"}',
        f'f.yaml:9: spec.storage.nodes[0].deviceFilter: "^sdc$": {above}',
        f'f.yaml:10: spec.storage.nodes[1].deviceFilter: "^sdc$": {ignored % "devices"}',
    ]


WARNING_CASES = [
    ("  mon: {count: 4}\n", "spec.mon.count: 4: is even: 4 mons survive no more failures than 3"),
    (
        "  storage: {useAllNodes: true, devices: [{name: '^sd[b-h]'}]}\n",
        (
            'spec.storage.devices[0].name: "^sd[b-h]": looks like a pattern, but a device\'s name '
            "is "
            "taken literally; remedy: use deviceFilter for a pattern"
        ),
    ),
    (
        "  storage: {useAllNodes: true, deviceFilter: /dev/sdb}\n",
        'spec.storage.deviceFilter: "/dev/sdb": holds a slash',
    ),
    ("  storage: {deviceFilter: sdb}\n", "spec.storage: selects no node, so no OSD is made"),
    (
        "  storage: {useAllNodes: true, config: {storeType: bluestore}}\n",
        'spec.storage.config.storeType: "bluestore": is not a setting of OSDs: ignored',
    ),
]


@pytest.mark.parametrize(("spec", "warning"), WARNING_CASES)
def test_settings_that_work_but_perhaps_not_as_intended_cause_warnings(spec, warning):
    assert any(
        message.startswith(f"f.yaml:5: {warning}")
        for message in warning_messages(UP_TO_SPEC + spec)
    )


@pytest.mark.parametrize(
    "name", ["sdb", "/dev/disk/by-id/nvme-EXAMPLE_0001", "/dev/disk/by-path/pci-0000:00:1f.2-ata-1"]
)
def test_names_and_links_do_not_look_like_patterns(name):
    text = UP_TO_SPEC + f"  storage: {{useAllNodes: true, devices: [{{name: '{name}'}}]}}\n"

    assert warning_messages(text) == []


def test_selectors_of_devices_are_only_allowed_where_many_devices_are_selected():
    config = "{size: '1T:', model: ST, vendor: SEAGATE, rotational: '1', limit: '3'}"
    text = UP_TO_STORAGE + (
        "    useAllNodes: true\n"
        f"    config: {config}\n"
        "    devices:\n"
        "    - {name: sdb, config: {size: 1T}}\n"
    )

    assert warning_messages(text)[0] == (
        'f.yaml:9: spec.storage.devices[0].config.size: "1T": selects devices in storage.config '
        "and in the config of nodes only: ignored; remedy: move it there"
    )
    assert not any("spec.storage.config" in warning for warning in warning_messages(text))


ALL_NODES_LINE = "    useAllNodes: true\n"
BACKFILLS = "  cephConfig: {osd: {osd_max_backfills: '3'%s}}\n"


def test_a_limit_that_the_osds_scheduler_controls_causes_a_warning():
    assert warning_messages(UP_TO_STORAGE + ALL_NODES_LINE + BACKFILLS % "") == [
        (
            'f.yaml:7: spec.cephConfig.osd.osd_max_backfills: "3": is removed again by OSDs '
            "since Ceph 17, because their scheduler sets it; remedy: also set "
            'osd_mclock_override_recovery_settings: "true", or remove the option'
        )
    ]


@pytest.mark.parametrize(
    "more", [", osd_mclock_override_recovery_settings: 'true'", ", osd_op_queue: wpq"]
)
def test_a_limit_that_osds_keep_causes_no_warning(more):
    assert warning_messages(UP_TO_STORAGE + ALL_NODES_LINE + BACKFILLS % more) == []
