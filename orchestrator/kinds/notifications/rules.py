"""Finds topics and notifications that Ceph would refuse, or that would never send an event.

The messages never show the URI of an endpoint, because the URI may contain a password.

A `Finding` has the field's path, a message, a remedy and optionally the wrong value. A `Rule` has a
check and the fields that it reads. The check is skipped if one of these fields is invalid.
"""

import re
import warnings
from collections.abc import Iterator
from urllib.parse import SplitResult, urlsplit

from orchestrator.kinds.notifications import logins
from orchestrator.kinds.notifications.spec import NotificationSpec
from orchestrator.kinds.notifications.topic_spec import TopicSpec
from orchestrator.kinds.object_stores import given_secrets
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding

_SCHEMES = {"amqp": ("amqp", "amqps"), "http": ("http", "https"), "kafka": ("kafka",)}
_METADATA_NAME = re.compile(r"x-amz-[^A-Z]+")
_LITERAL = re.compile(r"\\.|\[(?:\\.|[^\\\]])*\]?|\{\d+(?:,\d*)?\}", re.DOTALL)
"""In a regular expression: an escaped character, a character class, or a count such as `{1,3}`."""
# A Unicode escape, which a bytes pattern does not accept. The group is set if it fits in one byte.
_CODE_POINT = re.compile(r"\\u(?:00([0-9a-fA-F]{2})|[0-9a-fA-F]{4})")
_PYTHON_ONLY = re.compile(r"\(\?[^:=!]|\{")
"""Syntax that Python accepts and ECMAScript refuses, once `_LITERAL` matches are taken out."""


def _check_endpoint(spec: TopicSpec) -> Iterator[Finding]:
    if len(spec.endpoint.targets) != 1:
        yield Finding(("endpoint",), "must have exactly one of http, amqp and kafka", "keep one")
    for name, target in spec.endpoint.targets.items():
        path = ("endpoint", name, "uri")
        parts = _parse_uri(target.uri)
        if parts is None or parts.scheme not in _SCHEMES[name]:
            forms = " or ".join(f"{scheme}://HOST:PORT" for scheme in _SCHEMES[name])
            yield Finding(path, f"is not a URI for {name}", f"write {forms}")
            continue
        # Kafka's "user" and "password" may come from Secrets instead of the URI.
        secret_references = logins.references(spec)
        has_user = bool(parts.username) or "user" in secret_references
        has_password = bool(parts.password) or "password" in secret_references
        if has_user != has_password:
            yield Finding(path, "has only one of user and password", "give both, or none")


def _parse_uri(uri: str) -> SplitResult | None:
    try:
        parts = urlsplit(uri)
        has_valid_address = bool(parts.hostname) and parts.port != 0
    except ValueError:
        return None
    return parts if has_valid_address and uri.isprintable() and " " not in uri else None


def _check_exchange(spec: TopicSpec) -> Iterator[Finding]:
    """Refuse `&` and `=` in the name of an AMQP exchange.

    Ceph uses these characters to separate the attributes of a topic.
    """
    if spec.endpoint.amqp and set("&=") & set(spec.endpoint.amqp.exchange):
        yield Finding(("endpoint", "amqp", "exchange"), "must not have & or =", "rename it")


def _check_secret_names(spec: TopicSpec) -> Iterator[Finding]:
    for user_or_password, reference in logins.references(spec).items():
        if not given_secrets.is_secret_name(reference.name):
            path = ("endpoint", "kafka", f"{user_or_password}SecretRef", "name")
            yield Finding(path, "must be the name of a Secret", "write that name", reference.name)


def _check_repeated_filters(spec: NotificationSpec) -> Iterator[Finding]:
    for field, filters in spec.filter.model_dump(by_alias=True).items():
        names = [rule["name"] for rule in filters]
        for index, name in enumerate(names):
            if name in names[:index]:
                yield Finding(("filter", field, index, "name"), "comes twice", "keep one", name)


def _check_regex(spec: NotificationSpec) -> Iterator[Finding]:
    """Report each `regex` key filter that is not a valid ECMAScript pattern.

    The gateway does not check a pattern in advance. It compiles the pattern only when an
    object arrives.
    """
    for index, key_filter in enumerate(spec.filter.key_filters):
        if key_filter.name == "regex" and not _is_ecmascript(key_filter.value):
            path = ("filter", "keyFilters", index, "value")
            message = "is not a regular expression of the RGW (ECMAScript)"
            yield Finding(path, message, "correct the pattern", key_filter.value)


def _is_ecmascript(pattern: str) -> bool:
    """Return whether the pattern is valid in ECMAScript. It is only compiled, never applied.

    It is compiled as bytes, as in the gateway. That also avoids slow Unicode ranges, each of which
    takes Python milliseconds.
    """
    with_byte_escapes = _CODE_POINT.sub(lambda code: rf"\x{code[1] or 'ff'}", pattern)
    try:
        with warnings.catch_warnings(action="ignore"):
            re.compile(with_byte_escapes.encode())
    except (re.error, OverflowError, RecursionError, ValueError):
        return False
    return not _PYTHON_ONLY.search(_LITERAL.sub("x", pattern))


def _warn_metadata_names(spec: NotificationSpec) -> Iterator[Finding]:
    for index, metadata_filter in enumerate(spec.filter.metadata_filters):
        if not _METADATA_NAME.fullmatch(metadata_filter.name):
            path = ("filter", "metadataFilters", index, "name")
            remedy = "write it in lower case, with x-amz-meta- in front"
            yield Finding(path, "matches no object", remedy, metadata_filter.name)


TOPIC_ERROR_RULES: tuple[Rule[TopicSpec], ...] = (
    Rule(_check_endpoint, ("endpoint.**",)),
    Rule(_check_exchange, ("endpoint.**",)),
    Rule(_check_secret_names, ("endpoint.**",)),
)
ERROR_RULES: tuple[Rule[NotificationSpec], ...] = (
    Rule(_check_repeated_filters, ("filter.**",)),
    Rule(_check_regex, ("filter.**",)),
)
WARNINGS: tuple[Rule[NotificationSpec], ...] = (Rule(_warn_metadata_names, ("filter.**",)),)
