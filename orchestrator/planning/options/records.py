"""Computes the hash of a daemon's configuration.

The hash is saved in the daemon's record when it is set up. If the desired configuration later has
a different hash, the daemon needs an update. Rook's last-applied annotation works the same way.

The hash covers only values whose change needs a restart or a new unit file. It does not
cover the list of mons, because ceph.conf is compared separately.
"""

import hashlib
import json

FORMAT = 1
"""Increase this number when the Ansible roles change how they set up a daemon.

Then all daemons are set up again.
"""


def config_hash(**description: object) -> str:
    """Hash a daemon's configuration to 16 hex digits.

    The argument order does not matter.
    """
    text = json.dumps({"format": FORMAT, **description}, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]
