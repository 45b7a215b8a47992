"""Probes an RGW or an NFS server by sending it a request without credentials."""

from __future__ import annotations

import http.client
import socket
import ssl
import struct
from contextlib import closing
from http import HTTPStatus
from typing import NamedTuple

_SECONDS = 3.0
_LAST_FRAGMENT = 1 << 31
_XID = 1  # the id of the RPC call, which the reply repeats
_NFS_PROGRAM = 100003
_NULL_CALL = struct.pack(">11I", _LAST_FRAGMENT | 40, _XID, 0, 2, _NFS_PROGRAM, 4, 0, 0, 0, 0, 0)
"""The procedure NULL of NFS 4, as an RPC call without authentication."""
_NULL_REPLY = struct.pack(">7I", _LAST_FRAGMENT | 24, _XID, 1, 0, 0, 0, 0)
"""The reply that says that the call was accepted and has succeeded."""


class Handshake(NamedTuple):
    """The certificate that a TLS server presents, as PEM, or that it turns down each client.

    A server that is silent has neither.
    """

    certificate: str = ""
    is_refused: bool = False


def gateway_problem(address: str, port: int, *, tls: bool) -> str:
    """Probe the RGW at this port. Return the problem, or "" if it works."""
    try:
        with closing(_connection(address, port, tls=tls)) as connection:
            connection.request("HEAD", "/")
            answer = connection.getresponse()
    except (OSError, http.client.HTTPException) as error:
        return f"port {port} gives no answer in HTTP{'S' if tls else ''} ({type(error).__name__})"
    if not (answer.getheader("x-amz-request-id") or answer.getheader("x-trans-id")):
        return f"the answer on port {port} is not that of an RGW"
    # Only 500 is a failure. Errors such as 403 show that the gateway works, and 503 just asks
    # clients to slow down.
    broken = answer.status == HTTPStatus.INTERNAL_SERVER_ERROR
    return f"port {port} answers with the HTTP status {answer.status}" if broken else ""


def certificate_at(address: str, port: int) -> str:
    """Return the certificate that the server at this port presents, as PEM, or ""."""
    return handshake(address, port).certificate


def handshake(address: str, port: int, seconds: float = _SECONDS) -> Handshake:
    context = _tls_context()
    try:
        context.set_ciphers("ALL:@SECLEVEL=0")  # an admin's choice of ciphers is no outage
        with socket.create_connection((address, port), seconds) as connection:
            certificate = _certificate_of(connection, context)
    except OSError as error:
        is_refused = isinstance(error, ssl.SSLError) and "HANDSHAKE_FAILURE" in str(error.reason)
        return Handshake(is_refused=is_refused)
    return Handshake(ssl.DER_cert_to_PEM_cert(certificate) if certificate else "")


def _certificate_of(connection: socket.socket, context: ssl.SSLContext) -> bytes | None:
    with context.wrap_socket(connection) as secured:
        return secured.getpeercert(binary_form=True)


def _connection(address: str, port: int, *, tls: bool) -> http.client.HTTPConnection:
    if not tls:
        return http.client.HTTPConnection(address, port, timeout=_SECONDS)
    return http.client.HTTPSConnection(address, port, timeout=_SECONDS, context=_tls_context())


def _tls_context() -> ssl.SSLContext:
    # Skip verification: the certificate is issued for the clients' DNS name, not for this address,
    # and the request contains no secret.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def nfs_problem(address: str, port: int) -> str:
    """Probe the NFS server at this port. Return the problem, or "" if it works."""
    try:
        with socket.create_connection((address, port), _SECONDS) as connection:
            connection.sendall(_NULL_CALL)
            with connection.makefile("rb") as stream:
                reply = stream.read(len(_NULL_REPLY))
    except OSError as error:
        return f"port {port} gives no answer in NFS ({type(error).__name__})"
    return "" if reply == _NULL_REPLY else f"the answer on port {port} is not that of NFS 4"
