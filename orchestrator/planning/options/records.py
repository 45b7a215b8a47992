"""The record of a daemon: a hash of the description with which the daemon was set up.

A later pass compares this hash with that of the wanted description, and sees whether something has
changed. Rook's last-applied annotation works the same way. A description has only values that need
a restart or a new unit file. The list of mons is not in it, because ceph.conf is compared
separately.
"""

import hashlib
import json

FORMAT = 1
"""Increase this number if the roles now do something else for the same description.

Then all daemons are set up again.
"""


def record(**description: object) -> str:
    """The hash of a description: sixteen hex digits. The order of the arguments does not matter."""
    text = json.dumps({"format": FORMAT, **description}, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]
