"""An object store for an application: its gateway, a user, and an object over HTTP."""

import base64
import hashlib
import hmac
import itertools
import json
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from email.utils import formatdate
from functools import partial
from pathlib import Path

import pytest
import yaml

from tests.e2e.site import Done, Site, checked
from tests.waiting import eventually

GATEWAY = "rgw.objects.a"
UNIT = f"ceph-radosgw@{GATEWAY}"
API = {"apiVersion": "ceph.rook.io/v1"}
STORE = {
    **API,
    "kind": "CephObjectStore",
    "metadata": {"name": "objects", "namespace": "rook-ceph"},
    "spec": {
        "metadataPool": {"replicated": {"size": 3}},
        "dataPool": {"replicated": {"size": 3}},
        "gateway": {"port": 8000, "instances": 1},
    },
}
USER = {
    **API,
    "kind": "CephObjectStoreUser",
    "metadata": {"name": "alice", "namespace": "rook-ceph"},
    "spec": {"store": "objects", "quotas": {"maxBuckets": 10}},
}


@dataclass(frozen=True)
class Client:
    """An application with the keys of a user. It signs its requests as S3 demands."""

    url: str
    access: str
    secret: str

    def ask(self, method: str, path: str, data: bytes | None = None) -> bytes:
        date, kind = formatdate(usegmt=True), "text/plain" if data is not None else ""
        text = f"{method}\n\n{kind}\n{date}\n{path}"
        digest = hmac.new(self.secret.encode(), text.encode(), hashlib.sha1).digest()
        headers = {
            "Date": date,
            "Authorization": f"AWS {self.access}:{base64.b64encode(digest).decode()}",
            **({"Content-Type": kind} if kind else {}),
        }
        request = urllib.request.Request(  # noqa: S310 - http of the lab
            self.url + path, data, headers, method=method
        )
        with urllib.request.urlopen(request, timeout=30) as answer:  # noqa: S310
            found: bytes = answer.read()
        return found


@dataclass(frozen=True)
class Made:
    """The object store and its user, after the run that made them."""

    manifest: Path
    run: Done
    application: Client


@pytest.fixture(scope="module")
def made(site: Site, built: Done) -> Made:
    """The site's cluster with an object store and a user."""
    checked(built)
    path = site.folder / "objects.yaml"
    path.write_text(yaml.safe_dump_all([yaml.safe_load(site.manifest.read_text()), STORE, USER]))
    done = site.orchestrator("run", "--output", "plain", manifest=path)
    checked(done)
    return Made(path, done, client(site, path))


def client(site: Site, manifest: Path) -> Client:
    words = ("CephObjectStoreUser/alice", "-o", "json")
    found = json.loads(checked(site.orchestrator("credentials", *words, manifest=manifest)))
    return Client(found["endpoint"], found["access_key"], found["secret_key"])


def test_an_application_writes_and_reads_an_object(site: Site, made: Made) -> None:
    made.application.ask("PUT", "/photos", b"")
    made.application.ask("PUT", "/photos/sea", b"blue")
    assert made.application.ask("GET", "/photos/sea") == b"blue"
    assert made.application.secret not in made.run.text

    assert "nothing to do" in checked(site.orchestrator("plan", manifest=made.manifest))


def test_an_application_loses_nothing_when_its_gateway_is_killed(site: Site, made: Made) -> None:
    made.application.ask("PUT", "/many", b"")
    with ThreadPoolExecutor() as pool:
        killed = pool.submit(site.ssh, "ceph-1", f"systemctl kill --signal KILL {UNIT}")
        written = [*until(killed.done, made.application)]
    killed.result()
    assert {made.application.ask("GET", path) for path in written} == {b"blue"}


def until(done: Callable[[], bool], application: Client) -> Iterator[str]:
    """Write objects until one was begun after `done`, and give their paths."""
    for number in itertools.count():
        last, path = done(), f"/many/{number}"
        eventually(partial(put, application, path))
        yield path
        if last:
            return


def put(application: Client, path: str) -> bool:
    """Whether the gateway took the object. Clients of S3 try again if it did not."""
    try:
        application.ask("PUT", path, b"blue")
    except OSError:
        return False
    return True


def test_a_store_is_deleted_once_it_has_no_buckets(site: Site, made: Made) -> None:
    names = ("CephObjectStore/objects", "CephObjectStoreUser/objects/alice")
    made.application.ask("PUT", "/left", b"")
    blocked = site.orchestrator("delete", *names, "--yes")
    assert (blocked.code, "it is not empty: buckets: " in blocked.out) == (3, True)

    admin = "radosgw-admin --rgw-realm=objects --rgw-zonegroup=objects --rgw-zone=objects bucket"
    for bucket in json.loads(site.ssh("ceph-1", f"{admin} list")):
        site.ssh("ceph-1", f"{admin} rm --purge-objects --bucket={bucket}")
    checked(site.orchestrator("delete", *names, "--yes"))
    assert not [name for name in site.ceph("osd", "pool", "ls") if "rgw" in name]
    left = "ceph auth ls; cat /etc/ceph/ceph.conf; systemctl list-units; ls /var/lib/ceph/radosgw"
    assert GATEWAY not in site.ssh("ceph-1", left)
    assert "orchestrator delete" not in checked(site.orchestrator("plan"))
