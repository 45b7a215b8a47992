"""Facts for tests: a healthy cluster on three hosts, and functions to change it.

A daemon's `record` is the hash of the configuration with which it was set up. A `View` is the facts
together with what is decided or under way.
"""

from dataclasses import replace
from types import MappingProxyType
from typing import Any

from orchestrator.model.facts import (
    Cluster,
    Conf,
    Daemon,
    DaemonType,
    Device,
    Facts,
    Host,
    Mgr,
    MgrModules,
    MonmapEntry,
    MonMember,
    Osd,
    OsdLabel,
    StoredIdentity,
)
from orchestrator.model.names import Fsid, HostName, OsdId, pod_gateway_id
from orchestrator.model.plan import PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.context import Context
from orchestrator.planning.mgrs import mgrs
from orchestrator.planning.mons import mons
from orchestrator.planning.osds import osds
from tests.fakes.clusters import make_ceph_cluster

OUR_FSID = Fsid("0a1b2c3d-1111-4222-8333-444455556666")
FOREIGN_FSID = Fsid("9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff")
GIB = 1024**3
CEPH_PROGRAMS = ("ceph-mon", "ceph-mgr", "ceph-osd", "ceph-volume")
MONS = tuple(
    PlacedMon(name=letter, host=HostName(f"store-{letter}"), address=f"192.0.2.{number}")
    for number, letter in enumerate("abc", start=1)
)
MONMAP = tuple(MonmapEntry(name=mon.name, addr=mon.address) for mon in MONS)
MON_HOST = ",".join(f"[v2:{mon.address}:3300,v1:{mon.address}:6789]" for mon in MONS)


def make_spec(**values: Any) -> CephClusterSpec:
    """Return a parsed spec that uses all disks, with these fields."""
    return make_ceph_cluster(**values).spec


_DEFAULT_SPEC = make_spec()  # to parse it for each OSD would take a fifth of many tests' time


def addrs(address: str) -> tuple[str, ...]:
    return (f"v2:{address}:3300/0", f"v1:{address}:6789/0")


def osd_uuid(osd_id: int) -> str:
    """Return the uuid of the OSD with this id."""
    return f"11111111-0000-4000-8000-{osd_id:012}"


def disk(name: str, **values: Any) -> Device:
    """Return a blank disk of 10 GiB."""
    defaults = {
        "name": name,
        "path": f"/dev/{name}",
        "by_id": f"/dev/disk/by-id/wwn-{name}",
        "links": (f"/dev/disk/by-id/wwn-{name}",),
        "type": "disk",
        "size": 10 * GIB,
    }
    return Device(**{**defaults, **values})


def osd_disk(name: str, osd_id: int, fsid: Fsid = OUR_FSID) -> Device:
    """Return a disk that has the label of the OSD with this id."""
    label = OsdLabel(id=OsdId(osd_id), uuid=osd_uuid(osd_id), fsid=fsid)
    return disk(name, filesystem="ceph_bluestore", osd=label)


def host(name: str, **values: Any) -> Host:
    """Return a host that has only Ceph's packages.

    The last letter of its name gives the last number of its address.
    """
    number = ord(name[-1]) - ord("a") + 1
    defaults = {"name": HostName(name), "hostname": name, "binaries": CEPH_PROGRAMS}
    return Host(**{**defaults, "addresses": (f"192.0.2.{number}/24",), **values})


def unreachable_host(name: str) -> Host:
    """Return an unreachable host."""
    return Host(name=HostName(name), reachable=False, error="connection timed out")


def daemon(kind: DaemonType, name: str, **values: Any) -> Daemon:
    """Return a running, enabled daemon of this cluster."""
    defaults = {
        "data": True,
        "keyring": True,
        "active": "active",
        "enabled": True,
        "fsid": OUR_FSID,
    }
    return Daemon(type=kind, id=name, **{**defaults, **values})


def gateway_pods(store: str, **ports: int) -> Daemon:
    """Return the gateways of a store in Kubernetes, whose Service answers on these ports."""
    served = {"ready_pods": 1, "served_ports": ports or {"http": 80}, "running_seconds": 60.0}
    return daemon(DaemonType.RGW, pod_gateway_id(store), **served)


def with_extra_daemons(facts: Facts, *daemons: Daemon) -> Facts:
    """Return the facts with more daemons on the first host."""
    first = next(iter(facts.hosts.values()))
    return with_changes(facts, replace(first, daemons=(*first.daemons, *daemons)))


def mon(name: str, **values: Any) -> Daemon:
    """Return a running mon whose configuration is up to date."""
    record = mons.mon_config_hash(next((placed for placed in MONS if placed.name == name), MONS[0]))
    defaults = {"record": record, "monmap_epoch": 2, "monmap": MONMAP}
    return daemon(DaemonType.MON, name, **{**defaults, **values})


