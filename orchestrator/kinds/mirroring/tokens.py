"""Provides the peer tokens that other clusters need to mirror with this cluster.

Users get the tokens from the same Secrets as in Rook, or from `orchestrator credentials`. A
`Target` is the mirrored pool or filesystem, and `child` is the resource that owns the Secret.
"""

from typing import Any

from orchestrator.kinds import user_secrets
from orchestrator.kinds.mirroring.changes import ROLE
from orchestrator.kinds.mirroring.target import POOL, Target
from orchestrator.model.applications.access import Access
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.shared.stored import FS_MIRROR_USER, RBD_PEER_USER

_SHORT_KIND_NAMES = {"CephBlockPool": "pool", "CephFilesystem": "fs", "CephCluster": "cluster"}


def secret_name(child: Child[Any]) -> str:
    return f"{_SHORT_KIND_NAMES[child.key.kind]}-peer-token-{child.key.name}"


def has_secret(child: Child[Any], facts: Facts) -> bool:
    return any(
        secret.name == secret_name(child) for secret in user_secrets.owned_secrets(child, facts)
    )


def cluster_as_owner(wanted: Objects) -> Child[None]:
    """Return the CephCluster in the form of a `Child`, so that it can own a token's Secret."""
    key = ObjectKey("CephCluster", wanted.cluster.key.namespace, wanted.cluster.key.name)
    return Child(key=key, spec=None, uid=wanted.cluster.uid)


def plan_secret(child: Child[Any], target: Target, facts: Facts, *, renewed: bool) -> ObjectPlan:
    """Plan the Secret that holds the peer token of `target`.

    `renewed` is true if this run changes the key in the token.
    """
    if not facts.platform.has_secrets:
        return ObjectPlan()
    # The plan never holds the token. It has only this name for it, such as `pool/images/token`,
    # and the token's digest. The Ansible role replaces the name with the real token.
    token_name = f"{target.key}/token"
    wanted = user_secrets.WantedSecret(
        name=secret_name(child),
        public_values={_SHORT_KIND_NAMES[child.key.kind]: child.key.name},
        key_names={"token": token_name},
        digests={token_name: target.state(facts).token},
        purpose="a peer needs its token",
        keeps_other_secrets=True,
    )
    secret_plan = user_secrets.plan_secret(child, wanted, facts, renewed=renewed)
    token_requests = [{"name": target.key, **_request(target, child)}]
    variables = {"mirroring_secrets": list(secret_plan.entries), "mirroring_tokens": token_requests}
    return ObjectPlan(
        changes=secret_plan.changes, roles={ROLE: variables} if secret_plan.entries else {}
    )


def plan_secret_removal(child: Child[Any], facts: Facts) -> ObjectPlan:
    if not has_secret(child, facts):
        return ObjectPlan()
    secret_plan = user_secrets.plan_removal(child, facts, only=secret_name(child))
    return ObjectPlan(
        changes=secret_plan.changes, roles={ROLE: {"mirroring_secrets": list(secret_plan.entries)}}
    )


def access(child: Child[Any], target: Target, facts: Facts) -> Access:
    """Return which token `orchestrator credentials` must read, or why there is none yet."""
    if not target.stored_settings(facts):  # we have stored no mirroring settings for it
        text = "it is not mirrored yet; set spec.mirroring.enabled, and run `orchestrator run`"
        return Access(problem=text)
    return Access(
        user=RBD_PEER_USER if target.kind == POOL else FS_MIRROR_USER,
        values={_SHORT_KIND_NAMES[child.key.kind]: target.name},
        peer=_request(target, child),
    )


def _request(target: Target, child: Child[Any]) -> dict[str, str]:
    """Return the options that tell the module `ceph_credentials_info` which token to build."""
    return (
        {"namespace": child.key.namespace} if target.kind == POOL else {"filesystem": target.name}
    )
