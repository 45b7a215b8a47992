"""Plain facts in which the gate has something to decide.

The gate delays each step that stops a daemon which the cluster needs now. A letter names a host
(store-a), and also its mon and its mgr. `seen` is the facts before an edit. A daemon's `record` is
the hash of the configuration with which it was set up.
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
from tests.fakes.retirement import cluster as three_hosts

KEY_GROUPS = ("admin", "mon", "mgr", "crash", "exporter", "osd")


def cluster(hosts="abc", *, mons="abc", mgrs="ab", out_of_quorum=""):
    """Return a sound cluster. Each letter stands for a host, and the first three have an OSD."""
    addresses = {letter: f"192.0.2.{ord(letter) - ord('a') + 1}" for letter in hosts}
    monmap = tuple(MonmapEntry(name=mon, addr=addresses[mon]) for mon in mons)
    placed = {mon: PlacedMon(name=mon, host=f"store-{mon}", address=addresses[mon]) for mon in mons}
    conf = Conf(
        present=True, fsid=facts.OURS, mon_host=",".join(mon.addrs for mon in placed.values())
    )
    machines = []
    for number, letter in enumerate(hosts):
        host = facts.host(f"store-{letter}", conf=conf, ceph_version="20.2.4")
        daemons = [facts.mgr(letter)] if letter in mgrs else []
        if letter in mons:
            daemons.append(facts.mon(letter, record=mon_config_hash(placed[letter]), monmap=monmap))
        if number < 3:
            daemons.append(facts.osd(number, host))
            host = replace(host, devices=(facts.osd_disk("sdb", number),))
        machines.append(replace(host, daemons=tuple(daemons)))
    view = replace(
        three_hosts().cluster,
        mons=tuple(
            MonMember(name=mon, rank=rank, addrs=facts.addrs(addresses[mon]))
            for rank, mon in enumerate(mons)
        ),
        quorum_names=tuple(mon for mon in mons if mon not in out_of_quorum),
        mgr=Mgr(available=True, active=mgrs[0], standbys=tuple(mgrs[1:])),
    )
    identity = StoredIdentity(fsid=facts.OURS, established=True)
    return Facts(hosts=facts.hosts(*machines), cluster=view, identity=identity)


# Each of the following returns an edit: a function from facts to facts.


def ceph(**values):
    """Set fields of Ceph's own state."""
    return lambda seen: replace(seen, cluster=replace(seen.cluster, **values))


def host(letters, **values):
    """Set fields of these hosts."""

    def edit(seen):
        return facts.changed(
            seen, *(replace(seen.hosts[f"store-{name}"], **values) for name in letters)
        )

    return edit


def daemon(name, **values):
    """Set fields of the daemon with this name, such as `mon.a`."""

    def edit(seen):
        for placed in seen.hosts.values():
            daemons = (
                replace(old, **values) if old.name == name else old for old in placed.daemons
            )
            seen = facts.changed(seen, replace(placed, daemons=tuple(daemons)))
        return seen

    return edit


def stored(requests):
    """Add requests to those that are stored in the mons."""
    return lambda seen: ceph(intents={**seen.cluster.intents, **requests})(seen)


def restart(*names):
    """Store a request to restart each of these daemons."""
    return stored({f"restart/{name}": {} for name in names})


def outdated(name):
    """Let a daemon run with an earlier configuration."""
    return daemon(name, record="earlier.settings")


def maintenance(letter):
    """Put a host into maintenance, by force."""
    return lambda seen: host_requests.maintenance(
        seen, f"store-{letter}", force=True
    ).predict_facts(seen)


def cordon(letter):
    return host(
        letter, taints=(Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule"),)
    )


def mons_belong_on(letters):
    """Put these hosts into the inventory's group `mons`."""
    return host(letters, groups=("mons",))


def osd_down(number):
    def edit(seen):
        osds = [replace(osd, up=False) if osd.id == number else osd for osd in seen.cluster.osds]
        return ceph(osds=tuple(osds))(seen)

    return edit


def pgs(*states):
    """Let the cluster have one PG in each of these states."""
    listed = [{"state_name": state, "count": 1} for state in states]
    return ceph(status={"pgmap": {"num_pgs": len(states), "pgs_by_state": listed}})


def may_stop(*osds):
    """Let Ceph answer that these OSDs may stop together."""
    return ceph(ok_to_stop=(StopAnswer(osd=osds[0], ok=True, osds=osds),))


def may_not_stop(osd):
    return ceph(ok_to_stop=(StopAnswer(osd=osd, ok=False, reason="pg 1.0 would become inactive"),))


def pods(seen):
    """Make each host a node of Kubernetes, and each daemon a pod that runs."""
    for node in seen.hosts.values():
        running = tuple(replace(old, running_seconds=3600.0) for old in node.daemons)
        seen = facts.changed(seen, replace(node, pods=True, daemons=running))
    return seen


def old_keys(*groups):
    """Let only the keys of these types of daemons be older than generation 2."""

    def edit(seen):
        kinds = (DaemonType.MGR, DaemonType.OSD)
        users = (daemon.name for kind in kinds for _, daemon in seen.daemons(kind))
        done = {
            f"keys/{group}": {"keyGeneration": 2} for group in KEY_GROUPS if group not in groups
        }
        return ceph(
            auth=tuple(
                AuthEntity(entity=user, caps=CAPS[user.partition(".")[0]]) for user in users
            ),
            versions={"overall": {"ceph version 20.2.4 (a)": 1}},
            ciphers=("aes",),
            intents={**seen.cluster.intents, **done},
        )(seen)

    return edit
