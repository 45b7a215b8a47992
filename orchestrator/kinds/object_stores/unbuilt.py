"""Finds fields of a CephObjectStore that are not implemented yet.

Some of these fields are only ignored, with a notice (`ignored_field_notices`). For the others, we
refuse to create the store, because it would not work as the user expects (`blocking_reasons`).
"""

from collections.abc import Iterator

from orchestrator.kinds.object_stores import options
from orchestrator.kinds.object_stores.spec import LONGEST_NAME, ObjectStoreSpec
from orchestrator.model.plan import Reason
from orchestrator.model.platform import Platform

_INSTEAD = {
    "gateway.externalRgwEndpoints": "Remove this store, and give applications the address of "
    "these gateways",
    "security": "Without this field, the store cannot encrypt objects with keys from that service",
    "gateway.port: 0": "Set a port. It serves plain HTTP, so put a proxy with TLS in front of it",
}


def blocking_reasons(store: str, spec: ObjectStoreSpec, platform: Platform) -> Iterator[Reason]:
    """Yield the reasons not to create the store, such as unimplemented fields or a long name."""
    gateway, security = spec.gateway, spec.security
    fields = {
        "gateway.externalRgwEndpoints": gateway.external_rgw_endpoints,
        "security": security
        and (security.kms.connection_details or security.s3.connection_details),
        "gateway.port: 0": not gateway.port and not platform.has_secrets,
    }
    for field, value in fields.items():
        if value:
            text = f"object store {store}: spec.{field} is not built yet, so nothing is made of it"
            yield Reason(code="ObjectStoreNotBuilt", message=f"{text}. {_INSTEAD[field]}")
    if len(store) > LONGEST_NAME:
        text = f"object store {store}: its name has more than {LONGEST_NAME} characters; shorten it"
        yield Reason(code="ObjectStoreNotBuilt", message=text)
    if platform.has_services:
        yield from _impossible_in_pods(store, spec)


def _impossible_in_pods(store: str, spec: ObjectStoreSpec) -> Iterator[Reason]:
    """Yield the reasons why Kubernetes could not run or reach the gateways of this store."""
    if "." in store:
        text = f"object store {store}: names of Services cannot have dots; choose a name without"
        yield Reason(code="ObjectStoreImpossible", message=text)
    if spec.gateway.secure_port and not options.certificate_secret_name(spec):
        text = (
            f"object store {store}: spec.gateway.securePort needs a certificate; name its Secret "
        )
        text += "in spec.gateway.sslCertificateRef"
        yield Reason(code="ObjectStoreImpossible", message=text)


def ignored_field_notices(
    store: str, spec: ObjectStoreSpec, platform: Platform
) -> Iterator[Reason]:
    """Report the fields of `spec` that are ignored because they are not implemented yet."""
    gateway = spec.gateway
    fields = {
        "auth.keystone": spec.auth.keystone,
        "gateway.caBundleRef": gateway.ca_bundle_ref,
        "gateway.opsLogSidecar": gateway.ops_log_sidecar,
        "gateway.readAffinity": gateway.read_affinity,
        "gateway.rgwConfigFromSecret": gateway.rgw_config_from_secret,
        "gateway.securePort": gateway.secure_port and not platform.has_secrets,
    }
    named = [f"spec.{field}" for field, value in fields.items() if value]
    if named:
        text = f"object store {store} is made without {', '.join(named)}: no effect yet"
        yield Reason(code="ObjectStoreIncomplete", message=text)
