"""Finds encrypted OSDs whose passphrase the mons have lost, as after a recovery without backup."""

from collections.abc import Collection, Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited


def lost_reasons(facts: Facts, among: Collection[OsdId] | None = None) -> Iterator[Reason]:
    """Report the encrypted OSDs whose lockbox user is missing from the mons.

    At each start, ceph-volume fetches an OSD's passphrase as `client.osd-lockbox.UUID`.
    """
    if facts.cluster is None or not facts.cluster.auth:
        return
    users = {user.entity for user in facts.cluster.auth}
    volumes = (osd for host in facts.hosts.values() for osd in host.osds_lvm if osd.encrypted)
    lost = {osd.uuid for osd in volumes if f"client.osd-lockbox.{osd.uuid}" not in users}
    ids = [osd.id for osd in facts.cluster.osds if osd.uuid in lost]
    if names := [f"osd.{number}" for number in ids if among is None or number in among]:
        text = (
            f"the mons cannot open the encrypted {join_limited(names)}, so it is not restarted. "
            "Do not reboot its host before its data has other replicas"
        )
        yield Reason(code="PassphraseLost", message=text)
