"""Gathers the facts about a Ceph cluster that planning needs.

If a command fails, its error is added to `errors` and its section is left out. A missing section
thus means "not known", and an empty section means "there is nothing". Keys and secrets are never
included.
"""

from __future__ import annotations

import errno
import time
from functools import partial
from typing import TYPE_CHECKING, Any

from ..ceph import (
    ceph_client,
    cephx_keys,
    config_dump,
    config_view,
    failed_modules,
    full_ratios,
    large_entries,
    owned,
)
from ..cephadm import state as cephadm
from ..cluster import locks, managed_resources, sampling, stored_requests
from ..cluster.cephfs import file_view, filesystems
from ..cluster.mirroring import mirror_view
from ..cluster.osds import (
    decommission_checks,
    down_times,
    grown_osds,
    osd_usage,
    spare_osds,
    stoppable,
)
from ..cluster.pool import pools, rados_namespaces, stopped_pgs
from ..cluster.rgw import gateway_options, zone_peers
from ..common.crush_rules import named_steps
from ..common.failure import ANY_ERROR, describe
from ..mon import local_mon
from ..s3 import store_view
from ..sites import realm_view
from .questions import NO_EXTRA_QUERIES, ExtraQueries

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Mapping, Sequence

    from ..mon.monmap import Member, MonView
    from ..shared.gate_facts import MgrFacts, MonFacts, OkToStopFacts, OsdFacts, QuorumFacts

_LOCKS_COMMAND = "config-key dump"
_PG_LIMIT_COMMAND = "config get"
_ARGUMENTS: Mapping[str, Mapping[str, Any]] = {
    _LOCKS_COMMAND: {"key": locks.PREFIX},
    _PG_LIMIT_COMMAND: {"who": "mon", "key": "mon_max_pg_per_osd"},  # `config dump` has no defaults
}
_COMMANDS = (
    "status",
    "versions",
    "df",
    "osd dump",
    "osd tree",
    "osd crush rule dump",
    "fs dump",
    "mgr dump",
    "auth ls",
    _LOCKS_COMMAND,
    _PG_LIMIT_COMMAND,
)
# The keys in `answers` for results that are not the output of one Ceph command. SECRETS has the
# digests of the config values that must not be shown.
SECRETS = "secrets"
SAFE_TO_DESTROY = "spare osds"
STOPPED_PGS = "stopped pgs"
REQUEST_STATES = "request states"
GROWN_OSDS = "grown osds"
DOWN_SINCE = "osds down since"
USAGE = "osd usage"
MANAGED_RESOURCES = "made objects"
STORED_REQUESTS = "intents"
NAMESPACES = "rados namespaces"
REALMS = "realms"
PEERS = "zone peers"
FILES = "files"
CEPHADM = "cephadm"
STORES = "object stores"
MIRRORING = "mirroring"
OWNED_CONFIG = f"config-key get {owned.KEY}"
_LOGIN_ERRORS = (errno.EACCES, errno.EPERM, errno.ENOENT)
_CONNECTION_ERRORS = (errno.ETIMEDOUT, errno.EPIPE, errno.ENOTCONN)


