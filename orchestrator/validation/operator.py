"""Finds what the Kubernetes API server or the operator would reject before planning starts."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orchestrator.ansible.inventories import host_labels
from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model import operator_settings
from orchestrator.model.formats.raw import texts_at
from orchestrator.model.manifest import (
    Platform,
    SpecError,
    children,
    choice,
    documents,
    parse_files,
)
from orchestrator.model.manifest.documents import Document
from orchestrator.model.manifest.mistakes.problems import Finding, Path, Problem
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephCluster
from orchestrator.planning.upgrades.image_versions import tag_error
from orchestrator.shared.kube_names import LABEL_LIMIT

SETTINGS_CONFIG_MAP = "rook-ceph-operator-config"
_METADATA_MAPS = ("annotations", "labels")
_INT64_LIMIT = 2**63
_ANNOTATION_BYTES = 256 * 1024
_LABEL_FORM = "up to 63 letters, digits, '-', '_' and '.', with a letter or a digit at both ends"


@dataclass(frozen=True, slots=True, kw_only=True)
class Admission:
    """The result of `admit`.

    `problems` are errors in the objects. `reasons` say why the operator would ignore the cluster.
    `default_settings_errors` are errors under the operator's default settings, reported if the
    files lack its ConfigMap.
    """

    problems: tuple[Problem, ...]
    reasons: tuple[Reason, ...]
    default_settings_errors: tuple[Problem, ...]


def admit(files: Mapping[str, str], overriding: Collection[str], cluster: CephCluster) -> Admission:
    """Check files that the parser has accepted.

    `files` maps file names to their text. The files in `overriding` change objects of the others.
    `cluster` is the CephCluster that the user selected.
    """
    all_documents = documents.read(files)[0]
    objects, _ = choice.apply_overrides(all_documents, overriding)
    settings = _settings(objects)
    forbidden: tuple[Problem, ...] = ()
    try:
        parse_files(
            files,
            source=str(cluster.key),
            overriding=overriding,
            name=str(cluster.key),
            platform=Platform.KUBERNETES,
            kinds=CHILDREN,
            settings=settings or OperatorSettings(),
        )
    except SpecError as error:
        forbidden = error.problems
    default_problems = (
        replace(problem, message=f"{problem.message} by default") for problem in forbidden
    )
    return Admission(
        problems=(*_server_problems(objects), *(forbidden if settings else ())),
        reasons=tuple(_blockers(cluster, objects)),
        default_settings_errors=() if settings else tuple(default_problems),
    )


def _settings(objects: Sequence[Document]) -> OperatorSettings | None:
    """Return the settings in the operator's ConfigMap, or None if the files do not have it."""
    config_maps = [
        doc for doc in objects if (doc.kind, doc.key.name) == ("ConfigMap", SETTINGS_CONFIG_MAP)
    ]
    return operator_settings.read(texts_at(config_maps[-1].raw, "data")) if config_maps else None


def _server_problems(objects: Sequence[Document]) -> Iterator[Problem]:
    """Yield what our parser accepts but the API server rejects, in our objects or their pods."""
    for document in objects:
        if not children.kind_of(document, KINDS):
            continue  # not one of our kinds
        sections = {key: document.raw.get(key) for key in ("metadata", "spec")}
        # `place.problems` adds the file and the line to each finding.
        yield from document.place.problems(list(_findings(sections, path=())))
        if document.is_cluster and len(name := document.key.name) > LABEL_LIMIT:
            why = "is too long for the labels of its pods"
            remedy = f"use up to {LABEL_LIMIT} characters"
            yield from document.place.problems([Finding(("metadata", "name"), why, remedy, name)])


def _findings(value: object, path: Path) -> Iterator[Finding]:
    """Yield the invalid labels, annotations and integers in `value`, at any depth."""
    if isinstance(value, Mapping):
        # In a CephCluster, labels and annotations are nested under the daemon type.
        for noun in _METADATA_MAPS:
            if path[-1:] == (noun,) or path[:-1] == ("spec", noun):
                texts = {key: text for key, text in value.items() if isinstance(text, str)}
                yield from _check_labels_or_annotations(noun, texts, path)
        for key, inner in value.items():
            yield from _findings(inner, (*path, key))
    elif isinstance(value, tuple):
        for index, inner in enumerate(value):
            yield from _findings(inner, (*path, index))
    elif isinstance(value, int) and not -_INT64_LIMIT <= value < _INT64_LIMIT:
        yield Finding(path, "is too large for Kubernetes", "write a smaller number", value)


def _check_labels_or_annotations(
    noun: str, entries: Mapping[str, str], path: Path
) -> Iterator[Finding]:
    are_labels = noun == "labels"
    for key, value in entries.items():
        if not host_labels.KEY.fullmatch(key if are_labels else key.lower()):
            remedy = f"write {_LABEL_FORM}; a DNS name and a slash may come first"
            yield Finding((*path, key), f"is no key of Kubernetes' {noun}", remedy)
        elif are_labels and not host_labels.VALUE.fullmatch(value):
            yield Finding((*path, key), "is no value of a label", f"write {_LABEL_FORM}", value)
    size = sum(len(f"{key}{value}".encode()) for key, value in entries.items())
    if size > _ANNOTATION_BYTES and not are_labels:
        yield Finding(path, "are larger than 256 KiB", "shorten them")


def _blockers(cluster: CephCluster, objects: Sequence[Document]) -> Iterator[Reason]:
    """Yield why the operator would do nothing for this CephCluster."""
    other_clusters = (doc.key for doc in objects if doc.is_cluster and doc.key != cluster.key)
    in_same_namespace = [
        key.name for key in other_clusters if key.namespace == cluster.key.namespace
    ]
    if in_same_namespace:
        yield choice.several_clusters_reason(in_same_namespace)
    if cluster.spec.external.enable:
        return
    version = cluster.spec.ceph_version
    if why := tag_error(version.image, allow_unsupported=version.allow_unsupported):
        yield Reason(code="ImageUnusable", message=why)
