"""Runs work that may hang. The work is done in a child process, which can be killed.

A thread would not be enough. A thread can get stuck in librados or on a broken disk. Its whole
process then cannot exit, and Ansible's connection stays open.

Even if a child survives the kill, the parent can go on, because the child does not hold the
parent's standard streams open.
"""

from __future__ import annotations

import collections
import contextlib
import os
import pickle
import select
import signal
import socket
import struct
import subprocess
import time
from typing import TYPE_CHECKING, Any

from ..shared import polling
from . import host_image

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

PROTOCOL = 4
"""The pickle protocol. It is fixed, because the other process may run another Python version."""
_LENGTH = struct.Struct(">Q")
_REAP_SECONDS = 0.05
_SLOW_SECONDS = 0.2
_MAX_CHILDREN = 32
_SYSTEM_PATH = ":/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin"


class ChildGoneError(Exception):
    """The process at the other end of a `Channel` exited without an answer."""


class Channel:
    """Sends and receives Python values over one end of a socket pair."""

    def __init__(self, end: socket.socket) -> None:
        self.end = end

    def send(self, value: object) -> None:
        payload = pickle.dumps(value, PROTOCOL)
        try:
            self.end.sendall(_LENGTH.pack(len(payload)) + payload)
        except OSError as error:
            raise ChildGoneError("the worker process ended") from error

    def receive(self, timeout: float | None = None) -> Any:  # noqa: ANN401 - whatever was sent
        """Wait for the next value and return it. Raise TimeoutError if none arrives in time."""
        deadline = None if timeout is None else time.monotonic() + timeout
        (length,) = _LENGTH.unpack(self._receive_exactly(_LENGTH.size, deadline))
        return pickle.loads(self._receive_exactly(length, deadline))  # noqa: S301 - sent by our own fork

    def _receive_exactly(self, count: int, deadline: float | None) -> bytes:
        received = bytearray()
        while len(received) < count:
            wait = None if deadline is None else max(0.0, deadline - time.monotonic())
            if not select.select([self.end], [], [], wait)[0]:
                raise TimeoutError("no answer in time")
            part = self.end.recv(min(count - len(received), 1 << 20))
            if not part:
                raise ChildGoneError("the worker process ended")
            received += part
        return bytes(received)

    def close(self) -> None:
        self.end.close()

    def close_others(self) -> None:
        """Close all inherited descriptors except this channel and the standard streams.

        Call this in a child process. If the descriptors stayed open, other child processes would
        not notice when the parent exits.
        """
        keep = {0, 1, 2, self.end.fileno()}
        for descriptor in {int(name) for name in os.listdir("/proc/self/fd")} - keep:  # noqa: PTH208
            with contextlib.suppress(OSError):
                os.close(descriptor)


class Child:
    """A child process that runs `work(channel)`. The parent talks to it through `self.channel`."""

    def __init__(self, work: Callable[[Channel], None]) -> None:
        parent_end, child_end = socket.socketpair()
        self.pid = os.fork()
        if self.pid == 0:
            parent_end.close()
            _run_and_exit(work, Channel(child_end))
        child_end.close()
        self.channel = Channel(parent_end)

    def stop(self) -> None:
        """Kill the child process and wait briefly. Return even if it has not exited."""
        self.channel.close()
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pid, signal.SIGKILL)
        with contextlib.suppress(ChildProcessError):
            polling.wait_until(lambda: os.waitpid(self.pid, os.WNOHANG)[0], _REAP_SECONDS, 0.002)


def _run_and_exit(work: Callable[[Channel], None], channel: Channel) -> None:
    """Run the given function in the newly forked child process, and then exit.

    This call never returns. Otherwise the child would continue with the parent's code.
    """
    try:
        null = os.open(os.devnull, os.O_RDWR)
        for stream in (0, 1, 2):
            os.dup2(null, stream)
        channel.close_others()
        work(channel)
    except BaseException:  # noqa: BLE001 - the parent sees the channel close
        os._exit(1)
    os._exit(0)


def call(function: Callable[[], Any], timeout: float) -> Any:  # noqa: ANN401 - what it gives
    """Run a function in a child process. Return its result or raise its exception.

    Raise TimeoutError if it does not finish in time.
    """
    only_item = ""
    answer = call_for_each([only_item], lambda _item: function(), timeout)[only_item]
    if isinstance(answer, Exception):
        raise answer
    return answer


