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

_EFFECTS = FieldEffects(
    everywhere=("placement", "resources"), in_pods=("annotations", "labels", "priorityClassName")
)


def _kind(daemons: DaemonType) -> Kind:
    check_resources = partial(resource_rules.check_daemon_resources, ("resources",), daemons)
    return Kind(
        name=planning.KINDS[daemons],
        spec=MirrorSpec,
        status=MirrorStatus,
        opened=frozenset({"annotations", "labels", "placement", "resources"}),
        refusals=(Rule(lambda spec: check_resources(spec.resources), ("resources.**",)),),
        effects=_EFFECTS,
        first_status={"cephx": {"daemon": {"keyGeneration": 1}}},
        has_finalizer=False,
        plan=partial(planning.plan, daemons),
        remove=partial(planning.plan_removal, daemons),
        made=partial(planning.created, daemons),
        called=lambda _child: daemons.about.program,
        reported=lambda _child, facts: key_generations.daemon_status(facts, daemons),
    )


RBD_MIRROR = replace(
    _kind(DaemonType.RBD_MIRROR),
    short_names=("cephrbdm",),
    about="The daemons that copy images from another cluster into this one (rbd-mirror).",
    spec=RbdMirrorSpec,
    effects=replace(_EFFECTS, everywhere=(*_EFFECTS.everywhere, "count", "peers.secretNames")),
    secrets=peers.daemon_secrets,
    phases={"Failure": "Failed"},
)

FILESYSTEM_MIRROR = replace(
    _kind(DaemonType.FS_MIRROR),
    short_names=("cephfsm",),
    about="The daemon that copies snapshots of filesystems from this cluster to another one "
    "(cephfs-mirror).",
)
