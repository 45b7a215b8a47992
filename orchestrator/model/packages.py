"""What is known about Ceph's packages on a host, and who looks after them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum


class Policy(StrEnum):
    """The value of the inventory's variable `ceph_packages`."""

    UNSET = ""
    MANAGED = "managed"
    UNMANAGED = "unmanaged"


@dataclass(frozen=True, slots=True, kw_only=True)
class Offers:
    """The answer of a host's repositories.

    - `versions`: for each version of Ceph, such as `18.2.7`, its packages with their full versions
    - `installed`: the full versions of Ceph's packages on the host
    - `error`: why a repository could not be read
    """

    versions: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    installed: Mapping[str, str] = field(default_factory=dict)
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Packages:
    """The state of a host's packages.

    - `manager`: `apt` or `dnf`; empty if the host has neither, and in Kubernetes
    - `ours`: we have installed packages on this host before
    - `unfinished`: the version whose installation has begun and not ended
    - `offers`: None if the repositories were not asked
    """

    manager: str = ""
    ours: bool = False
    unfinished: str = ""
    offers: Offers | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Order:
    """The packages that a host needs. `version` is empty until the repositories have answered.

    `release` selects the repository if there is one for each release. It is a version or a name.
    """

    names: tuple[str, ...]
    release: str
    version: str = ""
