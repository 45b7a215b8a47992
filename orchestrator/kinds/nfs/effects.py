"""Lists the fields of a CephNFS that have an effect. Setting any other field causes a warning.

The fields of `everywhere` work on hosts and in Kubernetes, those of `in_pods` only in Kubernetes.
The values in `harmless_values` cause no warning, because they ask for what we do anyway.
"""

from orchestrator.model.manifest.support import FieldEffects

_EXPORT_FIELDS = (
    "clients",
    "filesystemName",
    "path",
    "pseudoPath",
    "readOnly",
    "securityTypes",
    "squash",
)
_POD_FIELDS = (
    "annotations",
    "hostNetwork",
    "image",
    "imagePullPolicy",
    "labels",
    "priorityClassName",
)
_SIDECAR_FIELDS = ("additionalFiles[]", "debugLevel", "image", "resources", "sssdConfigFile")

NFS = FieldEffects(
    everywhere=(
        *(f"exports[].{name}" for name in _EXPORT_FIELDS),
        *(f"server.{name}" for name in ("active", "logLevel", "placement", "port", "resources")),
        "security.kerberos.principalName",
    ),
    in_pods=(
        *(f"server.{name}" for name in _POD_FIELDS),
        *(f"server.livenessProbe.{name}" for name in ("disabled", "probe")),
        *(f"security.kerberos.{name}" for name in ("configFiles", "domainName", "keytabFile")),
        *(f"security.sssd.sidecar.{name}" for name in _SIDECAR_FIELDS),
    ),
    harmless_values={"rados.pool": ".nfs", "server.hostNetwork": True},
)
