"""Plans the rotation of the keys of daemons and of the admin.

A new rotation comes last in the plan. It leaves out dead hosts and dead OSDs. These keep their
old keys, which stay valid, and the rotation ends when they are back or removed.

An interrupted rotation comes first in the plan, because some keyrings may already have
the new key. It is completed even if the manifest has changed.

The manifest requests a rotation by raising the key generation. For each Ceph user (`Member`), the
generation of its present key is stored in the cluster.

Members are in groups by their kind, such as `mgr` or `osd`. A member has these fields:

- `hosts`: the hosts with a copy of its key
- `blocker`: why it cannot get a new key now. It is a `Suspension` if the daemon is suspended.
- `has_key`: False for a mon, which only restarts to read the common key `mon.`
- `is_key_shared`: the key belongs to no single daemon, so any host may have a copy
- `is_return_visible`: Ceph shows when the daemon is back after a restart, so we can wait for it
- `record_name`: the name under which the mons store its rotation state, such as `osd/osd.3`
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import groupby

from orchestrator.model.daemons import key_generations, roster
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster
from orchestrator.model.names import HostName, OsdId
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
_WAITS_FOR = "the rotation of keys waits for"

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
    """Plans the steps of a key rotation in one cluster, and reports why it must wait."""

    context: Context
    cluster: Cluster

    def resumed_steps(self) -> Iterator[KeyStep]:
        """Yield the steps that complete an interrupted rotation.

        If only unreachable hosts may still lack a key, a step could do nothing, so there is none.
        """
        for member in self._unfinished:
            is_reachable = bool(member.hosts) and not isinstance(member.blocker, Suspension)
            if is_reachable and not self._awaits_only_unreachable_hosts(member):
                stored = key_generations.stored_rotation(self.context.view, member.record_name)
                step = self._step([member], stored.generation)
                if member.group == "admin" and stored.hosts:  # it has changed already
                    reason = f"generation {stored.generation} for the hosts that were unreachable"
                    step = replace(step, changes=(replace(step.changes[0], reason=reason),))
                yield step
        yield from self._restarts_of_excluded_mons()

    def _restarts_of_excluded_mons(self) -> Iterator[KeyStep]:
        """Yield restart steps for mons that are out of quorum after the key `mon.` changed.

        Such a mon has missed the change, and must read the new key from its keyring.
        """
        facts = self.context.view
        key = key_generations.stored_rotation(facts, "mon/mon.")
        if not key or key.is_unfinished:
            return
        quorum = {f"mon.{name}" for name in self.cluster.quorum_names}
        for member in self._members:
            excluded = not member.has_key and not member.blocker and member.name not in quorum
            if excluded and key_generations.stored_rotation(facts, member.record_name) != key:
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
            if not member.blocker
            and member.group not in delayed_groups
            and not self._is_last_of_its_service(member)
        )
        for _, similar_members in groupby(ready, _batch_key):
            for batch in self._batches(list(similar_members)):
                yield self._step(batch, self._generation)
        if not self._pending and not self._unfinished:
            yield self._step([], self._generation)

    def _batches(self, similar_members: Sequence[Member]) -> Iterator[Sequence[Member]]:
        """Split members with the same `_batch_key`, if they are OSDs that must restart."""
        if similar_members[0].group != "osd" or not similar_members[0].restarts:
            yield similar_members
            return
        by_id = {OsdId(int(member.name.removeprefix("osd."))): member for member in similar_members}
        while by_id:
            osds = ok_to_stop.proposed_batch(list(by_id), self.context.spec, self.cluster)
            yield [by_id.pop(osd) for osd in osds]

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
            if member.group in waiting_groups and self._delays_its_group(member):
                yield _waiting_reason(f"{_WAITS_FOR} {member.name}: {member.blocker}")
            elif member in waiting and not self._may_be_on_unreachable_host(member):
                yield from self._reasons_to_skip(member)
        if any(
            self._is_needed_on_unreachable_hosts(member) or self._may_be_on_unreachable_host(member)
            for member in waiting
        ):
            text = "it gets its new keys when it is back; if it is gone for good, drain it"
            yield from (_left_out_reason(host, text) for host in self._unreachable_hosts)

    def _reasons_to_skip(self, member: Member) -> Iterator[Reason]:
        """Yield why this member keeps its key for now, while the others of its group go on."""
        text = f"{_WAITS_FOR} {member.name}"
        if host := self._hosts_of_dead_osds.get(member.name):
            yield _left_out_reason(host, f"{text}: it is down and out; replace or remove it")
        elif member.blocker:
            yield _waiting_reason(f"{text}: {member.blocker}")
        elif self._is_last_of_its_service(member):
            text += ": it must restart, and no other daemon would serve its clients"
            yield Reason(code="KeyRotationWaits", message=text)

    def notices(self) -> Iterator[Reason]:
        too_old = releases.why_too_old(self.cluster)
        if self._has_old_generation("mon") and "mon" not in self._pending_groups and not too_old:
            yield MON_KEY_STAYS
        if self._generation > key_generations.FIRST and (others := self._unmanaged_users()):
            names_text = ", ".join(others)
            text = f"{FIELD} does not cover the keys of daemons that we do not run: {names_text}"
            yield Reason(code="KeysNotCovered", message=text)
        if self._key_type and not self._pending_groups:
            users_with_other_type = {
                user.entity for user in self.cluster.auth if user.key_type != self._key_type
            }
            names = [
                member.name for member in self._members if member.name in users_with_other_type
            ]
            if names:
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

        An unavailable mon always does, because all mons must restart for their common key.

        A daemon on an unreachable host never does. An unavailable OSD does only if it already has
        its new key, which may be the cause of its failure.

        Any other unavailable daemon causes a delay. A rotation may restart a second daemon, and two
        missing daemons could interrupt the service.
        """
        if not member.blocker:
            return False
        if member.group == "mon":
            return True
        if self._may_be_on_unreachable_host(member):
            return False
        return member.group != "osd" or member not in self._pending

    def _may_be_on_unreachable_host(self, member: Member) -> bool:
        if member.is_key_shared or member.hosts or not self._unreachable_hosts:
            return False
        return member.group != "osd" or member.name in self._osds_of_unreachable_hosts

    def _is_last_of_its_service(self, member: Member) -> bool:
        """Return whether a restart would interrupt clients, as the daemon's peers are away."""
        if not member.restarts or member.group not in self._groups_with_daemons_away:
            return False
        serving = [row for row in self._daemon_rows if row.serves]
        services = {row.set_name for row in serving if row.name == member.daemon}
        return not any(row.set_name in services and row.name != member.daemon for row in serving)

    def _is_needed_on_unreachable_hosts(self, member: Member) -> bool:
        """Return whether an unreachable host may have a copy of a shared key.

        In Kubernetes none has, because pods get their keys from Secrets.
        """
        if not member.is_key_shared or not self._unreachable_hosts:
            return False
        if self.context.view.platform.has_secrets:
            return False
        return member.group != "mon" or "mon" in self._groups_with_daemons_away

    def _awaits_only_unreachable_hosts(self, member: Member) -> bool:
        """Return whether all reachable hosts have the new shared key, and others may lack it."""
        stored = key_generations.stored_rotation(self.context.view, member.record_name)
        return self._is_needed_on_unreachable_hosts(member) and {*member.hosts} <= {*stored.hosts}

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
        """The members whose key has an old generation, and whose rotation has not begun.

        A rotation that waits only for unreachable hosts does not keep the next one from beginning.
        """
        interrupted = {
            member for member in self._unfinished if not self._awaits_only_unreachable_hosts(member)
        }
        pending = []
        for member in self._members:
            if member.group in self._pending_groups and member not in interrupted:
                stored = key_generations.stored_rotation(self.context.view, member.record_name)
                if stored.generation < self._generation:
                    pending.append(member)
        return pending

    @cached_property
    def _unreachable_hosts(self) -> list[HostName]:
        return members.unreachable_hosts(self.context.view)

    @cached_property
    def _hosts_of_dead_osds(self) -> dict[str, str]:
        return {
            f"osd.{osd.id}": osd.host for osd in self.cluster.osds if not osd.up and not osd.in_
        }

    @cached_property
    def _osds_of_unreachable_hosts(self) -> set[str]:
        """The OSDs that CRUSH has on no host that answers."""
        reachable = {host.name for host in self.context.view.hosts.values() if host.reachable}
        return {f"osd.{osd.id}" for osd in self.cluster.osds if osd.host not in reachable}

    @cached_property
    def _groups_with_daemons_away(self) -> set[str]:
        """The groups, apart from the OSDs, of which a daemon may be on an unreachable host."""
        unreachable = filter(self._may_be_on_unreachable_host, self._members)
        return {member.group for member in unreachable} - {"osd"}

    @cached_property
    def _daemon_rows(self) -> list[roster.Row]:
        return roster.rows(self.context.view)

    @cached_property
    def _blocker(self) -> Reason | None:
        """The reason why a key rotation must not begin now, or None."""
        if why := releases.why_too_old(self.cluster) or self._key_type_error():
            return Reason(code="KeyRotationRefused", message=f"{FIELD}: no key is rotated: {why}")
        if waits := next(self._unstable_conditions(), None):
            return replace(waits, message=f"no further key is rotated while {waits.message}")
        return None

    def _key_type_error(self) -> str:
        accepted = self.cluster.ciphers
        if not self._key_type or self._key_type in (accepted or ("aes",)):
            return ""
        command = f"run: ceph mon set auth_allowed_ciphers {','.join((*accepted, self._key_type))}"
        remedy = command if accepted else "upgrade to Ceph 19.2.6, 20.2.4 or later"
        return f"the mons accept no keys of the type {self._key_type}; remove keyType, or {remedy}"

    def _unstable_conditions(self) -> Iterator[Reason]:
        """Yield each temporary state of the cluster during which no rotation may begin."""
        cluster, facts = self.cluster, self.context.view
        running = releases.running_versions(cluster)
        if (
            not cluster.requests.are_known
            or not cluster.auth
            or cluster.failed_queries
            or not running
        ):
            yield _waiting_reason("Ceph does not answer all questions")
        if len(running) > 1:
            why = _waiting_reason("the daemons run different versions of Ceph")
            yield replace(why, awaits_upgrade=facts.upgrade is not None)
        # Before the mons, because a maintenance holds the rotation whatever the mons do.
        for request in decommissioning.host_requests(facts):
            if request.goal is HostGoal.MAINTENANCE:
                why = _waiting_reason(f"{request.host} is in maintenance")
                yield replace(why, awaits_maintenance=True)
        unreachable = {
            member.name for member in filter(self._may_be_on_unreachable_host, self._members)
        }
        for mon in cluster.mons:
            if mon.name not in cluster.quorum_names and f"mon.{mon.name}" not in unreachable:
                yield _waiting_reason(f"mon.{mon.name} is out of quorum")

    @cached_property
    def _names_by_group(self) -> Mapping[str, Sequence[str]]:
        return {
            group: [member.name for member in self._members if member.group == group]
            for group in self._pending_groups
        }

    @cached_property
    def _pending_counts(self) -> Counter[str]:
        return Counter(member.group for member in self._pending)

    def _groups_that_may_end(self, batch: Sequence[Member]) -> Mapping[str, Sequence[str]]:
        """Return the members of each group, except for groups that need more than this batch."""
        return {
            group: names
            for group, names in self._names_by_group.items()
            if self._pending_counts[group] <= len(batch)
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
        skips_unreachable_hosts = any(map(self._is_needed_on_unreachable_hosts, batch))
        is_regular_rotation = generation == self._generation and not self._blocker
        variables = {
            **self._delivery_variables(batch),
            "keys_generation": generation,
            "keys_type": self._key_type if is_regular_rotation else "",
            "keys_only_hosts": [str(host) for host in hosts] if skips_unreachable_hosts else [],
            "keys_groups": self._groups_that_may_end(batch) if is_regular_rotation else {},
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
        working = [member for member in batch if not member.blocker and not member.is_key_shared]
        awaited = [
            member.name for member in working if member.restarts and member.is_return_visible
        ]
        policy = ok_to_stop.restart_policy(self.context.spec, len(self.cluster.osds))
        return {
            "keys_group": batch[0].group if batch else "",
            "keys_users": [member.name for member in batch if member.has_key],
            "keys_live": [member.name for member in working if member.takes_key_while_running],
            "keys_restarts": [member.name for member in batch if member.restarts or member.blocker],
            "keys_awaited": awaited[0] if awaited else "",
            "keys_other_osds": awaited[1:],
            "keys_commit_first": any(
                member.takes_key_while_running and member.restarts for member in batch
            ),
            "keys_osds_need_consent": policy.checks_ok_to_stop,
        }


def _batch_key(member: Member) -> object:
    """Return a value for `groupby`. Members with the same value get new keys in one step.

    OSDs and MDS daemons are grouped by type and host. Each other daemon or user gets its own step.
    """
    return (member.group, member.hosts) if member.takes_key_while_running else member.name


def _change(member: Member, generation: int) -> Change:
    host = None if member.is_key_shared else member.hosts[0]
    stops = member.daemon if member.restarts else ""
    if not member.has_key:
        reason = "it reads the new key in its keyring only when it starts"
        subject = Subject(Noun.PART, member.name)
        return Change(action=Action.RESTART, subject=subject, host=host, reason=reason, stops=stops)
    effect = "it restarts" if member.restarts or member.blocker else "no restart"
    if member.group == "admin":
        effect = "copies that you made yourself stop working"
    elif member.name == "mon.":
        effect = "the mons then restart, one at a time"
    reason = f"to generation {generation}; {effect}"
    subject = Subject(Noun.KEY, member.name)
    return Change(action=Action.ROTATE, subject=subject, host=host, reason=reason, stops=stops)


def _waiting_reason(text: str) -> Reason:
    return Reason(code="KeyRotationWaits", message=text, transient=True)


def _left_out_reason(host: str, text: str) -> Reason:
    return Reason(code="KeyRotationWaits", host=HostName(host), message=text, is_isolated=True)
