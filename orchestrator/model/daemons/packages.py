"""The state of Ceph's packages on a host, and whether the orchestrator manages them."""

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
    """The Ceph versions that a host's package repositories offer.

    - `versions`: maps a Ceph version, such as `18.2.7`, to the full version of each Ceph package
    - `others`: the newest version of each non-Ceph package, such as NFS-Ganesha
    - `missing`: requested non-Ceph packages that are neither available nor installed
    - `installed`: the full version of each installed package, for Ceph and non-Ceph packages
    - `error`: why a repository could not be read
    - `named_failed`: the failed repository is `ceph_package_repository`, so no version is offered
    - `conflicts`: for each version whose installation failed in a dry run, the reason
    """

    versions: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    others: Mapping[str, str] = field(default_factory=dict)
    missing: tuple[str, ...] = ()
    installed: Mapping[str, str] = field(default_factory=dict)
    error: str = ""
    named_failed: bool = False
    conflicts: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Packages:
    """The state of a host's packages.

    - `manager`: `apt` or `dnf`. Empty in Kubernetes, or if the host has neither tool.
    - `ours`: true if we have installed packages on this host before
    - `unfinished`: the Ceph version of an installation that started but did not complete
    - `offers`: the versions available in the repositories; None if we did not query them
    """

    manager: str = ""
    ours: bool = False
    unfinished: str = ""
    offers: Offers | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PackageRequest:
    """The Ceph packages to install on a host.

    - `release`: a Ceph version or release name; it only selects the package repository
    - `version`: the exact package version; empty until the repositories have been queried
    - `others`: non-Ceph packages, which have their own version numbers
    - `tag`: the required version prefix, such as `20`; matching versions are tried in a dry run
    """

    names: tuple[str, ...]
    release: str
    version: str = ""
    others: tuple[str, ...] = ()
    tag: str = ""
