"""Checks flags, memory and cephx. Each public function is one check of `table.py`."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from orchestrator.audit import state, upgrades
from orchestrator.audit.findings import CheckInputs, Problem, Remedy, Severity
from orchestrator.audit.remedies import ceph_command, pg_log_blocker, pool_set_command
from orchestrator.model.applications import redundancy
from orchestrator.model.disks import decommissioning, rule_places
from orchestrator.model.facts import Cluster
from orchestrator.planning.options import option_values
from orchestrator.planning.osds import osd_memory
from orchestrator.planning.upgrades import autoscaler, insecure_keys, known_versions
from orchestrator.shared.wording import format_bytes, pluralize

_FLAGS = {
    "noout": "the replicas of a dead OSD are not restored",
    "norecover": "missing replicas are not restored",
    "nobackfill": "the replicas of a dead OSD are not restored",
    "nodown": "clients wait for a dead OSD",
    "noup": "an OSD that restarts stays down",
    "noin": "a new OSD gets no data",
    "norebalance": "data does not move to new OSDs",
    "nosnaptrim": "deleted snapshots still use capacity",
    "noautoscale": "pools keep their number of PGs",
    # `UNCHECKED` maps `noscrub`, `nodeep-scrub` and `csum_type` to two things: the value with which
    # a pool turns off that check of its data, and a text about the risk.
    **{name: text for name, (_, text) in redundancy.UNCHECKED.items() if name.startswith("no")},
}
_WHOLE_CLUSTER = ""
_MILD_FLAGS = frozenset({"noin", "noautoscale"})
_RECLAIM = "auth_allow_insecure_global_id_reclaim"
_RECLAIM_USED = "AUTH_INSECURE_GLOBAL_ID_RECLAIM"
_RECLAIM_ALLOWED = "AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED"
_LEAST_MEMORY_PER_OSD = 2 << 30
_INSECURE_CHECKS = {
    _RECLAIM_USED: "ceph health detail",
    _RECLAIM_ALLOWED: f"ceph config set mon {_RECLAIM} false",
    insecure_keys.KEYS: "ceph health detail",
    insecure_keys.TICKETS: f"ceph mon set auth_service_cipher {insecure_keys.SECURE}",
}
"""For each of Ceph's health checks about insecure cephx: the command to suggest."""
_INSECURE_OPTIONS = {
    **{f"auth_{who}_required": ("none", "cephx") for who in ("cluster", "service", "client")},
    "cephx_sign_messages": ("false", "true"),
    _RECLAIM: ("true", "false"),
}
"""For each option: its insecure value, and its secure value."""


