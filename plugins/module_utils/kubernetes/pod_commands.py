"""Runs a command in a pod, through the API server and without kubectl."""

from __future__ import annotations

import shlex
from typing import Any, NamedTuple

from . import api as kubernetes_api

_FRAME_BYTES = 32 * 1024
_TIMEOUT_SECONDS = 600.0


class CommandResult(NamedTuple):
    code: int
    stdout: bytes
    stderr: bytes


def run(namespace: str, pod: str, container: str, script: str, stdin: bytes = b"") -> CommandResult:
    """Run a shell script. Pass secrets in `stdin`, because the API server logs the script."""
    client = kubernetes_api.plain_client()
    import kubernetes.stream  # noqa: PLC0415 - the line above says what to do if it is missing

    library: Any = kubernetes  # its type hints are incomplete
    # Before Kubernetes 1.30, a client cannot close only stdin. So `head` reads the exact number of
    # bytes, and then ends the script's input.
    command = ["sh", "-c", f"head -c {len(stdin)} | sh -c {shlex.quote(script)}"]
    try:
        session = library.stream.stream(
            library.client.CoreV1Api(client).connect_get_namespaced_pod_exec,
            pod,
            namespace,
            container=container,
            command=command,
            stdin=bool(stdin),
            stdout=True,
            stderr=True,
            binary=True,
            _preload_content=False,
        )
        try:
            return _exchange(session, stdin)
        finally:
            session.close()
    except Exception as error:
        reason = " ".join(str(error).split())
        raise kubernetes_api.KubernetesError(f"exec in the pod {pod}: {reason}") from error


def _exchange(session: Any, stdin: bytes) -> CommandResult:  # noqa: ANN401 - the client's own
    for start in range(0, len(stdin), _FRAME_BYTES):
        session.write_stdin(stdin[start : start + _FRAME_BYTES])
    session.run_forever(_TIMEOUT_SECONDS)
    if session.is_open():
        raise TimeoutError(f"the command has not ended after {_TIMEOUT_SECONDS:g} s")
    try:
        code = session.returncode
    except ValueError as error:  # the client takes the API server's error for an exit code
        raise OSError(str(error).partition(": ")[2].strip("'\"")) from error
    return CommandResult(code, session.read_stdout(0), session.read_stderr(0))
