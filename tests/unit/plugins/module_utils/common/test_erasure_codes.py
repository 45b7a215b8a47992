"""Which shards are enough. Ceph's ceph-erasure-code-tool gives the same answers."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import erasure_codes

LRC = {"plugin": "lrc", "k": "4", "m": "2", "l": "3"}
LAYERED = {"plugin": "lrc", "k": "-1", "mapping": "__DD__DD"} | {
    "layers": '[ [ "_cDD_cDD", "" ], [ "cDDD____", "" ], [ "____cDDD", "" ], ]'
}
SHEC = {"plugin": "shec", "k": "4", "m": "3", "c": "2"}


def erasure_code(profile, size):
    """Return the code of a pool with this profile and `size` shards. `{}` means replication."""
    pool = {"size": size, "erasure_code_profile": "p"}
    return erasure_codes.code_of_pool(pool, {"erasure_code_profiles": {"p": profile}})


@pytest.mark.parametrize(
    ("profile", "size", "lost", "is_readable"),
    [
        ({}, 3, {0, 1}, True),
        ({}, 3, {0, 1, 2}, False),
        ({"k": "4"}, 6, {0, 1}, True),
        ({"k": "4"}, 6, {0, 1, 2}, False),
        (LRC, 8, {0, 1, 4}, True),
        (LRC, 8, {0, 1, 2}, False),
        (LAYERED, 8, {2, 3, 6}, True),
        (LAYERED, 8, {1, 2, 3}, False),
        (SHEC, 7, {0, 1}, True),
        (SHEC, 7, {0, 1, 2}, None),
        (SHEC, 7, {0, 1, 2, 3}, False),
    ],
)
def test_the_code_decides_what_is_lost(profile, size, lost, is_readable):
    """`lost` has the positions of the lost shards. None means that the result is unknown."""
    assert erasure_code(profile, size).is_readable({*range(size)} - lost) is is_readable


def test_a_profile_with_layers_has_its_data_chunks_in_the_mapping():
    assert erasure_code(LAYERED, 8).data == 4
