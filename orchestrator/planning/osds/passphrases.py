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
    encrypted = {
        osd.uuid for host in facts.hosts.values() for osd in host.osds_lvm if osd.encrypted
    }
    on_claims = (claim.osd for claim in facts.claims or () if claim.osd)
    in_secrets = {
        osd.uuid for osd in on_claims if osd.key_store.get("provider") == key_stores.SECRETS
    }
    yield from _backup_notice(cluster, encrypted, "the mons", "their stores are")
    yield from _backup_notice(cluster, in_secrets, "Secrets", "the namespace is")


def _backup_notice(
    cluster: Cluster, uuids: set[str], key_holder: str, storage_text: str
) -> Iterator[Reason]:
    backup = cluster.requests.last_backup
    unsaved = uuids - backup.encrypted_osds if backup else uuids
    if names := [f"osd.{osd.id}" for osd in cluster.osds if osd.uuid in unsaved]:
        text = (
            f"only {key_holder} can open the encrypted {join_limited(names)}: if {storage_text} "
            "lost, so is this data. Run `orchestrator backup`"
        )
        yield Reason(code="BackupMissing", message=text)
