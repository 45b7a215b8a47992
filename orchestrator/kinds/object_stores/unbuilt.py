"""Finds fields of a CephObjectStore that are not implemented yet.

Some of these fields are only ignored, with a notice (`ignored_field_notices`). For the others, we
refuse to create the store, because it would not work as the user expects (`blocking_reasons`).

`platform.has_secrets` and `platform.has_services` are both true in Kubernetes, and false on hosts.
"""

from collections.abc import Iterator

from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import LONGEST_NAME, ObjectStoreSpec
from orchestrator.model.plan import Reason
from orchestrator.model.platform import Platform

_NEWER_FIELDS = {
    "auth": ("keystone",),
    "gateway": (
        "additional_volume_mounts",
        "ca_bundle_ref",
        "ops_log_sidecar",
        "rgw_config_from_secret",
    ),
    "protocols": ("s3",),
    "security": ("cipher_suites", "ciphers", "kms", "s3", "ssl_options", "tls_groups"),
}
"""The fields that older orchestrator releases ignored, by section of the spec."""


def blocking_reasons(store: str, spec: ObjectStoreSpec, platform: Platform) -> Iterator[Reason]:
    """Yield the reasons not to create the store, such as unimplemented fields or a long name."""
    if not spec.gateway.port and not platform.has_secrets:
        text = f"object store {store}: RGWs on hosts need spec.gateway.port, also beside "
        text += "securePort. Set it, and close it for clients in the firewall"
        yield Reason(code="ObjectStoreNotBuilt", message=text)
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
    on_hosts = not platform.has_secrets
    fields = {
        "gateway.readAffinity": gateway.read_affinity,
        "gateway.securePort": on_hosts and gateway.secure_port and not gateway.ssl_certificate_ref,
    }
    for index, mount in enumerate(gateway.additional_volume_mounts):
        works_on_hosts = bool(mount.volume_source.keys() & {"secret", "hostPath"})
        fields[f"gateway.additionalVolumeMounts[{index}]"] = on_hosts and not works_on_hosts
    ignored_fields = [f"spec.{field}" for field, is_ignored in fields.items() if is_ignored]
    if ignored_fields:
        text = f"object store {store} is made without {', '.join(ignored_fields)}: "
        text += (
            "see docs/rgw-https.md" if on_hosts else "a pod of Rook's loses it with its next change"
        )
        yield Reason(code="ObjectStoreIncomplete", message=text)


def without_newer_fields(spec: ObjectStoreSpec, platform: Platform) -> ObjectStoreSpec:
    """Return the spec with defaults for the fields that older orchestrator releases ignored.

    Adopted gateways, and those of older releases, were set up without these fields.
    """
    fields = {section: set(names) for section, names in _NEWER_FIELDS.items()}
    if not platform.has_secrets:  # on hosts
        fields["gateway"].add("ssl_certificate_ref")
    sections = {}
    for section, names in fields.items():
        if part := getattr(spec, section):
            defaults = type(part)()
            reset = {name: getattr(defaults, name) for name in names}
            sections[section] = part.model_copy(update=reset)
    return spec.model_copy(update=sections)


def newer_fields(spec: ObjectStoreSpec, platform: Platform) -> list[str]:
    """Return the paths of the fields that `without_newer_fields` removes."""
    sections = set(_NEWER_FIELDS)
    new = spec.model_dump(by_alias=True, include=sections)
    old = without_newer_fields(spec, platform).model_dump(by_alias=True, include=sections)
    paths = []
    for section, values in new.items():
        if values:
            paths += [
                f"spec.{section}.{name}" for name in values if values[name] != old[section][name]
            ]
    return paths
