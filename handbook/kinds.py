"""Makes a page for each kind other than CephCluster, with all its fields."""

from collections.abc import Iterator

from handbook import field_table
from handbook.fields import Field, fields, fields_and_sections
from orchestrator.kinds.pools.spec import PoolSpec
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
Bold text says where a field has no effect. If you set such a field, a warning or the plan names it.
`make reference` makes this page.

{table}"""
OWN_NAMESPACE = "It has the namespace of its `CephCluster`"
ANY_NAMESPACE = "It may be in any namespace"
BLOCKS = " In Kubernetes a cluster is not deleted while it has one."
NO_EFFECT = "No effect."
POOL_FIELDS = tuple(field.path for field in fields(PoolSpec))
(BLOCK_POOL,) = (kind for kind in CHILDREN if kind.name == "CephBlockPool")


def pages() -> dict[str, str]:
    """Return the page of each kind, by its file name in docs/."""
    return {f"{FOLDER}/{kind.name}.md": _page(kind) for kind in CHILDREN}


def _page(kind: Kind) -> str:
    return PAGE.format(
        kind=kind,
        namespace=ANY_NAMESPACE if kind.cluster_namespace else OWN_NAMESPACE,
        blocks=BLOCKS if kind.blocks_deletion else "",
        table=field_table.HEAD + "".join(_rows(kind)),
    )


def _rows(kind: Kind) -> Iterator[str]:
    """Yield a row for each field. A pool has one row, which links to the fields of CephBlockPool.

    A field of a pool keeps its own row if it has an effect here that it lacks there.
    """
    paths = {field.path for field in fields(kind.spec)}
    in_pools: set[str] = set()
    for field in fields_and_sections(kind.spec):
        inner = {f"{field.path}.{name}": name for name in POOL_FIELDS}
        if inner.keys() <= paths:
            yield _pool_row(kind, field)
            in_pools |= {
                path
                for path, name in inner.items()
                if _limit(kind, path) in {NO_EFFECT, _limit(BLOCK_POOL, name)}
            }
        elif not field.is_section and field.path not in in_pools:
            yield field_table.row(field, field.description, _limit(kind, field.path))


def _pool_row(kind: Kind, pool: Field) -> str:
    unused = [name for name in POOL_FIELDS if _limit(kind, f"{pool.path}.{name}") == NO_EFFECT]
    used_sections = {name.partition(".")[0] for name in POOL_FIELDS if name not in unused}
    shortened = (
        name if name.partition(".")[0] in used_sections else name.partition(".")[0]
        for name in unused
    )
    names = ", ".join(f"`{name}`" for name in dict.fromkeys(shortened))
    meaning = f"{pool.description} It has the pool settings of a [CephBlockPool](CephBlockPool.md)."
    return field_table.row(pool, meaning, f"No effect: {names}." if names else "")


def _limit(kind: Kind, path: str) -> str:
    """Return the sentence that says where a field has no effect, or "" if it always has one."""
    if kind.supported_fields.acts_on(path, Platform.HOSTS):
        return ""
    return (
        "No effect on hosts."
        if kind.supported_fields.acts_on(path, Platform.KUBERNETES)
        else NO_EFFECT
    )
