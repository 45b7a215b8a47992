"""Opens backups on the workstation, and compares them. A host makes them: see `backup.yml`."""


class BackupError(Exception):
    """A backup or a key cannot be used. The message has no secret."""