def collect(
    mon_view: MonView,
    timeout: float,
    keyrings: Sequence[tuple[str, str]],
    secret_digests: Collection[str] = (),
    extra_queries: ExtraQueries = NO_EXTRA_QUERIES,
) -> dict[str, Any]:
    """Gather facts about the cluster. The result also lists the errors that occurred.

    - `mon_view`: the status of one mon, which provides the first facts
    - `keyrings`: pairs of a Ceph user name and a keyring file. If the login fails with one
      pair, the next pair is tried.
    - `secret_digests`: digests of secret values. A config option with such a value is shown only
      as its digest.
    - `extra_queries`: what else to ask, such as which OSDs may stop for a restart
    """
    errors: list[str] = []
    answers: dict[str, Any] = {}
    stoppable_osds: list[OkToStopFacts] = []
    placement_facts: dict[str, Any] = {}
    mons = local_mon.fallback_mon_host()
    for name, keyring in keyrings:
        try:
            with ceph_client.CephClient(
                name=name, keyring=keyring, timeout=timeout, **mons
            ) as client:
                answers = run_queries(
                    client,
                    errors,
                    timeout,
                    grown=extra_queries.grown,
                    thorough=extra_queries.thorough,
                    claimed=extra_queries.claimed,
                    only_claims=extra_queries.only_claims,
                )
                stoppable_osds = stoppable.check_until_ok(
                    client, extra_queries.osds, extra_queries.max_osds, timeout
                )
                placement_facts = _placement_facts(
                    client, answers.get(STORED_REQUESTS), extra_queries.question
                )
            break
        except ceph_client.CephError as error:
            errors.append(f"connect: {error.message}")
            if error.errno not in _LOGIN_ERRORS:
                break
    ok_to_stop = {"ok_to_stop": stoppable_osds} if extra_queries.osds else {}
    return {
        **quorum_facts(mon_view),
        **build_sections(answers, errors, secret_digests),
        **ok_to_stop,
        **placement_facts,
        "errors": errors,
    }


def _placement_facts(
    client: ceph_client.CephClient, requests_dump: object, question: Mapping[str, Any] | None
) -> dict[str, Any]:
    """Return facts about data placement, if they are asked for or a throttled backfill runs.

    `question` is a what-if query. With the key `details`, it asks for an audit's details instead.
    """
    is_moving = (
        isinstance(requests_dump, dict) and f"{stored_requests.PREFIX}move/current" in requests_dump
    )
    if not (is_moving or question):
        return {}
    if question and "details" in question:
        from . import audit_details  # noqa: PLC0415 - imported only where needed

        return {"details": audit_details.query(client)}
    from ..placement import placement_view  # noqa: PLC0415 - imported only where needed

    return placement_view.sections(client, question, is_moving=is_moving)


def run_queries(  # noqa: PLR0913 - one keyword for each optional question
    client: ceph_client.CephClient,
    errors: list[str],
    timeout: float,
    *,
    grown: bool = False,
    thorough: bool = False,
    claimed: Sequence[tuple[str, str, str]] = (),
    only_claims: Sequence[str] | None = None,
) -> dict[str, Any]:
    """Run the Ceph queries that planning needs, and map each query to its answer.

    After the timeout, the remaining queries are skipped. Failures are appended to the error list.
    Queries to the mgr come last, because a mgr that has just failed does not answer. The flag
    `grown` adds a query for OSDs that are larger than their CRUSH weight. With `thorough`, long
    lists are read completely instead of as a sample, and the queries have more time.

    `claimed` has the store, bucket and user of each ObjectBucketClaim in Kubernetes. `only_claims`
    names the claims whose users and buckets are read; None means all.
    """
    answers: dict[str, Any] = {}
    deadline = time.monotonic() + timeout + (sampling.THOROUGH_SECONDS if thorough else 0)
    queries = _queries(client, answers, timeout, grown=grown)
    for command, query in queries.items():
        if time.monotonic() > deadline:
            errors.append(f"{command}: not asked, the cluster is too slow")
            continue
        try:
            answers[command] = query()
        except ceph_client.CephError as error:
            errors.append(error.message)
            if error.errno in _CONNECTION_ERRORS:
                deadline = 0.0  # skip the remaining queries
        except ANY_ERROR as error:
            errors.append(f"{command}: odd answer ({describe(error)})")
    if USAGE not in answers and "df" in answers:  # unknown usage must not look like empty pools
        answers[USAGE] = osd_usage.query(client, answers["df"], {"available": False})
    if MANAGED_RESOURCES in answers:  # this needs no mgr, and has its own timeout
        records = store_view.filter_bucket_claims(answers[MANAGED_RESOURCES], only_claims)
        answers[STORES] = store_view.query(client, answers, records, claimed, thorough=thorough)
        seconds = max(timeout, deadline - time.monotonic())
        answers[REALMS] = realm_view.query(
            client, answers[MANAGED_RESOURCES], answers.get("osd dump"), seconds
        )
    return answers


