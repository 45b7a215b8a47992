"""Reads the manifests of a guide, so that tests run what the guide shows."""

import re
from typing import Any

import yaml

from tests.contract.paths import ROOT

_YAML_BLOCK = re.compile(r"^```yaml\n(.*?)^```", re.DOTALL | re.MULTILINE)


def manifests(page: str) -> list[dict[str, Any]]:
    """Return all complete manifests in the YAML blocks of a page in docs/, in order."""
    blocks = _YAML_BLOCK.findall((ROOT / "docs" / page).read_text(encoding="utf-8"))
    documents = (one for block in blocks if "kind:" in block for one in yaml.safe_load_all(block))
    return [one for one in documents if isinstance(one, dict) and "kind" in one]


def with_single_copies(value: Any) -> Any:
    """Return the manifests with each pool set to one replica, for a cluster with one OSD."""
    if isinstance(value, list):
        return [with_single_copies(one) for one in value]
    if not isinstance(value, dict):
        return value
    single = {"replicated": {"size": 1, "requireSafeReplicaSize": False}}
    return {name: single.get(name) or with_single_copies(one) for name, one in value.items()}
