"""Command lines that use the connections which the playbook connect.yml leaves open.

The playbook also says how Ansible becomes root on each host. That may include a password, which
stays in this process, and which `become_relay` fetches through a socket in a private folder.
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
_KEEPER = "logins"
_MESSAGE_SECONDS = 10


@dataclass(frozen=True, slots=True)
class Connections:
    folder: Path
    logins: dict[str, dict[str, Any]] = field(default_factory=dict, repr=False)

    @property
    def variables(self) -> dict[str, str]:
        """Return the variables for the playbook."""
        return {"connect_folder": str(self.folder), "connect_socket": str(self.folder / _KEEPER)}

    def command(
        self, name: str, words: Sequence[str], *, as_root: bool = True, terminal: bool = False
    ) -> list[str]:
        """Return the command line that runs `words` through the connection of this name."""
        become = self.logins.get(name, {}).get("become")
        if not (as_root and become):
            return self._as_user(name, words, terminal=terminal)
        script = become_relay.remote_script(become["template"], words)
        relay = [sys.executable, "-I", "-S", become_relay.__file__, str(self.folder / _KEEPER)]
        command = self._as_user(name, ("sh", "-c", script), terminal=terminal)
        return [*relay, name, "terminal" if terminal else "pipes", *command]

    def _as_user(self, name: str, words: Sequence[str], *, terminal: bool) -> list[str]:
        if self.logins.get(name, {}).get("is_local"):
            return list(words)
        if not (self.folder / name).is_socket():
            raise UnreachableError("this needs a host with the connection `ssh` or `local`")
        return [*_ssh(self.folder / name, "-qtt" if terminal else "-T"), shlex.join(words)]


def name_of(host: str) -> str:
    """Return the name that the playbook gives a host's connection."""
    return hashlib.sha1(host.encode(), usedforsecurity=False).hexdigest()[:12]


@contextmanager
def opened() -> Iterator[Connections]:
    """Yield a place for connections. They are closed when the block ends."""
    with private.directory() as folder, socket.socket(socket.AF_UNIX) as keeper:
        connections = Connections(folder)
        keeper.bind(str(folder / _KEEPER))
        keeper.listen()
        threading.Thread(target=_keep, args=(keeper, connections.logins), daemon=True).start()
        try:
            yield connections
        finally:
            keeper.shutdown(socket.SHUT_RDWR)
            (folder / _KEEPER).unlink()
            for path in filter(Path.is_socket, folder.iterdir()):
                subprocess.run(_ssh(path, "-Oexit"), capture_output=True, check=False)


def _keep(keeper: socket.socket, logins: dict[str, dict[str, Any]]) -> None:
    """Store the login of a message that has one, and answer each with the login of its name."""
    with suppress(OSError):  # the keeper is shut down
        while True:
            client = keeper.accept()[0]
            client.settimeout(_MESSAGE_SECONDS)
            with client, client.makefile() as lines, suppress(OSError, ValueError):
                message = json.loads(lines.readline())
                if "login" in message:
                    logins[message["name"]] = message["login"]
                client.sendall(f"{json.dumps(logins.get(message['name']))}\n".encode())


def _ssh(path: Path, flag: str) -> list[str]:
    """Return an ssh command that uses the open connection at `path`, and no other.

    If that connection has ended, ssh would make a new one. The failing proxy prevents that.
    """
    return ["ssh", "-F/dev/null", "-oProxyCommand=false", "-S", str(path), flag, "host"]