def flags(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the flags that were left on, except those of a running maintenance or upgrade.

    `who` is the OSD, bucket or device class that has the flag, or `_WHOLE_CLUSTER`.
    """
    planned = {
        (request.bucket, "noout")
        for request in decommissioning.host_requests(inputs.facts)
        if request.noout
    }
    if autoscaler.is_paused_by_us(inputs.cluster):
        planned.add((_WHOLE_CLUSTER, autoscaler.FLAG))
    for who, names in inputs.cluster.osd_flags.items():
        for flag in names:
            if flag not in _FLAGS or (who, flag) in planned:
                continue
            yield Problem(
                Severity.HINT if flag in _MILD_FLAGS else Severity.WARNING,
                f"{flag} is set{_scope_text(who)}: {_FLAGS[flag]}",
                [_unset(flag, who, inputs.cluster)],
            )
    for pool in inputs.cluster.pools or ():
        for name, (off, text) in redundancy.UNCHECKED.items():
            if pool.parameters.get(name) == off:
                command = pool_set_command(pool, name, "crc32c" if name == "csum_type" else 0)
                yield Problem(
                    Severity.WARNING, f"pool {pool.name} has {name} {off}: {text}", [command]
                )


def _scope_text(who: str) -> str:
    return f" for {who}" if who else ""


def _unset(flag: str, who: str, cluster: Cluster) -> Remedy:
    """Return the remedy that unsets a flag. Without `noout`, Ceph marks the down OSDs out."""
    command = (
        ceph_command("osd", "unset-group", flag, who) if who else ceph_command("osd", "unset", flag)
    )
    down = [osd for osd in cluster.osds if osd.in_ and not osd.up and flag == "noout"]
    leaves = [rule_places.leaf(osd, cluster) for osd in down]
    kept_in_by_flag = [
        leaf
        for leaf in leaves
        if who in {_WHOLE_CLUSTER, leaf.device_class, *leaf.location.values()}
    ]
    return Remedy(
        goal=f"unsetting {flag}{_scope_text(who)}",
        commands=("ceph osd pool unset noautoscale" if flag == "noautoscale" else command,),
        # From `edits`, the audit predicts whether the data fits once these OSDs are out.
        edits=tuple({"osd": leaf.id, "reweight": 0} for leaf in kept_in_by_flag),
        blocker=_autoscaler_blocker(cluster) if flag == "noautoscale" else "",
    )


def _autoscaler_blocker(cluster: Cluster) -> str:
    if len(upgrades.running_versions(cluster)) > 1:  # cephadm and we set the flag for an upgrade
        return "finish the upgrade, during which PGs should not be split or merged"
    return pg_log_blocker(cluster)


def memory(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the hosts with too little memory for their OSDs.

    If `ceph config dump` was not read, Ceph's default target is assumed, and exceeding it is only a
    hint. `demand` has the `osd_memory_target` of each OSD of a host. It `is_tight` if they leave
    too little memory for the operating system, a mon and a mgr.
    """
    cluster = inputs.cluster
    is_assumed = "config" in cluster.failed_queries
    retired = {f"osd.{osd.id}" for osd in cluster.osds if not (osd.up or osd.in_)}
    for host in inputs.facts.hosts.values():
        daemons = tuple(daemon for daemon in host.daemons if daemon.name not in retired)
        demand = osd_memory.memory_targets(replace(host, daemons=daemons), cluster)
        osds = len(demand.targets)
        if 0 < host.memory_bytes < osds * _LEAST_MEMORY_PER_OSD:
            text = (
                f"{host.name} has {format_bytes(host.memory_bytes)} of memory for "
                f"{pluralize(osds, 'OSD')}: under 2 GiB each is too little, whatever their target"
            )
            yield Problem(Severity.WARNING, text, [], [host.name])
        elif demand.is_tight and is_assumed:
            text = f"{demand}, if {osd_memory.OPTION} has its default"
            yield Problem(Severity.HINT, text, ["ceph config dump"], [host.name])
        elif demand.is_tight:
            mask = osd_memory.mask_of(host)
            command = ceph_command(
                "config", "set", mask, osd_memory.OPTION, demand.largest_safe_target
            )
            severity = Severity.WARNING if demand.exceeds_host_memory else Severity.HINT
            yield Problem(severity, str(demand), [command], [host.name])


def insecure_cephx(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the insecure versions, cephx options and health checks. Muted checks count too."""
    cluster = inputs.cluster
    # Only mons with the fix for forged tickets list their ciphers. If they do, the version is not
    # checked, because a distribution may have backported the fix.
    versions = () if cluster.ciphers else upgrades.running_versions(cluster)
    for version in versions:
        for fault in known_versions.FORGED_TICKETS:
            if version in fault:
                text = upgrades.describe_fault(version, fault)
                yield Problem(Severity.WARNING, text, [upgrades.upgrade(cluster)])
    checks = state.health_checks(cluster)
    for code, command in _INSECURE_CHECKS.items():
        if code in checks:
            remedy = _secure(code, command, checks)
            yield Problem(Severity.WARNING, checks[code].message, [remedy])
    yield from _insecure_options(inputs)


def _insecure_options(inputs: CheckInputs) -> Iterator[Problem]:
    options = {(entry.who, entry.name, entry.value) for entry in inputs.cluster.config}
    for host in inputs.facts.hosts.values():
        for section in host.conf.sections.values():
            # An empty `who` marks an option from ceph.conf.
            options |= {("", name, value) for name, value in section.items()}
    for who, name, value in sorted(options):
        if name not in _INSECURE_OPTIONS:
            continue
        insecure, secure = _INSECURE_OPTIONS[name]
        if option_values.are_equivalent(value, insecure):
            text = f"{name} is {insecure} {f'for {who}' if who else 'in ceph.conf'}"
            command = ceph_command("config", "set", who or "global", name, secure)
            remedy = _secure(name, command, state.health_checks(inputs.cluster))
            yield Problem(Severity.WARNING, text, [remedy])


def _secure(name: str, command: str, raised: Collection[str]) -> Remedy:
    """Return the remedy for an option or a health check, unless it would lock somebody out."""
    goal = f"securing {name}"
    blocker = ""
    if name in {_RECLAIM, _RECLAIM_ALLOWED} and _RECLAIM_USED in raised:
        blocker = "upgrade the clients that `ceph health detail` lists, or they are locked out"
    elif name == insecure_keys.TICKETS and insecure_keys.KEYS in raised:
        blocker = f"give all daemons keys of the type {insecure_keys.SECURE}"
    elif name.endswith("_required"):
        blocker = "give each daemon and client a key, and plan a restart of the whole cluster"
    return Remedy(goal=goal, commands=(command,), blocker=blocker)
