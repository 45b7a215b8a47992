"""Warns of encrypted OSDs whose passphrases are only in the mons' store, or only in Secrets."""

from collections.abc import Iterator

from orchestrator.model.disks import key_stores
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited


def notices(facts: Facts) -> Iterator[Reason]:
    """Report the encrypted OSDs whose passphrases are not in the last backup."""
    cluster = facts.cluster
    if cluster is None or not cluster.requests.are_known:
        return
    lvm_osds = (osd for host in facts.hosts.values() for osd in host.osds_lvm)
    uuids_with_key_in_mons = {osd.uuid for osd in lvm_osds if osd.encrypted}
    pvc_osds = (claim.osd for claim in facts.claims or () if claim.osd)
    uuids_with_key_in_secret = {
        osd.uuid for osd in pvc_osds if osd.key_store.get("provider") == key_stores.SECRETS
    }
    yield from _backup_notice(
        cluster, uuids_with_key_in_mons, key_holder="the mons", storage_text="their stores are"
    )
    yield from _backup_notice(
        cluster, uuids_with_key_in_secret, key_holder="Secrets", storage_text="the namespace is"
    )


def _backup_notice(
    cluster: Cluster, uuids: set[str], key_holder: str, storage_text: str
) -> Iterator[Reason]:
    """Warn about those OSDs of `uuids` that the last backup lacks.

    `key_holder` and `storage_text` go into the message: who has the keys, and what may be lost.
    """
    backup = cluster.requests.last_backup
    unsaved = uuids - backup.encrypted_osds if backup else uuids
    if names := [f"osd.{osd.id}" for osd in cluster.osds if osd.uuid in unsaved]:
        text = (
            f"only {key_holder} can open the encrypted {join_limited(names)}: if {storage_text} "
            "lost, so is this data. Run `orchestrator backup`"
        )
        yield Reason(code="BackupMissing", message=text)
