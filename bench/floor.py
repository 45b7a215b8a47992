"""Builds the cluster with plain commands, and removes it from the hosts again."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bench import commands
from lab import keys, network
from lab.proc import LabError
from lab.settings import Lab

SCRIPT = Path(__file__).with_name("floor.sh")
WIPE = Path(__file__).with_name("wipe.sh")
MOST_SECONDS = 300.0
STATUS = "ceph status --format json 2>/dev/null"


class Hosts:
    """The hosts of a lab, with an ssh configuration for them."""

    def __init__(self, lab: Lab) -> None:
        net = network.subnet(lab)
        if net is None:
            raise LabError(f"the lab in {lab.dir} is not up")
        self.lab = lab
        self.addresses = {host: network.address(net, host) for host in lab.hosts()}
        self.config = lab.ssh / "bench_config"
        self.config.write_text(ssh_config(lab, self.addresses))

    def build(self) -> float:
        """Build the cluster. Return the seconds until all OSDs are up."""
        arguments = [f"{host}={address}" for host, address in self.addresses.items()]
        words = [str(SCRIPT), *arguments]
        environment = {"SSH_CONFIG": str(self.config)}
        seconds = commands.timed(words, environment=environment, timeout=MOST_SECONDS)
        keys.close_connections(self.lab)
        return seconds

    def plain(self, script: str) -> float:
        """Run a shell script on the first host. Return the seconds."""
        start = time.monotonic()
        self._on(next(iter(self.addresses)), f"set -e\n{script}")
        return time.monotonic() - start

    def check(self) -> None:
        """Check that the cluster is as expected.

        Plain commands and the orchestrator must build the same cluster.
        """
        answer = self._on(next(iter(self.addresses)), STATUS)
        status, found = json.loads(answer), len(self.addresses)
        modules = json.dumps(status["mgrmap"]["modules"])
        seen = (len(status["quorum_names"]), status["osdmap"]["num_up_osds"])
        standbys = status["mgrmap"]["num_standbys"]
        if seen != (found, found) or standbys != 1 or "prometheus" not in modules:
            raise LabError(f"not the cluster to measure: {answer}")

    def wipe(self) -> None:
        """Remove the cluster from all hosts at the same time."""
        with ThreadPoolExecutor(len(self.addresses)) as pool:
            list(pool.map(lambda host: self._on(host, WIPE.read_text()), self.addresses))

    def _on(self, host: str, script: str) -> str:
        """Run a shell script on a host and return its output."""
        return commands.run(["ssh", "-F", str(self.config), host, script], timeout=MOST_SECONDS)


def ssh_config(lab: Lab, addresses: dict[str, str]) -> str:
    """Return an ssh configuration that uses only one connection to each host."""
    hosts = [f"Host {host}\n  HostName {address}\n" for host, address in addresses.items()]
    return (
        "".join(hosts)
        + f"""\
Host *
  User root
  IdentityFile {keys.private_key(lab)}
  IdentitiesOnly yes
  UserKnownHostsFile {keys.known_hosts(lab)}
  LogLevel ERROR
  ControlMaster auto
  ControlPersist 60
  ControlPath {lab.control_sockets}/%C
"""
    )
