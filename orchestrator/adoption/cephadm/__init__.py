"""Translates cephadm's specs into an inventory and manifests. It queries no cluster.

In this module, `node_placement` is a Rook `placement`, and `untranslated` is the rest of a
service's spec. Each function pops the settings that it translates from `untranslated`. The settings
that remain are listed in the notes.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

import yaml

from orchestrator.adoption import documents
from orchestrator.adoption.cephadm import drive_groups, specs
from orchestrator.adoption.cephadm.specs import Host, Service
from orchestrator.adoption.documents import Document, Fields, without_empty
from orchestrator.ansible.arguments import unsafe
from orchestrator.model import addon_requests
from orchestrator.model.manifest import SpecError

_DEFAULT_COUNTS = {"mon": 5, "mgr": 2, "mds": 2, "rgw": 2, "rbd-mirror": 2}
"""cephadm's default counts for a service without a placement. Other services get one daemon."""
_MAX_COUNTS = {"mon": 9, "mgr": 5}
"""The highest counts that a manifest allows.

Every cluster needs these two services, so they are translated even if their spec is `unmanaged`.
"""
_SPARE_PORTS = (7480, 7481)
"""Ports for gateways that must leave their own port to haproxy."""
_GENERAL_NOTES = (
    "Specs have no pools, users, exports, active MDS or release. Pools got three replicas here.",
    "Labels and patterns became lists of hosts, so add a new host to these lists too.",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Translation:
    inventory: str
    manifests: str
    notes: str


def translate(files: Mapping[str, str], name: str) -> Translation:
    """Translate the texts of cephadm's spec files. `name` is the name for the CephCluster."""
    hosts, services = specs.read(files)
    draft = _Draft(hosts)
    managed = [
        service
        for service in services
        if not service.unmanaged or service.service_type in _MAX_COUNTS
    ]
    for service in services:
        if service.unmanaged:
            outcome = "it is managed here" if service in managed else "left out, as it is unmanaged"
            draft.notes.append(f"{service.name}: {outcome}")
    # Start with cephadm's defaults for mons and mgrs. A spec for them then replaces the default.
    for kind in ("mon", "mgr"):
        draft.add(Service(service_type=kind))
    # Translate ingress services last, because each one modifies its backend service.
    for service in sorted(managed, key=lambda service: service.service_type == "ingress"):
        draft.add(service)
    nodes, disk_notes = drive_groups.nodes(
        [service for service in managed if service.service_type == "osd"], hosts
    )
    spec = without_empty(
        dataDirHostPath="/var/lib/rook", **draft.spec, storage=without_empty(nodes=nodes)
    )
    cluster_document = Document(
        kind="CephCluster", name=name, spec=spec, annotations=draft.annotations
    )
    all_documents = (cluster_document, *draft.resources.values())
    inventory = {"all": {"hosts": {host.hostname: draft.variables(host) for host in hosts}}}
    notes = "".join(
        f"- {note}\n"
        for note in (*_validation_notes(all_documents), *disk_notes, *draft.notes, *_GENERAL_NOTES)
    )
    return Translation(
        inventory=yaml.safe_dump(unsafe.mark_strings(inventory), sort_keys=False),
        manifests=documents.as_yaml(*all_documents),
        notes=f"# What the manifests do not say\n\n{notes}",
    )


def _validation_notes(all_documents: Sequence[Document]) -> list[str]:
    try:
        documents.parse(*all_documents)
    except SpecError as error:
        return [
            f"Correct line {problem.line} first: {problem.path} {problem.message}"
            for problem in error.problems
        ]
    return []


def _pool() -> Fields:
    return {"replicated": {"size": 3}}


@dataclass
class _Draft:
    """The manifests and notes so far. `spec` and `annotations` belong to the CephCluster."""

    hosts: Sequence[Host]
    spec: Fields = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)
    resources: dict[str, Document] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)

    def variables(self, host: Host) -> Fields:
        """Return the host's inventory variables, and add a note on what they cannot express."""
        self._note_untranslated(host.hostname, host.untranslated())
        return host.variables()

    def add(self, service: Service) -> None:
        """Translate one service into a resource, or into fields of an existing resource.

        For an OSD service this only adds notes on its hosts: `drive_groups` translates its disks.
        """
        kind = service.service_type
        placement = service.placement
        untranslated = service.settings()
        hosts = placement.select_hosts(self.hosts)
        if unknown := [name for name in placement.host_names if name not in hosts]:
            self.notes.append(f"{service.name}: {', '.join(unknown)} is not among the usable hosts")
        if not hosts:
            self.notes.append(f"{service.name}: left out, as no host fits its placement")
        if not hosts or kind == "osd":
            return
        count = self._daemon_count(service, hosts)
        node_placement = self._affinity(hosts)
        if resource := _resource(service, count, node_placement, untranslated):
            self.resources[service.name] = resource
        else:
            is_added = self._add_to_existing_resource(
                kind, hosts[:count], node_placement, untranslated
            )
            if not is_added:
                self.notes.append(f"{service.name}: left out, as nothing here stands for it")
                return
        self._note_untranslated(service.name, list(untranslated))

    def _daemon_count(self, service: Service, hosts: Sequence[str]) -> int:
        """Return how many of the hosts get a daemon. Add a note if the spec asks for more."""
        placement = service.placement
        if placement.count:
            count = placement.count
        elif placement.restricts_hosts:  # it names hosts, a label or a pattern
            count = len(hosts)
        else:
            count = _DEFAULT_COUNTS.get(service.service_type, 1)
        if (count > len(hosts) and placement.count) or placement.count_per_host > 1:
            self.notes.append(f"{service.name}: a host gets at most one daemon")
        if service.service_type == "ingress" and not placement.restricts_hosts:
            return 0  # an ingress without hosts of its own uses those of the gateways
        return min(count, len(hosts))

    def _add_to_existing_resource(
        self, kind: str, hosts: Sequence[str], node_placement: Fields, untranslated: Fields
    ) -> bool:
        """Translate a service that has no resource of its own.

        Return False if that is impossible.
        """
        if kind in _MAX_COUNTS:
            self.spec[kind] = {"count": min(len(hosts), _MAX_COUNTS[kind])}
            if len(hosts) > _MAX_COUNTS[kind]:
                self.notes.append(f"{kind}: {_MAX_COUNTS[kind]} is the most, not {len(hosts)}")
            self.spec["placement"] = without_empty(
                **{**self.spec.get("placement", {}), kind: node_placement}
            )
        elif kind == "prometheus":
            self.annotations[addon_requests.PROMETHEUS_HOSTS] = ", ".join(hosts)
        elif kind in {"node-exporter", "ceph-exporter"}:
            self.annotations[addon_requests.HOST_METRICS] = "true"
        elif kind == "alertmanager":
            self.notes.append("alertmanager: it runs on the hosts of Prometheus")
        elif kind == "ingress":
            return self._add_ingress(untranslated, hosts, node_placement)
        else:
            return kind == "crash"  # the crash collector runs by default
        return True

    def _add_ingress(
        self, untranslated: Fields, hosts: Sequence[str], node_placement: Fields
    ) -> bool:
        """Give the ingress's virtual IP address to its backend, an object store or NFS cluster.

        Return False if there is no such backend.
        """
        name = str(untranslated.pop("backend_service", ""))
        if name not in self.resources or not name.startswith(("rgw.", "nfs.")):
            return False
        if "virtual_ip" not in untranslated:
            self.notes.append(f"{name}: it gets no address; of virtual_ips_list, choose one")
            return True
        backend = self.resources[name]
        port = untranslated.pop("frontend_port", None)
        annotations = {addon_requests.ADDRESS: str(untranslated.pop("virtual_ip"))}
        daemon_spec = backend.spec["server" if name.startswith("nfs.") else "gateway"]
        if name.startswith("nfs."):
            if port:
                daemon_spec["port"] = port
        else:
            tls = [untranslated.pop(key, False) for key in ("ssl", "ssl_cert", "ssl_key")]
            annotations |= self._adapt_gateway_to_ingress(backend, port, is_secure=any(tls))
        has_other_hosts = node_placement != daemon_spec.get("placement", {})
        if has_other_hosts and hosts and name.startswith("rgw."):
            annotations[addon_requests.HOSTS] = ", ".join(hosts)
        elif has_other_hosts:
            self.notes.append(f"{name}: its address is on its own hosts, not those of the ingress")
        self.resources[name] = replace(backend, annotations=annotations)
        return True

    def _adapt_gateway_to_ingress(
        self, store: Document, port: object, *, is_secure: bool
    ) -> dict[str, str]:
        """Return the ingress annotations that preserve the port and protocol that clients use.

        This also edits the store's spec. If the ingress uses TLS, the gateway is switched to HTTPS.
        If the gateway listens on the same port as the ingress, it is moved to a spare port, because
        haproxy runs on the same host.
        """
        gateway = store.spec["gateway"]
        if is_secure and "port" in gateway:
            gateway |= _ports(store.name, {"ssl": True, "rgw_frontend_port": gateway.pop("port")})
            self.notes.append(f"rgw.{store.name}: its RGWs speak HTTPS too, no longer HTTP")
        key, annotation = ("port", addon_requests.PORT)
        if "securePort" in gateway:
            key, annotation = ("securePort", addon_requests.SECURE_PORT)
            secret = gateway["sslCertificateRef"]
            text = f"give its certificate as the Secret {secret}; port 80 serves plain HTTP too"
            self.notes.append(f"rgw.{store.name}: {text}")
        if port == gateway[key]:
            gateway[key] = next(spare for spare in _SPARE_PORTS if spare != port)
            self.notes.append(f"rgw.{store.name}: its RGWs listen on port {gateway[key]}")
        return {annotation: str(port)} if port else {}

    def _affinity(self, hosts: Sequence[str]) -> Fields:
        """Return the Rook placement for these hosts. It is empty if they are all the hosts."""
        return {} if len(hosts) == len(self.hosts) else specs.on_hosts(hosts)

    def _note_untranslated(self, owner: str, names: Sequence[str]) -> None:
        """Add a note that names these settings. Their values may be secret, so omit them."""
        if names:
            self.notes.append(f"{owner}: not translated: {', '.join(names)}")


