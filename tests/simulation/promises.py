"""What must hold in a simulated cluster, judged from the model alone.

`Living.act` checks each act of the orchestrator. These checks are for the times in between.

`ceph` is the simulated cluster, and an act is one change to it. `ceph.requests()` returns the
requests in the mons' store by key, such as `host/store-1`, or `move/current` for a throttled
backfill. `works_without(hosts)` returns what would still work with these hosts off: the quorum and
PGs. `clients_without` does so for clients. `host.programs` is a host's version of Ceph.
"""

from itertools import combinations

from tests.fakes.machines.placement import DESTROYED, pg_name, pool_of

OPERATIONS = (
    "drain",
    "remove",
    "replace",
    "host drain",
    "maintenance",
    "restart",
    "reboot",
    "move",
    "upgrade",
    "keys",
    "conversion",
    "recovery",
)
_DEAD_DISK_CODES = {"KeyRotationWaits", "OsdNotBack", "OsdStarting", "RestartWaits"}
_LACK_OF_DISKS_CODES = {"OsdDataCannotMove", "OsdDraining", "NotOkToStop", "RestartWaits"}


def _is_upgrading(ceph):
    return any(unit.version not in {"", host.programs} for host, unit in _units(ceph))


def overlaps(life):
    """Return the pairs of operations that are open now."""
    open_operations = {"upgrade"} if _is_upgrading(life.ceph) else set()
    if _unconverted(life.ceph):
        open_operations.add("conversion")
    if any(host.recovering for host in life.ceph.machines.values()):
        open_operations.add("recovery")
    for key, request in life.ceph.requests().items():
        topic = key.partition("/")[0]
        goal = request.get("goal")
        if not request.get("done") and topic != "upgrade" and not _is_closed_rotation(key):
            operation = goal or topic
            open_operations.add("host drain" if (topic, goal) == ("host", "drain") else operation)
    return set(combinations([name for name in OPERATIONS if name in open_operations], 2))


def _unconverted(ceph):
    """Return the daemons that have not failed, and do not use the inventory's runtime yet."""
    is_podman = ceph.runtime == "podman"
    working = (unit for _, unit in _units(ceph) if unit.active != "failed")
    return [unit for unit in working if bool(unit.image) != is_podman]


def _is_closed_rotation(key):
    return key.startswith("keys/") and key.count("/") == 1


def _units(ceph):
    return [(host, unit) for host in ceph.machines.values() for unit in host.units.values()]


def check_status(ceph, status):
    """Assert that the cluster survives each loss of a host or OSD that its status calls safe."""
    level = status["overview"].get("survives", {}).get("level")
    working = ceph.works_without(())
    if level == "host":
        for host in ceph.machines:
            assert ceph.works_without({host}) == working, f"status promises to survive {host}"
    if working:
        for operation in status["overview"].get("operations", ()):
            if operation["progress"].startswith("it may be switched off"):
                _check_may_go_off(ceph, operation["subject"], working)
    if level:
        for osd in ceph.data.osds:
            survives = ceph.data.active([osd]) == ceph.data.active()
            assert survives, f"status promises to survive osd.{osd}"


def _check_may_go_off(ceph, host, working):
    assert ceph.works_without({host}) == working, f"status lets {host} go off"
    if hasattr(ceph, "clients_without"):
        assert ceph.clients_without({host}) == ceph.clients_without(()), f"clients need {host}"


def check_clients(ceph):
    served = sorted(ceph.clients_without(()))
    assert served == ["the CephFS client", "the NFS client", "the S3 client"], f"only {served}"


def check_applied(ceph, servers):
    """Assert that each daemon has the settings of its manifest, as it must after convergence."""
    for kind, wanted in servers.items():
        for name in (f"{kind}.{daemon}" for daemon in ceph.serving(kind)):
            entry = ceph.entries[name]
            assert ("resources" in entry) == ("resources" in wanted), f"{name} lacks an edit"
            assert entry.get("port") == wanted.get("port", entry.get("port")), (
                f"{name} lacks its port"
            )


def check_endpoint(ceph, url):
    """Assert that an address that `credentials` prints answers."""
    answering = set()
    for machine in ceph.machines.values():
        for port in ceph.gateway_ports(machine).values():
            answering |= {f"http://{machine.name}:{port}", f"http://{machine.address}:{port}"}
    assert not url or url in answering, f"nothing answers at {url}"


