"""Plans which Ceph image the container hosts pull, and when each host switches to it.

All hosts pull and check an image before any host uses it. A host switches at the same point of an
upgrade at which it would get new packages. Daemons that it starts afterwards use the new image.
The "pinned" image is the digest that the manifest's tag had when it was first pulled.

`host.runtime` is what the inventory asks for: packages or a container engine. `host.containers` is
what the host has:

- `image`: its Ceph image; `in_use` says whether new daemons run from it
- `has_commands`: whether Ceph's commands are set up on the host
- `pulled`: an image that it has pulled but does not use yet; `unused` lists its former images
- `services`: the cephadm service of each of its containers
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.containers import Image, Runtime
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, ImageStep, Layout, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.planning.identity import foreign_hosts
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.packages import demands, needs
from orchestrator.planning.proposals import Proposal
from orchestrator.planning.upgrades import host_target, known_versions, releases, version_checks
from orchestrator.shared.wording import join_limited

_FULL_NAME = re.compile(r"(?:localhost|[\w-]{1,63}[.:][\w.:-]{1,200})/[a-z0-9][\w./:@-]{0,400}")
_LONG_DIGEST = re.compile(r"(sha256:[0-9a-f]{12})[0-9a-f]{52}")
_UPSTREAM_IMAGE = "quay.io/ceph/ceph"


@dataclass(frozen=True, slots=True)
class ImageTask:
    """A task for the role `image` on one host.

    `state` is the role's goal: the image `name` is `pulled`, `used` or `pruned`, or the host
    returns to `packages`. `action` and `reason` are for the line in the plan.
    """

    host: Host
    state: str
    action: Action
    name: str
    reason: str
    digest: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImagePlan:
    """The tasks of each step, and the hosts as they will be afterwards."""

    steps: tuple[Sequence[ImageTask], ...] = ()
    predicted_hosts: Mapping[HostName, Host] = field(default_factory=dict)
    blocked: tuple[Reason, ...] = ()


def propose(inputs: Inputs) -> Proposal:
    """Propose the steps that pull and use images, if the cluster may be changed at all."""
    layout = inputs.layout_for_prerequisites
    admin_host = layout.admin_host
    tasks_by_step = inputs.images.steps
    steps = tuple(
        _step(tasks, layout, admin_host) for tasks in tasks_by_step if tasks and admin_host
    )
    return Proposal(steps=steps, blocked=inputs.images.blocked, report_first=True)


def _step(tasks: Sequence[ImageTask], layout: Layout, admin_host: HostName) -> ImageStep:
    return ImageStep(
        changes=tuple(
            Change(
                action=task.action,
                subject=Subject(Noun.IMAGE, _LONG_DIGEST.sub(r"\1", task.name)),
                host=task.host.name,
                reason=task.reason,
            )
            for task in tasks
        ),
        roles={"image": {}},
        hosts={
            task.host.name: {
                "image_name": task.name,
                "image_digest": task.digest,
                "image_state": task.state,
            }
            for task in tasks
        },
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=admin_host,
    )


def container_hosts(facts: Facts) -> list[Host]:
    return [host for host in _hosts_in_service(facts) if host.runtime.has_containers]


def _hosts_in_service(facts: Facts) -> list[Host]:
    hosts_in_maintenance = demands.in_maintenance(facts)
    return [
        host
        for host in facts.hosts.values()
        if host.reachable and host.name not in hosts_in_maintenance
    ]


def with_default_image(wanted: Objects, facts: Facts) -> Objects:
    """Return the manifests with a default image, if containers need an image and none is set.

    The default is the image that hosts already use, or else Ceph's image of the mons' version.
    """
    spec = wanted.cluster.spec
    hosts = container_hosts(facts)
    if spec.ceph_version.image or not hosts:
        return wanted
    mons = facts.daemons(DaemonType.MON)
    running = host_target.versions(mon.version or host.ceph_version for host, mon in mons)
    oldest = min(running, default=(known_versions.DEFAULT,))
    upstream_image = f"{_UPSTREAM_IMAGE}:v{releases.format_version(oldest)}"
    mon_hosts = [host for host, _ in mons]
    present = (_image_name(host) for host in (*mon_hosts, *hosts) if _image_name(host))
    version = spec.ceph_version.model_copy(update={"image": next(present, upstream_image)})
    spec = spec.model_copy(update={"ceph_version": version})
    return replace(wanted, cluster=replace(wanted.cluster, spec=spec))


def validation_errors(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Yield the validation errors about runtimes and the image. They stop the whole plan."""
    hosts = facts.hosts.values()
    image = spec.ceph_version.image
    if without_runtime := [host for host in hosts if host.containers.in_use and not host.runtime]:
        text = (
            f"{join_limited([host.name for host in without_runtime])}: Ceph runs in "
            "containers there, and the inventory has no ceph_runtime; write "
            f"{without_runtime[0].containers.engine or 'podman'}, or "
            "packages to move the daemons out of their containers"
        )
        yield Reason(code="RuntimeUnset", message=text)
    for host in container_hosts(facts):
        if (engine := host.containers.engine) not in ("", host.runtime):
            text = (
                f"ceph_runtime is {host.runtime}, but {engine} runs its daemons; write {engine}. "
                "To change the engine, move the daemons to packages first"
            )
            yield Reason(code="RuntimeDiffers", host=host.name, message=text)
    if container_hosts(facts) and any(
        module.name == "cephadm" and module.enabled for module in spec.mgr.modules
    ):
        text = "spec.mgr.modules enables cephadm; remove that, or use `orchestrator release`"
        yield Reason(code="CephadmIsOn", message=text)
    pinned = host_target.pinned_image(spec, facts)
    if pinned and not host_target.matching(
        host_target.image_tag(spec), host_target.versions([pinned.version])
    ):
        text = f"its digest is that of Ceph {pinned.version}; remove `@sha256:…` to follow the tag"
        yield Reason(code="ImageNeeded", message=f"spec.cephVersion.image is {image}, but {text}")
    if container_hosts(facts) and not _FULL_NAME.fullmatch(image):
        text = f"is {image!r}, and containers need an image with its registry"
        yield Reason(
            code="ImageNeeded",
            message=f"spec.cephVersion.image {text}, such as {_UPSTREAM_IMAGE}:v20.2.5",
        )


