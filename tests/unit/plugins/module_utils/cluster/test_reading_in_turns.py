"""Test which things a look reads."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import turns


def test_each_name_has_its_turn(monkeypatch):
    def at(minute, *, thorough=False):
        monkeypatch.setattr(turns.time, "time", lambda: minute * 60)
        return "".join(turns.due(set("abcde"), 2, thorough=thorough))

    assert [at(minute) for minute in (0, 14, 15, 30, 45)] == ["ad", "ad", "be", "c", "ad"]
    assert at(15, thorough=True) == "abcde"
    assert turns.due([], 2, thorough=False) == []
