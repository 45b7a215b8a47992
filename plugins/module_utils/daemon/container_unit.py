"""Renders the files that run a daemon in a container, under the names that cephadm expects.

The start script `unit.run` depends only on the daemon's name and image. It sources `unit.more`,
which has our daemon-specific settings, such as environment variables and mounts. If cephadm wrote
`unit.run`, we preserve the script and only add the line (`HOOK`) that sources `unit.more`.

`unit.more` may set two bash arrays: `options` for the container engine, and `arguments` for the
daemon. The files that we write begin with `FILE_HEADER`, if their format allows a comment.
"""

from __future__ import annotations

import json
import os
import shlex
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ..common import image_view, layout
from ..common.host_image import CRASH_KEYRING
from ..common.managed_file import HostError, ManagedFile
from ..shared import daemon_types
from ..systemd.supervisor import MGR_MODULES

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from ..common.layout import Place

FILE_HEADER = "# Written by ceph_orchestrator.ceph.\n"
ORCH_MODULE = f"/{MGR_MODULES}/ceph_orchestrator"
HOOK = '[ ! -e "${0%/*}/unit.more" ] || . "${0%/*}/unit.more"\n'
_RUN_WITH_OPTIONS = ' run "${options[@]}" '
_STOP_SECONDS = 90
_SERVICE_TEMPLATE = """\
[Unit]
Description=Ceph %i for {fsid}
Wants=network-online.target local-fs.target time-sync.target{needs}
After=network-online.target local-fs.target time-sync.target{needs}
PartOf=ceph-{fsid}.target
Before=ceph-{fsid}.target
StartLimitIntervalSec=30min
StartLimitBurst=5

[Service]
{kind}
KillMode=none
ExecStartPre=-/bin/rm -f %t/%n-pid %t/%n-cid
ExecStart=/bin/bash {home}/%i/unit.run
ExecStop=-/bin/bash {home}/%i/unit.stop
ExecStopPost=-/bin/bash {home}/%i/unit.poststop
ExecStopPost=-/bin/rm -f %t/%n-pid %t/%n-cid
Restart=on-failure
RestartSec=10
TimeoutStartSec=200
TimeoutStopSec=120
LimitNOFILE=1048576
LimitNPROC=1048576

[Install]
WantedBy=ceph-{fsid}.target
"""
_UNIT_SETTINGS_BY_ENGINE = {
    layout.PODMAN: {"needs": "", "kind": "Type=forking\nPIDFile=%t/%n-pid\nDelegate=yes"},
    layout.DOCKER: {"needs": " docker.service", "kind": "Type=simple"},
}
_TARGET_TEMPLATE = """\
[Unit]
Description=Ceph cluster {fsid}
PartOf=ceph.target
Before=ceph.target

[Install]
WantedBy=multi-user.target ceph.target
"""
ROOT_TARGET = (
    f"{FILE_HEADER}[Unit]\nDescription=All of Ceph\n\n[Install]\nWantedBy=multi-user.target\n"
)
_LOGROTATE_TEMPLATE = """\
/var/log/ceph/{fsid}/*.log {{
    daily
    rotate 7
    compress
    missingok
    notifempty
    su root root
    sharedscripts
    postrotate
        pkill -HUP -x 'ceph-(mon|mgr|mds|osd)|radosgw|(rbd|cephfs)-mirror' || true
    endscript
}}
"""


def cluster_files(fsid: str) -> list[ManagedFile]:
    texts = {
        f"{layout.UNITS}/ceph-{fsid}@.service": _SERVICE_TEMPLATE,
        f"{layout.UNITS}/ceph-{fsid}.target": _TARGET_TEMPLATE,
        f"/etc/logrotate.d/ceph-{fsid}": _LOGROTATE_TEMPLATE,
    }
    values = {"fsid": fsid, "home": layout.DATA / fsid, **_UNIT_SETTINGS_BY_ENGINE[layout.engine()]}
    return [ManagedFile(path, FILE_HEADER + text.format(**values)) for path, text in texts.items()]


def osd_sysctl(fsid: str) -> ManagedFile:
    text = f"{FILE_HEADER}fs.aio-max-nr = 2097152\nkernel.pid_max = 4194304\n"
    return ManagedFile(f"/etc/sysctl.d/90-ceph-{fsid}-osd.conf", text)


def read_start_script(place: Place) -> str:
    return layout.read_text_or_empty(place.folder / "unit.run") if place.is_container else ""


def read_unit_meta(place: Place) -> dict[str, Any]:
    with suppress(ValueError, TypeError):
        return dict(json.loads(layout.read_text_or_empty(place.folder / "unit.meta")))
    return {}