def _queries(
    client: ceph_client.CephClient, answers: Mapping[str, Any], timeout: float, *, grown: bool
) -> dict[str, Callable[[], Any]]:
    """Return the queries in the order to run them. Later ones read earlier results in `answers`."""
    queries: dict[str, Callable[[], Any]] = {
        command: partial(client.command, command, **_ARGUMENTS.get(command, {}))
        for command in _COMMANDS
    }
    queries["status"] = partial(failed_modules.status_with_details, client)
    queries[config_dump.COMMAND] = partial(config_dump.read_options, client)
    queries[MANAGED_RESOURCES] = partial(managed_resources.dump_records, client)
    queries[STORED_REQUESTS] = partial(stored_requests.dump, client)
    queries[OWNED_CONFIG] = partial(large_entries.get, client, owned.KEY)
    queries[DOWN_SINCE] = lambda: down_times.query(client, answers.get("osd dump"))
    queries["dashboard"] = lambda: config_view.read_dashboard(client, answers.get("mgr dump"))
    queries[SAFE_TO_DESTROY] = lambda: spare_osds.query(
        client, answers.get("osd dump"), answers.get("mgr dump")
    )
    queries[STOPPED_PGS] = lambda: stopped_pgs.query(
        client, answers.get("status"), answers.get("mgr dump"), answers.get("osd dump")
    )
    queries[REQUEST_STATES] = lambda: decommission_checks.request_states(
        client, answers.get(STORED_REQUESTS), answers.get("osd dump"), answers.get("mgr dump")
    )
    queries[CEPHADM] = lambda: (
        cephadm.describe(client) if cephadm.is_module_enabled(answers.get("mgr dump")) else None
    )
    if grown:
        queries[GROWN_OSDS] = lambda: grown_osds.query(client, answers.get("mgr dump"))
    queries[PEERS] = lambda: zone_peers.query(client, answers.get("versions"), timeout)
    queries[USAGE] = lambda: osd_usage.query(client, answers.get("df"), answers.get("mgr dump"))
    queries[NAMESPACES] = lambda: rados_namespaces.query(client, answers.get(MANAGED_RESOURCES))
    queries[FILES] = lambda: file_view.query(client, answers, timeout)
    # This comes last, so that an unreachable peer takes no time from other queries.
    queries[MIRRORING] = lambda: mirror_view.query(client, answers, timeout)
    return queries


def quorum_facts(view: MonView) -> QuorumFacts:
    mons = [_mon(member) for member in view.members]
    quorum: QuorumFacts = {"fsid": view.fsid, "quorum_names": view.quorum_names, "mons": mons}
    if view.ciphers:
        quorum["ciphers"] = list(view.ciphers)
    if view.tiebreaker:
        quorum["tiebreaker"] = view.tiebreaker
    return quorum


def _mon(member: Member) -> MonFacts:
    mon: MonFacts = {"name": member.name, "rank": member.rank, "addrs": list(member.addrs)}
    return {**mon, "location": member.location} if member.location else mon


def build_sections(
    answers: Mapping[str, Any], errors: list[str], secret_digests: Collection[str] = ()
) -> dict[str, Any]:
    """Convert Ceph's raw `answers` into sections of cluster facts, such as `osds` and `pools`.

    If an answer cannot be parsed, only the sections that depend on it are left out.
    """
    object_records = answers.get(MANAGED_RESOURCES)
    secret_option_digests = (
        gateway_options.secret_options(managed_resources.parse_records(object_records))
        if isinstance(object_records, dict)
        else ()
    )
    answers = {
        DOWN_SINCE: {},
        **answers,
        SECRETS: frozenset((*secret_digests, *secret_option_digests)),
    }
    sections = {}
    for section, (commands, build) in _SECTIONS.items():
        if all(command in answers for command in commands):
            try:
                sections[section] = build(*(answers[command] for command in commands))
            except ANY_ERROR as error:
                errors.append(f"{section}: odd answer ({describe(error)})")
    return sections


def require_dict(answer: Any) -> dict[str, Any]:  # noqa: ANN401 - JSON
    if not isinstance(answer, dict):
        raise TypeError(f"not an object: {answer!s:.80}")
    return answer


