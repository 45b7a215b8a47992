"""Tells the user what to do about cephx keys that Ceph reports as insecure after an upgrade.

Ceph 19.2.6 and 20.2.4 add a new key type, and report HEALTH_ERR for keys of the old type.
Replacing these keys would break the user's copies of the admin key. So we replace them
only if the manifest asks for it.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.upgrades import health_checks, releases

REMEDIES = {
    "AUTH_INSECURE_SERVICE_KEY_TYPE": (
        "in spec.security.cephx.daemon set keyType: aes256k and keyRotationPolicy: KeyGeneration, "
        "raise keyGeneration (2 at first), and apply the manifest"
    ),
    "AUTH_INSECURE_SERVICE_TICKETS": "run `ceph mon set auth_service_cipher aes256k`",
}


def notices(facts: Facts) -> Iterator[Reason]:
    """Report Ceph's health errors about the old key type, and how to fix them.

    The notice already appears during an upgrade that will cause these errors.
    """
    cluster, upgrade = facts.cluster, facts.upgrade
    if cluster is None:
        return
    coming = upgrade is not None and _brings_key_types(cluster, upgrade.target)
    codes = [one for one in REMEDIES if coming or one in health_checks.error_codes(cluster)]
    if codes:
        text = (
            f"Ceph {'will report' if coming else 'reports'} HEALTH_ERR for the old type of keys "
            f"({', '.join(codes)}), but clients keep working; "
            f"{'after the upgrade, ' if upgrade else ''}"
            f"{'; then '.join(REMEDIES[one] for one in codes)}"
        )
        yield Reason(code="KeysInsecure", message=text)


def _brings_key_types(cluster: Cluster, target: str) -> bool:
    version = releases.parse_version(target) or (0, 0, 0)
    return not cluster.ciphers and (version >= (20, 2, 4) or (19, 2, 6) <= version < (20, 0, 0))
