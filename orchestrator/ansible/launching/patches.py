"""Decides which of our patches the installed release of Ansible gets.

The patches use private names of Ansible, and only make it faster. In a release that the tests do
not run, such a name can have another meaning, and the run could hang. It gets no patch.
"""

from collections.abc import Mapping
from enum import Flag, auto

SWITCH = "CEPH_ORCHESTRATOR_PLAIN_ANSIBLE"
"""If this environment variable is set, no release gets a patch."""


class Patches(Flag):
    NONE = 0
    CACHES = auto()
    """Packed modules and routes are kept between runs, plugins and templates between workers."""

    WORKERS = auto()
    """We decide when a worker starts."""


TESTED = {
    "2.19": Patches.CACHES | Patches.WORKERS,
    # Its workers can wait for the main process, which therefore must not sleep until one ends.
    "2.22": Patches.CACHES,
}


def for_release(version: str, environment: Mapping[str, str]) -> Patches:
    if environment.get(SWITCH):
        return Patches.NONE
    return TESTED.get(".".join(version.split(".")[:2]), Patches.NONE)
