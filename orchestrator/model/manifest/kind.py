"""Defines `Kind`, which holds the schema, rules and planner of one resource kind."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.access import Granting
from orchestrator.model.client_profiles import ClientProfile
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.problems import Finding
from orchestrator.model.manifest.rule import Rule
from orchestrator.model.manifest.support import FieldEffects
from orchestrator.model.manifest.surroundings import Raw, Surroundings
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.base import Section

Planning = Callable[[Objects, Facts], ObjectPlan]
"""A function that plans the work for all resources of one kind, such as CephBlockPool."""

Removing = Callable[[Child[Any], Facts], ObjectPlan]
"""A function that plans what to remove from Ceph after a resource was deleted.

A plan without changes means that nothing is left to remove.
"""

Made = Callable[[Facts], Iterator[Child[Any]]]
"""A function that lists the existing resources that the orchestrator has created.

The function builds this list from the gathered facts.
"""

Reported = Callable[[Child[Any], Facts], Mapping[str, Any]]
"""A function that returns the status fields that only one resource kind has."""


def _field_of_spec(child: Child[Any], name: str) -> object:
    return child.spec.model_dump(by_alias=True)[name]


@dataclass(frozen=True, slots=True, kw_only=True)
class Column:
    """A column of `kubectl get`. A wide column is only shown with `-o wide`."""

    name: str
    type: str
    path: str
    description: str = ""
    wide: bool = False


PHASE = Column(name="Phase", type="string", path=".status.phase")
AGE = Column(name="Age", type="date", path=".metadata.creationTimestamp")

RECONCILE_PHASES: Mapping[str, str] = {"Progressing": "Reconciling", "Failure": "ReconcileFailed"}
"""The phase names that Rook uses for most resource kinds related to object stores."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Kind:
    """A resource kind, such as CephBlockPool. "Objects" below are the resources of this kind.

    - `spec`: the model that parses the spec; without it, the kind is not supported
    - `opened`, `opened_status`: paths below spec and status where the API server keeps unknown
      fields
    - `effects`: the fields that have an effect; a warning names all others that are set
    - `needs_spec`: False if an object may come without a `spec`
    - `immutable`: top-level string fields of the spec; the operator refuses changes to them
    - `phases`: this kind's own names for values of `status.phase`
    - `first_status`: default status fields, which are added when an object is ready
    - `fits`: compares the spec of an object with the spec of its CephCluster
    - `plan`: plans what the objects need; without it, they are read and checked, but have no effect
    - `access`: how an application reaches an object, for `orchestrator credentials`
    - `peer_access`: the same for `--peer-token`: how another cluster mirrors an object
    - `secrets`: the Secrets in the cluster's namespace whose values the roles need for an object
    - `polled`: status fields that need newly gathered facts; their changes cause no Event
    - `poll_seconds`: how often the operator refreshes these fields; None means never
    - `remove`: plans what must be removed from Ceph when an object is deleted; without it, nothing
      is removed, and objects get no finalizer
    - `made`: lists objects that we created; on hosts, only these can be deleted
    - `called`: the name of an object in Ceph; if several objects share this name, only deleting the
      last object removes anything from Ceph
    - `needed_by`: the kinds that depend on this kind, each with the referring field or section
    - `contents`: the prefix of a condition type; `Pool` gives `PoolDeletionIsBlocked`, which says
      that data prevents the deletion
    - `replicas`: the field that `kubectl scale` changes, such as `.spec.gateway.instances`
    - `reported`: returns the status fields that are specific to this kind
    - `is_external`: whether an object only points to a service in an external cluster
    - `profile`: how CSI drivers reach an object; its clusterID is written into `status.info`
    - `cluster_namespace`: lets objects be in any namespace, and tells the namespace of an object's
      CephCluster; it returns "" if the object does not say that
    - `context`: reads from other objects what the planner needs; the result is `Child.context`
    - `check_context`: finds the mistakes that only this context shows
    - `refers_to`: returns the name that an object refers to, for a field in another kind's
      `needed_by`
    - `has_finalizer`: False if Kubernetes alone removes what belongs to an object; `remove` is then
      only for hosts
    - `finalizer_name`: the finalizer, if its name is not the usual one
    - `lasting_phase`: an object keeps this phase until it is deleted, also after a failure
    - `companions`: kinds that only the operator writes, for objects of this kind
    - `namespaced`: False if objects have no namespace; only for a companion
    """

    name: str
    plural_ending: str = "s"
    group: str = "ceph.rook.io"
    version: str = "v1"
    blocks_deletion: bool = True
    short_names: tuple[str, ...] = ()
    about: str = ""
    spec: type[Section] | None = None
    status: type[Section] | None = None
    columns: tuple[Column, ...] = ()
    opened: frozenset[str] = frozenset()
    opened_status: frozenset[str] = frozenset({""})
    refusals: tuple[Rule[Any], ...] = ()
    warnings: tuple[Rule[Any], ...] = ()
    effects: FieldEffects = field(default_factory=FieldEffects)
    needs_spec: bool = True
    immutable: tuple[str, ...] = ()
    phases: Mapping[str, str] = field(default_factory=dict)
    first_status: Mapping[str, Any] = field(default_factory=dict)
    fits: Callable[[Any, CephClusterSpec], Iterator[Finding]] = lambda _spec, _cluster: iter(())
    plan: Planning | None = None
    access: Granting | None = None
    peer_access: Granting | None = None
    secrets: Callable[[Child[Any]], tuple[str, ...]] = lambda _child: ()
    polled: tuple[str, ...] = ()
    poll_seconds: Callable[[Child[Any]], float | None] = lambda _child: None
    remove: Removing | None = None
    made: Made | None = None
    called: Callable[[Child[Any]], str] = lambda child: child.key.name
    needed_by: Mapping[str, str] = field(default_factory=dict)
    contents: str = ""
    replicas: str = ""
    is_external: Callable[[Any], bool] = lambda _spec: False
    reported: Reported = lambda _child, _facts: {}
    profile: Callable[[Child[Any]], ClientProfile] | None = None
    cluster_namespace: Callable[[Raw, Surroundings], str] | None = None
    context: Callable[[Raw, Surroundings], Any] | None = None
    check_context: Callable[[Child[Any]], Iterator[Finding]] = lambda _child: iter(())
    refers_to: Callable[[Child[Any], str], object] = _field_of_spec
    has_finalizer: bool = True
    finalizer_name: str = ""
    lasting_phase: str = ""
    companions: tuple["Kind", ...] = ()
    namespaced: bool = True

    @property
    def is_kept_in_kubernetes(self) -> bool:
        """Whether the operator acts on objects of this kind and writes their status."""
        return self.plan is not None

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
