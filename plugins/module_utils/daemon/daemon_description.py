"""Parses an Ansible role's description of a daemon, and renders the daemon's systemd files.

The hash of the settings that the orchestrator asked for is saved in the daemon's state file, so
that later runs can detect changes. Module options and state files call this hash `record`.
"""

from __future__ import annotations

import hashlib
import json
import re
from dataclasses import dataclass, field
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, Any

from ..common import host_image, layout
from ..common.managed_file import ManagedFile
from ..host import container_confs
from ..nfs import host_server
from ..shared import arguments, daemon_types
from ..shared.well_known import RGW_MOUNTS
from ..systemd import systemctl
from . import container_unit, secret_files

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

RECORDS = "/var/lib/ceph-orchestrator"
_UNITS = systemctl.FOLDER
_HOST_FOLDERS = ("/etc/", "/opt/", "/srv/", "/usr/local/")
LIMITS = {
    "memory_limit": {"type": "int", "default": 0},
    "cpu_limit": {"type": "int", "default": 0},
}
"""The Ansible argument spec for memory and CPU limits. `systemd_limits()` reads these arguments."""

START_TIMEOUT = "TimeoutStartSec=10000"
"""systemd's start timeout for a daemon. Ceph's own units for logical volumes use the same value.

With many disks, systemd's default of 90 s is too short.
"""

_DROP_IN = """\
# Written by the role ceph_orchestrator.ceph.daemon: what is changed here by hand is undone.
[Unit]
# After a power cut the peers come back minutes apart: try for longer than the package does.
StartLimitIntervalSec=30min
StartLimitBurst=100

[Service]
"""


@dataclass(frozen=True)
class SetupCommand:
    """A setup command that is skipped if the path `creates` exists, as in Ansible.

    If `staging` is set, the command writes its files into that temporary folder. After the command
    succeeds, the files are moved to the parent folder. The file `creates` is moved last, so that
    an interrupted step runs again.
    """

    argv: tuple[str, ...]
    creates: str
    staging: str = ""


