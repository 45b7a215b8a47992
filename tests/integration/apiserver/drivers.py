"""Adds the CRDs of the Ceph CSI operator to an API server, with only the fields that we use.

The server drops undefined fields, so a test notices a wrong field name. As in the real
CRDs, the RADOS namespace cannot be changed.

`create_or_get` creates an object unless it exists.
"""

from typing import Any

from orchestrator.stores.kubernetes.client_profiles import CEPH_CONNECTION, CLIENT_PROFILE
from orchestrator.stores.kubernetes.connection import Connection, Kind, Object
from tests.integration.apiserver.monitoring import STRING, STRINGS, object_schema
from tests.integration.apiserver.site import CRD, create_or_get
from tests.waiting import eventually

LISTED = {"type": "array", "items": STRING, "minItems": 1}
FIXED = {
    **STRING,
    "x-kubernetes-validations": [{"rule": "self == oldSelf", "message": "field is immutable"}],
}
SECRET = {"x-kubernetes-map-type": "atomic", **object_schema(name=STRING, namespace=STRING)}
SECRETS = object_schema(controllerPublishSecret=SECRET, nodePublishSecret=SECRET)
SPECS = {
    CEPH_CONNECTION: {
        "required": ["monitors"],
        **object_schema(
            monitors=LISTED,
            rbdMirrorDaemonCount={"type": "integer", "minimum": 1},
            readAffinity={
                "required": ["crushLocationLabels"],
                **object_schema(crushLocationLabels=LISTED),
            },
        ),
    },
    CLIENT_PROFILE: {
        "required": ["cephConnectionRef"],
        **object_schema(
            cephConnectionRef=object_schema(name=STRING),
            rbd=object_schema(radosNamespace=FIXED, cephCsiSecrets=SECRETS),
            cephFs=object_schema(
                subVolumeGroup=STRING,
                radosNamespace=FIXED,
                kernelMountOptions=STRINGS,
                fuseMountOptions=STRINGS,
                cephCsiSecrets=SECRETS,
            ),
        ),
    },
}


def make_crd(kind: Kind, spec: dict[str, Any]) -> Object:
    """Return the CRD of a kind whose `spec` has this schema."""
    group, _, version = kind.api_version.partition("/")
    singular = kind.name.lower()
    schema = {"type": "object", "properties": {"spec": spec}}
    served = {"name": version, "served": True, "storage": True}
    return {
        "apiVersion": CRD.api_version,
        "kind": CRD.name,
        "metadata": {"name": f"{singular}s.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind.name, "plural": f"{singular}s", "singular": singular},
            "versions": [{**served, "schema": {"openAPIV3Schema": schema}}],
        },
    }


def install_crds(connection: Connection) -> None:
    """Create the CRDs of the CSI operator, and wait until the API server serves them."""
    for kind, spec in SPECS.items():
        create_or_get(connection, CRD, make_crd(kind, spec))
    eventually(lambda: set(SPECS) <= set(connection.served(CLIENT_PROFILE.api_version)))


def remove_crds(connection: Connection) -> None:
    """Delete the CRDs of the CSI operator, because other tests share the API server."""
    for kind, spec in SPECS.items():
        connection.delete(CRD, "", make_crd(kind, spec)["metadata"]["name"])
    eventually(lambda: not connection.served(CLIENT_PROFILE.api_version))
