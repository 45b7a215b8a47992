"""Answers Ceph's commands from a simulated cluster, so that the real modules can run against it.

A command that is not here fails the test.

`cluster` is a `Living`, and its `data` a `Placement`: the OSD map and the copies of each PG. An
"act" is a change that `Living.act` checks for harm. WEIGHT_ONE is a CRUSH weight of 1.0, HOLE a
shard without an OSD, and DESTROYED the uuid of a destroyed OSD. A pool's `needed` is the number of
copies or shards that hold all data of a PG.
"""

import errno
import json
from collections import Counter
from datetime import UTC, datetime
from functools import cached_property

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import crush_map

from tests.fakes.machines.crush import HOLE, PGS
from tests.fakes.machines.placement import DESTROYED, WEIGHT_ONE, pg_name, pg_number, pool_of
from tests.fakes.machines.pools import POOLS

PG_BYTES = 1 << 20


class Crush(crush_map.CrushMap):
    """Stands in for crushtool. Its compiled form is a tree as JSON."""

    @cached_property
    def hosts(self):
        return {host: dict(osds) for host, osds in json.loads(self.compiled)}

    @cached_property
    def dump(self):
        def bucket(number, name, kind, items):
            listed = [{"id": item, "weight": weight} for item, weight in items.items()]
            return {"id": number, "name": name, "items": listed} | _type_fields(kind, "type_name")

        hosts = [bucket(_bucket_id(host), host, "host", osds) for host, osds in self.hosts.items()]
        sums = {_bucket_id(host): sum(osds.values()) for host, osds in self.hosts.items()}
        devices = [
            {"id": osd, "name": f"osd.{osd}"} for osds in self.hosts.values() for osd in osds
        ]
        root = bucket(-1, "default", "root", sums)
        return {
            "buckets": [root, *hosts],
            "devices": devices,
            "rules": [pool.rule() for pool in POOLS],
        }

    def with_weight(self, osd, weight):
        return self.with_osd(osd, weight, {"host": self.parents[osd]["name"]})

    def with_osd(self, osd, weight, location):
        host = location["host"]
        hosts = {**self.hosts, host: {**self.hosts.get(host, {}), osd: int(weight * WEIGHT_ONE)}}
        return Crush(
            json.dumps([(name, list(hosts[name].items())) for name in sorted(hosts)]).encode()
        )

    def with_classes(self, changed, order):
        return self

    def map_pgs(self, pool, seeds, reweights):
        """Return the OSDs of each PG of a pool."""
        tree = tuple((host, tuple(osds.items())) for host, osds in self.hosts.items())
        sorted_reweights = tuple(sorted(reweights.items()))
        return [list(osds) for osds in POOLS[pool["pool"] - 1].places(tree, sorted_reweights)]


def _bucket_id(host):
    """Return the CRUSH id of a host: store-1 has -2, because the root has -1."""
    return -1 - int(host.rpartition("-")[2])


def _type_fields(kind, field="type"):
    return {field: kind, "type_id": {"osd": 0, "host": 1, "root": 11}[kind]}


