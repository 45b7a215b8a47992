"""Decides whether a cluster is adopted, and which of its original settings we must keep.

A cluster is adopted if another tool built it. We store a config hash when we set a daemon up, so a
daemon without one has never been configured by us. `daemon.data` is true if the daemon has a data
directory.

An adoption is noted on the hosts (`host.adoption.recorded`), and in the mons' config-key store
(`requests.adoption`), which has the result of `build_record`.
"""

from collections.abc import Mapping

from orchestrator.model.facts import AuthEntity, Cluster, Facts, Host
from orchestrator.model.stored_requests.records import AdoptionRecord

CRASH = "client.crash"

DEFAULTS: Mapping[str, str] = {
    "mgr/dashboard/ssl": "true",
    "mgr/dashboard/ssl_server_port": "8443",
    "mgr/dashboard/server_port": "8080",
    "mgr/balancer/active": "true",
    "mgr/balancer/mode": "upmap",
}
"""Ceph's default values of some mgr module options.

In an adopted cluster, we do not write these defaults to the config database. Writing
them would restart the mgr modules.
"""

_MANAGED_USER_PREFIXES = ("mgr.", "osd.", "mds.", "client.rgw.", "client.admin", CRASH)


def is_untouched(host: Host) -> bool:
    """Return whether another tool has configured the host and we have not changed it yet."""
    is_changed_by_us = host.adoption.recorded or any(daemon.config_hash for daemon in host.daemons)
    has_foreign_conf = host.conf.present and host.conf.ours == "nothing"
    # In Kubernetes, we manage even daemons that we did not set up.
    is_always_ours = host.platform.owns_all_daemons
    return host.reachable and has_foreign_conf and not is_changed_by_us and not is_always_ours


def is_adopted(facts: Facts) -> bool:
    """Return whether the cluster is adopted, or will be in the next run."""
    hosts = facts.hosts.values()
    if facts.requests.adoption or any(host.adoption.recorded for host in hosts):
        return True
    untouched_hosts = [host for host in hosts if is_untouched(host)]
    if not any(daemon.data for host in untouched_hosts for daemon in host.daemons):
        return False
    return not any(daemon.config_hash for host in hosts for daemon in host.daemons)


def build_record(cluster: Cluster) -> AdoptionRecord:
    """Return the facts that we save when we adopt a cluster.

    They are the mon addresses, the caps of Ceph users, and whether `client.crash` exists.
    To keep the result small, caps are grouped by user type. For example, all OSDs share one list.
    """
    caps: dict[str, list[dict[str, str]]] = {}
    for user in cluster.auth:
        if kind := _user_type(user):
            known_variants = caps.setdefault(kind, [])
            if user.caps not in known_variants:
                known_variants.append(dict(user.caps))
    return AdoptionRecord(
        mons=tuple(sorted(address for mon in cluster.mons for address in mon.addrs)),
        caps={kind: tuple(variants) for kind, variants in caps.items()},
        had_crash_user=any(user.entity == CRASH for user in cluster.auth),
    )


def had_only_v2(cluster: Cluster | None) -> bool:
    """Return whether the mons had no v1 address when the cluster was adopted."""
    if not cluster:
        return False
    record = cluster.requests.adoption or build_record(cluster)
    mons = record.mons or ()
    return bool(mons) and all(address.startswith("v2:") for address in mons)


def keeps_caps(facts: Facts, user: AuthEntity) -> bool:
    """Return whether the caps of `user` date from before the adoption, and so must stay.

    Caps are compared per type of user. For example, `osd.3` keeps its caps if any OSD had
    the same caps at the time of the adoption.
    """
    if record := facts.requests.adoption:
        return user.caps in record.caps.get(_user_type(user), ())
    return is_adopted(facts)


def _user_type(user: AuthEntity) -> str:
    return next((prefix for prefix in _MANAGED_USER_PREFIXES if user.entity.startswith(prefix)), "")
