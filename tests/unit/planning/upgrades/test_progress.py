"""Test how many daemons an upgrade counts as done, as while one of two mgrs restarts."""

from dataclasses import replace

import pytest

from orchestrator.console import upgrades
from orchestrator.model.daemons.upgrade import Part, Upgrade
from orchestrator.model.facts import DaemonType
from orchestrator.model.plan import Plan
from orchestrator.planning.upgrades import parts, releases
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts

OLD, NEW = "18.2.7", "20.2.4"


@pytest.mark.parametrize(
    ("first", "in_ceph", "upgraded"),
    [
        (NEW, {OLD: 2}, 0),
        (NEW, {OLD: 1}, 0),
        (NEW, {OLD: 1, NEW: 1}, 1),
        (NEW, {NEW: 2}, 1),
        (OLD, {NEW: 2}, 0),
        (OLD, {NEW: 1}, 0),
        (OLD, {OLD: 1, NEW: 1}, 0),
    ],
)
def test_a_daemon_that_restarts_counts_once(first, in_ceph, upgraded):
    cluster_facts = three_host_facts()
    versions = {"store-a": first, "store-b": OLD}
    hosts = (
        replace(host, daemons=(facts.mgr(name, version=versions[name]),))
        if name in versions
        else replace(host, daemons=())
        for name, host in cluster_facts.hosts.items()
    )
    counts = {f"ceph version {version}": count for version, count in in_ceph.items()}
    cluster = replace(cluster_facts.cluster, versions={"mgr": counts})

    part = parts.upgrade_progress(
        DaemonType.MGR,
        facts.with_changes(cluster_facts, *hosts),
        cluster,
        releases.parse_version(NEW),
    )

    assert (part.upgraded, part.total) == (upgraded, 2)


@pytest.mark.parametrize("kind", [DaemonType.RGW, DaemonType.NFS, DaemonType.RBD_MIRROR])
@pytest.mark.parametrize("active", ["inactive", "active"])
def test_a_daemon_of_unknown_version_is_not_done(kind: DaemonType, active: str) -> None:
    cluster_facts = three_host_facts()
    daemons = (
        facts.daemon(kind, "s.a", record="r", version=NEW),
        facts.daemon(kind, "s.b", record="r", version="", active=active),
    )
    host = replace(cluster_facts.hosts["store-a"], daemons=daemons)
    cluster_facts = facts.with_changes(cluster_facts, host)

    part = parts.upgrade_progress(kind, cluster_facts, cluster_facts.cluster, (20, 2, 4))

    assert (part.upgraded, part.total, part.left) == (1, 2, 0)
    lines = _progress_lines(part)
    assert lines[1].split()[:5] == ["later", kind, "1", "of", "2:"]
    assert lines[2].strip() == "version unknown: 1"


def test_a_part_with_a_daemon_that_is_down_is_not_done() -> None:
    lines = _progress_lines(Part(type=DaemonType.MDS, upgraded=1, absent=1))

    assert lines[1].split()[0] == "later"
    assert lines[2].strip() == "down, or not back in the cluster yet: 1"


def _progress_lines(part: Part) -> list[str]:
    upgrade = Upgrade(sources=(OLD,), target=NEW, parts=(part,), current=DaemonType.OSD)
    return list(upgrades.progress_lines(Plan(upgrade=upgrade)))
