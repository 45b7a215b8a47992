"""Test the lock as a file on a host and as a key in the mons' store.

The tests include a lock that somebody else holds.
"""

import json
import time

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    lock_attempts,
    locks,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_lock

from tests.privileges import needs_root

US = {"owner": "root@here", "id": "ours"}


@pytest.fixture
def lock_file(tmp_path, monkeypatch):
    """Return a temporary path for the host's lock file."""
    path = tmp_path / "ceph-orchestrator" / "lock"
    monkeypatch.setattr(locks, "FILE", path)
    return path


@pytest.fixture
def config_keys(ceph):
    """Give the fake cluster a config-key store, and return the store as a dict."""
    entries = {}
    ceph.answers["config-key dump"] = lambda key: {
        name: text for name, text in entries.items() if name.startswith(key)
    }
    ceph.answers["config-key set"] = lambda key, val: entries.update({key: val})
    ceph.answers["config-key rm"] = lambda key: entries.pop(key, None)
    return entries


def foreign_lock(seconds=300.0, *, since=0.0, held=True):
    """Return another owner's lock, taken `since` seconds ago. It is pending unless `held`."""
    return lock_attempts.LockAttempt(
        "root@there", "theirs", seconds, time.time() - since + seconds, held
    )


@needs_root
def test_a_free_lock_is_taken_on_the_host(run_module, lock_file):
    result = run_module(ceph_lock, **US)

    assert (result["changed"], result["holder"]) == (True, None)
    attempt = lock_attempts.parse_attempt(lock_file.read_text())
    assert (attempt.owner, attempt.id, attempt.held) == ("root@here", "ours", True)
    assert attempt.expires == pytest.approx(time.time() + 300.0, abs=5.0)
    assert lock_file.stat().st_mode & 0o777 == 0o600


@needs_root
def test_taking_it_again_extends_it(run_module, lock_file):
    run_module(ceph_lock, **US, seconds=10)
    first = lock_attempts.parse_attempt(lock_file.read_text())

    assert run_module(ceph_lock, **US)["changed"] is False
    assert lock_attempts.parse_attempt(lock_file.read_text()).expires > first.expires


@needs_root
def test_a_released_lock_is_not_renewed(run_module, lock_file, config_keys):
    run_module(ceph_lock, **US, in_cluster=True, renew=True)

    assert not lock_file.exists()
    assert not config_keys
    run_module(ceph_lock, **US, in_cluster=True, seconds=10)
    run_module(ceph_lock, **US, in_cluster=True, renew=True)
    assert lock_attempts.parse_attempt(lock_file.read_text()).seconds == 300.0


def test_a_lock_file_of_another_owner_is_left_alone(run_module, lock_file):
    lock_file.parent.mkdir()
    lock_file.write_text(foreign_lock().text())

    result = run_module(ceph_lock, **US)

    assert (result["changed"], result["holder"]["owner"]) == (False, "root@there")
    assert result["holder"]["seconds_left"] == pytest.approx(300.0, abs=5.0)
    assert lock_attempts.parse_attempt(lock_file.read_text()).id == "theirs"


@needs_root
def test_an_expired_lock_file_is_taken_over(run_module, lock_file):
    lock_file.parent.mkdir()
    lock_file.write_text(foreign_lock(since=303.0).text())

    result = run_module(ceph_lock, **US)

    assert result["diff"] == {"before": "", "after": "root@here"}
    assert lock_attempts.parse_attempt(lock_file.read_text()).id == "ours"


@needs_root
def test_with_a_quorum_the_lock_is_in_the_store_too(run_module, lock_file, config_keys):
    assert run_module(ceph_lock, **US, in_cluster=True)["holder"] is None

    assert set(config_keys) == {"ceph-orchestrator/lock/ours"}
    assert json.loads(config_keys["ceph-orchestrator/lock/ours"])["held"] is True


def test_if_another_owner_has_the_store_our_file_is_removed(run_module, lock_file, config_keys):
    config_keys["ceph-orchestrator/lock/theirs"] = foreign_lock().text()

    assert run_module(ceph_lock, **US, in_cluster=True)["holder"]["owner"] == "root@there"
    assert set(config_keys) == {"ceph-orchestrator/lock/theirs"}
    assert not lock_file.exists()


@needs_root
def test_only_our_own_lock_is_released(run_module, lock_file, config_keys):
    run_module(ceph_lock, **US, in_cluster=True)
    config_keys["ceph-orchestrator/lock/other"] = foreign_lock(since=400.0).text()

    assert run_module(ceph_lock, **US, in_cluster=True, state="absent")["changed"] is True
    assert set(config_keys) == {"ceph-orchestrator/lock/other"}
    assert not lock_file.parent.exists()
    lock_file.parent.mkdir()
    lock_file.write_text(foreign_lock().text())
    assert run_module(ceph_lock, **US, in_cluster=True, state="absent")["changed"] is False
    assert lock_attempts.parse_attempt(lock_file.read_text()).id == "theirs"


@pytest.mark.parametrize("state", ["present", "absent"])
@needs_root
def test_check_mode_takes_and_releases_nothing(run_module, lock_file, config_keys, state):
    run_module(ceph_lock, **US, in_cluster=True, seconds=50)
    before = lock_file.read_text(), dict(config_keys)

    run_module(ceph_lock, **US, in_cluster=True, state=state, check=True)

    assert (lock_file.read_text(), dict(config_keys)) == before


def test_check_mode_works_without_a_cluster(run_module, lock_file, monkeypatch):
    monkeypatch.setattr(ceph_lock.cluster, "lacks_connection_files", lambda: True)

    assert run_module(ceph_lock, **US, in_cluster=True, check=True)["changed"] is True
    assert not lock_file.exists()


def test_a_release_works_after_the_cluster_was_removed(run_module, lock_file, monkeypatch):
    monkeypatch.setattr(ceph_lock.cluster, "lacks_connection_files", lambda: True)

    assert run_module(ceph_lock, **US, in_cluster=True, state="absent")["changed"] is False
    assert not lock_file.parent.exists()


def test_facts_show_only_valid_locks(lock_file):
    ended = lock_attempts.LockAttempt("root@gone", "gone", 300.0, time.time() - 100.0)
    texts = {"a": foreign_lock().text(), "b": ended.text(), "c": foreign_lock(held=False).text()}

    (shown,) = locks.describe_cluster_locks({"a": texts["a"], "b": texts["b"]}, time.time())
    assert (shown["owner"], shown["id"]) == ("root@there", "theirs")
    assert locks.describe_cluster_locks({"k": texts["c"]}, time.time()) == []
    assert locks.describe_cluster_locks("", time.time()) == []
    assert locks.describe_host_lock(time.time()) is None
    lock_file.parent.mkdir()
    lock_file.write_text(texts["a"])
    assert locks.describe_host_lock(time.time())["owner"] == "root@there"