def check_copies(ceph):
    """Assert that Ceph, after hours without a run, has restored each copy that has a disk."""
    data = ceph.data
    requests = ceph.requests()
    if not ceph.quorum() or data.noout:
        return
    move = requests.get("move/current", {})
    leaving = {request.get("uuid") for request in requests.values()}
    usable_hosts = {
        osd.host
        for number, osd in data.osds.items()
        if osd.up and osd.uuid not in leaving and _may_take_data(move, number, osd)
    }
    for pg, (_, acting) in enumerate(data.sets()):
        is_down = len(acting) < pool_of(pg).needed
        wanted = min(pool_of(pg).size, len(usable_hosts))
        assert is_down or len(acting) >= wanted, f"PG {pg_name(pg)} lacks a copy"


def _may_take_data(move, number, osd):
    """Return False for a new or replaced OSD that the throttled backfill still keeps empty.

    A run that ends right after it has created an OSD leaves it to the next run to give it its
    weight. `known` is a hexadecimal bitmap of the ids of the OSDs that the backfill knows.
    """
    if not move:
        return True
    is_known = (int(move.get("known", "0"), 16) >> number) & 1
    if is_known and number not in move["replaced"]:
        return True
    return osd.weight > 1 and osd.reweight == 1


def check_end(ceph, result, mons):
    """Assert that the last run converged or gave a true reason, and left no flag or lock set."""
    assert not result.failed, result.outcome.failures
    unjustified = [
        reason for reason in result.plan.blocked if not _is_justified(ceph, reason.code, mons)
    ]
    assert not unjustified, unjustified
    is_autoscaler_paused = "upgrade/autoscaler" in ceph.requests()
    assert result.plan.upgrade or not is_autoscaler_paused, "the autoscaler stays held"
    flags = ceph.data.flags - ({"noautoscale"} if is_autoscaler_paused else set())
    assert (ceph.lock, flags, ceph.data.noout) == (None, set(), set()), "it stays"
    assert not [key for key in ceph.requests() if key.startswith("reboot/")], "a reboot stays"
    assert not any(host.recovering for host in ceph.machines.values()), "a recovery stays"
    if result.plan.converged:
        # In Kubernetes, a destroyed OSD keeps its Deployment for the new disk.
        gone = {f"osd.{number}" for number, osd in ceph.data.osds.items() if osd.uuid == DESTROYED}
        daemons = {name for machine in ceph.machines.values() for name in machine.units} - gone
        assert not [name for name in daemons if f"restart/{name}" in ceph.requests()], (
            "a restart stays"
        )
        assert not _is_upgrading(ceph), "it is not upgraded"
        assert not _unconverted(ceph), "it is not converted"
        assert not [secret for secret in ceph.secrets.values() if "pending_key" in secret], (
            "a key is pending"
        )
        assert len(ceph.quorum()) == len(ceph.members_in_map)
    if "move/current" not in ceph.requests():
        assert not ceph.data.upmaps, "upmaps stay"
        borrowed = {"osd_crush_initial_weight", "mgr/balancer/active"}
        assert not (left := borrowed & {name for _, name in ceph.config}), f"{left} stays"


def _is_justified(ceph, code, mons):
    """Return whether the cluster's state justifies a plan that is blocked with this code.

    `mons` is the manifest's number of mons. The goal `keep` cancels a request. A request with a
    `uuid` is for an OSD, and one with only a CRUSH `bucket` is for a host.
    """
    requests = [request for request in ceph.requests().values() if request.get("goal") != "keep"]
    leaving = {request["uuid"] for request in requests if "uuid" in request}
    hosts_with_osds = {
        osd.host for osd in ceph.data.osds.values() if osd.up and osd.uuid not in leaving
    }
    drained = {
        request["host"] for request in requests if "bucket" in request and "uuid" not in request
    }
    if code in {"MonPlacement", "MonNotReplaced", "HostExcluded"}:
        return len(ceph.machines.keys() - drained) < mons
    if code in _DEAD_DISK_CODES and any(unit.active == "failed" for _, unit in ceph.units("osd")):
        return True
    waits_for_upgrade = code == "KeyRotationWaits" and _is_upgrading(ceph)
    lacks_hosts = len(hosts_with_osds) < max(pool.size for pool in ceph.data.pools)
    return (code in _LACK_OF_DISKS_CODES or waits_for_upgrade) and lacks_hosts
