"""Keeps the cached Deployments and pods of a large cluster usable between two passes.

The API server remembers changes for 75 seconds. After a longer pause, all objects might have to be
listed again. The collection's file `kubernetes/watch_cache.py` reads and writes the cache.
"""

import threading
import time
from contextlib import suppress
from pathlib import Path

from orchestrator.ansible.kubernetes.fact_gathering import FactsReader

MODULE = "module_utils.views.watch_renewal"
PAUSE_SECONDS = 45.0


class CacheRenewal:
    """Renews the cache in `folder` from a thread, for as long as there is one."""

    def __init__(self, reader: FactsReader, folder: Path) -> None:
        self.folder = folder
        self._reader = reader
        self._running = threading.Lock()

    def start_if_needed(self, namespace: str) -> None:
        """Start the thread unless it runs. A small cluster has no cache, and needs no thread."""
        if self._has_cache() and self._running.acquire(blocking=False):
            name = f"cache of {namespace}"
            threading.Thread(target=self._loop, args=(namespace,), name=name, daemon=True).start()

    def _loop(self, namespace: str) -> None:
        query = {"module": MODULE, "namespace": namespace, "cache_folder": str(self.folder)}
        try:
            while True:
                time.sleep(PAUSE_SECONDS)
                if not self._has_cache():  # the folder is removed together with the runner
                    return
                with suppress(OSError):  # the next gathering of facts reports what is wrong
                    self._reader.look(query)  # the query renews the cache as a side effect
        finally:
            self._running.release()

    def _has_cache(self) -> bool:
        return any(self.folder.glob("*.cache"))
