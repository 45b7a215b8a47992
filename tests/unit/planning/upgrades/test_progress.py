"""Test how many daemons an upgrade counts as done, as while one of two mgrs restarts."""

from dataclasses import replace

import pytest

from orchestrator.console import upgrades
from orchestrator.model.daemons.upgrade import Part, Upgrade
from orchestrator.model.facts import AuthEntity, DaemonType, Host
from orchestrator.model.plan import Plan
from orchestrator.model.view import View
from orchestrator.planning.upgrades import parts, releases, upgrade_reasons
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


@pytest.mark.parametrize("counted_by_ceph", [0, 1])
@pytest.mark.parametrize(
    ("kind", "daemon_id"),
    [
        (DaemonType.MGR, "z"),
        (DaemonType.MDS, "files-b"),
        (DaemonType.RGW, "objects.b"),
        (DaemonType.NFS, "shares.b"),
        (DaemonType.RBD_MIRROR, "b"),
        (DaemonType.FS_MIRROR, "fs-mirror"),
    ],
)
def test_a_daemon_of_a_dead_host_is_named_once(
    kind: DaemonType, daemon_id: str, counted_by_ceph: int
) -> None:
    cluster_facts = three_host_facts()
    entities = (kind.traits.entity(daemon_id), "client.rbd-mirror-peer")
    users = tuple(AuthEntity(entity=entity, caps={}) for entity in entities)
    cluster_facts = facts.with_changes(
        cluster_facts,
        Host(name="store-z", reachable=False),
        cluster=replace(cluster_facts.cluster, auth=users),
    )
    on_hosts = len(list(cluster_facts.daemons(kind)))
    part = Part(type=kind, upgraded=on_hosts, unseen=counted_by_ceph)
    upgrade = Upgrade(sources=(OLD,), target=NEW, parts=(part,), current=kind)

    upgrade = upgrade_reasons._with_uncounted(replace(View.of(cluster_facts), upgrade=upgrade))

    name = f"{kind}.{daemon_id}"
    text = "\n".join(upgrades.progress_lines(Plan(upgrade=upgrade)))
    assert name in (upgrade.without_version if counted_by_ceph else upgrade.uncounted)
    assert (text.count(name), "peer" in text) == (1, False)


def _progress_lines(part: Part) -> list[str]:
    upgrade = Upgrade(sources=(OLD,), target=NEW, parts=(part,), current=DaemonType.OSD)
    return list(upgrades.progress_lines(Plan(upgrade=upgrade)))


def test_many_osds_do_not_hide_an_mds_that_is_not_counted() -> None:
    names = (*(f"osd.{number}" for number in range(24)), "mds.files-b")
    upgrade = Upgrade(sources=(OLD,), target=NEW, parts=(), current=DaemonType.OSD, uncounted=names)

    assert " more, mds.files-b (down)" in "".join(upgrades.progress_lines(Plan(upgrade=upgrade)))
