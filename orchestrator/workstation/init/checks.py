"""Checks whether hosts meet Ceph's requirements, for `orchestrator init`.

Most results are read from the plan for the drafted manifests. Clocks and network reachability are
probed over SSH.
"""

import re
import subprocess
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Literal, NamedTuple

from orchestrator.console import plans
from orchestrator.model.derived import grouped
from orchestrator.model.disks.decisions import State
from orchestrator.model.facts import Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import ImageStep, PackageStep, Plan
from orchestrator.planning.network.addresses import is_allowed_ip, permanent_addresses
from orchestrator.shared.wording import join_limited, pluralize
from orchestrator.workstation import shells
from orchestrator.workstation.shells.ssh_shell import SshShell

_HOST_NAME = re.compile(r"\w[\w-]*")
COPIES = 3
_CLOCK_SAMPLES = 4
_DRIFT_SECONDS = 0.05  # mon_clock_drift_allowed
_IS_SYNCHRONIZED_COMMAND = ("timedatectl", "show", "--value", "--property=NTPSynchronized")


class Check(NamedTuple):
    verdict: Literal["ok", "warning", "FAILED"]
    topic: str
    text: str


def short_name(host: Host) -> str:
    return host.hostname.partition(".")[0]


def fatal_checks(hosts: Sequence[Host]) -> Iterator[Check]:
    """Yield the failed checks that make it impossible to write correct files."""
    for host in hosts:
        if not host.reachable:
            yield Check("FAILED", "hosts", f"{host.name}: {host.error}")
        elif host.daemons or host.other_clusters:
            yield Check(
                "FAILED",
                "hosts",
                f"{host.name} has Ceph daemons; `orchestrator adopt` is for a cluster that exists",
            )
    for name, namesakes in grouped((host for host in hosts if host.reachable), short_name).items():
        if len(namesakes) > 1 or name == "localhost":
            text = f"{name} is the host name of {join_limited([host.name for host in namesakes])}"
            yield Check(
                "FAILED",
                "names",
                f"{text}; name each machine once, and give it a name of its own with hostnamectl",
            )
        # Ansible would parse other characters as a range, a port or a template.
        elif not _HOST_NAME.fullmatch(name):
            text = (
                f"{namesakes[0].name} calls itself {name!r}; give it a plain name with hostnamectl"
            )
            yield Check("FAILED", "names", text)


def shared_networks(hosts: Sequence[Host]) -> list[str]:
    """Return the networks in which every host has a distinct address. The SSH network is first.

    Only one network is returned per interface, because IPv4 and IPv6 on the same interface are
    equally fast.
    """
    all_addresses = [address for host in hosts for address in permanent_addresses(host)]
    if len(hosts) <= 1:
        return []
    network_by_interface: dict[str, str] = {}
    for address in permanent_addresses(hosts[0]):
        ips_in_network = {other.ip for other in all_addresses if other.network == address.network}
        if len(ips_in_network) >= len(hosts):
            interface = hosts[0].interfaces.get(str(address), str(address))
            network_by_interface.setdefault(interface, str(address.network))
    return list(network_by_interface.values())


def _other_networks(plan: Plan, facts: Facts) -> Iterator[Check]:
    """Warn if the hosts share another network than the one that the mons will use."""
    networks = shared_networks(list(facts.hosts.values()))
    mon_address = plan.mons[0].address
    others = [
        network for network in networks if not is_allowed_ip(mon_address, [network], family=None)
    ]
    if others:
        text = (
            f"Ceph will use the network of {mon_address}, and the hosts also share "
            f"{join_limited(others)}; if that is faster, set spec.network.addressRanges before "
            "the first run"
        )
        yield Check("warning", "networks", text)


def check_hosts_and_plan(plan: Plan, facts: Facts, shell: SshShell) -> Iterator[Check]:
    """Yield all checks for hosts that have passed `fatal_checks`."""
    yield Check("ok", "names", join_limited(list(facts.hosts)))
    yield from _warnings_or_ok(
        "clocks", _clocks(facts, shell), ok_text="they agree, and are synchronized"
    )
    yield from (
        Check("FAILED", "plan", plans.reason_text(why)) for why in plan.blocked if not why.transient
    )
    # NoDevices is about the manifest, not the hosts. MemoryTight is reported below.
    notices = (note for note in plan.notices if note.code not in {"NoDevices", "MemoryTight"})
    yield from (Check("warning", "plan", plans.reason_text(note)) for note in notices)
    if not plan.steps:
        return
    yield from _check_mon_reachability(plan, facts, shell)
    if plan.mons:
        yield from _other_networks(plan, facts)
    memory_warnings = (note.message for note in plan.notices if note.code == "MemoryTight")
    yield from _warnings_or_ok("memory", memory_warnings, ok_text="4 GiB for each OSD, and 4 more")
    yield _version_check(plan, facts)
    yield from _disk_checks(plan, facts)


def _version_check(plan: Plan, facts: Facts) -> Check:
    if pulls := [step for step in plan.steps if isinstance(step, ImageStep)]:
        image = pulls[0].changes[0].subject
        return Check("ok", "image", f"the first run pulls and checks the {image}")
    versions = {host.ceph_version for host in facts.hosts.values()}
    for step in plan.steps:
        if isinstance(step, PackageStep):
            versions.update(request.version for request in step.hosts.values())
    known_versions = sorted(version for version in versions if version)
    return Check("ok", "packages", f"Ceph {', '.join(known_versions)}")


