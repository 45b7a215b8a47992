"""The operator has exactly the RBAC permissions that its code uses.

`CHILDREN` are all of our kinds except CephCluster. `OWNED` and `OPTIONAL_KINDS` are the kinds of
objects that the operator creates.
"""

import itertools
from collections.abc import Iterator

import yaml

from orchestrator.controller.manager import OPTIONAL_KINDS, OWNED
from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, NODE, POD, Kind
from orchestrator.stores.kubernetes.data_protection import VOLUME_CLAIM
from tests.contract.paths import ROOT

RBAC = ROOT / "deploy" / "rbac" / "operator.yaml"
CHILD_KINDS = tuple(Kind(kind.api_version, kind.name) for kind in CHILDREN)
WATCHED = (CEPH_CLUSTER, NODE, VOLUME_CLAIM, *OWNED, *OPTIONAL_KINDS, *CHILD_KINDS)


def operator_rights() -> Iterator[tuple[str, str, frozenset[str]]]:
    """Yield the API group, the resource and the verbs of each RBAC rule of the operator."""
    for document in yaml.safe_load_all(RBAC.read_text()):
        for rule in document.get("rules") or ():
            (group,) = rule["apiGroups"]
            for resource in rule["resources"]:
                yield group, resource, frozenset(rule["verbs"])


def resource_of(kind: Kind) -> tuple[str, str]:
    """Return the API group and the plural name by which RBAC rules refer to a kind."""
    group, _, version = kind.api_version.rpartition("/")
    assert version
    return group, kind.name.lower() + ("es" if kind.name.endswith(("s", "S")) else "s")


def test_the_operator_may_watch_only_what_it_needs() -> None:
    watched = {(group, name) for group, name, verbs in operator_rights() if "watch" in verbs}
    # Pods are watched only in the namespace of a cluster, when its facts are gathered.
    assert watched == {resource_of(kind) for kind in (*WATCHED, POD)}


def test_an_operator_of_all_namespaces_watches_everywhere_and_writes_only_where_bound() -> None:
    text = (ROOT / "deploy" / "all-namespaces" / "rbac.yaml").read_text()
    watch_role, binding, write_role = yaml.safe_load_all(text)
    roles = [body for body in yaml.safe_load_all(RBAC.read_text()) if body["kind"] == "Role"]
    (role,) = roles
    rules = watch_role["rules"]
    allowed = {(*rule["apiGroups"], resource) for rule in rules for resource in rule["resources"]}
    needed = (resource_of(kind) for kind in WATCHED if kind != NODE)

    assert allowed == {(group, "*" if group == "ceph.rook.io" else name) for group, name in needed}
    assert all(rule["verbs"] == ["list", "watch"] for rule in rules)
    assert binding["roleRef"]["name"] == watch_role["metadata"]["name"]
    assert write_role["rules"] == role["rules"]


def test_kinds_that_may_be_watched_may_be_listed() -> None:
    assert all("list" in verbs for _, _, verbs in operator_rights() if "watch" in verbs)


def test_only_objects_that_have_an_effect_are_changed() -> None:
    our_groups = {kind.group for kind in KINDS}
    verbs_by_resource = {
        name: verbs
        for group, name, verbs in operator_rights()
        if group in our_groups and not name.startswith("cephclusters")
    }
    list_only = {kind.resource: frozenset({"list"}) for kind in KINDS if kind.blocks_deletion}
    reconciled = {kind.resource: frozenset({"get", "list", "update", "watch"}) for kind in CHILDREN}
    parts = (f"{kind.resource}/{part}" for kind in CHILDREN for part in ("status", "finalizers"))
    subresources = dict.fromkeys(parts, frozenset({"update"}))
    assert verbs_by_resource == list_only | reconciled | subresources


def test_each_rule_has_its_reason() -> None:
    """A comment stands above each rule."""
    lines = RBAC.read_text().splitlines()
    lines_above_rules = [
        above for above, line in itertools.pairwise(lines) if "- apiGroups" in line
    ]
    assert lines_above_rules
    assert all(line.startswith("  #") for line in lines_above_rules)


def test_a_mgr_may_label_its_pod() -> None:
    documents = yaml.safe_load_all((RBAC.parent / "daemons.yaml").read_text())
    roles = [body for body in documents if body["kind"] == "Role"]
    mgr_roles = [role for role in roles if role["metadata"]["name"] == "rook-ceph-mgr"]
    (role,) = mgr_roles
    assert [(rule["resources"], rule["verbs"]) for rule in role["rules"]] == [
        (["pods"], ["list", "update", "patch"]),
        (["cephclusters"], ["get"]),
    ]
