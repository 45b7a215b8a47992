"""Defines the view: the facts plus what the plan has decided so far.

Facts are observations, and planners never change them. A view may omit hosts, or show a host as it
will be after an earlier step of the plan. `reconcile/views.py` builds the views.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields, replace
from types import MappingProxyType

from orchestrator.model import adoption
from orchestrator.model.daemons.directive import NO_DIRECTIVE, Directive, Suspension
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import DaemonName, HostName
from orchestrator.model.objects import Objects
from orchestrator.model.terms import Terms

Directives = Mapping[tuple[HostName, DaemonName], Directive]

_KINDS_WITH_ADOPTED_DAEMONS = {DaemonType.MDS: "CephFilesystem", DaemonType.RGW: "CephObjectStore"}


@dataclass(frozen=True, slots=True, kw_only=True)
class View(Facts):
    """The facts, with the decisions so far. A rule that takes `Facts` works with a view too.

    - `upgrade`: the upgrade that is pending or under way
    - `directives`: what an upgrade, a maintenance, or a conversion between packages and containers
      asks of each daemon
    - `non_member_hosts`: the hosts that get no new daemon, because they are not part of the cluster
    - `adopted_by`: the filesystem or object store that each adopted daemon belongs to. Such a
      daemon has kept the name that another tool gave it, so only the manifest tells its resource.
    - `unconfirmed_fields`: the manifest's fields that must not act yet (see `new_fields.py`)
    - `terms`: what the admin's terms, or the newer files of another writer, hold back
    - `external_mons`: the ids of the mons that somebody else manages
    - `refused_renewals`: by the name of RGW pods, why their store refuses what their Secret has now
    """

    upgrade: Upgrade | None = None
    directives: Directives = field(default_factory=dict)
    non_member_hosts: frozenset[HostName] = frozenset()
    adopted_by: Mapping[str, str] = field(default_factory=dict)
    unconfirmed_fields: frozenset[str] = frozenset()
    external_mons: frozenset[str] = frozenset()
    terms: Terms = field(default_factory=Terms)
    refused_renewals: Mapping[str, str] = field(default_factory=dict)

    @staticmethod
    def of(facts: Facts) -> "View":
        """Return a view in which nothing is decided yet, or `facts` if it is a view already."""
        if isinstance(facts, View):
            return facts
        return View(**{part.name: getattr(facts, part.name) for part in fields(Facts)})

    def directive(self, host: Host, daemon: Daemon) -> Directive:
        """Return what is asked of this daemon.

        A daemon with Rook's do-not-reconcile label is suspended. Of the rest of its directive, only
        the pin to its Ceph version remains.
        """
        directive = self.directives.get((host.name, daemon.name), NO_DIRECTIVE)
        return (
            Directive(is_pinned=directive.is_pinned, suspension=Suspension.LABEL)
            if daemon.has_do_not_reconcile_label
            else directive
        )

    def with_directives(self, directives: Directives) -> "View":
        """Return the view in which these daemons have these directives."""
        return replace(self, directives={**self.directives, **directives}) if directives else self

    def with_adopted_daemons(self, objects: Objects) -> "View":
        """Return the view that knows which resource in `objects` has adopted which daemon."""
        adopted_by = {}
        for daemon_type, kind in _KINDS_WITH_ADOPTED_DAEMONS.items():
            for resource in objects.of(kind):
                for daemon_id in adoption.daemon_ids(resource.annotations):
                    adopted_by[f"{daemon_type}.{daemon_id}"] = resource.key.name
        return replace(self, adopted_by=adopted_by) if adopted_by else self

    def without_external_mons(self, ids: frozenset[str]) -> "View":
        """Return the view in which no host has these mons, so that no planner touches them."""
        if not ids:
            return self
        names = {f"mon.{mon_id}" for mon_id in ids}
        hosts = {}
        for host, mon in self.daemons(DaemonType.MON):
            if mon.id in ids:
                other_daemons = tuple(daemon for daemon in host.daemons if daemon.name not in names)
                hosts[host.name] = replace(host, daemons=other_daemons)
        return replace(self.with_predicted_hosts(hosts), external_mons=ids)

    def with_hosts(self, hosts: Mapping[HostName, Host]) -> "View":
        """Return the view that has only these hosts."""
        return replace(self, hosts=MappingProxyType(hosts))

    def with_predicted_hosts(self, hosts: Mapping[HostName, Host]) -> "View":
        """Return the view with some hosts as they will be after an earlier step."""
        return self.with_hosts({**self.hosts, **hosts}) if hosts else self
