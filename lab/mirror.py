"""Finds the Debian mirror for the lab."""

import os
from functools import cache

from lab import proc
from lab.proc import LabError

FORMAT = "$(ORIGIN)|$(LABEL)|$(REPO_URI)"


def mirror() -> str:
    """Return LAB_MIRROR, or else the mirror that apt uses on this machine."""
    return os.environ.get("LAB_MIRROR") or _of_apt()


@cache
def _of_apt() -> str:
    return parse(proc.run(["apt-get", "indextargets", "--format", FORMAT, "Created-By: Packages"]))


def parse(listed: str) -> str:
    """Return the URL of the first main Debian archive in apt's list.

    Skip archives of security updates and of other packages.
    """
    for line in listed.splitlines():
        origin, label, uri = line.split("|", 2)
        if origin == label == "Debian":
            return uri.rstrip("/")
    raise LabError("apt knows no mirror of Debian here: run `apt-get update`, or set LAB_MIRROR")
