"""Plans the rotation of the keys of daemons and of the admin.

A new rotation comes last in the plan. It begins only if all hosts are reachable and all
mons are in quorum.

An interrupted rotation comes first in the plan, because some keyrings may already have
the new key. It is completed even if the manifest has changed.

The manifest requests a rotation by raising the key generation. For each Ceph user (`Member`), the
generation of its present key is stored in the cluster.

Members are in groups by their kind, such as `mgr` or `osd`. A member has these fields:

- `hosts`: the hosts with a copy of its key
- `obstacle`: why it cannot get a new key now. It is a `Suspension` if the daemon is suspended.
- `has_key`: False for a mon, which only restarts to read the common key `mon.`
- `shared`: the key belongs to no single daemon, so any host may have a copy
- `live`, `restarts`: whether the daemon can take a new key while it runs, and whether it restarts
- `listed`: Ceph shows when the daemon is back after a restart, so we can wait for it
- `record_name`: the name under which the mons store its rotation state, such as `osd/osd.3`
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import groupby

from orchestrator.model.daemons import key_generations
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, KeyStep, Reason
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import ok_to_stop
from orchestrator.planning.context import Context
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.keys import members, releases
from orchestrator.planning.keys.members import Member
from orchestrator.planning.proposals import NOTHING, Proposal

FIELD = "spec.security.cephx.daemon"
UNREACHABLE_CODES = frozenset({"HostUnreachable", "HostFailed", "HostnameMismatch"})
"""Error codes that mean: we cannot use the host now, but it may have our keyrings.

