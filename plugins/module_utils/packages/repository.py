"""Parses the inventory setting that names the repository of Ceph's packages."""

from __future__ import annotations

import re
from dataclasses import dataclass, fields, replace
from typing import Any

from ..common import managed_file
from ..common.managed_file import HostError

UPSTREAM = {
    "apt": "https://download.ceph.com/debian-{release}",
    "dnf": "https://download.ceph.com/rpm-{release}/el{major}/{arch}",
}
UPSTREAM_KEY = "https://download.ceph.com/keys/release.asc"
OS_RELEASE = "/etc/os-release"
_ALLOWED_URL = re.compile(r"(https?://[^\s/@]+|file://)(/\S*)?")


class RepositoryError(HostError):
    """The repository that the inventory names cannot be used."""


@dataclass(frozen=True)
class Repository:
    """An apt or dnf repository with Ceph's packages.

    `key` is the URL of the signing key. A `trusted` repository needs no signature.
    """

    url: str
    key: str = ""
    suite: str = ""
    component: str = "main"
    trusted: bool = False

    @property
    def is_folder(self) -> bool:
        return self.url.startswith("file:")


def parse(setting: object, manager: str, release: str) -> Repository | None:
    """Parse a repository setting: a URL, a path, `upstream` or a dict. Return None if empty.

    `release`, such as `18.2.7` or `reef`, replaces `{release}` in the URL. Raise HostError if
    the setting is invalid.
    """
    if not setting:
        return None
    values: dict[str, Any] = dict(setting) if isinstance(setting, dict) else {"url": setting}
    field_names = [field.name for field in fields(Repository)]
    if "url" not in values or not set(values) <= set(field_names):
        raise HostError(f"the repository needs a url, and its fields are {', '.join(field_names)}")
    if values["url"] == "upstream":
        values = {"key": UPSTREAM_KEY, **values, "url": UPSTREAM[manager]}
    parsed = Repository(**values)
    if "{release}" in str(parsed.url) and not release:
        raise HostError("the repository's URL depends on the release, and no release is named")
    url = _checked_url(str(parsed.url).replace("{release}", release))
    key = _checked_url(parsed.key) if parsed.key else parsed.key
    if "{major}" in url:  # dnf's $releasever is 9.4 on a host that is locked to that minor release
        version = os_release("VERSION_ID", "write the repository's URL in full")
        url = url.replace("{major}", version.partition(".")[0])
    if key.startswith("http:"):
        raise HostError(f"anybody could replace the key {key} on its way; use https or a file")
    trusted = values.get("trusted", url.startswith("file:") and not key)
    return replace(parsed, url=url, key=key, trusted=trusted is True)


def os_release(field: str, remedy: str) -> str:
    value = re.search(rf'^{field}="?([\w.-]+)', managed_file.read(OS_RELEASE), re.MULTILINE)
    if value is None:
        raise RepositoryError(f"{OS_RELEASE} has no {field}; {remedy}")
    return value[1]


def _checked_url(path_or_url: str) -> str:
    url = f"file://{path_or_url}" if path_or_url.startswith("/") else path_or_url
    if not _ALLOWED_URL.fullmatch(url):
        raise HostError("a repository and its key need an absolute path, or a URL without password")
    return url