@dataclass(frozen=True)
class Daemon:
    """An Ansible role's description of one daemon.

    The description is the same for systemd and for Kubernetes.

    - `settings`: the daemon's options in ceph.conf
    - `data_on_removal`: `keep`, `aside` (rename) or `delete`
    - `restart_on`: any text. When it changes, the daemon needs a restart.
    - `mounts`: pairs of the path that the daemon sees and the path on the host
    """

    type: str
    id: str
    config_hash: str
    program: str
    data_dir: str
    owner: str = "ceph"
    init_commands: tuple[SetupCommand, ...] = ()
    before_start_commands: tuple[SetupCommand, ...] = ()
    files: tuple[ManagedFile, ...] = ()
    environment: tuple[tuple[str, str], ...] = ()
    settings: tuple[tuple[str, str], ...] = ()
    resources: tuple[tuple[str, str], ...] = ()
    mounts: tuple[tuple[str, str], ...] = ()
    data_on_removal: str = "keep"
    may_restart: bool = True
    restart_on: str = ""
    port: int = 0  # only NFS servers have it
    hashed_settings: Mapping[str, str] = field(default_factory=dict, hash=False)
    fsid: str = ""  # only a container has it
    start_lines: tuple[str, ...] = ()  # what an NFS server adds to the script of its container

    @property
    def is_container(self) -> bool:
        return self.place.is_container

    @property
    def place(self) -> layout.Place:
        return layout.Place(self.type, self.id, self.fsid)

    @property
    def name(self) -> str:
        return f"{self.type}.{self.id}"

    @property
    def entity(self) -> str:
        return daemon_types.by_name(self.type).entity(self.id)

    @property
    def unit(self) -> str:
        return self.place.unit

    @property
    def target(self) -> str:
        return self.place.target

    @property
    def unit_files(self) -> tuple[str, ...]:
        """Return the paths of the systemd files that we write for this daemon.

        Every daemon gets a drop-in. An NFS server also gets a unit file, because no package
        provides a unit for it.
        """
        nfs_unit = (host_server.unit_path(self.place),) if self.type == "nfs" else ()
        return (*nfs_unit, self.drop_in().path)

    @property
    def state_file_path(self) -> str:
        return f"{RECORDS}/{self.name}.json"

    @property
    def restart_hash(self) -> str:
        """Return a hash of all settings that take effect only after a restart."""
        restart_on = (self.restart_on,) if self.restart_on else ()
        settings = (*self.environment, *restart_on, *self.mounts, *self._docker_limits())
        return hashlib.sha256(repr(settings).encode()).hexdigest()

    def _docker_limits(self) -> list[str]:
        """Return Docker's options for the CPU and memory limits. systemd cannot limit Docker."""
        if not (self.resources and self.is_container and layout.engine() == layout.DOCKER):
            return []
        resources = dict(self.resources)
        options = []
        if memory_bytes := int(resources.get("memory_limit", 0)):
            options.append(f"--memory={memory_bytes}")
        if millicpus := int(resources.get("cpu_limit", 0)):
            options.append(f"--cpus={millicpus / 1000}")
        return options

    def owned_files(self) -> tuple[ManagedFile, ...]:
        return (
            *self.files,
            self.drop_in(),
            *([self._unit_more_file()] if self.is_container else []),
        )

    def _unit_more_file(self) -> ManagedFile:
        """Return `unit.more`, which a container's start script sources for our settings."""
        options = [f"--env={name}={value}" for name, value in self.environment]
        options += [f"--volume={source}:{target}:z" for target, source in self.mounts]
        options += self._docker_limits()
        commands = [step.argv for step in self.before_start_commands]
        lines = container_unit.osd_lines(self.place, commands) if commands else self.start_lines
        return container_unit.unit_more_file(self.place, options, self._host_files(), lines)

    def _host_files(self) -> list[str]:
        """List the host's files that the daemon reads, such as a certificate in an option."""
        files_by_type = {"mgr": [container_unit.ORCH_MODULE], "nfs": host_server.KERBEROS_FILES}
        options = container_confs.effective_options(
            self.entity, layout.read_text_or_empty(layout.CONF)
        )
        tokens = re.split(r"[\s=,]", " ".join({**options, **dict(self.settings)}.values()))
        # Leave out the paths that the start script already has: the container engine refuses a
        # second mount at the same path.
        script = container_unit.read_start_script(self.place)
        named_in_options = {
            token for token in tokens if token.startswith(_HOST_FOLDERS) and token not in script
        }
        return [*files_by_type.get(self.type, ()), *sorted(named_in_options)]

    def drop_in(self) -> ManagedFile:
        lines = self._container_settings() if self.is_container else self._packaged_settings()
        path = f"{_UNITS}/{self.unit}.d/orchestrator.conf"
        return ManagedFile(path, _DROP_IN + "".join(f"{line}\n" for line in lines))

    def _container_settings(self) -> list[str]:
        # The container exits with 143 when SIGTERM stops its daemon. That is not a failure.
        lines = ["SuccessExitStatus=143", *systemd_limits(dict(self.resources))]
        # Also stop the container directly, because unit.stop is missing if the daemon's folder was
        # deleted.
        is_docker = layout.engine() == layout.DOCKER
        stop = "docker stop" if is_docker else "podman stop --ignore"
        lines.append(f"ExecStop=-/usr/bin/{stop} {self.place.container_name}")
        if is_docker:  # a restart of Docker ends a daemon without a failure
            lines.append("Restart=always")
        return [*lines, START_TIMEOUT] if self.before_start_commands else lines

    def _packaged_settings(self) -> list[str]:
        lines = [
            "Environment=" + arguments.in_unit(f"{name}={value}")
            for name, value in self.environment
        ]
        lines += systemd_limits(dict(self.resources))
        if self.mounts:
            lines.append(f"TemporaryFileSystem={RGW_MOUNTS}")
            lines += [
                f"BindPaths={arguments.in_unit(source)}:{arguments.in_unit(target)}"
                for target, source in self.mounts
            ]
        if self.before_start_commands:
            # Drop the package's own ExecStartPre check: it fails until our commands create the
            # data.
            lines += [
                START_TIMEOUT,
                "ExecStartPre=",
                *(_exec_start_pre_line(step.argv) for step in self.before_start_commands),
            ]
        return lines

    def state_file(self) -> ManagedFile:
        """Return the JSON file that records this daemon's setup for later runs."""
        content = {
            "record": self.config_hash,
            **({"described": self.hashed_settings} if self.hashed_settings else {}),
            "process": self.restart_hash,
            "restart_on": self.restart_on,
            "environment": dict(self.environment),
            "resources": dict(self.resources),
            "files": {file.path: file.sha256 for file in self.owned_files()},
        }
        text = json.dumps(content, indent=1, sort_keys=True) + "\n"
        # Only root may read the digests of secret files, because a digest can confirm a guess.
        secret = any(file.secret for file in self.files)
        return ManagedFile(self.state_file_path, text, 0o600 if secret else 0o644, secret=secret)