def mgr(name: str, **values: Any) -> Daemon:
    return daemon(DaemonType.MGR, name, **{"record": mgrs.mgr_config_hash(name), **values})


def osd(osd_id: int, on: Host, **values: Any) -> Daemon:
    """Return a running OSD whose configuration is up to date for the default spec on host `on`."""
    defaults = {"record": osds.osd_config_hash(_DEFAULT_SPEC, on), "osd_uuid": osd_uuid(osd_id)}
    return daemon(DaemonType.OSD, str(osd_id), **{**defaults, **values})


def hosts_by_name(*host_list: Host) -> dict[HostName, Host]:
    """Return the hosts by name."""
    return {member.name: member for member in host_list}


def empty_hosts(*names: str) -> View:
    """Return the facts of hosts that never had a cluster."""
    return View(hosts=MappingProxyType(hosts_by_name(*(host(name) for name in names))))


def ceph_state(**values: Any) -> Cluster:
    """Return the state of the healthy cluster as Ceph reports it."""
    defaults = {
        "fsid": OUR_FSID,
        "quorum_names": ("a", "b", "c"),
        "mons": tuple(
            MonMember(name=placed.name, rank=rank, addrs=addrs(placed.address))
            for rank, placed in enumerate(MONS)
        ),
        "osds": tuple(
            Osd(id=OsdId(number), uuid=osd_uuid(number), up=True, in_=True) for number in range(3)
        ),
        "mgr": Mgr(available=True, active="a", standbys=("b",)),
        "mgr_modules": MgrModules(
            enabled=("prometheus",), always_on=("balancer",), available=("alerts", "prometheus")
        ),
        "status": {"pgmap": {"num_pgs": 0, "pgs_by_state": []}},
        "df": {"pools": {}},
    }
    return Cluster(**{**defaults, **values})


def healthy_cluster() -> View:
    """Return the facts of a healthy cluster with three mons, two mgrs and three OSDs.

    With `make_spec(mgr={"count": 2})`, this cluster needs no changes.
    """
    cluster_hosts = []
    for number, name in enumerate(("store-a", "store-b", "store-c")):
        bare = host(name, conf=Conf(present=True, fsid=OUR_FSID, mon_host=MON_HOST))
        daemons = [mon(name[-1]), osd(number, bare)] + ([mgr(name[-1])] if number < 2 else [])
        cluster_hosts.append(
            replace(bare, daemons=tuple(daemons), devices=(osd_disk("sdb", osd_id=number),))
        )
    stored = StoredIdentity(fsid=OUR_FSID, established=True)
    return View(
        hosts=MappingProxyType(hosts_by_name(*cluster_hosts)), cluster=ceph_state(), identity=stored
    )


def with_changes(facts: Facts, *new_hosts: Host, **values: Any) -> Facts:
    """Return the facts with these hosts added. A new host replaces a host of the same name."""
    return replace(
        facts, hosts=MappingProxyType({**facts.hosts, **hosts_by_name(*new_hosts)}), **values
    )


def with_daemon_fields(facts: Facts, host_name: str, kind: DaemonType, **values: Any) -> Facts:
    """Return the facts with new values for the daemons of one type on one host."""
    old_host = facts.hosts[HostName(host_name)]
    daemons = (replace(old, **values) if old.type is kind else old for old in old_host.daemons)
    return with_changes(facts, replace(old_host, daemons=tuple(daemons)))


def planner_context(facts: Facts, **values: Any) -> Context:
    """Return what the planners get for these facts. `values` are fields of the spec."""
    return Context(
        spec=make_spec(**{"mgr": {"count": 2}, **values}),
        view=View.of(facts),
        fsid=OUR_FSID,
        mons=MONS,
        admin_host=HostName("store-a"),
    )


def with_more_osds(facts: Facts, host_name: str, *osd_ids: int) -> Facts:
    """Return the facts with further running OSDs on one host."""
    old_host = facts.hosts[HostName(host_name)]
    new_host = replace(
        old_host,
        daemons=(*old_host.daemons, *(osd(osd_id, old_host) for osd_id in osd_ids)),
        devices=(*old_host.devices, *(osd_disk(f"nvme{osd_id}n1", osd_id) for osd_id in osd_ids)),
    )
    template = facts.cluster.osds[0]
    entries = (replace(template, id=osd_id, uuid=osd_uuid(osd_id)) for osd_id in osd_ids)
    cluster = replace(facts.cluster, osds=(*facts.cluster.osds, *entries))
    return with_changes(facts, new_host, cluster=cluster)
