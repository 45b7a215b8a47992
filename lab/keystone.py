"""Debian's real OpenStack Keystone, with HTTPS, for tests of gateways."""

import contextlib
from collections.abc import Iterator
from pathlib import Path

from lab import key_stores, proc
from lab.kubernetes import certificates
from lab.kubernetes.daemons import Daemon

PASSWORD = "password-of-the-labs-keystone"  # noqa: S105 - for a throw-away server
_SETTINGS = """[database]
connection = sqlite:///{folder}/keystone.db
[identity]
password_hash_rounds = 4
[fernet_tokens]
key_repository = {folder}/keys
[fernet_receipts]
key_repository = {folder}/keys
[credential]
key_repository = {folder}/keys
"""
_SERVER = """import os, ssl, sys, wsgiref.simple_server
os.environ["OS_KEYSTONE_CONFIG_DIR"], host, port, *pair = sys.argv[1:]
del sys.argv[1:]
from keystone.server import wsgi
server = wsgiref.simple_server.make_server(host, int(port), wsgi.initialize_public_application())
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(*pair)
server.socket = context.wrap_socket(server.socket, server_side=True)
print("serving", flush=True)
server.serve_forever()
"""


@contextlib.contextmanager
def serve(folder: Path, host: str, authority: certificates.Pair) -> Iterator[str]:
    """Yield the URL. The user `admin` has the role `admin` in the project `admin`."""
    (folder / "keystone.conf").write_text(_SETTINGS.format(folder=folder))
    for words in (
        ["db_sync"],
        ["fernet_setup", "--keystone-user=root", "--keystone-group=root"],
        ["bootstrap", f"--bootstrap-password={PASSWORD}"],
    ):
        proc.run(["keystone-manage", f"--config-file={folder}/keystone.conf", *words])
    pair = certificates.ensure(authority, "keystone", "keystone", (), (host,))
    port = key_stores.free_port(host)
    arguments = map(str, (folder, host, port, pair.certificate, pair.key))
    command = ["/usr/bin/python3", "-c", _SERVER, *arguments]
    with key_stores.running(Daemon(folder, "keystone"), command, "serving"):
        yield f"https://{host}:{port}"
