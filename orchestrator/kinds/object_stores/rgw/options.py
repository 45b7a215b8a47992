"""The Ceph options for the gateways of an object store.

On hosts, all options are in ceph.conf. In Kubernetes, as in Rook, an option is either a
command-line argument or an entry in the mon config database. A change in the database needs no
restart.
"""

from collections.abc import Iterator, Mapping

from orchestrator.kinds.object_stores.rgw import frontends, vault
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec, SecretValue, Security
from orchestrator.kinds.sites import Site
from orchestrator.model.formats.option_spelling import with_underscores
from orchestrator.model.names import ObjectKey
from orchestrator.shared import rgw_frontends

FRONTENDS = rgw_frontends.OPTION
SERVING_CERTIFICATE = "service.beta.openshift.io/serving-cert-secret-name"
"""If a Service has this annotation, OpenShift creates a Secret with a certificate for it."""

_LOGGING = {
    "rgw_enable_usage_log": "true",
    "rgw_log_nonexistent_bucket": "true",
    "rgw_log_object_name_utc": "true",
}
"""The logging options that Rook always sets for its gateways."""
_APIS_WITHOUT_S3 = ("swift", "swift_auth", "admin", "sts", "iam", "notifications")
"""The APIs to enable if S3 is disabled.

Rook also lists `s3website`. We leave it out, because with it Ceph serves all of S3.
"""
_KEYSTONE_LOGIN = {
    "rgw_keystone_admin_domain": "OS_PROJECT_DOMAIN_NAME",
    "rgw_keystone_admin_password": "OS_PASSWORD",
    "rgw_keystone_admin_project": "OS_PROJECT_NAME",
    "rgw_keystone_admin_user": "OS_USERNAME",
}
FILES_ON_HOSTS = "/var/lib/ceph/radosgw/ceph-$id/given-"
"""The path prefix of the files that come from Secrets. Ceph replaces `$id`."""
_FILES_IN_PODS = "/etc/vault/rgw/"


def custom_frontends(spec: ObjectStoreSpec) -> str:
    """Return the value that the manifest sets for the option `rgw_frontends`, or ""."""
    return given_options(spec).get(FRONTENDS, "")


