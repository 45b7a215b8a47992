"""Selects the Kubernetes objects of a namespace that a backup must contain."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ..shared.well_known import CONFIG_OVERRIDE, MON_ENDPOINTS, MON_SECRET
from . import cluster
from .volumes import osd_encryption, volume_claims

if TYPE_CHECKING:
    from .api import Api

    Object = dict[str, Any]

_MON_SELECTOR = "app=rook-ceph-mon"
_SECRET_PREFIXES = (MON_SECRET, "rook-ceph-dashboard-password", "rook-ceph-osd-encryption-key-")
_CONFIG_MAP_PREFIXES = (MON_ENDPOINTS, CONFIG_OVERRIDE, "rook-ceph-osd-env-override")


def read(api: Api) -> tuple[list[Object], list[str]]:
    """Return the objects, and the uuids of the OSDs on PVCs whose key Secrets are included.

    The PVCs of OSDs are found by `volume_claims.SET`, Rook's label for their device set.
    """
    secrets = [secret for secret in api.list("Secret") if _is_of_ceph(secret)]
    config_maps = api.list("ConfigMap", "app notin (ceph-orchestrator-devices,rook-discover)")
    osd_claims = api.list(volume_claims.KIND, volume_claims.SET)
    by_kind = {
        "Secret": secrets,
        "ConfigMap": [body for body in config_maps if _name(body).startswith(_CONFIG_MAP_PREFIXES)],
        "Service": api.list("Service", _MON_SELECTOR),
        volume_claims.KIND: [*api.list(volume_claims.KIND, _MON_SELECTOR), *osd_claims],
    }
    non_empty_secrets = {_name(secret) for secret in secrets if secret.get("data")}
    return (
        [_portable(kind, body) for kind, bodies in by_kind.items() for body in bodies],
        [
            _uuid(claim)
            for claim in osd_claims
            if osd_encryption.secret_name(_name(claim)) in non_empty_secrets
        ],
    )


def _name(body: Object) -> str:
    return str(body["metadata"]["name"])


def _is_of_ceph(secret: Object) -> bool:
    """Return whether a Secret belongs to Ceph. A Secret restored by hand may lack Rook's type."""
    return secret.get("type") == cluster.SECRET_TYPE or _name(secret).startswith(_SECRET_PREFIXES)


def _uuid(claim: Object) -> str:
    """Return the OSD's uuid from our annotation on its PVC, or else the PVC's own uid."""
    osd_json = (claim["metadata"].get("annotations") or {}).get(volume_claims.OSD) or "{}"
    return str(json.loads(osd_json).get("uuid") or claim["metadata"]["uid"])


def _portable(kind: str, body: Object) -> Object:
    """Return the object without fields specific to this Kubernetes, such as a PVC's binding.

    Our own `last-applied` annotation (`cluster.APPLIED`) is dropped too.
    """
    old_metadata = body["metadata"]
    metadata = {
        key: old_metadata[key] for key in ("name", "namespace", "labels") if key in old_metadata
    }
    metadata["annotations"] = {
        key: text
        for key, text in (old_metadata.get("annotations") or {}).items()
        if "kubernetes.io/" not in key and key != cluster.APPLIED
    }
    content: Object = {key: body[key] for key in ("type", "data", "spec") if key in body}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, **content}
