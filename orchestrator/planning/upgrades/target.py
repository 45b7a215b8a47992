"""Finds the version of Ceph that all daemons should run."""

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Facts
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import host_target
from orchestrator.planning.upgrades.releases import Version, parse_version


def desired_version(spec: CephClusterSpec, facts: Facts) -> Version | None:
    """Return the Ceph version that the manifest asks for.

    Return None if the manifest sets no version, or if we cannot find out the version.
    """
    return (
        image_version(facts)
        if facts.platform.has_one_image
        else host_target.upgrade_version(spec, facts)
    )


def image_version(facts: Facts) -> Version | None:
    """Return the Ceph version in the container image.

    Return None if it is unknown, and on bare hosts.
    """
    hosts = filter(supervisor.runs_image, facts.hosts.values())
    known = {version for host in hosts if (version := parse_version(host.ceph_version))}
    return known.pop() if len(known) == 1 else None