def given_options(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the options in `rgwConfig` and `rgwCommandFlags`."""
    return _plain_config(spec) | _normalize_names(spec.gateway.rgw_command_flags)


def _plain_config(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the options in `rgwConfig`, except those that `rgwConfigFromSecret` also sets."""
    names_from_secrets = set(map(with_underscores, spec.gateway.rgw_config_from_secret))
    rgw_config = _normalize_names(spec.gateway.rgw_config)
    return {name: value for name, value in rgw_config.items() if name not in names_from_secrets}


def secret_options(spec: ObjectStoreSpec) -> dict[str, SecretValue]:
    """Return the options whose values are in Secrets. Gateways read them from the mons."""
    keystone = spec.auth.keystone
    from_secrets = spec.gateway.rgw_config_from_secret
    login = {
        option: SecretValue(name=keystone.service_user_secret_name, key=key)
        for option, key in _KEYSTONE_LOGIN.items()
        if keystone and option not in given_options(spec)
    }
    return login | {with_underscores(name): source for name, source in from_secrets.items()}


def keystone_options(spec: ObjectStoreSpec) -> dict[str, str]:
    keystone = spec.auth.keystone
    s3 = spec.protocols.s3
    options: dict[str, object] = {"rgw_s3_auth_use_keystone": s3.auth_use_keystone if s3 else None}
    if keystone:
        options |= {
            "rgw_keystone_url": keystone.url,
            "rgw_keystone_accepted_roles": ",".join(keystone.accepted_roles),
            "rgw_keystone_implicit_tenants": keystone.implicit_tenants.lower() or None,
            "rgw_keystone_token_cache_size": keystone.token_cache_size,
        }
    return {
        name: str(value).lower() if isinstance(value, bool) else str(value)
        for name, value in options.items()
        if value is not None and name not in secret_options(spec)
    }


def tls_settings(spec: ObjectStoreSpec) -> str:
    """Return what `security` adds to `rgw_frontends`."""
    security = spec.security or Security()
    ssl_options = security.ssl_options
    ssl_flags = {
        "default_workarounds": ssl_options.default_workarounds,
        "no_compression": ssl_options.no_compression,
        "single_dh_use": ssl_options.single_diffie_hellman_use,
        "no_sslv2": not ssl_options.sslv2,
        "no_sslv3": not ssl_options.sslv3,
        "no_tlsv1": not ssl_options.tlsv1_0,
        "no_tlsv1_1": not ssl_options.tlsv1_1,
        "no_tlsv1_2": ssl_options.tlsv1_2 is False,
    }
    lists = {
        # Without any field in `sslOptions`, Ceph's own defaults apply.
        "ssl_options": [
            name for name, is_set in ssl_flags.items() if is_set and ssl_options.model_fields_set
        ],
        "ssl_ciphers": security.ciphers,
        "ssl_ciphersuites": security.cipher_suites,
        "tls_groups": security.tls_groups,
    }
    return " ".join(f"{name}={':'.join(values)}" for name, values in lists.items() if values)


def has_https_on_hosts(spec: ObjectStoreSpec) -> bool:
    gateway = spec.gateway
    return bool(gateway.secure_port and gateway.ssl_certificate_ref and not custom_frontends(spec))


def _frontends_on_hosts(spec: ObjectStoreSpec) -> str:
    tls_port = spec.gateway.secure_port if has_https_on_hosts(spec) else None
    certificate = f"{FILES_ON_HOSTS}certificate"
    key = f"{FILES_ON_HOSTS}key"
    return rgw_frontends.build(spec.gateway.port, tls_port, certificate, key, tls_settings(spec))


def _options_at_start(spec: ObjectStoreSpec, files: str, log: str) -> Iterator[tuple[str, str]]:
    """Yield the Vault, Keystone and ops log options that a gateway needs when it starts.

    `files` is the path prefix of the files from Secrets, and `log` is the path of the ops log.
    """
    for vault_config in vault.configured_vaults(spec):
        yield from vault_config.options.items()
        yield from ((option, f"{files}{option}") for option in vault_config.files)
    if spec.auth.keystone:  # set at start, because Ceph 20's mons refuse this option
        yield "rgw_keystone_api_version", "3"
    if spec.gateway.ops_log_sidecar:
        yield from (("rgw_enable_ops_log", "true"), ("rgw_ops_log_file_path", log))


def _apis(spec: ObjectStoreSpec) -> tuple[str, ...]:
    """Return the APIs to enable. Empty if Ceph's default applies."""
    s3 = spec.protocols.s3
    return spec.protocols.enable_apis or (_APIS_WITHOUT_S3 if s3 and s3.enabled is False else ())


def http_port(spec: ObjectStoreSpec) -> int:
    """Return the port at which gateways on hosts serve HTTP."""
    endpoints = frontends.endpoints(custom_frontends(spec))
    return next((endpoint.port for endpoint in endpoints if not endpoint.tls), spec.gateway.port)


def ceph_conf_options(
    store: str, spec: ObjectStoreSpec, site: Site | None = None
) -> dict[str, str]:
    """Return the ceph.conf options for gateways on hosts. The manifest overrides our defaults.

    `site` names the realm, zone group and zone. By default, all three are named after the store.
    """
    return {
        FRONTENDS: _frontends_on_hosts(spec),
        **dict(_zone_and_api_options(site or Site(store, store, store), spec, _dns_names(spec))),
        **_sync_options(spec),
        **dict(_swift_options(spec)),
        **keystone_options(spec),
        **dict(_options_at_start(spec, FILES_ON_HOSTS, "/var/log/ceph/ops-log-$name.log")),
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
        **dict(_options_at_start(spec, _FILES_IN_PODS, "/run/rgw/ops-log")),
        **_normalize_names(spec.gateway.rgw_command_flags),
    }


def mon_config_options(spec: ObjectStoreSpec) -> dict[str, str]:
    """Return the options that gateways in Kubernetes read from the mon config database."""
    # Always set this option: Rook stores it too, and its `false` would otherwise remain in effect.
    sync = {"rgw_run_sync_thread": "true", **_sync_options(spec)}
    defaults = {**_LOGGING, **sync, **dict(_swift_options(spec)), **keystone_options(spec)}
    from_secrets = secret_options(spec)
    public = {name: value for name, value in defaults.items() if name not in from_secrets}
    return public | _plain_config(spec)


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
    served_apis = _apis(spec) or ("s3", "swift")
    swift = spec.protocols.swift
    url_prefix = swift.url_prefix if swift else None
    prefix = (url_prefix or "swift").strip("/")
    if "swift" in served_apis and not prefix:  # Swift at the root takes the place of S3
        return "/info"
    if "s3" in served_apis:
        return "/"
    return f"/{prefix}/info" if "swift" in served_apis else ""


def _normalize_names(options: Mapping[str, str]) -> dict[str, str]:
    return {with_underscores(name): value for name, value in options.items()}


def _zone_and_api_options(
    site: Site, spec: ObjectStoreSpec, dns_names: Iterator[str] | list[str]
) -> Iterator[tuple[str, str]]:
    """Yield `rgw_realm`, `rgw_zonegroup` and `rgw_zone`, and any enabled APIs and DNS names."""
    yield from ((f"rgw_{part}", name) for part, name in site.as_input.items())
    if apis := _apis(spec):
        yield "rgw_enable_apis", ",".join(apis)
    if listed := ",".join(dns_names):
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
