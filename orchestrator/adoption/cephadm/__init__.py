"""Translates cephadm's specs into an inventory and manifests. It looks at no cluster."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

import yaml

from orchestrator.adoption import documents
from orchestrator.adoption.cephadm import drive_groups, specs
from orchestrator.adoption.cephadm.specs import Host, Service
from orchestrator.adoption.documents import Document, Fields, without_empty
from orchestrator.model import addon_requests
from orchestrator.model.manifest import SpecError

_COUNTS = {"mon": 5, "mgr": 2, "mds": 2, "rgw": 2, "rbd-mirror": 2}
"""Those of cephadm for a service without a placement. Others get one daemon."""
_ALWAYS = (
    "Specs have no pools, users, exports, active MDS or release. Pools got three copies here.",
    "Labels and patterns became lists of hosts, so add a new host to these lists too.",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Translation:
    inventory: str
    manifests: str
    notes: str


def translate(files: Mapping[str, str], name: str) -> Translation:
    hosts, services = specs.read(files)
    draft = _Draft(hosts)
    draft.notes += (
        f"{one.name}: left out, as it is unmanaged" for one in services if one.unmanaged
    )
    managed = [one for one in services if not one.unmanaged]
    usual = [Service(service_type=kind) for kind in ("mon", "mgr")]
    # An ingress follows the service that it stands before.
    for service in (*usual, *sorted(managed, key=lambda one: one.service_type == "ingress")):
        draft.add(service)
    nodes, refused = drive_groups.nodes(
        [one for one in managed if one.service_type == "osd"], hosts
    )
    spec = without_empty(
        dataDirHostPath="/var/lib/rook", **draft.spec, storage=without_empty(nodes=nodes)
    )
    main = Document(kind="CephCluster", name=name, spec=spec, annotations=draft.annotations)
    every = (main, *draft.resources.values())
    inventory = {"all": {"hosts": {host.hostname: draft.variables(host) for host in hosts}}}
    notes = "".join(f"- {note}\n" for note in (*_mistakes(every), *refused, *draft.notes, *_ALWAYS))
    return Translation(
        inventory=yaml.safe_dump(inventory, sort_keys=False),
        manifests=documents.as_yaml(*every),
        notes=f"# What the manifests do not say\n\n{notes}",
    )


def _mistakes(every: Sequence[Document]) -> list[str]:
    try:
        documents.parse(*every)
    except SpecError as error:
        return [
            f"Correct line {one.line} first: {one.path} {one.message}" for one in error.problems
        ]
    return []


def _pool() -> Fields:
    return {"replicated": {"size": 3}}


@dataclass
class _Draft:
    hosts: Sequence[Host]
    spec: Fields = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)
    resources: dict[str, Document] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)

    def variables(self, host: Host) -> Fields:
        self._lose(host.hostname, host.untranslated())
        return host.variables()

    def add(self, service: Service) -> None:
        kind, placement, rest = service.service_type, service.placement, service.settings()
        hosts = placement.among(self.hosts)
        if unknown := [name for name in placement.named if name not in hosts]:
            self.notes.append(f"{service.name}: {', '.join(unknown)} is not among the usable hosts")
        if not hosts:
            self.notes.append(f"{service.name}: left out, as no host fits its placement")
        if not hosts or kind == "osd":
            return
        count = placement.count or (len(hosts) if placement.selects else _COUNTS.get(kind, 1))
        if (count > len(hosts) and placement.count) or placement.count_per_host > 1:
            self.notes.append(f"{service.name}: a host gets at most one daemon")
        count, where = min(count, len(hosts)), self._affinity(hosts)
        if resource := _resource(service, count, where, rest):
            self.resources[service.name] = resource
        elif not self._add_to_others(kind, hosts[:count], where, rest):
            self.notes.append(f"{service.name}: left out, as nothing here stands for it")
            return
        self._lose(service.name, list(rest))

    def _add_to_others(self, kind: str, hosts: Sequence[str], where: Fields, rest: Fields) -> bool:
        if kind in {"mon", "mgr"}:
            self.spec[kind] = {"count": len(hosts)}
            self.spec["placement"] = without_empty(
                **{**self.spec.get("placement", {}), kind: where}
            )
        elif kind == "prometheus":
            self.annotations[addon_requests.PROMETHEUS_HOSTS] = ", ".join(hosts)
        elif kind in {"node-exporter", "ceph-exporter"}:
            self.annotations[addon_requests.HOST_METRICS] = "true"
        elif kind == "alertmanager":
            self.notes.append("alertmanager: it runs on the hosts of Prometheus")
        elif kind == "ingress":
            return self._add_address(rest)
        else:
            return kind == "crash"
        return True

    def _add_address(self, rest: Fields) -> bool:
        name = str(rest.pop("backend_service", ""))
        if (
            name not in self.resources
            or not name.startswith(("rgw.", "nfs."))
            or "virtual_ip" not in rest
        ):
            return False
        backend, wishes = (
            self.resources[name],
            {addon_requests.ADDRESS: str(rest.pop("virtual_ip"))},
        )
        if "frontend_port" in rest and name.startswith("nfs."):
            backend.spec["server"]["port"] = rest.pop("frontend_port")
        elif "frontend_port" in rest and not rest.keys() & {"ssl", "ssl_cert"}:
            wishes[addon_requests.PORT] = str(rest.pop("frontend_port"))
        self.resources[name] = replace(backend, annotations=wishes)
        return True

    def _affinity(self, hosts: Sequence[str]) -> Fields:
        return {} if len(hosts) == len(self.hosts) else specs.on_hosts(hosts)

    def _lose(self, owner: str, names: Sequence[str]) -> None:
        """Only names, because values may be keys and passwords."""
        if names:
            self.notes.append(f"{owner}: not translated: {', '.join(names)}")


def _resource(service: Service, count: int, where: Fields, rest: Fields) -> Document | None:
    name, placed = service.service_id or service.service_type, without_empty(placement=where)
    spec: Fields
    match service.service_type:
        case "mds":
            kind, server = "CephFilesystem", {"activeCount": 1, **placed}
            spec = {
                "metadataPool": _pool(),
                "dataPools": [_pool()],
                "metadataServer": server,
                "preserveFilesystemOnDelete": True,
            }
        case "rgw":
            kind, gateway = "CephObjectStore", {**_ports(name, rest), "instances": count, **placed}
            spec = {
                "metadataPool": _pool(),
                "dataPool": _pool(),
                "gateway": gateway,
                "preservePoolsOnDelete": True,
            }
        case "nfs":
            kind, spec = (
                "CephNFS",
                {"server": without_empty(active=count, port=rest.pop("port", 0), **placed)},
            )
        case "rbd-mirror":
            kind, spec = "CephRBDMirror", {"count": count, **placed}
        case "cephfs-mirror":
            kind, spec = "CephFilesystemMirror", placed
        case _:
            return None
    return Document(kind=kind, name=name, spec=spec)


def _ports(store: str, rest: Fields) -> Fields:
    """A gateway with only HTTPS gets no plain port unasked."""
    if rest.pop("ssl", False):
        return {
            "securePort": rest.pop("rgw_frontend_port", 443),
            "sslCertificateRef": f"{store}-certificate",
        }
    return {"port": rest.pop("rgw_frontend_port", 80)}
