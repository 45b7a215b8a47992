"""Every filter has its documentation, and its example gives the documented sample."""

from pathlib import Path
from typing import Any

import jinja2.nativetypes
import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.filter.ceph import FilterModule

from tests.contract.paths import ROOT

FOLDER = ROOT / "plugins" / "filter"


FILTERS = FilterModule().filters()


def filter_documentation(name: str) -> dict[str, Any]:
    """Return the YAML file of a filter, with DOCUMENTATION, EXAMPLES and RETURN."""
    document: dict[str, Any] = yaml.safe_load((FOLDER / f"{name}.yml").read_text())
    return document


def test_filters_and_their_documents_are_the_same() -> None:
    assert {path.stem for path in Path(FOLDER).glob("*.yml")} == set(FILTERS)


@pytest.mark.parametrize("name", sorted(FILTERS))
def test_a_document_is_complete(name: str) -> None:
    document = filter_documentation(name)
    about = document["DOCUMENTATION"]
    assert about["name"] == name
    assert about["short_description"]
    assert about["description"]
    assert all(option["description"] and option["type"] for option in about["options"].values())


@pytest.mark.parametrize("name", sorted(FILTERS))
def test_the_example_gives_the_sample(name: str) -> None:
    document = filter_documentation(name)
    (task,) = yaml.safe_load(document["EXAMPLES"])
    example = task["ansible.builtin.debug"]["msg"]
    assert f"ceph_orchestrator.ceph.{name}" in example
    environment = jinja2.nativetypes.NativeEnvironment()
    environment.filters.update({f"ceph_orchestrator.ceph.{key}": FILTERS[key] for key in FILTERS})
    assert environment.from_string(example).render() == document["RETURN"]["_value"]["sample"]
