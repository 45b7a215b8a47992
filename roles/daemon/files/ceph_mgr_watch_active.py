#!/usr/bin/env python3
"""Labels a mgr's pod with its role, so that the mgr's Services lead to the active mgr.

This program runs beside each mgr in the mgr's pod. It connects to the cluster as the mgr's own
user, and asks the mons every few seconds which mgr is active.
"""

import argparse
import json
import os
import signal
import ssl
import sys
import time
import urllib.request
from pathlib import Path

import rados

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
PAUSE_SECONDS = 15
TIMEOUT_SECONDS = "10"


def active(cluster: rados.Rados) -> str:
    """Return the id of the active mgr, or "" if no mgr is active."""
    code, answer, message = cluster.mon_command('{"prefix": "mgr stat", "format": "json"}', b"")
    if code:
        raise OSError(message)
    return str(json.loads(answer).get("active_name") or "")


def label(role: str) -> None:
    """Set the mgr's role (active or standby) as a label on this pod.

    It lists and updates, because our Role and that of Rook's chart have only these verbs in common.
    """
    name = os.environ["POD_NAME"]
    (pod,) = json.loads(request_pods("GET", f"?fieldSelector=metadata.name={name}"))["items"]
    pod["metadata"]["labels"]["mgr_role"] = role
    request_pods("PUT", f"/{name}", json.dumps(pod).encode())


def request_pods(method: str, path: str, body: bytes = b"") -> bytes:
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], os.environ["KUBERNETES_SERVICE_PORT"]
    host = f"[{host}]" if ":" in host else host
    request = urllib.request.Request(
        f"https://{host}:{port}/api/v1/namespaces/{os.environ['POD_NAMESPACE']}/pods{path}",
        data=body or None,
        method=method,
        headers={
            "Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}",
            "Content-Type": "application/json",
        },
    )
    context = ssl.create_default_context(cafile=str(ACCOUNT / "ca.crt"))
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # older certificates don't pass this check
    with urllib.request.urlopen(request, timeout=10, context=context) as answer:  # noqa: S310
        return bytes(answer.read())


def connect(options: argparse.Namespace) -> rados.Rados:
    settings = {
        "fsid": options.fsid,
        "keyring": options.keyring,
        "mon_host": os.environ["ROOK_CEPH_MON_HOST"],
        "rados_mon_op_timeout": TIMEOUT_SECONDS,
        "client_mount_timeout": TIMEOUT_SECONDS,
    }
    cluster = rados.Rados(name=f"mgr.{options.id}", conf=settings)
    cluster.connect()
    return cluster


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("--id", "--fsid", "--keyring"):
        parser.add_argument(option, required=True)
    options = parser.parse_args()
    # A container's first process ignores SIGTERM unless it has a handler. That would delay the
    # pod's shutdown.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    cluster, known = None, ""
    while True:
        try:
            cluster = cluster or connect(options)
            role = "active" if active(cluster) == options.id else "standby"
            if role != known:
                label(role)
                known = role
        except (rados.Error, OSError, ValueError) as error:
            print(f"not known: {error}", file=sys.stderr, flush=True)  # noqa: T201
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    main()
