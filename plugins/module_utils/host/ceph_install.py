"""Finds Ceph on a host: its programs, and the cluster that ceph.conf names."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import owned
from ..common import layout
from ..conf import ceph_conf, conf_record
from ..nfs import host_server
from ..shared import redact
from . import container_confs

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..systemd.supervisor import Programs

CONF = Path("/etc/ceph/ceph.conf")
ADMIN_KEYRING = Path("/etc/ceph/ceph.client.admin.keyring")
PROGRAMS = (
    *("ceph", "ceph-mon", "ceph-mgr", "ceph-osd", "ceph-volume", "ceph-mds", "radosgw"),
    *("rbd-mirror", "cephfs-mirror", "ganesha.nfsd"),
)


def programs(source: Programs) -> list[str]:
    """List the installed Ceph programs. Ganesha counts only if it has its plugin for CephFS."""
    has_cephfs_plugin = host_server.can_serve_ceph(source.root)
    return [
        name
        for name in PROGRAMS
        if source.path_of(name) and (has_cephfs_plugin or name != host_server.PROGRAM)
    ]


def conf_facts(errors: list[str]) -> dict[str, Any]:
    """Return facts from ceph.conf, such as `fsid` and `mon_host`.

    If the file exists but cannot be read, `present` is still true. Until a cephadm cluster is
    adopted, options from the containers' own `config` files are included too.
    """
    try:
        text = _decode_conf(CONF.read_bytes())
    except FileNotFoundError:
        text = ""
    except OSError as error:
        errors.append(f"{CONF}: {error.strerror}")
        return {**_describe_conf({}, present=True), "crush_location": None}
    merged_text = container_confs.merged_conf(text) if layout.accepts_containers() else text
    present = bool(merged_text) or CONF.exists()
    return {
        **_describe_conf(ceph_conf.parse(merged_text), present=present),
        "ours": _our_share_of_conf(text),
    }


def _decode_conf(content: bytes) -> str:
    """Decode ceph.conf, with an escape sequence for each byte that is not UTF-8.

    The backslash is doubled, because the parser of ceph.conf removes one.
    """
    text = content.decode("utf-8", "surrogateescape")
    return text.translate({0xDC00 + byte: rf"\\x{byte:02x}" for byte in range(0x80, 0x100)})


def _our_share_of_conf(text: str) -> str:
    """Return how much of ceph.conf we wrote: "nothing", "lines" (a part of it) or "all"."""
    without_our_lines = conf_record.revert_our_lines(text)
    if without_our_lines == text:
        return "nothing"
    return "lines" if without_our_lines else "all"


def _describe_conf(sections: Mapping[str, Mapping[str, str]], *, present: bool) -> dict[str, Any]:
    options = sections.get("global", {})
    return {
        "fsid": options.get("fsid", ""),
        "mon_host": options.get("mon_host", ""),
        "crush_location": sections.get("osd", {}).get("crush_location", ""),
        "present": present,
        "ours": "nothing",
        "sections": {
            section: _hide_secrets(values) for section, values in sections.items() if values
        },
    }


def _hide_secrets(options: Mapping[str, str]) -> dict[str, str]:
    """Return `options` with each secret value replaced by its digest, for later comparison."""
    return {
        name: owned.digest(value)
        if redact.is_secret(name) or redact.redact(value) != value
        else value
        for name, value in options.items()
    }
