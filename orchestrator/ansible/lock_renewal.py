"""Renews the cluster lock while a long step runs, so that nobody else can take the lock."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from orchestrator.ansible.arguments.variables import Variables

PARTS = 3
"""How often the cluster lock is renewed during the time for which it is valid.

With three renewals, the lock survives one failed renewal, for example during a mon
restart.
"""

Renew = Callable[[Variables, Callable[[], bool]], None]


@contextmanager
def while_running(renew: Renew, variables: Variables, *, check: bool) -> Iterator[None]:
    """Renew the cluster lock periodically while the `with` body runs.

    A thread calls `renew(variables, ended)` for each renewal. After the `with` body has finished,
    `ended()` returns True. `renew` must then return soon, because this function waits for the
    thread.

    Nothing is renewed in Ansible's check mode (`check`), or if the playbook holds the lock on no
    host. `variables.extra` has the playbook's extra vars.
    """
    if check or not variables.extra.get("lock_renewal_hosts"):
        yield
        return
    ended = threading.Event()
    pause = float(variables.extra["lock_seconds"]) / PARTS
    renewal_thread = threading.Thread(
        target=_renew_periodically, args=(renew, variables, ended, pause), daemon=True
    )
    renewal_thread.start()
    try:
        yield
    finally:
        ended.set()
        renewal_thread.join()


def _renew_periodically(
    renew: Renew, variables: Variables, ended: threading.Event, pause: float
) -> None:
    while not ended.wait(pause):
        renew(variables, ended.is_set)
