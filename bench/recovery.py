"""Measures a backup, and the time from the admin's answer until the mons have a quorum again."""

import os
import subprocess
import time
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from bench import commands, orchestrator, pairs
from lab import keys, labs, network
from lab.settings import Lab

CLUSTER = Path(__file__).with_name("cluster.yaml")
_AGE = "apt-get update -qq -o Acquire::Check-Valid-Until=false; apt-get install -qq age"
_LOSE = "systemctl stop 'ceph-mon@*'; rm -rf /var/lib/ceph/mon/ceph-*"
_LEADS = "until ceph daemon mon.a mon_status 2>&1 | grep -q '\"leader\"'; do sleep 0.2; done"
_PLAIN = f"""set -e; systemctl stop ceph-mon@a
cp -a /var/lib/ceph/mon/ceph-a "$(mktemp -d)"
ceph-mon -i a --extract-monmap /root/map
monmaptool /root/map $(monmaptool --print /root/map | sed -n 's/.* mon\\.\\([b-z]\\)$/--rm \\1/p')
ceph-mon -i a --inject-monmap /root/map
chown -R ceph:ceph /var/lib/ceph/mon/ceph-a
systemctl start ceph-mon@a; {_LEADS}"""


def measure(lab: Lab) -> dict[str, float]:
    with TemporaryDirectory(prefix="bench-recovery-") as folder:
        site, numbers = _Site(lab, folder), count()
        site.run()
        site.ssh("ceph-1", _AGE)
        return pairs.figures(
            backup=pairs.in_turns(site.run, lambda: site.back_up(next(numbers))),
            quorum=pairs.in_turns(site.by_hand, site.recover, turns=3),
        )


@dataclass(frozen=True)
class _Site:
    lab: Lab
    state: str

    def ssh(self, host: str, command: str) -> float:
        login = keys.ssh_command(self.lab, network.address(labs.subnet(self.lab), host))
        return commands.timed([*login, command], timeout=orchestrator.MOST_SECONDS)

    def run(self) -> float:
        return orchestrator.seconds("run", CLUSTER, self.lab, self.state)

    def back_up(self, number: int) -> float:
        key = self.lab.inventory.parent / "ssh" / "id_ed25519.pub"
        words = self._words("backup", "-o", f"{self.state}/{number}.age", "-r", str(key))
        taken = commands.timed(words, environment={"XDG_STATE_HOME": self.state}, timeout=600)
        keys.close_connections(self.lab)
        return taken

    def by_hand(self) -> float:
        self._lose_two_mons()
        taken = self.ssh("ceph-1", _PLAIN)
        self.run()
        return taken

    def recover(self) -> float:
        self._lose_two_mons()
        environment = {**os.environ, "XDG_STATE_HOME": self.state}
        words = self._words("recover", "--yes")
        with subprocess.Popen(words, env=environment, stdout=subprocess.PIPE, text=True) as run:
            lines = {line: time.monotonic() for line in run.stdout or ()}
        return lines["mon.a has a quorum\n"] - lines["the way back:\n"]

    def _lose_two_mons(self) -> None:
        for host in ("ceph-2", "ceph-3"):
            self.ssh(host, _LOSE)
        self.ssh("ceph-1", _LEADS.replace("until", "while"))

    def _words(self, *words: str) -> list[str]:
        return [
            str(orchestrator.PROGRAM),
            *words,
            "-f",
            str(CLUSTER),
            "-i",
            str(self.lab.inventory),
        ]
