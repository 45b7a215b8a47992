"""What a kind gives to the test of the laws: data, and no steps.

Each kind of resource has a `KindCases` of cases in rows/, and trial.py runs them. The laws are: (1)
what somebody changes in Ceph by hand is noticed and repaired; (2) a refused edit does not affect
clients; (3) undoing it works; (4) what is served is still served after a restart; (5) each
published address is served, also while an edit waits.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from operator import methodcaller
from typing import Any, Protocol, TypeAlias

Document: TypeAlias = dict[str, Any]


class Client(Protocol):
    """Where a client stands: on a host of the cluster, or in the toolbox pod."""

    def sh(self, script: str) -> str:
        """Run a script with `bash -e` and the admin's key. It may write only to /tmp."""

    def address(self, service: str) -> str:
        """Return the address of this Service in Kubernetes, or that of the host."""

    def python(self, program: str) -> str:
        """Run a Python program that can import boto3 and reach each `address`."""

    def credentials(self, name: str, secret: str) -> dict[str, str]:
        """Return the variables of `orchestrator credentials KIND/NAME -o env`.

        In Kubernetes, return the data of the Secret, and of a ConfigMap with the same name.
        """


Action: TypeAlias = str | Callable[[Client], Any]
"""A script for `Client.sh`, whose stripped output is the result, or a function."""


@dataclass(frozen=True, kw_only=True)
class Case:
    """One test case of a kind.

    `only` limits it to "hosts" or "kubernetes". A `short` case is part of CI, on hosts.
    """

    only: str = ""
    short: bool = False


@dataclass(frozen=True, kw_only=True)
class Edit(Case):
    """A good edit, as a merge patch of the spec. `sees` is what the client then sees, if new."""

    spec: Document
    sees: Any = None


@dataclass(frozen=True, kw_only=True)
class InvalidEdit(Case):
    """An edit that is refused with the words `says`.

    `stops` says why nobody can know it without stopping the only daemon. Then the client may
    lose its service until the edit is undone.
    """

    spec: Document
    says: str
    stops: str = ""


@dataclass(frozen=True, kw_only=True)
class ManualChange(Case):
    """Somebody changes or removes a thing in Ceph. The next plan has the words `says`.

    - `loses_data`: the thing comes back new and empty
    - `thorough`: it is read in turns, so only `--thorough` is sure to see it
    """

    do: Action
    says: str
    loses_data: bool = False
    thorough: bool = False


@dataclass(frozen=True, kw_only=True)
class DeferredRestart(Case):
    """A good edit that must restart the daemons of the type `daemon`, while they are suspended.

    `readers` are other objects, which give the address of the edited one to their clients.
    """

    spec: Document
    daemon: str
    readers: Sequence[Document] = ()


MORE_MEMORY = {"limits": {"memory": "7Gi"}, "requests": {"memory": "64Mi"}}
"""A value for `resources` that restarts any daemon."""


@dataclass(frozen=True, kw_only=True)
class KindCases:
    """All cases of one kind.

    - `manifest`: the object. That of a CephCluster is a merge patch of the lab's.
    - `needs`: other objects, in the order of creation. The next row keeps those that it shares.
    - `served_by`: objects that need this one, and without which no client can use it
    - `fill`: stores data in the new object. `empty` removes it, so that the object can go.
    - `use`: what a real client does. Its result is `sees`; an error means that it isn't served.
    - `shape`: what Ceph holds of the object, without ids, keys and times
    - `daemons`: the types that serve it: mon, mgr, osd, mds, rgw, nfs, rbd-mirror, fs-mirror
    - `settle_seconds`: how long a daemon that has started may let its clients wait
    - `lacks`: why there are no "edits", "mistakes", "by_hand" or "daemons"
    - `only`, `short`: as for a case; `short` is about the restart
    """

    manifest: Document
    needs: Sequence[Document] = ()
    served_by: Sequence[Document] = ()
    fill: Action = ""
    empty: Action = ""
    use: Action
    sees: Any
    shape: Action
    daemons: Sequence[str] = ()
    settle_seconds: float = 0
    edits: Mapping[str, Edit] = field(default_factory=dict)
    mistakes: Mapping[str, InvalidEdit] = field(default_factory=dict)
    by_hand: Mapping[str, ManualChange] = field(default_factory=dict)
    held_back: Mapping[str, DeferredRestart] = field(default_factory=dict)
    lacks: Mapping[str, str] = field(default_factory=dict)
    only: str = ""
    short: bool = False

    @property
    def kind(self) -> str:
        return str(self.manifest["kind"])


def make_manifest(kind: str, name: str, /, **spec: Any) -> Document:
    """Return the manifest of a Rook resource with this spec."""
    metadata = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


def kubectl(*arguments: str) -> Action:
    """Return an action that calls `client.kubectl`, which only the Kubernetes platform has."""
    return methodcaller("kubectl", *arguments)


def delete_objects(*objects: str) -> ManualChange:
    """Return the case in which somebody deletes objects that the operator has made."""
    return ManualChange(do=kubectl("delete", *objects), says="", only="kubernetes")


def kind_and_name(manifest: Document) -> str:
    return f"{manifest['kind']}/{manifest['metadata']['name']}"


def merge_patched(value: Any, patch: Any) -> Any:
    """Apply a JSON merge patch (RFC 7386): None removes a field, and a list replaces a list."""
    if not isinstance(patch, dict):
        return patch
    before = value if isinstance(value, dict) else {}
    after = before | {name: merge_patched(before.get(name), part) for name, part in patch.items()}
    return {name: part for name, part in after.items() if part is not None}
