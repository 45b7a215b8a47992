"""Describes the files of an NFS server on a host, and checks that its port is free.

Each server has its own systemd unit and ganesha.conf. We leave the package's
`nfs-ganesha.service` and /etc/ganesha alone, because somebody else may need them.

In the mode `failover`, servers share a virtual IP, and only the one that has it serves exports.
"""

from __future__ import annotations

import errno
import shlex
import socket
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import image_view, layout
from ..common.managed_file import HostError, ManagedFile
from ..shared.well_known import NFS_PORT
from ..systemd import systemctl
from . import ganesha_conf

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..common.layout import Place

PROGRAM = "ganesha.nfsd"
PACKAGED_UNIT = "nfs-ganesha.service"
KERBEROS_FILES = (
    "/etc/krb5.conf",
    "/etc/krb5.conf.d",
    "/etc/krb5.keytab",
    "/etc/idmapd.conf",
    "/var/lib/sss/pipes",
)
_UNIT_TEMPLATE = """\
# Written by the role ceph_orchestrator.ceph.daemon: what is changed here by hand is undone.
[Unit]
Description=NFS server {id} of Ceph
PartOf=ceph.target
Wants=network-online.target
# While a host shuts down, the server still needs the cluster.
After=network-online.target time-sync.target ceph-mon.target ceph-osd.target ceph-mds.target

[Service]
RuntimeDirectory=ceph-nfs-{id}
{choice}ExecStart=/usr/bin/{program} -F -f {conf} -p /run/ceph-nfs-{id}/pid -L STDERR -N {level}
# After a power cut, an MDS refuses the first mount while it ends the server's old session. The
# server then drops the export. It takes this signal when its start is over, and tries again.
ExecStartPost=-/bin/sh -c 'until [ -s /run/ceph-nfs-{id}/pid ]; do kill -0 $MAINPID || exit; \
sleep 0.2; done; sleep 0.5; kill -HUP $MAINPID'
RestartForceExitStatus=SIGHUP
ExecReload=/bin/kill -HUP $MAINPID
Restart=on-failure
RestartSec=10
LimitNOFILE=1048576
NoNewPrivileges=true
PrivateTmp=true
ProtectHome=true
ProtectSystem=full
# Otherwise it would take the names of another NFS server in D-Bus and in rpcbind.
InaccessiblePaths=-/run/dbus -/run/rpcbind.sock

[Install]
WantedBy=ceph.target
"""
_ACTIVE_OR_STANDBY = """\
# It stands by, unless keepalived says in this file that the host has the virtual address.
Environment=CONF=ganesha.conf NODE={id}
EnvironmentFile=-/run/ceph-keepalived.nfs.{cluster}/active
"""
_JOIN_GRACE_DB = (
    "/usr/bin/ganesha-rados-grace --userid nfs-ganesha.{id} --pool {pool} --ns {cluster} "
    "--oid grace.${{NODE}} add ${{NODE}}"
)
# The systemd drop-in for a containerized server. Like the unit, it sends SIGHUP after the start, so
# that the server retries exports that it could not mount.
_DROP_IN_TEMPLATE = """\
# Written by the role ceph_orchestrator.ceph.daemon: what is changed here by hand is undone.
[Service]
# This folder tells keepalived that the server runs.
RuntimeDirectory=ceph-nfs-{id}
{choice}ExecStartPre=/bin/rm -f {pid}
ExecStartPost=-/bin/sh -c 'until [ -s {pid} ]; do kill -0 $MAINPID || exit; sleep 0.2; done; \
sleep 0.5; {engine} kill --signal=HUP {container}'
ExecReload=/usr/bin/{engine} kill --signal=HUP {container}
"""


def can_serve_ceph(root: Path) -> bool:
    """Return whether Ganesha has its plugin for CephFS. The plugin is in a separate package."""
    patterns = ("lib*/ganesha/libfsalceph.so", "lib/*/ganesha/libfsalceph.so")
    return any(any((root / "usr").glob(pattern)) for pattern in patterns)


