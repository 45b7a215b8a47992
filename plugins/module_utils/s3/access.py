"""Finds a gateway of an object store, and the keys of a user."""

from __future__ import annotations

import http.client
import re
import time
from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores
from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes import identity as kubernetes_identity
from ..kubernetes.pods import rgw as kubernetes_rgw
from . import signing
from .client import Endpoint, S3Error

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

_WAIT_SECONDS = 30.0
_PAUSE = 0.5
_PROBE_SECONDS = 3.0
# Matches the listeners in `rgw_frontends`, such as `port=80` or `ssl_endpoint=192.0.2.1:443`.
_LISTENER = re.compile(r"(?<!\S)(ssl_)?(?:port=(\d+)|endpoint=(\[\S+\]|[^\s:]+)(?::(\d+))?)")
# Matches the IP in a daemon's address, such as `v2:192.0.2.1:0/1234`.
_ADDRESS = re.compile(r"(?:[a-z]\w+:)?(\[\S+\]|[\d.]+):\d+/")
CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
_EVERY_ADDRESS = ("", "0.0.0.0", "[::]")  # noqa: S104 - compared, not bound


def user_keys(store: Mapping[str, Any], user: str) -> signing.Keys:
    """Read a user's keys. The fields `store`, `realm` and `zonegroup` select the object store."""
    return first_active_keys(object_stores.query_for_user(store, ("user", "info", f"--uid={user}")))


def first_active_keys(user_info: Mapping[str, Any]) -> signing.Keys:
    """Return the first active key pair in the output of `radosgw-admin user info` or `create`."""
    for key in user_info.get("keys") or ():
        # A name with a colon is a subuser's.
        if key.get("active", True) and ":" not in key.get("user", ""):
            return signing.Keys(key["access_key"], key["secret_key"])
    raise S3Error(f"user {user_info.get('user_id')} has no S3 keys")


def find_endpoint(
    ceph: CephClient, store: Mapping[str, Any], namespace: str = "", seconds: float = _WAIT_SECONDS
) -> Endpoint:
    """Return the endpoint of a working gateway of the object store.

    Wait up to `seconds`, because the gateway may still be starting. In Kubernetes,
    `namespace` is the cluster's namespace, and the result is the store's Service.
    """
    name = store["store"]
    deadline = time.monotonic() + seconds
    api = kubernetes_api.Api(namespace) if namespace else None
    while True:
        endpoints = (
            _endpoints_of_service(api, name)
            if api
            else _endpoints_in_service_map(ceph, store.get("zone") or name)
        )
        problems = []
        for endpoint in endpoints:
            if not (problem := _probe(endpoint)):
                return endpoint
            problems.append(f"{endpoint.url}: {problem}")
        if time.monotonic() >= deadline:
            details = "; ".join(problems) or "none runs"
            raise S3Error(f"no RGW of object store {name} answers ({details})")
        time.sleep(_PAUSE)


class EndpointSearch:
    """Searches for a gateway of a store only once, and remembers the result.

    If the search failed, later calls raise the same error without waiting again.
    """

    def __init__(self, ceph: CephClient, store: Mapping[str, Any], namespace: str) -> None:
        self._ceph, self._store, self._namespace = ceph, store, namespace
        self._outcome: Endpoint | HostError | None = None

    def result(self) -> Endpoint:
        if self._outcome is None:
            try:
                self._outcome = find_endpoint(self._ceph, self._store, self._namespace)
            except HostError as error:
                self._outcome = error
        if isinstance(self._outcome, HostError):
            raise self._outcome
        return self._outcome


def _probe(endpoint: Endpoint) -> str:
    """Return the reason why the gateway does not answer, or "" if it answers.

    The test request contains no keys.
    """
    try:
        connection = endpoint.connect(_PROBE_SECONDS)
        try:
            connection.request("HEAD", "/")
            connection.getresponse()
        finally:
            connection.close()
    except (OSError, http.client.HTTPException) as error:
        return str(error) or type(error).__name__
    return ""


def _endpoints_in_service_map(ceph: CephClient, zone: str) -> list[Endpoint]:
    return endpoints_in_service_map(ceph.command("service dump", target="mgr"), zone)


def endpoints_in_service_map(dump: Mapping[str, Any], zone: str) -> list[Endpoint]:
    """List the endpoints of a zone's gateways in `ceph service dump`, with HTTPS first."""
    rgw_service = (dump.get("services") or {}).get("rgw") or {}
    daemons = rgw_service.get("daemons") or {}
    endpoints: list[Endpoint] = []
    for daemon in daemons.values():
        # Besides the daemons, there is an entry `summary`, which is a string.
        if isinstance(daemon, dict) and (daemon.get("metadata") or {}).get("zone_name") == zone:
            endpoints += _endpoints_of_daemon(daemon)
    return _secure_first(list(dict.fromkeys(endpoints)))


def _endpoints_of_daemon(daemon: Mapping[str, Any]) -> Iterator[Endpoint]:
    metadata = daemon["metadata"]
    daemon_address = _ADDRESS.match(str(daemon.get("addr")))
    frontends = " ".join(text for key, text in metadata.items() if key.startswith("frontend_conf"))
    for tls, port, bound, bound_port in _LISTENER.findall(frontends):
        default_port = 443 if tls else 80
        number = int(port or bound_port or default_port)
        if bound in _EVERY_ADDRESS:
            address = daemon_address[1] if daemon_address else ""
        else:
            address = bound
        if tls and metadata.get("hostname"):  # a certificate usually has names, not addresses
            yield Endpoint(metadata["hostname"], number, tls=True)
        if address:
            yield Endpoint(address.strip("[]"), number, tls=bool(tls))


def _endpoints_of_service(api: kubernetes_api.Api, store: str) -> list[Endpoint]:
    name = kubernetes_rgw.service_name(store)
    spec = (api.get("Service", name) or {}).get("spec") or {}
    host = spec.get("clusterIP") or ""
    if host in ("", "None"):  # the Service is missing or headless
        return []
    ports = {port.get("name"): int(port["port"]) for port in spec.get("ports") or ()}
    endpoints = [Endpoint(host, ports["http"])] if "http" in ports else []
    if "https" in ports:
        endpoints.append(Endpoint(host, ports["https"], tls=True, trusted=_certificate(api, name)))
    return _secure_first(endpoints)


def _certificate(api: kubernetes_api.Api, service: str) -> str:
    """Return the TLS certificate of the gateway pods, read from their Secret.

    Only the first certificate is returned. The rest of the chain and the private key are
    left out.
    """
    pod = (api.get("Deployment", f"{service}-a") or {}).get("spec", {}).get("template", {})
    for volume in pod.get("spec", {}).get("volumes") or ():
        if volume["name"] == "rook-ceph-rgw-cert":
            secret = api.get("Secret", volume["secret"]["secretName"])
            values = kubernetes_identity.secret_values(secret)
            text = values.get("tls.crt") or values.get(kubernetes_rgw.CERTIFICATE_AND_KEY, "")
            return "".join(CERTIFICATE.findall(text)[:1])
    return ""


def _secure_first(endpoints: Sequence[Endpoint]) -> list[Endpoint]:
    return sorted(endpoints, key=lambda endpoint: not endpoint.tls)
