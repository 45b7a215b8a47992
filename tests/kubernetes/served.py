"""A filesystem and an object store, for tests that need MDS and gateways."""

from functools import partial

import yaml

from tests.applications import use
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.site import Site
from tests.waiting import eventually

FILESYSTEM_AND_STORE = ("cephfilesystem/files", "cephobjectstore/objects")
TIMEOUT_SECONDS = 1800


def apply_filesystem_and_store(site: Site) -> None:
    by_kind = {
        manifest["kind"]: manifest
        for manifest in yaml.safe_load_all(use.RESOURCES_FILE.read_text())
    }
    kubectl_apply(site, by_kind["CephFilesystem"], by_kind["CephObjectStore"])


def delete_filesystem_and_store(site: Site) -> None:
    site.kubectl("delete", "--ignore-not-found", *FILESYSTEM_AND_STORE, timeout=TIMEOUT_SECONDS)


def wait_until_ready(site: Site, *names: str) -> None:
    """Wait until each resource (`kind/name`) is Ready in its current generation."""
    for name in names:
        eventually(partial(site.get, name), TIMEOUT_SECONDS, until=_is_ready, pause=5)


def _is_ready(resource: dict) -> bool:
    status = resource.get("status", {})
    is_current = status.get("observedGeneration") == resource["metadata"]["generation"]
    return bool(is_current and status.get("phase") == "Ready")