def unit_path(place: Place) -> str:
    return f"{systemctl.FOLDER}/{place.unit}{'.d/nfs.conf' if place.is_container else ''}"


def files(place: Place, folder: str, settings: Mapping[str, Any]) -> tuple[ManagedFile, ...]:
    """Return the server's Ganesha config files, and its unit (for a container: a drop-in)."""
    roles = {"ganesha.conf": ""}  # without failover, a server has no role
    conf = "ganesha.conf"
    failover_lines = ""
    if settings.get("mode") == "failover":
        # There is one file for each role. The unit's variable CONF chooses one at each start.
        roles = {"ganesha.conf": ganesha_conf.STANDBY, "active.conf": ganesha_conf.ACTIVE}
        conf = "${CONF}"
        failover_lines = _fill_template(_ACTIVE_OR_STANDBY, place)
        if not place.is_container:  # a container does this in its start script
            failover_lines += f"ExecStartPre=-{_fill_template(_JOIN_GRACE_DB, place)}\n"
    unit = (_DROP_IN_TEMPLATE if place.is_container else _UNIT_TEMPLATE).format(
        id=place.id,
        program=PROGRAM,
        conf=f"{folder}/{conf}",
        level=_level(settings),
        choice=failover_lines,
        engine=layout.engine(),
        pid=place.socket_folder / f"{place.name}.pid",
        container=place.container_name,
    )
    port = port_of(settings)
    texts = {name: ganesha_conf.render(place.id, port, role) for name, role in roles.items()}
    return (
        *(ManagedFile(f"{folder}/{name}", text) for name, text in texts.items()),
        ManagedFile(unit_path(place), unit),
    )


def start_lines(place: Place, settings: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the shell lines that an NFS server adds to its container's start script.

    They set Ganesha's arguments and, in failover mode, add the server to the grace database.
    """
    flags = ("-F", "-p", f"/run/ceph/{place.name}.pid", "-L", "STDERR", "-N", _level(settings))
    arguments = (
        f'arguments=({shlex.join(flags)} -f "{place.folder_in_container}/${{CONF:-ganesha.conf}}")'
    )
    mount = f"{place.folder}:{place.folder_in_container}"
    in_image = f'{image_view.PROGRAM} "$(< {place.folder}/unit.image)" {mount}'
    join = f"{in_image} {_fill_template(_JOIN_GRACE_DB, place)} || true"
    return (arguments, join) if settings.get("mode") == "failover" else (arguments,)


def _fill_template(text: str, place: Place) -> str:
    cluster = ganesha_conf.cluster_of(place.id)
    return text.format(id=place.id, cluster=cluster, pool=ganesha_conf.POOL)


def _level(settings: Mapping[str, Any]) -> str:
    return settings.get("log_level") or "NIV_INFO"


def port_of(settings: Mapping[str, Any]) -> int:
    return int(settings.get("port") or NFS_PORT)


def check_port(server_id: str, folder: str, port: int, *, running: bool) -> None:
    """Raise HostError if another program uses the port, or would use it after a reboot."""
    conf = Path(folder) / "ganesha.conf"
    if running and (not conf.exists() or f"NFS_Port = {port};" in conf.read_text("utf-8")):
        return  # the server itself has the port
    packaged = systemctl.show([PACKAGED_UNIT])[PACKAGED_UNIT]
    remedy = "choose another spec.server.port"
    if packaged.enabled or packaged.running:
        remedy += f". If nobody uses {PACKAGED_UNIT}: systemctl disable --now {PACKAGED_UNIT}"
    if _is_in_use(port):
        raise HostError(f"nfs.{server_id}: another program uses port {port}; {remedy}")
    if port == NFS_PORT and packaged.enabled and not packaged.running:
        raise HostError(f"nfs.{server_id}: {PACKAGED_UNIT} may take port {port} at boot; {remedy}")


def _is_in_use(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("", port))  # as Ganesha does; this socket never listens
        except OSError as error:
            return error.errno == errno.EADDRINUSE
    return False
