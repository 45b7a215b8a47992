"""Plans the Kubernetes Secrets that give applications the keys of their Ceph or RGW users.

A plan never contains a key, because the gathered facts have only a digest of each key. The
Ansible role adds the real keys when it writes the Secrets.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts, UserSecret
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.options import option_values


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedSecret:
    """The Kubernetes Secret that one Ceph or RGW user should have.

    - `public_values`: the fields that are not confidential, with their values
    - `key_names`: the confidential fields. Each value is only the name of a key. The Ansible role
      replaces the name with the real key.
    - `digests`: the digest of each key that Ceph reported, by the name of the key
    - `keeps_other_secrets`: if True, the owner's other Secrets are not removed. For example, the
      owner may also have Secrets with the keyrings of its daemons.
    """

    name: str
    public_values: Mapping[str, str]
    key_names: Mapping[str, str]
    digests: Mapping[str, str] = field(default_factory=dict)
    labels: Mapping[str, str] = field(default_factory=dict)
    purpose: str = "applications read their key there"
    keeps_other_secrets: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SecretChanges:
    """The planned changes to Secrets.

    `changes` is shown in the plan. `entries` is the input for the Ansible role `daemon`. `blocked`
    says why a Secret is not written now.
    """

    changes: tuple[Change, ...] = ()
    entries: tuple[dict[str, Any], ...] = ()
    blocked: tuple[Reason, ...] = ()

    def postpone_removals_during(self, edits: Sequence[Change]) -> "SecretChanges":
        """Return these changes, but postpone a Secret's removal while its user has `edits`.

        Ceph may refuse the edits, and the Secret is then still needed.
        """
        has_removal = any(change.action is Action.REMOVE for change in self.changes)
        return SecretChanges() if edits and has_removal else self


def owned_secrets(child: Child[Any], facts: Facts) -> tuple[UserSecret, ...]:
    """Return the Secrets that the resource owns."""
    return tuple(_secrets_by_owner(facts).get(child.uid, ())) if child.uid else ()


@derived
def _secrets_by_owner(facts: Facts) -> Mapping[str, Sequence[UserSecret]]:
    secrets = (secret for host in facts.hosts.values() for secret in host.user_secrets)
    return grouped(secrets, lambda secret: secret.owner)


def plan_secret(
    child: Child[Any],
    wanted: WantedSecret,
    facts: Facts,
    *,
    renewed: bool = False,
    elsewhere: Iterable[UserSecret] = (),
) -> SecretChanges:
    """Plan to create or update one Secret of a resource.

    Once that Secret is up to date, the resource's other Secrets are removed.

    With `renewed=True`, the Secret is passed to the Ansible role even if it seems up to date.
    Use this if the same run creates or changes the user. `elsewhere` has the resource's Secrets
    outside the cluster's namespace.
    """
    existing = {secret.name: secret for secret in (*owned_secrets(child, facts), *elsewhere)}
    current = existing.pop(wanted.name, None)
    is_up_to_date = current is not None and _is_up_to_date(current, wanted)
    if is_up_to_date and not renewed:
        return _plan_secret_removals(child, () if wanted.keeps_other_secrets else existing)
    action, reason = Action.CREATE, wanted.purpose
    if current and not (current.intact or renewed):
        action, reason = Action.UPDATE, "somebody else wrote it; it gets its user's present values"
    elif current:
        action, reason = Action.UPDATE, "it has other values than its user"
    entry = {
        "name": wanted.name,
        "owner": _owner(child),
        "texts": dict(wanted.public_values),
        "keys": dict(wanted.key_names),
        "labels": dict(wanted.labels),
    }
    changes = () if is_up_to_date else (_change(action, wanted.name, reason),)
    return SecretChanges(changes=changes, entries=(entry,))


def plan_removal(child: Child[Any], facts: Facts, *, only: str = "") -> SecretChanges:
    """Plan to remove the resource's Secrets. If `only` is set, remove only that Secret."""
    names = (secret.name for secret in owned_secrets(child, facts))
    return _plan_secret_removals(child, [name for name in names if not only or name == only])


def _plan_secret_removals(child: Child[Any], names: Iterable[str]) -> SecretChanges:
    entries = [{"name": name, "owner": _owner(child), "state": "absent"} for name in names]
    reason = f"{child.key.kind} {child.key.name} does not ask for it"
    changes = (_change(Action.REMOVE, str(entry["name"]), reason) for entry in entries)
    return SecretChanges(changes=tuple(changes), entries=tuple(entries))


def _change(action: Action, name: str, reason: str) -> Change:
    return Change(action=action, subject=Subject(Noun.SECRET, name), reason=reason)


def _owner(child: Child[Any]) -> dict[str, str]:
    return {"kind": child.key.kind, "name": child.key.name, "uid": child.uid}


def _is_up_to_date(existing: UserSecret, wanted: WantedSecret) -> bool:
    """Return whether the existing Secret has the desired values.

    Keys are compared by their digests. Sometimes the digest from Ceph is missing. Then we
    trust the key in the Secret, provided that the Secret is unchanged since we wrote it.
    """
    digests = {name: wanted.digests.get(key, "") for name, key in wanted.key_names.items()}
    values = {**wanted.public_values, **digests}
    can_check_keys = existing.intact or all(digests.values())
    if set(existing.values) != set(values) or not can_check_keys:
        return False
    known_values = {name: value for name, value in values.items() if value}
    return all(
        option_values.are_equivalent(existing.values[name], value)
        for name, value in known_values.items()
    )
