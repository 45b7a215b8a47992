"""Starts the child processes that use Ceph's Python bindings.

On a host that runs Ceph in containers, only the image's Python has the bindings. The function to
run is then pickled and passed to that Python. So it must be a function in module_utils, or a
`partial` of such a function. A lambda does not work.
"""

from __future__ import annotations

import os
import pickle
import socket
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from . import child, host_image, image_view

if TYPE_CHECKING:
    from collections.abc import Callable

    Work = Callable[[child.Channel], None]

_START_SCRIPT = (
    f"import sys; sys.path.append(sys.argv[1]); import {__name__} as b; b.resume(*sys.argv[2:])"
)


def start(work: Work) -> child.Child:
    """Run `work` in a child process. It gets a channel, which is a socket to this process."""
    image = host_image.mounted_root()
    if image is None:
        return child.Child(work)
    return child.Child(partial(_exec_image_python, image, pickle.dumps(work, child.PROTOCOL)))


def call(function: Callable[[], Any], timeout: float) -> Any:  # noqa: ANN401 - what it gives
    """Return the function's result, or raise its exception, or raise TimeoutError."""
    process = start(partial(_send_result, function))
    try:
        answer = process.channel.receive(timeout)
    finally:
        process.stop()
    if isinstance(answer, Exception):
        raise answer
    return answer


def _send_result(function: Callable[[], Any], channel: child.Channel) -> None:
    try:
        answer = function()
    except Exception as error:  # noqa: BLE001 - the parent raises it
        answer = error
    channel.send(answer)


def _exec_image_python(image: Path, work: bytes, channel: child.Channel) -> None:
    """Replace this child process with the image's Python, which runs the work in `resume`."""
    work_fd = os.memfd_create("work", 0)  # not a file or argument: it may contain keys
    os.pwrite(work_fd, work, 0)
    channel.end.set_inheritable(True)
    # `sources` is the folder from which this module's top-level package can be imported.
    sources = Path(__file__).parents[__name__.count(".")]
    image_view.enter(image)  # from here on, this process sees the image's files
    argv = [
        "python3",
        "-I",
        "-c",
        _START_SCRIPT,
        *map(str, (sources, work_fd, channel.end.fileno())),
    ]
    os.execvpe(argv[0], argv, {**os.environ, **image_view.ENVIRONMENT})  # noqa: S606


def resume(work_fd: str, socket_fd: str) -> None:
    """Run the pickled function. This is the entry point in the image's Python."""
    with os.fdopen(int(work_fd), "rb") as stream:
        work = pickle.load(stream)  # noqa: S301 - written by our parent
    try:
        work(child.Channel(socket.socket(fileno=int(socket_fd))))
    finally:
        os._exit(0)  # librados may hang while Python ends
