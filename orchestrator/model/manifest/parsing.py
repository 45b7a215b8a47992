"""Parses a CephCluster from YAML text or from a Kubernetes object.

Each manifest is parsed only once.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from orchestrator.model import names
from orchestrator.model.manifest import (
    children,
    choice,
    documents,
    frame,
    metadata,
    support,
    validation,
)
from orchestrator.model.manifest.checks import limits, override, rule, rules
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.mistakes import effects, misplaced, unread
from orchestrator.model.manifest.mistakes.place import Place
from orchestrator.model.manifest.mistakes.problems import (
    Finding,
    Path,
    Problem,
    SpecError,
    sort_by_position,
)
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.manifest.text import nodes, texts
from orchestrator.model.objects import Children
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.platform import Platform
from orchestrator.model.spec import API_VERSION, KIND, CephCluster, CephClusterSpec

_UNRESTRICTED_SETTINGS = OperatorSettings(claim_config=None)
"""Operator settings that allow all options in bucket claims. Used for manifests in a file.

A file has no operator settings of its own. Its author is the cluster's admin, so there is no
reason to restrict the options.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Manifest:
    """A valid manifest: the CephCluster, its pools and other resources, and any warnings."""

    cluster: CephCluster
    children: Children = ()
    warnings: tuple[Problem, ...] = ()


def parse_manifest(
    text: str,
    *,
    source: str,
    name: str = "",
    platform: Platform = Platform.HOSTS,
    kinds: Collection[Kind] = (),
) -> Manifest:
    """Parse a manifest that is one text. `source` is its name; see `parse_files` for the rest."""
    return parse_files({source: text}, source=source, name=name, platform=platform, kinds=kinds)


def parse_files(  # noqa: PLR0913 - all but two are optional
    files: Mapping[str, str],
    *,
    source: str,
    overriding: Collection[str] = (),
    name: str = "",
    platform: Platform = Platform.HOSTS,
    kinds: Collection[Kind] = (),
    settings: OperatorSettings = _UNRESTRICTED_SETTINGS,
) -> Manifest:
    """Parse YAML or JSON into a CephCluster and its child resources, such as pools.

    Raises SpecError, which lists every problem.

    - `files`: the text of each file, by the name to show in messages
    - `source`: what messages call all files together
    - `overriding`: the files whose objects may replace those of earlier files
    - `name`: selects one of several clusters, by name or by namespace/name
    - `platform`: where the cluster will run
    - `kinds`: the kinds of child resources to read
    - `settings`: those of the operator that will read the objects
    """
    all_documents, syntax_errors = documents.read(files)
    effective, replacement_warnings = choice.apply_overrides(all_documents, overriding)
    # The module `unread` reports the documents that no parser here will read.
    earlier_errors = (*syntax_errors, *unread.errors(effective, kinds))
    try:
        cluster_document = choice.select_cluster(effective, source=source, name=name)
    except SpecError as error:
        # An earlier error, such as a syntax error, may be why no cluster was found.
        raise SpecError(earlier_errors or error.problems) from None
    reader = _Reader(place=cluster_document.place, platform=platform)
    manifest = reader.read(cluster_document.raw, earlier_errors)

    # Parse the resources, such as pools, that belong to the selected cluster. Through
    # `surroundings` they look up other documents, such as Secrets. `index.used` lists those.
    index = documents.Index(effective)
    namespace = cluster_document.key.namespace
    surroundings = Surroundings(get=index.get, platform=platform, settings=settings)
    resource_documents = []
    for document in effective:
        if kind := children.kind_of(document, kinds):
            target_namespace = children.cluster_namespace(document, kind, surroundings) or namespace
            resource_documents.append((document, kind, target_namespace))
    resources = children.read(
        (
            children.from_document(document, kind, surroundings)
            for document, kind, cluster_namespace in resource_documents
            if cluster_namespace == namespace
        ),
        manifest.cluster,
    )
    if resources.errors:
        raise SpecError(resources.errors)

    unused_warnings = _unused_document_warnings(
        effective,
        cluster_document,
        resources=[(document, target) for document, _, target in resource_documents],
        looked_up=index.used,
    )
    override_warnings = (
        ()
        if platform is Platform.KUBERNETES
        else _override_warnings(effective, cluster_document, manifest.cluster.spec)
    )
    warnings = sort_by_position(
        (
            *replacement_warnings,
            *unused_warnings,
            *override_warnings,
            *resources.warnings,
            *manifest.warnings,
        )
    )
    return replace(manifest, children=resources.children, warnings=warnings)


def _unused_document_warnings(
    all_documents: Collection[documents.Document],
    cluster: documents.Document,
    *,
    resources: Collection[tuple[documents.Document, str]],
    looked_up: Iterable[documents.Document],
) -> Iterable[Problem]:
    """Warn about documents that nothing reads, and about resources that have no CephCluster.

    `resources` pairs each child resource with the namespace in which it expects its cluster.
    """
    used_ids = {id(document) for document in looked_up}
    used_ids |= {id(document) for document, _ in resources}
    yield from unread.warnings(
        document
        for document in all_documents
        if id(document) not in used_ids and not override.is_override_config_map(document, cluster)
    )
    clusters = [document for document in all_documents if document.is_cluster]
    yield from children.wrong_namespace_warnings(resources, clusters, cluster)


