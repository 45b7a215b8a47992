"""Identifies the target of mirroring: a pool, a RADOS namespace or a filesystem.

It also looks up the target's current state in the gathered facts.
"""

from dataclasses import dataclass

from orchestrator.model.applications.mirroring import Mirrored
from orchestrator.model.facts import Facts
from orchestrator.model.stored_requests.records import MirroringRecord
from orchestrator.model.subjects import Noun, Subject

POOL, FILESYSTEM = "pool", "filesystem"


@dataclass(frozen=True, slots=True)
class Target:
    kind: str
    name: str
    namespace: str = ""

    @property
    def key(self) -> str:
        """The id of this mirroring target in the Ansible module `ceph_mirroring`.

        For example, `pool/images/team` is the RADOS namespace `team` in the pool `images`.
        """
        return "/".join(filter(None, (self.kind, self.name, self.namespace)))

    @property
    def subject(self) -> Subject:
        """How plans and messages name the mirroring of this target."""
        return self.parent_subject.part("mirroring")

    @property
    def parent_subject(self) -> Subject:
        """How plans and messages name the pool, RADOS namespace or filesystem itself."""
        parent = Subject(Noun.POOL if self.kind == POOL else Noun.FILESYSTEM, self.name)
        return Subject(Noun.NAMESPACE, self.namespace, parent) if self.namespace else parent

    def stored_settings(self, facts: Facts) -> MirroringRecord:
        """Return the stored mirroring settings of this pool, RADOS namespace or filesystem.

        Ignore settings that were stored for an earlier pool or filesystem with the same name.
        """
        record = facts.requests.mirroring.get(self.key)
        return record if record and record.parent_id == self.parent_id(facts) else MirroringRecord()

    def parent_id(self, facts: Facts) -> int | None:
        """Return the id of the pool or filesystem. None if it does not exist."""
        if facts.cluster is None:
            return None
        listed = facts.cluster.pools if self.kind == POOL else facts.cluster.filesystems
        return next((parent.id for parent in listed or () if parent.name == self.name), None)

    def state(self, facts: Facts) -> Mirrored:
        """Return the mirroring state that Ceph reports for this target now."""
        mirrored = facts.cluster.mirroring.get(self.key) if facts.cluster else None
        return mirrored or Mirrored(error="Ceph did not tell")
