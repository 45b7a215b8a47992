"""Makes the page about all fields of the manifest, and whether each has an effect."""

from itertools import groupby

from handbook import field_table
from handbook.descriptions import describe
from handbook.fields import Effect, Field, fields
from orchestrator.model.crd import validations
from orchestrator.model.manifest import Platform
from orchestrator.model.spec import KIND, CephClusterSpec

HEAD = """\
# CephCluster

The manifest is Rook's `CephCluster` (`ceph.rook.io/v1`). Every field of Rook's is read and checked.
Other kinds have pages of their own, such as [CephBlockPool](kinds/CephBlockPool.md).

A field has an effect on hosts and in Kubernetes, unless bold text in its row says otherwise. If you
set a field that has no effect, or another value than the only possible one, you get a warning.

In Kubernetes, `network.provider: multus` and `volumeClaimTemplates` directly in `storage` or in a
node [block the plan](troubleshooting.md#notbuiltyet), because it is not safe to ignore them.

A field that does not exist gives a warning too, with the name of the closest field that exists. If
it could choose disks or hosts, the manifest is refused. A mistake in a field that has no effect on
hosts is a warning there; in Kubernetes the manifest is refused.

Paths are below `spec`. `[]` stands for any element of a list, `*` for any key of a map. `null`
means the same as no field. Types in italics are Kubernetes' own. `make reference` makes this page.
`kubectl explain cephcluster.spec.mon` shows the same descriptions; nested fields need kubectl and
Kubernetes 1.27 or newer.

"""

PAGES = {
    "cephConfig": "configuration.md#cephconfig",
    "cephConfigFromSecret": "configuration.md#secrets",
    "cleanupPolicy": "uninstall.md",
    "continueUpgradeAfterChecksEvenIfNotHealthy": "osds.md#restarts",
    "crashCollector": "limits-and-logs.md#crashes",
    "dashboard": "dashboard.md",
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
RULES = """
## Rules of the API server

Kubernetes [refuses a CephCluster](operator.md#rules-for-a-cephcluster) with these messages.

| field | message |
|---|---|
"""


def page() -> str:
    """Return the whole page. It has a section for each field directly below `spec`."""
    groups = groupby(fields(CephClusterSpec), key=lambda field: _top(field.path))
    sections = "\n".join(_section(top, tuple(group)) for top, group in groups)
    rules = "".join(f"| `{rule.path}` | {rule.message} |\n" for rule in validations.BY_KIND[KIND])
    return HEAD + sections + RULES + rules


def _top(path: str) -> str:
    return path.partition(".")[0].removesuffix("[]")


def _section(top: str, members: tuple[Field, ...]) -> str:
    about = "" if members[0].path == top else f"{describe(CephClusterSpec, top)}\n\n"
    link = f"[How to use it]({PAGES[top]}).\n\n" if top in PAGES else ""
    rows = (field_table.row(field, field.description, _limits(field)) for field in members)
    return f"## {top}\n\n{about}{link}{field_table.HEAD}{''.join(rows)}"


def _limits(field: Field) -> str:
    """Return the sentences that say where a field has no effect, or only a part of it."""
    hosts, pods = field.effects[Platform.HOSTS], field.effects[Platform.KUBERNETES]
    if hosts == pods:
        return _limit(hosts, "")
    return f"{_limit(hosts, ' on hosts')} {_limit(pods, ' in Kubernetes')}".strip()


def _limit(effect: Effect, where: str) -> str:
    if effect.acted_on:
        return ""
    if effect.keys:
        return f"Keys with an effect{where}: {', '.join(f'`{key}`' for key in effect.keys)}."
    return f"Always `{effect.given}`{where}." if effect.given else f"No effect{where}."
