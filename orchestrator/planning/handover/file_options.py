"""Decides which options can move from ceph.conf to the mons' config database.

An option can move if every daemon keeps the same value afterwards. If several lines of
ceph.conf set the option, they all move together, because a line left in the file would
override the database.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.disks import mclock
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.planning.options import option_values
from orchestrator.shared.stored import DIGEST_PREFIX

_LOCAL_OPTION = re.compile(
    r"fsid|host|chdir|daemonize|monmap|mon_(host.*|dns_srv_name|initial_members|config_key_.*)"
    r"|key|keyfile|.*keyring|auth_(.*_required|supported)|cephx_.*|ms_.*|admin_socket.*"
    r"|(public|cluster)_(.*addrv?|network.*)|mon_addr|osd_crush_update_on_start"
    r"|.*_(data|dir|path|file|journal|uuid|objectstore)|set(user|group).*"
    r"|mon_keyvaluedb|fatal_signal_handlers|lockdep.*|no_config_file|thp"
)
_CLIENT_PREFIXES = ("rbd_", "client_", "fuse_", "rados_", "objecter_")
_MOVABLE_SECTION = re.compile(r"global|(mon|mgr|osd|mds)(\.[\w.-]+)?")


@dataclass(frozen=True, slots=True, kw_only=True)
class FileOption:
    """An option in ceph.conf with its `values` by section."""

    name: str
    values: Mapping[str, str]
    move_blocker: str


def is_local(name: str) -> bool:
    """Return whether the option must stay in ceph.conf.

    Return True if a daemon needs the option before it can ask the mons, or if the option
    describes one host.
    """
    return "crush_location" in name or "rocksdb" in name or bool(_LOCAL_OPTION.fullmatch(name))


def sections_of(daemon: Daemon) -> tuple[str, ...]:
    """Return the sections that a daemon reads, highest priority first."""
    # The daemon's name in Ceph, such as `osd.3`.
    entity = daemon.type.traits.entity(daemon.id)
    return entity, entity.partition(".")[0], "global"


def stored_sections_of(daemon: Daemon) -> tuple[str, ...]:
    """Return the sections of the config database that a daemon reads, highest priority first.

    Unlike in ceph.conf, a section such as `mds.files` also applies to `mds.files.a`.
    """
    name_parts = sections_of(daemon)[0].split(".")
    prefixes = [".".join(name_parts[:count]) for count in range(len(name_parts), 0, -1)]
    return (*prefixes, "global")


def options_in_files(facts: Facts) -> list[FileOption]:
    """Return the options from the ceph.conf files of all hosts that have daemons.

    Options that must always stay in ceph.conf, such as `fsid`, are left out.
    """
    hosts = [host for host in facts.hosts.values() if host.daemons]
    values_by_name: dict[str, dict[str, str]] = {}
    for host in hosts:
        for section, options in host.conf.sections.items():
            for name, value in options.items():
                values_by_name.setdefault(name, {}).setdefault(section, value)
    return [
        FileOption(
            name=name, values=values, move_blocker=_why_not_movable(name, values, hosts, facts)
        )
        for name, values in sorted(values_by_name.items())
        if not is_local(name)
    ]


def values_by_section(host: Host, name: str) -> dict[str, str]:
    """Return the values of one option in the host's ceph.conf, by section."""
    return {
        section: options[name] for section, options in host.conf.sections.items() if name in options
    }


def _why_not_movable(
    name: str, values: Mapping[str, str], hosts: Sequence[Host], facts: Facts
) -> str:
    config = facts.cluster.config if facts.cluster else ()
    in_database = {entry.who: entry.value for entry in config if entry.name == name}
    texts = " ".join(values.values())
    blockers = {
        # The facts show a secret value only as a digest.
        "it is a secret": DIGEST_PREFIX in texts,
        "it is set for a client or an RGW": not all(map(_MOVABLE_SECTION.fullmatch, values)),
        "it would reach clients on other hosts": name.startswith(_CLIENT_PREFIXES),
        "its value has a variable, a quote or an escape": bool(re.search(r"[${\\\"']", texts)),
        "OSDs with mClock remove it from the mons": name in mclock.LIMITS,
        "the mons have it with a mask": any("/" in who for who in in_database),
        "a daemon would get another value": not all(
            _keeps_value(daemon, values_by_section(host, name), in_database, values)
            for host in hosts
            for daemon in host.daemons
        ),
    }
    return next((text for text, applies in blockers.items() if applies), "")


def _keeps_value(
    daemon: Daemon,
    in_file: Mapping[str, str],
    in_database: Mapping[str, str],
    moving: Mapping[str, str],
) -> bool:
    """Return whether the daemon gets the same value once `moving` is in the config database."""
    before = value_for(daemon, in_file, in_database)
    after = value_for(daemon, in_file={}, in_database={**in_database, **moving})
    if before is None or after is None:
        return before == after
    return option_values.are_equivalent(before, after)


def value_for(
    daemon: Daemon, in_file: Mapping[str, str], in_database: Mapping[str, str]
) -> str | None:
    """Return the value that `daemon` gets for one option, or None if it gets no value.

    ceph.conf and the mons each hold the option's values by section, such as
    `{"global": "1", "osd": "2"}`. The file wins.
    """
    sources = ((in_file, sections_of(daemon)), (in_database, stored_sections_of(daemon)))
    for values, sections in sources:
        for section in sections:
            if section in values:
                return values[section]
    return None
