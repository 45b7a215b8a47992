"""Sends a command to one daemon on this host over its admin socket.

This works without a quorum, a key or a network.
"""

from __future__ import annotations

import errno
import json
import socket
import struct
import time
from typing import TYPE_CHECKING, Any

from .ceph_client import CephError, decode_output

if TYPE_CHECKING:
    from collections.abc import Mapping

_LENGTH = struct.Struct(">I")
_ERROR_PREFIX = b"ERROR:"


def send_command(path: str, command: Mapping[str, Any], timeout: float = 2.0) -> Any:  # noqa: ANN401 - JSON
    """Send `command` to the daemon's admin socket at `path` and return the answer.

    A JSON answer is parsed. Any other answer stays text. Raise CephError if the command fails.
    """
    deadline = time.monotonic() + timeout
    try:
        with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as connection:
            connection.settimeout(timeout)
            connection.connect(path)
            connection.sendall(json.dumps({"format": "json", **command}).encode() + b"\0")
            (length,) = _LENGTH.unpack(_receive_exactly(connection, _LENGTH.size, deadline))
            answer = _receive_exactly(connection, length, deadline)
    except (TimeoutError, socket.timeout):  # two classes until Python 3.10
        raise CephError(errno.ETIMEDOUT, f"{path}: no answer within {timeout:g} s") from None
    except OSError as error:
        raise CephError(error.errno or errno.EIO, f"{path}: {error.strerror or error}") from error
    if answer.startswith(_ERROR_PREFIX):
        raise CephError(errno.EINVAL, f"{path}: {answer.decode('utf-8', 'replace')}")
    return decode_output(answer)


def _receive_exactly(connection: socket.socket, count: int, deadline: float) -> bytes:
    received = bytearray()
    while len(received) < count:
        seconds_left = deadline - time.monotonic()
        if seconds_left <= 0:
            raise TimeoutError
        connection.settimeout(seconds_left)
        part = connection.recv(min(count - len(received), 1 << 20))
        if not part:
            raise OSError(errno.ECONNRESET, "the daemon closed the connection")
        received += part
    return bytes(received)
