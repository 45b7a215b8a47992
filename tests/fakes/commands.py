"""Runs the command line with simulated hosts instead of Ansible."""

import os
import signal

from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.results.events import Progress
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.stores import files
from tests.fakes.clusters import simulated_hosts

CLUSTER_KEY = ClusterKey("rook-ceph", "test")
CLUSTER_MANIFEST = """\
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: test, namespace: rook-ceph}
spec:
  dataDirHostPath: /var/lib/rook
  mon: {count: 3}
  mgr: {count: 2}
  storage: {useAllNodes: true, useAllDevices: true}
"""


class FakeRunner:
    """A fake of the runner that starts Ansible. Tests set its class attributes.

    `machines` are the simulated hosts; `simulated_hosts()` makes three empty ones. `interrupt`
    names the playbook at whose start SIGINT arrives. `broken` is the part that fails: "inventory"
    or "ansible".
    """

    machines = simulated_hosts()
    interrupt = ""
    broken = ""

    def __init__(self, *, on_progress, canceled, **_others):
        self._on_progress = on_progress
        self._canceled = canceled

    def members(self):
        if self.broken == "inventory":
            raise InventoryError("hosts.yml: ERROR! no such group")
        return self.machines.members()

    def observe(self, _query):
        if self.broken == "ansible":
            failure = Failure(host="localhost", task="", message="ERROR! no module named x")
            return Outcome(ok=False, run="7", playbook="facts.yml", failures=(failure,))
        return self._run("facts.yml", self.machines.observe)

    def apply(self, variables, *, check=False):
        return self._run(variables.playbook, lambda: self.machines.apply(variables, check=check))

    def release(self, variables):
        return self.machines.release(variables)

    def credentials(self, _host, asked):
        """Return a fake key for each user. The key contains the user's name."""
        users = asked["credentials_users"]
        outcome = Outcome(ok=True, run="8", playbook="credentials.yml")
        return outcome, {user: {"key": f"key-of-{user}"} for user in users}

    def _run(self, playbook, run):
        """Call `run` in place of a playbook, and report progress as for a single task."""
        if self.interrupt == playbook:
            os.kill(os.getpid(), signal.SIGINT)
        if self._canceled():
            return Outcome(ok=False, run="7", playbook=playbook, canceled=True)
        ident = f"{len(self.machines.runs) + 1}"
        self._on_progress(Progress(run=ident, playbook=playbook, kind="task", task="Do it"))
        outcome = run()
        for host in outcome.reports:
            self._on_progress(
                Progress(
                    run=ident,
                    playbook=playbook,
                    kind="ok",
                    task="Do it",
                    host=host,
                    changed=playbook != "facts.yml",
                    seconds=1.0,
                )
            )
        return outcome


def state_home(tmp_path):
    """Return the workstation's state directory under `tmp_path`."""
    return files.Home(tmp_path / "state" / "orchestrator")
