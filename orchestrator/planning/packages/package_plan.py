"""Plans the step that installs the needed packages, if the repositories have them.

A `Demand` says which programs one host needs, and at which version. Its `tag` is a full or partial
version, such as `(20,)`; `tag[0]` is the major release. Its `upgrades` is true if it is part of a
cluster upgrade. A `task` is the `PackageRequest` that Ansible gets for a demand.

A host's `offers` are the answers of its repositories, or None if they have not been queried yet.
`offers.named_failed` means that the repository in `ceph_package_repository` could not be read.
`host.packages.unfinished` is the version of an installation that was interrupted.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.daemons.packages import Offers, PackageRequest
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, PackageStep, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.planning.identity import foreign_hosts
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.packages import demands, images, lost_mons, needs, version_notices
from orchestrator.planning.packages.demands import Demand
from orchestrator.planning.proposals import Proposal
from orchestrator.planning.upgrades import host_target, known_versions, releases, version_checks
from orchestrator.planning.upgrades.host_target import Tag
from orchestrator.planning.upgrades.releases import Version

REPOSITORIES_NOT_QUERIED = Reason(
    code="PackageUnavailable", message="the repositories have not been asked yet", transient=True
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PackagePlan:
    """The part of a plan that installs packages.

    - `requests`: the packages to install, by host
    - `predicted_hosts`: predicted facts of hosts, with the programs that new daemons may use
    - `queries`: the hosts whose repositories must first be asked for their versions
    - `stops_upgrade`: the upgrade cannot begin, because a host cannot get its packages
    """

    requests: Mapping[HostName, PackageRequest] = field(default_factory=dict)
    changes: tuple[Change, ...] = ()
    predicted_hosts: Mapping[HostName, Host] = field(default_factory=dict)
    queries: Mapping[HostName, PackageRequest] = field(default_factory=dict)
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    stops_upgrade: bool = False

    def predict(self, view: View) -> View:
        """Return the view as it will be after the packages are installed.

        So the planners can place daemons on hosts that lack Ceph now. If `stops_upgrade` is true,
        all daemons keep their version.
        """
        pins = {}
        if self.stops_upgrade:
            pins = {
                name: Directive(is_pinned=True)
                for name, directive in view.directives.items()
                if directive.upgrade_to
            }
        return view.with_directives(pins).with_predicted_hosts(self.predicted_hosts)


def propose(inputs: Inputs) -> Proposal:
    """Propose the step that installs packages, if the cluster may be changed at all."""
    packages = inputs.packages
    layout = inputs.layout_for_prerequisites
    steps: tuple[PackageStep, ...] = ()
    if layout.admin_host and packages.requests:
        step = PackageStep(
            changes=packages.changes,
            hosts=packages.requests,
            fsid=layout.fsid,
            mons=layout.mons,
            admin_host=layout.admin_host,
        )
        steps = (step,)
    # On hosts where the installation is blocked, the advice to install a package would mislead.
    blocked_hosts = {why.host for why in packages.blocked if why.host} | packages.queries.keys()
    return Proposal(
        steps=steps,
        blocked=packages.blocked,
        notices=packages.notices,
        hidden_reasons=frozenset(("MissingPackage", host) for host in blocked_hosts),
        package_queries=packages.queries,
    )


def plan_packages(wanted: Objects, gathered: Facts) -> PackagePlan:
    """Plan the installation of Ceph's packages on the hosts.

    An upgrade begins only if all hosts can install the new version, with its dependencies.
    """
    spec = wanted.cluster.spec
    facts, _ = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(gathered))
    requested_tag = host_target.image_tag(spec)
    notices = tuple(version_notices.notices(spec, facts))
    if any(version_checks.blocking_reasons(spec, facts)):
        return PackagePlan(notices=notices)
    # An upgrade has begun once any daemon is upgraded.
    upgrade_has_begun = facts.upgrade is not None and any(
        part.upgraded for part in facts.upgrade.parts
    )
    all_demands = list(demands.find_demands(wanted, facts))
    # Before an upgrade begins, also check the hosts whose turn comes later.
    pending = [demand for demand in all_demands if demand.install_now or not upgrade_has_begun]
    mon_host_blockers = () if upgrade_has_begun else tuple(_mon_host_blockers(facts, pending))
    allowed = [demand for demand in pending if not (mon_host_blockers and demand.upgrades)]
    if without_offers := [demand for demand in allowed if demand.host.packages.offers is None]:
        queries = {
            demand.host.name: _install_task(demand, requested_tag, version=None)
            for demand in without_offers
        }
        return PackagePlan(queries=queries, blocked=(REPOSITORIES_NOT_QUERIED,), notices=notices)
    ganesha_not_offered = [demand for demand in allowed if _non_ceph_not_offered(demand)]
    other_demands = [demand for demand in allowed if demand not in ganesha_not_offered]
    plan = _from_offers(
        [*other_demands, *_without_ganesha(ganesha_not_offered)],
        requested_tag,
        begun=upgrade_has_begun,
    )
    return replace(
        plan,
        predicted_hosts={**_too_old_for_a_mon(facts, all_demands), **plan.predicted_hosts},
        blocked=(
            *plan.blocked,
            *mon_host_blockers,
            *map(_ganesha_unavailable, ganesha_not_offered),
        ),
        notices=(*notices, *plan.notices),
        stops_upgrade=plan.stops_upgrade or bool(mon_host_blockers),
    )


def _non_ceph_not_offered(demand: Demand) -> list[str]:
    """Return the non-Ceph packages (NFS-Ganesha) that the host needs and no repository has."""
    if _offers(demand.host).named_failed:
        return []  # the repository query failed, and that failure is reported instead
    names = needs.other_packages(demand.host, demand.programs)
    return [name for name in names if name not in _offers(demand.host).others]


def _without_ganesha(host_demands: Sequence[Demand]) -> Iterator[Demand]:
    """Yield the package installations with NFS-Ganesha left out.

    This lets hosts install Ceph even if they cannot get NFS-Ganesha.
    """
    for demand in host_demands:
        programs = tuple(program for program in demand.programs if program != needs.GANESHA)
        ceph_demand = replace(demand, programs=programs)
        host = ceph_demand.host
        if (
            needs.missing_programs(host, ceph_demand.programs)
            or _changes_version(ceph_demand)
            or host.packages.unfinished
        ):
            yield ceph_demand


def _ganesha_unavailable(demand: Demand) -> Reason:
    text = (
        f"no repository has {', '.join(_non_ceph_not_offered(demand))}; add a repository with "
        "NFS-Ganesha to the host, or put the hosts for NFS into the inventory's group nfss"
    )
    return Reason(code="PackageUnavailable", host=demand.host.name, message=text)


def _old_hosts(view: View) -> list[Host]:
    """Return the hosts that still lack the Ceph packages for the current upgrade."""
    if view.upgrade is None:
        return []
    target = releases.parse_version(view.upgrade.target)
    return [
        host for host in view.hosts.values() if releases.parse_version(host.ceph_version) != target
    ]


def _mon_host_blockers(view: View, host_demands: Sequence[Demand]) -> Iterator[Reason]:
    """Report mon hosts that cannot get the new packages. These hosts prevent the upgrade.

    Otherwise the upgrade would get stuck halfway. There would be no way back, because mons
    cannot be downgraded.
    """
    # These hosts will get the new packages, or need none because they run Ceph in containers.
    covered_hosts = {demand.host.name for demand in host_demands} | {
        host.name for host in images.container_hosts(view)
    }
    for host in _old_hosts(view):
        if host.daemons_of(DaemonType.MON) and host.name not in covered_hosts:
            why = (
                f"bring it back or drain it ({host.error})" if host.error else "end its maintenance"
            )
            if host.reachable and not host_target.is_managed(host):
                why = "install them, or set ceph_packages: managed for it"
            text = f"the upgrade does not begin while this mon's host lacks the new packages; {why}"
            yield Reason(code="UpgradeRefused", host=host.name, message=text)


def _too_old_for_a_mon(view: View, host_demands: Sequence[Demand]) -> dict[HostName, Host]:
    """Return changed host facts that keep new mons away from hosts with old Ceph packages.

    The result is empty until all mons are upgraded. After that, a mon with the old version
    could not join them. So we pretend that hosts with old packages lack the `ceph-mon`
    program. This applies only to hosts without a mon.

    While a failover is not due yet, no mon is added. The hosts that will get their packages for it
    keep the program then. Otherwise its announcement would say that no host can take the new mon.
    """
    spare_hosts = {
        demand.host.name for demand in host_demands if demand.failover is lost_mons.Failover.NOT_YET
    }
    hosts = _old_hosts(view) if lost_mons.mons_are_upgraded(view) else ()
    return {
        host.name: supervisor.without_program(host, demands.MON_PROGRAM)
        for host in hosts
        if not host.daemons_of(DaemonType.MON) and host.name not in spare_hosts
    }


def _from_offers(host_demands: Sequence[Demand], requested_tag: Tag, *, begun: bool) -> PackagePlan:
    """Plan these installations, each at the newest version that the hosts' repositories offer.

    If one host cannot get the packages of an upgrade that has not `begun`, no host is upgraded. A
    host without daemons that cannot get the right version counts as having no Ceph programs.
    """
    hosts = [demand.host for demand in host_demands]
    newest_by_tag = {
        tag: host_target.newest_offered(tag, hosts)
        for tag in {demand.tag for demand in host_demands}
    }
    tasks = [
        (demand, _install_task(demand, requested_tag, newest_by_tag[demand.tag]))
        for demand in host_demands
    ]
    refused = [(demand, task) for demand, task in tasks if not _is_possible(demand.host, task)]
    stops_upgrade = not begun and any(demand.upgrades for demand, _ in refused)
    install_now = [
        (demand, task)
        for demand, task in tasks
        if demand.install_now
        and _is_possible(demand.host, task)
        and not (stops_upgrade and demand.upgrades)
    ]
    unfit = (
        demand.host for demand, _ in refused if not demand.host.daemons and _changes_version(demand)
    )
    with_programs = {
        demand.host.name: needs.with_programs(demand.host, demand.programs, task.version)
        for demand, task in install_now
    }
    without_programs = {host.name: supervisor.without_any_program(host) for host in unfit}
    return PackagePlan(
        requests={demand.host.name: task for demand, task in install_now},
        changes=tuple(
            change for demand, task in install_now for change in _changes(demand.host, task)
        ),
        predicted_hosts=with_programs | without_programs,
        blocked=tuple(_unavailable(demand, task, requested_tag) for demand, task in refused),
        notices=tuple(
            _unread_repository(demand.host)
            for demand, _ in install_now
            if _offers(demand.host).error
        ),
        stops_upgrade=stops_upgrade,
    )


def _changes_version(demand: Demand) -> bool:
    return not host_target.matching(demand.tag, host_target.versions([demand.host.ceph_version]))


def _install_task(demand: Demand, requested_tag: Tag, version: Version | None) -> PackageRequest:
    """Return the request that installs `version`; without one, it only queries the repositories."""
    # An interrupted installation of the manifest's major release goes on with the manifest's tag.
    resumed = bool(demand.host.packages.unfinished) and requested_tag[:1] == demand.tag[:1]
    tag = requested_tag if demand.upgrades or resumed else demand.tag
    # Until a version is chosen, query the repositories for all packages that may be needed.
    major = max(tag[0], known_versions.SEPARATE_CEPH_VOLUME_SINCE) if tag else max(releases.NAMES)
    task = PackageRequest(
        names=needs.packages(demand.host, demand.programs, major),
        others=needs.other_packages(demand.host, demand.programs),
        release=_repository_name(tag),
        tag=releases.format_version(tag),
    )
    if version is None:
        return task
    names = needs.packages(demand.host, demand.programs, version[0])
    return replace(task, names=names, version=releases.format_version(version))


def _repository_name(tag: Tag) -> str:
    """Return the name of Ceph's package repository for `tag`, such as `20.2.4` or `tentacle`.

    Ceph has a repository for each exact version, and one with the newest version of each release.
    """
    if releases.parse_version(releases.format_version(tag)):  # the tag is an exact version
        return releases.format_version(tag)
    return releases.NAMES.get(tag[0] if tag else known_versions.DEFAULT, "")


def _offers(host: Host) -> Offers:
    return host.packages.offers or Offers()


def _not_offered(host: Host, task: PackageRequest) -> list[str]:
    offered = _offers(host).versions.get(task.version, {})
    return [name for name in task.names if name not in offered]


def _is_possible(host: Host, task: PackageRequest) -> bool:
    return not _not_offered(host, task) and task.version not in _offers(host).conflicts


def _changes(host: Host, task: PackageRequest) -> list[Change]:
    """Return a change for each package to install or upgrade, or a repair if there is none."""
    offers = _offers(host)
    changes = []
    for name in task.names:
        old = offers.installed.get(name)
        new = offers.versions[task.version][name]
        if old != new:
            action, reason = (Action.UPGRADE, f"{old} -> {new}") if old else (Action.INSTALL, new)
            subject = Subject(Noun.PACKAGE, name)
            changes.append(Change(action=action, subject=subject, host=host.name, reason=reason))
    changes += [
        Change(
            action=Action.INSTALL,
            subject=Subject(Noun.PACKAGE, name),
            host=host.name,
            reason=offers.others[name],
        )
        for name in task.others
        if name not in offers.installed
    ]
    why = f"the installation of Ceph {task.version} is incomplete"
    subject = Subject(Noun.PART, "packages")
    return changes or [Change(action=Action.REPAIR, subject=subject, host=host.name, reason=why)]


def _unread_repository(host: Host) -> Reason:
    text = f"the packages were chosen without a repository that failed: {_offers(host).error}"
    return Reason(code="RepositoryFailed", host=host.name, message=text)


def _unavailable(demand: Demand, task: PackageRequest, requested_tag: Tag) -> Reason:
    """Report why the host cannot install these packages."""
    host = demand.host
    offers = _offers(host)
    if offers.named_failed:
        text = (
            f"ceph_package_repository cannot be used ({offers.error}); try again, name one that "
            "has packages for this distribution, or remove it to use only the host's repositories"
        )
        return Reason(code="RepositoryFailed", host=host.name, message=text)
    if not _not_offered(host, task):
        hint = "; Ceph's RPMs need EPEL and CRB" if host.packages.manager == "dnf" else ""
        text = (
            f"Ceph {task.version} cannot be installed ({offers.conflicts[task.version]}); "
            f"solve that on the host, or name another version in spec.cephVersion.image{hint}"
        )
        return Reason(code="PackageConflict", host=host.name, message=text)
    version = task.version or releases.format_version(
        requested_tag if demand.upgrades else demand.tag
    )
    names = f"{', '.join(_not_offered(host, task))} of " if version in offers.versions else ""
    error = f"; {offers.error}" if offers.error else ""
    advice = "" if host.daemons else ", or take Ceph from its image with ceph_runtime: podman"
    text = (
        f"no repository has {names}Ceph {version or 'in any version'} (found: "
        f"{', '.join(offers.versions) or 'none'}{error}); set ceph_package_repository in the "
        f"inventory (such as: upstream), or name another version in spec.cephVersion.image{advice}"
    )
    return Reason(code="PackageUnavailable", host=host.name, message=text)
