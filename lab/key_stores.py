"""Real key stores for tests: Vault from conda-forge, and Debian's KMIP server PyKMIP."""

import contextlib
import json
import os
import shutil
import signal
import socket
import ssl
import time
import urllib.request
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lab import cache, conda, proc
from lab.kubernetes import certificates
from lab.kubernetes.certificates import Pair
from lab.kubernetes.daemons import Daemon
from lab.proc import LabError

VAULT_VERSION = "1.21.4"
ROOT_TOKEN = "root-token-of-the-lab"  # noqa: S105 - for a throw-away server
READY_SECONDS = 120.0

_KMIP_SETTINGS = """[server]
hostname={host}
port={port}
certificate_path={server.certificate}
key_path={server.key}
ca_path={authority.certificate}
auth_suite=TLS1.2
enable_tls_client_auth=False
policy_path={folder}/policies
database_path={folder}/keys.db
"""


@dataclass(frozen=True, slots=True)
class Vault:
    """An in-memory Vault server. Its certificate is signed by `authority`."""

    url: str
    authority: str

    def ask(self, path: str, body: object = None) -> dict[str, Any]:
        """Read a Vault path with the root token. If `body` is given, write it to the path."""
        context = ssl.create_default_context(cadata=self.authority)
        context.check_hostname = False
        data = None if body is None else json.dumps(body).encode()
        asked = urllib.request.Request(f"{self.url}/v1/{path}", data, {"X-Vault-Token": ROOT_TOKEN})  # noqa: S310 - our own
        direct = (urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
        with urllib.request.build_opener(*direct).open(asked, timeout=60) as answer:
            return dict(json.loads(answer.read() or "{}"))

    def add_engine(self, path: str, version: int) -> str:
        """Add a key-value engine and a policy of the same name. Return a token with that policy."""
        self.ask(f"sys/mounts/{path}", {"type": "kv", "options": {"version": str(version)}})
        policy = f'path "{path}/*" {{ capabilities = ["create", "read", "update"] }}'
        self.ask(f"sys/policies/acl/{path}", {"policy": policy})
        return str(self.ask("auth/token/create", {"policies": [path]})["auth"]["client_token"])


@dataclass(frozen=True, slots=True)
class Kmip:
    """A KMIP server. `secret` has the content of the Secret for its clients."""

    endpoint: str
    secret: dict[str, str]


@contextlib.contextmanager
def vault(folder: Path, host: str, name: str = "localhost") -> Iterator[Vault]:
    port = free_port(host)
    options = (f"-dev-listen-address={host}:{port}", f"-dev-root-token-id={ROOT_TOKEN}")
    tls = ("-dev-tls", f"-dev-tls-cert-dir={folder}", f"-dev-tls-san={name}", "-dev-no-store-token")
    with running(Daemon(folder, "vault"), [_vault_program(), "server", *tls, *options], "started!"):
        yield Vault(f"https://{host}:{port}", (folder / "vault-ca.pem").read_text())


@contextlib.contextmanager
def kmip(folder: Path, host: str) -> Iterator[Kmip]:
    (folder / "policies").mkdir(parents=True, exist_ok=True)
    authority, port = certificates.ensure_authority(folder), free_port(host)
    server = certificates.ensure(authority, "server", "kmip", (), (host,))
    places = {"host": host, "port": port, "folder": folder}
    settings, daemon = folder / "server.conf", Daemon(folder, "kmip")
    settings.write_text(_KMIP_SETTINGS.format(server=server, authority=authority, **places))
    command = ["pykmip-server", f"--config_path={settings}", f"--log_path={daemon.log}"]
    with running(daemon, command, "Starting connection service"):
        client = certificates.ensure(authority, "client", "ceph")
        yield Kmip(f"{host}:{port}", _client_secret(authority, client))


def _client_secret(authority: Pair, client: Pair) -> dict[str, str]:
    files = (authority.certificate, client.certificate, client.key)
    return dict(
        zip(("CA_CERT", "CLIENT_CERT", "CLIENT_KEY"), map(Path.read_text, files), strict=True)
    )


@contextlib.contextmanager
def running(daemon: Daemon, command: Sequence[str | Path], when_ready: str) -> Iterator[None]:
    daemon.start(command, bound=True)
    group = daemon.pid()
    try:
        deadline = time.monotonic() + READY_SECONDS
        while when_ready not in daemon.log.read_text(errors="replace"):
            if daemon.pid() is None or time.monotonic() > deadline:
                raise daemon.complaint("does not start")
            time.sleep(0.2)
        yield
    finally:
        if group:  # PyKMIP has children that would outlive it
            with contextlib.suppress(ProcessLookupError):
                os.killpg(group, signal.SIGKILL)
        daemon.stop()


def free_port(host: str) -> int:
    with socket.create_server((host, 0)) as probe:
        return int(probe.getsockname()[1])


def _vault_program() -> Path:
    """Return the path of the `vault` program. If it is not installed, download it once."""
    if own := shutil.which("vault"):
        return Path(own)
    prefix = cache.folder("vault") / VAULT_VERSION
    with cache.one_at_a_time(prefix.parent):
        if not (prefix / "bin" / "vault").exists():
            if not shutil.which("micromamba"):
                raise LabError("this test needs the program vault, or micromamba to download it")
            proc.run(conda.install_command("micromamba", prefix, f"vault={VAULT_VERSION}"))
    return prefix / "bin" / "vault"
