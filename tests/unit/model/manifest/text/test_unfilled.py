"""A placeholder that no tool has replaced is reported as a placeholder.

No other error is reported for that value.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`. `CLUSTER_HEADER` is
`UP_TO_SPEC` without the line `spec:`.
"""

import pytest

from orchestrator.model.manifest.text import texts
from tests.fakes.manifests import (
    CLUSTER_HEADER,
    DATA_DIR_LINE,
    UP_TO_SPEC,
    error_messages,
    parse_text,
)

REMEDY = "remedy: run it through `flux envsubst` first"
RENDER = "is a template; remedy: render it first, as `helm template` does"
STORAGE_LINE = "  storage: {useAllNodes: true, useAllDevices: true}\n"


def test_each_placeholder_is_refused_once():
    text = (
        UP_TO_SPEC
        + DATA_DIR_LINE
        + (
            "  storage:\n"
            "    nodes:\n"
            "    - name: store-1.${DOMAIN}\n"
            "      devices:\n"
            "      - name: ${OSD_DISK}\n"
            "        config:\n"
            "          deviceClass: ${OSD_CLASS:=ssd}\n"
        )
    )

    node = "spec.storage.nodes[0]"
    assert error_messages(text) == [
        (
            f'f.yaml:8: {node}.name: "store-1.${{DOMAIN}}": '
            f"contains ${{DOMAIN}}, which no tool has replaced; {REMEDY}"
        ),
        (
            f'f.yaml:10: {node}.devices[0].name: "${{OSD_DISK}}": '
            f"contains ${{OSD_DISK}}, which no tool has replaced; {REMEDY}"
        ),
        (
            f'f.yaml:12: {node}.devices[0].config.deviceClass: "${{OSD_CLASS:=ssd}}": '
            f"contains ${{OSD_CLASS:=ssd}}, which no tool has replaced; {REMEDY}"
        ),
    ]


@pytest.mark.parametrize("form", ["${MONS}", "$MONS", "$(MONS)"])
def test_a_placeholder_for_a_number_is_not_called_a_wrong_type(form):
    assert error_messages(f"{UP_TO_SPEC}{STORAGE_LINE}  mon: {{count: '{form}'}}\n") == [
        f'f.yaml:6: spec.mon.count: "{form}": contains {form}, which no tool has replaced; {REMEDY}'
    ]


def test_a_placeholder_in_a_filter_is_refused_because_no_disk_would_match():
    (refusal,) = error_messages(
        f"{UP_TO_SPEC}  storage:\n    useAllNodes: true\n    deviceFilter: ${{DISKS}}\n"
    )

    assert refusal.startswith("f.yaml:7: spec.storage.deviceFilter: ")


def test_variables_that_ceph_and_other_programs_replace_are_accepted():
    options = "{log_file: '/var/log/$cluster/${type}.$id', x: 'pa$SSWORD'}"
    annotations = "  annotations: {all: {command: 'echo ${HOME}'}}\n"
    text = f"{UP_TO_SPEC}{STORAGE_LINE}  cephConfig: {{global: {options}}}\n{annotations}"

    assert parse_text(text).cluster.spec.ceph_config["global"]["x"] == "pa$SSWORD"


def test_a_placeholder_in_an_option_is_refused_without_showing_the_value():
    (refusal,) = error_messages(
        f"{UP_TO_SPEC}{STORAGE_LINE}  cephConfig: {{global: {{x: 'secret ${{NET}}'}}}}\n"
    )

    assert refusal == (
        "f.yaml:6: spec.cephConfig.global.x: contains ${NET}, which no tool has replaced; "
        f"{REMEDY}"
    )


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("kind: CephCluster\nmetadata:\n  name: {{ .Values.name }}\n  namespace: {{ .x }}\n", 3),
        ("# {{ not this }}\n{{- if .Values.on }}\nkind: CephCluster\n{{- end }}\n", 2),
        (CLUSTER_HEADER + "spec:\n  mon:\n    {{- toYaml .Values.mon | nindent 4 }}\n", 6),
    ],
)
def test_an_unrendered_chart_is_called_a_template(text, line):
    assert error_messages(text) == [f"f.yaml:{line}: {RENDER}"]


def test_a_template_in_quotes_is_called_a_template():
    (refusal,) = error_messages(
        f"{UP_TO_SPEC}{STORAGE_LINE}  dataDirHostPath: '{{{{ data_dir }}}}'\n"
    )

    assert refusal == f'f.yaml:6: spec.dataDirHostPath: "{{{{ data_dir }}}}": {RENDER}'


def test_a_placeholder_that_breaks_the_braces_around_it_is_named():
    text = f"{UP_TO_SPEC}  storage:\n    nodes:\n    - {{name: ${{HOST}}, devices: []}}\n"

    assert error_messages(text) == [
        f"f.yaml:7: contains ${{HOST}}, which no tool has replaced; {REMEDY}"
    ]


@pytest.mark.parametrize("field", ["rgwConfig", "rgwCommandFlags"])
def test_a_gateways_password_may_have_a_dollar_sign(field):
    gateway = {field: {"rgw_keystone_admin_password": "pa$SW0RD"}}
    assert texts.check_strings({"spec": {"gateway": gateway}}) == ()
