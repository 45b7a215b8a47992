"""The folder and the addresses of a control plane."""

import hashlib
from dataclasses import dataclass
from ipaddress import IPv4Network
from pathlib import Path

API_PORT = 6443
SERVICES = IPv4Network("10.96.0.0/16")


@dataclass(frozen=True, slots=True, kw_only=True)
class Where:
    """The folder and the addresses of one control plane.

    Args:
        folder: the folder for its files. It has no other files.
        reached_at: the address of this machine for the nodes. "" if there are no nodes.
        services: the network for Services.

    """

    folder: Path
    reached_at: str = ""
    services: IPv4Network = SERVICES

    @property
    def pki(self) -> Path:
        return self.folder / "pki"

    @property
    def loopback(self) -> str:
        """Return a loopback address that is unique to this control plane.

        So many control planes can run at the same time.
        """
        digest = hashlib.sha256(str(self.folder.absolute()).encode()).digest()
        return f"127.{1 + digest[0] % 254}.{digest[1]}.{1 + digest[2] % 254}"

    @property
    def address(self) -> str:
        """Return the API server's address."""
        return self.reached_at or self.loopback

    @property
    def service(self) -> str:
        """Return the address of the API server's Service: the first Service address."""
        return str(self.services[1])

    @property
    def url(self) -> str:
        return f"https://{self.address}:{API_PORT}"

    def kubeconfig(self, name: str) -> Path:
        return self.folder / f"{name}.kubeconfig"
