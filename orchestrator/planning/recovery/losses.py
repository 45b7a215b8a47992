"""Builds the warnings before a recovery: what it cannot restore, and what the admin must do.

`RecoveryInputs` is what the admin supplies. `backup_made` is the time of the backup, or "" without
one. `caps` has the caps of each Ceph user in the manifest, and `several_ranks` the manifest's
filesystems with several active MDS. A `HostScan` has the OSDs and the Ceph users found on a host.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model.mons.recovery import HostScan, RecoveryInputs
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon
from orchestrator.shared.wording import join_limited

BACKUP_TOO_LATE = (
    "the mons have their store, so the backup is not read now. If the recovery began without it, "
    "put its users back by hand: docs/backups.md#open-one"
)
ALL_LOCKED = (
    "an OSD must stop to give its maps, but each one with the newest map is encrypted, and no "
    "passphrase at hand opens it. Do not stop or reboot them. Bring a backup with --from"
)


def not_declared_lost_error(names: Sequence[str]) -> str:
    """Return the refusal for absent daemons or hosts that the admin has not named with `--lost`."""
    flags = " ".join(f"--lost {name}" for name in names)
    text = f"{', '.join(names)} may come back, and know more than the rest. Bring it back first"
    return f"{text}; or, if it is gone for good: {flags}"


def absent_mons_warning(names: Sequence[str], first: PlacedMon, *, finds_it: bool) -> Iterator[str]:
    """Warn against starting the absent mons `names` again.

    `first` is the mon that the cluster continues with. `finds_it` is true if an old mon that starts
    would find `first`, and so learn that it was removed.
    """
    if names:
        until = f"unless mon.{first.name} runs and can be reached" if finds_it else "with its store"
        verb = "are" if len(names) > 1 else "is"
        yield f"make sure that {', '.join(names)} {verb} off, and never start such a host {until}"


def monmap_reduction_warnings(
    first: PlacedMon, inputs: RecoveryInputs, unread: Sequence[str], *, moved: bool
) -> Iterator[str]:
    """Yield the warnings for reducing the monmap to the mon `first`.

    `unread` has the hosts and OSDs that could not be scanned. `moved`: `first` gets a new address.
    """
    if unread:
        yield (
            f"{join_limited(unread)} could not be asked. If mon.{first.name} was out of the quorum "
            "while OSDs there went on, do not start them again"
        )
    if moved:
        yield "clients need the new addresses of the mons, and a restart"
    if inputs.backup_made:
        yield f"the backup is not used, because mon.{first.name} has all that is needed"


def rebuild_warnings(
    scans: Mapping[HostName, HostScan], inputs: RecoveryInputs, *, outdated: bool
) -> Iterator[str]:
    """Yield the warnings for rebuilding a mon store from the maps of an OSD.

    `outdated` is true if a mon's store has survived, but is older than the OSDs' maps.
    """
    if outdated:
        yield "the OSDs have newer maps than each mon that is left, so its store is not enough"
    if inputs.backup_made or outdated:
        source = f"the backup of {inputs.backup_made}" if inputs.backup_made else "that store"
        yield (
            f"options and users become as in {source}: a user that you have removed since comes "
            "back, and a newer one only if its key and its caps are found"
        )
    else:
        yield from _without_backup(scans, inputs)
    osds = [osd for scan in scans.values() for osd in scan.osds]
    if locked := [osd.name for osd in osds if osd.locked]:
        yield (
            f"no passphrase at hand opens the encrypted {join_limited(locked)}. Such an OSD is not "
            "stopped, but serves no data and cannot start again. Do not reboot its host"
        )
    for name in inputs.several_ranks:
        yield f"filesystem {name} has several active MDS. Its pools stay, for a recovery by hand"
    yield "clients that run must restart, and filesystems must be mounted again"


def _without_backup(scans: Mapping[HostName, HostScan], inputs: RecoveryInputs) -> Iterator[str]:
    users = {user for scan in scans.values() for user in scan.users}
    clients = sorted(user for user in users if user.startswith("client."))
    yield (
        "without a backup (--from), these are lost: options and mgr modules that are not in the "
        "manifest, the dashboard's users, peers of mirroring, and open requests"
    )
    yield "no pool can be deleted until `ceph config set global mon_allow_pool_delete true`"
    yield (
        f"keys are found for {', '.join(clients) or 'no client'}; each is kept if its keyring "
        "or the manifest has its caps. All other clients lose their keys"
    )
    # A user of the manifest whose key was not found gets a new key.
    if renewed := sorted(inputs.caps.keys() - set(clients)):
        yield f"{', '.join(renewed)}: applications need the new key from `orchestrator credentials`"