def run_with_timeout(command: Sequence[str], timeout: float) -> tuple[int, str, str]:
    """Run a command with a timeout. Return its exit code, stdout and stderr."""
    return call(lambda: run(command), timeout)  # type: ignore[no-any-return]


def run(command: Sequence[str]) -> tuple[int, str, str]:
    """Run a command without a time limit.

    Use this function only inside a child process, which has its own time limit.
    """
    environment = {**os.environ, "LC_ALL": "C", "PATH": os.environ.get("PATH", "") + _SYSTEM_PATH}
    # On a host that runs Ceph in containers, the program may come from Ceph's image.
    options = host_image.start_options(command[0], environment)
    result = subprocess.run(command, check=False, capture_output=True, **options)
    return result.returncode, decode_output(result.stdout), decode_output(result.stderr)


def decode_output(raw: bytes) -> str:
    """Turn UTF-8 bytes into text. A byte that is not valid becomes an escape sequence."""
    return raw.decode("utf-8", "backslashreplace")


def call_for_each(
    items: Iterable[str], function: Callable[[str], Any], timeout: float, workers: int = 1
) -> dict[str, Any]:
    """Call a function once per item, in child processes. Return a dict of item to result.

    If a call fails, its result is the exception. If a call times out, its result is a
    TimeoutError.

    Normally `workers` child processes run. When a call is slow, an extra child process is
    started, so that the other items do not have to wait.
    """
    return _Pool(items, function, timeout, workers).run()


class _Pool:
    def __init__(
        self,
        items: Iterable[str],
        function: Callable[[str], Any],
        seconds: float,
        workers: int,
    ) -> None:
        self._waiting = collections.deque(items)
        self._workers = workers
        self._function = function
        self._seconds = seconds
        self._idle: list[Child] = []
        # For each working child: its item, and the time at which it got the item.
        self._busy: dict[Child, tuple[str, float]] = {}
        self._results: dict[str, Any] = {}

    def run(self) -> dict[str, Any]:
        try:
            while self._waiting or self._busy:
                self._assign_items()
                self._collect_results()
                self._stop_overdue_children()
        finally:
            for child in (*self._idle, *self._busy):
                child.stop()
        return self._results

    def _assign_items(self) -> None:
        while self._waiting and (self._idle or self._may_add_child()):
            child = self._idle.pop() if self._idle else Child(self._serve)
            item = self._waiting.popleft()
            self._busy[child] = (item, time.monotonic())
            child.channel.send(item)

    def _may_add_child(self) -> bool:
        """Return whether to start another child. Slow calls do not count as one of the workers."""
        slow_since = time.monotonic() - _SLOW_SECONDS
        fast_calls = sum(since > slow_since for _item, since in self._busy.values())
        return fast_calls < self._workers and len(self._busy) < _MAX_CHILDREN

    def _serve(self, channel: Channel) -> None:
        while True:
            channel.send(_result_or_exception(self._function, channel.receive()))

    def _collect_results(self) -> None:
        # While items wait, wake up often, to notice slow calls and start more children.
        wait = _SLOW_SECONDS / 4 if self._waiting else self._seconds / 20
        by_end = {child.channel.end: child for child in self._busy}
        for end in select.select(list(by_end), [], [], wait)[0]:
            child = by_end[end]
            item, _since = self._busy.pop(child)
            try:
                self._results[item] = child.channel.receive(self._seconds)
                self._idle.append(child)
            except (TimeoutError, ChildGoneError) as error:
                self._results[item] = error
                child.stop()

    def _stop_overdue_children(self) -> None:
        overdue_if_started_before = time.monotonic() - self._seconds
        for child, (item, since) in list(self._busy.items()):
            if since <= overdue_if_started_before:
                self._results[item] = TimeoutError(f"no answer within {self._seconds:g} s")
                del self._busy[child]
                child.stop()


def _result_or_exception(function: Callable[[str], Any], item: str) -> Any:  # noqa: ANN401 - or its exception
    try:
        return function(item)
    except Exception as error:  # noqa: BLE001 - an item's failure is its answer
        return error
