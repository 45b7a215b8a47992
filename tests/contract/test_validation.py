"""`validate` knows of each reason code, and finds no mistake in the manifests of the manual.

`validate` can report those in `codes.NEEDS` and `codes.OF_REFERENCES` without hosts. It makes
`DOUBTFUL` ones warnings, and `GRAVE` ones errors.
"""

import pytest
import yaml
from click.testing import CliRunner

from orchestrator.cli import cli
from orchestrator.model.platform import Platform
from orchestrator.validation import codes, reasons
from tests import guides
from tests.contract.paths import ROOT
from tests.contract.test_reason_codes import codes_in_sources
from tests.fakes import new_clusters

PAGES = sorted(str(page.relative_to(ROOT / "docs")) for page in (ROOT / "docs").rglob("*.md"))
BUCKET_CLASSES = [
    doc for doc in guides.manifests_in_page("buckets.md") if doc["kind"] == "StorageClass"
]


def test_each_code_says_whether_it_needs_facts():
    """If files can decide one cause of a new code, list it in orchestrator/validation/codes.py."""
    with_facts = (ROOT / "tests/contract/codes_that_need_facts.txt").read_text().split()
    assert sorted([*codes.NEEDS, *codes.OF_REFERENCES, *with_facts]) == sorted(codes_in_sources())
    assert codes.NEEDS.keys() >= codes.DOUBTFUL | codes.GRAVE


def validation_errors(documents, platform):
    """Return the errors that `validate` finds in the documents, beside a sample CephCluster."""
    objects = new_clusters.parse_objects(
        new_clusters.cluster_manifest(), *documents, platform=platform
    )
    return [why.message for why in reasons.validate(objects, platform, None).mistakes]


@pytest.mark.parametrize("page", [page for page in PAGES if guides.manifests_in_page(page)])
def test_the_resources_of_a_page_are_valid_on_some_platform(page):
    whole = (
        doc for doc in (*BUCKET_CLASSES, *guides.manifests_in_page(page)) if "apiVersion" in doc
    )
    by_name = {(doc["kind"], doc.get("metadata", {}).get("name")): doc for doc in whole}
    documents = [doc for (kind, _), doc in by_name.items() if kind != "CephCluster"]
    assert validation_errors(documents, Platform.HOSTS) == [] or not validation_errors(
        documents, Platform.KUBERNETES
    )


@pytest.mark.parametrize(
    ("page", "options"),
    [
        ("../README.md", []),
        ("kubernetes.md", ["--kubernetes"]),
        ("single-host.md", []),
        ("single-host.md", ["--kubernetes"]),
    ],
)
def test_the_manifests_to_install_from_are_valid_as_they_are(page, options, tmp_path):
    manifest = tmp_path / "cluster.yaml"
    manifest.write_text(yaml.safe_dump_all(guides.manifests_in_page(page)))

    result = CliRunner().invoke(cli, ["validate", "--strict", "-f", str(manifest), *options])

    assert result.exit_code == 0, result.output
