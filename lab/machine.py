"""Raises limits of this machine's kernel, so that many hosts can run on it."""

from collections.abc import Mapping
from pathlib import Path

from lab.proc import LabError

INOTIFY = Path("/proc/sys/fs/inotify/max_user_instances")
AIO = Path("/proc/sys/fs/aio-max-nr")

# inotify: systemd, udevd, journald and dbus of each host need some instances. All of them run as
# root, and Linux allows 128 for a user.
# aio: each OSD reserves thousands of requests, and Linux allows 65,536 for all. The value is the
# one in Ceph's packages (`90-ceph-osd.conf` of sysctl.d).
# The settings are lost at the next boot of the machine.
ENOUGH: Mapping[Path, int] = {INOTIFY: 4096, AIO: 1_048_576}


# With cgroup v1, all containers together get only as much processor time as one process outside.
# While tests run, hosts would not answer in time.
CONTAINERS = Path("/sys/fs/cgroup/cpu/libpod_parent")
SHARES = 10 * 1024


def favour_containers(group: Path = CONTAINERS) -> None:
    """With cgroup v1, give all containers together as much processor time as ten processes."""
    if group.parent.is_dir():
        group.mkdir(exist_ok=True)
        allow_hosts({group / "cpu.shares": SHARES})


def allow_hosts(settings: Mapping[Path, int] = ENOUGH) -> None:
    """Raise limits of the kernel that are too low for several hosts. No limit is lowered."""
    for setting, enough in settings.items():
        if int(setting.read_text()) < enough:
            _raise(setting, enough)


def _raise(setting: Path, enough: int) -> None:
    try:
        setting.write_text(f"{enough}\n")
    except OSError as error:
        raise LabError(f"{setting} is too low for hosts and cannot be raised: {error}") from None
