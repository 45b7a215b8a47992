"""A pool, a part of it and a user for this part: from their objects to images, and away again."""

import base64
from typing import Any

import pytest

from lab.kubernetes import demo
from lab.proc import LabError
from tests.kubernetes.deletion import apply
from tests.kubernetes.site import Site, until

pytestmark = pytest.mark.kubernetes

NAME, PART, USER = "images", "team-a", "tenant"
POOL, NAMESPACE, CLIENT = "cephblockpool", "cephblockpoolradosnamespace", "cephclient"
CAPS = {"mon": "profile rbd", "osd": f"profile rbd pool={NAME} namespace={PART}"}


def an_object(kind: str, name: str, **spec: Any) -> dict[str, Any]:
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": kind,
        "metadata": {"name": name, "namespace": demo.NAMESPACE},
        "spec": spec,
    }


def phase(site: Site, kind: str, name: str) -> str:
    return str((site.get(f"{kind}/{name}").get("status") or {}).get("phase", ""))


def blocked(site: Site, kind: str, name: str, contents: str) -> str:
    """Why the object is not deleted, or "" if this condition does not hold."""
    listed = (site.get(f"{kind}/{name}").get("status") or {}).get("conditions") or []
    found = {one["type"]: one for one in listed if one["status"] == "True"}
    return str(found.get(f"{contents}DeletionIsBlocked", {}).get("message", ""))


def test_a_pool_is_used_and_goes_when_it_is_empty(built: Site) -> None:
    pools = (an_object("CephBlockPool", one, replicated={"size": size}) for one, size in SIZES)
    part = an_object("CephBlockPoolRadosNamespace", PART, blockPoolName=NAME)
    apply(built, *pools, part, an_object("CephClient", USER, caps=CAPS))
    for kind, name in ((POOL, NAME), (NAMESPACE, PART), (CLIENT, USER)):
        until(
            lambda kind=kind, name=name: phase(built, kind, name) == "Ready", 60, f"{name} is ready"
        )
    until(lambda: phase(built, POOL, "impossible") == "Failure", 30, "the other one is refused")
    built.toolbox("rbd", "create", "--size", "16M", f"{NAME}/disk")
    found = built.get(f"{POOL}/{NAME}")
    assert found["status"]["observedGeneration"] == found["metadata"]["generation"]
    there = {one["poolname"]: one["poolnum"] for one in built.ceph("osd", "lspools")}
    assert found["status"]["poolID"] == there[NAME]
    assert "impossible" not in there
    assert built.status()["phase"] == "Ready"
    key = the_user_reaches_its_part_alone(built)

    objects = (f"{POOL}/{NAME}", f"{POOL}/impossible", f"{NAMESPACE}/{PART}", f"{CLIENT}/{USER}")
    built.kubectl("delete", "--wait=false", *objects)
    until(lambda: blocked(built, NAMESPACE, PART, "RadosNamespace") != "", 30, "an image keeps it")
    assert "1 images in namespace team-a (disk)" in blocked(
        built, NAMESPACE, PART, "RadosNamespace"
    )
    assert f"CephBlockPoolRadosNamespaces: [{PART}]" in blocked(built, POOL, NAME, "")
    built.toolbox("rbd", "rm", f"{NAME}/{PART}/disk")
    built.kubectl("annotate", f"{NAMESPACE}/{PART}", "test/emptied=yes")  # the next pass is now
    until(lambda: blocked(built, POOL, NAME, "Pool") != "", 90, "the other image keeps the pool")
    assert "1 images (disk)" in blocked(built, POOL, NAME, "Pool")
    built.toolbox("rbd", "snap", "create", f"{NAME}/disk@monday")
    built.kubectl("annotate", f"{POOL}/{NAME}", "rook.io/force-deletion=true")
    for kind in ("cephblockpools", "cephblockpoolradosnamespaces", "cephclients"):
        until(lambda kind=kind: built.names(kind) == [], 90, f"all {kind} are gone")
    assert NAME not in {one["poolname"] for one in built.ceph("osd", "lspools")}
    assert NAME not in built.ceph("osd", "crush", "rule", "ls")
    assert f"client.{USER}" not in built.toolbox("ceph", "auth", "ls")
    assert key not in built.kubectl("logs", demo.OPERATOR)
    assert key not in built.kubectl("get", "events", "--output", "json")


SIZES = ((NAME, 3), ("impossible", 9))


def the_user_reaches_its_part_alone(site: Site) -> str:
    """Use the pool with the key from the user's Secret. Return the key."""
    secret = site.get(f"{CLIENT}/{USER}")["status"]["info"]["secretName"]
    data = site.get(f"secret/{secret}")["data"]
    values = {name: base64.b64decode(value).decode() for name, value in data.items()}
    key = values["userKey"]
    assert values == {"userID": USER, "userKey": key, USER: key}
    rbd = ("rbd", "--id", USER, "--key", key)
    site.toolbox(*rbd, "create", "--size", "16M", f"{NAME}/{PART}/disk")
    with pytest.raises(LabError, match="not permitted"):
        site.toolbox(*rbd, "ls", NAME)
    return key
