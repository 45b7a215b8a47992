"""Validates the inventory's package settings, and builds role variables.

This module does no I/O.
"""

import re
from collections.abc import Mapping
from typing import Any

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.daemons.packages import PackageRequest, Policy

REPOSITORY = "ceph_package_repository"
_FIELDS = {
    "url": (r"upstream|(https?://[^\s/]+|file://)(/\S*)?|/\S*", "upstream, a URL or a full path"),
    "key": (r"(https://|file:///|/)\S+", "an https URL or a full path on the host"),
    "suite": (r"\S+", "one word, such as bookworm"),
    "component": (r"\S+", "one word, such as main"),
}


class VariableError(Exception):
    """An inventory variable is invalid. The message names the variable, its value and the fix."""


def policy(variables: Mapping[str, Any]) -> Policy:
    """Return the value of a host's inventory variable `ceph_packages`.

    Raises VariableError if that variable or `ceph_package_repository` is invalid.
    """
    _check_repository(variables.get(REPOSITORY))
    if "ceph_packages" not in variables:
        return Policy.UNSET
    value = variables["ceph_packages"]
    if value not in (Policy.MANAGED, Policy.UNMANAGED):
        raise VariableError(f"ceph_packages: {value!r}; remedy: write managed or unmanaged")
    return Policy(value)


def runtime(variables: Mapping[str, Any]) -> Runtime:
    """Return a host's inventory variable `ceph_runtime`. Raises VariableError if it is invalid."""
    if "ceph_runtime" not in variables:
        return Runtime.UNSET
    value = variables["ceph_runtime"]
    if value not in [member for member in Runtime if member is not Runtime.UNSET]:
        raise VariableError(f"ceph_runtime: {value!r}; remedy: write packages, podman or docker")
    return Runtime(value)


def _check_repository(repository: object) -> None:
    """Raise VariableError unless the value is a valid URL, or a valid mapping with a `url`."""
    if not repository:
        return
    values = repository if isinstance(repository, Mapping) else {"url": repository}
    for name, value in {"url": "", **values}.items():  # a missing URL is refused like an empty one
        if re.search(r"://[^/]*@", str(value)):
            raise VariableError(
                f"{REPOSITORY}.{name}: a password in a URL would reach the logs; remedy: "
                "configure this repository on the hosts, or use apt's auth.conf"
            )
        if remedy := _remedy(name, value):
            raise VariableError(f"{REPOSITORY}.{name}: {value!r}; remedy: {remedy}")


def _remedy(name: str, value: object) -> str:
    """Return advice on how to fix a field of `ceph_package_repository`, or "" if it is valid.

    Jinja templates are accepted here. Their rendered values are checked later, on the host.
    """
    if name == "trusted":
        return "" if isinstance(value, bool) else "write true or false"
    if name not in _FIELDS:
        return f"remove it; the fields are {', '.join(_FIELDS)} and trusted"
    pattern, expected_form = _FIELDS[name]
    is_valid = isinstance(value, str) and bool("{{" in value or re.fullmatch(pattern, value))
    return "" if is_valid else f"write {expected_form}"


def installation(request: PackageRequest) -> dict[str, Any]:
    """Return the variables with which the role `packages` installs the requested packages.

    `request.others` are packages that are not part of Ceph, such as nfs-ganesha.
    """
    return {
        "packages_names": list(request.names),
        "packages_version": request.version,
        "packages_release": request.release,
        **({"packages_others": list(request.others)} if request.others else {}),
    }


def query(request: PackageRequest) -> dict[str, Any]:
    """Return the variable with which the role `facts` asks which versions the repositories have."""
    others = {"others": list(request.others)} if request.others else {}
    # `tag` is the required version prefix, such as `20`. Matching versions are tried in a dry run.
    ceph_query = {"names": list(request.names), "release": request.release, "resolve": request.tag}
    return {"facts_package_query": {**ceph_query, **others}}
