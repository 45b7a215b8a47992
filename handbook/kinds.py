"""Makes a page for each kind other than CephCluster, with all its fields."""

from handbook.fields import Field, fields
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.platform import Platform

FOLDER = "kinds"
PAGE = """\
# {kind.name}

{kind.about}

Its `apiVersion` is `{kind.api_version}`. {namespace}, and on hosts it
is in one of the [files of the manifest](../files.md).{blocks}

Paths are below `spec`. `[]` stands for any element of a list, `*` for any key of a map. `null`
means the same as no field. A required field is needed only if the section above it is there.
If you set a field that has no effect, a warning or the plan names it.
`make reference` makes this page.

| field | type | default | has an effect | meaning |
|---|---|---|---|---|
{rows}"""
OWN_NAMESPACE = "It has the namespace of its `CephCluster`"
ANY_NAMESPACE = "It may be in any namespace"
BLOCKS = " In Kubernetes a cluster is not deleted while it has one."


def pages() -> dict[str, str]:
    """Return the page of each kind, by its file name in docs/."""
    return {f"{FOLDER}/{kind.name}.md": _page(kind) for kind in CHILDREN}


def _page(kind: Kind) -> str:
    return PAGE.format(
        kind=kind,
        namespace=ANY_NAMESPACE if kind.cluster_namespace else OWN_NAMESPACE,
        blocks=BLOCKS if kind.blocks_deletion else "",
        rows="".join(_row(kind, one) for one in fields(kind.spec)),
    )


def _row(kind: Kind, one: Field) -> str:
    default = one.default if one.default in {"", "required"} else f"`{one.default}`"
    cells = (f"`{one.path}`", one.type, default, _effect(kind, one), one.description)
    return f"| {' | '.join(cells)} |\n"


def _effect(kind: Kind, one: Field) -> str:
    if kind.effects.acts_on(one.path, Platform.HOSTS):
        return "yes"
    return "in Kubernetes" if kind.effects.acts_on(one.path, Platform.KUBERNETES) else "no"
