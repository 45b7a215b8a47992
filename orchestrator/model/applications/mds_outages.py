"""Says why clients cannot use a filesystem."""

from collections.abc import Mapping

from orchestrator.model.daemons import overview
from orchestrator.model.derived import derived
from orchestrator.model.facts import DaemonType, Facts


@derived
def describe(name: str, facts: Facts) -> str:
    """Return a text if the filesystem exists, and one of its ranks has no MDS that serves."""
    filesystems = (facts.cluster.filesystems if facts.cluster else None) or ()
    filesystem = next((each for each in filesystems if each.name == name), None)
    if filesystem is None:
        return ""
    # Ceph lists a dead MDS as active until it has missed its beacons. Others may run an MDS too.
    serving = _serving_mds(facts)
    active = [mds for mds in filesystem.active if serving.get(mds, True)]
    if len(active) + filesystem.stopping >= filesystem.ranks:
        return ""
    return f"filesystem {name} has a rank that no MDS is known to serve"


@derived
def _serving_mds(facts: Facts) -> Mapping[str, bool]:
    return overview.serving(facts)[DaemonType.MDS]
