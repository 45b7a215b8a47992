"""The record of a daemon: a hash of the configuration with which the daemon was set up.

A later pass detects changes by comparing the record with the hash of the wanted configuration.
Rook's last-applied annotation works the same way. The hash covers only values that need a restart
or a new unit file. It does not cover the list of mons, because ceph.conf is compared separately.
"""

import hashlib
import json

FORMAT = 1
"""Increase this number when the Ansible roles change how they set up a daemon.

Then all daemons are set up again.
"""


def config_hash(**description: object) -> str:
    """Hashes a daemon's configuration to 16 hex digits. The argument order does not matter."""
    text = json.dumps({"format": FORMAT, **description}, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]
