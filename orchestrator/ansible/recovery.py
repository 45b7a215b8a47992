"""Runs the scan and the steps of a recovery. Each host gets only the secrets that it needs.

A recovery restores the mons of a cluster on hosts that has lost its quorum or its mon stores.
`plan.first` is the mon that is started first.
"""

import json
import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from pydantic import TypeAdapter

from orchestrator.ansible import locking
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import Facts
from orchestrator.model.mons.recovery import HostScan, Recovery, RecoveryStep, StepKind
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.owner import Owner


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoveryRunner:
    """Runs `recover.yml` on the hosts.

    - `apply`: runs a playbook with the given variables
    - `osdmaps_file`: a temporary file on disk that carries the OSD maps between hosts
    - `backup`: a decrypted archive in base64
    - `passphrases`: the passphrases of encrypted OSDs, by OSD uuid
    """

    apply: Callable[[Variables], Outcome]
    facts: Facts
    fsid: Fsid
    osdmaps_file: Path
    timeout_seconds: float
    backup: str = field(default="", repr=False)
    passphrases: Mapping[str, str] = field(default_factory=dict, repr=False)

    @property
    def _hosts(self) -> list[HostName]:
        return [name for name, host in self.facts.hosts.items() if host.reachable]

    def scan_hosts(self, read: str) -> tuple[dict[HostName, HostScan], Outcome]:
        """Scan all reachable hosts with the Ansible module `ceph_recovery`.

        `read` is "stores" to read the mons' stores, or "begun" to read only the marker of an
        unfinished recovery.
        """
        step = RecoveryStep(StepKind.LOOK, {host: {"read": read} for host in self._hosts})
        outcome = self.run(Recovery(), step)
        scans = TypeAdapter(dict[HostName, HostScan]).validate_python(outcome.recovery)
        return {host: scans[host] for host in self._hosts if host in scans}, outcome

    def run(self, plan: Recovery, step: RecoveryStep, owner: Owner | None = None) -> Outcome:
        """Run one step.

        With an `owner`, the step takes the cluster lock on the first mon's host and does not
        release it.
        """
        variables = self._variables(plan, step)
        if owner:
            variables = self._locked(variables, owner)
        with _in_memory({host: self._secrets(step.kind, host) for host in step.hosts}) as path:
            hosts = {
                name: {**host_variables, "ceph_secret_options": path}
                for name, host_variables in variables.hosts.items()
            }
            try:
                return self.apply(replace(variables, hosts=hosts))
            finally:
                if step.kind is StepKind.REBUILD:
                    self.osdmaps_file.unlink(missing_ok=True)

    def unlock_variables(self, plan: Recovery, owner: Owner) -> Variables:
        """Return the variables that release the lock which the recovery's steps have taken."""
        return locking.unlock_variables(self._locked(self._variables(plan, plan.steps[0]), owner))

    def _locked(self, variables: Variables, owner: Owner) -> Variables:
        """Add the variables that take the lock on the admin host only, without asking Ceph.

        The empty `mon_targets` keeps the lock off the other mons' hosts. `last=False` means that
        the playbook does not release the lock when it ends.
        """
        without_mon_targets = replace(variables, extra={**variables.extra, "mon_targets": []})
        return locking.add_lock_variables(
            without_mon_targets, replace(self.facts, cluster=None), owner, last=False
        )

    def _variables(self, plan: Recovery, step: RecoveryStep) -> Variables:
        """Return the variables of one step.

        The step that rebuilds the mon store involves all reachable hosts, because any of them may
        hold keys. It also needs the host from which the OSD maps were exported.
        """
        key_hosts = self._hosts if step.kind is StepKind.REBUILD else []
        export_hosts = (
            host for other in plan.steps if other.kind is StepKind.EXPORT for host in other.hosts
        )
        return Variables(
            playbook="recover.yml",
            targets=tuple(step.hosts),
            hosts={
                host: {"recovery": step.hosts.get(host, {})} for host in (*step.hosts, *key_hosts)
            },
            extra={
                "ceph_targets": "ceph_targets",
                "ceph_admin_host": plan.first.host if plan.first else next(iter(step.hosts)),
                "ceph_fsid": self.fsid,
                "recovery_step": step.kind.value,
                "recovery_mon": plan.first.name if plan.first else "",
                "recovery_addrs": plan.first.addrs if plan.first else "",
                "recovery_wait": self.timeout_seconds,
                "recovery_holders": key_hosts,
                "recovery_source": next(export_hosts, ""),
                "recovery_file": str(self.osdmaps_file),
            },
        )

    def _secrets(self, kind: StepKind, host: HostName) -> Mapping[str, object]:
        """Return the secrets that a host needs in a step: its OSDs' passphrases, or the backup."""
        if kind in {StepKind.LOOK, StepKind.EXPORT}:
            uuids = {osd.uuid for osd in self.facts.hosts[host].osds_lvm} & self.passphrases.keys()
            return {"passphrases": {uuid: self.passphrases[uuid] for uuid in uuids}}
        return {"backup": self.backup} if kind is StepKind.REBUILD else {}


@contextmanager
def _in_memory(document: object) -> Iterator[str]:
    """Yield the path of an in-memory JSON file, which disappears even if this process is killed."""
    with os.fdopen(os.memfd_create("secrets"), "w", encoding="utf-8") as file:
        json.dump(document, file)
        file.flush()
        yield f"/proc/{os.getpid()}/fd/{file.fileno()}"
