"""Every field has a description, which `kubectl explain` and the manual share."""

import pkgutil
import re

import pytest

from handbook import descriptions, explain, manifest
from handbook.fields import fields_and_sections
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.kinds.table import KINDS
from orchestrator.model.crd.cluster import CEPH_CLUSTER

ONLY_ROOK_WRITES = (
    "status.mirroringInfo.",
    "status.mirroringStatus.",
    "status.snapshotScheduleStatus.",
)


@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.name)
def test_every_field_is_described_in_sentences(kind):
    all_fields = (
        *fields_and_sections(kind.spec, "spec"),
        *fields_and_sections(kind.status, "status"),
    )
    undescribed = [
        field.path
        for field in all_fields
        if not re.fullmatch(r"[A-Z`][^|\n]+\.", field.description)
        and not field.path.startswith(ONLY_ROOK_WRITES)
    ]

    assert undescribed == [], "describe them in handbook/descriptions"


def test_no_description_is_left_of_a_field_that_is_gone():
    for name, texts in descriptions.by_model().items():
        model = pkgutil.resolve_name(f"orchestrator.{name}")
        assert texts.keys() <= {info.alias for info in model.model_fields.values()}, name


def test_explain_has_the_text_of_the_manual_and_the_default():
    text, _, default = explain.texts(CEPH_CLUSTER)["spec.mon.count"].partition(" The default is ")

    assert f"| {text} |" in manifest.page()
    assert default == "3."


@pytest.mark.parametrize(
    ("kind", "path", "has_effect"),
    [
        (CEPH_CLUSTER, "spec.mon", True),
        (CEPH_CLUSTER, "spec.placement", True),
        (CEPH_CLUSTER, "spec.storage.nodes", True),
        (CEPH_CLUSTER, "spec.healthCheck.livenessProbe", True),
        (CEPH_CLUSTER, "spec.mon.floatingMon", False),
        (CEPH_CLUSTER, "spec.security.cephx.daemon.keyType", True),
        (CEPH_CLUSTER, "spec.security.cephx.rbdMirrorPeer.keyType", True),
        (BLOCK_POOL, "spec.replicated", True),
        (BLOCK_POOL, "spec.statusCheck.mirror.timeout", False),
    ],
)
def test_explain_says_if_a_field_has_no_effect(kind, path, has_effect):
    assert explain.texts(kind)[path].endswith(explain.NOT_ACTED_ON) is not has_effect
