import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import polling


@pytest.mark.parametrize(
    ("seconds", "left", "pauses"), [(0, "a", []), (1, "b", [2]), (9, "", [2, 2])]
)
def test_each_pause_is_followed_by_a_try(monkeypatch, seconds, left, pauses):
    slept, answers = [], iter(["a", "b", ""])
    monkeypatch.setattr("time.sleep", slept.append)
    monkeypatch.setattr("time.monotonic", lambda: sum(slept))

    assert polling.wait_while(lambda: next(answers), seconds, 2) == left
    assert slept == pauses
