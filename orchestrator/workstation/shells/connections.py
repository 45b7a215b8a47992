"""Builds command lines that reuse the SSH connections which connect.yml leaves open.

That playbook also reports each host's login, that is, how Ansible becomes root there. A login may
include a password. It is stored only in this process, and `become_relay` fetches it through a
socket in a private folder.
"""

import hashlib
import json
import shlex
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from orchestrator.ansible import private
from orchestrator.workstation.shells import UnreachableError, become_relay

PLAYBOOK = "connect.yml"
_LOGIN_SOCKET = "logins"
_MESSAGE_SECONDS = 10


@dataclass(frozen=True, slots=True)
class Connections:
    folder: Path
    logins: dict[str, dict[str, Any]] = field(default_factory=dict, repr=False)

    @property
    def variables(self) -> dict[str, str]:
        """Return the variables for the playbook."""
        return {
            "connect_folder": str(self.folder),
            "connect_socket": str(self.folder / _LOGIN_SOCKET),
        }

    def command(
        self, name: str, argv: Sequence[str], *, as_root: bool = True, terminal: bool = False
    ) -> list[str]:
        """Return the command line that runs `argv` through the connection of this name."""
        become = self.logins.get(name, {}).get("become")
        if not (as_root and become):
            return self._as_user(name, argv, terminal=terminal)
        script = become_relay.remote_script(become["template"], argv)
        relay = [
            sys.executable,
            "-I",
            "-S",
            become_relay.__file__,
            str(self.folder / _LOGIN_SOCKET),
        ]
        command = self._as_user(name, ("sh", "-c", script), terminal=terminal)
        return [*relay, name, "terminal" if terminal else "pipes", *command]

    def _as_user(self, name: str, argv: Sequence[str], *, terminal: bool) -> list[str]:
        if self.logins.get(name, {}).get("is_local"):
            return list(argv)
        if not (self.folder / name).is_socket():
            raise UnreachableError("this needs a host with the connection `ssh` or `local`")
        return [*_ssh(self.folder / name, "-qtt" if terminal else "-T"), shlex.join(argv)]


def name_of(host: str) -> str:
    """Return the name that the playbook gives a host's connection."""
    return hashlib.sha1(host.encode(), usedforsecurity=False).hexdigest()[:12]


@contextmanager
def opened() -> Iterator[Connections]:
    """Yield an empty `Connections` for the playbook to fill, and close them all afterwards."""
    with private.directory() as folder, socket.socket(socket.AF_UNIX) as server:
        connections = Connections(folder)
        server.bind(str(folder / _LOGIN_SOCKET))
        server.listen()
        threading.Thread(
            target=_serve_logins, args=(server, connections.logins), daemon=True
        ).start()
        try:
            yield connections
        finally:
            server.shutdown(socket.SHUT_RDWR)
            (folder / _LOGIN_SOCKET).unlink()
            for path in filter(Path.is_socket, folder.iterdir()):
                subprocess.run(_ssh(path, "-Oexit"), capture_output=True, check=False)


def _serve_logins(server: socket.socket, logins: dict[str, dict[str, Any]]) -> None:
    """Answer each message with the login for its `name`.

    If it brings a `login`, store that first.
    """
    with suppress(OSError):  # the server socket was shut down
        while True:
            client = server.accept()[0]
            client.settimeout(_MESSAGE_SECONDS)
            with client, client.makefile() as lines, suppress(OSError, ValueError):
                message = json.loads(lines.readline())
                if "login" in message:
                    logins[message["name"]] = message["login"]
                client.sendall(f"{json.dumps(logins.get(message['name']))}\n".encode())


def _ssh(path: Path, flag: str) -> list[str]:
    """Return an ssh command that uses only the open connection at `path`.

    If that connection has closed, ssh would open a new one. `ProxyCommand=false` prevents that.
    """
    return ["ssh", "-F/dev/null", "-oProxyCommand=false", "-S", str(path), flag, "host"]
