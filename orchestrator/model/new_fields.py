"""Holds back the fields that destroy data, and that had no effect before release 0.4.0.

A manifest may have had such a field for years. A newer orchestrator must not wipe a disk just
because it now understands the field. So a field acts only if this release or a later one has
created the cluster, or has seen the manifest without the field, or if an annotation confirms it.
The mons store these fields, so that all workstations agree and the annotation may go again.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.model.stored_requests import StoredRequests

ANNOTATION = "ceph-orchestrator/act-on"
WIPE = "cleanupPolicy.wipeDevicesFromOtherClusters"
MIGRATION = "storage.migration"
STORE = "storage.store"
FIELDS = (WIPE, MIGRATION, STORE)


def set_in(spec: CephClusterSpec) -> frozenset[str]:
    """Return those of `FIELDS` that the spec turns on."""
    values = {
        WIPE: spec.cleanup_policy.wipe_devices_from_other_clusters,
        MIGRATION: spec.storage.migration.confirmation,
        STORE: spec.storage.store.update_store,
    }
    return frozenset(field for field, value in values.items() if value)


def unconfirmed(cluster: CephCluster, facts: Facts, *, is_new_cluster: bool) -> frozenset[str]:
    """Return the fields that the manifest sets, but that must not act yet."""
    if is_new_cluster or facts.cluster is None:  # without mons, only a creation can be planned
        return frozenset()
    stored = facts.requests.confirmed_fields or ()
    return set_in(cluster.spec) - {*stored, *_in_annotation(cluster.annotations)}


def record(cluster: CephCluster, facts: Facts, *, is_new_cluster: bool) -> dict[str, object]:
    """Return the entry for the mons' store by its key, or {} if the stored one is complete."""
    stored = set(facts.requests.confirmed_fields or ())
    waiting = unconfirmed(cluster, facts, is_new_cluster=is_new_cluster)
    confirmed = stored | (set(FIELDS) - waiting)  # a field that is unset now may act later
    key = StoredRequests.confirmed_fields.key
    return {} if confirmed == stored else {key: {"fields": sorted(confirmed)}}


def waiting_reason(field: str, effect: str) -> Reason:
    """Return the blocker that asks for the confirmation. `effect` is what the field would do."""
    text = (
        f"spec.{field} had no effect before release 0.4.0, and would now {effect}. To confirm "
        f"that, add {field} to the annotation {ANNOTATION}; otherwise remove the field"
    )
    return Reason(code="FieldNotConfirmed", message=text)


def mistakes(annotations: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield the annotation's name, what is wrong, and the remedy."""
    if unknown := _in_annotation(annotations) - set(FIELDS):
        yield ANNOTATION, f"cannot confirm {min(unknown)}", f"use {', '.join(FIELDS)}"


def _in_annotation(annotations: Mapping[str, str]) -> set[str]:
    names = annotations.get(ANNOTATION, "").replace(",", " ").split()
    return {name.removeprefix("spec.") for name in names}
