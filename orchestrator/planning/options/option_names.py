"""Normalizes the sections and names of options as Ceph does, so that they can be compared."""

from orchestrator.model.formats.option_spelling import with_underscores


def option_key(section: str, name: str) -> tuple[str, str]:
    """Return the section and the name of an option in Ceph's own form.

    For example, the name `osd max-backfills` becomes `osd_max_backfills`. Only the part after
    the last slash changes. So `mgr/dashboard/node-1/server_addr` keeps the dash in `node-1`.
    """
    scope, slash, option = name.strip().rpartition("/")
    return _normalize_section(section), scope + slash + with_underscores(option)


def _normalize_section(section: str) -> str:
    """Return the section in Ceph's own form: the device class comes last.

    For example, `osd/class:ssd/rack:r1` becomes `osd/rack:r1/class:ssd`.
    """
    who, *masks = (part.strip() for part in section.split("/"))
    return "/".join([who, *sorted(masks, key=lambda mask: mask.startswith("class:"))])
