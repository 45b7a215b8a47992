"""Connects to the admin API of an external object store, whose gateways we do not run.

Its addresses and keys are saved in the config-key store. So a user or an OBC can still be removed
after the manifest has dropped these connection details.
"""

from __future__ import annotations

import os
from contextlib import nullcontext
from dataclasses import replace
from functools import cache
from typing import TYPE_CHECKING, Any, cast

from ..ceph import config_keys
from ..cluster import cluster, managed_resources
from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes.clients.record_secret import RecordSecret
from ..s3 import access, client, given_keys
from ..s3.signing import Keys
from ..shared.secret_values import as_typed
from ..shared.stored import EXTERNAL_STORE
from . import master_zone

if TYPE_CHECKING:
    from collections.abc import Mapping
    from contextlib import AbstractContextManager

    from ..ceph.ceph_client import CephClient

_PREFIX = "ceph-orchestrator/external-stores/"
_TRIAL_SECONDS = 10.0


def connect(parameters: Mapping[str, Any]) -> AbstractContextManager[CephClient]:
    """Connect to the mons, which store our config-key entries.

    For an external Ceph cluster, return a stand-in that stores the entries in a Secret.
    """
    if namespace := os.environ.get("CEPH_ORCHESTRATOR_RECORDS_IN"):
        return nullcontext(cast("CephClient", RecordSecret(kubernetes_api.Api(namespace))))
    return cluster.connect(parameters)


def save_connection(
    ceph: CephClient, store: Mapping[str, Any], secrets: Mapping[str, Any], *, check: bool
) -> None:
    """Store the addresses and keys of an external store, after testing that they work.

    `store["login"]` says which Secret and key hold each value: `access` and `secret` are the S3
    keys, and the optional `trusted` has the TLS certificates to trust. `store["record"]` is a hash
    of these settings, by which the planner sees that they are stored.
    """
    credentials = {
        use: as_typed(given_keys.secret_value(source, namespace="", secrets=secrets))
        for use, source in store["login"].items()
    }
    # Keep only the certificates, because the value may also contain a private key.
    trusted = "\n".join(access.CERTIFICATE.findall(credentials.get("trusted", "")))
    connection = {**credentials, "trusted": trusted, "urls": store["urls"]}
    _working_client(connection)
    if not check:
        config_keys.put(ceph, f"{_PREFIX}{store['name']}", connection)
        managed_resources.write_record(ceph, EXTERNAL_STORE, store["name"], store["record"])


def forget(ceph: CephClient, store: str) -> None:
    ceph.command("config-key rm", key=f"{_PREFIX}{store}")
    managed_resources.delete_record(ceph, EXTERNAL_STORE, store)


@cache
def gateway(store: str) -> client.Client:
    """Return a client for a working gateway of the store, from its saved addresses and keys."""
    with connect({"fsid": "", "timeout": cluster.ARGUMENTS["timeout"]["default"]}) as ceph:
        connection = config_keys.get(ceph, f"{_PREFIX}{store}")
    if not connection:
        raise HostError(f"no external RGW of object store {store} has answered yet")
    return _working_client(connection)


def _working_client(connection: Mapping[str, Any]) -> client.Client:
    problems: list[str] = []
    keys = Keys(connection["access"], connection["secret"])
    for url in connection["urls"]:
        endpoint = replace(master_zone.parse_url(url), trusted=connection["trusted"])
        trial = client.Client(endpoint, keys, _TRIAL_SECONDS)
        try:
            # `bucket` sends a request to any path. This one lists a user through the admin API.
            trial.bucket("GET", "admin/user", {"list": "", "max-entries": "1"})
        except client.S3Error as error:
            problems.append(str(error))
            continue
        return client.Client(endpoint, keys)
    raise HostError(
        f"no external RGW serves its admin API ({'; '.join(problems)}). Check the endpoints "
        "and the port, and that the keys of rgw-admin-ops-user have the caps users=* and buckets=*"
    )
