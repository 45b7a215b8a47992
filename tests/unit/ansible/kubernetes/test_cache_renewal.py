"""Test that the cache of a large cluster is renewed for as long as it exists."""

import threading
from types import SimpleNamespace

from orchestrator.ansible.kubernetes import cache_renewal
from tests.waiting import eventually


def is_renewing():
    return any(thread.name == "cache of large" for thread in threading.enumerate())


def test_the_renewal_outlasts_a_failure_and_ends_with_the_cache(monkeypatch, tmp_path):
    monkeypatch.setattr(cache_renewal, "PAUSE_SECONDS", 0.0)
    cache, queries = tmp_path / "Pod.cache", []

    def look(query):
        queries.append((query["namespace"], query["cache_folder"]))
        if len(queries) == 1:
            raise OSError("the API server cannot be reached")
        cache.unlink()

    renewal = cache_renewal.CacheRenewal(SimpleNamespace(look=look), tmp_path)
    renewal.start_if_needed("large")
    assert not is_renewing()

    cache.touch()
    renewal.start_if_needed("large")
    eventually(lambda: not is_renewing())

    assert queries == [("large", str(tmp_path))] * 2
