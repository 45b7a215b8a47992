import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import letters

PLACES = [(0, "a"), (25, "z"), (26, "aa"), (27, "ab"), (701, "zz"), (702, "aaa")]


@pytest.mark.parametrize(("place", "name"), PLACES)
def test_positions_and_names_match(place: int, name: str) -> None:
    assert letters.letter(place) == name
    assert letters.index_of(name) == place


@pytest.mark.parametrize("name", ["", "A", "a1", "ceph-1", "é", "1"])
def test_a_name_with_other_characters_has_no_position(name: str) -> None:
    assert letters.index_of(name) == letters.NO_INDEX
