"""Makes the page about all fields of the manifest, and whether each has an effect."""

from itertools import groupby

from handbook.descriptions import describe
from handbook.fields import Effect, Field, fields
from orchestrator.model.crd import validations
from orchestrator.model.manifest import Platform
from orchestrator.model.spec import KIND, CephClusterSpec

HEAD = """\
# Every field of the manifest

The manifest is Rook's `CephCluster` (`ceph.rook.io/v1`). Every field of Rook's is read and checked.
Other kinds have pages of their own, such as [CephBlockPool](kinds/CephBlockPool.md).

| on hosts, in Kubernetes | what happens if you set the field |
|---|---|
| **yes** | it has an effect |
| **as is** | only the value in the table is possible; with another value you get a warning |
| no | it has no effect, and you get a warning |

In Kubernetes, `network.provider: multus` and `volumeClaimTemplates` directly in `storage` or in a
node [block the plan](troubleshooting.md#notbuiltyet), because it is not safe to ignore them.

A field that does not exist gives a warning too, with the name of the closest field that exists. If
it could choose disks or hosts, the manifest is refused
([decision 5](decisions/0005-unknown-fields.md)). A mistake in a field that has no effect on hosts
is a warning there; in Kubernetes the manifest is refused.

Paths are below `spec`. `[]` stands for any element of a list, `*` for any key of a map. `null`
means the same as no field. Types in italics are Kubernetes' own. `make reference` makes this page.
`kubectl explain cephcluster.spec.mon` shows the same descriptions; nested fields need kubectl and
Kubernetes 1.27 or newer.

"""

PAGES = {
    "cephConfig": "configuration.md#cephconfig",
    "cephConfigFromSecret": "configuration.md#secrets",
    "cleanupPolicy": "operations.md#deleting-a-cluster",
    "continueUpgradeAfterChecksEvenIfNotHealthy": "osds.md#restarts",
    "crashCollector": "limits-and-logs.md#crashes",
    "dashboard": "configuration.md#mgr-modules",
    "disruptionManagement": "osds.md#restarts",
    "healthCheck": "configuration.md#muted-warnings",
    "logCollector": "limits-and-logs.md#logs",
    "mgr": "configuration.md#mgr-modules",
    "mon": "operations.md#mons",
    "monitoring": "monitoring.md",
    "network": "networks.md",
    "placement": "placement.md",
    "removeOSDsIfOutAndSafeToRemove": "kubernetes-objects.md#osds-that-are-gone-for-good",
    "resources": "limits-and-logs.md#resources",
    "skipUpgradeChecks": "osds.md#restarts",
    "storage": "osds.md",
    "upgradeOSDRequiresHealthyPGs": "osds.md#restarts",
    "waitTimeoutForHealthyOSDInMinutes": "osds.md#restarts",
}
TABLE = """\
| field | type | default | on hosts | in Kubernetes | meaning |
|---|---|---|---|---|---|
"""
RULES = """
## Rules of the API server

Kubernetes [refuses a CephCluster](operator.md#rules-for-a-cephcluster) with these messages.

| field | message |
|---|---|
"""


def page() -> str:
    """Return the whole page. It has a section for each field directly below `spec`."""
    found = groupby(fields(CephClusterSpec), key=lambda one: _top(one.path))
    sections = "\n".join(_section(top, tuple(group)) for top, group in found)
    rules = "".join(f"| `{one.path}` | {one.message} |\n" for one in validations.BY_KIND[KIND])
    return HEAD + sections + RULES + rules


def _top(path: str) -> str:
    return path.partition(".")[0].removesuffix("[]")


def _section(top: str, found: tuple[Field, ...]) -> str:
    about = "" if found[0].path == top else f"{describe(CephClusterSpec, top)}\n\n"
    link = f"[What it does]({PAGES[top]}).\n\n" if top in PAGES else ""
    return f"## {top}\n\n{about}{link}{TABLE}{''.join(_row(one) for one in found)}"


def _row(one: Field) -> str:
    default = one.default if one.default in {"", "required"} else f"`{one.default}`"
    kind = " ".join(f"*{word}*" if word[0].isupper() else word for word in one.type.split())
    effects = " | ".join(_words(one.effects[platform]) for platform in Platform)
    return f"| `{one.path}` | {kind} | {default} | {effects} | {one.description} |\n"


def _words(one: Effect) -> str:
    if one.acted_on:
        return "**yes**"
    if one.keys:
        return f"**yes**: {', '.join(f'`{key}`' for key in one.keys)}"
    return f"**as is**: `{one.given}`" if one.given else "no"
