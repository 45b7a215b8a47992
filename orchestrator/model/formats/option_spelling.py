"""Normalizes the names of Ceph options.

Ceph treats spaces, dashes and underscores in an option name as the same character.
"""


def with_underscores(name: str) -> str:
    """Replace the spaces and dashes in a Ceph option name with underscores.

    For example, `osd max-backfills` becomes `osd_max_backfills`.
    """
    return name.replace(" ", "_").replace("-", "_")
