"""Finds the mirroring peers that a manifest names.

The tokens of the peers are in Secrets. A plan contains only digests of the tokens.

A `Target` is a mirrored pool, RADOS namespace or filesystem. Its `stored_settings(facts)` is what
we have stored about it, including the peers whose tokens we have imported. Its `state(facts)` is
what Ceph reports now; `lost_peers` there has the Secret names of imported peers that Ceph no longer
has.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orchestrator.kinds.mirroring.target import Target
from orchestrator.model import unreadable_secrets
from orchestrator.model.derived import derived
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Reason
from orchestrator.planning.options import config_hashes, option_values

DAEMON_KIND = "CephRBDMirror"


def secret_names(child: Child[Any]) -> tuple[str, ...]:
    """Return the names of the peer Secrets in a CephBlockPool or CephFilesystem."""
    section = child.spec.mirroring
    named = section.peers.secret_names if section and section.enabled and section.peers else ()
    return tuple(dict.fromkeys(named))


def daemon_secrets(child: Child[Any]) -> tuple[str, ...]:
    """Return the names of the peer Secrets that a CephRBDMirror lists.

    Each Secret is for one pool, and contains that pool's name.
    """
    return tuple(child.spec.peers.secret_names) if child.spec.peers else ()


def entries(names: Iterable[str], facts: Facts, *, kept: bool = False) -> list[dict[str, Any]]:
    """Return the peers as input for the Ansible module `ceph_mirroring`.

    A peer's digest is empty if its token is missing. With `kept`, a peer stays in Ceph when the
    manifest no longer names it.
    """
    return [{"secret": name, "digest": _digest(name, facts), "kept": kept} for name in names]


def from_daemons(pool: Target, wanted: Objects, facts: Facts) -> list[str]:
    """Return the names of the peer Secrets for this pool, taken from all CephRBDMirrors.

    An unreadable Secret still counts if we have imported its token for this pool before.
    """
    imported = {peer.secret for peer in pool.stored_settings(facts).peers}
    return [
        name
        for name in _secrets_of_daemons(wanted)
        if _is_for_pool(name, pool.name, facts)
        or (name in imported and unreadable_secrets.find(name, facts))
    ]


@derived
def _secrets_of_daemons(wanted: Objects) -> tuple[str, ...]:
    named = (name for child in wanted.of(DAEMON_KIND) for name in daemon_secrets(child))
    return tuple(dict.fromkeys(named))


def daemon_reasons(child: Child[Any], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield a problem for each unusable peer Secret that a CephRBDMirror lists.

    A usable Secret contains a token and the name of a pool. That pool must be a CephBlockPool
    with mirroring enabled.
    """
    pools = [
        pool.spec.name or pool.key.name
        for pool in wanted.of("CephBlockPool")
        if pool.spec.mirroring.enabled
    ]
    for name in daemon_secrets(child):
        if not _digest(name, facts):
            yield _missing_token_reason(f"{DAEMON_KIND} {child.key.name}", name, facts)
        elif not any(_is_for_pool(name, pool, facts) for pool in pools):
            text = (
                f"{DAEMON_KIND} {child.key.name}: the key `pool` of the Secret {name} must name a "
                "CephBlockPool with mirroring.enabled"
            )
            yield Reason(code="PeerWithoutPool", message=text)


def missing_tokens(
    target: Target, peers: Iterable[Mapping[str, Any]], facts: Facts
) -> Iterator[Reason]:
    """Yield a reason for each peer whose token is missing.

    Skip peers that we have imported and Ceph still has, because they no longer need their Secret.
    """
    imported = {peer.secret for peer in target.stored_settings(facts).peers}
    working = imported - set(target.state(facts).lost_peers)
    for peer in peers:
        if not peer["digest"] and peer["secret"] not in working:
            yield _missing_token_reason(target.subject, peer["secret"], facts)


def _missing_token_reason(subject: str, name: str, facts: Facts) -> Reason:
    """Report that the Secret `name` is unreadable, or else that it or its token is missing.

    A missing token is transient in Kubernetes, where the Secret may still be created.
    """
    where = facts.platform.place_of_secrets("the cluster's namespace")
    text = f"{subject}: {where} has no Secret {name} with the key `token`. Copy it from the peer"
    return unreadable_secrets.refusal(name, subject, facts) or Reason(
        code="PeerTokenMissing", message=text, transient=facts.platform.missing_objects_may_appear
    )


def _secret_digests(name: str, facts: Facts) -> Mapping[str, str]:
    return next((host.secrets[name] for host in facts.hosts.values() if name in host.secrets), {})


def _digest(name: str, facts: Facts) -> str:
    values = _secret_digests(name, facts)
    token, direction = values.get("token"), values.get("direction")
    return config_hashes.config_hash(token=token, direction=direction) if token else ""


def _is_for_pool(name: str, pool: str, facts: Facts) -> bool:
    pool_digest = _secret_digests(name, facts).get("pool")
    return bool(pool_digest) and option_values.are_equivalent(str(pool_digest), pool)
