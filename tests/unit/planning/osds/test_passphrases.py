"""Encrypted OSDs have a note until a backup has their passphrases.

The note is the notice `BackupMissing`. `intents` is what the orchestrator has stored in the mons,
or None if that is unknown. Its entry `backup/last` has the UUIDs of the OSDs in the last backup.
"""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.model.disks import key_stores
from orchestrator.model.disks.volume_claims import ClaimedOsd, VolumeClaim
from orchestrator.model.facts import LvmOsd
from orchestrator.planning.osds import passphrases
from tests.fakes import facts
from tests.fakes.plans import plan_for


@pytest.mark.parametrize(
    ("encrypted", "intents", "noted"),
    [
        (True, {}, True),
        (True, {"backup/last": {"encryptedOsds": ["the disk that it has replaced"]}}, True),
        (True, {"backup/last": {"encryptedOsds": [facts.osd_uuid(1)]}}, False),
        (True, None, False),
        (False, {}, False),
    ],
)
def test_the_note_names_the_osds_that_no_backup_can_open(encrypted, intents, noted):
    cluster_facts = facts.healthy_cluster()
    volume = LvmOsd(id=1, uuid=facts.osd_uuid(1), fsid=facts.OUR_FSID, encrypted=encrypted)
    host = replace(cluster_facts.hosts["store-b"], osds_lvm=(volume,))
    cluster_facts = facts.with_changes(
        cluster_facts, host, cluster=replace(cluster_facts.cluster, intents=intents)
    )
    notes = {
        notice.code: notice.message for notice in plan_for(facts.make_spec(), cluster_facts).notices
    }
    assert ("encrypted osd.1:" in notes.get("BackupMissing", "")) is noted


@pytest.mark.parametrize(("provider", "notes"), [(key_stores.SECRETS, 1), (key_stores.VAULT, 0)])
def test_a_claim_has_the_note_if_its_key_is_in_the_namespace(provider, notes):
    place = {"node": "store-b", "location": "", "volumes": {}}
    osd = ClaimedOsd(id=1, uuid=facts.osd_uuid(1), key_store={"provider": provider}, **place)
    cluster = replace(facts.healthy_cluster().cluster, intents={})
    cluster_facts = SimpleNamespace(
        cluster=cluster, hosts={}, claims=[VolumeClaim(name="data", osd=osd)]
    )
    assert len(list(passphrases.notices(cluster_facts))) == notes
