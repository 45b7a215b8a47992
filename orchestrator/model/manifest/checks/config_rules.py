"""Finds options in `cephConfig` that cannot be stored in the mon config database.

There are two cases: the mons refuse an option, or they store it and the OSDs delete it later.
"""

import re
from collections.abc import Iterator, Mapping

from orchestrator.model.disks import mclock
from orchestrator.model.formats.option_spelling import with_underscores
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.spec import CephClusterSpec

_SECTION_TYPES = ("global", "mon", "mgr", "osd", "mds", "client")
_SECTION = re.compile(
    r"(?:global|(?:mon|mgr|osd|mds|client)(?:\.[^/\s*]+)?)(?:/[^/:\s]+:[^/:\s]+)*"
)
_MASK_TYPES = (
    "class",
    "host",
    "chassis",
    "rack",
    "row",
    "pdu",
    "pod",
    "room",
    "datacenter",
    "zone",
    "region",
    "root",
    "osd",
)
"""The words allowed before the colon in a config mask, as in `class:ssd` or `rack:a`."""
_NEVER_STORED = frozenset({"chdir", "daemonize", "fsid", "host", "mon_host", "monmap"})
"""The mons refuse to store these options. In Ceph's sources they have the flag `no_mon_update`."""


def check_options(spec: CephClusterSpec) -> Iterator[Finding]:
    """Yield an error for each section or option that would make `ceph config set` fail."""
    for field, sections in (
        ("cephConfig", spec.ceph_config),
        ("cephConfigFromSecret", spec.ceph_config_from_secret),
    ):
        for section, options in sections.items():
            if not _SECTION.fullmatch(section) or _corrected_section(section) != section:
                yield Finding(
                    (field, section), "is no section of Ceph's options", _suggest_section(section)
                )
            yield from _refuse_unstorable_options(field, section, options)


def _corrected_section(section: str) -> str:
    """Correct the name of a config section so that its options take effect in Ceph.

    For example, Ceph stores `osd.*/store-1:host` but never applies it. `osd/host:store-1` works.
    """
    owner, *masks = section.split("/")
    return "/".join((owner.removesuffix(".*"), *map(_corrected_mask, masks)))


def _corrected_mask(mask: str) -> str:
    """Correct a reversed or misspelt config mask: `store-1:host` becomes `host:store-1`.

    An unknown word before the colon may be a CRUSH bucket type that the user has defined. So the
    word is corrected only if it is very similar to a known type.
    """
    kind, colon, value = mask.partition(":")
    if kind in _MASK_TYPES or not colon:
        return mask
    if value in _MASK_TYPES:
        return f"{value}:{kind}"
    return f"{fields.closest_match(kind, _MASK_TYPES) or kind}:{value}"


def _suggest_section(section: str) -> str:
    repaired = _corrected_section(section)
    if repaired != section and _SECTION.fullmatch(repaired):
        return f"did you mean {repaired}?"
    suggestion = fields.closest_match(section, _SECTION_TYPES)
    forms = f"use {', '.join(_SECTION_TYPES)}, an id as in osd.3, or a mask as in osd/class:ssd"
    return f"did you mean {suggestion}?" if suggestion else forms


def _refuse_unstorable_options(
    field: str, section: str, options: Mapping[str, object]
) -> Iterator[Finding]:
    for name in options:
        if with_underscores(name) in _NEVER_STORED:
            path = (field, section, name)
            yield Finding(path, "is an option that Ceph's mons do not store", "leave it out")


def warn_mclock_options(spec: CephClusterSpec) -> Iterator[Finding]:
    """Warn about recovery options in `cephConfig` that the mClock scheduler controls.

    OSDs remove these options from the mon config database, as seen with Ceph 20. So every run
    would have to set them again.
    """
    value_by_option = {
        with_underscores(name): value
        for values in spec.ceph_config.values()
        for name, value in values.items()
    }
    if (
        value_by_option.get(mclock.OVERRIDE) == "true"
        or value_by_option.get("osd_op_queue") == "wpq"
    ):
        return
    for section, values in spec.ceph_config.items():
        for name in values:
            if with_underscores(name) in mclock.LIMITS:
                yield Finding(
                    ("cephConfig", section, name),
                    "is removed again by OSDs since Ceph 17, because their scheduler sets it",
                    f'also set {mclock.OVERRIDE}: "true", or remove the option',
                    values[name],
                )
