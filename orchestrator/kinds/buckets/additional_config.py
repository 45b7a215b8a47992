"""Checks and converts the values in a claim's `additionalConfig`."""

import json
import re
from collections.abc import Callable, Mapping
from contextlib import suppress

from orchestrator.kinds.buckets import lifecycle
from orchestrator.kinds.object_stores.user_namespaces import RESERVED
from orchestrator.model.formats import quantities
from orchestrator.planning.options.records import config_hash

OWNER = "bucketOwner"
OF_USER = ("maxObjects", "maxSize")
OF_BUCKET = ("bucketMaxObjects", "bucketMaxSize", "bucketPolicy", "bucketLifecycle")

_AMOUNT = re.compile(r"-1|[0-9]{1,19}(\.[0-9]{1,9})?([KMGTPE]i|[kMGTPE]|[eE][0-9]{1,2})?")
_USER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.@+=-]*")
_LARGEST = 2**63 - 1


def _amount(text: str) -> int:
    if not _AMOUNT.fullmatch(text) or quantities.whole(text) > _LARGEST:
        raise ValueError('it must be an amount such as "1000" or "2Gi"')
    return quantities.whole(text)


def _policy(text: str) -> str:
    document = json.loads(text)
    if not isinstance(document, dict) or not isinstance(document.get("Statement"), list | dict):
        raise ValueError("it has no Statement")  # noqa: TRY004 - a mistake in a text
    return text


def _lifecycle(text: str) -> str:
    return lifecycle.as_xml(json.loads(text))


def _owner(text: str) -> str:
    if not _USER.fullmatch(text):
        raise ValueError("it must be the id of a user, without a tenant")
    if text in RESERVED or text.startswith("obc-"):
        raise ValueError("this user belongs to the cluster or to a claim")
    return text


_CONVERTERS: Mapping[str, Callable[[str], int | str]] = {
    "maxObjects": _amount,
    "maxSize": _amount,
    "bucketMaxObjects": _amount,
    "bucketMaxSize": _amount,
    "bucketPolicy": _policy,
    "bucketLifecycle": _lifecycle,
    OWNER: _owner,
}
KEYS = tuple(_CONVERTERS)


def convert(key: str, text: str) -> int | str:
    """Convert one value of `additionalConfig` into input for the Ansible module.

    Raise ValueError with the reason if the value is invalid.
    """
    try:
        return _CONVERTERS[key](text)
    except json.JSONDecodeError as error:
        raise ValueError(f"it is not JSON: {error}") from None
    except RecursionError:
        raise ValueError("it is nested too deeply") from None


def converted(config: Mapping[str, str]) -> dict[str, int | str]:
    """Convert a claim's quotas, bucket policy and lifecycle to input for the Ansible module.

    Invalid values are left out. They occur only in claims that we took over from Rook,
    because Rook's checks are less strict.
    """
    found = {}
    for key in digests(config):
        with suppress(ValueError):
            found[key] = convert(key, config[key])
    return found


def digests(config: Mapping[str, str]) -> dict[str, str]:
    """Return a short hash of each quota, policy and lifecycle in `additionalConfig`.

    We store these hashes in the mons, so that we can detect a later edit of the claim.
    """
    return {key: config_hash(text=config[key]) for key in (*OF_USER, *OF_BUCKET) if key in config}
