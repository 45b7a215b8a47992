"""Runs a program of `module_utils` in a pod with Ceph's image.

A workstation queries Ceph this way, because it may lack librados or a route to the mons.
"""

from __future__ import annotations

import io
import json
import zipfile
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..kubernetes import api, pod_commands

if TYPE_CHECKING:
    from collections.abc import Mapping

_SOURCES = Path(__file__).parents[1]
_UNPACK = "cat > code.zip && python3 -m zipfile -e code.zip ."
_KILLED = 128 + 9  # by SIGKILL


def call(place: Mapping[str, str], program: str, parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Copy our sources to the pod, and run `program` with JSON input. Return its JSON output.

    `place` has the namespace, the pod and the container.
    """
    _output(place, _UNPACK, _packed_sources())
    return ask(place, f"python3 -m {_SOURCES.name}.{program}", parameters)


def ask(place: Mapping[str, str], script: str, parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Like `call`, but run a shell command in the pod without copying the sources first."""
    answer: dict[str, Any] = json.loads(_output(place, script, json.dumps(parameters).encode()))
    if answer.get("error"):
        raise api.KubernetesError(answer["error"])
    return answer


def _output(place: Mapping[str, str], script: str, stdin: bytes) -> bytes:
    result = pod_commands.run(**place, script=script, stdin=stdin)
    if result.code:
        why = result.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        if result.code == _KILLED and not why:
            why = "it was killed, as by a drain or for lack of memory; repeat the command"
        raise api.KubernetesError(f"exit code {result.code} in the pod {place['pod']}: {why}")
    return result.stdout


def _packed_sources() -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for path in _SOURCES.rglob("*.py"):
            archive.writestr(str(path.relative_to(_SOURCES.parent)), path.read_bytes())
    return packed.getvalue()
