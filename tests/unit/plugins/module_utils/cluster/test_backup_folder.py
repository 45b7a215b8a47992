"""A folder gets a backup after each change, and loses only those that are long outdated."""

from pathlib import Path

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import backup_folder


def offer_backup(folder, day, digest, recipients=("alice",), fsid="ours"):
    """Offer a backup made on `day` (MM-DD) with `digest` as its text. Return the new file or ""."""
    summary = {"fsid": fsid, "made": f"2026-{day}T12:00:00Z", "digest": digest}
    return backup_folder.save_if_changed(folder, digest, summary, recipients)


def test_only_a_change_adds_a_file(tmp_path):
    assert Path(offer_backup(tmp_path, "01-05", "first")).stat().st_mode & 0o777 == 0o600
    assert not offer_backup(tmp_path, "01-06", "first")
    assert offer_backup(tmp_path, "01-01", "the clock was set back")
    assert not offer_backup(tmp_path, "01-02", "the clock was set back")
    assert offer_backup(tmp_path, "01-07", "first")
    assert offer_backup(tmp_path, "01-08", "first", ("alice", "bob"))


def test_a_bad_day_does_not_push_the_good_backups_out(tmp_path):
    (tmp_path / "ceph-ours-by-hand.age").write_text("by hand")
    (tmp_path / ".ceph-ours.partial").write_text("cut off")
    offer_backup(tmp_path, "01-01", "theirs", fsid="theirs")
    for day in ("01-02", "01-20", "03-01", "03-02"):
        offer_backup(tmp_path, day, day)
    bad = {f"bad {number}" for number in range(30)}
    for digest in bad:
        offer_backup(tmp_path, "03-30", digest)
    left = {path.read_text() for path in tmp_path.iterdir()}
    assert left == {"by hand", "theirs", "01-20", "03-02", *bad}
