"""Finds mistakes in a CephClient.

Most checks repeat a rule of Ceph. The other checks repeat a rule of Rook.
"""

import re
from collections.abc import Iterator
from typing import Any

from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.planning.users import caps
from orchestrator.shared import kube_names

SERVICES = ("mds", "mgr", "mon", "osd")
"""The services of Ceph for which a user can have caps."""

_RESERVED_USER_NAMES = re.compile(
    r"admin|rgw.*|rbd-mirror(-peer)?|osd\.\d+|bootstrap-(mds|mgr|mon|osd|rgw|rbd-mirror)"
    r"|ceph-orchestrator-.*"
)
_COLLECTOR_USERS = frozenset(
    user.removeprefix("client.") for users in caps.COLLECTORS.values() for user in users
)
_MAX_SECRET_NAME_LENGTH = 253
_VALID_USER_NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.@+:-]*")


def name_error(name: str) -> str:
    """Return why this Ceph user name is not allowed for a CephClient, or "" if it is allowed."""
    if not _VALID_USER_NAME.fullmatch(name):
        return "must begin with a letter, a digit or _, and may only have these and . @ + : -"
    if _RESERVED_USER_NAMES.fullmatch(name) or name in _COLLECTOR_USERS:
        return f"is taken: the cluster itself needs the user client.{name}"
    return ""


def _check_name(spec: ClientSpec) -> Iterator[Finding]:
    if spec.name and (message := name_error(spec.name)):
        yield Finding(("name",), message, "use another name", spec.name)


def _check_caps(spec: ClientSpec) -> Iterator[Finding]:
    if not spec.caps:
        yield Finding(("caps",), "gives the user no caps", "add mon: profile rbd, or others")
    for service, cap in spec.caps.items():
        path = ("caps", service)
        if service not in SERVICES:
            message = f"is no service with caps; these are {', '.join(SERVICES)}"
            yield Finding(path, message, "correct the name")
        elif not cap.strip():
            yield Finding(path, "must not be empty", "write the caps, or remove the line", cap)


def _check_secret_name(spec: ClientSpec) -> Iterator[Finding]:
    name = spec.secret_name
    if name and not (len(name) <= _MAX_SECRET_NAME_LENGTH and kube_names.VALID.fullmatch(name)):
        message = "is no name for a Secret: it may only have small letters, digits, - and ."
        yield Finding(("secretName",), message, "use another name", name)


ERROR_RULES: tuple[Rule[Any], ...] = (
    Rule(_check_name, ("name",)),
    Rule(_check_caps, ("caps.**",)),
    Rule(_check_secret_name, ("secretName",)),
)
