"""Checks flags, versions, memory and cephx. Each public function is one check of `table.py`."""

from collections.abc import Iterator

from orchestrator.audit.findings import CheckInputs, Problem, Severity
from orchestrator.audit.remedies import ceph, set_pool
from orchestrator.model.applications import redundancy
from orchestrator.model.disks import decommissioning
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.planning.config import osd_release
from orchestrator.planning.options import option_values
from orchestrator.planning.osds import osd_memory
from orchestrator.planning.upgrades import autoscaler, insecure_keys, releases, version_warnings

_FLAGS = {
    "pauserd": "clients cannot read or write",
    "noout": "the replicas of a dead OSD are not restored",
    "norecover": "missing replicas are not restored",
    "nobackfill": "the replicas of a dead OSD are not restored",
    "nodown": "clients wait for a dead OSD",
    "noup": "an OSD that restarts stays down",
    "noin": "a new OSD gets no data",
    "norebalance": "data does not move to new OSDs",
    "nosnaptrim": "deleted snapshots still use capacity",
    "noautoscale": "pools keep their number of PGs",
    **{name: text for name, (_, text) in redundancy.UNCHECKED.items() if name.startswith("no")},
}
_MILD_FLAGS = frozenset({"noin", "noautoscale"})
_RECLAIM = "auth_allow_insecure_global_id_reclaim"
_INSECURE_CHECKS = {
    "AUTH_INSECURE_GLOBAL_ID_RECLAIM": "ceph health detail",
    "AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED": f"ceph config set mon {_RECLAIM} false",
    insecure_keys.KEYS: "ceph health detail",
    insecure_keys.TICKETS: f"ceph mon set auth_service_cipher {insecure_keys.SECURE}",
}
_INSECURE_OPTIONS = {
    **{f"auth_{who}_required": ("none", "cephx") for who in ("cluster", "service", "client")},
    "cephx_sign_messages": ("false", "true"),
    _RECLAIM: ("true", "false"),
}
"""For each option: its insecure value, and its secure value."""


def flags(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the flags that were left on, except those of a running maintenance or upgrade."""
    planned = {
        (request.bucket, "noout")
        for request in decommissioning.host_requests(inputs.facts)
        if request.noout
    }
    planned |= {("", autoscaler.FLAG)} if autoscaler.is_paused_by_us(inputs.cluster) else set()
    for who, names in inputs.cluster.osd_flags.items():
        for flag in (flag for flag in names if flag in _FLAGS and (who, flag) not in planned):
            name = "pause" if flag == "pauserd" else flag
            command = ceph("osd", "unset-group", name, who) if who else ceph("osd", "unset", name)
            yield Problem(
                Severity.HINT if flag in _MILD_FLAGS else Severity.WARNING,
                f"{name} is set{who and ' for '}{who}: {_FLAGS[flag]}",
                ["ceph osd pool unset noautoscale" if flag == "noautoscale" else command],
            )
    for pool in inputs.cluster.pools or ():
        for name, (off, text) in redundancy.UNCHECKED.items():
            if pool.parameters.get(name) == off:
                command = set_pool(pool, name, "crc32c" if name == "csum_type" else 0)
                yield Problem(
                    Severity.WARNING, f"pool {pool.name} has {name} {off}: {text}", [command]
                )


def faulty_version(inputs: CheckInputs) -> Iterator[Problem]:
    for version in sorted(releases.count_daemons_by_version(inputs.cluster, "overall")):
        for text, fixed in version_warnings.faults(version):
            yield Problem(Severity.WARNING, text, [_upgrade(fixed)])


def mixed_versions(inputs: CheckInputs) -> Iterator[Problem]:
    versions = sorted(releases.count_daemons_by_version(inputs.cluster, "overall"))
    if versions[1:]:
        names = list(map(releases.format_version, versions))
        severity = Severity.HINT if versions[0][0] == versions[-1][0] else Severity.WARNING
        yield Problem(severity, f"daemons run {', '.join(names)}", [_upgrade(names[-1])])


def _upgrade(version: str) -> str:
    return f"ceph orch upgrade start --ceph-version {version}"


def unfinished_upgrade(inputs: CheckInputs) -> Iterator[Problem]:
    release = osd_release.release_to_require(inputs.cluster)
    if releases.major_version(release):
        text = f"all OSDs run {release}, but only {inputs.cluster.required_osd_release} is required"
        yield Problem(Severity.WARNING, text, [ceph("osd", "require-osd-release", release)])


def memory(inputs: CheckInputs) -> Iterator[Problem]:
    for host in () if "config" in inputs.cluster.unanswered else inputs.facts.hosts.values():
        if (budget := osd_memory.memory_targets(host, inputs.cluster)).is_tight:
            mask = osd_memory.mask_of(host)
            command = ceph("config", "set", mask, osd_memory.OPTION, budget.largest_safe_target)
            yield Problem(
                Severity.WARNING if budget.exceeds_host_memory else Severity.HINT,
                str(budget),
                [command],
            )


def insecure_cephx(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the insecure cephx options and health checks. Muted checks count too."""
    checks = mapping_at(inputs.cluster.status, "health", "checks")
    for code in (code for code in _INSECURE_CHECKS if code in checks):
        text = text_at(checks, code, "summary", "message") or code
        yield Problem(Severity.WARNING, text, [_INSECURE_CHECKS[code]])
    stored = {(entry.who, entry.name, entry.value) for entry in inputs.cluster.config}
    sections = (pair for host in inputs.facts.hosts.values() for pair in host.conf.sections.items())
    in_files = {("", *option) for _, options in sections for option in options.items()}
    for who, name, value in sorted(
        option for option in stored | in_files if option[1] in _INSECURE_OPTIONS
    ):
        insecure, secure = _INSECURE_OPTIONS[name]
        if option_values.are_equivalent(value, insecure):
            text = f"{name} is {insecure} {f'for {who}' if who else 'in ceph.conf'}"
            yield Problem(
                Severity.WARNING, text, [ceph("config", "set", who or "global", name, secure)]
            )
