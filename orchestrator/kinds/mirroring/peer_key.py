"""Plans the key rotation of the Ceph user for RBD mirror peers.

The settings are in `spec.security.cephx.rbdMirrorPeer`. The peer tokens of all pools contain this
user's key.
"""

from orchestrator.kinds import known
from orchestrator.kinds.mirroring.changes import ROLE
from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.keys import releases
from orchestrator.shared.stored import RBD_PEER_USER


def plan(wanted: Objects, facts: Facts, *, needed: bool) -> ObjectPlan:
    """Plan the key rotation of the Ceph user for RBD mirror peers.

    `needed` is true if this run sets up mirroring for a pool. The run then creates the user if it
    is missing. The `roles` of the result map each Ansible role that must run to its variables.
    """
    policy = wanted.cluster.spec.security.cephx.rbd_mirror_peer
    cluster = facts.cluster
    generation = key_generations.wanted_generation(policy)
    key_type_variables = {"mirroring_peer_key_type": policy.key_type or ""}
    roles_with_generation = {
        ROLE: {"mirroring_peer_key_generation": generation, **key_type_variables}
    }
    if cluster and (not cluster.requests.are_known or not cluster.auth):
        # Ceph did not report its users or the stored generation, so we must not rotate.
        return ObjectPlan(roles={ROLE: key_type_variables} if needed else {})
    # `known.users` lists Ceph's users with this prefix. A missing user has no key to rotate.
    if cluster is None or RBD_PEER_USER not in known.users(RBD_PEER_USER, cluster):
        if not needed:
            return ObjectPlan()
        # A new key counts as the first generation, so only a later one must be passed on.
        is_first_generation = generation == key_generations.FIRST
        return ObjectPlan(
            roles={ROLE: key_type_variables} if is_first_generation else roles_with_generation
        )
    if generation <= key_generations.peer_status(facts).generation:
        return ObjectPlan()
    if why := releases.why_too_old(cluster):
        text = f"{RBD_PEER_USER} keeps its key despite rbdMirrorPeer.keyGeneration: {why}"
        return ObjectPlan(blocked=(Reason(code="ClientKeepsKey", message=text),))
    reason = f"to generation {generation}; each peer needs the new token to connect again"
    change = Change(action=Action.ROTATE, subject=Subject(Noun.KEY, RBD_PEER_USER), reason=reason)
    return ObjectPlan(changes=(change,), roles=roles_with_generation)
