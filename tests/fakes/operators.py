"""Simulated hosts for tests of the operator with a real API server.

Like the real roles, the simulated runner creates Rook's Secret and ConfigMap for the
mons. A test can pause the runner in the middle of a playbook, and can cancel it like
the real runner.
"""

import base64
import threading
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.results.facts import Member
from orchestrator.ansible.run import Callbacks
from orchestrator.model.facts import USUAL_QUERY, FactsQuery
from orchestrator.model.outcome import Outcome
from orchestrator.stores.kubernetes.clusters import OneCluster
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, ConflictError, Kind
from tests.fakes.clusters import simulated_hosts
from tests.fakes.machines import Machines

ENDPOINTS = {
    "name": "rook-ceph-mon-endpoints",
    "data": {"maxMonId": "2", "data": "a=10.0.0.1:6789"},
}


def _mon_secret(fsid: str) -> dict[str, Any]:
    data = {"fsid": base64.b64encode(fsid.encode()).decode()}
    return {"name": "rook-ceph-mon", "type": "kubernetes.io/rook", "data": data}


@dataclass
class ScriptedRunner:
    """The simulated hosts of one cluster. Playbooks wait while `held` is set or `gate` exists.

    `busy` is set while a playbook waits there, and `canceled` counts the cancelled ones. `asked`
    counts the calls of `health`, which fails with the text `unhealthy` if that is set, and returns
    `answer` while there is no quorum.
    """

    source: OneCluster
    callbacks: Callbacks
    machines: Machines = field(default_factory=lambda: simulated_hosts(hosts=3, disks=1))
    held: threading.Event = field(default_factory=threading.Event)
    busy: threading.Event = field(default_factory=threading.Event)
    gate: Path = Path("/nonexistent")
    canceled: int = 0
    unhealthy: str = ""
    answer: Mapping[str, Any] | None = None
    asked: int = 0

    def members(self) -> tuple[Member, ...]:
        return self.machines.members()

    def observe(self, query: FactsQuery = USUAL_QUERY) -> Outcome:
        return self.machines.observe(query)

    def apply(self, variables: Variables, *, check: bool = False) -> Outcome:
        if self._is_canceled_after_pause():
            self.canceled += 1
            return Outcome(ok=False, run="0", playbook=variables.playbook, canceled=True)
        sets_up_mons = variables.playbook in {"mon.yml", "site.yml"}
        if sets_up_mons:
            self._create_once(SECRET, _mon_secret(str(variables.extra["ceph_fsid"])))
        outcome = self.machines.apply(variables, check=check)
        if sets_up_mons and self.machines.quorum():
            self._create_once(CONFIG_MAP, ENDPOINTS)
        return outcome

    def start_blockers(self, _question: object) -> dict[str, Any]:
        return {}

    def gather_without_disks(
        self, canceled: Callable[[], bool], query: FactsQuery = USUAL_QUERY
    ) -> Outcome:
        del canceled
        return self.machines.observe()

    def beside(
        self, variables: Variables, canceled: Callable[[], bool], *, check: bool = False
    ) -> Outcome:
        """Run a playbook that may run beside a reconcile pass, and so ignores the lock."""
        del canceled
        if variables.playbook == "snapshot.yml":  # it writes only keys that no plan reads
            return Outcome(ok=True, run="0", playbook=variables.playbook)
        lock = {"lock_hosts": [], "lock_owner": "", "lock_id": "", "lock_seconds": 0}
        extra = {**variables.extra, **lock, "lock_release_hosts": ["all"]}
        return self.machines.apply(replace(variables, extra=extra), check=check)

    def use_secrets(self, names: frozenset[str]) -> None:
        del names

    def release(self, variables: Variables) -> Outcome:
        return self.machines.release(variables)

    def at_work(self) -> AbstractContextManager[None]:
        return nullcontext()

    def health(self) -> Mapping[str, Any] | None:
        self.asked += 1
        if self.unhealthy:
            raise ValueError(self.unhealthy)
        return self.machines.view() if self.machines.quorum() else self.answer

    def pulse(self) -> Mapping[str, Any] | None:
        return None

    def upgrade_image_error(self, image: str) -> str:
        return f"no version of Ceph can be read from the image {image}" if "typo" in image else ""

    def _is_canceled_after_pause(self) -> bool:
        """Wait while the test pauses the run. Return whether the run was cancelled."""
        self.busy.set()
        if self.gate.exists():
            self.gate.with_name("busy").touch()
        while (self.held.is_set() or self.gate.exists()) and not self.callbacks.canceled():
            threading.Event().wait(0.02)
        self.busy.clear()
        return self.callbacks.canceled()

    def _create_once(self, kind: Kind, body: Mapping[str, Any]) -> None:
        """Create an object that the CephCluster owns, unless it exists."""
        owner = {
            "apiVersion": "ceph.rook.io/v1",
            "kind": "CephCluster",
            "name": self.source.key.name,
            "uid": self.source.uid,
            "controller": True,
        }
        meta = {
            "name": body["name"],
            "namespace": self.source.key.namespace,
            "labels": {"rook_cluster": self.source.key.namespace},
            "finalizers": ["ceph.rook.io/disaster-protection"],
            "ownerReferences": [owner],
        }
        header = {"apiVersion": kind.api_version, "kind": kind.name, "metadata": meta}
        content = {name: value for name, value in body.items() if name != "name"}
        with suppress(ConflictError):
            self.source.connection.create(kind, {**header, **content})


@dataclass(slots=True)
class ScriptedRunners:
    """All runners, by the uid of their CephCluster. They survive a restart of the operator.

    `prepare` is called with the first runner of each cluster.
    """

    made: dict[str, ScriptedRunner] = field(default_factory=dict)
    prepare: Callable[[ScriptedRunner], None] = lambda _runner: None

    def __call__(self, source: OneCluster, callbacks: Callbacks) -> ScriptedRunner:
        previous = self.made.get(source.uid)
        runner = ScriptedRunner(source, callbacks)
        if previous:
            runner.machines = previous.machines
            runner.held = previous.held
            runner.gate = previous.gate
        else:
            self.prepare(runner)
        self.made[source.uid] = runner
        return runner
