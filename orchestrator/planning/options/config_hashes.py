"""Computes the hash of a daemon's configuration.

The hash is saved on the daemon's host when it is set up. If the desired configuration later has
a different hash, the daemon needs an update. Rook's last-applied annotation works the same way.

The hash covers only values whose change needs a restart or a new unit file. It does not
cover the list of mons, because ceph.conf is compared separately.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping
from functools import lru_cache

from orchestrator.model import deltas
from orchestrator.model.deltas import Delta, Description
from orchestrator.shared import redact, wording

FORMAT = 1
"""Increase this number when the Ansible roles change how they set up a daemon.

Then all daemons are set up again.
"""

_GROUPING_KEYS = frozenset({"settings", "object", "gateway", "own", "resources", "cluster"})
"""Keys that only group other settings. They are omitted from the names of flattened settings."""
_IDENTITY_KEYS = frozenset({"type", "id", "service", "kind", "name", "uid"})
_SHOWN_NAMES = {"staying": "minAvailable"}
"""Stored names that users would not know, with those of Kubernetes."""
_KEYS_IN_BYTES = frozenset({"memory_limit", "memory_request"})


def config_hash(**description: object) -> str:
    """Hash a daemon's configuration to 16 hex digits.

    The argument order does not matter.
    """
    text = json.dumps({"format": FORMAT, **description}, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def hash_with_settings(**settings: object) -> Description:
    """Return the hash of the settings, as a string that also carries them for later messages."""
    return Description(config_hash(**settings), as_texts(settings))


def as_texts(settings: Mapping[str, object]) -> dict[str, str]:
    """Flatten nested settings to strings. A possible secret is replaced by a short hash."""
    return {
        name: config_hash(text=text)[:6] if redact.is_secret(name) else text
        for name, text in _flatten("", settings)
    }


def _flatten(name: str, value: object) -> Iterator[tuple[str, str]]:
    if isinstance(value, list | tuple):
        value = dict(enumerate(value))
    if isinstance(value, Mapping):
        prefix = f"{name}." if name and name not in _GROUPING_KEYS else ""
        for key, inner in value.items():
            yield from _flatten(f"{prefix}{key}", inner)
    elif isinstance(value, int) and name in _KEYS_IN_BYTES:
        yield name, wording.format_bytes(value)
    elif name == "cpu_limit":
        yield name, f"{value}m"  # millicores
    elif value not in (None, ""):
        yield name, str(value).lower() if isinstance(value, bool) else str(value)


def setting_deltas(wanted: Mapping[str, str], stored: Mapping[str, str]) -> tuple[Delta, ...]:
    """Return the differences between two results of `as_texts`.

    If `stored` is empty, the old settings are unknown, so every wanted setting is listed.
    """
    # Both calls must see the original settings.
    wanted, stored = _collapse_added_probes(wanted, stored), _collapse_added_probes(stored, wanted)
    differences = []
    # Messages show only the first few, and the keys inside Secrets say the least.
    for name in sorted({**wanted, **stored}, key=lambda name: name.startswith("given_files.")):
        if wanted.get(name) == stored.get(name):
            continue
        if not stored and name in _IDENTITY_KEYS:
            continue  # the daemon's own name is no news
        if redact.is_secret(name):
            differences.append(Delta(name, redact.UNSHOWN if name in wanted else "", was=None))
        else:
            old_value = stored.get(name, "") if stored else None
            differences.append(Delta(_SHOWN_NAMES.get(name, name), wanted.get(name, ""), old_value))
    return tuple(differences)


def _collapse_added_probes(settings: Mapping[str, str], other: Mapping[str, str]) -> dict[str, str]:
    """Return `settings`, with one entry "on" for each probe that `other` lacks.

    Otherwise the diff would show all of the probe's fields, which include a whole script.
    """
    probes_of_other = set(map(_probe_of, other))
    collapsed = {}
    for name, text in settings.items():
        probe = _probe_of(name)
        if probe and probe not in probes_of_other:
            collapsed[probe] = "on"
        else:
            collapsed[name] = text
    return collapsed


def _probe_of(name: str) -> str:
    """Return the container probe that a setting belongs to (`X` in `probes.X.…`), or ""."""
    return name.partition("probes.")[2].partition(".")[0]


def compare(wanted_hash: str, stored: Mapping[str, str]) -> tuple[str, tuple[Delta, ...]]:
    """Return the differences between the wanted and the `stored` settings, as text and deltas.

    `wanted_hash` carries the settings if it is a `Description`.
    """
    wanted = wanted_hash.settings if isinstance(wanted_hash, Description) else {}
    return _compare(json.dumps([dict(wanted), dict(stored)]))


@lru_cache(maxsize=64)
def _compare(both_as_json: str) -> tuple[str, tuple[Delta, ...]]:
    """Compare two sets of settings. Thousands of OSDs have the same two, so results are kept."""
    wanted, stored = json.loads(both_as_json)
    differences = setting_deltas(wanted, stored)
    if stored and differences:
        return deltas.text(differences), differences
    if stored:  # the hash covers more than the settings that are shown
        return "its generated configuration has changed", differences
    return (
        f"{deltas.text(differences) or 'default settings'} (earlier settings unknown)",
        differences,
    )
