"""Checks the versions of Ceph and Linux. Each public function is one check of `table.py`."""

from collections.abc import Iterator

from orchestrator.audit import state, upgrades
from orchestrator.audit.findings import CheckInputs, Problem, Severity
from orchestrator.audit.remedies import ceph_command
from orchestrator.model.derived import grouped
from orchestrator.model.formats.numbers import is_whole
from orchestrator.planning.config import osd_faults
from orchestrator.planning.options import option_values
from orchestrator.planning.upgrades import known_versions, osd_release, releases

_SERIOUS_FAULTS = (
    *known_versions.BAD_VERSIONS,
    *known_versions.PG_LOG_DUPS,
    known_versions.OMAP_CONVERSION,
)


def faulty_version(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the known bugs of the running versions. A `fault` contains the versions with a bug."""
    for version in upgrades.running_versions(inputs.cluster):
        for fault in (*_SERIOUS_FAULTS, known_versions.SLOW_ACTIVATION):
            if version in fault:
                severity = Severity.WARNING if fault in _SERIOUS_FAULTS else Severity.HINT
                text = upgrades.describe_fault(version, fault)
                yield Problem(severity, text, [upgrades.upgrade(inputs.cluster)])
    yield from _osds_with_elastic_shared_blobs(inputs)


def _osds_with_elastic_shared_blobs(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the OSDs that a faulty version has created. An upgrade does not cure them.

    The bug is in BlueStore's elastic shared blobs, and only OSDs of erasure-coded pools are
    reported. `osd_faults.OPTION` names the option that turns the feature off. An OSD does not
    record whether it was off when the OSD was created.
    """
    cluster = inputs.cluster
    fault = known_versions.ELASTIC_SHARED_BLOBS
    ec_pools = [pool for pool in cluster.pools or () if pool.erasure_coded]
    osds_of_ec_pools = {
        osd.id for pool in ec_pools for osd in state.osds_of(pool, cluster, inputs.evaluator)
    }
    running = releases.count_daemons_by_version(cluster, "osd")
    runs_faulty_version = any(version in fault for version in running)
    creating_versions = {
        osd.id: releases.parse_version(osd.created_by) for osd in cluster.details.osds
    }
    faulty = [osd for osd in sorted(osds_of_ec_pools) if creating_versions.get(osd) in fault]
    is_feature_off = any(
        option.name == osd_faults.OPTION and option_values.are_equivalent(option.value, "false")
        for option in cluster.config
    )
    if faulty:
        text = (
            f"Ceph 19.2.0 to 19.2.3 has created {state.list_osds(faulty)}. Unless "
            f"{osd_faults.OPTION} was off then, such an OSD {fault.effect}, also after an "
            f"upgrade, until it is created again ({fault.source}); `orchestrator osd rebuild` "
            "does that with the ids that you give it"
        )
        severity = Severity.HINT if is_feature_off else Severity.WARNING
        yield Problem(severity, text, [], state.osd_names(faulty))
    if runs_faulty_version and ec_pools and not is_feature_off:
        version = min(version for version in running if version in fault)
        text = f"each OSD that is created by {upgrades.describe_fault(version, fault)}"
        yield Problem(
            Severity.WARNING, text, [ceph_command("config", "set", "osd", osd_faults.OPTION, 0)]
        )


def end_of_life(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the releases that get no more fixes. A planned end may move, so it is only a hint."""
    # The later of two days: when our table of releases was checked, and when the report was made.
    today = max(known_versions.CHECKED_ON.isoformat(), inputs.cluster.details.date)
    for major in sorted({version[0] for version in upgrades.running_versions(inputs.cluster)}):
        release = known_versions.RELEASES.get(major)
        if release and release.end_of_life.isoformat() <= today:
            verb = "reached" if release.has_ended else "was planned to reach"
            yield Problem(
                Severity.WARNING if release.has_ended else Severity.HINT,
                f"Ceph {releases.format_release(major)} {verb} its end of life on "
                f"{release.end_of_life} ({known_versions.RELEASES_SOURCE})",
                [upgrades.upgrade(inputs.cluster)],
            )


def old_operating_system(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the hosts' systems that are past their support. It is a hint, as some pay for more."""
    by_system = grouped(inputs.cluster.details.osds, lambda osd: (osd.distro, osd.distro_version))
    for (distro, version), osds in by_system.items():
        major = version.partition(".")[0]
        if is_whole(major) and int(major) <= known_versions.LAST_ENDED_DISTROS.get(distro, -1):
            ids = [osd.id for osd in osds]
            text = (
                f"{distro} {version} is past its regular support, and runs {state.list_osds(ids)} "
                f"({known_versions.DISTROS_SOURCE}{distro})"
            )
            yield Problem(Severity.HINT, text, [], state.osd_names(ids))


def mixed_versions(inputs: CheckInputs) -> Iterator[Problem]:
    versions = upgrades.running_versions(inputs.cluster)
    if len(versions) > 1:
        is_same_major = versions[0][0] == versions[-1][0]
        severity = Severity.HINT if is_same_major else Severity.WARNING
        text = f"daemons run {', '.join(map(releases.format_version, versions))}"
        yield Problem(severity, text, [upgrades.upgrade(inputs.cluster)])


def unfinished_upgrade(inputs: CheckInputs) -> Iterator[Problem]:
    # This is "" unless all OSDs and mons run one release that is newer than the required one.
    release = osd_release.release_to_require(inputs.cluster)
    if releases.major_version(release):
        text = f"all OSDs run {release}, but only {inputs.cluster.required_osd_release} is required"
        yield Problem(Severity.WARNING, text, [ceph_command("osd", "require-osd-release", release)])
