"""Builds the version labels that Rook's guides and users' scripts use to track an upgrade.

Only Deployments get these labels. If pods had them, each operator upgrade would restart all
daemons.

The functions in this file do no I/O.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

OPERATOR = "0.4.0"
"""The version of this Ansible collection, which is also the operator's version."""


_CEPH = re.compile(r"ceph version (\d+\.\d+\.\d+)(?:-(\d+))?")


def supports_only_aes_keys(image: str, detected: Mapping[str, Any] | None) -> bool:
    """Return whether the Ceph version in the image supports only cephx keys of the type `aes`.

    This matters because the Ceph tools in the operator's pod create keys of a newer type by
    default. Return False if the image's version is unknown.
    """
    label = labels(image, detected).get("ceph-version", "")
    version = tuple(int(part) for part in re.findall(r"\d+", label)[:3])
    return bool(version) and (version < (19, 2, 6) or (20,) <= version < (20, 2, 4))


def labels(image: str, version_config_map: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the labels `rook-version` (the operator's version) and `ceph-version`.

    `version_config_map` has the output of `ceph --version`. If it has no version for the given
    image, `ceph-version` is left out.
    """
    answer = (version_config_map or {}).get("data") or {}
    match = _CEPH.search(str(answer.get("stdout") or "")) if answer.get("image") == image else None
    ceph = {"ceph-version": f"{match[1]}-{match[2] or 0}"} if match else {}
    return {"rook-version": f"v{OPERATOR}", **ceph}
