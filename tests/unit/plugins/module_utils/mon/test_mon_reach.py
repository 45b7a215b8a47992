import socket
from collections.abc import Iterator

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_reach
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon.monmap import (
    Member,
    MonView,
)


@pytest.fixture
def ports() -> Iterator[tuple[int, int]]:
    """Yield two local ports. The first is listening, and the second is closed."""
    with (
        socket.create_server(("127.0.0.1", 0)) as open_one,
        socket.socket() as closed,
    ):
        closed.bind(("127.0.0.1", 0))
        yield open_one.getsockname()[1], closed.getsockname()[1]


def view_of_mon_c(ports: tuple[int, int], state: str) -> MonView:
    """Return mon.c's view: a has one open port, b has none, and d's address is unreadable."""
    open_port, closed_port = ports
    return MonView(
        state=state,
        members=(
            Member("a", 0, (f"v2:127.0.0.1:{closed_port}/0", f"v1:127.0.0.1:{open_port}/0")),
            Member("b", 1, (f"v2:127.0.0.1:{closed_port}/0",)),
            Member("c", 2, (f"v2:127.0.0.1:{closed_port}/0",)),
            Member("d", 3, ("odd",)),
        ),
    )


@pytest.mark.parametrize(
    ("state", "expected"),
    [("probing", ["b"]), ("electing", ["b"]), ("leader", []), ("peon", []), ("", [])],
)
def test_a_mon_without_a_quorum_names_members_that_it_cannot_reach(
    ports: tuple[int, int], state: str, expected: list[str]
) -> None:
    assert mon_reach.unreachable_peers("c", view_of_mon_c(ports, state)) == expected
