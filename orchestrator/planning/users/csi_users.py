"""Chooses the key type for the Ceph users of the CSI drivers, and the types that mons accept.

Since 19.2.6 and 20.2.4, Ceph creates keys of the type aes256k. Linux before 7.0 cannot
mount volumes with aes256k keys. So new CSI users get aes keys by default. The manifest can
choose another type.

If the manifest changes the key type or raises `keyGeneration`, a new user is created, as in Rook.
Mounted volumes keep using the old user.
"""

from collections.abc import Iterable, Iterator, Sequence

from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import AuthEntity, Cluster, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.shared.wording import pluralize

NAME = "csi"
AES, AES256K = "aes", "aes256k"
TYPES = (AES, AES256K)
KEY_TYPE_FIELD = "spec.security.cephx.csi.keyType"
ALLOWED_CIPHERS_FIELD = "spec.security.cephx.allowedCiphers"
ENTITIES = tuple(
    f"client.csi-{name}"
    for name in ("rbd-provisioner", "rbd-node", "cephfs-provisioner", "cephfs-node")
)
WARNINGS = (
    "AUTH_INSECURE_CLIENT_KEY_TYPE",
    "AUTH_INSECURE_KEYS_ALLOWED",
    "AUTH_INSECURE_KEYS_CREATABLE",
)
"""The health warnings that Ceph shows while it accepts keys of the type aes."""


def latest_generation(entities: Iterable[str], base: str) -> str:
    """Return the newest name of the Ceph user `base`: the one with the highest number.

    A key rotation creates a new user whose name ends in a generation number. For example,
    `client.x.2` is newer than `client.x.1` and `client.x`.
    """
    by_generation = key_generations.csi_users(entities, base)
    return by_generation[max(by_generation)] if by_generation else base


def rotation(spec: CephClusterSpec) -> dict[str, object]:
    """Return the generation number for the keys of CSI users, as input for the Ansible role.

    The result is empty if the manifest does not ask for a key rotation.
    """
    wanted = key_generations.wanted_generation(spec.security.cephx.csi)
    return {"generation": wanted} if wanted > key_generations.FIRST else {}


def _generations(cluster: Cluster) -> list[dict[int, str]]:
    """Return, for each of the four CSI users, its existing names by generation."""
    names = [user.entity for user in cluster.auth]
    return [key_generations.csi_users(names, base) for base in ENTITIES]


def _has_old_generation(spec: CephClusterSpec, cluster: Cluster) -> bool:
    wanted = spec.security.cephx.csi.key_generation
    return bool(rotation(spec)) and any(
        max(users) < wanted for users in _generations(cluster) if users
    )


def _users_to_remove(spec: CephClusterSpec, cluster: Cluster | None) -> list[str]:
    """Return the names of the old CSI users to remove.

    `keepPriorKeyCountMax` in the manifest says how many old users to keep. Without that
    field, all old users are kept, because mounted volumes may still need them.
    """
    policy = spec.security.cephx.csi
    if not cluster or not rotation(spec) or policy.keep_prior_key_count_max is None:
        return []
    to_remove = []
    for users in _generations(cluster):
        if not users:
            continue
        newest = max(policy.key_generation, *users)
        prior = [generation for generation in reversed(users) if generation < newest]
        to_remove += [users[number] for number in prior[policy.keep_prior_key_count_max :]]
    return to_remove


def _rotation_reasons(spec: CephClusterSpec, cluster: Cluster) -> Iterator[str]:
    policy = spec.security.cephx.csi
    if _has_old_generation(spec, cluster):
        yield f"the drivers get users of generation {policy.key_generation}"
    if retired := _users_to_remove(spec, cluster):
        yield (
            f"keepPriorKeyCountMax is {policy.keep_prior_key_count_max}, so these users are "
            f"removed, and volumes that are mounted with them lose access: {', '.join(retired)}"
        )


def key_type(spec: CephClusterSpec) -> str:
    """Return the key type for new CSI users. The first matching rule applies.

    1. If the manifest sets a key type, use it.
    2. If the manifest allows aes, use aes, because it works with every kernel.
    3. Otherwise use aes256k.
    """
    cephx = spec.security.cephx
    allowed = cephx.allowed_ciphers or TYPES
    return cephx.csi.key_type or (AES if AES in allowed else AES256K)


def settings(spec: CephClusterSpec, cluster: Cluster | None) -> dict[str, object]:
    """Return the Ansible role's settings for the keys of CSI users."""
    role_settings: dict[str, object] = {
        "key_type": key_type(spec),
        "keys_renewed": spec.security.cephx.csi.key_type is not None,
        "ciphers": _ciphers(spec, cluster),
    }
    if retired := _users_to_remove(spec, cluster):
        role_settings["retired"] = retired
    return role_settings


