"""Writes the files of deploy/ that depend on the table of kinds: `make crds`."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import Path

from handbook import explain
from orchestrator.kinds.table import CHILDREN, KINDS, READ
from orchestrator.model import crd
from orchestrator.model.crd import validations
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.spec import KIND

DEPLOY = Path(__file__).resolve().parents[1] / "deploy"
LISTED = re.compile(r"(?:  - crds/.*\n)+")
BEGIN, END = (f"  # Made by `make crds`: {word}.\n" for word in ("begin", "end"))


def made() -> dict[str, str]:
    """The text of each file, by its path relative to deploy/."""
    return {
        **{f"crds/{kind.crd}.yaml": crd.text(kind, explain.texts(kind)) for kind in READ},
        "kustomization.yaml": _kustomization(),
        "rbac/operator.yaml": _rights(),
        "../examples/kubernetes-1.20/without-rules.yaml": _patch_without_rules(),
    }


def _kustomization() -> str:
    """kustomization.yaml with the name of each CRD file. Kustomize allows no patterns there."""
    listed = "".join(f"  - crds/{kind.crd}.yaml\n" for kind in READ)
    return LISTED.sub(listed, (DEPLOY / "kustomization.yaml").read_text(encoding="utf-8"))


def _patch_without_rules() -> str:
    """A JSON patch that removes the CEL rules from the CRD of CephCluster."""
    spec = "/spec/versions/0/schema/openAPIV3Schema/properties/spec"
    paths = sorted({one.path.replace(".", "/properties/") for one in validations.BY_KIND[KIND]})
    return crd.HEAD + "".join(
        f"- op: remove\n  path: {spec}/properties/{path}/x-kubernetes-validations\n"
        for path in paths
    )


def _rights() -> str:
    """rbac/operator.yaml with the rights for all kinds of the table."""
    before, _, rest = (
        (DEPLOY / "rbac" / "operator.yaml").read_text(encoding="utf-8").partition(BEGIN)
    )
    named = [kind for kind in KINDS if kind.blocks_deletion and kind not in CHILDREN]
    made = [kind for kind in CHILDREN if kind.is_kept_in_kubernetes]
    rules = (
        *_rule(
            "The operator makes what such objects describe, and sets their finalizers.",
            made,
            "get, list, update, watch",
        ),
        *_rule("It writes their status.", made, "update", "/status"),
        *_rule(
            "Some API servers ask for this right before such an object may own others.",
            made,
            "update",
            "/finalizers",
        ),
        *_rule(
            "A change of such an object starts a pass for its cluster.",
            [kind for kind in CHILDREN if kind not in made],
            "list, watch",
        ),
        *_rule(
            "Such objects block the deletion of their cluster. The operator only lists them.",
            named,
            "list",
        ),
    )
    return "".join((before, BEGIN, *rules, END, rest.partition(END)[2]))


def _rule(reason: str, kinds: Iterable[Kind], verbs: str, part: str = "") -> Iterator[str]:
    """A rule for each API group of the kinds."""
    found = sorted(kinds, key=lambda kind: (kind.group, kind.resource))
    for group, members in groupby(found, key=lambda kind: kind.group):
        yield f"  # {reason}\n  - apiGroups: [{group}]\n    resources:\n"
        yield from (f"      - {kind.resource}{part}\n" for kind in members)
        yield f"    verbs: [{verbs}]\n"


def main() -> None:
    for name, text in made().items():
        (DEPLOY / name).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
