"""Evaluates the multisite sync status of a zone. Each zone reports only what it receives.

A `Source` is another zone from which this zone copies objects or metadata. Our entry for the zone
in the mons' config-key store (`record`) names its realm.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial

from orchestrator.kinds import sites
from orchestrator.kinds.zones import drift
from orchestrator.kinds.zones.spec import ZoneSpec
from orchestrator.model.applications.realms import Source, Sync
from orchestrator.model.applications.replication import Health, Replication
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child

POLL_SECONDS = 60.0
_STUCK_MINUTES = 15
"""Sync counts as stuck if a change has waited this long to be copied.

Normal delays are far shorter: RGWs poll every 20 seconds, and replace a dead RGW in 2 minutes.
"""
_SYNC_ADVICE = "Check that an RGW of this zone runs without disableMultisiteSyncTraffic"
_RESET_ADVICE = "If that stays, run `radosgw-admin metadata sync init` here, and restart the RGWs"
_HEALTH_BY_STATE = {
    Sync.CAUGHT_UP: (Health.OK, ""),
    Sync.BEHIND: (Health.SYNCING, "{what} are being copied"),
    Sync.RETRYING: (
        Health.SYNCING,
        "some {what} are tried again; see `radosgw-admin sync error list`",
    ),
    Sync.NOT_STARTED: (Health.STUCK, f"no RGW has begun to copy the {{what}}. {_SYNC_ADVICE}"),
    Sync.OTHER_PERIOD: (Health.STUCK, f"it does not follow the new master yet. {_RESET_ADVICE}"),
    Sync.FAILED: (Health.STUCK, "`radosgw-admin sync status` has an error for the {what}"),
    Sync.UNREACHABLE: (Health.STUCK, "{error}. Check its RGWs, its endpoints and its keys"),
    Sync.UNKNOWN: (Health.UNKNOWN, "`radosgw-admin sync status` gave no answer in time"),
}


def zone_replication(child: Child[ZoneSpec], facts: Facts) -> Iterator[Replication]:
    """Yield the state of a zone, unless it has no other zone to copy from."""
    name = child.key.name
    record = sites.records(sites.ZONE, facts.cluster).get(name)
    if record is None:
        return
    replication = partial(Replication, object=child.key, subject=f"zone {name}")
    # `parts` are the fields of our entry. The second is the name of the realm.
    realm = drift.realm_in_ceph(record.parts[1], facts)
    if realm is None:
        yield replication(
            health=Health.UNKNOWN, why="`radosgw-admin` could not read its realm in time"
        )
        return
    zone = realm.zones.get(name)
    if zone is None or zone.sources is None:
        if set(realm.members) - {name}:  # the realm has other zones, so this one should sync
            yield replication(health=Health.STUCK, why="the zone is incomplete; a run repairs it")
    elif sources := [source for source in zone.sources if source.state is not Sync.UNUSED]:
        # `zone.checked` is the time at which the sync status was read.
        results = [_evaluate(source, zone.checked) for source in sources]
        worst = max((health for health, _ in results), key=lambda health: health.rank)
        reasons = dict.fromkeys(why for health, why in results if health is worst)
        last_copy = min(
            zone.checked if source.state is Sync.CAUGHT_UP else source.copied_until
            for source in sources
        )
        yield replication(health=worst, last_copy=last_copy, why="; ".join(reasons))


def _evaluate(source: Source, now: str) -> tuple[Health, str]:
    """Return the health of the sync from one source zone, and the reason for it.

    `source.copied_until` is the time of the oldest change that is not copied yet.
    """
    what = f"{'users and buckets' if source.metadata else 'objects'} of zone {source.zone}"
    if source.state is Sync.BEHIND and source.copied_until:
        waited = datetime.fromisoformat(now) - datetime.fromisoformat(source.copied_until)
        if waited > timedelta(minutes=_STUCK_MINUTES):
            return (
                Health.STUCK,
                f"{what} have waited for over {_STUCK_MINUTES} minutes. {_SYNC_ADVICE}",
            )
    health, why = _HEALTH_BY_STATE[source.state]
    return health, why.format(what=what, error=source.error)