def _resource(
    service: Service, count: int, node_placement: Fields, untranslated: Fields
) -> Document | None:
    """Return the resource for a service, or None if its type has no resource of its own."""
    name = service.service_id or service.service_type
    placement_field = without_empty(placement=node_placement)
    spec: Fields
    match service.service_type:
        case "mds":
            kind = "CephFilesystem"
            server = {"activeCount": 1, **placement_field}
            spec = {
                "metadataPool": _pool(),
                "dataPools": [_pool()],
                "metadataServer": server,
                "preserveFilesystemOnDelete": True,
            }
        case "rgw":
            kind = "CephObjectStore"
            gateway = {**_ports(name, untranslated), "instances": count, **placement_field}
            spec = {
                "metadataPool": _pool(),
                "dataPool": _pool(),
                "gateway": gateway,
                "preservePoolsOnDelete": True,
            }
        case "nfs":
            kind = "CephNFS"
            port = untranslated.pop("port", 0)
            spec = {"server": without_empty(active=count, port=port, **placement_field)}
        case "rbd-mirror":
            kind, spec = "CephRBDMirror", {"count": count, **placement_field}
        case "cephfs-mirror":
            kind, spec = "CephFilesystemMirror", placement_field
        case _:
            return None
    return Document(kind=kind, name=name, spec=spec)


def _ports(store: str, untranslated: Fields) -> Fields:
    """Pop the port settings, and return the gateway's port fields: either HTTPS or HTTP."""
    if untranslated.pop("ssl", False):
        return {
            "securePort": untranslated.pop("rgw_frontend_port", 443),
            "sslCertificateRef": f"{store}-certificate",
        }
    return {"port": untranslated.pop("rgw_frontend_port", 80)}