def systemd_limits(resources: Mapping[str, str]) -> list[str]:
    """Return systemd's settings that limit the memory and the CPU of a daemon.

    `memory_limit` is in bytes, and `cpu_limit` is in thousandths of a CPU. The limits apply to the
    running process as soon as systemd has read them, without a restart.
    """
    lines = []
    if memory_bytes := int(resources.get("memory_limit", 0)):
        lines.append(f"MemoryMax={memory_bytes}")
    if millicpus := int(resources.get("cpu_limit", 0)):
        lines.append(f"CPUQuota={max(1, round(millicpus / 10))}%")
    return lines


def translate_to_host_paths(entry: Mapping[str, Any], place: layout.Place) -> Mapping[str, Any]:
    """Translate the paths in a description from the daemon's view to the host's view.

    For a container, `data_dir` becomes the daemon's folder on the host, also in the commands.
    """
    if host_image.is_ceph_ansible_container(place):
        return {**entry, "before_start": []}  # ceph-ansible's container runs these steps itself
    if not place.is_container:
        return entry
    paths = json.dumps({name: entry[name] for name in ("data_dir", "init", "before_start")})
    moved = json.loads(paths.replace(entry["data_dir"], str(place.folder)))
    return {**entry, **moved, "fsid": place.fsid}


def parse(entry: Mapping[str, Any], files: Sequence[ManagedFile] = ()) -> Daemon:
    """Parse a daemon's description from the Ansible module's arguments.

    `files` lists the files that all daemons share.
    """
    is_nfs = entry["type"] == "nfs"
    nfs_settings = entry.get("about") or {}
    place = layout.Place(entry["type"], entry["id"], entry.get("fsid", ""))
    nfs_files = host_server.files(place, entry["data_dir"], nfs_settings) if is_nfs else ()
    return Daemon(
        type=entry["type"],
        id=entry["id"],
        config_hash=entry["record"],
        program=entry["program"] or daemon_types.by_name(entry["type"]).program,
        data_dir=entry["data_dir"],
        owner=entry["owner"],
        init_commands=tuple(_parse_setup_command(step) for step in entry["init"]),
        before_start_commands=tuple(_parse_setup_command(step) for step in entry["before_start"]),
        files=(*files, *nfs_files),
        environment=sorted_pairs(entry["environment"]),
        settings=sorted_pairs(entry["settings"]),
        resources=tuple(pair for pair in sorted_pairs(entry.get("resources")) if pair[1] != "0"),
        mounts=sorted_pairs(secret_files.mounts(entry)),
        data_on_removal=entry["data"],
        may_restart=entry.get("restart", True),
        restart_on=entry.get("restart_on", ""),
        port=host_server.port_of(nfs_settings) if is_nfs else 0,
        fsid=place.fsid,
        start_lines=host_server.start_lines(place, nfs_settings) if is_nfs else (),
    )


def parse_file(entry: Mapping[str, Any]) -> ManagedFile:
    return ManagedFile(entry["path"], entry["content"], int(entry["mode"], 8))


def _parse_setup_command(step: Mapping[str, Any]) -> SetupCommand:
    argv = tuple(str(word) for word in step["argv"])
    staging = str(PurePosixPath(step["staging"])) if step["staging"] else ""
    return SetupCommand(argv, step["creates"], staging)


def sorted_pairs(values: Any) -> tuple[tuple[str, str], ...]:  # noqa: ANN401 - what a record held
    """Turn a mapping into sorted pairs of a name and a value.

    If `values` is not a mapping, the result is empty.
    """
    entries = values.items() if isinstance(values, dict) else ()
    return tuple(sorted((str(name), str(value)) for name, value in entries))


def _exec_start_pre_line(argv: tuple[str, ...]) -> str:
    return "ExecStartPre=" + " ".join(map(arguments.in_unit_command, argv))
