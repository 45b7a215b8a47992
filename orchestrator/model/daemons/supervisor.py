"""Hides from the planners whether systemd or Kubernetes supervises a daemon.

Unit names and log commands are built only here. `host.pods` is true for a Kubernetes node.
`host.binaries` lists Ceph's programs, whether they come from packages or from an image.

`daemon.unit` is set only for a daemon that runs in a container on a host. Otherwise the default
names of the daemon's type apply, which `DaemonType.traits` provides.
"""

from dataclasses import replace

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.facts import NO_FSID, Daemon, Host

STOP_PACKAGED_NFS = (
    "If nobody uses nfs-ganesha.service: systemctl disable --now nfs-ganesha.service"
)


def unit_name(daemon: Daemon) -> str:
    return (daemon.unit or daemon.type.traits.names.unit(daemon.id)).removesuffix(".service")


def new_daemon(host: Host, kind: DaemonType, daemon_id: str) -> Daemon:
    """Return the expected facts of a daemon that the plan is about to create on this host."""
    unit = f"ceph-{host.conf.fsid}@{kind}.{daemon_id}" if host.runtime.has_containers else ""
    return Daemon(
        type=kind,
        id=daemon_id,
        fsid=NO_FSID,
        active="active",
        unit=unit,
        data=True,
        keyring=True,
        enabled=True,
    )


def folder(daemon: Daemon) -> str:
    """Return the data directory. The unit `ceph-FSID@mon.a` has `/var/lib/ceph/FSID/mon.a`."""
    if not daemon.unit:
        return daemon.type.traits.folder(daemon.id)
    return f"/var/lib/ceph/{unit_name(daemon).removeprefix('ceph-').replace('@', '/')}"


def has_foreign_collector(host: Host) -> bool:
    """Whether ceph-ansible's container collects the crash reports."""
    return any(unit.startswith("ceph-crash@") for unit in host.adoption.other_units)


def addon_unit(name: str) -> str:
    return f"ceph-orchestrator-{name}.service"


def restart_command(unit: str) -> str:
    return f"systemctl restart {unit}"


def log_command(host: Host, kind: DaemonType, daemon_id: str, namespace: str) -> str:
    if host.pods:
        return f"kubectl -n {namespace} logs deployment/{kind.traits.names.deployment(daemon_id)}"
    unit = next((daemon.unit for daemon in host.daemons_of(kind) if daemon.id == daemon_id), "")
    return f"journalctl -u {(unit or kind.traits.names.unit(daemon_id)).removesuffix('.service')}"


def pods_command(namespace: str, selector: str) -> str:
    return f"kubectl -n {namespace} get pods -l {selector}"


def runs_image(host: Host) -> bool:
    """Whether daemons run from their own image. If not, a restart picks up the host's packages."""
    return host.pods


def shares_ceph_conf(host: Host) -> bool:
    """Whether the daemons read the host's ceph.conf. If not, each gets its options at its start."""
    return not host.pods


def restarts_osd_for_key(host: Host) -> bool:
    """Whether the keyring of an OSD is written only when it starts."""
    return host.pods


def awaits_process(host: Host, daemon: Daemon) -> bool:
    """Whether the daemon has no running pod. A Deployment counts as active even without a pod.

    Without a pod, `running_seconds` is -1.
    """
    return host.pods and daemon.running_seconds < 0


def has_running_pod(host: Host, daemon: Daemon) -> bool:
    return host.pods and daemon.running_seconds >= 0


def state_of(host: Host, daemon: Daemon) -> str:
    awaits_pod = daemon.running and awaits_process(host, daemon)
    return "without a running pod" if awaits_pod else daemon.state_text("unknown")


def can_run(host: Host, *programs: str) -> bool:
    return all(program in host.binaries for program in programs)


def missing_program_text(host: Host, program: str, packages: str) -> str:
    """Return that the host lacks a program, and where it must come from."""
    if host.runtime.has_containers:
        return f"Ceph's image lacks {program}; use an image that has it"
    return f"{program} is not installed; install {packages}"


def has_no_programs(host: Host) -> bool:
    return not host.binaries


def has_only_client(host: Host) -> bool:
    """Whether the host has the `ceph` CLI but no daemon programs, like a Proxmox node."""
    return host.binaries == ("ceph",)


def with_programs(host: Host, *programs: str) -> Host:
    return replace(host, binaries=(*host.binaries, *programs))


def without_program(host: Host, program: str) -> Host:
    return replace(host, binaries=tuple(name for name in host.binaries if name != program))


def without_any_program(host: Host) -> Host:
    return replace(host, binaries=())