def plan_images(wanted: Objects, gathered: Facts, *, paused: bool) -> ImagePlan:
    """Plan which hosts pull, use or stop using an image. If `paused`, no upgrade begins.

    There are up to four steps: hosts finish setting up the image that they have, hosts pull the
    pinned image, hosts switch to it, and hosts return to packages. If none of them has work and no
    upgrade is under way, former images are removed.
    """
    if not any(
        host.runtime.has_containers or host.containers.image for host in gathered.hosts.values()
    ):
        return ImagePlan()
    facts, _ = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(gathered))
    spec = wanted.cluster.spec
    programs_by_host = needs.programs(wanted, facts)
    if any(version_checks.blocking_reasons(spec, facts)):
        return ImagePlan()
    hosts = [host for host in container_hosts(facts) if programs_by_host[host.name]]
    pinned = host_target.pinned_image(spec, facts)
    reuse_tasks = list(_reuse_tasks(hosts))
    pulls, uses = _pull_and_use_tasks(spec.ceph_version.image, pinned, hosts, facts, paused=paused)
    switching_to_packages = [
        host
        for host in _hosts_in_service(facts)
        if host.runtime is Runtime.PACKAGES and host.containers.in_use
    ]
    lacking_packages = [
        host
        for host in switching_to_packages
        if not _has_packages(host, programs_by_host[host.name], facts)
    ]
    package_switches = [
        ImageTask(host, "packages", Action.DISABLE, _image_name(host), "ceph_runtime is packages")
        for host in switching_to_packages
        if host not in lacking_packages
    ]
    version = pinned.version if pinned else releases.format_version(host_target.image_tag(spec))
    predicted_hosts = dict(without_packages(facts).predicted_hosts)
    for task in (*reuse_tasks, *uses):
        host = needs.with_programs(task.host, programs_by_host[task.host.name], version)
        predicted_hosts[host.name] = _with_image_use(host, image=True)
    for task in package_switches:
        predicted_hosts[task.host.name] = _with_image_use(task.host, image=False)
    for host in lacking_packages:
        predicted_hosts[host.name] = needs.with_programs(
            host, programs_by_host[host.name], version=""
        )
    tasks_by_step = (reuse_tasks, pulls, uses, package_switches)
    is_idle = not any(tasks_by_step) and not facts.upgrade
    return ImagePlan(
        steps=(list(_prune_tasks(facts)),) if is_idle else tasks_by_step,
        predicted_hosts=predicted_hosts,
        blocked=tuple(map(_missing_packages_reason, lacking_packages)),
    )


