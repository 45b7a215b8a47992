"""Facts of a healthy cluster that somebody else has built.

`facts.healthy_cluster()` has the hosts store-a, store-b and store-c; `letters` picks among them. A
daemon's `record` is the hash of the configuration with which it was set up. `intents` is what the
orchestrator has stored in the mons.
"""

from dataclasses import replace
from typing import Any

from orchestrator.model.adoption import HostAdoption, RunningOption
from orchestrator.model.facts import AuthEntity, DaemonType, Facts
from orchestrator.planning.handover import as_found
from tests.fakes import facts

MGR_USERS = tuple(
    AuthEntity(entity=f"mgr.{name}", caps=DaemonType.MGR.traits.caps) for name in "ab"
)
ADMIN_USER = AuthEntity(entity="client.admin", caps={"mon": "allow *", "mds": "allow"})
VERSIONS = {"overall": {"ceph version 20.2.4 (0123abcd) tentacle (stable)": 8}}


def facts_before_adoption(**ceph_fields: Any) -> Facts:
    """Return the facts of the cluster before adoption, without any trace of the orchestrator."""
    usual = {
        "auth": (ADMIN_USER, *MGR_USERS),
        "versions": VERSIONS,
        "pools": (),
        "filesystems": (),
        "intents": {},
    }
    healthy = facts.healthy_cluster()
    hosts = (
        replace(
            host,
            ceph_version="20.2.4",
            conf=replace(host.conf, ours="nothing"),
            daemons=tuple(replace(daemon, record="") for daemon in host.daemons),
        )
        for host in healthy.hosts.values()
    )
    return facts.with_changes(
        healthy, *hosts, cluster=facts.ceph_state(**usual | ceph_fields), identity=None
    )


def facts_after_adoption(**ceph_fields: Any) -> Facts:
    """Return the facts of the foreign cluster after the orchestrator's first run adopted it."""
    record = {"adoption/cluster": as_found.build_record(facts_before_adoption().cluster).document}
    adopted_facts = replace(
        facts.healthy_cluster(),
        cluster=facts_before_adoption(intents=record, **ceph_fields).cluster,
    )
    return with_host_fields(adopted_facts, "abc", adoption=HostAdoption(recorded=True))


def with_host_fields(cluster_facts: Facts, letters: str, **values: Any) -> Facts:
    """Return the facts with new values for fields of these hosts."""
    return facts.with_changes(
        cluster_facts,
        *(replace(cluster_facts.hosts[f"store-{letter}"], **values) for letter in letters),
    )


def with_conf_line(
    cluster_facts: Facts, letters: str, section: str, name: str, value: str
) -> Facts:
    """Return the facts with one line in the ceph.conf of these hosts.

    The OSDs of these hosts already run with that setting.
    """
    conf = replace(cluster_facts.hosts["store-a"].conf, sections={section: {name: value}})
    return with_host_fields(
        with_running_option(cluster_facts, letters, name, value), letters, conf=conf
    )


def with_running_option(cluster_facts: Facts, letters: str, name: str, value: str) -> Facts:
    """Return the facts in which these hosts report OSDs that run with this option from a file."""
    options = {name: RunningOption(value=value, source="file")}
    return with_host_fields(
        cluster_facts, letters, running_options={f"osd.{osd}": options for osd in range(3)}
    )
