"""Runs on a gateway's host. `maint` ends its share of the requests, and `ready` gives it back."""

import json
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

_NOTICE_SECONDS = 2
"""The other proxies need two checks to notice."""
_LONGEST_SECONDS = 60


def main(state: str) -> None:
    given = json.loads(Path(__file__).with_name("drain.json").read_text("utf-8"))
    if state == "maint" and len(given["peers"]) == 1:
        return
    # If our proxy does not run, the others send nothing here.
    with suppress(OSError), socket.socket(socket.AF_UNIX) as proxy:
        proxy.settimeout(5)
        proxy.connect(given["socket"])
        server = f"set server alive/{given['own']}"  # down, until a check finds that it answers
        proxy.sendall(f"{server} state {state}; {server} health down\n".encode())
        proxy.recv(1024)
    if state == "maint":
        ports = " or ".join(f"sport = :{port}" for port in given["ports"])
        peers = " or ".join(f"dst [{peer}]" for peer in given["peers"])
        command = ("ss", "-Htn", "state", "established", f"( {ports} ) and ( {peers} )")
        until = time.monotonic() + _LONGEST_SECONDS
        time.sleep(_NOTICE_SECONDS)
        while subprocess.check_output(command) and time.monotonic() < until:
            time.sleep(0.2)


if __name__ == "__main__":
    main(sys.argv[1])
