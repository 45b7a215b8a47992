"""The entries for CephRBDMirror and CephFilesystemMirror in the table of kinds."""

from dataclasses import replace
from functools import partial

from orchestrator.kinds.mirror_daemons import planning
from orchestrator.kinds.mirror_daemons.spec import MirrorSpec, MirrorStatus, RbdMirrorSpec
from orchestrator.kinds.mirroring import peers
from orchestrator.model.daemons import key_generations
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.support import FieldEffects

# The spec fields that have an effect: on hosts and in Kubernetes, or only in Kubernetes.
_EFFECTS = FieldEffects(
    everywhere=("placement", "resources"), in_pods=("annotations", "labels", "priorityClassName")
)


def _kind(daemon_type: DaemonType) -> Kind:
    """Return what the entries of both kinds have in common.

    - `open_spec_paths`: the spec fields in which the API server keeps unknown fields
    - `name_in_ceph`: a resource's name in Ceph. Here all have the name of the program, so nothing
      is removed from Ceph until the last one is deleted.
    """
    check_resources = partial(resource_rules.check_daemon_resources, ("resources",), daemon_type)
    return Kind(
        name=planning.KINDS[daemon_type],
        spec=MirrorSpec,
        status=MirrorStatus,
        open_spec_paths=frozenset({"annotations", "labels", "placement", "resources"}),
        error_rules=(Rule(lambda spec: check_resources(spec.resources), ("resources.**",)),),
        supported_fields=_EFFECTS,
        default_status={"cephx": {"daemon": {"keyGeneration": 1}}},
        has_finalizer=False,
        plan=partial(planning.plan, daemon_type),
        remove=partial(planning.plan_removal, daemon_type),
        created_objects=partial(planning.created_mirrors, daemon_type),
        name_in_ceph=lambda _child: daemon_type.traits.program,
        status_fields=lambda _child, facts: key_generations.daemon_status(facts, daemon_type),
    )


RBD_MIRROR = replace(
    _kind(DaemonType.RBD_MIRROR),
    short_names=("cephrbdm",),
    about="The daemons that copy images from another cluster into this one (rbd-mirror).",
    spec=RbdMirrorSpec,
    supported_fields=replace(
        _EFFECTS, everywhere=(*_EFFECTS.everywhere, "count", "peers.secretNames")
    ),
    needed_secrets=peers.daemon_secrets,
    # This kind shows `Failed` in `status.phase` where others show `Failure`.
    phase_names={"Failure": "Failed"},
)

FILESYSTEM_MIRROR = replace(
    _kind(DaemonType.FS_MIRROR),
    short_names=("cephfsm",),
    about="The daemon that copies snapshots of filesystems from this cluster to another one "
    "(cephfs-mirror).",
)
