"""The status stores since when Ceph refuses OSD restarts, and a later run reads this."""

from datetime import UTC, datetime

import pytest

from orchestrator.model.disks import refused_restarts

SINCE = datetime(2030, 1, 2, 3, 4, 5, tzinfo=UTC)
BEFORE = {"phase": "Progressing", "storage": {"deviceClasses": [{"name": "ssd"}]}}


def test_the_note_can_be_read_back():
    status = refused_restarts.with_refused_since(BEFORE, SINCE)
    assert status["storage"]["restartsRefusedSince"] == "2030-01-02T03:04:05Z"
    assert refused_restarts.read_refused_since(status) == SINCE


def test_removing_the_note_changes_nothing_else():
    assert (
        refused_restarts.with_refused_since(
            refused_restarts.with_refused_since(BEFORE, SINCE), None
        )
        == BEFORE
    )
    assert refused_restarts.with_refused_since({"phase": "Ready"}, None) == {"phase": "Ready"}


@pytest.mark.parametrize("text", [None, 7, "yesterday", "2030-01-02T03:04:05"])
def test_an_unreadable_note_is_ignored(text):
    assert refused_restarts.read_refused_since({"storage": {"restartsRefusedSince": text}}) is None
    assert refused_restarts.read_refused_since({"storage": text}) is None
    assert refused_restarts.read_refused_since({}) is None
