"""Prints the given addresses at which the mon port 3300 is unreachable.

A refused connection counts as reachable, because no mon may be running yet.
"""

import socket
import sys
from concurrent.futures import ThreadPoolExecutor


def _is_unreachable(address: str) -> bool:
    try:
        socket.create_connection((address, 3300), 3).close()
    except OSError as error:
        return not isinstance(error, ConnectionRefusedError)
    return False


if __name__ == "__main__":
    with ThreadPoolExecutor(32) as pool:
        unreachable = dict(zip(sys.argv[1:], pool.map(_is_unreachable, sys.argv[1:])))
    sys.stdout.write(", ".join(filter(unreachable.get, unreachable)))
