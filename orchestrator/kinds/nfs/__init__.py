"""The entry for CephNFS in the table of kinds."""

from orchestrator.kinds.nfs import access, effects, planning, removal, rules
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.kinds.nfs.status import NfsStatus
from orchestrator.model.daemons import key_generations
from orchestrator.model.manifest.kind import Kind

NFS = Kind(
    name="CephNFS",
    plural_ending="es",
    access=access.describe,  # the connection details for `orchestrator credentials`
    short_names=("nfs",),
    about="Servers (NFS-Ganesha) through which clients use filesystems with the protocol NFS 4, "
    "and the directories that they export.",
    spec=NfsSpec,
    status=NfsStatus,
    # In these spec fields the API server keeps unknown fields.
    open_spec_paths=frozenset(
        {
            "security.kerberos.configFiles.volumeSource",
            "security.kerberos.keytabFile.volumeSource",
            "security.sssd.sidecar.additionalFiles[].volumeSource",
            "security.sssd.sidecar.sssdConfigFile.volumeSource",
            "server.annotations",
            "server.labels",
            "server.placement",
            "server.resources",
        }
    ),
    error_rules=rules.ERROR_RULES,  # the validation rules of the spec
    supported_fields=effects.NFS,  # the spec fields that have an effect; any other causes a warning
    # Default status fields, which are added when a CephNFS is ready.
    default_status={"cephx": {"daemon": {"keyGeneration": 1}}},
    plan=planning.plan,
    remove=removal.plan,
    created_objects=removal.created_clusters,  # lists the NFS clusters that we created
    # The status fields that only this kind has: the generation of its daemons' cephx keys.
    status_fields=lambda _child, facts: key_generations.daemon_status(facts, "nfs"),
)
