"""Adds data from cephadm's specs, such as placements, to the manifests of a running cluster."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from pydantic import ValidationError

from orchestrator.adoption.cephadm import specs
from orchestrator.adoption.documents import Document, Fields, without_empty
from orchestrator.model.daemons.containers import Cephadm
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.handover import from_cephadm

_DAEMON_FIELD_BY_KIND = {"CephFilesystem": "metadataServer", "CephObjectStore": "gateway"}
_MANAGED_TYPES = frozenset({"mon", "mgr", "mds", "rgw", "crash"})
_CONTAINER_SETTINGS = ("custom_configs", "extra_container_args", "extra_entrypoint_args")
_READ_FROM_DAEMONS = ("rgw_", "config")
"""Prefixes of settings that are not lost, because the adoption reads them from the daemons."""


def hosts(facts: Facts, cephadm: Cephadm) -> dict[str, Fields]:
    """Return the inventory's variables for each of cephadm's hosts."""
    variables = {}
    for name, host in cephadm.hosts.items():
        inventory_host = from_cephadm.find_host(name, facts)
        spec = specs.Host(hostname=name, addr=host.address, labels=host.labels)
        variables[str(inventory_host.name) if inventory_host else name] = spec.variables()
    return variables


def with_placements(document: Document, facts: Facts, cephadm: Cephadm) -> Document:
    """Return the manifest with the placements of cephadm's specs."""
    if document.kind == "CephCluster":
        placements = {kind: _placement({kind}, facts, cephadm) for kind in ("mon", "mgr")}
        placement_field = without_empty(placement=without_empty(**placements))
        return replace(document, spec={**document.spec, **placement_field})
    if not (key := _DAEMON_FIELD_BY_KIND.get(document.kind)):
        return document
    services: set[str] = set()
    for host in facts.hosts.values():
        for daemon_name, service in host.containers.services.items():
            if daemon_name in document.daemons:
                services.add(service)
    daemon_spec = {
        **document.spec[key],
        **without_empty(placement=_placement(services, facts, cephadm)),
    }
    return replace(document, spec={**document.spec, key: daemon_spec})


def _placement(services: Collection[str], facts: Facts, cephadm: Cephadm) -> Fields:
    """Return a placement for the hosts that the specs select or that already run the daemons.

    It uses the spec's label if that selects exactly these hosts, and else lists the hosts. It is
    empty if a spec is missing, is invalid, or does not restrict the hosts.
    """
    cephadm_hosts = [
        specs.Host(hostname=name, labels=host.labels) for name, host in cephadm.hosts.items()
    ]
    try:
        placements = [
            specs.Placement.model_validate(cephadm.services[name].placement) for name in services
        ]
    except (KeyError, ValidationError):
        return {}
    if not placements or not all(placement.restricts_hosts for placement in placements):
        return {}
    chosen = (
        from_cephadm.find_host(name, facts)
        for placement in placements
        for name in placement.select_hosts(cephadm_hosts)
    )
    selected_hosts = {str(host.name) for host in chosen if host}
    hosts_with_daemons = {
        str(host.name)
        for host in facts.hosts.values()
        if any(service in services for service in host.containers.services.values())
    }
    label = placements[0].label
    labelled = {host.name for host in facts.hosts.values() if label in host.labels}
    if hosts_with_daemons <= selected_hosts and selected_hosts == labelled:
        return specs.affinity({"key": label, "operator": "Exists"})
    return specs.on_hosts(sorted(selected_hosts | hosts_with_daemons))


def notes(cluster: Cluster, cephadm: Cephadm) -> Iterator[str]:
    """Yield notes on the cephadm features that the manifests do not cover."""
    for name, service in sorted(cephadm.services.items()):
        kind = name.partition(".")[0]
        if kind == "osd":
            yield f"{name}: no new disk becomes an OSD by itself; add it to `spec.storage`"
        elif kind not in _MANAGED_TYPES:
            yield f"{name}: keeps running, and is neither moved, reconfigured nor upgraded"
        is_in_manifests = kind in _MANAGED_TYPES
        lost_settings = (
            setting
            for setting in service.settings
            if setting in _CONTAINER_SETTINGS
            or (is_in_manifests and not setting.startswith(_READ_FROM_DAEMONS))
        )
        if names := ", ".join(lost_settings):
            yield f"{name}: its daemons keep {names}, and new ones do not get that"
    for name, host in cephadm.hosts.items():
        labels = [label for label in host.labels if label != "_admin"]
        # `untranslated` lists the labels that the inventory cannot express.
        if names := ", ".join(specs.Host(hostname=name, labels=labels).untranslated()):
            yield f"{name}: the inventory cannot have the label {names}"
    if admins := ", ".join(name for name, host in cephadm.hosts.items() if "_admin" in host.labels):
        yield f"{admins}: the admin's keyring stays; the label _admin gives it to no further host"
    if any(
        (entry.name, entry.value) == ("osd_memory_target_autotune", "true")
        for entry in cluster.config
    ):
        yield "`osd_memory_target` stays as cephadm has tuned it; see `spec.resources`"
    yield "keyrings that cephadm has copied to hosts, and its tuned profiles, reach no new host"
    yield "cephadm's SSH key stays authorized, for `orchestrator release`"
