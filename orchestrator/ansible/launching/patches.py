"""Decides which of our performance patches to apply to the installed Ansible release.

The patches use Ansible's private APIs. In an untested release, these APIs may behave differently,
and a run could hang. So untested releases are not patched.
"""

from collections.abc import Mapping
from enum import Flag, auto

SWITCH = "CEPH_ORCHESTRATOR_PLAIN_ANSIBLE"
"""If this environment variable is set, no release gets a patch."""


class Patches(Flag):
    NONE = 0
    CACHES = auto()
    """Cache modules and plugin routing between runs, and plugins and templates between workers."""

    WORKERS = auto()
    """We decide when a worker starts."""


TESTED = {
    "2.19": Patches.CACHES | Patches.WORKERS,
    # In 2.22, workers may wait for the main process, so it must not sleep until a worker ends.
    "2.22": Patches.CACHES,
}


def for_release(version: str, environment: Mapping[str, str]) -> Patches:
    if environment.get(SWITCH):
        return Patches.NONE
    return TESTED.get(".".join(version.split(".")[:2]), Patches.NONE)
