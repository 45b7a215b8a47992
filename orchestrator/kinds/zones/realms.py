"""Plans the work for CephObjectRealms and CephObjectZoneGroups.

A `record` is a text that stands for a resource's settings: a hash for a realm, and `made/<realm>`
for a zone group. The role `zones` stores it in the mons' config-key store, and `sites.records`
reads it back. A stored record is complete once the role has completed the change.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds import sites, takeover, user_secrets
from orchestrator.kinds.joining import merge_plans
from orchestrator.kinds.object_stores import zone_blockers
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.sites import GROUP, REALM
from orchestrator.kinds.user_secrets import SecretChanges, WantedSecret
from orchestrator.kinds.zones import drift, root_pool
from orchestrator.kinds.zones.spec import RealmSpec, ZoneGroupSpec
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Subject
from orchestrator.planning.options.config_hashes import config_hash

ROLE = "zones"


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephObjectRealms, and for the pool `.rgw.root` that holds them."""
    realms = [realm for realm in wanted.of(REALM) if not realm.deleting]
    root_pool_plan = root_pool.plan(wanted, facts)
    realm_plans = [
        _plan_realm(realm, wanted, facts).assigned_to(realm.key)
        for realm in realms
        if not root_pool_plan.blocked
    ]
    return join([root_pool_plan, *realm_plans])


def _plan_realm(realm: Child[RealmSpec], wanted: Objects, facts: Facts) -> ObjectPlan:
    if blocked := tuple(zone_blockers.find_realm_blockers(realm, wanted, facts)):
        return ObjectPlan(blocked=blocked)
    # `key_digests` is empty unless the user has provided the realm's keys in a Secret.
    spec = realm.spec
    key_digests = zone_blockers.given_keys(realm, facts)
    values: dict[str, Any] = {"pull": spec.pull.endpoint, "default": spec.default_realm}
    record = config_hash(**values, keys=dict(key_digests))
    module_input = {"name": realm.key.name, **values, **keys_input(realm, facts), "record": record}
    why = f"pulled from {spec.pull.endpoint}" if spec.pull.endpoint else "with keys for its zones"
    changes = tuple(
        changes_for(realm, record, why, drift.realm_differences(realm, wanted, facts), facts)
    )
    secret = SecretChanges() if key_digests else _plan_secret(realm, facts)
    variables = {
        "zones_realms": [module_input | takeover.module_option(realm)] if changes else [],
        "zones_secrets": list(secret.entries),
    }
    return ObjectPlan(changes=(*changes, *secret.changes), roles={ROLE: variables})


def keys_input(realm: Child[RealmSpec], facts: Facts) -> dict[str, str]:
    """Return the module option `keys_from`, which names the Secret with the realm's keys.

    The result is empty if the user has not provided keys.
    """
    key_digests = zone_blockers.given_keys(realm, facts)
    return {"keys_from": zone_blockers.secret_name(realm.key.name)} if key_digests else {}


def _plan_secret(realm: Child[RealmSpec], facts: Facts) -> SecretChanges:
    """Plan the Kubernetes Secret that publishes the keys which we generate for the realm."""
    if not facts.platform.has_secrets:
        return SecretChanges()
    name = realm.key.name
    # These values only name the keys. The Ansible role replaces them with the real keys.
    keys = {key: f"{name}/{key.replace('-', '_')}" for key in zone_blockers.KEYS}
    secret = WantedSecret(name=zone_blockers.secret_name(name), public_values={}, key_names=keys)
    secret_plan = user_secrets.plan_secret(realm, secret, facts)
    why = "other clusters join the realm with these keys"
    return replace(
        secret_plan, changes=tuple(replace(change, reason=why) for change in secret_plan.changes)
    )


def plan_groups(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephObjectZoneGroups."""
    groups = (group for group in wanted.of(GROUP) if not group.deleting)
    return join([_plan_group(group, wanted, facts).assigned_to(group.key) for group in groups])


def _plan_group(group: Child[ZoneGroupSpec], wanted: Objects, facts: Facts) -> ObjectPlan:
    if blocked := tuple(zone_blockers.find_group_blockers(group, wanted, facts)):
        return ObjectPlan(blocked=blocked)
    realm = group.spec.realm
    module_input = {"name": group.key.name, "realm": realm, "record": f"made/{realm}"}
    drifted = drift.group_differences(group, facts)
    changes = tuple(changes_for(group, module_input["record"], f"in realm {realm}", drifted, facts))
    return ObjectPlan(
        changes=changes, roles={ROLE: {"zones_groups": [module_input] if changes else []}}
    )


def changes_for(
    child: Child[Any], record: str, why_new: str, drifted: str, facts: Facts
) -> Iterator[Change]:
    """Yield the change that creates or updates a realm, zone group or zone.

    `record` is the desired settings as text. The mons store this text for the settings that
    were last applied. `drifted` says what somebody has changed in Ceph since then.
    """
    subject = Subject(zone_blockers.NOUNS[child.key.kind], child.key.name)
    stored = sites.records(child.key.kind, facts.cluster).get(child.key.name)
    if stored is None:
        reason = f"{why_new}; {takeover.if_exists_message(child)}"
        yield Change(action=Action.CREATE, subject=subject, reason=reason)
    elif stored.text != record:
        reason = why_new if stored.is_complete else "its last change is not finished"
        yield Change(action=Action.UPDATE, subject=subject, reason=reason)
    elif drifted:
        action = Action.CREATE if drifted in {drift.GONE, drift.REALM_GONE} else Action.UPDATE
        yield Change(action=action, subject=subject, reason=drifted)


def join(plans: Sequence[ObjectPlan]) -> ObjectPlan:
    """Merge the plans of several resources into one plan.

    The merged plan lists the Ansible role `pools` before the role `zones`. In the opposite
    order, `radosgw-admin` would create the missing pools with its own settings.

    The role `pools` is listed even when it has no work. Another plan may add pools to the same
    Ansible run, and the order must still be right then.
    """
    plan = merge_plans([ObjectPlan(roles={pools.ROLE: {}, ROLE: {}}), *plans])
    roles = {}
    for role, variables in plan.roles.items():
        roles[role] = {name: entries for name, entries in variables.items() if entries}
    has_work = bool(roles[ROLE] and plan.changes)
    return replace(
        plan, roles={role: variables for role, variables in roles.items() if variables or has_work}
    )


def access(realm: Child[RealmSpec], _wanted: Objects, facts: Facts) -> Access:
    """Return the connection details with the realm's keys.

    Another cluster needs these keys to pull the realm.
    """
    name = realm.key.name
    record = sites.records(REALM, facts.cluster).get(name)
    if not (record and record.is_complete):
        return Access(problem=f"the cluster has no realm {name} yet; `orchestrator run` makes it")
    return Access(user=name, realm_secret=zone_blockers.secret_name(name))