def _override_warnings(
    all_documents: Iterable[documents.Document], cluster: documents.Document, spec: CephClusterSpec
) -> Iterable[Problem]:
    for document in all_documents:
        if override.is_override_config_map(document, cluster):
            yield from override.ignored_option_warnings(document, spec)


def parse_object(raw: Mapping[str, object], *, source: str) -> Manifest:
    """Read a CephCluster from the Kubernetes API.

    The rules are the same as for a YAML file, but messages have no line numbers.
    """
    reader = _Reader(place=Place(source=source), platform=Platform.KUBERNETES)
    return reader.read(nodes.without_nulls(raw), earlier=())


@dataclass(frozen=True, slots=True, kw_only=True)
class _Reader:
    """Parses and validates one CephCluster."""

    place: Place  # finds the file and line of a field, and so turns Findings into Problems
    platform: Platform

    def read(self, raw: Mapping[str, object], earlier: Iterable[Problem]) -> Manifest:
        """Return the CephCluster, or raise SpecError with its errors and the `earlier` ones.

        An error in a field that has no effect on this platform is only a warning.
        """
        _, oversized = limits.cut(raw, limits.VALUES_OF_CLUSTER)  # an error for each huge field
        if oversized:
            raise SpecError((*earlier, *self.place.problems(oversized)))
        meta = validation.check(metadata.Metadata, raw.get("metadata", {}), ("metadata",))
        spec = validation.check(CephClusterSpec, raw.get("spec", {}), ("spec",))
        # `frame` checks the top level of the object: apiVersion, kind, metadata and so on.
        unknown = (*frame.find_unknown_fields(raw, KIND, CephClusterSpec), *spec.unknown_fields)
        errors = (
            *frame.check_required_fields(raw, API_VERSION, KIND),
            *frame.check_metadata(meta),
            *_spec_errors(spec, unknown, self.platform),
        )
        relevant = [error for error in errors if effects.matters(error, self.platform)]
        problems = (
            *earlier,
            *self.place.problems(texts.merge_findings(relevant, texts.check_strings(raw, unknown))),
        )
        if problems:
            raise SpecError(problems)
        harmless = [error for error in errors if not effects.matters(error, self.platform)]
        warnings = (*map(effects.add_no_effect_note, harmless), *_warnings(spec, unknown))
        ignored_paths = tuple(warning.path for warning in warnings if warning.ignored)
        return Manifest(
            cluster=_cluster(meta.model, spec.model),
            warnings=(
                *self.place.problems(warnings),
                *self._no_effect_warnings(spec.model, ignored_paths),
            ),
        )

    def _no_effect_warnings(
        self, spec: CephClusterSpec, already_warned: tuple[Path, ...]
    ) -> tuple[Problem, ...]:
        """Return one warning that lists the fields without an effect, if there are any.

        The fields in `already_warned` are left out, together with their subfields.
        """
        unsupported = [("spec", *path) for path in support.unsupported_fields(spec, self.platform)]
        not_yet_warned = [
            path
            for path in unsupported
            if not any(path[: len(warned)] == warned for warned in already_warned)
        ]
        if not not_yet_warned:
            return ()
        paths = tuple(path[1:] for path in not_yet_warned)
        line, column = min(self.place.locate(path) for path in not_yet_warned)
        message = support.no_effect_message(paths)
        return (Problem(source=self.place.source, line=line, column=column, message=message),)


def _spec_errors(
    spec: validation.Checked[CephClusterSpec], unknown_fields: Iterable[Finding], platform: Platform
) -> Iterable[Finding]:
    """Yield the schema's errors, unknown fields that seem to limit OSDs, and the rules' errors."""
    yield from spec.errors
    yield from (finding for finding in unknown_fields if misplaced.seems_to_limit_osds(finding))
    yield from rule.apply(rules.ERROR_RULES[platform], spec.model, spec.errors)


def _warnings(
    spec: validation.Checked[CephClusterSpec], unknown_fields: Iterable[Finding]
) -> Iterable[Finding]:
    """Yield the warnings about a CephCluster's spec, including warnings about unknown fields.

    Some unknown fields look like an attempt to limit which disks are used. These fields get
    no warning here, because other code reports them as errors.
    """
    for finding in unknown_fields:
        if not misplaced.seems_to_limit_osds(finding):
            yield replace(finding, message=f"{finding.message}: ignored", ignored=True)
    yield from rule.apply(rules.WARNINGS, spec.model, refused=())


def _cluster(meta: metadata.Metadata, spec: CephClusterSpec) -> CephCluster:
    namespace = meta.namespace or metadata.DEFAULT_NAMESPACE
    return CephCluster(
        key=names.ClusterKey(namespace, meta.name),
        spec=spec,
        generation=meta.generation,
        deleting=bool(meta.deletion_timestamp),
        annotations=meta.annotations,
        labels=meta.labels,
        uid=meta.uid,
    )
