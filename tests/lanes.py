"""Lets all tests that share a lab run in one process, one after the other.

The groups of xdist don't work for this: pytest 9.2 can't read the ids that xdist 3.8 writes, and
two processes would then start the same lab.
"""

import re

from xdist.scheduler import LoadScopeScheduling

_SHARED_FOLDERS = ("tests/kubernetes/", "tests/e2e/small/", "tests/e2e/production/")
_RELEASE = re.compile(r"\[(ceph\d+)\b")


def lane(nodeid: str) -> str:
    """The lab of a test: that of a release of Ceph, of its folder, or of its file."""
    for folder in _SHARED_FOLDERS:
        if nodeid.startswith(folder):
            return folder
    shared = _RELEASE.search(nodeid)
    return shared[1] if shared else nodeid.partition("::")[0]


class Lanes(LoadScopeScheduling):  # type: ignore[misc]
    def _split_scope(self, nodeid: str) -> str:
        return lane(nodeid)
