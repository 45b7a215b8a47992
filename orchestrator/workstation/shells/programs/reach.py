"""Prints the given addresses at which the mon port 3300 is unreachable.

A refused connection counts as reachable, because no mon may be running yet.
"""

import socket
import sys
from concurrent.futures import ThreadPoolExecutor


def _is_unreachable(address: str) -> bool:
    try:
        socket.create_connection((address, 3300), timeout=3).close()
    except OSError as error:
        return not isinstance(error, ConnectionRefusedError)
    return False


if __name__ == "__main__":
    addresses = sys.argv[1:]
    with ThreadPoolExecutor(32) as pool:
        is_unreachable = dict(zip(addresses, pool.map(_is_unreachable, addresses)))
    sys.stdout.write(", ".join(address for address in is_unreachable if is_unreachable[address]))
