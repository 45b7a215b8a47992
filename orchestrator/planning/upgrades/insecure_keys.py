"""Tells the user what to do about cephx keys that Ceph reports as insecure after an upgrade.

Ceph 19.2.6 and 20.2.4 add a new key type, and report HEALTH_ERR for keys of the old type.
Replacing these keys would break the user's copies of the admin key. So we replace them
only if the manifest asks for it.
"""

from collections.abc import Iterator

from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import health_checks, known_versions, releases
from orchestrator.shared import wording

KEYS = "AUTH_INSECURE_SERVICE_KEY_TYPE"
TICKETS = "AUTH_INSECURE_SERVICE_TICKETS"
SECURE = "aes256k"


def notices(spec: CephClusterSpec, view: View) -> Iterator[Reason]:
    """Report Ceph's health errors about the old key type, and the steps that are left to end them.

    The notice already appears during an upgrade that will cause these errors.
    """
    cluster = view.cluster
    upgrade = view.upgrade
    if cluster is None:
        return
    target = releases.parse_version(upgrade.target) if upgrade else None
    # `ciphers` is empty while the running release has only the old key type. `KEY_TYPES` contains
    # the releases that have the new one.
    upcoming = not cluster.ciphers and target in known_versions.KEY_TYPES
    errors = {KEYS, TICKETS} if upcoming else health_checks.error_codes(cluster)
    steps = {}  # for each health error, what the user must do
    # Ceph updates its health check a few seconds after the last rotation, so check the keys too.
    if KEYS in errors and (upcoming or not cluster.auth or _old_keys(cluster)):
        steps[KEYS] = _rotation_step(spec, view, _old_keys(cluster))
    if TICKETS in errors:
        steps[TICKETS] = f"run `ceph mon set auth_service_cipher {SECURE}`"
    if steps:
        text = (
            f"Ceph {'will report' if upcoming else 'reports'} HEALTH_ERR for the old type of keys "
            f"({', '.join(steps)}), but clients keep working; "
            f"{'after the upgrade, ' if upgrade else ''}{'; then '.join(steps.values())}"
        )
        yield Reason(code="KeysInsecure", message=text)


def _old_keys(cluster: Cluster) -> list[str]:
    """Return the daemons whose key has the old type. For clients, Ceph only gives a warning."""
    daemons = (user for user in cluster.auth if not user.entity.startswith("client."))
    return [user.entity for user in daemons if user.key_type != SECURE]


def _rotation_step(spec: CephClusterSpec, facts: Facts, old_key_users: list[str]) -> str:
    """Return what the user must do so that the keys of the old type are replaced."""
    daemons_on_hosts = {daemon.name for host in facts.hosts.values() for daemon in host.daemons}
    are_all_reachable = all(host.reachable for host in facts.hosts.values())
    can_rotate_any = any(user == "mon." or user in daemons_on_hosts for user in old_key_users)
    if old_key_users and are_all_reachable and not can_rotate_any:
        return (
            f"replace the keys of {wording.join_limited(old_key_users)} yourself, as no host has "
            "these daemons; if they are gone for good, remove the keys with `ceph auth rm`"
        )
    policy = spec.security.cephx.daemon
    # OSDs are rotated last, so all daemons have reached their generation.
    current_generation = key_generations.group_status(facts, "osd").generation
    missing = {
        f"keyType: {SECURE}": policy.key_type != SECURE,
        "keyRotationPolicy: KeyGeneration": policy.key_rotation_policy != "KeyGeneration",
        f"keyGeneration: {current_generation + 1}": policy.key_generation <= current_generation,
    }
    if fields := ", ".join(field for field, is_missing in missing.items() if is_missing):
        return f"in spec.security.cephx.daemon set {fields}, and apply the manifest"
    return "let the rotation that the manifest asks for finish"
