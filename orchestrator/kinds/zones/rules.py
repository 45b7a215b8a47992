"""Finds mistakes in the manifests of realms, zone groups and zones.

A `Rule` is a validation function, and the spec fields that it reads (`**` stands for all nested
fields). A `Finding` has the field's path, a message, a remedy, and optionally the wrong value.
"""

import re
from collections.abc import Iterator

from orchestrator.kinds.object_stores import rules as stores
from orchestrator.kinds.zones.spec import RealmSpec, ZoneGroupSpec, ZoneSpec
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding

_URL = re.compile(r"https?://(?:[\w.-]+|\[[\da-fA-F:.]+\])(?::(?P<port>\d{1,5}))?/?", re.ASCII)
_HIGHEST_PORT = 65535


def _check_url(path: tuple[str | int, ...], url: str) -> Iterator[Finding]:
    match = _URL.fullmatch(url)
    if not match or int(match["port"] or 0) > _HIGHEST_PORT:
        redacted_url = re.sub(r"(?s)^([^/]*//).*@", r"\1…@", url)  # it may have a password
        remedy = "write only scheme, host and port, such as http://192.0.2.1:80"
        yield Finding(path, "must be the URL of an RGW", remedy, redacted_url)


def _check_pull(spec: RealmSpec) -> Iterator[Finding]:
    if spec.pull.endpoint:
        yield from _check_url(("pull", "endpoint"), spec.pull.endpoint)


def _check_endpoints(spec: ZoneSpec) -> Iterator[Finding]:
    for index, url in enumerate(spec.custom_endpoints):
        yield from _check_url(("customEndpoints", index), url)


def _check_realm(spec: ZoneGroupSpec) -> Iterator[Finding]:
    if not spec.realm:
        yield Finding(("realm",), "must not be empty", "write the name of a CephObjectRealm")


def _check_group(spec: ZoneSpec) -> Iterator[Finding]:
    if not spec.zone_group:
        yield Finding(
            ("zoneGroup",), "must not be empty", "write the name of a CephObjectZoneGroup"
        )


GROUP_ERROR_RULES: tuple[Rule[ZoneGroupSpec], ...] = (Rule(_check_realm, ("realm",)),)
ZONE_WARNINGS: tuple[Rule[ZoneSpec], ...] = stores.POOL_WARNINGS
REALM_ERROR_RULES: tuple[Rule[RealmSpec], ...] = (Rule(_check_pull, ("pull.**",)),)
ZONE_ERROR_RULES: tuple[Rule[ZoneSpec], ...] = (
    *stores.POOL_ERROR_RULES,
    Rule(_check_group, ("zoneGroup",)),
    Rule(_check_endpoints, ("customEndpoints.**",)),
)