def capacity(answer: Mapping[str, Any]) -> dict[str, Any]:
    """Return the cluster's total and used space, and the number of RADOS objects in each pool.

    The object counts are in `pools`. Empty pools and Ceph's own pools are left out.

    If Ceph's pool list is unreadable, `pools` is omitted. An empty `pools` would be
    dangerous: it tells the caller that the cluster has no data and may be deleted.
    """
    pools = _pool_object_counts(answer.get("pools"))
    return {**require_dict(answer["stats"]), **({} if pools is None else {"pools": pools})}


def _pool_object_counts(pools: Any) -> dict[str, int] | None:  # noqa: ANN401 - whatever Ceph printed
    """Map the name of each non-empty pool to its number of RADOS objects.

    Ceph's own pools are left out: their names begin with a dot. Return None if `pools` cannot be
    read.
    """
    try:
        stats_by_pool = {str(pool["name"]): pool["stats"] for pool in pools}
        user_pools = {
            name: stats for name, stats in stats_by_pool.items() if not name.startswith(".")
        }
        objects = {name: int(stats["objects"]) for name, stats in user_pools.items()}
    except (ArithmeticError, LookupError, TypeError, ValueError):
        return None
    return {name: count for name, count in objects.items() if count}


def osds(
    dump: Mapping[str, Any],
    tree: Mapping[str, Any],
    stopped_since: Mapping[int, float] | None = None,
) -> list[OsdFacts]:
    host_and_class_by_id = osd_hosts_and_classes(tree)
    listed = [
        _osd(osd, *host_and_class_by_id.get(int(osd["osd"]), ("", ""))) for osd in dump["osds"]
    ]
    since = {**down_times.from_stamps(dump), **(stopped_since or {})}
    return [
        {**osd, "down_since": since[osd["id"]]} if osd["id"] in since else osd for osd in listed
    ]


def _osd(osd: Mapping[str, Any], host: str, device_class: str) -> OsdFacts:
    facts: OsdFacts = {
        "id": int(osd["osd"]),
        "uuid": str(osd["uuid"]),
        "up": bool(osd["up"]),
        "in": bool(osd["in"]),
        "host": host,
        "device_class": device_class,
    }
    return {**facts, "full": True} if "full" in osd.get("state", ()) else facts


def osd_hosts_and_classes(tree: Mapping[str, Any]) -> dict[int, tuple[str, str]]:
    """Map each OSD's id to its host in the CRUSH map and to its device class."""
    nodes = tree["nodes"]
    hosts: dict[int, str] = {}
    for node in nodes:
        if node.get("type") == "host":
            for child in node.get("children", ()):
                hosts[child] = str(node["name"])
    return {
        int(node["id"]): (hosts.get(node["id"], ""), str(node.get("device_class") or ""))
        for node in (*nodes, *tree.get("stray", ()))
        if node.get("type") == "osd"
    }