def has_our_start_script(place: Place) -> bool:
    """Return whether we wrote the daemon's start script, and not cephadm."""
    return read_start_script(place).startswith(FILE_HEADER)


def unit_file(place: Place, name: str, text: str) -> ManagedFile:
    """Return the file `unit.<name>` in the daemon's folder."""
    return ManagedFile(f"{place.folder}/unit.{name}", text, 0o600, keep_attributes=True)


def daemon_files(place: Place, image: str, uid_gid: tuple[int, int]) -> list[ManagedFile]:
    engine = layout.engine()
    name = shlex.quote(place.container_name)
    stop = f"{FILE_HEADER}podman stop --ignore {name} > /dev/null\n"
    if engine == layout.DOCKER:
        stop = (
            f"{FILE_HEADER}! docker inspect {name} &> /dev/null || docker stop {name} > /dev/null\n"
        )
    texts = {
        "image": f"{image}\n",
        "meta": json.dumps({"service_name": _service_name(place), "ports": []}) + "\n",
        **dict.fromkeys(("created", "configured"), "cephadm reads the time of this file.\n"),
        **dict.fromkeys(("stop", "poststop"), stop),
        "run": add_hook(_start_script(place, image, uid_gid, engine)),
    }
    return [unit_file(place, suffix, text) for suffix, text in texts.items()]


def _service_name(place: Place) -> str:
    """Return the name of the daemon's cephadm service, such as `mon` or `mds.myfs`."""
    kind = place.name.partition(".")[0]
    separator = {"mds": "-", "rgw": ".", "nfs": "."}.get(kind)
    if not separator:
        return kind
    resource_name = place.id.rpartition(separator)[0] or place.id
    return f"{kind}.{resource_name}"


def _start_script(place: Place, image: str, uid_gid: tuple[int, int], engine: str) -> str:
    options = (*_options(place, image, engine), *_extra_arguments(place, "extra_container_args"))
    arguments = (*_arguments(place, engine), *_extra_arguments(place, "extra_entrypoint_args"))
    run = shlex.join((engine, "run", *options, image, *arguments))
    name = shlex.quote(place.container_name)
    prepare = f"podman rm --force --ignore {name} > /dev/null || true"
    if engine == layout.DOCKER:
        # Docker would create a folder in place of a missing mount source, so `ls` must fail first.
        sources = shlex.join(volume.partition(":")[0] for volume in _volumes(place))
        prepare = f"ls -dL {sources} > /dev/null\ndocker rm --force {name} &> /dev/null || true"
    return (
        f"{FILE_HEADER}set -e\n"
        f"mkdir -p -m 0770 {place.socket_folder}\n"
        f"chown {uid_gid[0]}:{uid_gid[1]} {place.socket_folder}\n"
        f'{prepare}\n{run} "${{arguments[@]}}"\n'
    )


def _extra_arguments(place: Place, field: str) -> Iterator[str]:
    """Yield the extra arguments from the daemon's cephadm spec, as stored in `unit.meta`."""
    for entry in read_unit_meta(place).get(field) or ():
        extra = entry if isinstance(entry, dict) else {"argument": entry, "split": True}
        yield from extra["argument"].split() if extra.get("split") else [extra["argument"]]


def _options(place: Place, image: str, engine: str) -> Iterator[str]:
    yield from ("--rm", "--init", "--ipc=host", "--net=host", "--pids-limit=-1")
    yield from ("--name", place.container_name)
    if engine == layout.DOCKER:  # the unit's journal gets the output
        yield from ("--log-driver=none", "--ulimit=nofile=1048576")
    else:
        yield from ("--detach", "--cgroups=split", "--log-driver=journald")
        yield from (f"--conmon-pidfile=/run/{place.unit}-pid", f"--cidfile=/run/{place.unit}-cid")
    yield from ("--stop-signal=SIGTERM", f"--stop-timeout={_STOP_SECONDS}")
    yield f"--entrypoint=/usr/bin/{daemon_types.by_name(place.type).program}"
    yield from (f"--env=CONTAINER_IMAGE={image}", f"--env=NODE_NAME={os.uname().nodename}")
    yield "--env=TCMALLOC_MAX_TOTAL_THREAD_CACHE_BYTES=134217728"
    if place.type in ("mon", "osd"):
        yield from ("--privileged", "--group-add=disk")
    yield from (f"--volume={volume}" for volume in _volumes(place))


