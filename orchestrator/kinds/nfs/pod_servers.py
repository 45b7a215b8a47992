"""Plans the servers of a CephNFS in Kubernetes. The scheduler chooses their nodes."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.nfs.servers import NFS, Work
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.model import names
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason


@dataclass(frozen=True, kw_only=True)
class PodServers:
    """Compares the Deployments of a CephNFS with its manifest. Each server has one Deployment."""

    child: Child[NfsSpec]
    facts: Facts

    @property
    def _name(self) -> str:
        return self.child.key.name

    @cached_property
    def present(self) -> Mapping[str, tuple[Host, Daemon]]:
        return servers.existing(self._name, self.facts)

    @cached_property
    def _wanted(self) -> list[str]:
        letters = map(names.daemon_letter, range(self.child.spec.server.active))
        return [f"{self._name}.{letter}" for letter in letters]

    @cached_property
    def _down(self) -> list[str]:
        kept = (one for _, one in self.present.values() if not one.left_alone)
        return [one.id for one in kept if one.id in self._wanted and one.running_seconds < 0]

    @cached_property
    def _changes(self) -> list[Work]:
        reason = f"{len(self._wanted)} wanted for CephNFS {self._name}"
        place = pod_daemons.ansible_host(self.facts)
        return [
            Work(change=change, host=place, server=entry)
            for entry in map(self._entry, self._wanted)
            for change in pod_daemons.plan_change(NFS, entry, self.facts, reason)
        ]

    @cached_property
    def _awaited(self) -> list[str]:
        """The ids of the servers whose Deployment is up to date, but whose pod is not ready."""
        changed = {one.server["id"] for one in self._changes}
        return [one for one in self._down if one not in changed]

    @cached_property
    def work(self) -> tuple[Work, ...]:
        """The Deployments that must be written.

        While one NFS server is not ready, the running servers are not restarted.
        """
        protected = set(self.present) - set(self._down) if self._awaited else set()
        due = (one for one in self._changes if one.server["id"] not in protected)
        return tuple(sorted(due, key=lambda one: one.server["id"] not in self._down))

    @cached_property
    def surplus(self) -> tuple[Work, ...]:
        reason = f"CephNFS {self._name} wants {len(self._wanted)}"
        place = pod_daemons.ansible_host(self.facts)
        return tuple(
            replace(servers.removal(name, host, reason), host=place)
            for name, (host, daemon) in self.present.items()
            if name not in self._wanted and not daemon.left_alone
        )

    def _entry(self, name: str) -> dict[str, Any]:
        spec = self.child.spec
        settings = servers.settings(self._name, spec)
        pod = {
            **settings,
            "host_network": spec.server.host_network,
            "image": spec.server.image,
            "image_pull_policy": spec.server.image_pull_policy,
            "security": spec.security.model_dump(mode="json", by_alias=True, exclude_unset=True),
        }
        owner = {**pod_daemons.describe_owner(self.child, spec.server, 0), "server": pod}
        return pod_daemons.describe_daemon(NFS, name, object=owner, **settings)

    def blocked(self) -> Iterator[Reason]:
        if self._awaited:
            text = f"CephNFS {self._name} waits for {', '.join(self._awaited)}: "
            text += f"kubectl get pods -l ceph_nfs={self._name}"
            yield Reason(code="NfsServersStart", message=text, transient=True)

    def notices(self) -> Iterator[Reason]:
        yield from ()
