"""Faults of one lab host. Each fault lasts for a `with` block and affects only that host."""

from collections.abc import Iterator
from contextlib import contextmanager

from lab import hosts, labs, network
from lab.settings import Lab
from tests.e2e.site import Site
from tests.faults.cluster import wait_for_health_checks


def kill_daemon(site: Site, host: str, unit: str) -> None:
    """Send SIGKILL to the daemon of a systemd unit. `unit` may be a pattern.

    Fail if the daemon is not running.
    """
    site.ssh(
        host,
        f"""set -e; pid=$(systemctl show --property MainPID --value '{unit}')
        test "$pid" -gt 1; kill -KILL $pid""",
    )


@contextmanager
def power_cut(site: Site, *names: str) -> Iterator[None]:
    """Switch the hosts off without closing their connections, and start them afterwards."""
    for host in names:
        hosts.vanish(Lab.at(site.folder), host)
    try:
        wait_for_health_checks(site, "MON_DOWN")
        yield
    finally:
        for host in names:
            site.lab("start", host)


@contextmanager
def partition(site: Site, host: str) -> Iterator[None]:
    """Disconnect the host from all other hosts. The workstation still reaches every host."""
    lab = Lab.at(site.folder)
    others = " ".join(
        network.address(labs.subnet(lab), peer) for peer in lab.hosts() if peer != host
    )
    routes = f"for peer in {others}; do ip route {{}} blackhole $peer; done"
    with _changed(site, host, routes.format("add"), routes.format("delete")):
        wait_for_health_checks(site, "MON_DOWN", "OSD_DOWN")
        yield


@contextmanager
def slow_link(site: Site, host: str) -> Iterator[None]:
    """Limit the host's outgoing traffic to 256 kbit/s.

    A packet that has to wait longer than half a second is dropped.
    """
    limit = "tc qdisc add dev eth0 root tbf rate 256kbit burst 4kb latency 500ms"
    with _changed(site, host, limit, "tc qdisc delete dev eth0 root"):
        yield
        # The limit must have delayed some packets, or the test has proved nothing.
        assert "overlimits 0 " not in site.ssh(host, "tc -statistics qdisc show dev eth0")


@contextmanager
def full_disk(site: Site, host: str) -> Iterator[None]:
    """Move the mon's data to a small in-memory file system, and fill it while the mon runs."""
    stop = """data=$(echo /var/lib/ceph/mon/ceph-*); unit=ceph-mon@${data##*-}
        systemctl stop $unit"""
    move = "cp -a $data /tmp/mon; rm -r $data/*; {}; cp -a /tmp/mon/. $data; rm -r /tmp/mon"
    fill = f"""{stop}; {move.format("mount -t tmpfs -o size=400M full $data")}
        systemctl reset-failed; systemctl start $unit
        timeout 200 sh -c "until ceph tell mon.${{unit#*@}} version; do sleep 1; done"
        head --bytes 400M /dev/zero > $data/filler || true
        # RocksDB has reserved room for its log, so only a new file fails.
        timeout 20 ceph tell mon.${{unit#*@}} compact || true"""
    # If the mon has crashed, Ceph warns until an administrator has seen the report.
    free = f"""{stop}; rm $data/filler; {move.format("umount $data")}
        rm -rf /var/lib/ceph/crash/2*; ceph crash archive-all"""
    with _changed(site, host, fill, free):
        wait_for_health_checks(site, "MON_DOWN")
        yield


@contextmanager
def clock_ahead(site: Site, host: str) -> Iterator[None]:
    """Set the clock of the host's mon and OSDs 3 seconds ahead.

    All lab hosts share one clock, so this uses libfaketime.
    """
    restart = "systemctl reset-failed; systemctl restart 'ceph-mon@*' 'ceph-osd@*'"
    ahead = f"""apt-get update -qq; apt-get install -qq libfaketime
        cp /etc/default/ceph /tmp/default
        printf '%s\\n' LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1) FAKETIME=+3 \
          FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 >> /etc/default/ceph
        {restart}"""
    with _changed(site, host, ahead, f"mv /tmp/default /etc/default/ceph; {restart}"):
        wait_for_health_checks(site, "MON_CLOCK_SKEW")
        yield


@contextmanager
def _changed(site: Site, host: str, change: str, undo: str) -> Iterator[None]:
    """Run the shell script `change` on the host before the block, and `undo` after it."""
    site.ssh(host, f"set -e; {change}")
    try:
        yield
    finally:
        site.ssh(host, f"set -e; {undo}")
