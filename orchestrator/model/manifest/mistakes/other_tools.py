"""Recognises what was written for cephadm, Helm or Kustomize, and says what to give instead."""

from collections.abc import Iterator, Mapping
from pathlib import PurePath

from orchestrator.model.manifest.documents import Document
from orchestrator.model.manifest.mistakes.problems import Path, Problem
from orchestrator.model.spec import KIND

KUSTOMIZE = "give the output of `kustomize build`"

_EQUIVALENTS: Mapping[str, str] = {
    "ceph-exporter": f"spec.monitoring of the {KIND}",
    "cephfs-mirror": "a CephFilesystemMirror",
    "crash": f"spec.crashCollector of the {KIND}",
    "host": "a host of the inventory (-i)",
    "mds": "a CephFilesystem",
    "mgr": f"spec.mgr of the {KIND}",
    "mon": f"spec.mon of the {KIND}",
    "nfs": "a CephNFS",
    "nvmeof": "a CephNVMeOFGateway",
    "osd": f"spec.storage of the {KIND} (docs/osds.md)",
    "rbd-mirror": "a CephRBDMirror",
    "rgw": "a CephObjectStore",
}
"""The equivalent in our manifests for each cephadm `service_type`."""
_CHART_KEYS = (
    "cephClusterSpec",
    "cephBlockPools",
    "cephECBlockPools",
    "cephFileSystems",
    "cephObjectStores",
)
"""Keys that identify a values file of Rook's cluster chart."""
_KUSTOMIZE_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")


def cephadm_service(document: Document) -> str:
    """Return the `service_type` of a service spec of cephadm, and "" for any other document."""
    return "" if document.kind else str(document.raw.get("service_type", ""))


def cephadm_spec(document: Document) -> Problem | None:
    service = cephadm_service(document)
    if not service:
        return None
    equivalent = _EQUIVALENTS.get(service)
    remedy = (
        f"write it as {equivalent}"
        if equivalent
        else "remove it: this service has no counterpart here"
    )
    message = "this is a service spec of cephadm, which only `adopt -f` reads"
    return document.field_problem("service_type", message, remedy)


def chart_values(document: Document) -> Problem | None:
    """Recognise the values of Rook's cluster chart, also inside an object such as a HelmRelease.

    Only Helm can turn these values into objects, because the chart adds defaults, including pools.
    """
    path = next(_values_paths(document.raw, ()), None)
    if path is None:
        return None
    message = f"these are values of the chart rook-ceph-cluster, not a {KIND}"
    return document.problem(message, "give the output of `helm template`", path)


def _values_paths(value: object, path: Path) -> Iterator[Path]:
    """Yield the path of each key of the chart, even if it is inside a string."""
    match value:
        case Mapping():
            yield from ((*path, key) for key in _CHART_KEYS if key in value)
            for key, inner in value.items():
                yield from _values_paths(inner, (*path, str(key)))
        case tuple():
            for index, inner in enumerate(value):
                yield from _values_paths(inner, (*path, index))
        case str() if any(f"{key}:" in value for key in _CHART_KEYS):
            yield path


def is_kustomization(document: Document) -> bool:
    """Return whether this is the file of Kustomize, which needs neither kind nor apiVersion."""
    if PurePath(document.source).name in _KUSTOMIZE_FILES:
        return document.group in {"", "kustomize.config.k8s.io"}
    return not document.kind and isinstance(document.raw.get("resources"), tuple)


def kustomization(document: Document) -> Problem | None:
    if not is_kustomization(document):
        return None
    return document.problem("this is a kustomization, which is not applied", KUSTOMIZE)
