"""Makes a backup of a cluster in Kubernetes. It runs in the operator's pod.

That pod has the encryption tool `age`.

It reads a request as JSON and prints the answer as JSON. Every request has the `namespace` of the
cluster. Its other keys choose the operation:

- `recipients`: encrypt a backup for these public keys, and return the `archive` and its `summary`
- `recipients` and `folder`: save that backup there, and return the new `file`, if there is one
- `record`: the summary of a backup that the caller has saved. Store it as that of the last backup.

With `pod`, the request is forwarded to that operator pod. After a failure, the answer has the
reason under `_MONS_UNREACHABLE` or under `error`.
"""

from __future__ import annotations

import json
import os
import sys
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephClient, CephError
from ..cluster import backup_archive, backup_folder, stored_requests
from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes import saved_objects
from ..kubernetes.clients import client_conf
from . import in_pod

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_TMPFS = "/dev/shm"  # noqa: S108 - a fresh 0700 directory is made inside it
_MONS_UNREACHABLE = "silent"  # the key by which the caller recognizes this failure
_RUN_IN_OPERATOR_SCRIPT = """set -e
cd "$(python3 -c 'from orchestrator.ansible import content; print(content.root())')/plugins"
python3 -m module_utils.views.kubernetes_backup"""


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Serve one request, here or in the given pod. Callers look this function up by its name."""
    try:
        if parameters.get("pod"):
            local_request = {**parameters, "pod": None}
            return in_pod.ask(parameters["pod"], _RUN_IN_OPERATOR_SCRIPT, local_request)
        with tempfile.TemporaryDirectory(dir=_TMPFS) as private:
            os.environ["CEPH_CONF"] = f"{private}/ceph.conf"
            return _answer_locally(parameters)
    except CephError as error:
        return {_MONS_UNREACHABLE: error.message}
    except (kubernetes_api.KubernetesError, HostError) as error:
        return {"error": str(error)}


def _answer_locally(parameters: Mapping[str, Any]) -> dict[str, Any]:
    api = kubernetes_api.Api(parameters["namespace"])
    identity, mons = client_conf.load_and_write_conf(api)
    if not (identity.fsid and mons.mons):
        return {_MONS_UNREACHABLE: "the namespace has none"}  # it has no mons
    with CephClient(name=identity.user) as client:
        if "record" in parameters:
            _store_last_backup_summary(client, summary=parameters["record"])
            return {}
        files, summary = backup_archive.collect(client, *saved_objects.read(api))
        recipients = parameters["recipients"]
        archive = backup_archive.encrypt(backup_archive.pack(files), recipients)
        if "folder" in parameters:
            return _save_in_folder(client, Path(parameters["folder"]), archive, summary, recipients)
        return {"archive": archive, "summary": summary}


def _save_in_folder(
    client: CephClient,
    folder: Path,
    archive: str,
    summary: Mapping[str, Any],
    recipients: Sequence[str],
) -> dict[str, Any]:
    try:
        new_file = backup_folder.save_if_changed(folder, archive, summary, recipients)
    except OSError as error:
        return {"error": f"cannot write {folder}: {error.strerror}"}
    if new_file or not backup_archive.matches_last_backup(client, summary):
        _store_last_backup_summary(client, summary)
    return {"file": new_file}


def _store_last_backup_summary(client: CephClient, summary: Mapping[str, Any]) -> None:
    stored_requests.put(client, backup_archive.RECORD, summary)


if __name__ == "__main__":
    json.dump(answer(json.load(sys.stdin)), sys.stdout)
