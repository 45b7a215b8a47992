"""Says whether the manifest of an object store turns S3 off."""

import re
from collections.abc import Iterator

from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason

Store = Child[ObjectStoreSpec]
_OPTION = "rgw_enable_apis"


def _options(store: Store, facts: Facts) -> dict[str, str]:
    """Return the gateways' options. `protocols` wins over `rgwConfig` only in Kubernetes."""
    if not facts.platform.places_daemons:
        return options.ceph_conf_options(store.key.name, store.spec)
    flags = options.command_line_options(store.key, store.spec)
    return options.mon_config_options(store.spec) | flags


def _apis_without_s3(store: Store, facts: Facts) -> list[str]:
    """Return the enabled APIs, or [] if S3 is among them."""
    listed = _options(store, facts).get(_OPTION, "")
    apis = re.findall(r"[^,;=\s]+", listed)  # Ceph splits a list at any of these
    return [] if {"s3", "s3website"} & set(apis) else apis  # with websites, RGW also serves S3


def store_notices(store: Store, facts: Facts) -> Iterator[Reason]:
    """Warn of the plain option only: who uses `protocols` knows that it replaces Ceph's list."""
    if _OPTION in options.given_options(store.spec) and (apis := _apis_without_s3(store, facts)):
        lost = "no S3" if "swift" in apis else "neither S3 nor Swift"
        # A running RGW does not follow this option, and in Kubernetes no edit of it restarts one.
        text = f"object store {store.key.name}: an RGW that starts with {_OPTION} = "
        text += f"{', '.join(apis)} serves {lost}, because that replaces Ceph's list; "
        text += "add s3 if clients need it"
        yield Reason(code="NoObjectApi", message=text)


def client_notices(subject: str, store: Store, facts: Facts) -> Iterator[Reason]:
    """Yield a notice for a user whose store is to refuse S3 requests."""
    if not store.spec.gateway.external_rgw_endpoints and _apis_without_s3(store, facts):
        text = f"{subject}: the manifest of object store {store.key.name} turns S3 off"
        yield Reason(code="NoObjectApi", message=text)
