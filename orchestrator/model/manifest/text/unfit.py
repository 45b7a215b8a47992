"""Finds control characters in a manifest's strings, and names that are too long for Kubernetes.

A NUL would cut off a command's argument, a line break would end a line of ceph.conf, and a lone
surrogate cannot be encoded in UTF-8. Such strings are rejected here for all resource kinds, so that
planners and Ansible modules never see them.
"""

import re
from functools import lru_cache

from orchestrator.model.manifest.mistakes.problems import Path

_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\ud800-\udfff]")
_CONTROL_IN_MULTILINE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff]")
_LINE_BREAK = ("a line break", "write it on one line")
_NAME_AND_REMEDY_BY_CHARACTER = {
    "\n": _LINE_BREAK,
    "\r": _LINE_BREAK,
    "\t": ("a tab", "write a space"),
}

_MULTILINE_FIELDS = re.compile(
    r"\.(annotations\.|exec\.command$|additionalConfig\.bucket(Lifecycle|Policy)$)"
    r"|^spec\.(caps\.|cephConfig\.|opaqueData$)"
)
"""The fields that may contain line breaks and tabs. Ceph stores caps and options unchanged."""

_NAMESPACE_FIELDS = re.compile(
    r"\.(allowUsersInNamespaces|clusterNamespace|machineDisruptionBudgetNamespace|namespaces"
    r"|objectStoreNamespace|(dataSourceRef|metadata|targetRef)\.namespace)$"
)
_OBJECT_NAME_FIELDS = re.compile(
    r"(ClassName|SecretName|\.secretNames?|(Ref|\.dataSource|\.metadata)\.name|Ref\.key"
    r"|\.(caBundle|configMap|sslCertificate)Ref|\.(configmap|node|scheduler|volume)Name)$"
    r"|^spec\.(blockPoolName|filesystemName|objectBucketName|objectStoreName|realm|store|topic"
    r"|zone\.name|zoneGroup)$"
    r"|^spec\.(cephConfigFromSecret|gateway\.rgwConfigFromSecret|priorityClassNames)\."
)
_NAME_LIMITS = (
    (_NAMESPACE_FIELDS, "a namespace", 63),
    (_OBJECT_NAME_FIELDS, "a name in Kubernetes", 253),
)
"""The fields that refer to a Kubernetes name, each with the maximum length of that name."""


def find_in_key(key: str) -> tuple[str, str] | None:
    """Return (message, remedy) if the key of a map has a control character, or None."""
    return _control_character_problem(_CONTROL.search(key))


def find_in_value(text: str, path: Path) -> tuple[str, str] | None:
    """Return (message, remedy) if the field at `path` cannot hold the text, or None."""
    field = ".".join(part for part in path if isinstance(part, str))
    is_multiline, name_limit = _field_rules(field)
    if is_multiline:
        return _control_character_problem(_CONTROL_IN_MULTILINE.search(text))
    if not name_limit:
        # YAML ends the text after `|` or `>` with a line break, so allow line breaks at the end.
        return _control_character_problem(_CONTROL.search(text.rstrip("\n")))
    noun, max_length = name_limit
    if len(text) > max_length:
        message = f"has {len(text):,} characters, but {noun} has at most {max_length}"
        return message, "correct the name"
    return _control_character_problem(_CONTROL.search(text))


@lru_cache(maxsize=256)
def _field_rules(field: str) -> tuple[bool, tuple[str, int] | None]:
    """Return whether the field may have several lines, and the limit for a Kubernetes name in it.

    The limit is (noun for messages, maximum length), or None if the field holds no such name.
    """
    is_multiline = bool(_MULTILINE_FIELDS.search(field))
    for pattern, noun, max_length in _NAME_LIMITS:
        if pattern.search(field):
            return is_multiline, (noun, max_length)
    return is_multiline, None


def _control_character_problem(match: re.Match[str] | None) -> tuple[str, str] | None:
    if match is None:
        return None
    character = match.group()
    noun = "half of a surrogate pair" if character >= "\ud800" else "a control character"
    what, remedy = _NAME_AND_REMEDY_BY_CHARACTER.get(
        character, (f"{noun}, U+{ord(character):04X},", "remove it")
    )
    return f"holds {what} at position {match.start() + 1}", remedy
