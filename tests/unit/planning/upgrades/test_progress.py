"""Test how many daemons an upgrade counts while one of two mgrs restarts."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType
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
