"""Test the gateways of an object store in Kubernetes, and their related objects."""

import re

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    rgw as kubernetes_rgw,
)

from tests import awkward

CLUSTER = kubernetes_cluster.Cluster(
    name="my-cluster",
    namespace="rook-ceph",
    uid="u-1",
    spec={"cephVersion": {"image": "ceph"}, "logCollector": {"enabled": True}},
)


def gateways(settings=None, pods=None, **gateway):
    about = {"instances": 2, "port": 80, "secure_port": 0, **gateway}
    owner = {"kind": "CephObjectStore", "name": "my-store", "uid": "u-7", "settings": pods or {}}
    return {
        "type": "rgw",
        "id": "my.store.a",
        "settings": settings or {},
        "object": {**owner, "gateway": about},
    }


def built(daemon):
    known = kubernetes_desired.Daemons(cluster=CLUSTER, fsid="f-1", node="node-1")
    return known.deployment(daemon)


def pod(daemon):
    return built(daemon)["spec"]["template"]["spec"]


def frontends(daemon):
    found = [one for one in pod(daemon)["containers"][0]["args"] if "--rgw-frontends=" in one]
    return [one.partition("=")[2] for one in found]


def service(daemon):
    found = kubernetes_rgw.service(CLUSTER.for_daemon(daemon), daemon)
    return {one["name"]: (one["port"], one["targetPort"]) for one in found["spec"]["ports"]}


def test_all_gateways_of_a_store_are_replicas_of_one_deployment():
    found = built(gateways())
    assert found["metadata"]["name"] == "rook-ceph-rgw-my-store-a"
    assert found["metadata"]["ownerReferences"][0]["uid"] == "u-7"
    assert found["spec"]["replicas"] == 2
    names = found["metadata"]["annotations"][kubernetes_cluster.BESIDE].split(",")
    assert names == [
        "Service/rook-ceph-rgw-my-store",
        "ConfigMap/rook-ceph-rgw-my-store-mime-types",
    ]


def test_only_the_service_has_the_port_of_the_manifest():
    assert (frontends(gateways()), service(gateways())) == (
        ["beast port=8080"],
        {"http": (80, 8080)},
    )
    on_host = gateways(host_network=True)
    assert (frontends(on_host), service(on_host)) == (["beast port=80"], {"http": (80, 80)})
    apart = pod(on_host)["affinity"]["podAntiAffinity"]
    assert list(apart) == ["requiredDuringSchedulingIgnoredDuringExecution"]


def as_the_kubelet_expands(word):
    return re.sub(r"\$\$|\$\(\w+\)", lambda match: "$" if match[0] == "$$" else "expanded", word)


def test_the_kubelet_expands_nothing_in_an_option():
    for value in (*awkward.PRINTABLE, "$$(HOME)", "$$$", "a$"):
        (container,) = pod(gateways({"rgw_odd": value}, path=f"/{value}"))["containers"]
        assert f"--rgw-odd={value}" in map(as_the_kubelet_expands, container["args"])
        probe = container["readinessProbe"]["exec"]["command"]
        assert f"/{value}" in map(as_the_kubelet_expands, probe)
    assert "--rgw-odd=/$id" in pod(gateways({"rgw_odd": "/$id"}))["containers"][0]["args"]


def test_options_of_the_manifest_replace_ours():
    assert frontends(gateways({"rgw_frontends": "beast port=1"})) == ["beast port=1"]


@pytest.mark.parametrize(
    ("data", "key", "files"),
    [
        (
            {"tls.crt": "Yw==", "tls.key": "aw=="},
            " ssl_private_key=/etc/ceph/private/rgw-key.pem",
            {"tls.crt": "rgw-cert.pem", "tls.key": "rgw-key.pem"},
        ),
        ({"cert": "Yw=="}, "", {"cert": "rgw-cert.pem"}),
    ],
)
def test_both_forms_of_a_certificate_are_served(data, key, files):
    wanted = gateways(port=0, secure_port=443, certificate="web")
    assert kubernetes_rgw.certificate_secret_name(wanted) == "web"
    found = kubernetes_rgw.with_certificate_type(wanted, {"data": data})
    start = "beast ssl_port=443 ssl_certificate=/etc/ceph/private/rgw-cert.pem"
    assert frontends(found) == [start + key]
    volumes = {one["name"]: one for one in pod(found)["volumes"]}
    items = volumes["rook-ceph-rgw-cert"]["secret"]["items"]
    assert {one["key"]: one["path"] for one in items} == files
    assert service(found) == {"https": (443, 443)}


@pytest.mark.parametrize(
    ("secret", "state"), [(None, "is not there"), ({"data": {"tls.crt": "Yw=="}}, "lacks")]
)
def test_a_missing_certificate_is_named(secret, state):
    wanted = gateways(secure_port=443, certificate="web")
    with pytest.raises(HostError, match=rf"rgw\.my\.store\.a: the Secret web of .* {state}"):
        kubernetes_rgw.with_certificate_type(wanted, secret)


def test_probes_follow_the_manifest_and_never_restart_a_busy_gateway():
    probe = {"readinessProbe": {"probe": {"periodSeconds": 3}}, "startupProbe": {"disabled": True}}
    container = pod(gateways(pods=probe))["containers"][0]
    assert [name for name in container if name.endswith("Probe")] == ["readinessProbe"]
    assert container["readinessProbe"]["periodSeconds"] == 3
    assert not any(name.endswith("Probe") for name in pod(gateways(path=""))["containers"][0])


def test_types_of_objects_are_told_by_their_names():
    text = kubernetes_rgw.mime_types(CLUSTER.for_daemon(gateways()))["data"]["mime.types"]
    assert any(line.startswith("text/html ") and "html" in line for line in text.splitlines())
