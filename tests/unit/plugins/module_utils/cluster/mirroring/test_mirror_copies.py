"""Test how the facts summarize many mirrored images, and how they report a peer that hangs.

A group has the fields `name`, `here` and `there` (local and remote state), `copied` (the time up to
which the image is copied) and `error`.
"""

import signal
from datetime import UTC, datetime

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.mirroring import (
    mirror_copies,
)


def received_image_status(name, progress):
    """Return the mirror status of an image that this site receives. `progress` is JSON."""
    return {
        "name": name,
        "up": True,
        "state": 4,
        "description": f"replaying, {progress}",
        "last_update": datetime(2026, 1, 1, tzinfo=UTC),
        "remote_statuses": [],
    }


def test_images_in_the_same_state_are_one_line_with_the_oldest_copy():
    images = [
        received_image_status(f"d{n}", f'{{"local_snapshot_timestamp": {n}}}')
        for n in (120, 60, 180)
    ]
    (group,) = mirror_copies.group_images(images)
    assert list(group.values()) == ["d60", "replaying", "down", "1970-01-01T00:01:00Z", ""]


def test_a_journal_has_a_time_only_when_it_has_caught_up():
    images = (received_image_status("disk", f'{{"entries_behind_primary": {n}}}') for n in (0, 5))
    times = [mirror_copies.group_images([image])[0]["copied"] for image in images]
    assert times == ["2026-01-01T00:00:00Z", ""]


def test_a_peer_that_hangs_costs_no_other_answer(monkeypatch):
    monkeypatch.setattr(mirror_copies, "_SECONDS", 2)
    monkeypatch.setattr(mirror_copies, "_LIFE_SECONDS", 3)
    answers = mirror_copies.run_probes({"off": signal.pause, "on": dict})
    assert (answers["off"]["problem"], answers["on"]) == ("silent", {})
