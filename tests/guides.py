"""Reads the manifests of a guide, so that tests run what the guide shows."""

import re
from typing import Any

import yaml

from tests.contract.paths import ROOT

_YAML_BLOCK = re.compile(r"^```yaml\n(.*?)^```", re.DOTALL | re.MULTILINE)


def manifests_in_page(page: str) -> list[dict[str, Any]]:
    """Return all complete manifests in the YAML blocks of a page in docs/, in order."""
    blocks = _YAML_BLOCK.findall((ROOT / "docs" / page).read_text(encoding="utf-8"))
    documents = (
        document for block in blocks if "kind:" in block for document in yaml.safe_load_all(block)
    )
    return [document for document in documents if isinstance(document, dict) and "kind" in document]


def with_single_copies(value: Any) -> Any:
    """Return the manifests with each pool set to one replica, for a cluster with one OSD."""
    if isinstance(value, list):
        return [with_single_copies(item) for item in value]
    if not isinstance(value, dict):
        return value
    single = {"replicated": {"size": 1, "requireSafeReplicaSize": False}}
    return {name: single.get(name) or with_single_copies(item) for name, item in value.items()}
