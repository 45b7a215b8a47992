"""The fields of a CephNFS: its servers (NFS-Ganesha), their security, and its exports."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal

from pydantic import Field

from orchestrator.model.spec.base import Port, Section, StringMap, matching, zero_means
from orchestrator.model.spec.health import ProbeSpec
from orchestrator.model.spec.kube import KubeObject, Placement, Resources
from orchestrator.shared.well_known import NFS_PORT

_LOG_LEVELS = "NULL|FATAL|MAJ|CRIT|WARN|EVENT|INFO|DEBUG|MID_DEBUG|M_DBG|FULL_DEBUG|F_DBG"
_PATH_COMPONENT = r"""/[^\x00-\x20\x7f/"'\\,;={}#%]+"""
"""The pattern for one part of a path.

It excludes the characters that would break the configuration of Ganesha.
"""

_PATH_REMEDY = (
    "begin it with /, do not end it with /, and use no space, quote, backslash or any of ,;={}#%"
)
_Word = Annotated[
    str,
    matching(r"[-A-Za-z0-9._/@]*", "must be one word", "use only letters, digits and -._/@"),
]
VolumeSource = Mapping[str, Any]


class Rados(Section):
    """The `rados` section of a CephNFS. It has no effect, as in Rook.

    The pool is always `.nfs`, and the RADOS namespace has the name of the CephNFS.
    """

    namespace: str = ""
    pool: str = ""


class Server(Section):
    active: Annotated[int, Field(ge=1, le=100)]
    annotations: StringMap = Field(default_factory=dict)
    host_network: bool | None = None
    image: str = ""
    image_pull_policy: Literal["IfNotPresent", "Always", "Never", ""] = ""
    labels: StringMap = Field(default_factory=dict)
    liveness_probe: ProbeSpec | None = None
    log_level: Annotated[
        str,
        matching(
            f"((NIV_)?({_LOG_LEVELS}))?",
            "must be a log level of NFS-Ganesha",
            "write NIV_WARN, NIV_EVENT, NIV_INFO or NIV_DEBUG",
        ),
    ] = ""
    placement: Placement = Placement()
    port: Annotated[Port, zero_means(NFS_PORT)] = NFS_PORT
    priority_class_name: str = ""
    resources: Resources = Resources()


class Files(KubeObject):
    volume_source: VolumeSource | None = None


class AdditionalFiles(KubeObject):
    sub_path: Annotated[str, matching("[^:]+", "must be a name without a colon", "rename it")]
    volume_source: VolumeSource


class Kerberos(Section):
    config_files: Files = Files()
    domain_name: _Word = ""
    keytab_file: Files = Files()
    principal_name: _Word = "nfs"


class Sidecar(Section):
    image: Annotated[str, Field(min_length=1)]
    additional_files: tuple[AdditionalFiles, ...] = ()
    debug_level: Annotated[int, Field(ge=0, le=10)] = 0
    resources: Resources = Resources()
    sssd_config_file: Files = Files()


class Sssd(Section):
    sidecar: Sidecar | None = None


class Security(Section):
    kerberos: Kerberos | None = None
    sssd: Sssd | None = None


class Export(Section):
    """An NFS export: a CephFS directory for clients to mount. Rook does not have this section."""

    filesystem_name: Annotated[
        str, matching(r"[-A-Za-z0-9_.]+", "must be the name of a filesystem", "correct the name")
    ]
    pseudo_path: Annotated[
        str, matching(f"({_PATH_COMPONENT})+", "must be a path such as /shared", _PATH_REMEDY)
    ]
    clients: tuple[str, ...] = ()
    path: Annotated[
        str,
        matching(f"/|({_PATH_COMPONENT})+", "must be a path such as / or /projects", _PATH_REMEDY),
    ] = "/"
    read_only: bool = False
    security_types: tuple[Literal["none", "sys", "krb5", "krb5i", "krb5p"], ...] = ()
    squash: Literal["none", "root", "rootid", "all"] = "none"


class NfsSpec(Section):
    server: Server
    exports: tuple[Export, ...] = ()
    rados: Rados = Rados()
    security: Security = Security()

    @property
    def principal(self) -> str:
        """The servers' name in Kerberos. Empty without Kerberos."""
        kerberos = self.security.kerberos
        return (kerberos.principal_name or "nfs") if kerberos else ""
