"""Plans a new key for a CephClient whose `keyGeneration` was raised."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.kinds.clients import access, keyrings
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.stored_requests.records import KeyRecord
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.keys import releases


@dataclass(frozen=True, slots=True, kw_only=True)
class Rotation:
    """The planned key rotation of one CephClient, or the reasons why it is blocked.

    `options` has extra settings for this Ceph user. They go to the Ansible module `ceph_auth`.
    """

    options: Mapping[str, Any] = field(default_factory=dict)
    changes: tuple[Change, ...] = ()
    blocked: tuple[Reason, ...] = ()


def plan(client: Child[ClientSpec], facts: Facts, *, managed: bool) -> Rotation:
    """Plan a new key if `keyGeneration` in the manifest is higher than the stored number.

    `managed` is False if we are only now creating or adopting the Ceph user. Then we just store
    the manifest's number, and do not rotate the key.
    """
    entity = access.ceph_user_name(client)
    wanted = key_generations.wanted_generation(client.spec.security.cephx)
    # If the mons store no generation for this key, the CephClient's status may have one.
    key_state = stored_key_state(client, facts) or KeyRecord.parse(client.cephx_status)
    present = key_state.generation
    if not managed:
        return Rotation(options={} if wanted == present else {"key_generation": wanted})
    if wanted <= present:
        return Rotation()
    if why := _blocker(client, facts):
        text = f"{entity} keeps its key despite spec.security.cephx.keyGeneration: {why}"
        return Rotation(blocked=(Reason(code="ClientKeepsKey", message=text),))
    reason = f"to generation {wanted}; its applications need the new key to connect again"
    change = Change(action=Action.ROTATE, subject=Subject(Noun.KEY, entity), reason=reason)
    return Rotation(options={"key_generation": wanted, "rotated": True}, changes=(change,))


def stored_key_state(client: Child[ClientSpec], facts: Facts) -> KeyRecord:
    """Return what the mons store about the client's key, such as its generation."""
    return key_generations.stored_rotation(facts, f"client/{access.ceph_user_name(client)}")


def _blocker(client: Child[ClientSpec], facts: Facts) -> str:
    """Return why the key cannot be rotated now, or "" if it can."""
    if facts.cluster is None or not facts.cluster.requests.are_known:
        return "Ceph did not tell which generation the key has"
    if not facts.platform.has_secrets:
        entity = access.ceph_user_name(client)
        if keyrings.plan_files(client, entity, existing_user=None, facts=facts).blocked:
            return "one of its keyrings cannot be written now"
    return releases.why_too_old(facts.cluster)
