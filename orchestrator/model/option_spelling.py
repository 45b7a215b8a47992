"""Ceph treats spaces, dashes and underscores in the name of an option as the same character."""


def with_underscores(name: str) -> str:
    """For example, `osd max-backfills` becomes `osd_max_backfills`."""
    return name.replace(" ", "_").replace("-", "_")
