"""A stored request of any size is read back whole, although the mons limit each value.

`stored_requests` keeps the requests for long operations in the config-key store, and splits a large
one over several keys.
"""

import errno
import json
from dataclasses import asdict

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import move_state

LIMIT = 64 * 1024
HOSTS = [f"store-{number}.rack-{number // 20}.storage.example.com" for number in range(2000)]
DOCUMENTS = {
    "small": {"text": 'é "quoted" \\ #0123456789ab.0'},
    "just fits": {"a": "x" * (LIMIT - len('{"a": ""}'))},
    "one byte more": {"a": "x" * (LIMIT + 1 - len('{"a": ""}'))},
    "escapes at the cuts": {"a": 'é"\\' * LIMIT},
    "a move of 10,000 OSDs and a million PGs": asdict(
        move_state.MoveState(
            weights={str(osd): 14.5519 for osd in range(10_000)},
            entering=dict.fromkeys(map(str, range(10_000)), "weight"),
            sent={"1": "f" * 250_000},
        )
    ),
    "an adoption": {"daemons": {host: {f"crash.{host}": "crash"} for host in HOSTS}},
    "a rotation": {"hosts": HOSTS},
}


class Mons:
    """A config-key store with Ceph's limit. It fails after `writes_left` changes."""

    def __init__(self):
        self.keys, self.writes_left = {}, 1000

    def command(self, prefix, key, inbuf=b""):
        if prefix == "config-key dump":
            return {name: text for name, text in self.keys.items() if name.startswith(key)}
        if prefix == "config-key get":
            if key not in self.keys:
                raise CephError(errno.ENOENT, "no such key")
            return json.loads(self.keys[key])
        if len(inbuf) > LIMIT or not self.writes_left:
            raise CephError(errno.EFBIG, "refused")
        self.writes_left -= 1
        if prefix == "config-key set":
            self.keys[key] = inbuf.decode()
        else:
            del self.keys[key]
        return ""


@pytest.mark.parametrize("first", DOCUMENTS)
@pytest.mark.parametrize("second", ["small", "a rotation"])
def test_a_request_is_read_back_and_leaves_nothing_behind(first, second):
    mons, fresh = Mons(), Mons()
    stored_requests.put(mons, "move/current", DOCUMENTS[first])
    assert stored_requests.read_all(mons) == {"move/current": DOCUMENTS[first]}
    assert stored_requests.get(mons, "move/current") == DOCUMENTS[first]

    stored_requests.put(mons, "move/current", DOCUMENTS[second])
    stored_requests.put(fresh, "move/current", DOCUMENTS[second])
    assert mons.keys == fresh.keys

    stored_requests.remove(mons, "move/current")
    assert mons.keys == {}


def test_a_request_that_fits_is_stored_as_earlier_releases_stored_it():
    mons = Mons()
    stored_requests.put(mons, "a", DOCUMENTS["just fits"])
    assert mons.keys == {f"{stored_requests.PREFIX}a": json.dumps(DOCUMENTS["just fits"])}


@pytest.mark.parametrize("writes", range(7))
def test_an_interrupted_write_leaves_the_old_request_or_the_new(writes):
    mons, old, new = Mons(), DOCUMENTS["a rotation"], DOCUMENTS["an adoption"]
    stored_requests.put(mons, "a", old)
    mons.writes_left = writes
    with pytest.raises(CephError):
        stored_requests.put(mons, "a", new)
    assert stored_requests.read_all(mons)["a"] in (old, new)


def test_a_lost_part_is_an_error_and_not_an_empty_request():
    mons = Mons()
    stored_requests.put(mons, "a", DOCUMENTS["a rotation"])
    mons.keys.pop(max(mons.keys))
    with pytest.raises(ValueError, match="remove it with `orchestrator dismiss a`"):
        stored_requests.read_all(mons)
    assert stored_requests.get(mons, "a") is not None
    stored_requests.remove(mons, "a")
    assert mons.keys == {}
