"""Finds the version of Ceph that all daemons should run."""

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Facts
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import host_target
from orchestrator.planning.upgrades.releases import Version


def desired_version(spec: CephClusterSpec, facts: Facts) -> Version | None:
    """Return the Ceph version that the manifest asks for.

    Return None if the manifest sets no version, or if we cannot find out the version.
    """
    has_version_from_image = facts.platform.has_one_image
    return (
        image_version(facts) if has_version_from_image else host_target.upgrade_version(spec, facts)
    )


def image_version(facts: Facts) -> Version | None:
    """Return the Ceph version in the container image.

    Return None if it is unknown, and on bare hosts.
    """
    hosts = [host for host in facts.hosts.values() if supervisor.runs_image(host)]
    versions = host_target.versions(host.ceph_version for host in hosts)
    return versions.pop() if len(versions) == 1 else None
