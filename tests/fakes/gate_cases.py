"""Plain facts in which the gate has something to decide.

The gate delays each step that stops a daemon which the cluster needs now. A letter names a host
(store-a), and also its mon and its mgr. A daemon's `record` is the hash of the configuration with
which it was set up.
"""

from dataclasses import replace

from orchestrator.model.facts import (
    AuthEntity,
    Conf,
    DaemonType,
    Facts,
    Mgr,
    MonmapEntry,
    MonMember,
    StopAnswer,
    StoredIdentity,
    Taint,
)
from orchestrator.model.plan import PlacedMon
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.mons.mons import mon_config_hash
from orchestrator.planning.users.caps import CAPS
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts

KEY_GROUPS = ("admin", "mon", "mgr", "crash", "exporter", "osd")


def make_facts(hosts="abc", *, mons="abc", mgrs="ab", out_of_quorum=""):
    """Return a sound cluster. Each letter stands for a host, and the first three have an OSD."""
    addresses = {letter: f"192.0.2.{ord(letter) - ord('a') + 1}" for letter in hosts}
    monmap = tuple(MonmapEntry(name=mon, addr=addresses[mon]) for mon in mons)
    placed = {mon: PlacedMon(name=mon, host=f"store-{mon}", address=addresses[mon]) for mon in mons}
    conf = Conf(
        present=True, fsid=facts.OUR_FSID, mon_host=",".join(mon.addrs for mon in placed.values())
    )
    machines = []
    for number, letter in enumerate(hosts):
        host = facts.host(f"store-{letter}", conf=conf, ceph_version="20.2.4")
        daemons = [facts.mgr(letter)] if letter in mgrs else []
        if letter in mons:
            daemons.append(facts.mon(letter, record=mon_config_hash(placed[letter]), monmap=monmap))
        if number < 3:
            daemons.append(facts.osd(number, host))
            host = replace(host, devices=(facts.osd_disk("sdb", osd_id=number),))
        machines.append(replace(host, daemons=tuple(daemons)))
    view = replace(
        three_host_facts().cluster,
        mons=tuple(
            MonMember(name=mon, rank=rank, addrs=facts.addrs(addresses[mon]))
            for rank, mon in enumerate(mons)
        ),
        quorum_names=tuple(mon for mon in mons if mon not in out_of_quorum),
        mgr=Mgr(available=True, active=mgrs[0], standbys=tuple(mgrs[1:])),
    )
    identity = StoredIdentity(fsid=facts.OUR_FSID, established=True)
    return Facts(hosts=facts.hosts_by_name(*machines), cluster=view, identity=identity)


# Each of the following returns an edit: a function from facts to facts.


def set_ceph_state(**values):
    """Set fields of Ceph's own state."""
    return lambda cluster_facts: replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, **values)
    )


def set_host_fields(letters, **values):
    """Set fields of these hosts."""

    def edit(cluster_facts):
        return facts.with_changes(
            cluster_facts,
            *(replace(cluster_facts.hosts[f"store-{name}"], **values) for name in letters),
        )

    return edit


def set_daemon_fields(name, **values):
    """Set fields of the daemon with this name, such as `mon.a`."""

    def edit(cluster_facts):
        for placed in cluster_facts.hosts.values():
            daemons = (
                replace(old, **values) if old.name == name else old for old in placed.daemons
            )
            cluster_facts = facts.with_changes(
                cluster_facts, replace(placed, daemons=tuple(daemons))
            )
        return cluster_facts

    return edit


def store_requests(requests):
    """Add requests to those that are stored in the mons."""
    return lambda cluster_facts: set_ceph_state(
        intents={**cluster_facts.cluster.intents, **requests}
    )(cluster_facts)


def request_restart(*names):
    """Store a request to restart each of these daemons."""
    return store_requests({f"restart/{name}": {} for name in names})


def make_outdated(name):
    """Let a daemon run with an earlier configuration."""
    return set_daemon_fields(name, record="earlier.settings")


def start_maintenance(letter):
    """Put a host into maintenance, by force."""
    return lambda cluster_facts: host_requests.maintenance(
        cluster_facts, f"store-{letter}", force=True
    ).predict_facts(cluster_facts)


def cordon(letter):
    return set_host_fields(
        letter, taints=(Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule"),)
    )


def mons_belong_on(letters):
    """Put these hosts into the inventory's group `mons`."""
    return set_host_fields(letters, groups=("mons",))


def osd_down(number):
    def edit(cluster_facts):
        osds = [
            replace(osd, up=False) if osd.id == number else osd
            for osd in cluster_facts.cluster.osds
        ]
        return set_ceph_state(osds=tuple(osds))(cluster_facts)

    return edit


def set_pg_states(*states):
    """Let the cluster have one PG in each of these states."""
    listed = [{"state_name": state, "count": 1} for state in states]
    return set_ceph_state(status={"pgmap": {"num_pgs": len(states), "pgs_by_state": listed}})


def may_stop(*osds):
    """Let Ceph answer that these OSDs may stop together."""
    return set_ceph_state(ok_to_stop=(StopAnswer(osd=osds[0], ok=True, osds=osds),))


def may_not_stop(osd):
    return set_ceph_state(
        ok_to_stop=(StopAnswer(osd=osd, ok=False, reason="pg 1.0 would become inactive"),)
    )


def run_as_pods(cluster_facts):
    """Make each host a node of Kubernetes, and each daemon a pod that runs."""
    for node in cluster_facts.hosts.values():
        running = tuple(replace(old, running_seconds=3600.0) for old in node.daemons)
        cluster_facts = facts.with_changes(cluster_facts, replace(node, pods=True, daemons=running))
    return cluster_facts


def make_keys_old(*groups):
    """Let only the keys of these types of daemons be older than generation 2."""

    def edit(cluster_facts):
        kinds = (DaemonType.MGR, DaemonType.OSD)
        users = (daemon.name for kind in kinds for _, daemon in cluster_facts.daemons(kind))
        done = {
            f"keys/{group}": {"keyGeneration": 2} for group in KEY_GROUPS if group not in groups
        }
        return set_ceph_state(
            auth=tuple(
                AuthEntity(entity=user, caps=CAPS[user.partition(".")[0]]) for user in users
            ),
            versions={"overall": {"ceph version 20.2.4 (a)": 1}},
            ciphers=("aes",),
            intents={**cluster_facts.cluster.intents, **done},
        )(cluster_facts)

    return edit