def _disk_checks(plan: Plan, facts: Facts) -> Iterator[Check]:
    osd_counts = Counter(
        decision.host for decision in plan.devices if decision.state is State.SELECTED
    )
    text = f"{pluralize(osd_counts.total(), 'empty disk')} on {pluralize(len(osd_counts), 'host')}"
    if len(osd_counts) < COPIES:
        advice = f"safe pools need {COPIES} hosts. `orchestrator devices` shows all disks"
        yield Check("warning", "disks", f"{text}; {advice}")
    else:
        yield Check("ok", "disks", text)
    for host in facts.hosts.values():
        if osd_counts[host.name]:
            continue
        has_unused_loops = (
            any(disk.type == "loop" for disk in host.devices) and not host.allow_loop_devices
        )
        advice = (
            "; for a trial on loop devices, give --allow-loop-devices" if has_unused_loops else ""
        )
        yield Check("warning", "disks", f"{host.name} has no empty disk{advice}")


def _warnings_or_ok(topic: str, warnings: Iterable[str], *, ok_text: str) -> list[Check]:
    return [Check("warning", topic, text) for text in warnings] or [Check("ok", topic, ok_text)]


def _check_mon_reachability(plan: Plan, facts: Facts, shell: SshShell) -> Iterator[Check]:
    """Check that all hosts reach the mons' addresses.

    Skip mons whose firewall ports the first run will open.
    """
    hosts = facts.hosts.values()
    firewalled_hosts = [host.name for host in hosts if host.firewall_managed and host.closed_ports]
    addresses = [mon.address for mon in plan.mons if mon.host not in firewalled_hosts]
    problems = list(_connection_checks(addresses, facts, shell)) if addresses else []
    yield from problems
    if addresses and not problems:
        yield Check("ok", "networks", f"all hosts reach {join_limited(addresses)}")
    mon_ports_are_in_use = any(host.mon_ports for host in hosts)
    if plan.mons and not problems and not mon_ports_are_in_use:
        firewall_text = (
            f"the run opens the firewall of {join_limited(firewalled_hosts)}"
            if firewalled_hosts
            else "open"
        )
        yield Check("ok", "ports", f"those of the mons are free, and {firewall_text}")


def _connection_checks(addresses: Sequence[str], facts: Facts, shell: SshShell) -> Iterator[Check]:
    """Yield a failed check for each host that cannot connect to port 3300 of the addresses."""
    command = shells.program("reach", *addresses)
    answers, errors = shells.outputs(
        facts.hosts, lambda host: shell.on_host(host, command, as_root=False)
    )
    for host, why in errors.items():
        yield Check("warning", "networks", f"{host} could not be asked: {why}")
    for host, unreachable in answers.items():
        if unreachable:
            text = f"{host} does not reach port 3300 of {unreachable}; look at routes and firewalls"
            yield Check("FAILED", "networks", text)


def _clocks(facts: Facts, shell: SshShell) -> Iterator[str]:
    """Yield warnings about clocks that are not synchronized or that differ too much."""
    answers, _ = shells.outputs(
        facts.hosts, lambda host: shell.on_host(host, _IS_SYNCHRONIZED_COMMAND, as_root=False)
    )
    if unsynchronized := [host for host in facts.hosts if answers.get(host, "").strip() != "yes"]:
        yield f"nothing is known to set the clock of {join_limited(unsynchronized)}; install chrony"
    offset_bounds = {}
    for host in facts.hosts:
        # Such a host was reported above.
        with suppress(shells.UnreachableError, OSError, ValueError):
            command = shell.on_host(host, shells.program("clock"), as_root=False)
            offset_bounds[host] = clock_offset(command)
    yield from clock_skew_checks(offset_bounds)


def clock_skew_checks(offset_bounds: Mapping[HostName, tuple[float, float]]) -> Iterator[str]:
    """Yield a warning if two clocks differ too much, even in the best case within the bounds."""
    if not offset_bounds:
        return
    lower_bounds = {host: lower for host, (lower, _) in offset_bounds.items()}
    upper_bounds = {host: upper for host, (_, upper) in offset_bounds.items()}
    ahead = max(lower_bounds, key=lambda host: lower_bounds[host])
    behind = min(upper_bounds, key=lambda host: upper_bounds[host])
    seconds = lower_bounds[ahead] - upper_bounds[behind]
    if seconds > _DRIFT_SECONDS:
        yield f"{ahead} is {seconds:.2f} s ahead of {behind}, and mons allow {_DRIFT_SECONDS} s"


def clock_offset(command: Sequence[str]) -> tuple[float, float]:
    """Return the lower and upper bound, in seconds, of how far a remote clock is ahead of ours."""
    lower_bounds: list[float] = []
    upper_bounds: list[float] = []
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0
    ) as clock:
        while clock.stdin and clock.stdout and len(upper_bounds) < _CLOCK_SAMPLES:
            asked_at = time.time()
            clock.stdin.write(b"\n")
            remote_time = float(clock.stdout.readline())
            lower_bounds.append(remote_time - time.time())
            upper_bounds.append(remote_time - asked_at)
    return max(lower_bounds), min(upper_bounds)
