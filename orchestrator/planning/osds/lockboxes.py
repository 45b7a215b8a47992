"""Finds encrypted OSDs whose passphrase the mons have lost, as after a recovery without backup."""

from collections.abc import Collection, Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited


def lost_reasons(facts: Facts, among: Collection[OsdId] | None = None) -> Iterator[Reason]:
    """Report the encrypted OSDs whose lockbox user is missing from the mons.

    At each start, ceph-volume fetches an OSD's passphrase as `client.osd-lockbox.UUID`. If `among`
    is given, only those OSDs are reported.
    """
    if facts.cluster is None or not facts.cluster.auth:
        return
    users = {user.entity for user in facts.cluster.auth}
    lvm_osds = [osd for host in facts.hosts.values() for osd in host.osds_lvm]
    encrypted_uuids = {osd.uuid for osd in lvm_osds if osd.encrypted}
    lost_uuids = {uuid for uuid in encrypted_uuids if f"client.osd-lockbox.{uuid}" not in users}
    ids = [osd.id for osd in facts.cluster.osds if osd.uuid in lost_uuids]
    names = [f"osd.{osd_id}" for osd_id in ids if among is None or osd_id in among]
    if names:
        text = (
            f"the mons cannot open the encrypted {join_limited(names)}, so it is not restarted. "
            "Do not reboot its host before its data has other replicas"
        )
        yield Reason(code="PassphraseLost", message=text)