def _ciphers(spec: CephClusterSpec, cluster: Cluster | None) -> list[str]:
    """Return the cephx key types that the mons must accept, or `[]` if no change is needed.

    The types come from `allowedCiphers` in the manifest. Without this field, we allow all
    types, as Rook does. Allowing all types causes a health warning, so we do it only when a
    CSI user needs a new key.

    A type that the mons already accept is never removed, because existing keys may use it.
    """
    listed = spec.security.cephx.allowed_ciphers or ()
    if not listed and not _needs_new_key(spec, cluster):
        return []
    accepted = {*(listed or TYPES), key_type(spec), *(cluster.ciphers if cluster else ())}
    return [cipher for cipher in TYPES if cipher in accepted]


def _needs_new_key(spec: CephClusterSpec, cluster: Cluster | None) -> bool:
    """Return whether we must create a cephx key for at least one CSI user."""
    if cluster is None:
        return True
    if not cluster.auth:
        return False  # Ceph did not list its users
    missing = len(_newest_users(cluster)) < len(ENTITIES) or _has_old_generation(spec, cluster)
    return missing or bool(_users_with_wrong_key(spec, cluster))


def describe_difference(spec: CephClusterSpec, cluster: Cluster | None) -> str:
    """Say how existing CSI users differ from the manifest.

    The result is empty if they do not differ.
    """
    if cluster is None or spec.csi.skip_user_creation:
        return ""
    types = _key_type_reason(spec, cluster) if cluster.ciphers else ""
    return "; ".join(filter(None, (types, *_rotation_reasons(spec, cluster))))


def _key_type_reason(spec: CephClusterSpec, cluster: Cluster) -> str:
    wrong = _users_with_wrong_key(spec, cluster)
    if wrong:
        return (
            f"{KEY_TYPE_FIELD} is {key_type(spec)}, and "
            f"{_describe_users(wrong)}: new users "
            "with the wanted type are created, and the old ones stay for mounted volumes"
        )
    listed = spec.security.cephx.allowed_ciphers or ()
    refused = [cipher for cipher in listed if cipher not in cluster.ciphers]
    return (
        f"{ALLOWED_CIPHERS_FIELD} has {refused[0]}, and the mons refuse such keys"
        if refused
        else ""
    )


def _newest_users(cluster: Cluster) -> list[AuthEntity]:
    known = {user.entity: user for user in cluster.auth}
    names = (latest_generation(known, base) for base in ENTITIES)
    return [known[name] for name in names if name in known]


def _users_with_wrong_key(spec: CephClusterSpec, cluster: Cluster) -> list[AuthEntity]:
    wanted_type = spec.security.cephx.csi.key_type
    return [
        user
        for user in _newest_users(cluster)
        if wanted_type and user.key_type not in {"", wanted_type}
    ]


def _describe_users(users: Sequence[AuthEntity]) -> str:
    """Say which users have the same key type as the first."""
    kind = users[0].key_type
    first, *others = (user.entity for user in users if user.key_type == kind)
    if not others:
        return f"{first} has a key of the type {kind}"
    others_text = others[0] if len(others) == 1 else f"{len(others)} more"
    return f"{first} and {others_text} have keys of the type {kind}"


def notices(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report a key type that the manifest forbids but the mons still accept.

    We leave the type enabled. Otherwise Ceph users with keys of this type would lose access.
    """
    listed = spec.security.cephx.allowed_ciphers
    cluster = facts.cluster
    if not listed or cluster is None:
        return
    surplus = [cipher for cipher in cluster.ciphers if cipher not in {*listed, key_type(spec)}]
    if surplus:
        allowed_types = ",".join(cipher for cipher in TYPES if cipher in listed)
        users = [user.entity for user in cluster.auth if user.key_type in surplus]
        text = (
            f"{ALLOWED_CIPHERS_FIELD} leaves out {surplus[0]}, "
            "but the mons still accept such keys, because "
            f"{pluralize(len(users), 'user has', 'users have')} one"
            f"{': ' if users else ''}{', '.join(users[:3])}; give them "
            f"other keys, then run: ceph mon set auth_allowed_ciphers {allowed_types}"
        )
        yield Reason(code="CipherStillAccepted", message=text)


def warnings_to_mute(spec: CephClusterSpec, facts: Facts) -> tuple[str, ...]:
    """Return the warnings that are muted because CSI drivers need keys of the type aes.

    They are muted only if the orchestrator enabled aes in the mons. If somebody else enabled aes
    earlier, the warnings stay visible.
    """
    hosts = facts.hosts.values()
    cluster = facts.cluster
    has_csi_drivers = facts.platform.has_volume_claims
    if spec.csi.skip_user_creation or key_type(spec) != AES or not has_csi_drivers:
        return ()
    if cluster is None:
        return WARNINGS if any(_supports_key_types(host.ceph_version) for host in hosts) else ()
    if cluster.ciphers and AES not in cluster.ciphers and AES in _ciphers(spec, cluster):
        return WARNINGS
    return tuple(code for code in WARNINGS if code in cluster.owned.mutes)


def _supports_key_types(version: str) -> bool:
    return releases.parse_version(version) in known_versions.KEY_TYPES
