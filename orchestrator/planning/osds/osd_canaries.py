"""Tests new startup options on one canary OSD. More OSDs restart only if the canary comes up.

Suppose that a new memory limit is too small for any OSD to start. `ceph osd ok-to-stop`
would still allow restarts as long as the data has enough copies. Without a canary, one
host after another would lose its OSDs.

The test stores no extra state. Each OSD already has a hash of the configuration that it
started with, and Ceph reports which OSDs are up.

In a large cluster, disks die all the time. So an OSD counts against the new options only if it ran
before it got them. And once many OSDs run with them, a few losses do not stop the restarts.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import Daemon, DaemonType, Host, Osd
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import drained_nodes
from orchestrator.planning.daemons.daemon_repair import did_not_come_back
from orchestrator.planning.upgrades import parts
from orchestrator.shared.wording import join_limited, pluralize

MOST_TOLERATED_LOSSES = 10
SUCCESSES_FOR_A_LOSS = 4
"""For each lost OSD that is tolerated, this many others must be up with the same options."""
_CLOCK_MARGIN_SECONDS = 300


def startup_options_hash(config_hash: str) -> str:
    """Return the part after the dot in an OSD's configuration hash.

    This part covers the options that an OSD reads only when it starts.
    """
    return config_hash.partition(".")[2]


def needs_restart(daemon: Daemon, directive: Directive, expected: str) -> bool:
    """Return whether the running OSD must restart.

    It must for an upgrade, for a redeployment, or if the startup options in its stored
    configuration hash (`daemon.config_hash`) differ from those in the hash `expected`.
    """
    current = startup_options_hash(daemon.config_hash)
    wanted = startup_options_hash(expected)
    has_old_options = bool(daemon.config_hash) and current != wanted
    has_old_version = bool(directive.upgrade_to or directive.redeploy_reason)
    return daemon.running and (has_old_version or has_old_options)


@dataclass(frozen=True, slots=True, kw_only=True)
class CanaryResults:
    """The results of restarting OSDs with new startup options.

    - `wanted`: the startup options that each OSD should have
    - `proven_options`: options that are known to work, because an OSD is up with them
    - `failed_osds`: OSDs that got their new options and did not come up
    - `tolerated`: such OSDs, if they are so few that the options cannot be the cause
    """

    wanted: Mapping[OsdId, str]
    proven_options: frozenset[str]
    failed_osds: tuple[tuple[OsdId, Host], ...]
    tolerated: tuple[OsdId, ...] = ()

    def allowed_osds(self, batch: Sequence[OsdId]) -> tuple[OsdId, ...]:
        """Return the OSDs in `batch` that may restart now.

        Startup options are "proven" if some OSD is already up with them. If the first OSD in
        `batch` will get proven options, return all OSDs that will get proven options. Otherwise,
        return only the first OSD, as a canary.
        """
        proven = tuple(osd for osd in batch if self.wanted.get(osd) in self.proven_options)
        return proven if proven and proven[0] == batch[0] else tuple(batch[:1])

    def blocker(self, waiting: Sequence[OsdId], namespace: str) -> Reason | None:
        """Check whether all restarted OSDs are up again.

        If one is still down, return the reason why further restarts must wait.
        """
        if not self.failed_osds:
            return None
        osd, host = self.failed_osds[0]
        more = ""
        if len(self.failed_osds) > 1:
            more = f", and {pluralize(len(self.failed_osds) - 1, 'more is', 'more are')} not either"
        log = supervisor.log_command(host, DaemonType.OSD, str(osd), namespace)
        where = f" on {host.name}" if host.platform.runs_tasks_on_hosts else ""
        text = (
            f"osd.{osd} was started with its new description and is not up{more}; "
            f"{len(waiting)} running OSDs are not restarted until it is. `{log}`{where} says why"
        )
        return Reason(code="OsdNotBack", host=host.name, message=text, transient=True)

    def notices(self) -> Iterator[Reason]:
        """Name the lost OSDs despite which the restarts go on."""
        if self.tolerated:
            names = join_limited([f"osd.{osd}" for osd in self.tolerated], MOST_TOLERATED_LOSSES)
            text = f"not up: {names}. The restarts go on, because many OSDs run with the same "
            yield Reason(code="OsdLossTolerated", message=f"{text}settings and version")


def evaluate_canaries(context: Context, expected: Callable[[Host, Daemon], str]) -> CanaryResults:
    """Find the startup options that work, and the OSDs that stayed down after a restart.

    The callback `expected` returns the configuration hash that an OSD should have. Hosts that
    failed in this run are included, because their OSDs may be down.
    """
    osds_in_map = context.known_osds or {}
    wanted: dict[OsdId, str] = {}
    successes: Counter[str] = Counter()
    lost: dict[OsdId, HostName] = {}
    for host, daemon in context.view.daemons(DaemonType.OSD):
        osd = osds_in_map.get(OsdId(int(daemon.id))) if is_whole(daemon.id) else None
        directive = context.view.directive(host, daemon)
        is_suspended = bool(directive.suspension)
        if osd is None or osd.uuid != daemon.osd_uuid or is_suspended:
            continue
        if parts.died_before_upgrade(osd, context.view) or _was_down_before_setup(osd, daemon):
            continue  # it is down, but not because of its options
        if drained_nodes.awaits_uncordon(host, daemon):
            continue  # it is down because its Kubernetes node was drained
        expected_hash = expected(host, daemon)
        wanted[osd.id] = startup_options_hash(expected_hash)
        has_new_options = _has_new_options(context, daemon, directive, wanted[osd.id])
        if has_new_options and osd.up:
            successes[wanted[osd.id]] += 1
        elif not osd.up and (
            has_new_options or did_not_come_back(daemon, expected_hash, directive)
        ):
            lost[osd.id] = host.name
    proven = frozenset(successes)
    if _are_losses_tolerable(Counter(wanted[osd] for osd in lost), successes):
        return CanaryResults(
            wanted=wanted, proven_options=proven, failed_osds=(), tolerated=tuple(sorted(lost))
        )
    hosts = context.view.hosts
    lost_with_hosts = tuple((osd, hosts[name]) for osd, name in sorted(lost.items()))
    return CanaryResults(wanted=wanted, proven_options=proven, failed_osds=lost_with_hosts)


def _has_new_options(context: Context, daemon: Daemon, directive: Directive, wanted: str) -> bool:
    """Return whether the OSD was set up with the wanted options, Ceph version and runtime."""
    upgrade = context.view.upgrade
    if directive.redeploy_reason:
        return False
    if upgrade and daemon.version not in {"", upgrade.target}:  # "" is an unknown version
        return False
    return bool(daemon.config_hash) and startup_options_hash(daemon.config_hash) == wanted


def _was_down_before_setup(osd: Osd, daemon: Daemon) -> bool:
    """Return whether the OSD went down before we last changed its files. False if unknown."""
    if osd.down_since is None or daemon.changed_at is None:
        return False
    return osd.down_since < daemon.changed_at - _CLOCK_MARGIN_SECONDS


def _are_losses_tolerable(losses: Counter[str], successes: Counter[str]) -> bool:
    """Return whether the losses are few. Both arguments count OSDs by their startup options."""
    return losses.total() <= MOST_TOLERATED_LOSSES and all(
        successes[options] >= SUCCESSES_FOR_A_LOSS * count for options, count in losses.items()
    )
