"""Reports differences in Ceph version between the manifest's image, packages and daemons."""

from collections.abc import Iterator

from orchestrator.model.facts import Facts, Host
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.upgrades import host_target, releases, target
from orchestrator.shared import wording


def notices(spec: CephClusterSpec, view: View) -> Iterator[Reason]:
    yield from _image_not_followed(spec, view)
    if view.upgrade is None:
        yield from _not_restarted(spec, view)


def _image_not_followed(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report that the packages will not get the version in the image's tag.

    Either the tag names no version, or we may not change a host's packages (`is_managed`). Hosts
    without daemons count only if no cluster answers, as before its creation.
    """
    image = spec.ceph_version.image
    image_version = host_target.image_tag(spec)
    differing = []
    for host in facts.hosts.values():
        installed = releases.parse_version(host.ceph_version)
        is_relevant = host.daemons or facts.cluster is None
        if not installed or not is_relevant:
            continue
        matches_image = host_target.matching(image_version, [installed])
        if not matches_image and not host_target.is_managed(host):
            differing.append(f"{host.name} has {host.ceph_version}")
    uses_packages = any(not host.runtime.has_containers for host in facts.hosts.values())
    if image and not image_version and uses_packages:
        text = f"the tag of {image} names no version of Ceph; write one such as v20 or v20.2.5"
        yield Reason(code="ImageNotFollowed", message=f"spec.cephVersion.image: {text}")
    elif differing:
        text = (
            f"spec.cephVersion.image is {image}, "
            f"but {wording.join_limited(differing)}; these "
            "packages stay as they are unless the inventory says ceph_packages: managed"
        )
        yield Reason(code="ImageNotFollowed", message=text)


def _not_restarted(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report daemons from packages that run another version than the one installed on the host."""
    wanted = target.desired_version(spec, facts)
    for host in facts.hosts.values():
        installed = releases.parse_version(host.ceph_version)
        if host.containers.in_use:
            continue
        daemons_with_other_version = [
            f"{daemon.name} runs {daemon.version}"
            for daemon in host.daemons
            if not daemon.image and releases.parse_version(daemon.version) not in {None, installed}
        ]
        if installed and daemons_with_other_version:
            text = (
                f"Ceph {host.ceph_version} is installed, "
                f"but {wording.join_limited(daemons_with_other_version)}, so any "
                "restart changes the version"
            )
            if installed != wanted:  # otherwise the admin has done all this already
                text += f"; {upgrade_advice(host)}"
            yield Reason(code="VersionsDiffer", host=host.name, message=text)


def upgrade_advice(host: Host) -> str:
    """Say how the daemons get the version that is installed on this host."""
    text = "for an upgrade in Ceph's order, name that version in spec.cephVersion.image"
    if host_target.is_managed(host):
        return text
    return f"{text}, install it on all hosts, and set ceph_packages in the inventory"
