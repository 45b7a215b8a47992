"""Notices when the operator of the CSI drivers is installed.

It asks the API server's list of kinds, because a watch of CustomResourceDefinitions would need
more rights.
"""

import threading
from collections.abc import Callable
from contextlib import suppress

from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.client_profiles import CEPH_CONNECTION, CLIENT_PROFILE
from orchestrator.stores.kubernetes.connection import Connection

PAUSE_SECONDS = 5.0


def watch(connection: Connection, on_installed: Callable[[], None], end: threading.Event) -> None:
    """Call `on_installed` each time that the drivers' kinds appear."""
    were_there = True  # the first pass sees what is there at the start
    while not end.is_set():
        with suppress(StoreError):
            served = connection.served(CLIENT_PROFILE.api_version)
            are_there = CLIENT_PROFILE in served and CEPH_CONNECTION in served
            if are_there and not were_there:
                on_installed()
            were_there = are_there
        end.wait(PAUSE_SECONDS)
