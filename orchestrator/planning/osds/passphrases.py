"""Warns of encrypted OSDs whose passphrases are only in the mons' store, or only in Secrets."""

from collections.abc import Iterator

from orchestrator.model.disks import key_stores
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited


def notices(facts: Facts) -> Iterator[Reason]:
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
    backup = cluster.requests.last_backup
    for uuids, key_holder, place in (
        (encrypted, "the mons", "their stores are"),
        (in_secrets, "Secrets", "the namespace is"),
    ):
        unsaved = uuids - backup.encrypted_osds if backup else uuids
        if names := [f"osd.{osd.id}" for osd in cluster.osds if osd.uuid in unsaved]:
            text = (
                f"only {key_holder} can open the encrypted {join_limited(names)}: if {place} "
                "lost, so is this data. Run `orchestrator backup`"
            )
            yield Reason(code="BackupMissing", message=text)
