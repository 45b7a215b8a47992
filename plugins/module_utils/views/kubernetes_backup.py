"""Makes a backup of a cluster in Kubernetes. It runs in the operator's pod.

That pod has the encryption tool `age`.

It reads JSON and prints JSON. Beside `namespace`, the parameters are:

- `recipients`: encrypt for these public keys, and return the `archive` and its `summary`
- `folder`, with `recipients`: save the archive there, and return the new `file`, if there is one
- `record`: store a note in the cluster that the backup with this summary was saved
- `pod`: run the request in this operator pod, instead of locally

After a failure the answer has `silent` if the mons cannot be asked, and otherwise `error`. The
value says why.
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
    from collections.abc import Mapping

_TMPFS = "/dev/shm"  # noqa: S108 - a fresh 0700 directory is made inside it
_IN_OPERATOR = """set -e
cd "$(python3 -c 'from orchestrator.ansible import content; print(content.root())')/plugins"
python3 -m module_utils.views.kubernetes_backup"""


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    try:
        if parameters.get("pod"):
            return in_pod.ask(parameters["pod"], _IN_OPERATOR, {**parameters, "pod": None})
        with tempfile.TemporaryDirectory(dir=_TMPFS) as private:
            os.environ["CEPH_CONF"] = f"{private}/ceph.conf"
            return _connect_and_work(parameters)
    except CephError as error:
        return {"silent": error.message}
    except (kubernetes_api.KubernetesError, HostError) as error:
        return {"error": str(error)}


def _connect_and_work(parameters: Mapping[str, Any]) -> dict[str, Any]:
    api = kubernetes_api.Api(parameters["namespace"])
    identity, mons = client_conf.load_and_write_conf(api)
    if not (identity.fsid and mons.mons):
        return {"silent": "the namespace has none"}  # it has no mons
    with CephClient(name=identity.user) as client:
        if "record" in parameters:
            stored_requests.put(client, backup_archive.RECORD, parameters["record"])
            return {}
        files, summary = backup_archive.collect(client, *saved_objects.read(api))
        archive = backup_archive.encrypt(backup_archive.pack(files), parameters["recipients"])
        if "folder" not in parameters:
            return {"archive": archive, "summary": summary}
        folder = Path(parameters["folder"])
        try:
            file = backup_folder.save_if_changed(folder, archive, summary, parameters["recipients"])
        except OSError as error:
            return {"error": f"cannot write {folder}: {error.strerror}"}
        if file or not backup_archive.matches_last_backup(client, summary):
            stored_requests.put(client, backup_archive.RECORD, summary)
        return {"file": file}


if __name__ == "__main__":
    json.dump(answer(json.load(sys.stdin)), sys.stdout)
