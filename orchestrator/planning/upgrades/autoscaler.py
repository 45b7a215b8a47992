"""Pauses the PG autoscaler (`noautoscale`) from the first restart of an upgrade to its end.

A new mgr may choose other PG counts. The PGs would then split while OSDs restart, and each batch of
OSDs would have to wait for that. If an admin has set the flag, we never unset it.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orchestrator.model.daemons.upgrade import CORE
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Action, Change, ConfigStep, Reason, Step
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.upgrades import known_versions, releases, target

FLAG = "noautoscale"
_PG_TARGET_OPTION = "mon_target_pg_per_osd"
_SUBJECT = Subject(Noun.PART, FLAG)
HOLD = Change(
    action=Action.SET,
    subject=_SUBJECT,
    reason="pools keep their number of PGs until the upgrade ends",
)
RELEASE = Change(action=Action.UNSET, subject=_SUBJECT, reason="the upgrade has ended")


def is_paused_by_us(cluster: Cluster | None) -> bool:
    """Return whether the mons' config-key store says that we have set `noautoscale`."""
    return cluster is not None and cluster.requests.autoscaler_hold is not None


def with_pause(steps: Iterable[Step], facts: Facts) -> tuple[Step, ...]:
    """Return the steps, with `noautoscale` set before each one that upgrades a mon, mgr or OSD.

    The flag is set by a preparation, which is dropped together with its step. So an upgrade that is
    refused, paused or delayed does not set the flag, and does not delay repairs.
    """
    cluster = facts.cluster
    return tuple(
        replace(step, prepared_by=(_pause_step(step),))
        if _upgrades_mon_mgr_or_osd(step) and cluster and _lacks_flag(cluster)
        else step
        for step in steps
    )


def _pause_step(step: Step) -> ConfigStep:
    return ConfigStep(
        phase=step.phase,
        changes=(HOLD,),
        fsid=step.fsid,
        mons=step.mons,
        admin_host=step.admin_host,
        autoscaler="held",
    )


def release_changes(view: View) -> Iterator[Change]:
    """Yield the change that unsets our `noautoscale` after the upgrade.

    The flag stays set while the versions are unknown, because the upgrade may be unfinished.
    """
    if view.platform.has_one_image and not target.image_version(view):
        return  # in Kubernetes, the version of the manifest's image is not known yet
    if not view.cluster or not view.cluster.versions:
        return
    if is_paused_by_us(view.cluster) and view.upgrade is None:
        yield RELEASE


def notices(view: View) -> Iterator[Reason]:
    """Warn that the new version's higher PG target will split PGs, while that can be avoided.

    `MORE_PGS` has the versions with the higher default. `upgrade.sources` are the old versions.
    """
    cluster = view.cluster
    upgrade = view.upgrade
    if cluster is None or upgrade is None:
        return
    if any(entry.name == _PG_TARGET_OPTION for entry in cluster.config):
        return
    has_target_more_pgs = releases.parse_version(upgrade.target) in known_versions.MORE_PGS
    have_sources_more_pgs = all(
        releases.parse_version(source) in known_versions.MORE_PGS for source in upgrade.sources
    )
    modes = {pool.parameters.get("pg_autoscale_mode") for pool in cluster.pools or ()}
    if has_target_more_pgs and not have_sources_more_pgs and "on" in modes:
        text = (
            f"Ceph {upgrade.target} aims at 200 PGs for each OSD in place of 100, so pools may "
            "split and move data after the upgrade. To avoid that, as for OSDs with less than "
            f'4 GiB of memory, put {_PG_TARGET_OPTION}: "100" into spec.cephConfig.global'
        )
        yield Reason(code="PgsMaySplit", message=text)


def _upgrades_mon_mgr_or_osd(step: Step) -> bool:
    return any(
        change.action is Action.UPGRADE and change.subject.noun in CORE for change in step.changes
    )


def _lacks_flag(cluster: Cluster) -> bool:
    """Return whether the flag must be set. False while any mon is too old to support it."""
    mon_versions = releases.count_daemons_by_version(cluster, DaemonType.MON)
    has_old_mon = any(version not in known_versions.AUTOSCALER_FLAG for version in mon_versions)
    if not mon_versions or has_old_mon:
        return False
    if "osd_flags" in cluster.failed_queries:  # Ceph did not list its flags, so trust our own note
        return not is_paused_by_us(cluster)
    return FLAG not in cluster.osd_flags.get("", ())  # the key "" has the cluster-wide flags
