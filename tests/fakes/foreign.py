"""Facts of a healthy cluster that somebody else has built.

`facts.healthy()` has the hosts store-a, store-b and store-c; `letters` picks among them. The
parameter `seen` is the facts to change, and `view` has fields of Ceph's own state. A daemon's
`record` is the hash of the configuration with which it was set up. `intents` is what the
orchestrator has stored in the mons.
"""

from dataclasses import replace
from typing import Any

from orchestrator.model.adoption import HostAdoption, RunningOption
from orchestrator.model.facts import AuthEntity, DaemonType, Facts
from orchestrator.planning.handover import as_found
from tests.fakes import facts

MGRS = tuple(AuthEntity(entity=f"mgr.{name}", caps=DaemonType.MGR.about.caps) for name in "ab")
ADMIN = AuthEntity(entity="client.admin", caps={"mon": "allow *", "mds": "allow"})
VERSIONS = {"overall": {"ceph version 20.2.4 (0123abcd) tentacle (stable)": 8}}


def untouched(**view: Any) -> Facts:
    """Return the facts of the cluster before adoption, without any trace of the orchestrator."""
    usual = {
        "auth": (ADMIN, *MGRS),
        "versions": VERSIONS,
        "pools": (),
        "filesystems": (),
        "intents": {},
    }
    healthy = facts.healthy()
    hosts = (
        replace(
            host,
            ceph_version="20.2.4",
            conf=replace(host.conf, ours="nothing"),
            daemons=tuple(replace(daemon, record="") for daemon in host.daemons),
        )
        for host in healthy.hosts.values()
    )
    return facts.changed(healthy, *hosts, cluster=facts.view(**usual | view), identity=None)


def adopted(**view: Any) -> Facts:
    """Return the facts of the foreign cluster after the orchestrator's first run adopted it."""
    record = {"adoption/cluster": as_found.build_record(untouched().cluster).document}
    adopted_facts = replace(facts.healthy(), cluster=untouched(intents=record, **view).cluster)
    return on_hosts(adopted_facts, "abc", adoption=HostAdoption(recorded=True))


def on_hosts(seen: Facts, letters: str, **values: Any) -> Facts:
    """Return the facts with new values for fields of these hosts."""
    return facts.changed(
        seen, *(replace(seen.hosts[f"store-{letter}"], **values) for letter in letters)
    )


def with_line(seen: Facts, letters: str, section: str, name: str, value: str) -> Facts:
    """Return the facts with one line in the ceph.conf of these hosts.

    The OSDs of these hosts already run with that setting.
    """
    conf = replace(seen.hosts["store-a"].conf, sections={section: {name: value}})
    return on_hosts(running_with(seen, letters, name, value), letters, conf=conf)


def running_with(seen: Facts, letters: str, name: str, value: str) -> Facts:
    """Return the facts in which these hosts report OSDs that run with this option from a file."""
    options = {name: RunningOption(value=value, source="file")}
    return on_hosts(seen, letters, running_options={f"osd.{osd}": options for osd in range(3)})
