"""The CRDs are up to date, no stricter than Rook's, and work with the oldest Kubernetes."""

import json
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

import pytest
import yaml

from handbook import objects
from orchestrator.kinds.table import READ
from orchestrator.model import mon_outages
from orchestrator.model.crd import crd, structural
from orchestrator.model.crd.cluster import CEPH_CLUSTER
from orchestrator.model.crd.status import Status
from orchestrator.model.facts import Outage
from orchestrator.model.manifest.kind import Kind
from tests.contract.paths import ROOKS, ROOT, beside_rooks

each_kind = pytest.mark.parametrize("kind", READ, ids=lambda kind: kind.name)
GOLDEN = sorted((ROOT / "tests" / "golden").glob("*/status.yaml"))


def whole(raw: Mapping[str, Any]) -> Mapping[str, Any]:
    return raw["spec"]["versions"][0]["schema"]["openAPIV3Schema"]


def part(raw: Mapping[str, Any], name: str) -> dict[str, Mapping[str, Any]]:
    return dict(structural.walk(whole(raw)["properties"].get(name, {"type": "object"})))


@pytest.fixture
def rooks(kind: Kind) -> Mapping[str, Any]:
    """Return Rook's CRD for a kind. Skip the test if the file is missing.

    The CRD of CephCluster is always among Rook's files, so its test is not skipped.
    """
    path = ROOKS / f"{kind.resource}-crd.yaml"
    if kind is not CEPH_CLUSTER and not path.is_file():
        pytest.skip(f"{path} is not here")
    documents = yaml.load_all(path.read_text(), Loader=yaml.CSafeLoader)
    return next(one for one in documents if one)


def test_the_committed_files_are_what_the_models_say():
    for name, text in objects.made().items():
        assert (objects.DEPLOY / name).read_text() == text, "run `make crds`"


def test_no_definition_is_left_of_a_kind_that_is_not_read():
    assert {path.stem for path in (objects.DEPLOY / "crds").iterdir()} == {
        kind.crd for kind in objects.DEFINED
    }


@beside_rooks
@each_kind
def test_names_columns_and_subresources_are_rooks(kind, rooks):
    ours, theirs = crd(kind), rooks
    if kind.name in {"CephCOSIDriver", "ObjectBucketClaim"}:  # Rook gives these no columns
        ours["spec"]["versions"][0]["additionalPrinterColumns"] = []

    def columns(raw):
        found = raw["spec"]["versions"][0].get("additionalPrinterColumns", ())
        names = ("name", "type", "jsonPath", "priority")
        return [[one.get(name, 0) for name in names] for one in found]

    assert ours["metadata"]["name"] == theirs["metadata"]["name"]
    assert ours["spec"]["names"] == theirs["spec"]["names"]
    assert ours["spec"]["scope"] == theirs["spec"]["scope"]
    assert columns(ours) == columns(theirs)
    assert ours["spec"]["versions"][0]["subresources"] == {"status": {}}


@beside_rooks
@each_kind
@pytest.mark.parametrize("section", ["spec", "status"])
def test_every_field_of_rooks_crd_is_there_with_its_type(kind, rooks, section):
    ours, theirs = part(crd(kind), section), part(rooks, section)

    assert theirs.keys() <= ours.keys()
    for path, schema in theirs.items():
        for key in ("type", "x-kubernetes-int-or-string"):
            assert ours[path].get(key) == schema.get(key), (path, key)


@beside_rooks
@each_kind
def test_unknown_fields_are_kept_where_rook_keeps_them(kind, rooks):
    def opened(raw):
        found = part(raw, "spec").items()
        return {path for path, one in found if "x-kubernetes-preserve-unknown-fields" in one}

    assert opened(crd(kind)) == opened(rooks)


@beside_rooks
@each_kind
def test_nothing_is_required_or_bounded_that_rook_leaves_open(kind, rooks):
    ours, theirs = part(crd(kind), "spec"), part(rooks, "spec")
    for path, schema in ours.items():
        other = theirs[path]
        assert set(schema.get("required", ())) <= set(other.get("required", ())), path
        assert set(other.get("enum", ())) <= set(schema.get("enum", other.get("enum", ()))), path
        assert schema.get("nullable") or not other.get("nullable"), path
        for key in ("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems"):
            assert key not in schema or schema[key] == other.get(key), (path, key)
        assert "pattern" not in schema or "pattern" in other, path
        assert "format" not in schema or schema["format"] == other.get("format", "int64"), path


@beside_rooks
@pytest.mark.parametrize("kind", [CEPH_CLUSTER], ids=["CephCluster"])
def test_cel_rules_stand_at_the_same_fields_as_rooks(kind, rooks):
    def ruled(raw):
        found = part(raw, "spec").items()
        return sorted(path for path, one in found for _ in one.get("x-kubernetes-validations", ()))

    assert ruled(crd(kind)) == ruled(rooks)
    assert len(ruled(rooks)) == 13


@each_kind
def test_it_fits_into_the_annotation_that_kubectl_apply_writes(kind):
    text = (objects.DEPLOY / "crds" / f"{kind.crd}.yaml").read_text()

    assert len(json.dumps(yaml.load(text, Loader=yaml.CSafeLoader))) < 256 * 1024


@each_kind
def test_the_schema_is_structural_and_sets_no_defaults(kind):
    for path, schema in (*part(crd(kind), "spec").items(), *part(crd(kind), "status").items()):
        assert "default" not in schema, "a default would be a change of the spec by the server"
        assert "$ref" not in schema, path
        assert schema.get("type") or schema.get("x-kubernetes-int-or-string"), path


@pytest.mark.parametrize("path", GOLDEN, ids=lambda path: path.parent.name)
def test_every_status_we_write_is_named_in_the_schema(path):
    written = yaml.safe_load(path.read_text())

    Status.model_validate(written, strict=False)


def test_what_the_status_keeps_of_mons_is_named_in_the_schema():
    now = datetime(2030, 1, 1, tzinfo=UTC)
    noted = mon_outages.build_mon_status({"c": Outage(since=now, seconds=0.0)}, now)

    Status.model_validate({"mon": noted}, strict=False)
