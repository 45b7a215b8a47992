"""Reads the state of a namespace and its Ceph cluster in a separate process.

Ceph's library librados may hang in spite of its time limits. A separate process can then be killed.
The process runs code of the Ansible collection.
"""

import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import weakref
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import Any

from orchestrator.ansible import content

# Modules of the collection that answer queries. The fork server imports `MODULE` in advance, and
# `call` runs any of them.
MODULE = "module_utils.views.kubernetes_view"
PULSE = "module_utils.views.pulse"
NEXT_PODS = "module_utils.views.next_pods"
GRACE_SECONDS = 45.0
"""The extra time that the subprocess gets in addition to the timeouts of Ceph.

It covers the start of the process and the requests to the API server.
"""

PAUSE_SECONDS = 0.3
"""How often to check for cancellation while the subprocess runs."""


class FactsError(OSError):
    """The state of the cluster couldn't be read. The message says why."""


class FactsServer:
    """The client of the fork server in `facts_server.py`.

    It starts the server for a query if none runs, and ends it when it is idle. It is thread-safe.

    The server imports `module` and the `libraries` in advance. It stays for only `idle_seconds`
    after a query, because it would need a third of an idle operator's memory.
    """

    def __init__(
        self, folder: Path, module: str, *, libraries: Sequence[str] = (), idle_seconds: float
    ) -> None:
        program = Path(__file__).with_name("facts_server.py")
        self._command = [sys.executable, "-P", str(program), str(folder), module, *libraries]
        self.idle_seconds = idle_seconds
        self._lock = threading.Lock()
        self._running: _RunningServer | None = None
        self._idle_timer: threading.Timer | None = None

    def fork(self, connection: Connection) -> None:
        """Make the server fork a process that answers one query over `connection`."""
        with self._lock:
            self._restart_idle_timer()
            with suppress(ConnectionError):  # the server has died
                if self._running:
                    self._running.send(connection)
                    return
            self._running = _RunningServer(self._command)
            self._running.send(connection)

    def _restart_idle_timer(self) -> None:
        if self._idle_timer:
            self._idle_timer.cancel()
        self._idle_timer = threading.Timer(self.idle_seconds, self._end_idle_server)
        self._idle_timer.daemon = True
        self._idle_timer.start()

    def _end_idle_server(self) -> None:
        with self._lock:
            idle_server = self._running
            self._running = None
        if idle_server:
            idle_server.finish()


class _RunningServer:
    """One process of the fork server. It is killed when this object is dropped."""

    def __init__(self, command: list[str]) -> None:
        self._requests, server_end = socket.socketpair()
        with server_end:
            self._process = subprocess.Popen(
                command,
                stdin=server_end.fileno(),
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                start_new_session=True,
                cwd=tempfile.gettempdir(),
            )
        weakref.finalize(self, _stop, self._process, self._requests)

    def send(self, connection: Connection) -> None:
        # The dot means nothing: a file descriptor can only be sent along with data.
        socket.send_fds(self._requests, [b"."], [connection.fileno()])

    def finish(self) -> None:
        """Let the server take the queries that wait, and exit. Its forked processes go on."""
        self._requests.close()
        self._process.wait()


def _stop(process: "subprocess.Popen[bytes]", requests: socket.socket) -> None:
    with process, requests:
        process.kill()


# All clusters share these fork servers, to save memory.
_PLUGINS = content.root() / "plugins"
_SERVER = FactsServer(_PLUGINS, MODULE, libraries=("kubernetes", "rados"), idle_seconds=10.0)
_SERVER_FOR_MONS = FactsServer(_PLUGINS, MODULE, libraries=("rados",), idle_seconds=3.0)
"""Answers the periodic health checks. They do without Kubernetes' client, whose import is slow."""


class FactsReader:
    """Reads the state of one cluster, in a new process each time."""

    def __init__(self, environment: Mapping[str, str], server: FactsServer | None = None) -> None:
        self._environment, self._server = environment, server

    def look(
        self, parameters: Mapping[str, Any], canceled: Callable[[], bool] = lambda: False
    ) -> Mapping[str, Any]:
        """Read the state of a cluster. The result has the keys `hosts` and `cluster`.

        This may take long if the mons don't answer. It ends early if `canceled` returns true.
        """
        seconds = 3 * float(parameters.get("timeout") or 10.0) + GRACE_SECONDS
        # With `stored`, the query brings the mons' addresses and a key along, and asks only Ceph.
        shared_server = _SERVER_FOR_MONS if "stored" in parameters else _SERVER
        server = self._server or shared_server
        parent_end, child_end = Pipe()
        with parent_end:
            with child_end:
                server.fork(child_end)
            # The forked process first sends its pid, which is also the id of its process group.
            pid = _receive_in_time(parent_end, seconds, canceled)
            try:
                parent_end.send(({**os.environ, **self._environment}, json.dumps(parameters)))
                answer: Mapping[str, Any] = json.loads(
                    _receive_in_time(parent_end, seconds, canceled)
                )
            except BaseException:
                with suppress(ProcessLookupError):
                    os.killpg(pid, signal.SIGKILL)
                raise
        if answer.get("error"):
            raise FactsError(str(answer["error"]))
        return answer


def call(module: str, kubeconfig: Path | None, parameters: Mapping[str, Any]) -> Mapping[str, Any]:
    """Run the function `answer` of the given module in a new process, and return its result."""
    environment = {"K8S_AUTH_KUBECONFIG": str(kubeconfig.resolve())} if kubeconfig else {}
    return FactsReader(environment).look({**parameters, "module": module})


def _receive_in_time(process: Connection, seconds: float, canceled: Callable[[], bool]) -> Any:  # noqa: ANN401
    until = time.monotonic() + seconds
    while not process.poll(PAUSE_SECONDS):
        if canceled():
            raise FactsError("the look was cancelled")
        if time.monotonic() > until:
            raise FactsError(f"the cluster did not answer within {seconds:.0f} s")
    try:
        return process.recv()
    except (EOFError, ConnectionError):
        raise FactsError("the program that asks Ceph ended without a message") from None