def _pull_and_use_tasks(
    name: str, pinned: Image | None, hosts: Sequence[Host], facts: View, *, paused: bool
) -> tuple[list[ImageTask], list[ImageTask]]:
    """Return the tasks that pull the image `name`, and those that switch hosts to it."""
    on_other_image = [host for host in hosts if not _is_pinned_image(host.containers.image, pinned)]
    switching_hosts = [
        host for host in on_other_image if not paused and _may_use(host, pinned, facts)
    ]
    digest = pinned.digest if pinned else ""
    # If no running daemon is at risk, one step both pulls and activates the image.
    affects_daemons = any(host.daemons for host in on_other_image)
    pull_first = affects_daemons or (not pinned and not demands.is_new(facts))
    pulls = [
        ImageTask(
            host, "pulled", Action.INSTALL, name, "pulled and checked before a daemon stops", digest
        )
        for host in on_other_image
        if pull_first and not _is_pinned_image(host.containers.pulled, pinned)
    ]
    uses = [
        ImageTask(host, "used", Action.ENABLE, name, "for daemons that start", digest)
        if pull_first
        else ImageTask(host, "used", Action.INSTALL, name, f"with {host.runtime}", digest)
        for host in switching_hosts
    ]
    return pulls, uses


def must_come_first(facts: Facts) -> bool:
    """Return whether the image must be set up before other steps.

    Until a host with containers uses its image, the roles would expect packages there. That
    matters for a new cluster, and for hosts that already have containers of cephadm.
    """
    waiting = (host for host in container_hosts(facts) if not host.containers.in_use)
    return demands.is_new(facts) or any(host.containers.services for host in waiting)


def without_packages(facts: Facts) -> ImagePlan:
    """Return a plan that treats hosts without their image as having no Ceph programs.

    This prevents their first daemon from being started from packages that happen to be installed.
    """
    waiting = (
        host for host in container_hosts(facts) if not (host.containers.in_use or host.daemons)
    )
    return ImagePlan(
        predicted_hosts={host.name: supervisor.without_any_program(host) for host in waiting}
    )


def _is_pinned_image(image: Image | None, pinned: Image | None) -> bool:
    return bool(image and pinned and image.is_called(pinned.digest))


def _image_name(host: Host) -> str:
    return host.containers.image.name if host.containers.image else ""


def _with_image_use(host: Host, *, image: bool) -> Host:
    return replace(host, containers=replace(host.containers, in_use=image))


def _reuse_tasks(hosts: Sequence[Host]) -> Iterator[ImageTask]:
    """Yield a task for each host that has an image, but is not yet fully set up to use it."""
    for host in hosts:
        containers = host.containers
        if containers.image and not (containers.in_use and containers.has_commands):
            why = "the host has it already, and gets Ceph's commands from it"
            yield ImageTask(
                host, "used", Action.ENABLE, containers.image.name, why, containers.image.digest
            )


def _may_use(host: Host, pinned: Image | None, view: View) -> bool:
    """Return whether the host may switch to the pinned image now.

    During an upgrade, it switches when the upgrade reaches its daemons. Within one major version,
    a host with a daemon that is down may switch earlier, because the new image may fix the daemon.
    That exception does not apply while the upgrade is paused.
    """
    if view.upgrade:
        source_majors = {source.partition(".")[0] for source in view.upgrade.sources}
        target_major = view.upgrade.target.partition(".")[0]
        is_patch = source_majors == {target_major}
        may_fix_daemon = is_patch and not all(daemon.running for daemon in host.daemons)
        paused = not all(blocker.transient for blocker in view.upgrade.blockers)
        return demands.is_reached_by_upgrade(host, view.upgrade) or (may_fix_daemon and not paused)
    # No upgrade is planned (no quorum, or daemons not adopted yet), so keep the running version.
    running = host_target.versions(
        daemon.version or other.ceph_version
        for other in view.hosts.values()
        for daemon in other.daemons
    )
    return not (pinned and running) or releases.parse_version(pinned.version) in running


def _has_packages(host: Host, programs: Sequence[str], view: View) -> bool:
    """Return whether the host has all `programs` as packages, in the version of its containers."""
    acceptable_versions = (
        [view.upgrade.target] if view.upgrade else [daemon.version for daemon in host.daemons]
    )
    if host.containers.image:
        acceptable_versions.append(host.containers.image.version)
    is_same = releases.parse_version(host.ceph_version) in host_target.versions(acceptable_versions)
    return is_same and not needs.missing_programs(host, programs)


def _missing_packages_reason(host: Host) -> Reason:
    version = host.containers.image.version if host.containers.image else "the same version"
    text = (
        f"its daemons stay in containers until it has all their packages of Ceph {version} "
        f"(it has {host.ceph_version or 'none'}); install them, or write "
        f"ceph_runtime: {host.containers.engine or Runtime.PODMAN}"
    )
    return Reason(code="PackageUnavailable", host=host.name, message=text)


def _prune_tasks(facts: Facts) -> Iterator[ImageTask]:
    for host in _hosts_in_service(facts):
        if names := ", ".join(host.containers.unused):
            yield ImageTask(host, "pruned", Action.REMOVE, names, "no daemon uses it")