class Client:
    """Methods that begin with `ask_` only read. Each that begins with `do_` is an act."""

    def __init__(self, cluster):
        self._cluster = cluster
        self._data = cluster.data

    def command(self, prefix, inbuf=b"", target="mon", **arguments):
        """Call the method that is named after the command: `osd dump` calls `ask_osd_dump`."""
        name = prefix.replace(" ", "_").replace("-", "_")
        if not self._cluster.quorum() or (target == "mgr" and not self._cluster.mgrs()):
            raise CephError(errno.ETIMEDOUT, f"{prefix}: timed out")
        if read_method := getattr(self, f"ask_{name}", None):
            return read_method(**arguments)
        change = getattr(self, f"do_{name}")
        content = {"content": inbuf} if inbuf else {}

        def act():
            change(**arguments, **content)
            self._data.changed()

        return self._cluster.act(f"ceph {prefix} {arguments}", act)

    def together(self, commands):
        return [self.command(prefix, **arguments) for prefix, arguments in commands]

    def read_bytes(self, prefix, **arguments):
        if prefix == "pg ls":
            return self._pg_table()
        return self.command(prefix, **arguments).encode()

    def _pg_table(self):
        """Return the plain-text output of `ceph pg ls`."""

        def text(osds):
            return str(osds).replace(" ", "").replace(str(HOLE), "NONE")

        rows = (
            f"{pg['pgid']} 100 {PG_BYTES} 0 {pg['state']} {text(pg['up'])} {text(pg['acting'])}"
            for pg in self._data.reports()
        )
        return "\n".join(("PG OBJECTS BYTES OMAP_BYTES* STATE UP ACTING", *rows)).encode()

    @property
    def _pools(self):
        return self._data.pools if self._data.copies else ()

    def ask_version(self):
        return {"version": "ceph version 20.2.4"}

    def ask_quorum_status(self):
        mons = [{"name": name} for name in self._cluster.members_in_map]
        return {"monmap": {"mons": mons}, "quorum_names": self._cluster.quorum()}

    def ask_mon_ok_to_stop(self, ids):
        if not self._cluster.has_quorum_without(ids):
            raise CephError(errno.EBUSY, "not enough monitors would be available")

    def ask_mgr_stat(self):
        return {"available": bool(self._cluster.mgrs())}

    def ask_mgr_dump(self):
        mgrs = self._cluster.view()["mgr"]
        standbys = [{"name": name} for name in mgrs["standbys"]]
        return {"active_name": mgrs["active"], "active_gid": 1, "standbys": standbys}

    def do_mgr_fail(self, who):
        """Do nothing: here the first mgr that runs is active, and a standby takes over at once."""

    def ask_fs_dump(self):
        return {"standbys": [], "filesystems": []}

    def ask_config_key_dump(self, key):
        return {name: text for name, text in self._cluster.keys.items() if name.startswith(key)}

    def ask_config_key_get(self, key):
        if key not in self._cluster.keys:
            raise CephError(errno.ENOENT, "no such key")
        return json.loads(self._cluster.keys[key])

    def ask_auth_get(self, entity):
        return [self._cluster.secrets.setdefault(entity, {"key": "first"})]

    def ask_config_dump(self):
        return self._cluster.store.view()["config"]

    def ask_osd_dump(self):
        data = self._data
        osds = [
            {"osd": osd_id, "uuid": osd.uuid, "up": osd.up, "in": bool(osd.reweight)}
            | {"weight": osd.reweight, "up_from": osd.up_from}
            | {"state": ["destroyed"] if osd.uuid == DESTROYED else []}
            for osd_id, osd in sorted(data.osds.items())
        ]
        return {
            "epoch": data.epoch,
            "crush_version": data.epoch,
            "osds": osds,
            "osd_xinfo": [
                {
                    "osd": osd_id,
                    "down_stamp": f"{datetime.fromtimestamp(osd.down_at, UTC):%FT%T.%f%z}",
                }
                for osd_id, osd in data.osds.items()
                if not osd.up
            ],
            "pools": [pool.entry() for pool in self._pools],
            "pg_upmap": [{"pgid": pg_name(pg), "osds": [*to]} for pg, to in data.upmaps.items()],
            "pg_upmap_items": [],
            "flags_set": sorted(data.flags),
            "crush_node_flags": {host: ["noout"] for host in data.noout},
            "erasure_code_profiles": dict(
                profile for pool in self._pools for profile in pool.profiles().items()
            ),
            "require_min_compat_client": "luminous",
            "full_ratio": 0.95,
            "backfillfull_ratio": 0.9,
        }

    def ask_osd_tree(self):
        tree = dict(self._data.tree)
        root = {"id": -1, "name": "default", "children": [_bucket_id(host) for host in tree]}
        hosts = (
            {"id": _bucket_id(host), "name": host, "children": list(dict(osds))}
            | _type_fields("host")
            for host, osds in tree.items()
        )
        osds = (
            {"id": osd_id, "name": f"osd.{osd_id}", "crush_weight": osd.weight / WEIGHT_ONE}
            | _type_fields("osd")
            for osd_id, osd in self._data.osds.items()
        )
        return {"nodes": [root | _type_fields("root"), *hosts, *osds]}

    def ask_osd_getcrushmap(self):
        return json.dumps(self._data.tree)

    def ask_osd_crush_rule_dump(self):
        return [pool.rule() for pool in self._data.pools]

    def ask_osd_crush_class_ls(self):
        return []

    def ask_df(self):
        stored = PGS * PG_BYTES
        pools = [
            {
                "id": pool.id,
                "stats": {"stored": stored, "bytes_used": stored * pool.size // pool.needed},
            }
            for pool in self._pools
        ]
        return {"stats": {"num_osds": 1, "num_per_pool_osds": 1}, "pools": pools}

    def ask_osd_df(self):
        pgs, used = Counter(), Counter()
        for pg, copies in enumerate(self._data.copies):
            for osd, _shard in copies:
                pgs[osd] += 1
                used[osd] += PG_BYTES // pool_of(pg).needed
        nodes = [
            {"id": osd_id, "kb": osd.size >> 10, "kb_used": used[osd_id] >> 10, "pgs": pgs[osd_id]}
            | ({} if osd.up and osd.reweight else {"kb": 0})
            for osd_id, osd in self._data.osds.items()
        ]
        return {"nodes": nodes}

    def ask_status(self):
        states = Counter(pg["state"] for pg in self._data.reports())
        listed = [{"state_name": state, "count": count} for state, count in states.items()]
        return {"pgmap": {"num_pgs": len(self._data.copies), "pgs_by_state": listed}}

    def ask_pg_stat(self):
        states = Counter(pg["state"] for pg in self._data.reports())
        return {"num_pg_by_state": [{"name": name, "num": n} for name, n in states.items()]}

    def ask_pg_ls(self, states):
        listed = [pg for pg in self._data.reports() if states[0] in pg["state"]]
        return {"pg_ready": True, "pg_stats": listed}

    def ask_pg_ls_by_osd(self, osd):
        listed = [pg for pg in self._data.reports() if osd in (*pg["up"], *pg["acting"])]
        return {"pg_ready": True, "pg_stats": listed}

    def ask_osd_ok_to_stop(self, ids):
        osds = set(map(int, ids))
        inactive_pgs = []
        for pg, (_up, acting) in enumerate(self._data.sets()):
            acting_osds = {osd for osd, _shard in acting}
            if acting_osds & osds and len(acting_osds - osds) < pool_of(pg).min_size:
                inactive_pgs.append(pg_name(pg))
        if inactive_pgs:
            raise CephError(
                errno.EBUSY, "unsafe", json.dumps({"bad_become_inactive": inactive_pgs})
            )
        return {"ok_to_stop": True, "osds": sorted(osds)}

    def ask_osd_safe_to_destroy(self, ids):
        """List the OSDs without PGs. If an OSD is down, all PGs must also be clean."""
        pgs = self._data.reports()
        used = {osd for pg in pgs for osd in (*pg["up"], *pg["acting"])}
        is_clean = all(pg["state"] == "active+clean" for pg in pgs)
        free = (osd for osd in map(int, ids) if osd not in used)
        return {"safe_to_destroy": [osd for osd in free if is_clean or self._data.osds[osd].up]}

    def do_config_key_set(self, key, content):
        self._cluster.keys[key] = content.decode()

    def do_config_key_rm(self, key):
        self._cluster.keys.pop(key, None)

    def do_config_set(self, who, name, value, force):
        self._cluster.config[who, name] = value

    def do_config_rm(self, who, name):
        self._cluster.config.pop((who, name), None)

    def do_balancer_on(self):
        self._cluster.config["mgr", "mgr/balancer/active"] = "true"

    def do_balancer_off(self):
        self._cluster.config["mgr", "mgr/balancer/active"] = "false"

    def do_auth_rm(self, entity):
        self._cluster.users.discard(entity)

    def do_auth_get_or_create_pending(self, entity):
        (keys,) = self.ask_auth_get(entity)
        keys.setdefault("pending_key", f"after {keys['key']}")

    def do_auth_commit_pending(self, entity):
        (keys,) = self.ask_auth_get(entity)
        keys["key"] = keys.pop("pending_key", keys["key"])

    def do_osd_set(self, key):
        self._data.flags.add(key)

    def do_osd_unset(self, key):
        self._data.flags.discard(key)

    def do_osd_set_group(self, flags, who):
        self._data.noout.update(who)

    def do_osd_unset_group(self, flags, who):
        self._data.noout.difference_update(who)

    def do_osd_reweight(self, id, weight):  # noqa: A002 - as Ceph names it
        self._data.osds[id].reweight = int(weight * WEIGHT_ONE) / WEIGHT_ONE  # as Ceph rounds
        self._data.osds[id].out_from = 0.0

    def do_osd_out(self, ids):
        for osd in map(int, ids):
            self.do_osd_reweight(osd, 0.0)

    def do_osd_in(self, ids):
        for osd in map(int, ids):
            self.do_osd_reweight(osd, 1.0)

    def do_osd_crush_reweight(self, name, weight):
        self._data.osds[int(name.removeprefix("osd."))].weight = int(weight * WEIGHT_ONE)

    def do_osd_setcrushmap(self, content, prior_version):
        for _host, osds in json.loads(content):
            for osd, weight in osds:
                self._data.osds[osd].weight = weight

    def do_osd_crush_remove(self, name):
        self._data.hosts.discard(name)

    def do_osd_pg_upmap(self, pgid, id):  # noqa: A002 - as Ceph names it
        if len(id) == pool_of(pg_number(pgid)).size:
            self._data.upmaps[pg_number(pgid)] = tuple(id)

    def do_osd_rm_pg_upmap(self, pgid):
        self._data.upmaps.pop(pg_number(pgid), None)

    def do_osd_down(self, ids):
        """Do nothing, because an OSD that still runs comes up again."""

    def do_osd_destroy_actual(self, id, yes_i_really_mean_it):  # noqa: A002 - as Ceph names it
        if self._data.osds[id].up:
            raise CephError(errno.EBUSY, f"osd.{id} is not `down`")
        self._data.osds[id].uuid = DESTROYED
        self._data.forget_data(id)
        self._cluster.users.discard(f"osd.{id}")
        self._cluster.secrets.pop(f"osd.{id}", None)

    def do_osd_purge_actual(self, id, yes_i_really_mean_it):  # noqa: A002 - as Ceph names it
        self.do_osd_destroy_actual(id, yes_i_really_mean_it)
        del self._data.osds[id]
