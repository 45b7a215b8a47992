"""The Deployments and pods of many OSDs are read from a cache, which is never out of date.

The tests lower the number of objects from which on they are cached. `World.facts` gathers the
facts of the nodes as the operator does, and `World.answers` has the size of each answer of the API
server since the last gathering began.
"""

import io
import json
import zlib
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api,
    trimming,
    watch_cache,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    next_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import (
    kubernetes_view,
    watch_renewal,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_daemon
from kubernetes.client.rest import RESTClientObject
from urllib3 import HTTPResponse

from bench import large_namespace
from bench.large_namespace import LargeNamespace, node_name
from orchestrator.shared.well_known import DO_NOT_RECONCILE
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, DEPLOYMENT, NODE, POD, Kind

NODES = 2
OSD = "rook-ceph-osd-1"


@dataclass
class World:
    """A namespace with OSDs on two nodes, and the folder of its cache."""

    namespace: LargeNamespace
    folder: Path
    answers: list[tuple[str, int]] = field(default_factory=list)

    def facts(self, *, cached: bool = True) -> Any:
        self.answers.clear()
        parameters = {
            "cluster": self.namespace.cluster,
            "nodes": {node_name(number): {"first": not number} for number in range(NODES)},
            "cache_folder": str(self.folder) if cached else "",
        }
        return kubernetes_view.collect(parameters)["hosts"]

    def has_listed_osds(self) -> bool:
        return any(url.endswith(f"%3D{self.namespace.name}&limit=100") for url, _ in self.answers)

    def patch(self, kind: Kind, name: str, body: dict[str, Any]) -> None:
        self.namespace.connection.patch(kind, self.namespace.name, name, body)

    def delete(self, kind: Kind, name: str) -> None:
        self.namespace.connection.delete(kind, self.namespace.name, name, gracePeriodSeconds=0)

    def set_cached_version(self, version: str) -> None:
        for path in self.folder.glob("*.cache"):
            objects = zlib.decompress(path.read_bytes()).partition(b"\n")[2]
            path.write_bytes(zlib.compress(b"\n".join((version.encode(), objects))))


@pytest.fixture
def world(site, control_plane, monkeypatch, tmp_path):
    cluster = {
        "metadata": {"name": "c1", "namespace": site.namespace, "uid": large_namespace.FSID},
        "spec": large_namespace.SPEC,
    }
    made = World(LargeNamespace(site.connection, cluster, osds_per_node=3), tmp_path)
    monkeypatch.setenv(api.KUBECONFIG, str(control_plane.kubeconfig))
    monkeypatch.delenv("CEPH_CONF", raising=False)
    monkeypatch.setattr(watch_cache, "FEWEST_OBJECTS", 5)
    monkeypatch.setattr(kubernetes_view.time, "time", lambda: 2e9)  # the facts have ages
    request = RESTClientObject.request

    def counted(client, method, url, *more, **named):
        answer = request(client, method, url, *more, **named)
        made.answers.append((url, 0 if "watch=" in url else len(answer.response.data)))
        return answer

    try:
        made.namespace.add_nodes(range(NODES))
        monkeypatch.setattr(RESTClientObject, "request", counted)
        yield made
    finally:
        monkeypatch.undo()
        for pod in site.connection.list(POD, site.namespace):
            made.delete(POD, pod["metadata"]["name"])
        for number in range(NODES):
            site.connection.delete(NODE, "", node_name(number))


def osd_report(facts, osd="1"):
    daemons = (daemon for host in facts.values() for daemon in host["daemons"])
    return next((daemon for daemon in daemons if daemon["id"] == osd), None)


def test_the_cache_follows_each_change_and_gives_the_facts_of_the_whole_objects(world, monkeypatch):
    before = world.facts()
    assert world.has_listed_osds()
    world.patch(DEPLOYMENT, "rook-ceph-osd-0", {"spec": {"replicas": 0}})
    world.patch(DEPLOYMENT, OSD, {"spec": {"template": {"spec": {"serviceAccountName": "x"}}}})
    world.patch(DEPLOYMENT, "rook-ceph-osd-2", {"metadata": {"labels": {DO_NOT_RECONCILE: "true"}}})
    world.patch(DEPLOYMENT, "rook-ceph-osd-3", {"metadata": {"labels": {"app": "other"}}})
    world.patch(DEPLOYMENT, f"rook-ceph-exporter-{node_name(0)}", {"spec": {"replicas": 2}})
    world.delete(DEPLOYMENT, "rook-ceph-osd-4")
    world.delete(POD, "rook-ceph-osd-5-1")

    after = world.facts()

    assert not world.has_listed_osds()
    assert all(osd_report(before, osd) != osd_report(after, osd) for osd in "012345")
    monkeypatch.setattr(trimming, "for_facts", dict)
    assert after == world.facts(cached=False)


def test_the_cost_of_an_unchanged_cluster_does_not_depend_on_its_osds(world):
    def cost():
        world.facts()
        assert not world.has_listed_osds()
        lists = [size for url, size in world.answers if "/deployments" in url or "/pods" in url]
        return sum("watch=" not in url for url, _size in world.answers), sum(lists)

    world.facts()
    requests, size = cost()
    for osd in range(6, 30):
        body = world.namespace.osd_deployment(osd)
        world.namespace.connection.create(DEPLOYMENT, body)
    watch_renewal.answer({"namespace": world.namespace.name, "cache_folder": str(world.folder)})

    more_requests, larger_size = cost()

    assert more_requests == requests <= 40
    assert max(size, larger_size) < len(json.dumps(body)) / 10


def refuse(*_arguments):
    raise api.KubernetesError("watch Deployment: 403 Forbidden")


def answer_watches_with(monkeypatch, stream):
    get_raw = api.Api._get_raw

    def answer(client, kind, **options):
        if options.get("watch"):
            return HTTPResponse(io.BytesIO(stream), preload_content=False)
        return get_raw(client, kind, **options)

    monkeypatch.setattr(api.Api, "_get_raw", answer)


EXPIRED = b'{"type": "ERROR", "object": {"code": 410, "message": "too old resource version"}}\n'
DOUBTS = {
    "the version has expired": lambda _world, patch: answer_watches_with(patch, EXPIRED),
    "an event is cut off": lambda _world, patch: answer_watches_with(patch, b'{"type": "DEL'),
    "etcd was restored": lambda world, _patch: world.set_cached_version(str(10**12)),
    "the version is no number": lambda world, _patch: world.set_cached_version("x"),
    "the file is damaged": lambda world, _patch: (world.folder / "Deployment.cache").write_text(
        "x"
    ),
    "the watch is refused": lambda _world, patch: patch.setattr(api.Api, "watch", refuse),
    "the watch ends early": lambda _world, patch: answer_watches_with(patch, b""),
}


@pytest.mark.parametrize("doubt", DOUBTS)
def test_objects_are_listed_again_if_a_watch_may_have_missed_a_change(world, monkeypatch, doubt):
    assert osd_report(world.facts())
    world.delete(DEPLOYMENT, OSD)
    DOUBTS[doubt](world, monkeypatch)

    facts = world.facts()

    assert world.has_listed_osds()
    assert (osd_report(facts), bool(osd_report(facts, "0"))) == (None, True)


def test_without_an_answer_there_are_no_facts_although_there_is_a_cache(world, monkeypatch):
    world.facts()
    monkeypatch.setattr(api.Api, "_get_raw", lambda *_, **__: refuse())

    with pytest.raises(api.KubernetesError, match="list Deployment"):
        world.facts()


def test_each_restart_on_a_node_sees_its_present_pods_but_lists_all_pods_only_once(world):
    kubernetes = api.Api(world.namespace.name)
    next_pods, osd = next_pod.NextPinnedPods(kubernetes), kubernetes.get("Deployment", OSD)
    osd["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "40"}}

    def blocker():
        return next_pods.blocker(osd, has_unknown_edits=True)

    assert blocker() is None
    greedy = {"name": "web", "image": "web", "resources": {"requests": {"cpu": "40"}}}
    spec = {"nodeName": node_name(0), "containers": [greedy]}
    kubernetes.create({"kind": "Pod", "metadata": {"name": "web"}, "spec": spec})
    assert "insufficient cpu" in blocker().message
    world.delete(POD, "web")
    assert blocker() is None
    world.namespace.connection.patch(NODE, "", node_name(0), {"metadata": {"labels": None}})
    assert blocker()

    everywhere = [url for url, _size in world.answers if "/api/v1/pods" in url]
    assert sum("nodeName" not in url and "continue" not in url for url in everywhere) == 1


def test_a_deleted_program_is_missed_and_comes_back_without_a_new_pod(world):
    def run_module():
        parameters = {
            "cluster": world.namespace.cluster,
            "node": node_name(0),
            "fsid": large_namespace.FSID,
            "conf": {},
            "daemons": [{"type": "osd", "id": 9, "before_start": [{"argv": ["/x/activate"]}]}],
            "files": [{"path": "/x/activate", "content": "import os\n"}],
            "wait": 0.0,
        }
        return ceph_kubernetes_daemon._reconcile(parameters, check=False)["actions"]

    creates_program, creates_osd = run_module()
    name = creates_program.removeprefix("create ConfigMap ")
    assert creates_osd == "create Deployment rook-ceph-osd-9"
    assert (run_module(), osd_report(world.facts(), "9")["drifted"]) == ([], [])

    world.delete(CONFIG_MAP, name)

    assert osd_report(world.facts(), "9")["drifted"] == [f"ConfigMap {name}: missing"]
    assert run_module() == [creates_program]
