"""Builds NOTES.md: the parts of an adopted cluster that its manifests do not cover."""

from collections.abc import Collection, Iterator, Sequence

from orchestrator.adoption import ceph_ansible, cluster_spec
from orchestrator.adoption.cephadm import running
from orchestrator.adoption.documents import Document
from orchestrator.model.daemons import roster
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.crush.crush_names import DECIDING
from orchestrator.planning.handover import file_options
from orchestrator.shared.wording import join_limited, pluralize


def as_markdown(
    facts: Facts,
    cluster: Cluster,
    documents: Sequence[Document],
    left_out: Sequence[str],
    variables: Collection[str],
) -> str:
    """Return the text of NOTES.md for an adopted cluster.

    - `documents`: the generated manifests. The first one must be the CephCluster.
    - `left_out`: one note for each resource that got no manifest, with the reason
    - `variables`: the names of the ceph-ansible variables that the notes should comment on
    """
    sections = {
        "Not managed": [*left_out, *_unmanaged(facts, documents)],
        "CRUSH map and disks": [*_crush(facts, cluster), *_disks(facts)],
        "Options": list(_options(facts, cluster, documents[0])),
        "cephadm": list(running.notes(cluster, cluster.cephadm)) if cluster.cephadm else [],
        "Variables of ceph-ansible": list(ceph_ansible.notes(variables)),
    }
    lines = [f"# What the manifests of {cluster.fsid} do not say", "", "All of it stays as it is."]
    for title, notes in sections.items():
        if notes:
            lines += ["", f"## {title}", "", *(f"- {note}" for note in notes)]
    return "\n".join(lines) + "\n"


def _unmanaged(facts: Facts, documents: Sequence[Document]) -> Iterator[str]:
    """Yield the daemons, units and other things that no manifest describes."""
    described = {name for document in documents for name in document.daemons}
    types = {"CephFilesystem": "mds", "CephObjectStore": "rgw"}
    services = {f"{types.get(document.kind)}.{document.name}" for document in documents}
    described |= {row.name for row in roster.rows(facts) if row.service in services}
    for host in facts.hosts.values():
        others = (
            daemon.name for daemon in host.daemons if not daemon.type.traits.belongs_to_cluster
        )
        if names := [
            *(name for name in others if name not in described),
            *host.adoption.other_units,
            *host.containers.unmanaged_names,
        ]:
            yield f"{host.name}: {', '.join(names)}"
        if host.conf.present and not host.daemons:
            yield f"{host.name}: ceph.conf; update its mon_host yourself when mons move"
    for document in documents:
        if document.kind == "CephObjectStore":
            yield f"object store {document.name}: realm, zone, and the present S3 users"


def _crush(facts: Facts, cluster: Cluster) -> Iterator[str]:
    buckets_by_location: dict[str, list[str]] = {}
    for bucket, parents in cluster.crush_hosts.items():
        if any(level != "root" for level in parents):
            location = " ".join(f"{level}={name}" for level, name in parents.items())
            buckets_by_location.setdefault(location, []).append(bucket)
    for location, buckets in buckets_by_location.items():
        yield f"{join_limited(buckets)}: in {location}; a new host gets there by `ceph_labels`"
    for name in sorted(DECIDING):  # the options that decide an OSD's CRUSH location at its start
        hosts = [
            host.name for host in facts.hosts.values() if file_options.values_by_section(host, name)
        ]
        sections = [entry.who for entry in cluster.config if entry.name == name]
        if hosts or sections:
            yield f"`{name}` is set for {join_limited([*hosts, *sections])}"
    yield "weights of OSDs, CRUSH rules, erasure code profiles and numbers of placement groups"


def _disks(facts: Facts) -> Iterator[str]:
    for host in facts.hosts.values():
        if osds := [f"osd.{osd.id}" for osd in host.osds_lvm if osd.db or osd.wal]:
            yield (f"{join_limited(osds)}: names and sizes of the volumes for database and WAL")


def _options(facts: Facts, cluster: Cluster, cluster_manifest: Document) -> Iterator[str]:
    """Yield the Ceph options that the CephCluster manifest does not list, and why."""
    in_manifest = {
        name for options in cluster_manifest.spec.get("cephConfig", {}).values() for name in options
    }
    names_by_reason: dict[str, list[str]] = {}
    for option in file_options.options_in_files(facts):
        if option.name not in in_manifest:
            why = (
                cluster_spec.why_option_stays(option, facts)
                or "`adopt --take-options` would move it"
            )
            names_by_reason.setdefault(why, []).append(option.name)
    yield from (
        f"in ceph.conf ({why}): {', '.join(names)}" for why, names in names_by_reason.items()
    )
    if stored := [entry for entry in cluster.config if entry.name not in in_manifest]:
        yield f"{pluralize(len(stored), 'option')} in the mons: see `ceph config dump`"
