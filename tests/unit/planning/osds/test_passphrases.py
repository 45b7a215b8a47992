"""Encrypted OSDs have a note until a backup has their passphrases."""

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
        (True, {"backup/last": {"encryptedOsds": [facts.uuid(1)]}}, False),
        (True, None, False),
        (False, {}, False),
    ],
)
def test_the_note_names_the_osds_that_no_backup_can_open(encrypted, intents, noted):
    seen = facts.healthy()
    volume = LvmOsd(id=1, uuid=facts.uuid(1), fsid=facts.OURS, encrypted=encrypted)
    host = replace(seen.hosts["store-b"], osds_lvm=(volume,))
    seen = facts.changed(seen, host, cluster=replace(seen.cluster, intents=intents))
    notes = {one.code: one.message for one in plan_for(facts.spec(), seen).notices}
    assert ("encrypted osd.1:" in notes.get("BackupMissing", "")) is noted


@pytest.mark.parametrize(("provider", "notes"), [(key_stores.SECRETS, 1), (key_stores.VAULT, 0)])
def test_a_claim_has_the_note_if_its_key_is_in_the_namespace(provider, notes):
    place = {"node": "store-b", "location": "", "volumes": {}}
    osd = ClaimedOsd(id=1, uuid=facts.uuid(1), key_store={"provider": provider}, **place)
    cluster = replace(facts.healthy().cluster, intents={})
    seen = SimpleNamespace(cluster=cluster, hosts={}, claims=[VolumeClaim(name="data", osd=osd)])
    assert len(list(passphrases.notices(seen))) == notes
