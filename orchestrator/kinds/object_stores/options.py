"""The Ceph options for the gateways of an object store.

On hosts, all options are in ceph.conf. In Kubernetes, as in Rook, an option is either a
command-line argument or an entry in the mon config database. A change in the database needs no
restart.
"""

from collections.abc import Iterator, Mapping

from orchestrator.kinds.object_stores import frontends
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.sites import Site
from orchestrator.model.formats.option_spelling import with_underscores
from orchestrator.model.names import ObjectKey

FRONTENDS = "rgw_frontends"
SERVING_CERTIFICATE = "service.beta.openshift.io/serving-cert-secret-name"
"""If a Service has this annotation, OpenShift creates a Secret with a certificate for it."""

_RECORDED = {
    "rgw_enable_usage_log": "true",
    "rgw_log_nonexistent_bucket": "true",
    "rgw_log_object_name_utc": "true",
}
"""The logging options that Rook always sets for its gateways."""


def custom_frontends(spec: ObjectStoreSpec) -> str:
    """Return the value that the manifest sets for the option `rgw_frontends`, or ""."""
    return given_options(spec).get(FRONTENDS, "")


def given_options(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the options in `rgwConfig` and `rgwCommandFlags`."""
    return _normalize_names({**spec.gateway.rgw_config, **spec.gateway.rgw_command_flags})


def http_port(spec: ObjectStoreSpec) -> int:
    """Return the port at which gateways on hosts serve HTTP."""
    endpoints = frontends.endpoints(custom_frontends(spec))
    return next((endpoint.port for endpoint in endpoints if not endpoint.tls), spec.gateway.port)


def ceph_conf_options(
    store: str, spec: ObjectStoreSpec, site: Site | None = None
) -> dict[str, str]:
    """Return the ceph.conf options for gateways on hosts. The manifest overrides our defaults."""
    return {
        FRONTENDS: f"beast port={spec.gateway.port}",
        **dict(_zone_and_api_options(site or Site(store, store, store), spec, _dns_names(spec))),
        **_sync_options(spec),
        **dict(_swift_options(spec)),
        **given_options(spec),
    }


def command_line_options(
    store: ObjectKey, spec: ObjectStoreSpec, site: Site | None = None
) -> dict[str, str]:
    """Return the options that gateways in Kubernetes get as command-line arguments."""
    names = list(_dns_names(spec))
    if names:
        names.append(service_dns_name(store))
    return {
        **dict(
            _zone_and_api_options(site or Site(store.name, store.name, store.name), spec, names)
        ),
        **_sync_options(spec),
        **_normalize_names(spec.gateway.rgw_command_flags),
    }


def mon_config_options(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the options that gateways in Kubernetes read from the mon config database."""
    # Rook stores this option too, and its `false` would stay in effect if we said nothing.
    sync = {"rgw_run_sync_thread": "true", **_sync_options(spec)}
    return {
        **_RECORDED,
        **sync,
        **dict(_swift_options(spec)),
        **_normalize_names(spec.gateway.rgw_config),
    }


def service_dns_name(store: ObjectKey) -> str:
    """Return the DNS name of the store's Service inside Kubernetes."""
    return f"rook-ceph-rgw-{store.name}.{store.namespace}.svc"


def certificate_secret_name(spec: ObjectStoreSpec) -> str:
    """Return the name of the Secret with the gateways' certificate."""
    gateway = spec.gateway
    return gateway.ssl_certificate_ref or gateway.service.annotations.get(SERVING_CERTIFICATE, "")


def health_probe_path(spec: ObjectStoreSpec) -> str:
    """Return a URL path for health probes that needs no authentication.

    Return "" if the gateway has no such path.
    """
    served = spec.protocols.enable_apis
    if not served or "s3" in served:
        return "/"
    prefix = (spec.protocols.swift and spec.protocols.swift.url_prefix) or "swift"
    return f"/{prefix.strip('/')}/info" if "swift" in served else ""


def _normalize_names(options: Mapping[str, str]) -> dict[str, str]:
    return {with_underscores(name): value for name, value in options.items()}


def _zone_and_api_options(
    site: Site, spec: ObjectStoreSpec, names: Iterator[str] | list[str]
) -> Iterator[tuple[str, str]]:
    yield from ((f"rgw_{part}", name) for part, name in site.as_input.items())
    if spec.protocols.enable_apis:
        yield "rgw_enable_apis", ",".join(spec.protocols.enable_apis)
    if listed := ",".join(names):
        yield "rgw_dns_name", listed


def _sync_options(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the option that turns off multisite sync, if the manifest disables sync.

    A gateway reads this option only when it starts.
    """
    return {"rgw_run_sync_thread": "false"} if spec.gateway.disable_multisite_sync_traffic else {}


def _swift_options(spec: ObjectStoreSpec) -> Iterator[tuple[str, str]]:
    swift = spec.protocols.swift
    if swift and swift.account_in_url is not None:
        yield "rgw_swift_account_in_url", str(swift.account_in_url).lower()
    if swift and swift.url_prefix is not None:
        yield "rgw_swift_url_prefix", swift.url_prefix
    if swift and swift.versioning_enabled is not None:
        yield "rgw_swift_versioning_enabled", str(swift.versioning_enabled).lower()


def _dns_names(spec: ObjectStoreSpec) -> Iterator[str]:
    if spec.hosting and spec.hosting.advertise_endpoint:
        yield spec.hosting.advertise_endpoint.dns_name
    if spec.hosting:
        yield from spec.hosting.dns_names
