"""Sends readiness, watchdog and status messages to systemd (see sd_notify(3))."""

import socket
from collections.abc import Mapping
from dataclasses import dataclass

from orchestrator.console import escaping


@dataclass(frozen=True, slots=True, kw_only=True)
class Notifier:
    """Sends messages to the socket of systemd. Without a socket it does nothing."""

    address: str

    @classmethod
    def from_environment(cls, environment: Mapping[str, str]) -> "Notifier":
        return cls(address=environment.get("NOTIFY_SOCKET", ""))

    def ready(self) -> None:
        self._send("READY=1")

    def status(self, text: str) -> None:
        """Set the line that `systemctl status` shows."""
        self._send(f"STATUS={escaping.line(' '.join(text.split()))}")

    def alive(self) -> None:
        self._send("WATCHDOG=1")

    def stopping(self) -> None:
        self._send("STOPPING=1")

    def _send(self, text: str) -> None:
        """Send a message. Errors are ignored: the work on the cluster must go on."""
        if not self.address:
            return
        # A leading @ stands for the NUL byte of an abstract socket.
        name = f"\0{self.address[1:]}" if self.address.startswith("@") else self.address
        try:
            with socket.socket(
                socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC
            ) as connection:
                connection.connect(name)
                connection.send(text.encode())
        except OSError:
            return
