"""Lets the parser look up other Kubernetes objects while it parses a resource.

For example, the parser reads the StorageClass of an ObjectBucketClaim to find the object store.
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from orchestrator.model.formats.raw import Raw
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.platform import Platform

Lookup = Callable[[str, str, str], Raw | None]
"""A function that finds a Kubernetes object by kind, namespace and name.

The namespace is empty for a cluster-scoped kind.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Surroundings:
    """The context for parsing a resource: other Kubernetes objects and the operator's settings.

    The other objects come from the same file or API server.
    """

    get: Lookup = lambda _kind, _namespace, _name: None
    platform: Platform = Platform.KUBERNETES
    settings: OperatorSettings = field(default_factory=OperatorSettings)
