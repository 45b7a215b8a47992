"""Warns of encrypted OSDs whose passphrases are only in the mons' store."""

from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.mons import last_backup
from orchestrator.model.plan import Reason


def notices(facts: Facts) -> Iterator[Reason]:
    cluster = facts.cluster
    if cluster is None or cluster.intents is None or not facts.platform.runs_tasks_on_hosts:
        return  # a backup is a task of a mon's host
    encrypted = {
        osd.uuid for host in facts.hosts.values() for osd in host.osds_lvm if osd.encrypted
    }
    unsaved = encrypted - last_backup.encrypted_osds(cluster)
    if names := [f"osd.{osd.id}" for osd in cluster.osds if osd.uuid in unsaved]:
        text = (
            f"only the mons can open the encrypted {join_limited(names)}: if their stores are "
            "lost, so is this data. Run `orchestrator backup`"
        )
        yield Reason(code="BackupMissing", message=text)
