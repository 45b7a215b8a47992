"""Opens backups on the workstation, and compares them.

A host makes them, and deletes the expired ones: see `plugins/module_utils/cluster/backup_*.py`.
"""


class BackupError(Exception):
    """A backup or a key cannot be used. The message has no secret."""
