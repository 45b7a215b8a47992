"""The fields of a CephObjectStore: its pools, and the gateways (RGW) that serve it over HTTP."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal

from pydantic import Field

from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.spec.base import Int32, Int64, Port, Section, StringMap, matching
from orchestrator.model.spec.health import ProbeSpec
from orchestrator.model.spec.kube import KubeObject, Placement, Resources
from orchestrator.model.spec.security import KeyManagement, KeyRotation

Text = Annotated[str, Field(min_length=1)]
PlacementName = Annotated[
    str,
    Field(min_length=1),
    matching(
        "[a-zA-Z0-9._/-]+",
        "must be the name of a placement",
        "use letters, digits, and any of . _ / -",
    ),
]
LONGEST_NAME = 38
"""Rook refuses longer store names, because they become part of the names of Kubernetes objects."""


class SecretValue(KubeObject):
    """A reference to one value in a Kubernetes Secret."""

    key: str
    name: str = ""
    optional: bool = False

    @property
    def as_input(self) -> dict[str, str]:
        return {"name": self.name, "key": self.key}


class VolumeMount(KubeObject):
    sub_path: str
    volume_source: Mapping[str, Any]


class RgwEndpoint(Section):
    hostname: str = ""
    ip: str = ""


class OpsLogSidecar(Section):
    resources: Resources = Resources()


class ReadAffinity(Section):
    type: Literal["localize", "balance", "default"]


class ServiceSpec(Section):
    annotations: StringMap = Field(default_factory=dict)
    labels: StringMap = Field(default_factory=dict)


class Gateway(Section):
    """The gateways: how many there are, where they run, and the ports on which they serve."""

    additional_volume_mounts: tuple[VolumeMount, ...] = ()
    annotations: StringMap = Field(default_factory=dict)
    ca_bundle_ref: str = ""
    dashboard_enabled: bool = True
    disable_multisite_sync_traffic: bool = False
    external_rgw_endpoints: tuple[RgwEndpoint, ...] = ()
    host_network: bool | None = None
    instances: Int32 = 1
    labels: StringMap = Field(default_factory=dict)
    ops_log_sidecar: OpsLogSidecar | None = None
    placement: Placement = Placement()
    port: Int32 = 0
    priority_class_name: str = ""
    read_affinity: ReadAffinity | None = None
    resources: Resources = Resources()
    rgw_command_flags: StringMap = Field(default_factory=dict)
    rgw_config: StringMap = Field(default_factory=dict)
    rgw_config_from_secret: Mapping[str, SecretValue] = Field(default_factory=dict)
    secure_port: Port = 0
    service: ServiceSpec = ServiceSpec()
    ssl_certificate_ref: str = ""


class StorageClass(Section):
    data_pool_name: Text
    name: PlacementName


class PoolPlacement(Section):
    data_pool_name: Text
    metadata_pool_name: Text
    name: PlacementName
    data_non_ec_pool_name: str = Field(default="", alias="dataNonECPoolName")
    default: bool = False
    storage_classes: Annotated[tuple[StorageClass, ...], Field(max_length=10)] = ()


class SharedPools(Section):
    data_pool_name: str = ""
    metadata_pool_name: str = ""
    pool_placements: tuple[PoolPlacement, ...] = ()
    preserve_rados_namespace_data_on_delete: bool = False


class Keystone(Section):
    accepted_roles: tuple[str, ...]
    service_user_secret_name: str
    url: str
    implicit_tenants: str = ""
    revocation_interval: Int64 | None = None
    token_cache_size: Int64 | None = None


class Auth(Section):
    keystone: Keystone | None = None


class S3(Section):
    auth_use_keystone: bool | None = None
    enabled: bool | None = None


class Swift(Section):
    account_in_url: bool | None = None
    url_prefix: str | None = None
    versioning_enabled: bool | None = None


class Protocols(Section):
    enable_apis: tuple[
        Literal["s3", "s3website", "swift", "swift_auth", "admin", "sts", "iam", "notifications"],
        ...,
    ] = Field(default=(), alias="enableAPIs")
    s3: S3 | None = None
    swift: Swift | None = None


class SslOptions(Section):
    default_workarounds: bool | None = None
    no_compression: bool | None = None
    single_diffie_hellman_use: bool | None = None
    sslv2: bool | None = None
    sslv3: bool | None = None
    tlsv1_0: bool | None = Field(default=None, alias="tlsv1_0")
    tlsv1_1: bool | None = Field(default=None, alias="tlsv1_1")
    tlsv1_2: bool | None = Field(default=None, alias="tlsv1_2")


class Security(Section):
    cipher_suites: Annotated[tuple[str, ...], Field(max_length=1000)] = ()
    ciphers: Annotated[tuple[str, ...], Field(max_length=1000)] = ()
    key_rotation: KeyRotation = KeyRotation()
    kms: KeyManagement = KeyManagement()
    s3: KeyManagement = KeyManagement()
    ssl_options: SslOptions = SslOptions()
    tls_groups: tuple[str, ...] = ()


class Endpoint(Section):
    dns_name: Text
    port: Annotated[int, Field(ge=1, le=65535)]
    use_tls: bool


class Hosting(Section):
    """The host names with which clients reach the store."""

    advertise_endpoint: Endpoint | None = None
    dns_names: tuple[str, ...] = ()


class Zone(Section):
    name: str


class StoreHealth(Section):
    readiness_probe: ProbeSpec = ProbeSpec()
    startup_probe: ProbeSpec = ProbeSpec()


class ObjectStoreSpec(Section):
    """An object store. If the manifest does not describe its pools, they must exist already."""

    allow_users_in_namespaces: tuple[str, ...] = ()
    auth: Auth = Auth()
    data_pool: PoolSpec = PoolSpec()
    default_realm: bool = False
    gateway: Gateway = Gateway()
    health_check: StoreHealth = StoreHealth()
    hosting: Hosting | None = None
    metadata_pool: PoolSpec = PoolSpec()
    preserve_pools_on_delete: bool = False
    protocols: Protocols = Protocols()
    security: Security | None = None
    shared_pools: SharedPools = SharedPools()
    zone: Zone = Zone(name="")
