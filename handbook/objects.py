"""Writes the files of deploy/ that depend on the table of kinds: `make crds`."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import Path

from handbook import explain, schema
from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model import crd
from orchestrator.model.crd import validations
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.spec import KIND

DEPLOY = Path(__file__).resolve().parents[1] / "deploy"
LISTED = re.compile(r"(?:  - crds/.*\n)+(?:  - rbac/tenants.yaml\n)?")
BEGIN, END = (f"  # Made by `make crds`: {word}.\n" for word in ("begin", "end"))
DEFINED = tuple(one for kind in KINDS for one in (kind, *kind.companions))
"""The kinds that have a CustomResourceDefinition."""


def made() -> dict[str, str]:
    """Return the text of each generated file, by its path relative to deploy/."""
    return {
        **{f"crds/{kind.crd}.yaml": crd.text(kind, explain.texts(kind)) for kind in DEFINED},
        "kustomization.yaml": _kustomization(),
        "rbac/operator.yaml": _rights(),
        "rbac/tenants.yaml": _rights_in_all_namespaces(),
        "all-namespaces/rbac.yaml": _rights_for_other_clusters(),
        "../examples/kubernetes-1.20/without-rules.yaml": _patch_without_rules(),
        "../orchestrator/model/crd/manifests.jsonschema": schema.text(),
    }


def _kustomization() -> str:
    """Return kustomization.yaml with the list of the files that depend on the kinds.

    Kustomize allows no wildcards, so each file must be listed.
    """
    listed = "".join(f"  - crds/{kind.crd}.yaml\n" for kind in DEFINED)
    listed += "  - rbac/tenants.yaml\n"
    return LISTED.sub(listed, (DEPLOY / "kustomization.yaml").read_text(encoding="utf-8"))


def _patch_without_rules() -> str:
    """Return a JSON patch that removes the CEL rules from the CRD of CephCluster."""
    spec = "/spec/versions/0/schema/openAPIV3Schema/properties/spec"
    paths = sorted({one.path.replace(".", "/properties/") for one in validations.BY_KIND[KIND]})
    return crd.HEAD + "".join(
        f"- op: remove\n  path: {spec}/properties/{path}/x-kubernetes-validations\n"
        for path in paths
    )


def _rights() -> str:
    """Return rbac/operator.yaml with the RBAC rules for all kinds."""
    return _with_rules("operator.yaml", _rules_to_keep(list(CHILDREN)))


def _rights_in_all_namespaces() -> str:
    """Return rbac/tenants.yaml with the RBAC rules for the kinds that may be in any namespace."""
    anywhere = [kind for kind in CHILDREN if kind.cluster_namespace]
    return _with_rules("tenants.yaml", _rules_to_keep(anywhere))


def _rights_for_other_clusters() -> str:
    """Return all-namespaces/rbac.yaml with the rules of the operator's Role."""
    lines = _rights().partition("\nrules:\n")[2].partition("---\n")[0].splitlines(keepends=True)
    rules = (line for line in lines if not line.startswith("  #"))
    return _with_rules("../all-namespaces/rbac.yaml", rules)


def _rules_to_keep(kinds: list[Kind]) -> Iterator[str]:
    reason = "The operator makes what such objects describe, and sets their finalizers."
    yield from _rule(reason, kinds, "get, list, update, watch")
    yield from _rule("It writes their status.", kinds, "update", "/status")
    reason = "Some API servers ask for this right before such an object may own others."
    yield from _rule(reason, kinds, "update", "/finalizers")


def _with_rules(name: str, rules: Iterable[str]) -> str:
    before, _, rest = (DEPLOY / "rbac" / name).read_text(encoding="utf-8").partition(BEGIN)
    return "".join((before, BEGIN, *rules, END, rest.partition(END)[2]))


def _rule(reason: str, kinds: Iterable[Kind], verbs: str, part: str = "") -> Iterator[str]:
    """Yield the YAML text of one RBAC rule for each API group of the kinds."""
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
