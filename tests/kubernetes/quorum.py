"""Polls the mons while the cluster changes, to check that there is always a quorum."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from lab.proc import LabError
from tests.kubernetes.site import Site

Seen = list[tuple[int, int]]
"""How many mons the monmap had, and how many of them were in quorum."""


@contextmanager
def watching_quorum(site: Site) -> Iterator[Seen]:
    """Poll the mons while the `with` block runs. Without a quorum, the mons do not answer."""
    seen: Seen = []
    ended = threading.Event()
    thread = threading.Thread(target=_ask, args=(site, seen, ended))
    thread.start()
    try:
        yield seen
    finally:
        ended.set()
        thread.join()


def _ask(site: Site, seen: Seen, ended: threading.Event) -> None:
    """Append the monmap's size and the quorum's size to `seen` whenever they change."""
    while not ended.wait(0.5):
        try:
            status = site.ceph("quorum_status")
        except LabError:
            continue
        sizes = (len(status["monmap"]["mons"]), len(status["quorum_names"]))
        if seen[-1:] != [sizes]:
            seen.append(sizes)
