"""The operator must manage every kind that can block the deletion of a cluster."""

from orchestrator.kinds.table import KINDS


def test_no_blocking_kind_is_left_to_rook():
    blocking = [kind for kind in KINDS if kind.blocks_deletion]
    assert "CephObjectRealm" in {kind.name for kind in blocking}
    assert [kind.name for kind in blocking if not kind.is_kept_in_kubernetes] == []
