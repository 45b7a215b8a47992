"""Test when the mgr is asked how full the OSDs are, and what its answer means."""

from unittest.mock import Mock

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import osd_usage


def query_usage(share, *answers, available=True):
    """Return each OSD's size and used bytes, if a pool is `share` full and `osd df` answers so."""
    df = {"pools": [{"stats": {"percent_used": share}}]}
    return osd_usage.query(Mock(command=Mock(side_effect=answers)), df, {"available": available})


def test_an_osd_that_is_out_is_measured_by_its_placement_groups():
    """An OSD that is out reports no usage. With 5 PGs against 20, it gets a quarter of 40 KiB."""
    nodes = [
        {"id": 0, "kb": 100, "kb_used": 40, "pgs": 20},
        {"id": 1, "kb": 0, "kb_used": 0, "pgs": 5},
    ]
    assert query_usage(0.4, {"nodes": nodes}) == {
        "0": {"size": 102400, "used": 40960},
        "1": {"size": 0, "used": 10240},
    }


def test_an_empty_cluster_differs_from_a_silent_mgr():
    """None means that the pools are too empty to ask, and {} that no mgr answered."""
    assert query_usage(0.0) is None
    assert query_usage(0.4, available=False) == query_usage(0.4, osd_usage.CephError(110, "")) == {}
