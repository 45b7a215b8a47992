"""Test which things a look reads."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import sampling


def test_each_name_has_its_turn(monkeypatch):
    def at(minute, *, thorough=False):
        monkeypatch.setattr(sampling.time, "time", lambda: minute * 60)
        return "".join(sampling.current_sample(set("abcde"), 2, thorough=thorough))

    assert [at(minute) for minute in (0, 14, 15, 30, 45)] == ["ad", "ad", "be", "c", "ad"]
    assert at(15, thorough=True) == "abcde"
    assert sampling.current_sample([], 2, thorough=False) == []
