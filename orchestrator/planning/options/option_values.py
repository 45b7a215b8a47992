"""Compares values of options by their meaning, so that equal values are not set again.

Ceph stores values in its own form. For example, the size `4G` becomes 4294967296, and the time
`10m` becomes 600. If only the texts were compared, such a value would be set again in every run.
"""

import hashlib

from orchestrator.shared import config_value
from orchestrator.shared.redact import UNSHOWN, is_secret
from orchestrator.shared.stored import DIGEST_PREFIX

TRUE, FALSE = config_value.TRUE, config_value.FALSE


def display_value(name: str, value: str) -> str:
    """Return the value as a plan may show it. Even a digest of a secret could confirm a guess."""
    return UNSHOWN if is_secret(name) or value.startswith(DIGEST_PREFIX) else value


def are_equivalent(current: str, wanted: str) -> bool:
    """Return whether both values mean the same to Ceph.

    The current value is in Ceph's normalized form. The wanted value is as a person wrote it. Each
    of them may also be the digest of a secret.
    """
    if current.startswith(DIGEST_PREFIX) or wanted.startswith(DIGEST_PREFIX):
        return _digest(current) == _digest(wanted)
    return config_value.are_equivalent(current, wanted)


def _digest(value: str) -> str:
    if value.startswith(DIGEST_PREFIX):
        return value
    return DIGEST_PREFIX + hashlib.sha256(value.encode()).hexdigest()
