"""Encrypted OSDs have a note until a backup has their passphrases."""

from dataclasses import replace

import pytest

from orchestrator import planning
from orchestrator.model.facts import LvmOsd
from tests.fakes import facts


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
    notes = {one.code: one.message for one in planning.plan(facts.spec(), seen).notices}
    assert ("encrypted osd.1:" in notes.get("BackupMissing", "")) is noted