Any other code means that the host belongs to another cluster.
"""

MON_KEY_STAYS = Reason(
    code="MonKeyStays",
    message=f"{FIELD}: the mons keep their key, because before Ceph 19.2.6 and 20.2.4 all mons "
    "would have to stop for a new one; it is rotated after an upgrade",
)


def propose(inputs: Inputs) -> Proposal:
    """Propose the steps that rotate keys. Daemons that this plan creates are not included."""
    context = inputs.location.context
    if not (context and context.view.cluster):
        return NOTHING
    rotation = Rotation(context, context.view.cluster)
    resumed = (replace(step, phase=Phase.INTERRUPTED_KEYS) for step in rotation.resumed_steps())
    return Proposal(
        steps=(*resumed, *rotation.new_steps()),
        blocked=tuple(rotation.blocked()),
        notices=tuple(rotation.notices()),
    )


@dataclass(frozen=True)
class Rotation:
    context: Context
    cluster: Cluster

    def resumed_steps(self) -> Iterator[KeyStep]:
        """Yield the steps that complete an interrupted rotation.

        `stored.hosts` already have the new key. If only unreachable hosts may still lack it, a step
        could do nothing, so there is none.
        """
        for member in self._unfinished:
            stored = key_generations.record(self.context.view, member.record_name)
            reachable_hosts_have_key = set(member.hosts) <= set(stored.hosts)
            is_reachable = member.hosts and not isinstance(member.obstacle, Suspension)
            if is_reachable and not (reachable_hosts_have_key and self._unreachable_hosts):
                yield self._step([member], stored.generation)
        yield from self._restarts_of_excluded_mons()

    def _restarts_of_excluded_mons(self) -> Iterator[KeyStep]:
        """Yield restart steps for mons that are out of quorum after the key `mon.` changed.

        Such a mon has missed the change, and must read the new key from its keyring.
        """
        facts = self.context.view
        key = key_generations.record(facts, "mon/mon.")
        if not key or key.is_unfinished:
            return
        quorum = {f"mon.{name}" for name in self.cluster.quorum_names}
        for member in self._members:
            excluded = not member.has_key and not member.obstacle and member.name not in quorum
            if excluded and key_generations.record(facts, member.record_name) != key:
                yield self._step([member], key.generation)

    def new_steps(self) -> Iterator[KeyStep]:
        """Yield the steps of a new rotation, or the last step, which records its completion."""
        if not self._pending_groups or self._blocker:
            return
        delayed_groups = {
            member.group for member in self._members if self._delays_its_group(member)
        }
        ready = (
            member
            for member in self._pending
            if not member.obstacle and member.group not in delayed_groups
        )
        for _, batch in groupby(ready, _batch_key):
            yield self._step(list(batch), self._generation)
        if not self._pending and not self._unfinished:
            yield self._step([], self._generation)

    def blocked(self) -> Iterator[Reason]:
        """Yield why a requested rotation cannot go on, as a whole or for single members."""
        if not self._pending_groups:
            return
        if self._blocker:
            yield self._blocker
            return
        waiting = {*self._pending, *self._unfinished}
        waiting_groups = {member.group for member in waiting}
        for member in self._members:
            if member.obstacle and (
                member in waiting
                or (member.group in waiting_groups and self._delays_its_group(member))
            ):
                yield _waiting_reason(
                    f"the rotation of keys waits for {member.name}: {member.obstacle}"
                )

    def notices(self) -> Iterator[Reason]:
        too_old = releases.why_too_old(self.cluster)
        if self._has_old_generation("mon") and "mon" not in self._pending_groups and not too_old:
            yield MON_KEY_STAYS
        if self._generation > key_generations.FIRST and (others := self._unmanaged_users()):
            text = f"{FIELD} does not cover daemons that others manage: {', '.join(others)}"
            yield Reason(code="KeysNotCovered", message=text)
        if self._key_type and not self._pending_groups:
            users_with_other_type = {
                user.entity for user in self.cluster.auth if user.key_type != self._key_type
            }
            if names := [
                member.name for member in self._members if member.name in users_with_other_type
            ]:
                text = (
                    f"{FIELD}.keyType is {self._key_type}, and {names[0]} has a key of another "
                    "type; set keyRotationPolicy: KeyGeneration and raise keyGeneration"
                )
                yield Reason(code="KeyTypeDiffers", message=text)

    @property
    def _generation(self) -> int:
        return key_generations.wanted_generation(self.context.spec.security.cephx.daemon)

    @property
    def _key_type(self) -> str:
        return self.context.spec.security.cephx.daemon.key_type or ""

    def _delays_its_group(self, member: Member) -> bool:
        """Return whether `member` delays the key rotation of the other daemons of its type.

        An unavailable OSD delays the other OSDs only if it already has its new key. The new key
        may be the cause of its failure.

        An unavailable daemon of any other type always causes a delay. A rotation may restart a
        second daemon, and two missing daemons could interrupt the service.
        """
        return bool(member.obstacle) and (member.group != "osd" or member not in self._pending)

    def _unmanaged_users(self) -> list[str]:
        """Return the Ceph users of daemons that we found on no host.

        Return nothing while a host is unreachable, because the daemons may be there.
        """
        prefixes = ("mgr.", "mds.", "client.rgw.", *members.SERVICE_USERS.values())
        users = {user.entity for user in self.cluster.auth if user.entity.startswith(prefixes)}
        return (
            []
            if self._unreachable_hosts
            else sorted(users - {member.name for member in self._members})
        )

    def _has_old_generation(self, group: str) -> bool:
        status = key_generations.group_status(self.context.view, group)
        return status.generation < self._generation

    @cached_property
    def _pending_groups(self) -> list[str]:
        can_rotate_mon_key = releases.can_rotate_mon_key(self.cluster)
        return [
            group
            for group in members.GROUPS
            if self._has_old_generation(group) and (group != "mon" or can_rotate_mon_key)
        ]

    @cached_property
    def _members(self) -> list[Member]:
        return members.in_rotation_order(self.context.view, self.cluster)

    @cached_property
    def _unfinished(self) -> list[Member]:
        """The members whose rotation was begun and interrupted."""
        if not self.cluster.requests.cephx_keys:
            return []
        facts = self.context.view
        return [
            member
            for member in self._members
            if key_generations.is_unfinished(facts, member.record_name)
        ]

    @cached_property
    def _pending(self) -> list[Member]:
        """The members whose key has an old generation, and whose rotation has not begun."""
        pending = []
        for member in self._members:
            if member.group in self._pending_groups and member not in self._unfinished:
                stored = key_generations.record(self.context.view, member.record_name)
                if stored.generation < self._generation:
                    pending.append(member)
        return pending

    @cached_property
    def _unreachable_hosts(self) -> list[str]:
        """The names of unreachable hosts that may have keyrings.

        Empty in Kubernetes, where pods get their keys from Secrets.
        """
        hosts = () if self.context.view.platform.has_secrets else self.context.view.hosts.values()
        return [
            host.name for host in hosts if not host.reachable and host.refusal in UNREACHABLE_CODES
        ]

    @cached_property
    def _blocker(self) -> Reason | None:
        """The reason why a key rotation must not begin now, or None."""
        if why := releases.why_too_old(self.cluster) or self._key_type_error():
            return Reason(code="KeyRotationRefused", message=f"{FIELD}: no key is rotated: {why}")
        if self._unreachable_hosts:
            text = (
                f"no further key is rotated until {', '.join(self._unreachable_hosts)} can "
                "get the new keys; bring each host back, or take it out of the cluster and the "
                "inventory"
            )
            return Reason(code="KeyRotationWaits", message=text)
        why = next(self._unstable_conditions(), "")
        return _waiting_reason(f"no further key is rotated while {why}") if why else None

    def _key_type_error(self) -> str:
        accepted = self.cluster.ciphers
        if self._key_type in {"", *(accepted or ("aes",))}:
            return ""
        command = f"run: ceph mon set auth_allowed_ciphers {','.join((*accepted, self._key_type))}"
        remedy = command if accepted else "upgrade to Ceph 19.2.6, 20.2.4 or later"
        return f"the mons accept no keys of the type {self._key_type}; remove keyType, or {remedy}"

    def _unstable_conditions(self) -> Iterator[str]:
        """Yield each temporary state of the cluster during which no rotation may begin."""
        cluster, facts = self.cluster, self.context.view
        running = releases.running_versions(cluster)
        if not cluster.requests.are_known or not cluster.auth or cluster.unanswered or not running:
            yield "Ceph does not answer all questions"
        if len(running) > 1:
            yield "the daemons run different versions of Ceph"
        for mon in cluster.mons:
            if mon.name not in cluster.quorum_names:
                yield f"mon.{mon.name} is out of quorum"
        for request in decommissioning.host_requests(facts):
            if request.goal is HostGoal.MAINTENANCE:
                yield f"{request.host} is in maintenance"
        too_few = len(facts.daemons(DaemonType.MGR)) < self.context.spec.mgr.count
        has_unreachable = not all(host.reachable for host in facts.hosts.values())
        if too_few and has_unreachable and facts.platform.places_daemons:
            yield "a mgr may be on a node that is not ready"

    @cached_property
    def _names_by_group(self) -> Mapping[str, Sequence[str]]:
        return {
            group: [member.name for member in self._members if member.group == group]
            for group in self._pending_groups
        }

    def _step(self, batch: Sequence[Member], generation: int) -> KeyStep:
        """Return the step that rotates the keys in `batch`. All keys in it are of one kind.

        If `batch` is empty, the step only records that all keys now have the generation number
        `generation`.

        The step is not "regular" if it only completes an interrupted rotation, while the manifest
        asks for another generation or a new rotation is blocked. Then it neither applies the
        manifest's key type nor marks groups as complete (`keys_groups`). `keys_only_hosts` leaves
        the rotation of a shared key unfinished, so that unreachable hosts get the key later.
        """
        hosts = []
        if not self.context.view.platform.has_secrets:  # else the keys are in Secrets
            hosts = list(dict.fromkeys(host for member in batch for host in member.hosts))
        skips_unreachable_hosts = self._unreachable_hosts and any(member.shared for member in batch)
        is_regular_rotation = generation == self._generation and not self._blocker
        variables = {
            **self._delivery_variables(batch),
            "keys_generation": generation,
            "keys_type": self._key_type if is_regular_rotation else "",
            "keys_only_hosts": [str(host) for host in hosts] if skips_unreachable_hosts else [],
            "keys_groups": self._names_by_group if is_regular_rotation else {},
        }
        reason = f"all keys have generation {generation}"
        subject = Subject(Noun.PART, "generation of keys")
        closing = Change(action=Action.SET, subject=subject, reason=reason)
        return KeyStep(
            phase=Phase.KEYS,
            changes=tuple(_change(member, generation) for member in batch) or (closing,),
            fsid=self.context.fsid,
            mons=self.context.mons,
            admin_host=self.context.admin_host,
            roles={"keys": variables},
            hosts={host: {} for host in hosts},
        )

    def _delivery_variables(self, batch: Sequence[Member]) -> dict[str, object]:
        """Return the Ansible variables that tell the role `keys` how each member gets its new key.

        A daemon that is down cannot receive a key at runtime. It is restarted instead, and the role
        does not wait for it to come up.

        `keys_commit_first` invalidates the old keys before the restart, for daemons that fetch
        their key from Ceph. `keys_osds_need_consent` makes the role ask `ceph osd ok-to-stop`.
        """
        working = [member for member in batch if not member.obstacle and not member.shared]
        policy = ok_to_stop.restart_policy(self.context.spec, len(self.cluster.osds))
        return {
            "keys_group": batch[0].group if batch else "",
            "keys_users": [member.name for member in batch if member.has_key],
            "keys_live": [member.name for member in working if member.live],
            "keys_restarts": [
                member.name for member in batch if member.restarts or member.obstacle
            ],
            "keys_awaited": next(
                (member.name for member in working if member.restarts and member.listed), ""
            ),
            "keys_commit_first": any(member.live and member.restarts for member in batch),
            "keys_osds_need_consent": policy.asked,
        }


def _batch_key(member: Member) -> object:
    """Return a value for `groupby`. Members with the same value get new keys in one step.

    Daemons that need no restart are grouped by type and host. Each other daemon or user gets
    its own step.
    """
    return (member.group, member.hosts) if member.live and not member.restarts else member.name


def _change(member: Member, generation: int) -> Change:
    host = None if member.shared else member.hosts[0]
    stops = member.daemon if member.restarts else ""
    if not member.has_key:
        reason = "it reads the new key in its keyring only when it starts"
        subject = Subject(Noun.PART, member.name)
        return Change(action=Action.RESTART, subject=subject, host=host, reason=reason, stops=stops)
    effect = "it restarts" if member.restarts or member.obstacle else "no restart"
    if member.group == "admin":
        effect = "copies that you made yourself stop working"
    elif member.name == "mon.":
        effect = "the mons then restart, one at a time"
    reason = f"to generation {generation}; {effect}"
    subject = Subject(Noun.KEY, member.name)
    return Change(action=Action.ROTATE, subject=subject, host=host, reason=reason, stops=stops)


def _waiting_reason(text: str) -> Reason:
    return Reason(code="KeyRotationWaits", message=text, transient=True)
