"""Defines `Kind`, which holds the schema, rules and planner of one resource kind."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.applications.access import Granting
from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.model.applications.replication import Replication
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import Raw
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.manifest.support import FieldEffects
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.base import Section
from orchestrator.model.view import View

PlanFunction = Callable[[Objects, View], ObjectPlan]
"""A function that plans the work for all resources of one kind, such as CephBlockPool."""

RemoveFunction = Callable[[Child[Any], Facts], ObjectPlan]
"""A function that plans what to remove from Ceph after a resource was deleted.

A plan without changes means that nothing is left to remove.
"""

Made = Callable[[Facts], Iterator[Child[Any]]]
"""A function that lists the existing resources that the orchestrator has created.

The function builds this list from the gathered facts.
"""

StatusFunction = Callable[[Child[Any], Facts], Mapping[str, Any]]
"""A function that returns the status fields that only one resource kind has."""


def _field_of_spec(child: Child[Any], name: str) -> object:
    return child.spec.model_dump(by_alias=True)[name]


@dataclass(frozen=True, slots=True)
class Column:
    """A column of `kubectl get`. A wide column is only shown with `-o wide`."""

    name: str
    path: str
    description: str = ""
    type: str = "string"
    wide: bool = False


PHASE = Column("Phase", ".status.phase")
AGE = Column("Age", ".metadata.creationTimestamp", type="date")

RECONCILE_PHASES: Mapping[str, str] = {"Progressing": "Reconciling", "Failure": "ReconcileFailed"}
"""The phase names that Rook uses for most resource kinds related to object stores."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Kind:
    """A resource kind, such as CephBlockPool. An "object" below is one resource of this kind.

    A `Child` is a parsed object that belongs to a CephCluster.

    The CustomResourceDefinition:

    - `about`: the description of the kind
    - `status`: the model of the status; None allows any fields

    Parsing and validation:

    - `spec`: the model that parses the spec
    - `error_rules`, `warnings`: the rules that find errors and warnings in a spec
    - `needs_spec`: False if an object may omit its `spec`
    - `open_spec_paths`, `open_status_paths`: paths in the spec and in the status where the API
      server keeps unknown fields
    - `supported_fields`: the fields that have an effect. Setting any other field causes a warning.
    - `immutable`: top-level string fields of the spec; the operator refuses changes to them
    - `cluster_namespace`: returns the namespace of an object's CephCluster, or "" if the object
      does not say. If this function is set, objects may be in any namespace.
    - `read_context`: reads data for the planner from other resources; the result is `Child.context`
    - `check_context`: finds mistakes with the help of `Child.context` and the cluster's spec

    Planning and use:

    - `plan`: plans the work for the objects; the CephCluster and companions have no such function
    - `needed_secrets`: returns the Secrets in the cluster's namespace that the Ansible roles must
      read
    - `access`: returns the connection details for `orchestrator credentials`
    - `peer_access`: like `access`, but for `--peer-token`, which another cluster uses for mirroring
    - `csi_profile`: returns the CSI ClientProfile; its clusterID is written into `status.info`
    - `replicas`: the field that `kubectl scale` changes, such as `.spec.gateway.instances`
    - `is_external`: whether an object only points to a service in an external cluster
    - `companions`: related kinds that only the operator writes. For example, it writes an
      ObjectBucket for each ObjectBucketClaim.
    - `namespaced`: False if objects have no namespace; only used for companion kinds

    Status:

    - `phase_names`: this kind's own names for values of `status.phase`
    - `lasting_phase`: once an object has this phase, only deletion changes it. A failure does not.
    - `default_status`: default status fields, which are added when an object is ready
    - `status_fields`: returns the status fields that are specific to this kind
    - `replication_states`: returns the state of all that an object copies to or from other sites
    - `polled_fields`: status fields that are refreshed regularly from new facts; changes cause no
      Event
    - `poll_seconds`: the interval between these refreshes; None means never

    Deletion:

    - `blocks_deletion`: whether objects of this kind block the deletion of their CephCluster
    - `remove`: plans what to remove from Ceph when an object is deleted. If it is None, nothing
      is removed, and objects get no finalizer.
    - `created_objects`: lists the objects that we created; on hosts, only these can be deleted
    - `name_in_ceph`: returns an object's name in Ceph. If several objects share this name, nothing
      is removed from Ceph until the last one is deleted.
    - `needed_by`: the kinds that depend on this kind, each with its reference field, such as
      `{"CephObjectStore": "zone"}`
    - `refers_to`: reads such a reference field from an object of the dependent kind
    - `data_condition_prefix`: the prefix of the condition that says that data prevents the
      deletion. For example, `Pool` gives `PoolDeletionIsBlocked`.
    - `has_finalizer`: False if Kubernetes can clean up after an object without us. `remove` is
      then used only on hosts.
    - `finalizer_name`: the finalizer, if its name is not the usual one
    """

    name: str
    plural_ending: str = "s"
    group: str = "ceph.rook.io"
    version: str = "v1"
    blocks_deletion: bool = True
    short_names: tuple[str, ...] = ()
    about: str = ""
    spec: type[Section]
    status: type[Section] | None = None
    columns: tuple[Column, ...] = (PHASE, AGE)
    open_spec_paths: frozenset[str] = frozenset()
    open_status_paths: frozenset[str] = frozenset({""})
    error_rules: tuple[Rule[Any], ...] = ()
    warnings: tuple[Rule[Any], ...] = ()
    supported_fields: FieldEffects = field(default_factory=FieldEffects)
    needs_spec: bool = True
    immutable: tuple[str, ...] = ()
    phase_names: Mapping[str, str] = field(default_factory=dict)
    default_status: Mapping[str, Any] = field(default_factory=dict)
    check_against_cluster: Callable[[Any, CephClusterSpec], Iterator[Finding]] = (
        lambda _spec, _cluster: iter(())
    )
    plan: PlanFunction = lambda _objects, _facts: ObjectPlan()
    access: Granting | None = None
    peer_access: Granting | None = None
    needed_secrets: Callable[[Child[Any]], tuple[str, ...]] = lambda _child: ()
    polled_fields: tuple[str, ...] = ()
    poll_seconds: Callable[[Child[Any]], float | None] = lambda _child: None
    remove: RemoveFunction | None = None
    created_objects: Made | None = None
    name_in_ceph: Callable[[Child[Any]], str] = lambda child: child.key.name
    needed_by: Mapping[str, str] = field(default_factory=dict)
    data_condition_prefix: str = ""
    replicas: str = ""
    is_external: Callable[[Any], bool] = lambda _spec: False
    status_fields: StatusFunction = lambda _child, _facts: {}
    replication_states: Callable[[Child[Any], Facts], Iterable[Replication]] = (
        lambda _child, _facts: ()
    )
    csi_profile: Callable[[Child[Any]], ClientProfile] | None = None
    cluster_namespace: Callable[[Raw, Surroundings], str] | None = None
    read_context: Callable[[Raw, Surroundings], Any] | None = None
    check_context: Callable[[Child[Any], CephClusterSpec], Iterator[Finding]] = lambda *_: iter(())
    refers_to: Callable[[Child[Any], str], object] = _field_of_spec
    has_finalizer: bool = True
    finalizer_name: str = ""
    lasting_phase: str = ""
    companions: tuple["Kind", ...] = ()
    namespaced: bool = True

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}"

    @property
    def plural(self) -> str:
        """The plural that messages use, such as CephBlockPools."""
        return f"{self.name}{self.plural_ending}"

    @property
    def resource(self) -> str:
        """The plural that the API server uses, such as cephblockpools."""
        return self.plural.lower()

    def label(self, child: Child[Any]) -> str:
        """Return the kind and the name in Ceph, such as `CephBlockPool/images`."""
        return f"{self.name}/{self.name_in_ceph(child)}"

    def answers_to(self, word: str) -> bool:
        """Return whether the word is a name that kubectl accepts for this kind."""
        return word.lower() in {self.name.lower(), self.resource, *self.short_names}

    @property
    def finalizer(self) -> str:
        """Rook's finalizer for objects of this kind, such as cephblockpool.ceph.rook.io."""
        return self.finalizer_name or f"{self.name.lower()}.{self.group}"

    @property
    def crd(self) -> str:
        """The name of this kind's CustomResourceDefinition."""
        return f"{self.resource}.{self.group}"
