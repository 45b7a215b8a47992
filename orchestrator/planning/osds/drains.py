"""Decides which OSDs Kubernetes may evict from their nodes, so that data stays available.

We follow Rook's rules. In a healthy cluster, one OSD may be evicted at a time.

Now suppose that the failure domain is the rack. An OSD in rack A is down, and placement groups
lack copies. Then all OSDs in rack A may be evicted, so that its nodes can be drained. OSDs in
other racks must stay until the placement groups have all their copies again. If one of them
fails meanwhile, those in rack A must stay too.

In a stretch cluster, the failure domain is the one inside a site, never the site.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict, dataclass
from functools import cached_property

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts, Osd
from orchestrator.model.formats import durations
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import ok_to_stop
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import Buckets

SETTLING_SECONDS = 60.0
"""How many seconds we give Ceph to notice the evicted OSDs after a node drain starts."""

DEFAULT_RECHECK_SECONDS = 60.0
"""Rook's default interval between two health checks of OSDs, in seconds."""

UNKNOWN_SECONDS = 5.0
"""Seconds until the next check, if Ceph's answers are incomplete."""

OSD, HOST = "osd", "host"
LEVELS = (OSD, HOST, *reversed(tuple(topology.LEVELS)))
"""Failure domains, narrowest first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EvictionRules:
    """The rules that say which OSD pods Kubernetes may evict.

    - `level`: the type of failure domain, such as `host`
    - `draining`: the failure domain that is being drained, or ""
    - `noout`: whether the drained domain gets Ceph's `noout` flag
    - `most`: the `maxUnavailable` of all OSDs together; 0 while a domain is drained
    - `domains`: the domains whose OSDs must keep running during the drain
    - `released`: the domains from which we remove the `noout` flag
    - `mons_away`: the mons of hosts in maintenance, which count as evicted already
    """

    level: str
    draining: str = ""
    noout: bool = False
    most: int = 0
    domains: tuple[str, ...] = ()
    released: tuple[str, ...] = ()
    mons_away: tuple[str, ...] = ()

    @property
    def is_temporary(self) -> bool:
        """Whether the eviction rules are temporary, for example until OSDs are up again."""
        return bool(self.draining) or not self.most

    @property
    def settings(self) -> dict[str, object]:
        """The rules as a dict of plain values."""
        settings = asdict(self)
        settings["domains"] = list(self.domains)
        settings["released"] = list(self.released)
        if self.mons_away:
            settings["mons_away"] = list(self.mons_away)
        else:
            del settings["mons_away"]  # to keep the hash that older releases stored
        return settings

    @property
    def reason(self) -> str:
        if self.draining in self.domains:  # even the drained domain must keep its OSDs
            return f"OSDs are down in more than one {self.level}: no OSD may be evicted"
        if self.draining:
            domain = f"{self.level} {self.draining}"
            return f"OSDs of {domain} are down or in maintenance: those elsewhere have to stay"
        if not self.most:
            return "PGs lack replicas, or a host is in maintenance: no OSD may be evicted"
        if self.most > 1 or self.level == OSD:  # OSDs that are down may use up the budget
            return f"no OSD may be evicted while {self.most} or more are down"
        return f"{self.most} OSD(s) may be evicted at a time"


@dataclass(frozen=True, kw_only=True)
class _Drain:
    """The cluster state that decides which OSDs may be evicted.

    - `level`: the type of failure domain, such as `host`
    - `previous_domain`: the failure domain that was being drained in the previous pass
    - `seconds`: the duration of that drain so far
    """

    spec: CephClusterSpec
    facts: Facts
    cluster: Cluster
    level: str
    previous_domain: str
    seconds: float

    @property
    def are_pgs_healthy(self) -> bool:
        pattern = self.spec.disruption_management.pg_healthy_regex
        return ok_to_stop.are_pgs_healthy(ok_to_stop.pgmap(self.cluster), pattern)

    def domain(self, osd: Osd) -> str:
        if self.level == HOST:
            return osd.host
        return self.cluster.crush_hosts.get(osd.host, {}).get(self.level, "")

    def domains_of(self, osds: Iterable[Osd]) -> set[str]:
        """Return the failure domains of those OSDs that are in one."""
        return {self.domain(osd) for osd in osds if self.domain(osd)}

    @cached_property
    def down_osds(self) -> tuple[Osd, ...]:
        """OSDs that should run but are down.

        An OSD should run if it has a Deployment. On a node that does not answer, we assume that
        every OSD should run.
        """
        deployed = {daemon.id for _, daemon in self.facts.daemons(DaemonType.OSD)}
        # `osd.host` is the name of a CRUSH bucket, and `buckets.bucket_name` gives that name for a
        # host. A host that `failed_in_run` did answer, but a task then failed on it.
        hosts = self.facts.hosts.values()
        buckets = Buckets(facts=self.facts)
        unreachable = (host for host in hosts if not host.reachable and not host.failed_in_run)
        unreachable_buckets = {buckets.bucket_name(host) for host in unreachable}
        return tuple(
            osd
            for osd in self.cluster.osds
            if not osd.up and (str(osd.id) in deployed or osd.host in unreachable_buckets)
        )

    @property
    def cordoned(self) -> set[str]:
        """The failure domains in which an OSD is down because its node is being drained."""
        buckets = Buckets(facts=self.facts)
        nodes = {buckets.bucket_name(host) for host in self.facts.hosts.values() if host.cordon}
        return {self.domain(osd) for osd in self.down_osds if osd.host in nodes}

    @property
    def in_maintenance(self) -> list[Osd]:
        """The OSDs of the hosts that a user has put into maintenance."""
        ids = {osd for request in decommissioning.maintenances(self.facts) for osd in request.osds}
        return [osd for osd in self.cluster.osds if osd.id in ids]

    def drained_domain(self) -> str:
        """Return the failure domain that is being drained, or "".

        A host in maintenance may be switched off at any moment, so it counts as drained.
        """
        if self.level == OSD:
            return ""
        if domain := self._domain_that_is_down():
            return domain
        return min(map(self.domain, self.in_maintenance), default="")

    def _domain_that_is_down(self) -> str:
        """Return the failure domain whose OSDs are down or whose PGs still recover, or ""."""
        down_domains = self.domains_of(self.down_osds)
        if not down_domains:
            # The OSDs are up again, but the drain lasts until their PGs are healthy.
            if not self.previous_domain or self.are_pgs_healthy or self._has_pg_wait_timed_out:
                return ""
            return self.previous_domain
        candidates = sorted(name for name in self.cordoned if name) or sorted(down_domains)
        domain = self.previous_domain if self.previous_domain in down_domains else candidates[0]
        # With healthy PGs, no drain is needed. But right after an eviction the PGs only look
        # healthy, because Ceph has not yet noticed that the OSDs are gone.
        has_ceph_noticed = domain == self.previous_domain and self.seconds >= SETTLING_SECONDS
        is_fresh_drain = domain in self.cordoned and not has_ceph_noticed
        if self.are_pgs_healthy and not self.down_with_pgs and not is_fresh_drain:
            return ""
        return domain

    @property
    def down_with_pgs(self) -> list[Osd]:
        """The down OSDs that still have PGs. Those PGs look clean until the mgr updates them."""
        has_pgs = ok_to_stop.pgmap(self.cluster).get("num_pgs")
        weights = self.cluster.crush_weights
        return [osd for osd in self.down_osds if has_pgs and osd.in_ and weights.get(osd.id) != 0]

    @property
    def _has_pg_wait_timed_out(self) -> bool:
        """Whether the wait for healthy placement groups has exceeded `pgHealthCheckTimeout`."""
        minutes = self.spec.disruption_management.pg_health_check_timeout
        return minutes > 0 and self.seconds >= 60 * minutes

    def needs_noout(self, draining: str) -> bool:
        """Return whether the domain `draining` gets the `noout` flag.

        It does while it is cordoned, until `osdMaintenanceTimeout` has passed.
        """
        minutes = self.spec.disruption_management.osd_maintenance_timeout
        seconds = self.seconds if draining == self.previous_domain else 0.0
        return bool(draining) and draining in self.cordoned and seconds < 60 * minutes

    def max_unavailable(self, draining: str) -> int:
        """Return how many OSDs may be unavailable at a time (`maxUnavailable`)."""
        if draining or self.in_maintenance:
            return 0
        if self.down_osds:
            # OSDs that are down already use up the budget, so add them. If the failure domain
            # is the OSD, no further OSD may be evicted.
            return 1 if self.level == OSD else len(self.down_osds) + 1
        # `is_whole` means that all PGs have all their copies.
        return 1 if self.are_pgs_healthy or ok_to_stop.is_whole(self.cluster) else 0


def eviction_rules(
    spec: CephClusterSpec, facts: Facts, notes: Mapping[str, str]
) -> EvictionRules | None:
    """Return the rules for the PodDisruptionBudgets.

    Return None if the state of the cluster is unknown. `notes` is the state that the
    previous pass saved: `draining` (the drained failure domain), `seconds` (the duration of
    the drain), and `noout` (whether that flag was set).
    """
    cluster = facts.cluster
    if cluster is None or {"osds", "status", "failure_domains"} & set(cluster.failed_queries):
        return None
    # Without the stored requests of users, we cannot know which hosts are in maintenance.
    if decommissioning.are_requests_unanswered(facts):
        return None
    previous_domain = notes.get("draining", "")
    drain = _Drain(
        spec=spec,
        facts=facts,
        cluster=cluster,
        level=smallest_failure_domain(cluster.failure_domains),
        previous_domain=previous_domain,
        seconds=float(notes.get("seconds") or 0.0),
    )
    draining = drain.drained_domain()
    noout = drain.needs_noout(draining)
    had_noout = bool(previous_domain) and notes.get("noout") == "true"
    keeps_noout = noout and previous_domain == draining
    return EvictionRules(
        level=drain.level,
        draining=draining,
        noout=noout,
        most=drain.max_unavailable(draining),
        domains=tuple(_protected_domains(drain, draining)),
        released=(previous_domain,) if had_noout and not keeps_noout else (),
        mons_away=tuple(
            sorted(mon for request in decommissioning.maintenances(facts) for mon in request.mons)
        ),
    )


def recheck_seconds(spec: CephClusterSpec) -> float:
    """Return how often to check temporary PodDisruptionBudgets, in seconds.

    For example, the budgets during a node drain are temporary. The interval comes from
    `healthCheck.daemonHealth.osd.interval` in the manifest.
    """
    seconds = float(durations.seconds(spec.health_check.daemon_health.osd.interval))
    return seconds if seconds > 0 else DEFAULT_RECHECK_SECONDS


def smallest_failure_domain(domains: tuple[str, ...]) -> str:
    """Return the smallest type of failure domain that any pool uses, such as `osd` or `host`.

    Every pool survives the loss of one domain of this type. Without pools, the result is `host`.
    """
    return next((level for level in LEVELS if level in domains), HOST)


def _protected_domains(drain: _Drain, draining: str) -> Iterator[str]:
    """Yield the failure domains whose OSDs must not be evicted during the drain.

    The drained domain is protected too while replicas are missing in another domain.
    """
    if draining:
        all_domains = drain.domains_of(drain.cluster.osds)
        other_failed_domains = drain.domains_of(drain.down_with_pgs) - {draining}
        yield from sorted(all_domains if other_failed_domains else all_domains - {draining})
