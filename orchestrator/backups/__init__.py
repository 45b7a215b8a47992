"""Decrypts and compares backups on the admin's workstation.

Backups are created on a host, which also deletes the expired ones: see
`plugins/module_utils/cluster/backup_*.py`.
"""


class BackupError(Exception):
    """A backup or a key cannot be used. The message never contains a secret."""