def crush_hosts(tree: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    """Map each host in the CRUSH map to the buckets above it, such as {"rack": "r1"}."""
    return {host: paths[-1] for host, paths in _paths_of_hosts(tree).items()}


def crush_links(tree: Mapping[str, Any]) -> dict[str, list[dict[str, str]]]:
    """Map each host that is in several CRUSH trees to its other locations.

    `crush_hosts` returns only the last location of such a host.
    """
    return {host: paths[:-1] for host, paths in _paths_of_hosts(tree).items() if len(paths) > 1}


def _paths_of_hosts(tree: Mapping[str, Any]) -> dict[str, list[dict[str, str]]]:
    """Map each host to its locations in the CRUSH map, one for each path from it to a root."""
    parents: dict[int, dict[int, Mapping[str, Any]]] = {}
    for node in tree["nodes"]:
        for child in node.get("children", ()):
            parents.setdefault(child, {})[node["id"]] = node
    names = {node["id"]: node.get("name") for node in tree["nodes"]}

    def paths(item: int, visited: tuple[int, ...]) -> Iterator[dict[str, str]]:
        if item in visited:
            raise ValueError(f"bucket {names[item]} stands above itself")
        for parent in parents.get(item, {}).values():
            level = {str(parent["type"]): str(parent["name"])}
            yield from ({**level, **above} for above in paths(parent["id"], (*visited, item)))
        if item not in parents:
            yield {}

    hosts = (node for node in tree["nodes"] if node.get("type") == "host")
    return {str(node["name"]): list(paths(node["id"], visited=())) for node in hosts}


def crush_weights(tree: Mapping[str, Any]) -> dict[str, float]:
    """Map the id of each OSD to its CRUSH weight. The ids are strings, as JSON requires."""
    return {
        str(node["id"]): float(node.get("crush_weight") or 0)
        for node in tree["nodes"]
        if node.get("type") == "osd"
    }


def osd_flags(dump: Mapping[str, Any]) -> dict[str, list[str]]:
    """Map OSDs, buckets and device classes to their flags, such as noout. "" is the cluster."""
    all_flags = {
        "": dump.get("flags_set", ()),
        **dump.get("crush_node_flags", {}),
        **dump.get("device_class_flags", {}),
        **{f"osd.{osd['osd']}": osd.get("state", ()) for osd in dump["osds"]},
    }
    blocking_flags: dict[str, list[str]] = {}
    for name, flags in all_flags.items():
        if blocking := [flag for flag in flags if flag.startswith(("no", "pause"))]:
            blocking_flags[name] = blocking
    return blocking_flags


def required_release(dump: Mapping[str, Any]) -> str:
    return str(dump["require_osd_release"])


def pass_through(answer: Any) -> Any:  # noqa: ANN401 - it already has its final shape
    return answer


def failure_domains(dump: Mapping[str, Any], rules: Any) -> list[str]:  # noqa: ANN401 - JSON
    """List the failure domains that the pools' CRUSH rules use, such as `host`."""
    used = {pool["crush_rule"] for pool in dump["pools"]}
    domains: set[str] = set()
    for rule in rules:
        if rule["rule_id"] in used:
            choose_steps = (
                step for step in named_steps(rule) if str(step["op"]).startswith("choose")
            )
            domains.update(str(step["type"]) for step in choose_steps)
    return sorted(domains)


def mgr(dump: Mapping[str, Any]) -> MgrFacts:
    return {
        "available": bool(dump["available"]),
        "active": str(dump.get("active_name") or ""),
        "address": _ip_of(str(dump.get("active_addr") or "")),
        "ports": _ports_of((dump.get("active_addrs") or {}).get("addrvec") or ()),
        "standbys": [_entry_name(standby) for standby in dump.get("standbys") or ()],
        "services": {str(name): str(url) for name, url in (dump.get("services") or {}).items()},
    }


def _ports_of(addresses: Sequence[Mapping[str, Any]]) -> list[int]:
    ports = (str(entry.get("addr")).rpartition(":")[2] for entry in addresses)
    return sorted({int(port) for port in ports if port.isdigit()} - {0})


def _ip_of(address: str) -> str:
    """Return the IP of a Ceph address: 10.1.2.3 for 10.1.2.3:6800/7."""
    ip = address.rpartition(":")[0].strip("[]")
    return "" if ip in _NO_ADDRESS else ip


_NO_ADDRESS = ("", ":", "-", "0.0.0.0", "::")  # noqa: S104 - Ceph's output without a mgr


def _entry_name(entry: Any) -> str:  # noqa: ANN401 - an object, or in some builds its name alone
    return str(entry["name"]) if isinstance(entry, dict) else str(entry)


def mgr_modules(dump: Mapping[str, Any]) -> dict[str, Any]:
    always_on = dump.get("always_on_modules") or {}
    failed = failed_modules.load_errors(dump)
    return {
        "enabled": sorted(dump["modules"]),
        "always_on": sorted({name for names in always_on.values() for name in names}),
        "available": sorted(_entry_name(module) for module in dump.get("available_modules") or ()),
        **({"failed": failed} if failed else {}),
    }


def mutes(status: Mapping[str, Any]) -> list[dict[str, Any]]:
    listed = (require_dict(status).get("health") or {}).get("mutes") or ()
    return [{"code": str(mute["code"]), "sticky": bool(mute.get("sticky"))} for mute in listed]


def describe_users(auth_list: Mapping[str, Any]) -> list[dict[str, Any]]:
    """List the cluster's users with their caps and the types of their keys.

    The keys themselves are left out. OSDs and clients also get a digest of their key, for
    comparison with the copies on the hosts.
    """
    users = []
    for user in auth_list["auth_dump"]:
        key_type = cephx_keys.type_of(str(user.get("key") or ""))
        facts: dict[str, Any] = {
            "entity": str(user["entity"]),
            "caps": {service: str(cap) for service, cap in user["caps"].items()},
        }
        if key_type:
            facts["key_type"] = key_type
        if _may_have_key_copies(user):
            facts["key_digest"] = owned.digest(str(user["key"]))
        users.append(facts)
    return users


def _may_have_key_copies(user: Mapping[str, Any]) -> bool:
    """Return whether hosts may have copies of this Ceph user's key.

    This is true for an OSD or a client, if it has a key. The caller then reports a digest of
    the key, for comparison with the copies.
    """
    return str(user["entity"]).startswith(("osd.", "client.")) and bool(user.get("key"))


def lock_holders(config_key_dump: Any) -> list[dict[str, object]]:  # noqa: ANN401 - JSON
    """List who holds a lock on the cluster. This host's clock decides which locks have expired."""
    return locks.describe_cluster_locks(config_key_dump, time.time())


# For each section of the facts: the keys of the answers that it needs, and the function that builds
# the section from these answers.
_SECTIONS: Mapping[str, tuple[tuple[str, ...], Any]] = {
    "status": (("status",), require_dict),
    "versions": (("versions",), require_dict),
    "df": (("df",), capacity),
    "osds": (("osd dump", "osd tree", DOWN_SINCE), osds),
    "safe_to_destroy": ((SAFE_TO_DESTROY,), pass_through),
    "stopped_pgs": ((STOPPED_PGS,), pass_through),
    "request_states": ((REQUEST_STATES,), pass_through),
    "cephadm": ((CEPHADM,), pass_through),
    "grown_osds": ((GROWN_OSDS,), pass_through),
    "osd_usage": ((USAGE,), pass_through),
    "full_ratios": (("osd dump",), full_ratios.ratios),
    "required_osd_release": (("osd dump",), required_release),
    "pg_limit": ((_PG_LIMIT_COMMAND,), int),
    "crush_hosts": (("osd tree",), crush_hosts),
    "crush_links": (("osd tree",), crush_links),
    "osd_flags": (("osd dump",), osd_flags),
    "crush_weights": (("osd tree",), crush_weights),
    "failure_domains": (("osd dump", "osd crush rule dump"), failure_domains),
    "crush_rules": (("osd crush rule dump",), pools.rules),
    "pools": (("osd dump", "osd crush rule dump", "df"), pools.pools),
    "filesystems": (("fs dump", "osd dump"), filesystems.filesystems),
    "mutes": (("status",), mutes),
    "mgr": (("mgr dump",), mgr),
    "mgr_modules": (("mgr dump",), mgr_modules),
    "owned": ((OWNED_CONFIG,), config_view.normalize_record),
    "config": ((config_dump.COMMAND, OWNED_CONFIG, SECRETS), config_view.describe_settings),
    "dashboard": (("dashboard",), config_view.describe_dashboard),
    "auth": (("auth ls",), describe_users),
    "locks": ((_LOCKS_COMMAND,), lock_holders),
    "intents": ((STORED_REQUESTS,), stored_requests.parse),
    "rados_namespaces": ((NAMESPACES,), pass_through),
    "realms": ((REALMS,), pass_through),
    "gateways_with_peers": ((PEERS,), pass_through),
    "mirroring": ((MIRRORING,), pass_through),
    "files": ((FILES,), pass_through),
    "object_stores": ((STORES,), pass_through),
    "made": ((MANAGED_RESOURCES,), managed_resources.parse_records),
}