def _volumes(place: Place) -> Iterator[str]:
    home = place.folder.parent
    yield from (
        f"{place.socket_folder}:/var/run/ceph:z",
        f"/var/log/ceph/{place.fsid}:/var/log/ceph:z",
    )
    yield from (f"{home}/crash:/var/lib/ceph/crash:z", f"{place.folder}/config:{layout.CONF}:z")
    yield "/etc/hosts:/etc/hosts:ro"
    if place.type == "crash":
        yield f"{CRASH_KEYRING}:{CRASH_KEYRING}:z"
        return
    yield from (
        f"{place.folder}:{place.folder_in_container}:z",
        "/run/systemd/journal:/run/systemd/journal",
    )
    if place.type in ("mon", "osd"):
        yield from ("/dev:/dev", "/run/udev:/run/udev")
    if place.type == "osd":
        yield "/sys:/sys"
        if os.path.ismount("/sys/fs/selinux"):
            yield f"{home}/selinux:/sys/fs/selinux:ro"


def _arguments(place: Place, engine: str) -> Iterator[str]:
    """Yield the daemon's command-line arguments.

    With Docker it logs to stderr. The container is outside the unit, so lines that it sent
    straight to the journal would not belong to the unit.
    """
    sink = "stderr" if engine == layout.DOCKER else "journald"
    if place.type == "crash":
        yield from ("-n", "client.crash")
    elif place.type != "nfs":
        yield from ("-n", daemon_types.by_name(place.type).entity(place.id), "-f")
        yield from ("--setuser", "ceph", "--setgroup", "ceph")
        logs = ("log", "mon-cluster-log") if place.type == "mon" else ("log",)
        for log in logs:
            for destination in ("file", "stderr", "journald"):
                yield f"--default-{log}-to-{destination}={json.dumps(destination == sink)}"


def add_hook(script: str) -> str:
    """Return the start script, changed to source `unit.more` and use the options set there."""
    if HOOK in script:
        return script
    head, __, last = script.rstrip().rpartition("\n")
    if not any(f"{engine} run " in last for engine in layout.ENGINES):
        raise HostError("the last line of unit.run does not run the daemon's container")
    return f"{head}\n{HOOK}{last.replace(' run ', _RUN_WITH_OPTIONS, 1)}\n"


def remove_hook(script: str) -> str:
    return script.replace(HOOK, "").replace(_RUN_WITH_OPTIONS, " run ")


def shell_line_in_image(place: Place, command: Sequence[str]) -> str:
    """Return a shell line that runs a command in the daemon's image, with its folder mounted.

    `image_view.PROGRAM` is our wrapper `in-image`, which starts the container. A command from the
    wrapper's folder is one of our Python scripts. The container finds it under `/rootfs`.
    """
    is_script = command[0].startswith(image_view.PROGRAM.rpartition("/")[0])
    argv = ("python3", f"/rootfs{command[0]}", *command[1:]) if is_script else command
    image = shlex.quote(f"{place.folder}/unit.image")
    arguments = shlex.join((f"{place.folder}:{place.folder_in_container}", *argv))
    return f'{image_view.PROGRAM} "$(< {image})" {arguments}'


def osd_lines(place: Place, activation: Iterable[Sequence[str]]) -> Iterator[str]:
    """Yield the lines of `unit.more` that prepare an OSD before its container starts."""
    if has_our_start_script(place) or not read_start_script(place):
        yield from (shell_line_in_image(place, command) for command in activation)
    else:
        # cephadm's script has activated the OSD, and has written the key from the disk's label to
        # `keyring`. That key may be outdated, so copy `keyring.<OSD's uuid>` over it, if it exists.
        yield f"key={place.folder}/keyring; own=$key.$(< {place.folder}/fsid)"
        yield '[ ! -e "$own" ] || cp -p "$own" "$key"'
    # `ceph-osd-grow` expands the OSD if its device has grown. It is in the folder of `in-image`.
    grow = image_view.PROGRAM.replace("in-image", "ceph-osd-grow")
    yield f"{shell_line_in_image(place, (grow, place.id))} || true"


def unit_more_file(
    place: Place, options: Iterable[str], host_files: Iterable[str], lines: Iterable[str]
) -> ManagedFile:
    """Return the file `unit.more`. It mounts each existing file of `host_files` read-only."""
    mounts = (
        f"[ ! -e {shlex.quote(path)} ] || options+=({shlex.quote(f'--volume={path}:{path}:ro')})"
        for path in host_files
    )
    all_lines = (f"options=({shlex.join(options)})", *mounts, *lines)
    return unit_file(place, "more", FILE_HEADER + "".join(f"{line}\n" for line in all_lines))
